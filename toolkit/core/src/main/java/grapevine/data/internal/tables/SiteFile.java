package grapevine.data.internal.tables;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file of a table, and what its name tells.
 *
 * @param name its path below the folder that the user gave, such as {@code west/train.csv}
 * @param site the first subfolder, or else the file's name without the extension
 * @param part what the name says about its rows
 */
record SiteFile(Path file, String name, String site, Part part) {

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
        return new SiteFile(file, name, TableFiles.stem(name), Part.NONE).withoutPart();
    }

    static SiteFile in(Path folder, String name) {
        List<String> steps = steps(name);
        Part part = steps.stream()
                .map(SiteFile::part)
                .filter(found -> found != Part.NONE)
                .findFirst()
                .orElse(Part.NONE);
        return new SiteFile(folder.resolve(name), name, steps.get(0), part);
    }

    /** The same file under the site's name alone: east for east_test.csv and test/east.csv, none for test.csv. */
    SiteFile withoutPart() {
        String bare = steps(name).stream()
                .map(step -> form(step) == null ? step : form(step).group("site"))
                .filter(step -> !step.isEmpty())
                .findFirst()
                .orElse("");
        return new SiteFile(file, name, bare, part);
    }

    private static List<String> steps(String name) {
        return List.of(TableFiles.stem(name).split("/", -1));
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
        int slash = name.lastIndexOf('/') + 1;
        try {
            TextTable table = withHint(dialect, form -> TableFiles.read(file, form, selection, budget, notes));
            table.comesFrom(name.substring(0, slash), site);
            return table;
        } catch (IllegalArgumentException e) {
            if (slash == 0 || !String.valueOf(e.getMessage()).startsWith(name.substring(slash))) throw e;
            throw new IllegalArgumentException(name.substring(0, slash) + e.getMessage(), e);
        }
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
