package grapevine.base.tables;

import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;

/** A cell of a format that knows its type, with the text that a CSV file would have for it. */
public record TypedCell(String text, Kind kind) {
    /** No value. */
    public static final TypedCell EMPTY = new TypedCell("", Kind.TEXT);

    /** The text of a number has a decimal point. That of an unusable cell says what it is, such as "a list". */
    public enum Kind {
        TEXT,
        NUMBER,
        /** A time of 24 hours or more, written as the date on which it ends. */
        LONG_TIME,
        UNUSABLE
    }

    /** A text, without surrounding spaces. */
    public static TypedCell of(String text) {
        return new TypedCell(CellText.strip(text.replace("\r\n", "\n").replace('\r', '\n')), Kind.TEXT);
    }

    /** Programs write the same class as 1 and as 1.0. */
    public static TypedCell number(String text) {
        if (!text.endsWith(".0")) return new TypedCell(text, Kind.NUMBER);
        String whole = text.substring(0, text.length() - 2);
        if (whole.isEmpty() || whole.equals("-") || whole.equals("+")) return new TypedCell("0", Kind.NUMBER);
        return new TypedCell(whole.indexOf('.') < 0 ? whole : text, Kind.NUMBER);
    }

    /** The fewest digits that identify the double of this text: 8.2 for 8.199999999999999. */
    static BigDecimal shortest(String text) {
        return new BigDecimal(NumberOutput.toString(NumberInput.parseDouble(text, true), true)).stripTrailingZeros();
    }

    /** Whether it has no value. */
    public boolean isEmpty() {
        return text.isEmpty();
    }
}
