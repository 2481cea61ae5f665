package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.base.Records;
import grapevine.data.Texts.Example;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.data.text.WordCounts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Texts as people keep them, and their words in scripts without spaces. */
class TextFoldersTest {
    private static final ReaderRules STORED = Records.with(ReaderRules.USUAL, "lenient", true);

    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        try (OutputStream plain = Files.newOutputStream(file);
                OutputStream out = name.endsWith(".gz") ? new GZIPOutputStream(plain) : plain) {
            out.write(text.getBytes(UTF_8));
        }
        return file;
    }

    private static List<String> lines(String name) {
        return IntStream.range(0, 5).mapToObj(k -> name + " " + k).toList();
    }

    /** Writes five lines into each file, which name it. */
    private TextFiles files(String... names) throws IOException {
        for (String name : names) write(name, String.join("\n", lines(name)));
        return new TextFiles(folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"#.txt", "ptb.#.txt", "wiki.#.raw", "wiki.#.tokens.gz", "#/book.txt", "data/#.txt"})
    void filesCalledTrainValidAndTestAreASplit(String form) throws IOException {
        TextFiles source =
                files(form.replace("#", "train"), form.replace("#", "valid"), form.replace("#", "test"), "README.md");
        Texts texts = source.texts();
        assertEquals(lines(form.replace("#", "train")), texts.trainTexts());
        assertEquals(lines(form.replace("#", "test")), texts.testTexts());
        assertEquals(List.of(), texts.clients());
        assertEquals(new Iid(), source.partition());
        for (String unused : List.of("README.md", form.replace("#", "valid")))
            assertTrue(source.load().notes().toString().contains("left out " + unused), unused);
    }

    @Test
    void inEveryLayoutEachTextKeepsItsClientAndItsPart() throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        List<String>
                layouts =
                        List.of(
                                "SITE_PART",
                                "PART/SITE",
                                "SITE/PART",
                                "PART/SITE/N",
                                "SITE/PART/a/b/N",
                                "SITE/N",
                                "SITE"),
                endings = List.of(".txt", ".TXT", ".md", ".txt.gz");
        for (int trial = 0; trial < 28; trial++) {
            String layout = layouts.get(trial % layouts.size());
            List<String> sites = List.of("east", "north", "west").subList(0, random.nextInt(2, 4)),
                    written = new ArrayList<>();
            for (String site : sites)
                for (String part : layout.contains("PART") ? List.of("train", "test") : List.of(""))
                    for (int n = layout.contains("N") ? random.nextInt(3) : 0; n >= 0; n--) {
                        String name = trial + "/"
                                + layout.replace("SITE", site)
                                        .replace("PART", part)
                                        .replace("N", "" + n) + endings.get(random.nextInt(endings.size()));
                        files(name);
                        written.addAll(lines(name));
                    }
            Texts texts = new TextFiles(folder.resolve("" + trial)).texts();
            assertEquals(sites, texts.clients(), layout);
            List<Example> all =
                    Stream.concat(texts.train().stream(), texts.test().stream()).toList();
            assertEquals(
                    written.stream().sorted().toList(),
                    all.stream().map(Example::text).sorted().toList());
            for (Example text : all) {
                assertTrue(
                        text.text().contains(sites.get(text.client())) && text.label() == text.client(),
                        text.toString());
                if (layout.contains("PART"))
                    assertEquals(text.text().contains("test"), texts.test().contains(text));
            }
        }
    }

    @Test
    void textsAtTwoDepthsAreRefusedWithBothCalls() throws IOException {
        TextFiles source = files("east.txt", "west.txt", "north/1.txt");
        assertTrue(refusal(source::texts)
                .endsWith(
                        "north/1.txt; call files(\"**.txt\") to read them too, or files(\"*.txt\") to leave them out"));
        assertEquals(
                List.of("east", "north", "west"), source.files("**.txt").texts().clients());
        assertEquals(List.of("left out north/"), source.files("*.txt").texts().notes());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"train.txt test.txt vocab.txt", "ptb.test.txt ptb.valid.txt", "east.txt west.txt test1.txt"})
    void namesOfPartsAreClientsOnlyOnRequestOrInAStoredRun(String names) throws IOException {
        TextFiles source = files(names.split(" ", -1));
        assertTrue(refusal(source::texts).contains("pairs(false)"));
        assertEquals(
                names.split(" ", -1).length,
                source.pairs(false).texts().clients().size());
        assertEquals(
                source.pairs(false).texts(),
                Records.with(source, "rules", STORED).texts());
    }

    @Test
    void jsonLinesAreNoPlainTextAndNeedNoLabelAsATable() throws IOException {
        String records = IntStream.range(0, 12)
                .mapToObj(k -> "{\"site\": \"" + (k % 2 == 0 ? "east" : "west") + "\", \"text\": \"caf\\u00e9\\n" + k
                        + "\"}\n")
                .collect(Collectors.joining());
        for (String name : List.of("corpus.jsonl", "corpus.txt", "corpus.jsonl.gz")) {
            Path file = write(name, records);
            refused(
                    name + " needs to be plain text, got JSON or JSON Lines; call new Csv(\"" + name
                            + "\").texts(column) for the texts in it, or files(\"" + name
                            + "\") to take it as it is written",
                    new TextFiles(file)::texts);
            assertTrue(
                    new TextFiles(file).files(name).texts().trainTexts().get(0).startsWith("{"));
            Texts texts = new Csv(file).clients("site").texts("text").texts();
            assertEquals(List.of("east", "west"), texts.clients());
            assertEquals(
                    IntStream.range(0, 12)
                            .mapToObj(k -> new Example("café\n" + k, k % 2, k % 2))
                            .collect(Collectors.toSet()),
                    Stream.concat(texts.train().stream(), texts.test().stream()).collect(Collectors.toSet()));
        }
    }

    @Test
    void aSingleColumnWithATestFileTrainsALanguageModel() throws IOException {
        write("train.csv", "text\nthe first text\n\"a second, longer one\"\nNA\n");
        write("test.jsonl", "{\"text\": \"a text for testing\"}\n");
        CsvTexts source = new Csv(folder.resolve("train.csv"))
                .test(folder.resolve("test.jsonl"))
                .texts("text");
        assertEquals(
                List.of("the first text", "a second, longer one", "NA"),
                source.texts().trainTexts());
        assertEquals(List.of("a text for testing"), source.texts().testTexts());
        try (Run run = Experiment.complete(2)
                .data(source)
                .model("transformer(8, 1, 2, 4)")
                .batch(2)
                .run(1)) {
            assertTrue(run.value("loss") > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ฉัน กิน ข้าว", "ແມວ ແລະ ໝາ", "ឆ្មា និង ឆ្កែ", "ကြောင် နှင့် ခွေး", "ꆈ ꌠ"})
    void wordsWithoutSpacesCountAsTheyDoWithThem(String spaced) {
        List<String> joined = List.of(spaced.replace(" ", ""));
        assertArrayEquals(WordCounts.of(List.of(spaced), true), WordCounts.of(joined));
    }

    @Test
    void otherScriptsKeepTheirCounts() {
        List<String> texts =
                List.of("It's 3.5 m, Grüße", "привет мир", "안녕하세요 세계", "你好世界", "नमस्ते दुनिया", "Tiếng Việt");
        assertArrayEquals(WordCounts.of(texts, true), WordCounts.of(texts));
    }
}
