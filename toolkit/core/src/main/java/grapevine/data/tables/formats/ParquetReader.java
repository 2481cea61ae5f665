package grapevine.data.tables.formats;

import grapevine.base.tables.TypedCell;
import grapevine.data.io.DuckDb;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Declared;
import grapevine.data.tables.Report;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.formats.ParquetColumns.Column;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads a Parquet file through DuckDB. Its size is checked first, and only the selected columns are unpacked. */
record ParquetReader(TableInput input) {
    private static final String MAGIC = "PAR1";
    private static final int BATCH = 2048, COPIES = 3; // DuckDB hands over so many rows at once, and Java copies them

    static boolean endsLikeParquet(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - MAGIC.length()));
            byte[] end = in.readNBytes(MAGIC.length());
            return new String(end, StandardCharsets.ISO_8859_1).equals(MAGIC);
        }
    }

    TextTable read() throws IOException {
        if (!endsLikeParquet(input.file()))
            throw new IllegalArgumentException(
                    input.name() + " needs to be complete, got a cut Parquet file; copy it again");
        try (Connection database = DuckDb.open(
                        String.valueOf(input.file().getFileName()),
                        input.budget().heap());
                Statement sql = database.createStatement()) {
            return read(sql);
        } catch (SQLException e) {
            String reason = String.valueOf(e.getMessage());
            throw new IllegalArgumentException(
                    reason.contains("Out of Memory")
                            ? input.name() + " needs to unpack within "
                                    + (input.budget().heap() >> 20)
                                    + " MB of memory, got more; save it with fewer columns or in smaller row groups, or give Java more memory with -Xmx"
                            : input.name() + " needs to be Parquet that DuckDB reads, got an error ("
                                    + reason.replaceFirst("(?s).*Error: (Failed to read file \".*?\": )?", "")
                                            .lines()
                                            .findFirst()
                                            .orElse("")
                                    + "); copy it again, or save the table as CSV",
                    e);
        }
    }

    private String path() {
        return DuckDb.literal(input.file());
    }

    private TextTable read(Statement sql) throws SQLException, IOException {
        sql.execute(
                "SET enable_geoparquet_conversion = false"); // so that shapes are binary columns, which can be left out
        List<Column> columns = ParquetColumns.of(sql, path());
        TextTable table = input.table(columns.stream().map(Column::name).toList(), "row");
        try (TypedRows rows = new TypedRows(table, input.name(), "", input)) {
            int[] stored =
                    IntStream.range(0, columns.size()).filter(table::stores).toArray();
            Report report = new Report();
            for (int c : stored) {
                Column column = columns.get(c);
                table.column(c).duration = column.duration();
                if (column.categorical()) rows.declare(c, Declared.CATEGORIES);
                else if (column.isText()) rows.declare(c, Declared.TEXT);
                if (column.unusable() != null)
                    report.problem(input.name() + " needs numbers, dates or words in "
                            + Cells.shown(table.names().get(c)) + ", got " + column.unusable() + "; "
                            + rows.orLeaveOut("save it as columns of single values", c));
            }
            report.requireNoProblems();
            List<Column> read = IntStream.of(stored).mapToObj(columns::get).toList();
            long count = requireSize(sql, read, rows);
            boolean[] numbers = new boolean[stored.length];
            for (int i = 0; i < stored.length; i++) numbers[i] = read.get(i).isNumber();
            try (ResultSet result = sql.executeQuery(select(joined(read, Column::text)))) {
                for (long row = 1; result.next(); row++) {
                    TypedCell[] cells = new TypedCell[columns.size()];
                    for (int i = 0; i < stored.length; i++)
                        cells[stored[i]] = cell(result.getString(i + 1), numbers[i]);
                    rows.add(row, cells, Math.min(1, (double) row / (double) count));
                }
            }
            if (table.rows() != count) throw new SQLException(table.rows() + " of its " + count + " rows");
            return rows.finish("");
        }
    }

    private static TypedCell cell(String text, boolean number) {
        if (text == null || (number && text.endsWith("nan"))) return TypedCell.EMPTY;
        return number ? TypedCell.number(text) : TypedCell.of(text);
    }

    /** The number of rows. A small file can stand for many, or repeat a long text in each. */
    private long requireSize(Statement sql, List<Column> columns, TypedRows rows) throws SQLException {
        long count;
        try (ResultSet size = sql.executeQuery("SELECT num_rows FROM parquet_file_metadata(" + path() + ")")) {
            size.next();
            count = size.getLong(1);
        }
        rows.expect(count, 0);
        List<Column> texts = columns.stream().filter(Column::isText).toList();
        if (texts.isEmpty()) return count;
        String length = "list_sum([" + joined(texts, column -> "strlen(" + column.text() + ")") + "])";
        try (ResultSet size =
                sql.executeQuery("SELECT sum(n)::DOUBLE, max(n)::DOUBLE FROM (" + select(length + " AS n") + ")")) {
            size.next();
            rows.expect(count, size.getDouble(1));
            double batch = Math.min(size.getDouble(1), BATCH * size.getDouble(2));
            input.budget()
                    .requireBytes(
                            input.name(),
                            (long) (COPIES * batch),
                            "its longest texts",
                            input.advice().orRewrite("call leaveOut(columns)"));
        }
        return count;
    }

    private String select(String expressions) {
        return "SELECT " + expressions + " FROM " + ParquetColumns.rows(path());
    }

    private static String joined(List<Column> columns, Function<Column, String> expression) {
        return columns.stream().map(expression).collect(Collectors.joining(", "));
    }
}
