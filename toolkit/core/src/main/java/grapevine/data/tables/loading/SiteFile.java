package grapevine.data.tables.loading;

import grapevine.data.tables.Advice;
import grapevine.data.tables.Cells;
import grapevine.data.tables.Dialect;
import grapevine.data.tables.MemoryBudget;
import grapevine.data.tables.Report;
import grapevine.data.tables.RowDependence;
import grapevine.data.tables.Selection;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.formats.TableFiles;
import grapevine.data.tables.formats.TableInput;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file of a table or a text, and what its name tells.
 *
 * @param name its path below the folder that the user gave, such as {@code west/train.csv}
 * @param site the first subfolder, or else the file's name without the extension
 * @param bare the same without the words that tell the part
 * @param part what the name says about its rows
 * @param shard whether it is a piece of a table, whose number or folders such as {@code year=2024} name no site
 * @param columns the columns that its folders give, with their cells
 */
record SiteFile(
        Path file, String name, String site, String bare, Part part, boolean shard, Map<String, String> columns) {

    static final String WORDS = "train(?:ing)?|test(?:ing)?|hold-?out|val(?:id(?:ation)?)?",
            RARE_WORDS = "tests|held[ _-]?out|hold[ _]out",
            MORE_WORDS = RARE_WORDS + "|dev(?:el(?:opment)?)?|eval(?:uation)?";
    private static final Pattern NUMBERED =
            Pattern.compile("(?i)(?!train)(" + WORDS + "|" + RARE_WORDS + ")[ _-]?\\(?\\d*\\)?");
    private static final List<Pattern> FORMS = forms(WORDS, "");

    /** These could name sites too, such as dev or test1, so they count only beside training files. */
    private static final List<Pattern> MORE_FORMS = Stream.concat(
                    forms(WORDS + "|" + MORE_WORDS, "\\d*").stream(),
                    Stream.of(Pattern.compile(
                            "(?i)(?<part>" + WORDS + "|" + MORE_WORDS + ")(?<site>\\d+|\\(\\d+\\)|(?-i:[A-Z]))")))
            .toList();

    enum Part {
        NONE,
        TRAIN,
        TEST,
        VALIDATION
    }

    private static List<Pattern> forms(String words, String number) {
        String word = "(?<part>" + words + ")";
        return List.of(
                Pattern.compile("(?i)(?<site>)" + word + "(?:[ _-]?(?:data|set))?"),
                Pattern.compile("(?i)(?<site>.+?)[ _.-]+" + word + number),
                Pattern.compile("(?i)" + word + "[ _.-]+(?<site>.+)"));
    }

    /** A file that the user named. */
    static SiteFile alone(Path file) {
        String name = String.valueOf(file.getFileName()), site = of(file, name, null, FORMS, TableFiles::stem).bare;
        return new SiteFile(file, name, site, site, Part.NONE, false, Map.of());
    }

    /**
     * The files below a folder.
     *
     * @param shards null: there are none, and fewer words mark test rows
     * @param stem takes the extension off a name
     */
    static List<SiteFile> in(Path folder, List<String> names, Shards shards, UnaryOperator<String> stem) {
        List<SiteFile> files = names.stream()
                .map(name -> of(folder.resolve(name), name, shards, FORMS, stem))
                .toList();
        if (shards == null) return files;
        List<SiteFile> more = files.stream()
                .map(file -> file.part == Part.NONE ? of(file.file, file.name, shards, MORE_FORMS, stem) : file)
                .toList();
        return more.stream().anyMatch(file -> file.part == Part.TRAIN) ? more : files;
    }

    private static SiteFile of(Path file, String name, Shards shards, List<Pattern> forms, UnaryOperator<String> stem) {
        boolean shard = shards != null
                && (Shards.isShard(last(name))
                        || shards.isCounted(name)
                        || folders(name).stream().anyMatch(Shards::isColumn));
        List<String> steps =
                shard ? steps(name, shards, forms) : List.of(stem.apply(name).split("/", -1));
        String bare = "";
        Part part = Part.NONE;
        for (String step : steps) {
            Matcher form = form(step, forms);
            if (bare.isEmpty()) bare = form == null ? step : form.group("site");
            if (part == Part.NONE && form != null)
                part = part(form.group("part").toLowerCase(Locale.ROOT));
        }
        return new SiteFile(
                file,
                name,
                steps.isEmpty() ? "" : steps.get(0),
                bare,
                part,
                shard,
                shard ? shards.columns(folders(name)) : Map.of());
    }

    /** The same file under the site's name alone: east for east_test.csv and test/east.csv, none for test.csv. */
    SiteFile withoutPart() {
        return new SiteFile(file, name, bare, bare, part, shard, columns);
    }

    boolean isHeldOut() {
        return part == Part.TEST || part == Part.VALIDATION;
    }

    /** Whether its name is hardly that of a site, like test1 or val_2. */
    boolean looksHeldOut() {
        return part == Part.TEST
                || (part != Part.TRAIN && NUMBERED.matcher(site).matches());
    }

    /** A pattern for this file and the other shards beside it. */
    String glob() {
        return Shards.isShard(last(name)) || (shard && last(name).matches("\\d+\\.parquet"))
                ? name.substring(0, name.lastIndexOf('/') + 1) + Shards.whole(last(name)) + "*"
                : name;
    }

    /** The names along a shard's path that may tell the site or the part. */
    private static List<String> steps(String name, Shards shards, List<Pattern> forms) {
        String file = last(name),
                whole = Shards.isShard(file) || shards.isCounted(name) ? Shards.whole(file) : TableFiles.stem(file);
        if (folders(name).stream().anyMatch(Shards::isColumn))
            whole = form(whole, forms) == null ? "" : form(whole, forms).group("part");
        return Stream.concat(folders(name).stream().map(shards::plain), Stream.of(whole))
                .filter(step -> !step.isEmpty())
                .toList();
    }

    private static String last(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    static List<String> folders(String name) {
        List<String> all = List.of(name.split("/", -1));
        return all.subList(0, all.size() - 1);
    }

    private static Matcher form(String step, List<Pattern> forms) {
        return forms.stream()
                .map(form -> form.matcher(step))
                .filter(Matcher::matches)
                .findFirst()
                .orElse(null);
    }

    static Part part(String word) {
        return word.startsWith("train") ? Part.TRAIN : word.matches("(val|dev|eval).*") ? Part.VALIDATION : Part.TEST;
    }

    /** Reads its cells. Messages name the subfolder too, since the files of all sites may have one name. */
    TextTable read(Dialect dialect, Selection selection, MemoryBudget budget, Consumer<String> notes) {
        Map<String, String> given = new LinkedHashMap<>(columns);
        if (!shard && selection.advice() != Advice.ALL) given.putAll(neededAbove(selection));
        Selection own = selection.besides(List.copyOf(given.keySet()));
        TextTable table =
                withHint(dialect, form -> TableFiles.read(new TableInput(file, name, form, own, budget, notes)));
        given.forEach((column, cell) -> {
            if (table.find(column) >= 0) return;
            table.addColumn(column, cell, selection.stores(column));
            if (!shard) notes.accept("read " + Cells.shown(column) + " from the name of its folder");
        });
        table.site = site;
        return table;
    }

    /** The needed columns that folders such as site=a give to a file of test rows or new rows. */
    private Map<String, String> neededAbove(Selection selection) {
        String path = file.toAbsolutePath()
                .normalize()
                .toString()
                .replace(file.getFileSystem().getSeparator(), "/");
        Map<String, String> found = new Shards(List.of(path), false).columns(folders(path));
        found.keySet().removeIf(column -> Cells.find(selection.needed(), column) < 0);
        return found;
    }

    /** The lines that another file skips count only if this one cannot be read otherwise. */
    private static TextTable withHint(Dialect dialect, Function<Dialect, TextTable> read) {
        if (!dialect.hint() || dialect.skipLines() == null) return read.apply(dialect);
        try {
            return read.apply(dialect.with(null, dialect.quotes()));
        } catch (IllegalArgumentException refused) {
            TextTable table = Report.orThrow(refused, () -> read.apply(dialect));
            if (!dialect.hasHeader() && dialect.skipLines() > 0) table.dependences.add(RowDependence.TITLES);
            return table;
        }
    }
}
