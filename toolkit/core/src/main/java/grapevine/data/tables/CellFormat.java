package grapevine.data.tables;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * What the user says about the cells of a table.
 *
 * @param decimal the decimal mark; null: inferred
 * @param dayFirst whether 01/02/2024 is in February; null: inferred
 * @param missing further marks for a missing value
 */
@Persistent("saved runs, pictures, sweep keys and job files")
public record CellFormat(@Added String decimal, @Added Boolean dayFirst, @Added("[]") List<String> missing) {
    /** The user says nothing. */
    public static final CellFormat AUTO = new CellFormat(null, null, List.of());

    private static final Set<String> MISSING = Set.of("", "na", "n/a", "#n/a", "<na>", "nan", "null", "\\n", "?");

    /** These can be categories, so they are missing values only among numbers and dates. */
    private static final Set<String> NO_NUMBER = Set.of(
            "-", "--", "---", "–", "—", ".", "..", "...", "none", "nil", "nat", "n.a.", "missing", "#div/0!", "#value!",
            "#ref!", "#num!", "#name?", "#null!");

    public CellFormat {
        Records.require(
                decimal == null || decimal.equals(".") || decimal.equals(","),
                "decimal(mark) needs \".\" or \",\", got " + Quoted.of(decimal));
        Records.require(
                missing != null && missing.stream().allMatch(Objects::nonNull),
                "missing(marks) needs texts, got " + missing);
        missing = List.copyOf(missing);
    }

    public boolean isMissingWord(String text, boolean literal) {
        return missing.contains(text) || (literal ? text.isEmpty() : MISSING.contains(text.toLowerCase(Locale.ROOT)));
    }

    public boolean isMissingNumber(String text) {
        return isMissingWord(text, false) || NO_NUMBER.contains(text.toLowerCase(Locale.ROOT));
    }
}
