package grapevine.charts.card;

import grapevine.charts.play.Labels;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The corners of a matrix as a table, shaded by the sign and size of its numbers. Only those that are shown are read. */
public final class ShadedMatrix {

    private static final int MOST = 12; // rows, and columns

    /** The rows or the columns of a matrix. */
    public record Axis(int size, IntFunction<String> names) {

        public static Axis numbered(int size) {
            return new Axis(size, Integer::toString);
        }

        private String name(int position, int letters) {
            return position == CardTable.GAP ? "…" : Labels.shortened(names.apply(position), letters);
        }
    }

    private ShadedMatrix() {}

    /** The table of a matrix whose entries are given by row and column. */
    public static CardPart of(String corner, Axis rows, Axis columns, BiFunction<Integer, Integer, Number> entry) {
        int[] down = CardTable.ends(rows.size, MOST), across = CardTable.ends(columns.size, MOST);
        Number[][] shown = new Number[down.length][across.length];
        for (int r = 0; r < down.length; r++)
            for (int c = 0; c < across.length; c++)
                if (down[r] != CardTable.GAP && across[c] != CardTable.GAP)
                    shown[r][c] = entry.apply(down[r], across[c]);
        double largest = Stream.of(shown)
                .flatMap(Stream::of)
                .filter(Objects::nonNull)
                .mapToDouble(number -> Math.abs(number.doubleValue()))
                .filter(Double::isFinite)
                .max()
                .orElse(0);
        CardTable table = new CardTable(
                Stream.concat(Stream.of(corner), IntStream.of(across).mapToObj(c -> columns.name(c, 16)))
                        .toList());
        for (int r = 0; r < down.length; r++)
            table.row(
                    rows.name(down[r], 24),
                    Stream.of(shown[r]).map(number -> number == null ? CardCell.GAP.centred() : cell(number, largest)));
        return table.part();
    }

    private static CardCell cell(Number number, double largest) {
        double value = number.doubleValue();
        CardCell cell = number instanceof Long whole
                ? CardCell.digits(String.format(Locale.ROOT, "%,d", whole))
                : CardCell.number(value);
        if (!Double.isFinite(value)) return cell.bold();
        return value == 0 ? cell.styled("opacity:0.4") : cell.shaded(value / largest);
    }
}
