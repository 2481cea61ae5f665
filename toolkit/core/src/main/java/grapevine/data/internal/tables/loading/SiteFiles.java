package grapevine.data.internal.tables.loading;

import grapevine.base.internal.files.NaturalOrder;
import grapevine.core.Records;
import grapevine.data.internal.io.Reading;
import grapevine.data.internal.tables.Cells;
import grapevine.data.internal.tables.formats.TableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the training and test files of a table: single files, or the files of each site in a folder. */
public final class SiteFiles {

    private static final int MAX_DEPTH = 3, MAX_COLUMN_FOLDERS = 8, MAX_ENTRIES = 200_000;
    private static final Pattern DELIMITED = Pattern.compile("(?i)\\.(csv|tsv|data)(\\.gz)?$"),
            PROSE = Pattern.compile("(?i)(read[ _-]?me|licen[cs]e|changelog|citation)\\b.*"),
            HIDDEN = Pattern.compile("[.~].*|__MACOSX|Thumbs\\.db|desktop\\.ini");
    final List<SiteFile> train = new ArrayList<>(), test = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    final Path path;
    final boolean folder;

    /** The call that tests on the validation files that were left out; null if there are none. */
    String validationCall;

    private final List<String> patterns;
    private final boolean shards;

    /**
     * Lists the files, and reads none.
     *
     * @param tests a file or folder of test rows, or null
     * @param patterns globs that choose the files in a folder; empty: its tables
     * @param pairs whether a name such as east_test.csv marks test rows, and shards are one table
     * @param earlier whether shards count as any other files; see {@link ReaderRules#undeclared}
     */
    public SiteFiles(Path path, Path tests, List<String> patterns, boolean pairs, boolean earlier) {
        shards = pairs && !earlier;
        this.path = path;
        this.patterns = patterns;
        folder = Files.isDirectory(path);
        boolean testFolder = tests != null && Files.isDirectory(tests);
        if (!folder) train.add(SiteFile.alone(path));
        else divide(chosen(path, tests), pairs, tests != null, testFolder);
        if (testFolder) chosen(tests, path).forEach(file -> test.add(file.withoutPart()));
        else if (tests != null) test.add(SiteFile.alone(tests));
        if (testFolder && test.isEmpty()) throw none(tests);
        Comparator<SiteFile> order = Comparator.comparing(SiteFile::site, NaturalOrder.comparator())
                .thenComparing(SiteFile::name, NaturalOrder.comparator());
        train.sort(order);
        test.sort(order);
        noteShards();
    }

    private void noteShards() {
        if (!folder && Shards.isShard(name()) && hasOtherShards())
            notes.add("warning: this is only one part of a table; name its folder to read all parts");
        List<SiteFile> pieces = train.stream().filter(SiteFile::shard).toList();
        List<String> columns = pieces.stream()
                .flatMap(file -> file.columns().keySet().stream())
                .distinct()
                .toList();
        if (!columns.isEmpty())
            notes.add(
                    "read the names of folders as " + Cells.listed(columns) + "; clients(column) makes clients of one");
        else if (pieces.size() > 1) notes.add("joined the shards " + names(pieces) + "; pairs(false) overrules");
        for (String column : columns.stream()
                .filter(new Shards(pieces.stream().map(SiteFile::name).toList())::mayMarkTests)
                .toList())
            notes.add("warning: the folders of " + Cells.shown(column)
                    + " may mark test rows, but all are trained on; if so, name them split=train and split=test");
        if (patterns.isEmpty())
            notes.addAll(Shards.incomplete(Stream.concat(train.stream(), test.stream())
                    .filter(file -> file.shard() && file.columns().isEmpty())
                    .map(SiteFile::name)
                    .toList()));
    }

    private boolean hasOtherShards() {
        return Stream.ofNullable(path.toAbsolutePath().getParent().toFile().list())
                        .flatMap(Stream::of)
                        .filter(other ->
                                Shards.isShard(other) && Shards.whole(other).equals(Shards.whole(name())))
                        .count()
                > 1;
    }

