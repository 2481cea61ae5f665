package grapevine.data.tables.formats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import grapevine.base.tables.CellText;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Selection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Where the rows of a JSON file are.
 *
 * @param key the key of the outer object that holds the rows; null if there is none
 * @param columns the names for rows that are arrays; null if the file gives none apart from the rows
 */
record JsonLayout(Shape shape, String key, List<String> columns) {

    private static final int FIELD_DEPTH = 4; // the outer object, its schema, the list of fields, and one of them

    enum Shape {
        /** One value after another, as in JSON Lines. */
        LINES,
        /** An array of objects or of arrays. */
        ARRAY,
        /** An object with a row for each key: pandas' orient "index". */
        BY_ROW,
        /** An object with an array or an object for each column: pandas' default. */
        BY_COLUMN
    }

    /** Reads the first value of a file. */
    static JsonLayout of(JsonParser json, TableInput input) throws IOException {
        if (json.currentToken() == JsonToken.START_ARRAY) {
            JsonToken first = json.nextToken();
            return new JsonLayout(first.isScalarValue() ? Shape.LINES : Shape.ARRAY, null, null);
        }
        if (json.currentToken() != JsonToken.START_OBJECT) return new JsonLayout(Shape.LINES, null, null);
        Outline outline = new Outline(input.selection());
        while (json.nextToken() == JsonToken.FIELD_NAME) outline.add(json, input.name());
        return json.nextToken() == null ? outline.layout(input) : new JsonLayout(Shape.LINES, null, null);
    }

    /** The columns that list their values in a schema beside the rows, as in pandas' orient "table". */
    static Set<String> categories(JsonParser json) throws IOException {
        while (!json.nextValue().isStructEnd() && !json.currentName().equals("schema")) json.skipChildren();
        Set<String> columns = new HashSet<>();
        String column = "";
        boolean listed = false;
        for (int depth; (depth = json.getParsingContext().getNestingDepth()) > 1; json.nextToken()) {
            if (depth == FIELD_DEPTH
                    && json.currentToken() == JsonToken.VALUE_STRING
                    && "name".equals(json.currentName())) column = Cells.strip(json.getText());
            listed |= depth > FIELD_DEPTH && "enum".equals(json.currentName());
            if (depth >= FIELD_DEPTH) continue;
            if (listed && columns.size() < TypedRows.MAX_COLUMNS) columns.add(column);
            listed = false;
        }
        return columns;
    }

    /** What the values of the outer object are. */
    private static final class Outline {
        private final Set<String> needed = new HashSet<>();
        private final List<String> lists = new ArrayList<>(), fitting = new ArrayList<>(), columns = new ArrayList<>();
        private boolean hasScalar,
                hasArray,
                namesColumn,
                namesCell,
                innerNamesCell,
                numberedCells,
                namedRows,
                arrayData;

        Outline(Selection selection) {
            for (String column : selection.needed()) needed.add(Cells.nameKey(column));
        }

        void add(JsonParser json, String name) throws IOException {
            TypedRows.requireNoInterrupt();
            String key = json.currentName();
            JsonToken value = json.nextToken();
            boolean isNeeded = needed.contains(Cells.nameKey(key));
            namesCell |= isNeeded ? value.isScalarValue() : isParent(key);
            namesColumn |= isNeeded && !value.isScalarValue();
            hasScalar |= value.isScalarValue();
            namedRows = namedRows || !CellText.isNumber(key);
            hasArray |= value == JsonToken.START_ARRAY;
            if (value == JsonToken.START_ARRAY) addArray(json, key, name);
            else if (value == JsonToken.START_OBJECT && innerNamesCell) json.skipChildren();
            else if (value == JsonToken.START_OBJECT) innerNamesCell = hasNeededKey(json);
        }

        private boolean isParent(String key) {
            String prefix = Cells.nameKey(key) + ".";
            return needed.stream().anyMatch(column -> column.startsWith(prefix));
        }

        private void addArray(JsonParser json, String key, String name) throws IOException {
            JsonToken token = json.nextToken();
            arrayData |= key.equals("data") && token == JsonToken.START_ARRAY;
            if (token.isStructStart()) lists.add(key);
            if (token == JsonToken.START_OBJECT) {
                if (hasNeededKey(json)) fitting.add(key);
                token = json.nextToken();
            }
            for (; token != JsonToken.END_ARRAY; token = json.nextToken()) {
                if (key.equals("columns") && token.isScalarValue()) columns.add(Cells.strip(json.getText()));
                TypedRows.requireWidth(name, Math.max(columns.size(), lists.size()));
                json.skipChildren();
            }
        }

        /** Reads an object to its end. */
        private boolean hasNeededKey(JsonParser json) throws IOException {
            boolean found = false;
            for (int seen = 0; json.nextToken() == JsonToken.FIELD_NAME; seen++) {
                String key = json.currentName();
                numberedCells |= seen == 0 && key.matches("\\d+");
                if (!found && seen < TypedRows.MAX_COLUMNS)
                    found = needed.contains(Cells.nameKey(key)) || isParent(key);
                json.nextToken();
                json.skipChildren();
            }
            return found;
        }

        JsonLayout layout(TableInput input) {
            String name = input.name();
            if (arrayData && !columns.isEmpty()) return new JsonLayout(Shape.ARRAY, "data", columns);
            if (namesColumn && !namesCell && fitting.isEmpty()) return new JsonLayout(Shape.BY_COLUMN, null, null);
            List<String> tables = fitting.isEmpty() && !namesCell ? lists : fitting;
            if (tables.size() > 1)
                throw new IllegalArgumentException(name + " needs one list of rows, got one each under "
                        + Cells.listed(tables) + "; save each in a file of its own");
            if (tables.size() == 1) {
                String key = tables.get(0);
                List<String> others =
                        lists.stream().filter(list -> !list.equals(key)).toList();
                input.note("read the rows under the key " + Cells.shown(key)
                        + (others.isEmpty() ? "" : ", not " + Cells.listed(others)));
                return new JsonLayout(Shape.ARRAY, key, null);
            }
            if (namesCell || hasScalar) return new JsonLayout(Shape.LINES, null, null);
            boolean byRow = !hasArray && (innerNamesCell || !numberedCells);
            if (byRow && namedRows && needed.isEmpty())
                input.doubt(
                        name
                                + " needs keys that tell rows from columns, got names for both; save it as a list of records, as pandas does with to_json(orient=\"records\")");
            return new JsonLayout(byRow ? Shape.BY_ROW : Shape.BY_COLUMN, null, null);
        }
    }
}
