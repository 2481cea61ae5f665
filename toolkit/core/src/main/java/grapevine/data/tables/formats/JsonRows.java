package grapevine.data.tables.formats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import grapevine.base.tables.TypedCell;
import grapevine.data.tables.Cells;
import grapevine.data.tables.MemoryBudget;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Walks over the rows of a JSON file in any layout. The keys of nested objects are joined with dots. */
final class JsonRows {
    private static final TypedCell LIST = new TypedCell("a list", TypedCell.Kind.UNUSABLE),
            OBJECT = new TypedCell("an object", TypedCell.Kind.UNUSABLE);
    private static final int CELL_BYTES = 80, KEY_BYTES = 200; // of a table by columns, which is held as objects
    private static final int CHECK_EVERY = 1024, MAX_NAME = 1000; // rows, characters

    /** Gets each row, by its line in JSON Lines and else by its number from 1. */
    interface Visitor {
        /** The cells of an array have the keys 0, 1, 2 and so on. */
        void row(long number, Map<String, TypedCell> cells, boolean array) throws IOException;
    }

    private final JsonParsers parsers;
    private final JsonLayout layout;
    private final String name;
    private final List<String> leaveOut;
    private final MemoryBudget budget;
    private final Selection selection;
    private Map<String, List<TypedCell>> columns;
    private long visited;
    private TextFile whole; // the file, after a pass over all its rows

    JsonRows(JsonParsers parsers, JsonLayout layout) {
        this.parsers = parsers;
        this.layout = layout;
        budget = parsers.input().budget();
        selection = parsers.input().selection();
        name = parsers.input().name();
        leaveOut = selection.leaveOut() == null ? List.of() : selection.leaveOut();
    }

    String unit() {
        return layout.shape() == JsonLayout.Shape.LINES ? "line" : "row";
    }

    void forEach(Visitor visitor) throws IOException {
        visited = 0;
        if (layout.shape() == JsonLayout.Shape.BY_COLUMN) byColumn(visitor);
        else
            whole = parsers.read(true, (json, text) -> {
                stream(json, (number, cells, array) -> {
                    if (++visited % CHECK_EVERY == 0) checkSize(cells.size(), text.share());
                    visitor.row(number, cells, array);
                });
                return text;
            });
    }

    void noteCharset(TextTable table) {
        whole.noteCharset(table, parsers.input());
    }

    private void checkSize(int width, double share) {
        budget.requireProjected(name, visited, width, share, selection);
        if (layout.shape() == JsonLayout.Shape.BY_ROW)
            budget.requireBytes(name, KEY_BYTES * visited, "its keys", "save it as JSON Lines");
    }

    private void stream(JsonParser json, Visitor visitor) throws IOException {
        long rows = 0;
        if (layout.shape() == JsonLayout.Shape.LINES) {
            for (; json.hasCurrentToken(); json.nextToken())
                visit(json, json.currentTokenLocation().getLineNr(), visitor);
            return;
        }
        if (layout.key() != null) {
            while (!layout.key().equals(json.nextFieldName())) {
                json.nextToken();
                json.skipChildren();
            }
            json.nextToken();
        }
        while (!json.nextValue().isStructEnd()) visit(json, ++rows, visitor);
        if (layout.key() == null && json.nextToken() != null)
            throw new IllegalArgumentException(
                    name + " line " + json.currentTokenLocation().getLineNr()
                            + " needs to end after its list of rows, got more; join the lists, or give each row a line");
    }

    private void visit(JsonParser json, long number, Visitor visitor) throws IOException {
        TypedRows.requireNoInterrupt();
        Map<String, TypedCell> cells = new LinkedHashMap<>();
        boolean array = json.currentToken() == JsonToken.START_ARRAY;
        if (json.currentToken() == JsonToken.START_OBJECT) flatten(json, "", cells, number);
        else if (!array)
            throw new IllegalArgumentException(
                    name + " " + unit() + " " + number + " needs an object or a list of cells, got "
                            + Cells.shown(json.getText()) + "; correct or remove it");
        while (array && json.nextToken() != JsonToken.END_ARRAY) {
            cells.put(Integer.toString(cells.size()), cell(json));
            TypedRows.requireWidth(name, cells.size());
        }
        visitor.row(number, cells, array);
    }

