package grapevine.data.tables.formats;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import grapevine.data.tables.Cells;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds the columns of a Parquet file, named and ordered as pandas would write them into a CSV file. */
final class ParquetColumns {

    /**
     * A column of the file.
     *
     * @param name empty for an index without a name
     * @param position in the file, from 1
     * @param type as DuckDB calls it
     * @param duration what its integers count if they are durations; otherwise null
     */
    record Column(String name, int position, String type, boolean index, boolean categorical, TimeUnit duration) {

        boolean isNumber() {
            return type.matches("U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL\\([\\d, ]*\\)");
        }

        boolean isText() {
            return type.matches("VARCHAR|JSON|UUID");
        }

        /** What its cells are if they cannot be read; null if they can. */
        String unusable() {
            if (type.endsWith("]")) return "lists";
            if (type.matches("(?s)(STRUCT|MAP|UNION|VARIANT).*")) return "nested records";
            if (isNumber() || isText() || type.matches("BOOLEAN|DATE|TIME.*|\"?NULL\"?")) return null;
            return type.equals("INTERVAL") ? "intervals" : "binary data";
        }

        /** Its cells as text in SQL. Times with a zone are given in UTC, wherever the machine is. */
        String text() {
            String cell = "#" + position;
            return "CAST(" + (type.equals("TIMESTAMP WITH TIME ZONE") ? "make_timestamp(epoch_us(" + cell + "))" : cell)
                    + " AS VARCHAR)";
        }
    }

    private ParquetColumns() {}

    /** The columns of the file whose path is this literal of SQL. */
    static List<Column> of(Statement sql, String path) throws SQLException {
        List<String> names = names(sql, path);
        Map<String, JsonObject> described = new HashMap<>();
        List<String> index = new ArrayList<>();
        try (ResultSet pandas = sql.executeQuery(
                "SELECT decode(value) FROM parquet_kv_metadata(" + path + ") WHERE key = 'pandas'::BLOB")) {
            if (pandas.next()) describe(pandas.getString(1), described, index);
        }
        Map<Integer, TimeUnit> durations;
        try (ResultSet arrow = sql.executeQuery(
                "SELECT decode(value) FROM parquet_kv_metadata(" + path + ") WHERE key = 'ARROW:schema'::BLOB")) {
            durations = arrow.next() ? ArrowSchema.durations(arrow.getString(1)) : Map.of();
        }
        List<Column> columns = new ArrayList<>();
        try (ResultSet types = sql.executeQuery("DESCRIBE SELECT * FROM " + rows(path))) {
            while (types.next()) {
                String name = names.get(columns.size());
                JsonObject about = described.getOrDefault(name, new JsonObject());
                columns.add(new Column(
                        name.matches("__index_level_\\d+__") ? "" : Cells.strip(name),
                        columns.size() + 1,
                        types.getString("column_type"),
                        index.contains(name),
                        String.valueOf(about.get("pandas_type")).equals("\"categorical\""),
                        types.getString("column_type").equals("BIGINT") ? durations.get(columns.size()) : null));
            }
        }
        columns.sort(
                Comparator.comparing(column -> !column.index() && !column.name().isEmpty()));
        return columns;
    }

    /** Folders above the file, such as {@code run=1}, add no columns. */
    static String rows(String path) {
        return "read_parquet(" + path + ", hive_partitioning = false)";
    }

    /** The names as they are written: DuckDB renames those that differ only by case. */
    private static List<String> names(Statement sql, String path) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet schema = sql.executeQuery("SELECT name, num_children FROM parquet_schema(" + path + ")")) {
            schema.next(); // the root
            for (long nested = 0; schema.next(); nested += schema.getLong(2)) {
                if (nested == 0) names.add(schema.getString(1));
                else nested--;
            }
        }
        return names;
    }

    private static void describe(String metadata, Map<String, JsonObject> columns, List<String> index)
            throws SQLException {
        try {
            JsonObject pandas = JsonParser.parseString(metadata).getAsJsonObject();
            for (JsonElement name : list(pandas, "index_columns"))
                if (name.isJsonPrimitive()) index.add(name.getAsString());
            for (JsonElement column : list(pandas, "columns")) {
                JsonObject about = column.getAsJsonObject();
                JsonElement name = about.get(about.has("field_name") ? "field_name" : "name");
                if (name != null && name.isJsonPrimitive()) columns.put(name.getAsString(), about);
            }
        } catch (JsonParseException | IllegalStateException e) {
            throw new SQLException("invalid metadata of pandas", e);
        }
    }

    private static List<JsonElement> list(JsonObject object, String key) {
        return object.has(key) ? object.get(key).getAsJsonArray().asList() : List.of();
    }
}
