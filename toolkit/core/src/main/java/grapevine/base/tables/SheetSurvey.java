package grapevine.base.tables;

import static grapevine.base.tables.Workbook.attribute;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.dhatim.fastexcel.reader.Sheet;

/** What fastexcel does not tell about a sheet: its size, merged cells, hidden columns, and formulas without results. */
public final class SheetSurvey {
    private static final int MAX_COLUMNS = 16_384, MAX_ROWS = 1_048_576; // as in Excel

    final Workbook book;
    final Sheet sheet;
    final List<CellRangeAddress> merged = new ArrayList<>();

    /** Whether a formula has no result, and whether one has another than 0, which XlsxWriter gives to all. */
    boolean lacksResults, hasResults;

    private final BitSet hiddenColumns = new BitSet(), filledRows = new BitSet();
    private final int[] lastRows = new int[MAX_COLUMNS];
    private int row, column;
    private boolean isText, awaitsResult;

    /** Goes through a sheet once. */
    public SheetSurvey(Workbook book, Sheet sheet) throws IOException {
        this.book = book;
        this.sheet = sheet;
        book.scan(sheet, this::visit);
        lacksResults |= awaitsResult;
        merged.sort(Comparator.comparingInt(CellRangeAddress::getFirstRow));
    }

    private void visit(XMLStreamReader xml) throws XMLStreamException, IOException {
        if (xml.getPrefix() != null && xml.getPrefix().equals("xm")) return; // formulas that only format cells
        switch (xml.getLocalName()) {
            case "row" -> startRow(attribute(xml, "r"));
            case "c" -> startCell(attribute(xml, "r"), attribute(xml, "t"));
            case "f" -> {
                awaitsResult = true;
                fill();
            }
            case "v" -> {
                String value = awaitsResult ? xml.getElementText() : "";
                hasResults |= !value.isEmpty() && !value.equals("0");
                awaitsResult &= value.isEmpty() && !isText;
                fill();
            }
            case "is" -> fill();
            case "mergeCell" -> {
                if (merged.size() == MAX_ROWS) throw new IOException("more than " + MAX_ROWS + " merged cells");
                merged.add(CellRangeAddress.valueOf(attribute(xml, "ref")));
            }
            case "col" -> {
                if (Workbook.flag(xml, "hidden"))
                    IntStream.range(
                                    Math.max(1, Integer.parseInt(attribute(xml, "min"))) - 1,
                                    Math.min(MAX_COLUMNS, Integer.parseInt(attribute(xml, "max"))))
                            .forEach(hiddenColumns::set);
            }
            default -> {}
        }
    }

    private void startRow(String number) throws IOException {
        int next = number.isEmpty() ? row + 1 : Integer.parseInt(number);
        if (next <= row) throw new IOException("rows out of order");
        if (next > MAX_ROWS) throw new IOException("more than " + MAX_ROWS + " rows");
        row = next;
        column = -1;
    }

    private void startCell(String address, String type) throws IOException {
        lacksResults |= awaitsResult;
        awaitsResult = false;
        isText = type.equals("str");
        if (type.equals("d")) throw new StrictWorkbook.Found();
        int next = address.isEmpty() ? column + 1 : new CellAddress(address).getColumn();
        if (next >= MAX_COLUMNS || (address.length() > 3 && Character.isLetter(address.charAt(3))))
            throw new IOException("more than " + MAX_COLUMNS + " columns");
        if (next <= column) throw new IOException("cells out of order");
        column = next;
    }

    private void fill() throws IOException {
        if (column < 0 || row == 0) throw new IOException("a value outside of a cell");
        lastRows[column] = row;
        filledRows.set(row);
    }

    /** The number of rows that have a value. */
    public int rows() {
        return filledRows.cardinality();
    }

    /** Whether a column, from 0, is hidden. */
    public boolean hides(int position) {
        return hiddenColumns.get(position);
    }

    /** The columns that have a value in this row or below it, and with {@code gaps} also those between them. */
    public int[] columns(SheetRows.Row first, boolean gaps) {
        int[] used = IntStream.range(0, MAX_COLUMNS)
                .filter(at -> lastRows[at] >= first.number() || !first.cell(at).isEmpty())
                .toArray();
        return gaps ? IntStream.rangeClosed(used[0], used[used.length - 1]).toArray() : used;
    }

    /** The text of the merged cell that spans this column just above a row; empty if it is in none of these rows. */
    public String groupAbove(int number, int position, List<SheetRows.Row> rows) {
        for (CellRangeAddress range : merged)
            if (range.getLastRow() == number - 2 && range.isInRange(number - 2, position))
                for (SheetRows.Row above : rows)
                    if (above.number() == range.getFirstRow() + 1)
                        return above.cell(range.getFirstColumn()).text();
        return "";
    }
}
