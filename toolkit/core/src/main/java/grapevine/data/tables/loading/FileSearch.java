package grapevine.data.tables.loading;

import grapevine.base.Records;
import grapevine.data.formats.FileTree;
import grapevine.data.io.Reading;
import grapevine.data.tables.Cells;
import grapevine.data.tables.formats.TableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the tables or the texts in a folder, as paths below it with slashes.
 *
 * @param patterns the user's globs; empty: the usual files
 * @param texts whether plain texts are wanted instead of tables
 * @param columnFolders whether folders such as {@code month=12} give columns, and so do not count as levels
 * @param lenient whether each .txt file of the folder itself is a text, and no other, as a stored run may need
 */
record FileSearch(List<String> patterns, boolean texts, boolean columnFolders, boolean lenient) {
    private static final int LEVELS = 3, MORE_LEVELS = 8, MAX_ENTRIES = 200_000;
    private static final Pattern DELIMITED = Pattern.compile("(?i)\\.(csv|tsv|data)(\\.gz)?$"),
            TXT = Pattern.compile("(?i)\\.txt$"),
            TEXT = Pattern.compile("(?i)\\.(txt|text|md|markdown|rst|raw|tokens)(\\.gz)?$"),
            ABOUT_DATA =
                    Pattern.compile(
                            "(?i)(.*/)?((read[ _-]?me|licen[cs]e|changelog|citation)\\b[^/]*|(notes|todo)\\.md)");

    static PathMatcher matcher(Path folder, String glob) {
        return folder.getFileSystem().getPathMatcher("glob:" + glob);
    }

    /** By default, the delimited files in the folder; else its other tables or its texts; else those in its subfolders. */
    List<String> chosen(Path folder, Path except) {
        if (!patterns.isEmpty()) return matching(folder, except);
        List<String> top = files(folder, 1, except),
                files = only(top, !texts ? DELIMITED.asPredicate() : lenient ? TXT.asPredicate() : this::isWanted);
        if (files.isEmpty()) files = only(top, this::isWanted);
        return files.isEmpty() ? wanted(folder, except) : files;
    }

    private List<String> matching(Path folder, Path except) {
        List<PathMatcher> globs =
                patterns.stream().map(glob -> matcher(folder, glob)).toList();
        return only(
                below(folder, except),
                name -> (patterns.contains(name) || !ABOUT_DATA.matcher(name).matches())
                        && globs.stream()
                                .anyMatch(glob ->
                                        glob.matches(folder.getFileSystem().getPath(name))));
    }

    /** All tables or all texts, in the subfolders too. */
    List<String> wanted(Path folder, Path except) {
        return only(below(folder, except), this::isWanted);
    }

    private static List<String> only(List<String> names, Predicate<String> kept) {
        return names.stream().filter(kept).toList();
    }

    private boolean isWanted(String name) {
        return (texts ? TEXT.matcher(name).find() : TableFiles.isTable(name))
                && !ABOUT_DATA.matcher(name).matches();
    }

    /** A name without the extension of a table or a text. */
    String stem(String name) {
        return texts ? TEXT.matcher(name).replaceFirst("") : TableFiles.stem(name);
    }

    /** The first table or text at or below an entry of a folder. */
    Optional<String> first(Path folder, Path entry) {
        try (Stream<Path> all = Files.find(entry, LEVELS, (path, kind) -> !kind.isDirectory())) {
            return all.map(file -> FileTree.below(folder, file))
                    .filter(name -> isWanted(name) && isVisible(name))
                    .min(String::compareTo);
        } catch (IOException | UncheckedIOException closed) {
            return Optional.empty(); // a note names the entry
        }
    }

    /** The error for a folder in which nothing was found. */
    IllegalArgumentException none(Path folder) {
        String remedy = below(folder, null).stream()
                .filter(name -> patterns.isEmpty() && !isWanted(name))
                .filter(ABOUT_DATA.asMatchPredicate().negate())
                .findFirst()
                .map(name -> "; if files such as " + Cells.shown(name)
                        + (texts && TableFiles.isTable(name)
                                ? " have a column of texts, call new Csv(folder).texts(column)"
                                : " are " + (texts ? "texts" : "tables") + ", call " + Cells.call("files", glob(name))))
                .orElse("");
        String usual = texts ? "a .txt file" : "a .csv, .tsv or .data file";
        return new IllegalArgumentException("the folder " + FileTree.name(folder) + " needs "
                + (patterns.isEmpty() ? usual : "a file like " + Cells.listed(patterns))
                + " for each client, got none" + remedy);
    }

    /** Such as {@code *.csv}, below as many folders as the file is. */
    static String glob(String name) {
        return name.replaceAll("[^/]*/", "*/").replaceFirst("[^/]*?((\\.\\p{Alpha}+)?(\\.gz)?)$", "*$1");
    }

    /** The files of the subfolders too, as deep as the patterns reach. */
    private List<String> below(Path folder, Path except) {
        int levels = patterns.stream()
                .mapToInt(glob -> SiteFile.folders(glob).size() + 1)
                .reduce(texts ? MORE_LEVELS : LEVELS, Math::max);
        boolean deeper = columnFolders
                && entries(folder, LEVELS).stream().anyMatch(entry -> Shards.isColumn(FileTree.name(entry)));
        if (!deeper) return files(folder, levels, except);
        return only(
                files(folder, levels + MORE_LEVELS, except),
                name -> only(SiteFile.folders(name), step -> !Shards.isColumn(step))
                                .size()
                        < levels);
    }

    /** Without hidden files and without {@code except}, which may be null. */
    private static List<String> files(Path folder, int levels, Path except) {
        Path root = FileTree.absolute(folder), other = except == null ? root : FileTree.absolute(except);
        return entries(root, levels).stream()
                .filter(entry -> (root.startsWith(other) || !entry.startsWith(other)) && !Files.isDirectory(entry))
                .map(file -> FileTree.below(root, file))
                .filter(FileSearch::isVisible)
                .sorted()
                .toList();
    }

    private static boolean isVisible(String name) {
        return Stream.of(name.split("/", -1)).noneMatch(step -> FileTree.isHidden(step) || step.startsWith("~"));
    }

    private static List<Path> entries(Path folder, int levels) {
        try (Stream<Path> all = Files.walk(folder, levels, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> found = all.skip(1).limit(MAX_ENTRIES + 1).toList();
            Records.require(
                    found.size() <= MAX_ENTRIES,
                    "the folder " + FileTree.name(folder) + " needs at most " + MAX_ENTRIES + " files, got more");
            return found;
        } catch (IOException e) {
            throw Reading.unreadable(folder, e);
        } catch (UncheckedIOException e) {
            throw Reading.unreadable(folder, e.getCause());
        }
    }
}
