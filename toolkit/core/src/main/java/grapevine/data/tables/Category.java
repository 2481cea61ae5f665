package grapevine.data.tables;

import java.util.Locale;

/** A word in a column, whatever its letter case and the spelling of the column's name. */
public record Category(String column, String word) {
    public Category {
        column = Cells.nameKey(column);
        word = word.toLowerCase(Locale.ROOT);
    }
}
