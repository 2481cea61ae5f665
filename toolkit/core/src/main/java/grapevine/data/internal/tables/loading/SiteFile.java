package grapevine.data.internal.tables.loading;

import grapevine.data.internal.tables.Dialect;
import grapevine.data.internal.tables.MemoryBudget;
import grapevine.data.internal.tables.Report;
import grapevine.data.internal.tables.Selection;
import grapevine.data.internal.tables.TextTable;
import grapevine.data.internal.tables.formats.TableFiles;
import grapevine.data.internal.tables.formats.TableInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file of a table, and what its name tells.
 *
 * @param name its path below the folder that the user gave, such as {@code west/train.csv}
 * @param site the first subfolder, or else the file's name without the extension
 * @param part what the name says about its rows
 * @param shard whether it is a piece of a table, whose number or folders such as {@code year=2024} name no site
 */
record SiteFile(Path file, String name, String site, Part part, boolean shard) {

    private static final String WORD = "(?<part>train(?:ing)?|test(?:ing)?|hold-?out|val(?:id(?:ation)?)?)";
    private static final List<Pattern> FORMS = List.of(
            Pattern.compile("(?i)(?<site>)" + WORD + "(?:[ _-]?(?:data|set))?"),
            Pattern.compile("(?i)(?<site>.+?)[ _.-]+" + WORD),
            Pattern.compile("(?i)" + WORD + "[ _.-]+(?<site>.+)"));

    enum Part {
        NONE,
        TRAIN,
        TEST,
        VALIDATION
    }

    /** A file that the user named. */
    static SiteFile alone(Path file) {
        String name = String.valueOf(file.getFileName());
        return new SiteFile(file, name, TableFiles.stem(name), Part.NONE, false).withoutPart();
    }

    /** A file below a folder. Without {@code shards}, all names are taken as they are. */
    static SiteFile in(Path folder, String name, boolean shards) {
        boolean shard =
                shards && (Shards.isShard(last(name)) || folders(name).stream().anyMatch(Shards::isColumn));
        List<String> steps = steps(name, shard);
        Part part = steps.stream()
                .map(SiteFile::part)
                .filter(found -> found != Part.NONE)
                .findFirst()
                .orElse(Part.NONE);
        return new SiteFile(folder.resolve(name), name, steps.isEmpty() ? "" : steps.get(0), part, shard);
    }

    /** The same file under the site's name alone: east for east_test.csv and test/east.csv, none for test.csv. */
    SiteFile withoutPart() {
        String bare = steps(name, shard).stream()
                .map(step -> form(step) == null ? step : form(step).group("site"))
                .filter(step -> !step.isEmpty())
                .findFirst()
                .orElse("");
        return new SiteFile(file, name, bare, part, shard);
    }

    /** The names along its path that may tell the site or the part. */
    private static List<String> steps(String name, boolean shard) {
        if (!shard) return List.of(TableFiles.stem(name).split("/", -1));
        String file = last(name), whole = Shards.isShard(file) ? Shards.whole(file) : TableFiles.stem(file);
        if (folders(name).stream().anyMatch(Shards::isColumn))
            whole = form(whole) == null ? "" : form(whole).group("part");
        return Stream.concat(folders(name).stream().map(Shards::plain), Stream.of(whole))
                .filter(step -> !step.isEmpty())
                .toList();
    }

    private static String last(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private static List<String> folders(String name) {
        List<String> all = List.of(name.split("/", -1));
        return all.subList(0, all.size() - 1);
    }

    /** The columns that its folders give, with their cells. */
    Map<String, String> columns() {
        return shard ? Shards.columns(folders(name)) : Map.of();
    }

    private static Matcher form(String step) {
        return FORMS.stream()
                .map(form -> form.matcher(step))
                .filter(Matcher::matches)
                .findFirst()
                .orElse(null);
    }

    private static Part part(String step) {
        Matcher form = form(step);
        if (form == null) return Part.NONE;
        String word = form.group("part").toLowerCase(Locale.ROOT);
        return word.startsWith("train") ? Part.TRAIN : word.startsWith("val") ? Part.VALIDATION : Part.TEST;
    }

    /** Reads its cells. Messages name the subfolder too, since the files of all sites may have one name. */
    TextTable read(Dialect dialect, Selection selection, MemoryBudget budget, Consumer<String> notes) {
        Selection own = selection.besides(List.copyOf(columns().keySet()));
        TextTable table =
                withHint(dialect, form -> TableFiles.read(new TableInput(file, name, form, own, budget, notes)));
        columns().forEach((column, cell) -> {
            if (table.find(column) < 0) table.addColumn(column, cell, selection.stores(column));
        });
        table.site = site;
        return table;
    }

    /** The lines that another file skips count only if this one cannot be read otherwise. */
    private static TextTable withHint(Dialect dialect, Function<Dialect, TextTable> read) {
        if (!dialect.hint() || dialect.skipLines() == null) return read.apply(dialect);
        try {
            return read.apply(dialect.with(null, dialect.quotes()));
        } catch (IllegalArgumentException refused) {
            return Report.orThrow(refused, () -> read.apply(dialect));
        }
    }
}
