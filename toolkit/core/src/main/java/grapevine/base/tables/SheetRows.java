package grapevine.base.tables;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.Sheet;

/** Streams the rows of a sheet that have a value. That of a merged cell is repeated in the rows that it spans. */
public final class SheetRows implements AutoCloseable {
    private static final int HEAD = 100; // rows among which the header is
    private static final TypedCell NO_RESULT = new TypedCell("a formula without its result", TypedCell.Kind.UNUSABLE);
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_"),
            ERROR = Pattern.compile("#(N/A|[A-Z/0_]++[!?])");

    private final Stream<org.dhatim.fastexcel.reader.Row> stream;
    private final Iterator<org.dhatim.fastexcel.reader.Row> rows;
    private final Workbook book;
    private final Sheet sheet;
    private final SheetSurvey survey;
    private final boolean earlier;
    private final Map<Integer, NumberStyle> styles = new HashMap<>();
    private final Deque<CellRangeAddress> ranges = new ArrayDeque<>();
    private final Map<CellRangeAddress, TypedCell> open = new HashMap<>();
    private int number, firstFilled;

    /**
     * A row with at least one value.
     *
     * @param number from 1
     * @param cells from the column A on
     */
    public record Row(int number, boolean hidden, List<TypedCell> cells) {
        /** The cell in a column, from 0. */
        public TypedCell cell(int column) {
            return column < cells.size() ? cells.get(column) : TypedCell.EMPTY;
        }

        /** The texts in these columns. */
        public String[] texts(int[] columns) {
            return IntStream.of(columns).mapToObj(column -> cell(column).text()).toArray(String[]::new);
        }

        /** Its cells that are not empty. */
        public List<TypedCell> filled() {
            return cells.stream().filter(cell -> !cell.isEmpty()).toList();
        }
    }

    /**
     * Opens a sheet.
     *
     * @param above merged cells count if they begin below this row
     * @param earlier whether a time of 24 hours or more is a date, as a stored run may need
     */
    public SheetRows(SheetSurvey survey, int above, boolean earlier) throws IOException {
        this(survey.book, survey.sheet, survey, earlier);
        for (CellRangeAddress range : survey.merged)
            if (range.getFirstRow() >= above && range.getLastRow() > range.getFirstRow()) ranges.add(range);
    }

    private SheetRows(Workbook book, Sheet sheet, SheetSurvey survey, boolean earlier) throws IOException {
        this.book = book;
        this.sheet = sheet;
        this.survey = survey;
        this.earlier = earlier;
        stream = sheet.openStream();
        rows = stream.iterator();
    }

    /** The first rows of a sheet below so many. Without a survey, merged cells and formulas are taken as they are. */
    public static List<Row> head(Workbook book, Sheet sheet, SheetSurvey survey, int skip) throws IOException {
        List<Row> head = new ArrayList<>();
        try (SheetRows all =
                survey == null ? new SheetRows(book, sheet, null, false) : new SheetRows(survey, skip, false)) {
            for (Row row = all.next(); row != null && head.size() < HEAD; row = all.next())
                if (row.number() > skip) head.add(row);
        }
        return head;
    }

    /** Whether these first rows of a sheet can hold a table, unlike a cover with a title and remarks. */
    public static boolean isTable(List<Row> head) {
        return head.stream().filter(row -> row.filled().size() > 1).count() > 1;
    }

    /** The next row; null at the end. */
    public Row next() throws IOException {
        try {
            while (rows.hasNext()) {
                org.dhatim.fastexcel.reader.Row read = rows.next();
                number = Math.max(number + 1, read.getRowNum()); // a row need not state its number
                List<TypedCell> cells = new ArrayList<>(read.getCellCount());
                for (Cell cell : read) cells.add(cell == null ? TypedCell.EMPTY : typed(cell));
                if (cells.stream().allMatch(TypedCell::isEmpty)) continue;
                return merge(new Row(number, read.isHidden(), cells));
            }
            return null;
        } catch (IllegalStateException | IndexOutOfBoundsException | NoSuchElementException e) {
            if (survey == null) new SheetSurvey(book, sheet).rows(); // which names the cause if it knows it
            throw new IOException("a cell of an unknown type, or whose text is missing", e);
        }
    }

    private Row merge(Row row) {
        int index = row.number() - 1;
        open.keySet().removeIf(range -> range.getLastRow() < index);
        if (firstFilled == 0 && !open.isEmpty()) firstFilled = row.number();
        open.forEach((range, value) -> {
            while (row.cells().size() <= range.getFirstColumn()) row.cells().add(TypedCell.EMPTY);
            row.cells().set(range.getFirstColumn(), value);
        });
        while (!ranges.isEmpty() && ranges.peek().getFirstRow() <= index) {
            CellRangeAddress range = ranges.remove();
            TypedCell value = row.cell(range.getFirstColumn());
            if (range.getFirstRow() == index && !value.isEmpty()) open.put(range, value);
        }
        return row;
    }

    /** The first row that got the value of a merged cell; 0 if none did. */
    public int firstFilled() {
        return firstFilled;
    }

    /** Every error is a missing value, also among words. */
    private TypedCell typed(Cell cell) {
        Object value = cell.getValue();
        boolean formula = cell.getFormula() != null;
        if (formula && survey != null) {
            if (value == null && survey.lacksResults) return NO_RESULT;
            if ("0".equals(cell.getRawValue()) && book.awaitsCalculation && !survey.hasResults) return NO_RESULT;
        }
        if (value == null) return TypedCell.EMPTY;
        if (value instanceof Boolean truth) return TypedCell.of(truth ? "TRUE" : "FALSE");
        if (value instanceof String text)
            return TypedCell.of(
                    cell.getType() == CellType.ERROR
                                    || (formula && ERROR.matcher(text).matches())
                            ? "#N/A"
                            : unescaped(text));
        NumberStyle style = styles.computeIfAbsent(
                Objects.requireNonNullElse(cell.getDataFormatId(), 0),
                id -> cell.getDataFormatString() == null
                        ? NumberStyle.builtIn(id)
                        : NumberStyle.of(cell.getDataFormatString()));
        return style.cell(cell.getRawValue(), book.countsFrom1904(), earlier);
    }

    /** Excel writes a carriage return as _x000D_. */
    private static String unescaped(String text) {
        if (!text.contains("_x")) return text;
        return ESCAPE.matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    @Override
    public void close() {
        stream.close();
    }
}
