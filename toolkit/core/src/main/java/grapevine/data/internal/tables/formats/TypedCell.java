package grapevine.data.internal.tables.formats;

import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.core.io.NumberOutput;
import grapevine.data.internal.tables.Cells;
import java.math.BigDecimal;

/**
 * A cell of a format that knows its type, with the text that a CSV file would have for it.
 *
 * @param written the same with its surrounding spaces
 */
record TypedCell(String text, Kind kind, String written) {
    static final TypedCell EMPTY = new TypedCell("", Kind.TEXT);

    /** The text of a number has a decimal point. That of an unusable cell says what it is, such as "a list". */
    enum Kind {
        TEXT,
        NUMBER,
        /** A time of 24 hours or more, written as the date on which it ends. */
        LONG_TIME,
        UNUSABLE
    }

    TypedCell(String text, Kind kind) {
        this(text, kind, text);
    }

    static TypedCell of(String text) {
        String written = text.replace("\r\n", "\n").replace('\r', '\n');
        return new TypedCell(Cells.strip(written), Kind.TEXT, written);
    }

    /** Programs write the same class as 1 and as 1.0. */
    static TypedCell number(String text) {
        if (!text.endsWith(".0")) return new TypedCell(text, Kind.NUMBER);
        String whole = text.substring(0, text.length() - 2);
        if (whole.isEmpty() || whole.equals("-") || whole.equals("+")) return new TypedCell("0", Kind.NUMBER);
        return new TypedCell(whole.indexOf('.') < 0 ? whole : text, Kind.NUMBER);
    }

    /** The fewest digits that identify the double of this text: 8.2 for 8.199999999999999. */
    static BigDecimal shortest(String text) {
        return new BigDecimal(NumberOutput.toString(NumberInput.parseDouble(text, true), true)).stripTrailingZeros();
    }

    boolean isEmpty() {
        return text.isEmpty();
    }
}
