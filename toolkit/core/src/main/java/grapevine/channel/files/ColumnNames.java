package grapevine.channel.files;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the name of a column says about its cells. */
final class ColumnNames {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\d]+|(?<=[a-z])(?=[A-Z])");
    private static final Pattern BRACKETS = Pattern.compile("[(\\[][^()\\[\\]]*+[)\\]]$");
    private static final Pattern NO_UNIT = Pattern.compile("(?i)off|down|out|fault|fail|absen|away|unav|inact|dur");
    private static final Pattern INDEX = Pattern.compile("|Unnamed: 0|index");
    private static final Pattern CLIENT = Pattern.compile(
            "(client|device|node|host|machine|instance|worker|peer|user|phone|site|region|city)(s|id|name)?|(gu|uu|u)?id|name");
    private static final Pattern TIME = Pattern.compile("t|ts|(date)?time|date|time(stamp|step|slot)"
            + "|(round|step|slot|tick|epoch|iteration|(milli|micro|nano)?sec(ond)?|minute|hour|day|week)s?");
    private static final Pattern UNIT =
            Pattern.compile("[mnuµμ]?s|[mnu]secs?|millis|micros|nanos|mins?|h|hrs?|d|unix|utc|in|at|event|elapsed");
    private static final Pattern MEASURE = Pattern.compile("[mnuµμ]?s|[mnu]?secs?|millis|micros|nanos|mins?|h|hrs?|d"
            + "|((milli|micro|nano)?second|minute|hour|day|week)s?|[kmg]?(bps|bits?|bytes?)|[kmg]i?b");

    private ColumnNames() {}

    /** In lower case: start and time for start_time or startTime. */
    static List<String> words(String name) {
        return BETWEEN_WORDS
                .splitAsStream(name)
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Without the brackets at its end, unless they change its meaning, as in "from (offline)". */
    static String withoutUnit(String name) {
        Matcher unit = BRACKETS.matcher(name);
        return unit.find() && !NO_UNIT.matcher(unit.group()).find()
                ? name.substring(0, unit.start()).strip()
                : name;
    }

    /** Whether a name has a unit of time or of data, as in "start (days)" or rtt_ms. */
    static boolean hasUnit(String name) {
        return words(name).stream().anyMatch(MEASURE.asMatchPredicate());
    }

    /** Whether pandas gives this name to the numbers of its rows. */
    static boolean isIndex(String name) {
        return INDEX.matcher(name).matches();
    }

    /** Whether a first column of this name holds the labels of the lines. */
    static boolean isCorner(String name) {
        return isIndex(name) || isTime(name) || isClient(name);
    }

    static boolean isClient(String name) {
        List<String> words = words(withoutUnit(name));
        return !words.isEmpty() && words.stream().allMatch(CLIENT.asMatchPredicate());
    }

    static boolean isTime(String name) {
        List<String> words = words(withoutUnit(name));
        return words.stream().anyMatch(TIME.asMatchPredicate())
                && words.stream().allMatch(ColumnNames::isTimeOrUnit);
    }

    static boolean isTimeOrUnit(String word) {
        return TIME.matcher(word).matches() || UNIT.matcher(word).matches();
    }
}
