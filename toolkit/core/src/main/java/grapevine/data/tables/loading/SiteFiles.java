package grapevine.data.tables.loading;

import grapevine.base.Records;
import grapevine.base.files.NaturalOrder;
import grapevine.data.formats.FileTree;
import grapevine.data.formats.LeftOutFiles;
import grapevine.data.io.Reading;
import grapevine.data.tables.Cells;
import grapevine.data.tables.TextTable;
import grapevine.data.tables.loading.SiteFile.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The training and test files of a table or of plain texts: single files, or the files of each site in a folder. */
public final class SiteFiles {
    final List<SiteFile> train = new ArrayList<>(), test = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    final Path path;
    final boolean folder;

    /** The call that tests on the validation files that were left out; null if there are none. */
    String validationCall;

    private final Path tests;
    private final FileSearch search;
    private final boolean pairs, shards, lenient;

    /** All files that were chosen in the folders, also those for validation that are not used. */
    private final List<SiteFile> chosen = new ArrayList<>();

    /** Null until {@link #requireTables}. */
    private LeftOutFiles leftOut;

    /**
     * Lists the files of a table, and reads none.
     *
     * @param tests a file or folder of test rows, or null
     * @param patterns globs that choose the files in a folder; empty: its tables
     * @param pairs whether a name such as east_test.csv marks test rows, and shards are one table
     */
    public SiteFiles(Path path, Path tests, List<String> patterns, boolean pairs, ReaderRules rules) {
        this(path, tests, patterns, pairs, rules, false);
    }

    private SiteFiles(Path path, Path tests, List<String> patterns, boolean pairs, ReaderRules rules, boolean texts) {
        this.path = path;
        this.tests = tests;
        this.pairs = pairs;
        shards = pairs && !rules.undeclared();
        lenient = rules.lenient() || rules.undeclared();
        search = new FileSearch(patterns, texts, shards, lenient);
        folder = Files.isDirectory(path);
        boolean testFolder = tests != null && Files.isDirectory(tests);
        if (!folder) train.add(SiteFile.alone(path));
        else divide(choose(path, tests), testFolder);
        if (testFolder) choose(tests, path).forEach(file -> test.add(file.withoutPart()));
        else if (tests != null) test.add(SiteFile.alone(tests));
        if (testFolder && test.isEmpty()) throw search.none(tests);
        Comparator<SiteFile> order = Comparator.comparing(SiteFile::site, NaturalOrder.comparator())
                .thenComparing(SiteFile::name, NaturalOrder.comparator());
        train.sort(order);
        test.sort(order);
    }

    /** Lists files of plain text, with the options that tables have. */
    public static SiteFiles ofTexts(Path path, Path tests, List<String> patterns, boolean pairs, ReaderRules rules) {
        return new SiteFiles(path, tests, patterns, pairs && !rules.lenient(), rules, true);
    }

