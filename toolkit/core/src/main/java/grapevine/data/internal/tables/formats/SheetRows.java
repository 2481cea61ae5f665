package grapevine.data.internal.tables.formats;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Streams the rows of a sheet that have a value. The size that a sheet declares is ignored. */
final class SheetRows implements AutoCloseable {
    static final int MAX_COLUMNS = 16_384, MAX_ROWS = 1_048_576; // as in Excel

    private static final TypedCell NO_RESULT = new TypedCell("a formula without its result", TypedCell.Kind.UNUSABLE);

    /** Cells that are not empty, and their columns from 0. Rows count from 1. */
    record Row(int number, boolean hidden, List<Integer> columns, List<TypedCell> cells) {}

    /** Merged cells, with both ends included. */
    record Range(int top, int left, int bottom, int right) {}

    /** These are complete after the last row. */
    final List<Range> merged = new ArrayList<>();

    final BitSet hiddenColumns = new BitSet();

    /** Whether a formula has a result other than 0, which XlsxWriter gives to all that it writes. */
    boolean hasResults;

    private final Workbook book;
    private final XmlPart xml;
    private final boolean zeroIsResult;
    private int number;

    SheetRows(Workbook book, Workbook.Sheet sheet, boolean zeroIsResult) throws IOException {
        this.book = book;
        this.zeroIsResult = zeroIsResult;
        xml = book.parts.xml(sheet.part());
    }

    /** Null at the end. */
    Row next() throws IOException {
        while (xml.nextWithin(0)) {
            if (xml.is("row") && xml.depth() == 3) {
                Row row = row();
                if (!row.cells().isEmpty()) return row;
            } else if (xml.is("mergeCell")) addMerged(xml.attribute("ref").split(":", -1));
            else if (xml.is("col") && xml.flag("hidden")) {
                int from = Math.max(1, Integer.parseInt(xml.attribute("min"))) - 1;
                int to = Math.min(MAX_COLUMNS, Integer.parseInt(xml.attribute("max")));
                if (from < to) hiddenColumns.set(from, to);
            }
        }
        return null;
    }

    double share() {
        return xml.share();
    }

    private void addMerged(String[] corners) throws IOException {
        String first = corners[0], last = corners[corners.length - 1];
        if (merged.size() == MAX_ROWS) throw new IOException("more than " + MAX_ROWS + " merged cells");
        merged.add(new Range(rowOf(first), columnOf(first), rowOf(last), columnOf(last)));
    }

    private Row row() throws IOException {
        int next = xml.attribute("r").isEmpty() ? number + 1 : Integer.parseInt(xml.attribute("r"));
        if (next <= number) throw new IOException("rows out of order");
        if (next > MAX_ROWS) throw new IOException("more than " + MAX_ROWS + " rows");
        number = next;
        Row row = new Row(number, xml.flag("hidden"), new ArrayList<>(), new ArrayList<>());
        int column = -1;
        for (int own = xml.depth(); xml.nextWithin(own); ) {
            if (!xml.is("c")) continue;
            int at = xml.attribute("r").isEmpty() ? column + 1 : columnOf(xml.attribute("r"));
            if (at <= column) throw new IOException("cells out of order");
            if (at >= MAX_COLUMNS) throw new IOException("more than " + MAX_COLUMNS + " columns");
            column = at;
            TypedCell cell = cell();
            if (cell.isEmpty()) continue;
            row.columns().add(column);
            row.cells().add(cell);
        }
        return row;
    }

    private TypedCell cell() throws IOException {
        String type = xml.attribute("t"), style = xml.attribute("s"), value = null;
        TypedCell inline = null;
        boolean formula = false;
        for (int own = xml.depth(); xml.nextWithin(own); ) {
            if (xml.is("v")) value = xml.text();
            else if (xml.is("is")) inline = TypedCell.of(xml.richText());
            else formula |= xml.is("f");
        }
        if (inline != null) return inline;
        if (formula) {
            if (value == null || (value.isEmpty() && !type.equals("str"))) return NO_RESULT;
            if (value.equals("0") && !zeroIsResult) return NO_RESULT;
            hasResults |= !value.equals("0");
        }
        return value == null ? TypedCell.EMPTY : book.cell(type, style, value);
    }

    /** The column of a name such as B7, from 0. */
    private static int columnOf(String cell) {
        int column = 0;
        for (int i = 0; i < cell.length() && cell.charAt(i) >= 'A' && column <= MAX_COLUMNS; i++)
            column = 26 * column + Character.toUpperCase(cell.charAt(i)) - 'A' + 1;
        return column - 1;
    }

    private static int rowOf(String cell) {
        return Integer.parseInt(cell.replaceFirst("\\D*", ""));
    }

    @Override
    public void close() throws IOException {
        xml.close();
    }
}