    /** Refuses what is no glob. */
    public static List<String> checked(List<String> patterns) {
        Records.require(
                patterns != null && patterns.stream().allMatch(glob -> glob != null && !glob.isBlank()),
                "files(patterns) needs patterns such as \"*.txt\", got " + patterns);
        for (String glob : patterns)
            try {
                matcher(glob);
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        "files(patterns) needs patterns such as \"*.txt\", got " + Cells.shown(glob), e);
            }
        return patterns.stream().distinct().toList();
    }

    private static PathMatcher matcher(String glob) {
        return Path.of("").getFileSystem().getPathMatcher("glob:" + glob);
    }

    /** All files that will be read. */
    public List<Path> all() {
        return Stream.concat(train.stream(), test.stream()).map(SiteFile::file).toList();
    }

    /** Whether the training files name sites. A lone train.csv beside test.csv does not, nor do the shards of one table. */
    public boolean namesSites() {
        boolean oneTable = !train.isEmpty()
                && train.stream()
                        .allMatch(file -> file.site().equals(train.get(0).site()))
                && train.stream().allMatch(SiteFile::shard);
        return folder && !oneTable && !(train.size() == 1 && train.get(0).site().isEmpty());
    }

    String name() {
        return name(path);
    }

    private static String name(Path path) {
        return String.valueOf(path.toAbsolutePath().normalize().getFileName());
    }

    /** Refuses a folder without tables, with the same table in two formats, or with test shards that would be trained on. */
    void requireTables() {
        if (train.isEmpty()) throw none(path);
        Shards.requireOneExport(
                name(),
                Stream.concat(train.stream(), test.stream())
                        .filter(SiteFile::shard)
                        .map(SiteFile::name)
                        .toList());
        List<SiteFile> lone =
                train.stream().filter(file -> file.shard() && file.isHeldOut()).toList();
        Records.require(
                lone.isEmpty(),
                name() + " needs training files beside " + names(lone) + ", got none of the same site;"
                        + " choose the files with files(patterns), or call pairs(false) to train on them");
        List<SiteFile> nameless = train.stream()
                .filter(file -> file.shard() && file.site().isEmpty())
                .toList();
        Records.require(
                nameless.isEmpty() || !namesSites(),
                name() + " needs the shards of one table or files of sites, got both: " + names(train)
                        + "; choose the files with files(patterns)");
        Records.require(
                train.stream()
                                .map(file -> TableFiles.stem(file.name()))
                                .distinct()
                                .count()
                        == train.size(),
                name() + " needs one file for each client, got " + names(train));
    }

    private IllegalArgumentException none(Path place) {
        String remedy = below(place, null).stream()
                .filter(entry -> patterns.isEmpty() && Files.isRegularFile(place.resolve(entry)) && !isTable(entry))
                .filter(entry ->
                        !PROSE.matcher(String.valueOf(entry.getFileName())).matches())
                .findFirst()
                .map(entry -> "; if files such as " + Cells.shown(slashed(entry)) + " are tables, call "
                        + Cells.call("files", glob(entry)))
                .orElse("");
        return new IllegalArgumentException("the folder " + name(place) + " needs "
                + (patterns.isEmpty() ? "a .csv, .tsv or .data file" : "a file like " + Cells.listed(patterns))
                + " for each client, got none" + remedy);
    }

    /** By default, the delimited files in the folder; else its other tables; else those in its subfolders. */
    private List<SiteFile> chosen(Path place, Path other) {
        List<Path> top = entries(place, 1, other);
        Predicate<Path> isFile = entry -> !Files.isDirectory(place.resolve(entry));
        List<Path> files;
        if (patterns.isEmpty()) {
            files = top.stream()
                    .filter(isFile.and(
                            entry -> DELIMITED.matcher(entry.toString()).find()))
                    .toList();
            if (files.isEmpty())
                files = top.stream().filter(isFile.and(SiteFiles::isTable)).toList();
            if (files.isEmpty())
                files = below(place, other).stream()
                        .filter(isFile.and(SiteFiles::isTable))
                        .toList();
            if (shards && place.equals(path) && named(place, files).stream().allMatch(SiteFile::isHeldOut))
                files = withTrainingFiles(
                        files,
                        below(place, other).stream()
                                .filter(isFile.and(SiteFiles::isTable))
                                .toList());
        } else {
            List<PathMatcher> matchers =
                    patterns.stream().map(SiteFiles::matcher).toList();
            files = below(place, other).stream()
                    .filter(isFile.and(entry -> matchers.stream().anyMatch(glob -> glob.matches(entry))))
                    .filter(entry -> patterns.contains(slashed(entry))
                            || !PROSE.matcher(String.valueOf(entry.getFileName()))
                                    .matches())
                    .toList();
        }
        nameTheRest(place, other, files);
        return named(place, files);
    }

    private List<SiteFile> named(Path place, List<Path> files) {
        return SiteFile.in(place, files.stream().map(SiteFiles::slashed).toList(), shards);
    }

    /** The training files for a test.csv may have another format, or lie in a subfolder. */
    private List<Path> withTrainingFiles(List<Path> tests, List<Path> tables) {
        List<SiteFile> all = named(path, tables);
        return IntStream.range(0, all.size())
                .filter(k -> tests.contains(tables.get(k))
                        || all.get(k).shard()
                        || all.get(k).part() == SiteFile.Part.TRAIN)
                .mapToObj(tables::get)
                .toList();
    }

    /** The entries of the subfolders too. Folders such as month=12 do not count towards the depth. */
    private List<Path> below(Path place, Path other) {
        List<Path> near = entries(place, MAX_DEPTH, other);
        if (!shards || near.stream().allMatch(entry -> columnFolders(entry) == 0)) return near;
        return entries(place, MAX_DEPTH + MAX_COLUMN_FOLDERS, other).stream()
                .filter(entry -> entry.getNameCount() - columnFolders(entry) <= MAX_DEPTH)
                .toList();
    }

    private static long columnFolders(Path entry) {
        return Stream.of(slashed(entry).split("/", -1)).filter(Shards::isColumn).count();
    }

    private static boolean isTable(Path file) {
        String name = String.valueOf(file.getFileName());
        return TableFiles.isTable(name) && !PROSE.matcher(name).matches();
    }

    /** Relative paths, without hidden ones and without {@code other}, which may be null. */
    private static List<Path> entries(Path place, int depth, Path other) {
        Path root = place.toAbsolutePath().normalize(),
                excluded = other == null ? null : other.toAbsolutePath().normalize();
        try (Stream<Path> all = Files.walk(root, depth, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> found = all.skip(1).limit(MAX_ENTRIES + 1).toList();
            Records.require(
                    found.size() <= MAX_ENTRIES,
                    "the folder " + name(place) + " needs at most " + MAX_ENTRIES + " files, got more");
            return found.stream()
                    .filter(entry -> excluded == null || root.startsWith(excluded) || !entry.startsWith(excluded))
                    .map(root::relativize)
                    .filter(entry -> Stream.of(slashed(entry).split("/", -1)).noneMatch(HIDDEN.asMatchPredicate()))
                    .sorted(Comparator.comparing(SiteFiles::slashed))
                    .toList();
        } catch (IOException e) {
            throw Reading.unreadable(place, e);
        } catch (UncheckedIOException e) {
            throw Reading.unreadable(place, e.getCause());
        }
    }

    private static String slashed(Path entry) {
        return entry.toString().replace(entry.getFileSystem().getSeparator(), "/");
    }

    /** Names what lies beside the chosen files. Tables among that get a warning, unless the user chose the files. */
    private void nameTheRest(Path place, Path other, List<Path> files) {
        Set<Path> used = files.stream()
                .flatMap(file -> Stream.iterate(file, part -> part != null, Path::getParent))
                .collect(Collectors.toSet());
        int depth = files.stream().mapToInt(Path::getNameCount).max().orElse(1);
        List<String> rest = new ArrayList<>();
        List<Path> tables = new ArrayList<>();
        for (Path entry : entries(place, depth, other)) {
            if (used.contains(entry) || (entry.getParent() != null && !used.contains(entry.getParent()))) continue;
            boolean directory = Files.isDirectory(place.resolve(entry));
            rest.add(slashed(entry) + (directory ? "/" : ""));
            if (directory) firstTable(place.resolve(entry)).map(entry::resolve).forEach(tables::add);
            else if (isTable(entry)) tables.add(entry);
        }
        if (rest.isEmpty()) return;
        String where = place.equals(path) ? "" : " in " + name(place);
        if (tables.isEmpty() || !patterns.isEmpty()) notes.add("left out " + Cells.listed(rest) + where);
        else
            notes.add("warning: left out " + Cells.listed(rest) + where + "; to read the tables among them, call "
                    + Cells.call(
                            "files",
                            Stream.concat(files.stream(), tables.stream())
                                    .map(SiteFiles::glob)
                                    .distinct()
                                    .toArray(String[]::new)));
    }

    private static Stream<Path> firstTable(Path directory) {
        String[] names = directory.toFile().list(); // null if it cannot be read; it is named in any case
        return Stream.ofNullable(names)
                .flatMap(Stream::of)
                .sorted()
                .map(Path::of)
                .filter(SiteFiles::isTable)
                .limit(1);
    }

    /** Such as {@code *.csv}, below as many folders as the file is. */
    private static String glob(Path file) {
        String name = String.valueOf(file.getFileName());
        return "*/".repeat(file.getNameCount() - 1) + "*"
                + (TableFiles.isTable(name)
                        ? name.substring(TableFiles.stem(name).length())
                        : name.replaceFirst("^.*?(\\.\\p{Alpha}+)?$", "$1"));
    }

    /** Takes a file for test rows if its name says so, and its site has training rows. */
    private void divide(List<SiteFile> files, boolean pairs, boolean testsGiven, boolean testFolder) {
        Set<String> trained = sites(files, SiteFile.Part.TRAIN), plain = sites(files, SiteFile.Part.NONE);
        boolean oneTable = shards && trained.equals(Set.of("")) && plain.isEmpty();
        List<SiteFile> tests = new ArrayList<>(), validation = new ArrayList<>(), rest = new ArrayList<>();
        for (SiteFile file : files) {
            String site = file.withoutPart().site();
            boolean paired =
                    oneTable || trained.contains(site) || (site.isEmpty() ? !trained.isEmpty() : plain.contains(site));
            if (pairs && file.part() == SiteFile.Part.TEST && (paired || (site.isEmpty() && !plain.isEmpty())))
                tests.add(file.withoutPart());
            else if (pairs
                    && file.part() == SiteFile.Part.VALIDATION
                    && (paired || (shards && site.isEmpty() && !plain.isEmpty()))) validation.add(file.withoutPart());
            else rest.add(file);
        }
        boolean divided = rest.size() < files.size();
        rest.forEach(file -> train.add(
                (divided || testFolder || file.shard()) && file.part() == SiteFile.Part.TRAIN
                        ? file.withoutPart()
                        : file));
        List<SiteFile> lone = rest.stream().filter(SiteFile::looksHeldOut).toList();
        if (pairs && !lone.isEmpty() && lone.size() < files.size())
            notes.add("warning: trains on " + names(lone) + ", for which there is no training file of the same site;"
                    + " choose the files with files(patterns), or call pairs(false) if this is right");
        if (!testsGiven) test.addAll(tests.isEmpty() ? validation : tests);
        if (!testsGiven && !tests.isEmpty() && !validation.isEmpty())
            validationCall = Cells.call(
                    "files",
                    Stream.concat(rest.stream(), validation.stream())
                            .map(SiteFile::glob)
                            .distinct()
                            .toArray(String[]::new));
        if (!test.isEmpty()) notes.add("tests on " + names(test) + "; pairs(false) overrules");
        List<SiteFile> unused = Stream.concat(tests.stream(), validation.stream())
                .filter(file -> !test.contains(file))
                .toList();
        if (!unused.isEmpty()) notes.add("left out " + names(unused) + ", since other rows are for testing");
    }

    private static Set<String> sites(List<SiteFile> files, SiteFile.Part part) {
        return files.stream()
                .filter(file -> file.part() == part)
                .map(file -> file.withoutPart().site())
                .collect(Collectors.toSet());
    }

    private static String names(List<SiteFile> files) {
        return Cells.listed(files.stream().map(SiteFile::name).toList());
    }

    /** Whether files give the test rows. */
    public boolean hasTests() {
        return !test.isEmpty();
    }
}
