package grapevine.data;

import static grapevine.core.Records.require;

import grapevine.base.internal.files.NaturalOrder;
import grapevine.data.internal.coupling.Coupling;
import grapevine.data.internal.coupling.DeclaredCouplings;
import grapevine.data.internal.io.Memory;
import grapevine.data.internal.io.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Plain texts of your own in UTF-8: one file, or a folder with a .txt file for each client. They need no labels, so they
 * suit a language model; for other models, the class of a text is its client.
 *
 * <pre>{@code
 *   Experiment.ring(3).data(new TextFiles(Path.of("authors")))     // austen.txt, bronte.txt, dickens.txt
 *   Experiment.ring(4).data(new TextFiles(Path.of("book.txt"))).model("transformer")
 * }</pre>
 *
 * <p>Each paragraph is a text, or each line if the file has fewer than five paragraphs. If it has too few lines as well, as
 * text8 has, they are cut between words into texts of about 500 characters.
 * The last texts of a file, at least a fifth of its characters, are for testing. A file that has changed is read again.
 *
 * <p>A single file is dealt at random to any number of clients. Its classes are up to ten consecutive parts, each of which
 * ends with its test texts, and {@code dirichlet(alpha)} gives the clients different parts.
 *
 * @param folder has the files, or is the only one; the clients are numbered in the order of their names
 */
public record TextFiles(Path folder) implements TextSource {
    private static final String EXTENSION = ".txt", NEEDS = "TextFiles(folder) needs ";
    private static final int MIN_PARAGRAPHS = 5, MAX_SECTIONS = 10, TEXTS_PER_SECTION = 10;
    private static final int LONGEST_PIECE = 500; // characters
    private static final Pattern PIECE = Pattern.compile(
            "(?s).{" + LONGEST_PIECE / 2 + "," + LONGEST_PIECE + "}(?:\\s|\\z)|.{1," + LONGEST_PIECE + "}");
    private static final int COPIES = 16; // bytes of memory for each byte of text

    public TextFiles {
        require(folder != null, NEEDS + "a folder, got null");
    }

    /**
     * Reads the files, or returns the texts from memory.
     *
     * @throws IllegalArgumentException without a file, or if one has too few lines or is not UTF-8, or all are too large
     * @throws java.io.UncheckedIOException if the folder or a file cannot be read
     */
    @Override
    public Texts texts() {
        try {
            List<Path> files = files();
            require(!files.isEmpty(), NEEDS + "a .txt file, got none in " + folder);
            long bytes = 0,
                    most = Math.min(Integer.MAX_VALUE / 2, Runtime.getRuntime().maxMemory() / COPIES);
            for (Path file : files) bytes += Files.size(file);
            require(
                    bytes <= most,
                    NEEDS + "at most " + most + " bytes of text, got " + bytes
                            + "; take less, or give Java more memory with -Xmx");
            return Memory.recall(List.of(this, files.stream().map(Csv::state).toList()), () -> read(files));
        } catch (IOException e) {
            throw Reading.unreadable(folder, e);
        }
    }

    private List<Path> files() throws IOException {
        if (Files.isRegularFile(folder)) return List.of(folder);
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> name(file).matches("(?is)[^.~].*\\.txt"))
                    .sorted(Comparator.comparing(TextFiles::client, NaturalOrder.comparator())
                            .thenComparing(TextFiles::name))
                    .toList();
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.toAbsolutePath().normalize().getFileName());
    }

    private static String client(Path file) {
        return name(file).substring(0, name(file).length() - EXTENSION.length());
    }

    private Texts read(List<Path> files) {
        if (files.size() > 1)
            return Texts.byAuthor(
                    name(folder),
                    files.stream().map(TextFiles::client).toList(),
                    files.stream().map(file -> parts(file, 2)).toList(),
                    true);
        List<String> all = parts(files.get(0), 4), names = new ArrayList<>();
        List<List<String>> sections = new ArrayList<>();
        long size = all.size(), count = Math.max(2, Math.min(MAX_SECTIONS, size / TEXTS_PER_SECTION));
        for (int k = 0; k < count; k++) {
            names.add("part " + (k + 1));
            sections.add(all.subList((int) (k * size / count), (int) ((k + 1) * size / count)));
        }
        return Texts.byAuthor(name(folder), names, sections, false);
    }

    private static List<String> parts(Path file, int least) {
        List<String> lines = Reading.text(file, name(file)).lines().toList(), paragraphs = new ArrayList<>();
        int first = 0;
        for (int k = 0; k <= lines.size(); k++) {
            if (k < lines.size() && !lines.get(k).isBlank()) continue;
            if (k > first) paragraphs.add(String.join("\n", lines.subList(first, k)));
            first = k + 1;
        }
        List<String> parts = paragraphs.size() >= MIN_PARAGRAPHS
                ? paragraphs
                : lines.stream().filter(line -> !line.isBlank()).toList();
        String got = parts.size() + " with "
                + parts.stream().mapToLong(part -> part.strip().length()).sum() + " characters";
        if (parts.size() < least)
            parts = parts.stream()
                    .flatMap(line -> PIECE.matcher(line).results().map(MatchResult::group))
                    .filter(piece -> !piece.isBlank())
                    .toList();
        require(
                parts.size() >= least,
                name(file) + " needs at least " + least + " lines or " + least * LONGEST_PIECE
                        + " characters, some of them for testing, got " + got);
        return parts;
    }

    @Override
    public Partition partition() {
        try {
            return files().size() == 1 ? new Iid() : new ByClient();
        } catch (IOException elsewhere) { // a saved experiment prints without its files
            return new ByClient();
        }
    }

    static {
        DeclaredCouplings.declare(TextFiles.class, TextFiles::couplings);
    }

    List<Coupling> couplings() {
        return List.of(new Coupling(
                Coupling.Kind.WITHIN_CLIENT,
                "the test split of TextFiles",
                "use a Csv with test(file) and texts(column)"));
    }
}
