package grapevine.data.tables.formats;

import grapevine.base.tables.TypedCell;
import grapevine.data.tables.Declared;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads JSON and JSON Lines. A first pass finds the columns, since any row may bring a new key. */
final class JsonTableReader {
    private static final int KEY_BYTES = 400; // of the objects for a column

    private final TableInput input;
    private final String name;
    private final JsonRows rows;

    private final Map<String, Integer> positions = new LinkedHashMap<>();
    private final Set<String> filled = new HashSet<>();
    private List<String> first;
    private boolean arrays;
    private long count, added, keyBytes;

    private JsonTableReader(TableInput input, JsonRows rows) {
        this.input = input;
        this.rows = rows;
        name = input.name();
    }

    static TextTable read(TableInput input) throws IOException {
        JsonParsers parsers = new JsonParsers(input);
        JsonLayout layout = parsers.read(false, (json, text) -> JsonLayout.of(json, input));
        Set<String> categories =
                "data".equals(layout.key()) && !input.selection().earlier()
                        ? parsers.read(false, (json, text) -> JsonLayout.categories(json))
                        : Set.of();
        return new JsonTableReader(input, new JsonRows(parsers, layout)).read(layout.columns(), categories);
    }

    private TextTable read(List<String> given, Set<String> categories) throws IOException {
        Dialect dialect = input.dialect();
        rows.forEach(this::survey);
        if (count == 0) throw new IllegalArgumentException(name + " needs at least 1 row, got none");
        boolean unnamed = arrays && given == null;
        if (!unnamed
                && !dialect.hint()
                && (dialect.header() != null || !dialect.columns().isEmpty()))
            throw new IllegalArgumentException("header(present) and columns(names) need rows without names, got "
                    + input.file().getFileName() + ", which names its columns; leave the options out");
        HeaderRow header = new HeaderRow(input);
        boolean named = unnamed && header.matches(first) > 0;
        List<String> names = unnamed ? header.names(first, List.of(), named, name) : given != null ? given : keys();
        if (arrays && names.size() != first.size()) throw wrongWidth(1, names.size(), first.size());
        boolean skipFirst = unnamed && (named || dialect.hasHeader());
        TextTable table = input.table(names, rows.unit());
        try (TypedRows typed = new TypedRows(table, name, unnamed ? header.remedy(names) : "", input)) {
            typed.expect(count, 0);
            rows.forEach((number, cells, array) -> {
                if (added++ == 0 && skipFirst) return;
                TypedCell[] row = new TypedCell[names.size()];
                cells.forEach((key, cell) -> {
                    Integer position = positions.get(key);
                    if (position != null) row[position] = cell;
                });
                typed.add(number, row, (double) added / (double) count);
            });
            rows.noteCharset(table);
            typed.declareTexts();
            for (int c = 0; c < names.size(); c++)
                if (categories.contains(names.get(c))) typed.declare(c, Declared.CATEGORIES);
            return typed.finish("give each value a key of its own");
        }
    }

    private void survey(long number, Map<String, TypedCell> cells, boolean array) {
        if (count++ == 0) {
            arrays = array;
            first = cells.values().stream().map(TypedCell::text).toList();
        }
        if (array != arrays)
            throw new IllegalArgumentException(name + " " + rows.unit() + " " + number + " needs "
                    + (arrays ? "a list like the first, got an object" : "an object like the first, got a list")
                    + "; correct or remove it");
        if (array && cells.size() != first.size()) throw wrongWidth(number, first.size(), cells.size());
        cells.forEach((key, cell) -> {
            if (positions.putIfAbsent(key, positions.size()) == null) keyBytes += KEY_BYTES + key.length();
            if (!cell.isEmpty()) filled.add(key);
        });
        TypedRows.requireWidth(name, positions.size());
        input.budget().requireBytes(name, keyBytes, "its keys", "save it with fewer");
    }

    private IllegalArgumentException wrongWidth(long number, int needed, int got) {
        return new IllegalArgumentException(name + " " + rows.unit() + " " + number + " needs " + needed
                + " cells, got " + got + "; write null for a missing one");
    }

    /** The keys in the order of their first appearance. A null in place of a nested object is no column. */
    private List<String> keys() {
        Set<String> empty = new HashSet<>(positions.keySet());
        empty.removeAll(filled);
        List<String> names = new ArrayList<>(positions.keySet());
        Set<String> parents = new HashSet<>();
        for (String key : names)
            for (int dot = key.indexOf('.'); dot >= 0 && !empty.isEmpty(); dot = key.indexOf('.', dot + 1))
                if (empty.remove(key.substring(0, dot))) parents.add(key.substring(0, dot));
        names.removeAll(parents);
        positions.clear();
        for (String key : names) positions.put(key, positions.size());
        return names;
    }
}