    /** Refuses what is no glob. */
    public static List<String> checked(List<String> patterns) {
        Records.require(
                patterns != null && patterns.stream().allMatch(glob -> glob != null && !glob.isBlank()),
                "files(patterns) needs patterns such as \"*.txt\", got " + patterns);
        for (String glob : patterns)
            try {
                FileSearch.matcher(Path.of(""), glob);
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        "files(patterns) needs patterns such as \"*.txt\", got " + Cells.shown(glob), e);
            }
        return patterns.stream().distinct().toList();
    }

    /** The training files for a test.csv may have another format, or lie in a subfolder. */
    private List<SiteFile> choose(Path place, Path other) {
        List<String> names = search.chosen(place, other);
        List<SiteFile> files = named(place, names);
        if (shards
                && search.patterns().isEmpty()
                && place.equals(path)
                && files.stream().allMatch(SiteFile::isHeldOut))
            files = only(
                    named(place, search.wanted(place, other)),
                    file -> names.contains(file.name()) || file.shard() || file.part() == Part.TRAIN);
        chosen.addAll(files);
        return files;
    }

    private List<SiteFile> named(Path place, List<String> names) {
        return SiteFile.in(place, names, shards ? new Shards(names, !lenient) : null, search::stem);
    }

    /** Takes a file for test rows if its name says so, and other files have training rows. */
    private void divide(List<SiteFile> files, boolean testFolder) {
        Set<String> trained = sites(files, Part.TRAIN), plain = sites(files, Part.NONE);
        boolean oneTable = shards && trained.equals(Set.of("")) && plain.isEmpty();
        List<SiteFile> marked = new ArrayList<>(), validation = new ArrayList<>(), rest = new ArrayList<>();
        for (SiteFile file : files) {
            String site = file.bare();
            boolean paired = oneTable
                    || trained.contains(site)
                    || (site.isEmpty() ? !trained.isEmpty() : plain.contains(site))
                    || (site.isEmpty() && !plain.isEmpty() && (shards || file.part() == Part.TEST))
                    || (!lenient && !trained.isEmpty() && file.looksHeldOut());
            if (!pairs || !paired || !file.isHeldOut()) rest.add(file);
            else (file.part() == Part.TEST ? marked : validation).add(file.withoutPart());
        }
        boolean divided = rest.size() < files.size();
        for (SiteFile file : rest)
            train.add((divided || testFolder || file.shard()) && file.part() == Part.TRAIN ? file.withoutPart() : file);
        if (tests == null) test.addAll(marked.isEmpty() ? validation : marked);
        if (tests == null && !marked.isEmpty() && !validation.isEmpty())
            validationCall =
                    filesCall(Stream.concat(rest.stream(), validation.stream()).map(SiteFile::glob));
        if (!test.isEmpty()) notes.add("tests on " + names(test) + "; pairs(false) overrules");
        List<SiteFile> unused = new ArrayList<>(tests == null ? List.of() : marked);
        if (tests != null || !marked.isEmpty()) unused.addAll(validation);
        if (!unused.isEmpty()) notes.add("left out " + names(unused) + ", since other rows are for testing");
    }

    private static Set<String> sites(List<SiteFile> files, Part part) {
        return files.stream()
                .filter(file -> file.part() == part)
                .map(SiteFile::bare)
                .collect(Collectors.toSet());
    }

    private static List<SiteFile> only(List<SiteFile> files, Predicate<SiteFile> kept) {
        return files.stream().filter(kept).toList();
    }

    private static String names(List<SiteFile> files) {
        return Cells.listed(files.stream().map(SiteFile::name).toList());
    }

    private static String filesCall(Stream<String> globs) {
        return Cells.call("files", globs.distinct().toArray(String[]::new));
    }

    private Stream<SiteFile> used() {
        return Stream.concat(train.stream(), test.stream());
    }

    /** All files that will be read. */
    public List<Path> all() {
        return used().map(SiteFile::file).toList();
    }

    /** The files for training or for testing, by the name of their site. */
    public Map<String, List<Path>> bySite(boolean testing) {
        return (testing ? test : train)
                .stream()
                        .collect(Collectors.groupingBy(
                                SiteFile::site,
                                LinkedHashMap::new,
                                Collectors.mapping(SiteFile::file, Collectors.toList())));
    }

    /** Whether files give the test rows. */
    public boolean hasTests() {
        return !test.isEmpty();
    }

    /** Whether the training files name sites. A lone train.csv beside test.csv does not, nor do the shards of one table. */
    public boolean namesSites() {
        if (train.isEmpty() || bySite(false).size() > 1) return true;
        return folder
                && !search.texts()
                && !train.stream().allMatch(SiteFile::shard)
                && !(train.size() == 1 && train.get(0).site().isEmpty());
    }

    String name() {
        return FileTree.name(path);
    }

    /** Refuses names that leave in doubt which rows belong to the data, or which are for testing. Completes the notes. */
    void requireTables() {
        if (train.isEmpty()) throw search.none(path);
        requireShards();
        requireNoTestsTrained();
        boolean loneTable = train.stream()
                .anyMatch(file -> (search.texts() && pairs)
                        ? file.part() == Part.TRAIN && !sites(train, Part.NONE).isEmpty()
                        : file.site().isEmpty() && (file.shard() || !lenient));
        Records.require(
                !loneTable || bySite(false).size() == 1,
                name() + " needs the files of one data set or files of sites, got both: " + names(train)
                        + "; choose the files with files(patterns), or call pairs(false) to make each a client");
        Records.require(
                train.stream().map(file -> search.stem(file.name())).distinct().count() == train.size(),
                name() + " needs one file for each client, got " + names(train)
                        + "; choose the files with files(patterns)");
        leftOut = new LeftOutFiles(
                named().toList(),
                Stream.concat(chosen.stream(), used()).map(SiteFile::file).toList());
        leftOut.note().ifPresent(note -> notes.add(0, note));
    }

    /** A folder that has only test files, or only validation files, was named to be trained on. */
    private void requireNoTestsTrained() {
        if (!pairs) return;
        boolean marked = !sites(train, Part.TRAIN).isEmpty();
        List<SiteFile> lone = only(
                train,
                file -> (file.shard() && file.isHeldOut())
                        || (!lenient && (file.looksHeldOut() || (marked && file.isHeldOut()))));
        boolean alike = lone.size() == chosen.size()
                && lone.stream()
                        .allMatch(file ->
                                !file.shard() && file.part() == lone.get(0).part());
        Records.require(
                lone.isEmpty() || alike,
                name() + " needs training files beside " + names(lone) + ", got none of the same site;"
                        + " call test(file) to test on them, or pairs(false) to train on them");
    }

    private void requireShards() {
        List<SiteFile> pieces = only(used().toList(), SiteFile::shard);
        Shards.requireOneExport(name(), pieces.stream().map(SiteFile::name).toList());
        if (!lenient && search.patterns().isEmpty())
            Shards.requireAll(
                    name(),
                    pieces.stream()
                            .filter(file -> file.columns().isEmpty())
                            .map(SiteFile::name)
                            .toList(),
                    filesCall(used().map(SiteFile::glob)));
        if (!lenient && pairs) named().filter(Files::isRegularFile).forEach(Shards::requireAlone);
        List<String> columns = pieces.stream()
                .flatMap(file -> file.columns().keySet().stream())
                .distinct()
                .toList();
        if (!columns.isEmpty())
            notes.add(
                    "read the names of folders as " + Cells.listed(columns) + "; clients(column) makes clients of one");
        else if (pieces.size() > 1) notes.add("joined the shards " + names(pieces) + "; pairs(false) overrules");
    }

    /** The files or folders that the user has named. */
    private Stream<Path> named() {
        return Stream.concat(Stream.of(path), Stream.ofNullable(tests));
    }

    /** Refuses a folder of texts that leaves in doubt which of them are meant, and returns the notes on it. */
    public List<String> requireTexts() {
        requireTables();
        requireNoOthers("texts", file -> true);
        return notes;
    }

    /** Refuses a folder in which a table that was not chosen has most columns of one that was. */
    void requireNoOtherTables(TextTable first, Function<SiteFile, TextTable> read) {
        requireNoOthers("tables with the same columns", file -> {
            try {
                TextTable other = read.apply(file);
                return 2
                                * first.names().stream()
                                        .filter(name -> other.find(name) >= 0)
                                        .count()
                        > first.names().size();
            } catch (IllegalArgumentException | UncheckedIOException noSuchTable) {
                return false; // a note names the file
            }
        });
    }

    private void requireNoOthers(String noun, Predicate<SiteFile> isData) {
        if (lenient || !search.patterns().isEmpty() || chosen.isEmpty()) return;
        Set<Path> rest = leftOut.paths();
        List<SiteFile> others = named().filter(Files::isDirectory)
                .map(FileTree::absolute)
                .flatMap(place -> rest.stream()
                        .filter(entry -> entry.startsWith(place))
                        .flatMap(entry -> search.first(place, entry).stream())
                        .map(name -> named(place, List.of(name)).get(0)))
                .filter(file -> chosen.stream().noneMatch(one -> isCopy(file.file(), one.file())) && isData.test(file))
                .toList();
        if (others.isEmpty()) return;
        Function<Stream<SiteFile>, String> call = files -> filesCall(files.map(file -> FileSearch.glob(file.name())));
        throw new IllegalArgumentException(name() + " needs its data in one format and at one depth, got further "
                + noun
                + ": " + names(others) + "; call "
                + (search.texts()
                        ? filesCall(Stream.concat(chosen.stream(), others.stream())
                                .map(file -> FileSearch.glob(file.name()).replaceFirst(".*\\*", "**")))
                        : call.apply(Stream.concat(chosen.stream(), others.stream())))
                + " to read them too, or " + call.apply(chosen.stream()) + " to leave them out");
    }

    /** Whether a file is another one in a second format, or has its name and its bytes. */
    private boolean isCopy(Path file, Path of) {
        try {
            return search.stem(file.toString())
                            .equals(search.stem(FileTree.absolute(of).toString()))
                    || (file.getFileName().equals(of.getFileName()) && Files.mismatch(file, of) < 0);
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }
}