    private void flatten(JsonParser json, String prefix, Map<String, TypedCell> cells, long number) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String key = prefix.isEmpty() ? Cells.strip(json.currentName()) : prefix + Cells.strip(json.currentName());
            if (key.length() > MAX_NAME)
                throw new IllegalArgumentException(name + " " + unit() + " " + number + " needs names of at most "
                        + MAX_NAME + " characters, got " + Cells.shown(key) + "; shorten it");
            if (json.nextToken() == JsonToken.START_OBJECT && !leaveOut.contains(key))
                flatten(json, key + ".", cells, number);
            else if (cells.put(key, cell(json)) != null)
                throw new IllegalArgumentException(name + " " + unit() + " " + number + " needs different keys, got "
                        + Cells.shown(key) + " twice; rename or remove one");
            TypedRows.requireWidth(name, cells.size());
        }
    }

    private static TypedCell cell(JsonParser json) throws IOException {
        JsonToken token = json.currentToken();
        if (token.isStructStart()) {
            json.skipChildren();
            return token == JsonToken.START_ARRAY ? LIST : OBJECT;
        }
        if (token == JsonToken.VALUE_NULL) return TypedCell.EMPTY;
        if (!token.isNumeric()) return TypedCell.of(json.getText());
        return json.getText().equals("NaN") ? TypedCell.EMPTY : TypedCell.number(json.getText());
    }

    private void byColumn(Visitor visitor) throws IOException {
        if (columns == null)
            whole = parsers.read(true, (json, text) -> {
                columns = readColumns(json);
                return text;
            });
        int rows = columns.values().stream().mapToInt(List::size).max().orElse(0);
        budget.requireCells(name, rows, columns.size(), 0);
        for (int row = 0; row < rows; row++) {
            TypedRows.requireNoInterrupt();
            Map<String, TypedCell> cells = new LinkedHashMap<>();
            for (Map.Entry<String, List<TypedCell>> column : columns.entrySet())
                cells.put(
                        column.getKey(),
                        row < column.getValue().size() ? column.getValue().get(row) : TypedCell.EMPTY);
            visitor.row(row + 1L, cells, false);
        }
    }

    /** The cells of arrays are matched by position, and those of objects by key. */
    private Map<String, List<TypedCell>> readColumns(JsonParser json) throws IOException {
        Map<String, List<TypedCell>> read = new LinkedHashMap<>();
        Map<String, Integer> rows = new HashMap<>();
        long bytes = 0;
        while (json.nextValue() != JsonToken.END_OBJECT) {
            String column = Cells.strip(json.currentName());
            List<TypedCell> cells = new ArrayList<>();
            boolean array = json.currentToken() == JsonToken.START_ARRAY;
            if (json.currentToken().isScalarValue() || read.put(column, cells) != null)
                throw new IllegalArgumentException(name + " needs one list of cells for each key, got a single value or"
                        + " a second list under " + Cells.shown(column) + "; remove that key");
            while (!json.nextValue().isStructEnd()) {
                int row = array ? cells.size() : rows.computeIfAbsent(json.currentName(), key -> rows.size());
                for (; cells.size() <= row; bytes += Long.BYTES) cells.add(TypedCell.EMPTY);
                cells.set(row, cell(json));
                bytes += CELL_BYTES + cells.get(row).text().length();
                budget.requireBytes(
                        name, bytes + (long) KEY_BYTES * rows.size(), "JSON by columns", "save it as JSON Lines");
            }
            TypedRows.requireWidth(name, read.size());
            int expected = read.values().iterator().next().size();
            if (array && cells.size() != expected)
                throw new IllegalArgumentException(name + " needs " + expected + " cells in each column, got "
                        + cells.size() + " in " + Cells.shown(column) + "; write null for a missing one");
        }
        return read;
    }
}
