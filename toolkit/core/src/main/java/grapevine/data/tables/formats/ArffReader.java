package grapevine.data.tables.formats;

import grapevine.base.tables.CellText;
import grapevine.base.tables.TypedCell;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Declared;
import grapevine.data.tables.TextTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import org.apache.commons.io.input.ProxyReader;

/** Reads Weka's ARFF, dense or sparse, and KEEL's variant of it. */
final class ArffReader {
    private static final int MAX_LINE = 20_000_000; // characters
    private static final Set<String> NUMERIC = Set.of("numeric", "real", "integer");

    /** Only a nominal attribute has values, and only a date has a format. */
    private record Attribute(String name, boolean numeric, Set<String> values, SimpleDateFormat format) {}

    private final TableInput input;
    private final String name;
    private final TextFile text;
    private final BufferedReader lines;

    private final List<Attribute> attributes = new ArrayList<>();
    private long line, sinceLine;

    private ArffReader(TableInput input, TextFile text) throws IOException {
        this.input = input;
        name = input.name();
        this.text = text;
        lines = new BufferedReader(limited(text.reader(input)));
    }

    /** Whether the first line that is no comment begins the header. A name decides if all lines so far are comments. */
    static boolean isArff(String name, String head) {
        List<String> first = head.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("%"))
                .limit(2)
                .toList();
        if (first.size() < 2) return name.matches("(?i).*\\.arff(\\.gz)?");
        return first.get(0).matches("(?is)@(relation|attribute)\\b.*")
                && first.get(1).matches("(?is)@attribute\\s.*");
    }

    static TextTable read(TableInput input) throws IOException {
        try (TextFile text = new TextFile(input.file())) {
            return new ArffReader(input, text).read();
        }
    }

    private Reader limited(Reader reader) {
        return new ProxyReader(reader) {
            @Override
            protected void afterRead(int count) {
                sinceLine += count;
                if (sinceLine > MAX_LINE)
                    throw new IllegalArgumentException(name + " line " + (line + 1) + " needs at most " + MAX_LINE
                            + " characters, got more; give each row a line");
            }
        };
    }

    private TextTable read() throws IOException {
        readHeader();
        TextTable table = input.table(attributes.stream().map(Attribute::name).toList(), "line");
        try (TypedRows rows = new TypedRows(table, name, "", input)) {
            TypedCell[] zeros = new TypedCell[attributes.size()];
            for (int c = 0; c < zeros.length; c++) {
                Attribute attribute = attributes.get(c);
                if (attribute.numeric()) zeros[c] = TypedCell.number("0");
                if (!attribute.numeric() && attribute.format() == null)
                    rows.declare(c, attribute.values() == null ? Declared.TEXT : Declared.CATEGORIES);
                if (attribute.values() == null) continue;
                zeros[c] = TypedCell.of(attribute.values().stream().findFirst().orElse(""));
            }
            for (ArffLine row = next(); row != null; row = next())
                rows.add(line, row.take('{') ? sparse(row, zeros.clone(), table) : dense(row, table), text.share());
            text.noteCharset(table, input);
            return rows.finish("");
        }
    }

    /** The next line that is neither empty nor a comment; null at the end. */
    private ArffLine next() throws IOException {
        for (String read = lines.readLine(); read != null; read = lines.readLine()) {
            sinceLine = 0;
            ArffLine next = new ArffLine(read, name, ++line);
            if (!next.atEnd()) return next;
        }
        return null;
    }

    private void readHeader() throws IOException {
        for (ArffLine next = next(); next != null; next = next()) {
            String keyword = next.value().toLowerCase(Locale.ROOT);
            if (keyword.equals("@data")) return;
            if (keyword.equals("@attribute")) attributes.add(attribute(next));
            else if (!keyword.matches("@(relation|inputs?|outputs?)"))
                throw next.problem("@attribute or @data", keyword, "correct the header");
            TypedRows.requireWidth(name, attributes.size());
        }
        throw new IllegalArgumentException(
                name + " needs the line @data of an ARFF file, got none; copy the file again");
    }

    private static Attribute attribute(ArffLine line) {
        String name = Cells.strip(line.value());
        if (line.take('{')) {
            Set<String> values = new LinkedHashSet<>();
            while (!line.take('}')) {
                if (line.atEnd() || line.at('{'))
                    throw line.problem("a } after the values of " + name, "", "correct the header");
                values.add(line.field());
                line.take(',');
            }
            return new Attribute(name, false, values, null);
        }
        String type = line.value().toLowerCase(Locale.ROOT).replaceFirst("\\[.*", ""); // KEEL adds a range
        if (type.equals("date")) return new Attribute(name, false, null, dateFormat(line));
        if (NUMERIC.contains(type) || type.equals("string"))
            return new Attribute(name, NUMERIC.contains(type), null, null);
        throw line.problem(
                "a numeric, nominal, string or date attribute",
                type,
                type.equals("relational")
                        ? "flatten it with Weka's filter MultiInstanceToPropositional"
                        : "correct the header");
    }

    private static SimpleDateFormat dateFormat(ArffLine line) {
        String pattern = line.atEnd() ? "yyyy-MM-dd'T'HH:mm:ss" : line.field();
        try {
            SimpleDateFormat format = new SimpleDateFormat(pattern, Locale.ENGLISH); // ARFF is defined by this class
            format.setTimeZone(TimeZone.getTimeZone("UTC"));
            format.setLenient(false);
            return format;
        } catch (IllegalArgumentException e) {
            throw (IllegalArgumentException)
                    line.problem("a date format such as yyyy-MM-dd", pattern, "correct the header")
                            .initCause(e);
        }
    }

    private TypedCell[] dense(ArffLine row, TextTable table) {
        TypedCell[] cells = new TypedCell[attributes.size()];
        boolean commas = row.hasComma();
        int count = 0;
        for (; !row.atEnd() && !row.at('{') && !row.at('}'); count++) {
            String value = commas ? row.field() : row.value();
            if (count < cells.length && table.stores(count)) cells[count] = cell(attributes.get(count), value, row);
            row.take(',');
        }
        if (count != cells.length)
            throw row.problem(cells.length + " values", Integer.toString(count), "write ? for a missing one");
        end(row);
        return cells;
    }

    /** What a sparse row omits is 0, or the first value of a nominal attribute. */
    private TypedCell[] sparse(ArffLine row, TypedCell[] cells, TextTable table) {
        Set<Integer> seen = new LinkedHashSet<>();
        while (!row.take('}')) {
            String index = row.value();
            int c = index.matches("\\d{1,9}") ? Integer.parseInt(index) : cells.length;
            if (c >= cells.length || !seen.add(c))
                throw row.problem("a new index from 0 to " + (cells.length - 1) + ", or }", index, "correct the row");
            String value = row.field();
            if (table.stores(c)) cells[c] = cell(attributes.get(c), value, row);
            row.take(',');
        }
        row.take(',');
        end(row);
        return cells;
    }

    private void end(ArffLine row) {
        if (row.take('{')) {
            String weight = row.value();
            if (!CellText.isNumber(weight) || !row.take('}'))
                throw row.problem("a weight such as {1}", weight, "correct the row");
            if (CellText.value(weight) != 1)
                input.doubt(name + " line " + line + " needs a row without a weight, since all rows count alike, got {"
                        + weight + "}; remove the weights, or repeat each row as often as its weight says");
        }
        if (!row.atEnd()) throw row.problem("to end after its values", row.rest(), "correct the row");
    }

    private TypedCell cell(Attribute attribute, String value, ArffLine row) {
        if (!row.wasQuoted() && (value.isEmpty() || value.equals("?") || value.equals("<null>")))
            return TypedCell.EMPTY;
        if (attribute.numeric() && input.selection().earlier()) // it cut .0 down to a missing value
        return new TypedCell(Cells.strip(value).replaceFirst("\\.0$", ""), TypedCell.Kind.NUMBER);
        if (attribute.numeric()) return TypedCell.number(Cells.strip(value));
        if (attribute.values() != null && !attribute.values().contains(value)) {
            if (value.equals("?")) return TypedCell.EMPTY;
            throw row.problem(
                    "one of " + Cells.listed(List.copyOf(attribute.values())) + " in " + attribute.name(),
                    value,
                    "correct it, or add it to the attribute");
        }
        if (attribute.format() == null) return TypedCell.of(value);
        ParsePosition position = new ParsePosition(0);
        var date = attribute.format().parse(value, position);
        if (date != null && position.getIndex() == value.length())
            return TypedCell.of(date.toInstant().toString());
        throw row.problem(
                "a date like " + attribute.format().toPattern() + " in " + attribute.name(), value, "correct it");
    }
}
