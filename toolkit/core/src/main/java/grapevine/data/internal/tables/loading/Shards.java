package grapevine.data.internal.tables.loading;

import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.formats.TableFiles;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names that Hugging Face, Spark, Arrow and Dask give to the pieces of one table, and to their folders. */
final class Shards {
    private static final Pattern
            NUMBERED = Pattern.compile("(?<whole>.*?)[-_.]?\\d{3,6}-of-(?<count>\\d{3,6})(?:-\\p{XDigit}+)?"),
            PART = Pattern.compile("part-(?:[mr]-)?\\d{5}(?:[-.].*)?|part[-.]\\d+\\.(?:parquet|pq)"),
            COLUMN = Pattern.compile("(?<name>[^=]+)=(?<value>.*)"),
            SPLIT = Pattern.compile("(?i)(?:split|set|subset)=(train(?:ing)?|test(?:ing)?|val(?:id(?:ation)?)?)");

    private Shards() {}

    /** Whether a file is named like train-00000-of-00002.parquet or part-00000.csv. */
    static boolean isShard(String file) {
        return PART.matcher(file).matches()
                || NUMBERED.matcher(TableFiles.stem(file)).matches();
    }

    /** The name of the table that a shard belongs to, such as train; empty if it has none. */
    static String whole(String file) {
        Matcher numbered = NUMBERED.matcher(TableFiles.stem(file));
        return numbered.matches() ? numbered.group("whole") : "";
    }

    /** Whether a folder is named like site=east. */
    static boolean isColumn(String folder) {
        return COLUMN.matcher(folder).matches();
    }

    /** What a folder says about the site and the part: test for split=test, and nothing for any other column. */
    static String plain(String folder) {
        Matcher split = SPLIT.matcher(folder);
        return split.matches() ? split.group(1) : isColumn(folder) ? "" : folder;
    }

    /** The columns that these folders give, with their cells. */
    static Map<String, String> columns(List<String> folders) {
        Map<String, String> columns = new LinkedHashMap<>();
        for (String folder : folders) {
            Matcher column = COLUMN.matcher(folder);
            if (!column.matches() || SPLIT.matcher(folder).matches()) continue;
            String value = column.group("value");
            columns.put(
                    decoded(column.group("name")), value.equals("__HIVE_DEFAULT_PARTITION__") ? "" : decoded(value));
        }
        return columns;
    }

    /** Writers escape characters as %2F, but leave a plus as it is. */
    private static String decoded(String text) {
        String escaped = text.replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25");
        return Cells.strip(URLDecoder.decode(escaped, StandardCharsets.UTF_8));
    }

    /** A warning for each table of which these paths have fewer shards than their names count. */
    static List<String> incomplete(List<String> paths) {
        Map<String, Integer> found = new LinkedHashMap<>(), counts = new HashMap<>();
        for (String path : paths) {
            Matcher numbered = NUMBERED.matcher(TableFiles.stem(path));
            if (!numbered.matches()) continue;
            found.merge(numbered.group("whole"), 1, Integer::sum);
            counts.merge(numbered.group("whole"), Integer.parseInt(numbered.group("count")), Math::max);
        }
        List<String> warnings = new ArrayList<>();
        found.forEach((whole, count) -> {
            if (count < counts.get(whole))
                warnings.add("warning: there are only " + count + " of the " + counts.get(whole) + " shards"
                        + (whole.isEmpty() ? "" : " of " + Cells.shown(whole)) + "; copy the others too");
        });
        return warnings;
    }
}
