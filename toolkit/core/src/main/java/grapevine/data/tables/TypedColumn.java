package grapevine.data.tables;

import grapevine.base.Records;
import grapevine.data.privacy.RowHashes;
import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import it.unimi.dsi.fastutil.doubles.DoubleList;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A column whose type is decided, with a number or the position of a word for each row; NaN where one is missing. */
public final class TypedColumn {
    public final ColumnEncoding encoding;
    public final double[] values;

    public TypedColumn(ColumnEncoding encoding, double[] values) {
        this.encoding = encoding;
        this.values = values;
    }

    /** A column of these tables, read by an encoding that was fitted before. */
    public static TypedColumn read(ColumnEncoding encoding, List<TextTable> tables, CellFormat format, Report report) {
        for (TextTable table : tables)
            Records.require(
                    table.stores(encoding.name()),
                    table.name() + " needs the column " + Cells.shown(encoding.name()) + ", got none");
        return new TypedColumn(
                encoding,
                TextTable.parts(tables, encoding.name()).stream()
                        .flatMapToDouble(part -> Arrays.stream(encoding.read(part, format, report)))
                        .toArray());
    }

    TypedColumn(WordColumn words) {
        this(words.encoding(), words.values);
    }

    public boolean isWords() {
        return encoding.type() == ColumnEncoding.Type.WORDS;
    }

    boolean isNumbers() {
        return encoding.type() == ColumnEncoding.Type.NUMBER;
    }

    /** Whether it holds words, each of which is one run of rows. */
    public boolean isSorted() {
        return isWords()
                && IntStream.range(1, values.length)
                                .filter(row -> values[row] != values[row - 1])
                                .count()
                        < encoding.width();
    }

    /** One of its numbers, as a file would have it. */
    String text(double value) {
        return new BigDecimal(encoding.single() ? Float.toString((float) value) : Double.toString(value))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Its numbers as categories; null if there are more than so many different ones. */
    TypedColumn asWords(int most) {
        DoubleList seen = new DoubleArrayList();
        for (int row = 0; row < values.length && seen.size() <= most; row++)
            if (!Double.isNaN(values[row]) && !seen.contains(values[row] + 0.0)) seen.add(values[row] + 0.0);
        if (seen.size() > most) return null;
        return new TypedColumn(
                ColumnEncoding.ofWords(
                        encoding.name(),
                        seen.doubleStream().mapToObj(this::text).toList(),
                        false),
                Arrays.stream(values)
                        .map(value -> Double.isNaN(value) ? value : seen.indexOf(value + 0.0))
                        .toArray());
    }

    public double[] at(int[] rows) {
        double[] some = new double[rows.length];
        for (int i = 0; i < rows.length; i++) some[i] = values[rows[i]];
        return some;
    }

    /** Its values for an encoding that may lack some of its words. */
    public double[] valuesIn(ColumnEncoding fitted) {
        if (fitted.words().equals(encoding.words())) return values;
        int[] positions = encoding.words().stream().mapToInt(fitted::position).toArray();
        return Arrays.stream(values)
                .map(value -> value >= 0 ? positions[(int) value] : value)
                .toArray();
    }

    /** A hash of each row's value that depends on no other row. With {@code rounds}, it is that of the nearest float. */
    public long[] hashes(boolean rounds) {
        long[] words = encoding.words().stream().mapToLong(RowHashes::of).toArray();
        return Arrays.stream(values)
                .mapToLong(value -> isWords() && value >= 0
                        ? words[(int) value]
                        : Double.doubleToLongBits(rounds ? (float) value : value))
                .toArray();
    }

    public int missing() {
        int count = 0;
        for (double value : values) if (Double.isNaN(value)) count++;
        return count;
    }
}
