package grapevine.charts.card;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A small table on a card. */
public final class CardTable {

    /** Stands among positions for those that are left out. */
    public static final int GAP = -1;

    private final List<String> header;
    private final List<List<CardCell>> rows = new ArrayList<>();

    /** A table with these names of its columns, if any. */
    public CardTable(List<String> header) {
        this.header = header;
    }

    public CardTable(String... header) {
        this(List.of(header));
    }

    /** All positions if there are at most so many; otherwise the first and the last ones, with a {@link #GAP} between them. */
    public static int[] ends(int count, int most) {
        if (count <= most) return IntStream.range(0, count).toArray();
        int each = (most - 1) / 2;
        return IntStream.rangeClosed(0, 2 * each)
                .map(k -> k < each ? k : k == each ? GAP : count - 2 * each - 1 + k)
                .toArray();
    }

    public CardTable row(CardCell... cells) {
        return row(List.of(cells));
    }

    public CardTable row(List<CardCell> cells) {
        rows.add(cells);
        return this;
    }

    /** Adds a row that begins with its name. */
    public CardTable row(String name, Stream<CardCell> cells) {
        return row(Stream.concat(Stream.of(CardCell.words(name).pale()), cells).toList());
    }

    public CardPart part() {
        CardPart table = table(columns(), "display:table");
        return new CardPart("<div style=\"overflow:auto\">" + table.html() + "</div>\n", table.text());
    }

    /** A table whose columns go on below where the card is too narrow. The cells of a row need the same height. */
    public CardPart flowing() {
        List<List<CardPart>> columns = columns();
        String html = columns.stream()
                .map(column -> table(List.of(column), "display:inline-table;vertical-align:bottom")
                        .html())
                .collect(Collectors.joining("", "<div>", "</div>\n"));
        return new CardPart(html, table(columns, "").text());
    }

    private List<List<CardPart>> columns() {
        int columns = rows.stream().mapToInt(List::size).reduce(header.size(), Math::max);
        return IntStream.range(0, columns).mapToObj(this::column).toList();
    }

    private CardPart table(List<List<CardPart>> laidOut, String display) {
        StringBuilder html = new StringBuilder("<table style=\"margin:2px 0;width:auto;" + display
                + ";border-collapse:collapse;font-size:12px;font-variant-numeric:tabular-nums;color:inherit\">\n");
        StringJoiner text = new StringJoiner("\n");
        for (int row = header.isEmpty() ? 1 : 0; row <= rows.size(); row++) {
            StringJoiner line = new StringJoiner("  ");
            html.append("<tr style=\"background:none\">");
            for (List<CardPart> column : laidOut) {
                html.append(column.get(row).html());
                line.add(column.get(row).text());
            }
            html.append("</tr>\n");
            if (!line.toString().isBlank()) text.add(line.toString().stripTrailing());
        }
        return new CardPart(html + "</table>", text.toString());
    }

    /** The name and the cells of a column, with texts of one width. */
    private List<CardPart> column(int index) {
        List<CardCell> cells = new ArrayList<>();
        for (List<CardCell> row : rows) cells.add(index < row.size() ? row.get(index) : CardCell.EMPTY);
        List<String> numbers =
                cells.stream().filter(CardCell::numeric).map(CardCell::text).toList();
        DecimalColumn points = new DecimalColumn(numbers.stream());
        CardCell name = CardCell.words(index < header.size() ? header.get(index) : "")
                .pale()
                .styled("font-weight:normal;border-bottom:1px solid " + CardCell.RULE);
        cells.add(
                0,
                numbers.isEmpty()
                        ? name
                        : numbers.stream().anyMatch(number -> number.contains("."))
                                ? name.centred()
                                : name.styled("text-align:right"));
        cells.replaceAll(cell -> !cell.numeric()
                ? cell
                : new CardCell(points.html(cell.text()), points.text(cell.text()), cell.style(), true));
        int width = cells.stream().mapToInt(cell -> cell.text().length()).max().orElseThrow();
        List<CardPart> column = new ArrayList<>();
        for (CardCell cell : cells) {
            String tag = column.isEmpty() ? "th" : "td",
                    air = " ".repeat(width - cell.text().length());
            column.add(new CardPart(
                    "<" + tag + " style=\"padding:1px 5px;border:0;white-space:nowrap;" + cell.style() + "\">"
                            + cell.html() + "</" + tag + ">",
                    numbers.isEmpty() ? cell.text() + air : air + cell.text()));
        }
        return column;
    }
}
