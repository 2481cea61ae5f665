package grapevine.data.tables.loading;

import grapevine.base.Records;
import grapevine.data.formats.FileTree;
import grapevine.data.tables.Cells;
import grapevine.data.tables.formats.TableFiles;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names that Hugging Face, Spark, Arrow and Dask give to the pieces of one table, and to their folders. */
final class Shards {
    private static final Pattern
            NUMBERED =
                    Pattern.compile("(?<whole>.*?)[-_.]?(?<number>\\d{3,6})-of-(?<count>\\d{3,6})(?:-\\p{XDigit}+)?"),
            PART =
                    Pattern.compile(
                            "part-(?:[mr]-)?\\d{5}(?:[-.].*)?|(?:part[-.]|\\p{XDigit}{32}-)\\d+\\.(?:parquet|pq)|\\d+\\.part"),
            COUNTED = Pattern.compile("(?<![^/])\\d{4}(?=\\.parquet$)"),
            COLUMN = Pattern.compile("(?<name>[^=]+)=(?<value>.*)"),
            PART_NAME = Pattern.compile("(?i)" + SiteFile.WORDS + "|" + SiteFile.MORE_WORDS);

    private final Set<String> paths;
    private final boolean flags;

    /** The values of each key, in lower case. */
    private final Map<String, Set<String>> values = new LinkedHashMap<>();

    /**
     * Looks at all paths below a folder, since the meaning of some names depends on the others.
     *
     * @param flags whether folders such as test=true mark test rows, instead of giving a column
     */
    Shards(List<String> paths, boolean flags) {
        this.flags = flags;
        this.paths = Set.copyOf(paths);
        for (String path : paths)
            for (String folder : SiteFile.folders(path.toLowerCase(Locale.ROOT))) {
                Matcher column = COLUMN.matcher(folder);
                if (column.matches())
                    values.computeIfAbsent(column.group("name"), first -> new HashSet<>())
                            .add(column.group("value"));
            }
    }

    /** Whether a path is like train/0001.parquet, and the count begins at 0000, as that of years or sites does not. */
    boolean isCounted(String path) {
        Matcher number = COUNTED.matcher(path);
        return number.find() && paths.contains(number.replaceFirst("0000"));
    }

    /** The part that a folder such as split=test or test=true marks; empty for any other column. */
    private String part(Matcher column) {
        String key = column.group("name").toLowerCase(Locale.ROOT), value = column.group("value");
        Set<String> all = values.get(key);
        if (flags
                && key.matches("test|train(ing)?")
                && (all.equals(Set.of("true", "false")) || all.equals(Set.of("0", "1"))))
            return key.equals("test") == value.matches("(?i)true|1") ? "test" : "train";
        boolean marks = key.matches("split|set|subset")
                ? PART_NAME.matcher(value).matches()
                : all.size() > 1
                        && all.stream().allMatch(PART_NAME.asMatchPredicate())
                        && all.stream().anyMatch(word -> word.startsWith("train"));
        return marks ? value : "";
    }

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
    String plain(String folder) {
        Matcher column = COLUMN.matcher(folder);
        return column.matches() ? part(column) : folder;
    }

    /** The columns that these folders give, with their cells. */
    Map<String, String> columns(List<String> folders) {
        Map<String, String> columns = new LinkedHashMap<>();
        for (String folder : folders) {
            Matcher column = COLUMN.matcher(folder);
            if (!column.matches() || !part(column).isEmpty()) continue;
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

    /** Refuses shards of one table that count differently, or have the same number. */
    static void requireOneExport(String folder, List<String> paths) {
        Map<List<String>, String> seen = new HashMap<>();
        Map<String, String> counts = new HashMap<>();
        for (String path : paths) {
            Matcher numbered = NUMBERED.matcher(TableFiles.stem(path));
            if (!numbered.matches()) continue;
            String whole = numbered.group("whole"), count = numbered.group("count");
            String first = seen.computeIfAbsent(List.of(whole), table -> path),
                    same = seen.putIfAbsent(List.of(whole, numbered.group("number")), path);
            Records.require(
                    same == null
                            && counts.computeIfAbsent(whole, table -> count).equals(count),
                    folder + " needs the shards of one export, got " + Cells.shown(same == null ? first : same)
                            + " beside " + Cells.shown(path)
                            + "; remove the older ones, or choose the files with files(patterns)");
        }
    }

    /** Refuses fewer shards of a table than their names count; {@code call} reads them all the same. */
    static void requireAll(String folder, List<String> paths, String call) {
        Map<String, List<Matcher>> tables = paths.stream()
                .map(path -> NUMBERED.matcher(TableFiles.stem(path)))
                .filter(Matcher::matches)
                .collect(Collectors.groupingBy(shard -> shard.group("whole"), TreeMap::new, Collectors.toList()));
        tables.forEach((whole, found) -> {
            int count = Integer.parseInt(found.get(0).group("count"));
            Records.require(
                    found.size() >= count,
                    folder + " needs all " + count + " shards" + (whole.isEmpty() ? "" : " of " + Cells.shown(whole))
                            + ", got " + found.size() + "; copy the others too, or call " + call
                            + " to read only these");
        });
    }

    /** Refuses a single file that is one of several shards in its folder. */
    static void requireAlone(Path file) {
        String name = FileTree.name(file);
        if (!isShard(name)) return;
        long count = FileTree.children(FileTree.absolute(file).getParent()).stream()
                .map(FileTree::name)
                .filter(other -> isShard(other) && whole(other).equals(whole(name)))
                .count();
        Records.require(
                count == 1,
                name + " needs the other shards of its table, got only this one of " + count
                        + "; name its folder to read all, or call pairs(false) to read it alone");
    }
}
