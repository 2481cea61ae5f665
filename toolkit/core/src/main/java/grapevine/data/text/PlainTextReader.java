package grapevine.data.text;

import static grapevine.base.Records.require;

import grapevine.data.formats.FileTree;
import grapevine.data.io.Reading;
import grapevine.data.tables.Cells;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Divides files of plain text into paragraphs, lines or pieces. It refuses tables, whose syntax a model would learn. */
public final class PlainTextReader {
    private static final int MIN_PARAGRAPHS = 5;
    private static final int LONGEST_PIECE = 500; // characters
    private static final int COPIES = 16,
            PACKED = 4; // bytes of memory for each byte of text, and of text for each of gzip
    private static final Pattern
            PIECE =
                    Pattern.compile("(?s).{" + LONGEST_PIECE / 2 + "," + LONGEST_PIECE + "}(?:\\s|\\z)|.{1,"
                            + LONGEST_PIECE + "}"),
            TABLE = Pattern.compile("(?i)\\.(csv|tsv|xls[xm]?|parquet|pq|arff)(\\.gz)?$"),
            JSON = Pattern.compile("(?i)\\.(jsonl?|ndjson)(\\.gz)?$"),
            RECORD = Pattern.compile("[\\s\\[]*+\\{\\s*+\"[^\"\\n]*+\"\\s*+:");

    private final Predicate<Path> plain;

    /**
     * A reader for these files, if they fit into memory.
     *
     * @param plain the files that are plain text whatever they look like
     */
    public PlainTextReader(List<Path> files, Predicate<Path> plain) {
        this.plain = plain;
        long bytes = 0,
                most = Math.min(Integer.MAX_VALUE / 2, Runtime.getRuntime().maxMemory() / COPIES);
        for (Path file : files)
            try {
                bytes += Files.size(file) * (file.toString().endsWith(".gz") ? PACKED : 1);
            } catch (IOException e) {
                throw Reading.unreadable(file, e);
            }
        require(
                bytes <= most,
                "TextFiles(folder) needs at most " + most + " bytes of text, got " + bytes
                        + "; take less, or give Java more memory with -Xmx");
    }

    /** The texts in the files of one client. Fewer than {@code least} are refused. */
    public List<String> read(List<Path> files, int least) {
        List<String> texts =
                files.stream().flatMap(file -> parts(file).stream()).toList();
        if (texts.size() >= Math.max(2, least)) return texts;
        List<String> pieces = texts.stream()
                .flatMap(line -> PIECE.matcher(line).results().map(MatchResult::group))
                .filter(piece -> !piece.isBlank())
                .toList();
        require(
                pieces.size() >= least,
                Cells.listed(files.stream().map(FileTree::name).toList()) + " needs "
                        + (least == 1
                                ? "a text, got none"
                                : "at least " + least + " lines or " + least * LONGEST_PIECE
                                        + " characters, some of them for testing, got " + texts.size() + " with "
                                        + texts.stream()
                                                .mapToLong(text -> text.strip().length())
                                                .sum() + " characters"));
        return pieces;
    }

    private List<String> parts(Path file) {
        String name = FileTree.name(file);
        if (TABLE.matcher(name).find()) requirePlain(file, "a table");
        String text = Reading.text(file, name);
        if (JSON.matcher(name).find() || RECORD.matcher(text).lookingAt()) requirePlain(file, "JSON or JSON Lines");
        List<String> lines = text.lines().toList(), paragraphs = new ArrayList<>();
        int first = 0;
        for (int k = 0; k <= lines.size(); k++) {
            if (k < lines.size() && !lines.get(k).isBlank()) continue;
            if (k > first) paragraphs.add(String.join("\n", lines.subList(first, k)));
            first = k + 1;
        }
        return paragraphs.size() >= MIN_PARAGRAPHS
                ? paragraphs
                : lines.stream().filter(line -> !line.isBlank()).toList();
    }

    private void requirePlain(Path file, String got) {
        String name = FileTree.name(file);
        require(
                plain.test(file),
                name + " needs to be plain text, got " + got + "; call " + Cells.call("new Csv", name)
                        + ".texts(column) for the texts in it, or " + Cells.call("files", name)
                        + " to take it as it is written");
    }
}
