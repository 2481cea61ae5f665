package grapevine.data.tables;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The names and cells that show a column to say whose a row is, when it was taken, or whether it is for testing. */
public final class KeyColumns {
    private static final String
            PEOPLE =
                    "pat(ient(en|in)?|iente)?|pa[cz]iente|subj(ect)?|participant|proband|person|individual|respondent|user|customer"
                            + "|student|speaker|author|writer|employee|donor|animal",
            NUMBER = "[ _.-]?(#|id|n[or]\\.?|nbr|num(ber|mer)?|code|key|name)";

    /** Such as {@code patient_id}, which always names people. */
    public static final Predicate<String> PERSON_ID = matching("(?i)(.*[ _.-])?((" + PEOPLE + ")" + NUMBER
            + "|(case|child|household|family|player|member)[ _.-]?id|mrn|usubjid|[pr]id|seqn)");

    /** Such as {@code subject} or {@code id}, which name people unless they hold a few categories. */
    public static final Predicate<String> PERSON = matching("(?i)id|" + PEOPLE);

    /** Such as {@code tree_id}. */
    public static final Predicate<String> ID = matching("(?i:.*[ _.-]id|id[ _.-].*)|.*[a-z](Id|ID)");

    /** Such as {@code year}, {@code visit_date} or {@code Time (s)}. */
    public static final Predicate<String> TIME = matching(
            "(?i)((.*[ _.-])?(time|timestamp|date|datetime|year|month|week|day|hour|elapsed)|ts?|millis|seconds)"
                    + "([ _.-](m?s|[mnu]?secs?|seconds|min|h|utc)| ?[\\[(].*[])])?");

    /** Such as {@code is_test}, whose cells are true or false. */
    public static final Predicate<String> SPLIT_FLAG = matching(
            "(?i)(is|in|for)[ _.-]?(train(ing)?|test(ing)?|hold-?out)([ _.-]?(set|data|image|row))?|(train|test)[ _.-]?(set|flag|mask)");

    /** Such as {@code is_valid}, whose two values may mark test rows or be a feature. */
    public static final Predicate<String> POSSIBLE_FLAG = matching("(?i)is[ _.-]?val(id(ation)?)?|split");

    /** A cell such as P017. */
    public static final Predicate<String> CODE = matching("\\p{L}{1,12}[ _-]?\\d{1,9}");

    private static final Predicate<String> PART = matching("(?i).{0,8}(train|test|val|dev|hold|held).{0,8}");

    private KeyColumns() {}

    private static Predicate<String> matching(String pattern) {
        return Pattern.compile(pattern).asMatchPredicate();
    }

    /** Whether a column has a name that ids of people or things usually have. */
    public static boolean isId(String name) {
        return PERSON_ID.or(PERSON).or(ID).test(name);
    }

    /** Whether a column with this name and first cell may decide the test rows, even if it is no feature. */
    static boolean mayDecideSplit(String name, String first) {
        return isId(name)
                || TIME.or(SPLIT_FLAG).or(POSSIBLE_FLAG).or(PART).test(name)
                || CODE.or(PART).test(first)
                || DateParser.isDate(first);
    }
}
