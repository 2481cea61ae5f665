package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.stored.Added;
import grapevine.base.stored.Transient;
import grapevine.data.formats.FileTree;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowHashes;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.tables.loading.SiteFiles;
import grapevine.data.text.PlainTextReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Plain texts of your own: one file, or a folder with a file or a subfolder for each client. They need no labels, so they
 * suit a language model; for other models, the class of a text is its client.
 *
 * <pre>{@code
 *   Experiment.ring(3).data(new TextFiles(Path.of("authors")))     // austen.txt, bronte.txt, dickens.txt
 *   Experiment.ring(4).data(new TextFiles(Path.of("book.txt"))).model("transformer")
 * }</pre>
 *
 * <p>Each paragraph is a text, or each line if the file has fewer than five paragraphs. If it has too few lines as well, as
 * text8 has, they are cut between words into texts of about 500 characters. Without test files, the last texts of a
 * client, at least a fifth of its characters, are for testing. A file that has changed is read again.
 *
 * <p>A single file, or one such as {@code train.txt} beside {@code test.txt}, is dealt at random to any number of clients.
 * Its classes are up to ten consecutive parts, and {@code dirichlet(alpha)} gives the clients different parts.
 *
 * <p>In a folder, files that end in txt, text, md, markdown, rst, raw or tokens are read, also with {@code .gz}, except
 * for those such as a README or a licence. {@code texts().notes()} names the others. For JSON Lines and other tables,
 * use {@link Csv#texts}.
 *
 * @param folder has the files, or is the only one; the clients are numbered in the order of their names
 * @param test the file or folder of the test texts; null: none
 * @param files patterns that choose the files of a folder; empty: its texts
 * @param pairs whether a name such as test.txt or ptb.valid.txt marks test texts
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record TextFiles(
        Path folder,
        @Added Path test,
        @Added("[]") List<String> files,
        @Added("true") boolean pairs,
        @Transient ReaderRules rules)
        implements TextSource, RowWise {

    /** Checks the values; the files are read by {@link #texts}. */
    public TextFiles {
        rules = ReaderRules.orUsual(rules);
        require(folder != null, "TextFiles(folder) needs a folder, got null");
        files = SiteFiles.checked(files);
    }

    /** The texts in a folder, or in one file. */
    public TextFiles(Path folder) {
        this(folder, null, List.of(), true, null);
    }

    /** Tests on this file, or on a folder with a file or subfolder for each client. */
    public TextFiles test(Path file) {
        return Change.of(this, TextFiles::test).to(TableSources.given("test(file)", file));
    }

    /**
     * Chooses the files of a folder by patterns such as {@code *.java}. A pattern with a slash reaches into subfolders.
     * A file whose whole name you give here is plain text, even if it looks like a table.
     *
     * @throws IllegalArgumentException if a pattern is no glob
     */
    public TextFiles files(String... patterns) {
        return Change.of(this, TextFiles::files).to(TableSources.and(files, patterns));
    }

    /** Whether the names of files and folders mark test texts, as in {@link Csv#pairs(boolean)}. If not, each is a client. */
    public TextFiles pairs(boolean pair) {
        return Change.of(this, TextFiles::pairs).to(pair);
    }

    /**
     * Reads the files, or returns the texts from memory.
     *
     * @throws IllegalArgumentException without a file, or if one has too few lines or is a table, or all are too large
     * @throws java.io.UncheckedIOException if the folder or a file cannot be read
     */
    @Override
    public Texts texts() {
        SiteFiles found = siteFiles();
        return Memory.recall(List.of(this, FileTree.state(found.all())), () -> {
            List<String> notes = found.requireTexts();
            return read(found).noted(notes);
        });
    }

    @Override
    public Dataset load() {
        return texts().wordCounts(rules.lenient());
    }

    private SiteFiles siteFiles() {
        return SiteFiles.ofTexts(folder, test, files, pairs, rules);
    }

    private Texts read(SiteFiles found) {
        PlainTextReader reader = new PlainTextReader(
                found.all(),
                file -> rules.lenient()
                        || files.stream().anyMatch(name -> ("/" + name).endsWith("/" + FileTree.name(file))));
        String name = FileTree.name(folder);
        Map<String, List<Path>> sites = found.bySite(false);
        List<String> clients = found.namesSites() ? List.copyOf(sites.keySet()) : List.of();
        if (found.hasTests())
            return Texts.unlabelled(
                    name, clients, examples(reader, sites, clients), examples(reader, found.bySite(true), clients));
        if (rules.privacy() != null) return byHash(name, clients, examples(reader, sites, clients));
        if (clients.isEmpty()) return Texts.inParts(name, reader.read(found.all(), 4));
        return Texts.byAuthor(
                name,
                clients,
                sites.values().stream().map(own -> reader.read(own, 2)).toList(),
                true);
    }

    private static Texts byHash(String name, List<String> clients, List<Texts.Example> all) {
        List<List<Texts.Example>> parts = RowHashes.split(
                        name,
                        RowHashes.of(all.size(), k -> RowHashes.of(all.get(k).text()), k -> all.get(k)
                                .client()),
                        0)
                .stream()
                .map(part -> IntStream.of(part).mapToObj(all::get).toList())
                .toList();
        return Texts.unlabelled(name, clients, parts.get(1), parts.get(0));
    }

    private static List<Texts.Example> examples(
            PlainTextReader reader, Map<String, List<Path>> sites, List<String> clients) {
        List<Texts.Example> examples = new ArrayList<>();
        sites.forEach((site, own) -> {
            int client = clients.indexOf(site);
            for (String text : reader.read(own, 1)) examples.add(new Texts.Example(text, 0, client));
        });
        return examples;
    }

    /** A saved experiment prints without its files, and then counts as one of clients. */
    @Override
    public Partition partition() {
        return Files.exists(folder) && !siteFiles().namesSites() ? new Iid() : new ByClient();
    }
}
