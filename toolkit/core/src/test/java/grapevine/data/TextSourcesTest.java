package grapevine.data;

import static grapevine.fixtures.Refusals.refused;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.data.Texts.Example;
import grapevine.fixtures.StandardError;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's texts: a column of a table, and plain files. */
class TextSourcesTest {
    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    /** 30 reviews from three shops, with a column that a table would refuse. */
    private Csv reviews() throws IOException {
        String rows = IntStream.range(0, 30)
                .mapToObj(k -> "name" + k + ",shop " + (k % 3 * 5) + "," + (k % 2 == 0 ? "good" : "poor") + " item " + k
                        + "," + (k % 2 == 0 ? "yes" : "no") + "\n")
                .collect(Collectors.joining());
        return new Csv(write("reviews.csv", "name,shop,review,liked\n" + rows), "liked");
    }

    @Test
    void aColumnKeepsEachTextWithItsClassAndClient() throws IOException {
        CsvTexts source = reviews().clients("shop").texts("review");
        Texts texts = source.texts();
        assertEquals(List.of("no", "yes"), texts.classes());
        assertEquals(List.of("shop 0", "shop 5", "shop 10"), texts.clients());
        assertEquals(new ByClient(), source.partition());
        for (List<Example> part : List.of(texts.train(), texts.test()))
            for (Example example : part) {
                int k = Integer.parseInt(example.text().substring("good item ".length()));
                assertEquals(List.of(1 - k % 2, k % 3), List.of(example.label(), example.client()));
            }
        assertEquals(24, texts.train().size());
        assertEquals(
                List.of(0, 0, 1, 1, 2, 2),
                texts.test().stream().map(Example::client).sorted().toList());
    }

    @Test
    void randomTextsAreReadAsWrittenAndTheirCopiesStayTogether() throws IOException {
        List<String> pieces = List.of("a", "NA", "7", ",", ";", "\t", "\"", "\n", " ", "é", "😀", "#", "|", "\\");
        for (int seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Example> written = new ArrayList<>();
            StringWriter text = new StringWriter();
            try (CSVPrinter out = CSVFormat.DEFAULT
                    .builder()
                    .setDelimiter(",;\t".charAt(seed % 3))
                    .get()
                    .print(text)) {
                out.printRecord("text", "label");
                for (int k = 0; k < 30; k++) {
                    String cell = random.ints(random.nextInt(1, 6), 0, pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining())
                            .strip();
                    if (cell.isEmpty() || k % 10 == 9) cell = "a copy";
                    written.add(new Example(cell, k % 2));
                    out.printRecord(cell, k % 2 == 0 ? "cat" : "dog");
                }
            }
            Csv table = new Csv(write(seed + ".csv", text.toString()), "label", seed);
            Texts texts;
            try {
                texts = table.texts("text").texts();
            } catch (IllegalArgumentException linesLikeRows) {
                assertTrue(linesLikeRows.getMessage().contains("or else quotes(true)"), linesLikeRows.getMessage());
                texts = table.quotes(true).texts("text").texts();
            }
            List<Example> read = new ArrayList<>(texts.train());
            read.addAll(texts.test());
            assertEquals(written.size(), read.size(), "seed " + seed);
            assertEquals(Set.copyOf(written), Set.copyOf(read), "seed " + seed);
            assertTrue(Collections.disjoint(texts.trainTexts(), texts.testTexts()), "seed " + seed);
        }
    }

    @Test
    void theSeedChoosesTheTestTexts() throws IOException {
        Path file = reviews().file();
        assertNotEquals(
                new HashSet<>(new Csv(file, "liked", 0).texts("review").texts().test()),
                new HashSet<>(new Csv(file, "liked", 1).texts("review").texts().test()));
    }

    @Test
    void aTestFileHasTheClassesAndClientsOfTheTrainingRows() throws IOException {
        Csv table = reviews().clients("shop");
        Texts texts = table.test(write("test.csv", "liked,review,shop\nyes,fine,shop 10\nyes,\"so, so\",shop 0\n"))
                .texts("review")
                .texts();
        assertEquals(30, texts.train().size());
        assertEquals(List.of(new Example("fine", 1, 2), new Example("so, so", 1, 0)), texts.test());
        refused(
                "other.csv line 2 needs a label of the training rows in liked, got maybe; call replace(\"liked\", \"maybe\", \"...\") if it means one of these, or else asWritten(\"liked\")",
                table.test(write("other.csv", "review,liked\nfine,maybe\n")).texts("review")::texts);
    }

    @Test
    void aFolderOfTablesHasAClientForEachFile() throws IOException {
        write("shops/b.csv", "text,label\nb1,x\nb2,y\nb3,x\nb4,y\nb5,x\n");
        write("shops/a.csv", "label,text\nx,a1\ny,a2\nx,a3\ny,a4\nx,a5\n");
        Texts texts = new Csv(folder.resolve("shops"), "label").texts("text").texts();
        assertEquals(List.of("a", "b"), texts.clients());
        assertEquals(8, texts.train().size());
        for (Example example : texts.train()) assertEquals(example.text().charAt(0) - 'a', example.client());
    }

    @Test
    void guessesAreNotedAndAChangedFileIsReadAgain() throws IOException {
        String rows = "text;label\na;x\nb;y\nc;x\nd;y\ne;x\n";
        CsvTexts source = new Csv(write("own.csv", rows), "label").texts("text");
        assertEquals(List.of(), StandardError.linesOf(source::texts));
        assertEquals(
                List.of("split at \";\"; separator(text) overrules"),
                source.load().notes());
        write("own.csv", rows + "f;z\n");
        assertEquals(List.of("x", "y", "z"), source.texts().classes());
    }

    @Test
    void columnsThatCannotBeUsedAreRefused() throws IOException {
        Csv table = reviews(), gap = new Csv(write("gap.csv", "text,label\na,x\n,y\nc,x\nd,y\ne,x\n"), "label");
        refused(
                "reviews.csv line 1 needs the column text, got [name, shop, review, liked]",
                table.texts("text")::texts);
        refused("texts(column) needs another column than the label, got Liked", table.texts("Liked")::texts);
        refused(
                "texts(column) needs another column than the label, the clients and those left out, got liked; use new Csv(file) if there is no label",
                () -> table.texts("liked"));
        refused("texts(column) needs labels that are classes, got Target.NUMBER", () -> table.target(Target.NUMBER)
                .texts("review"));
        refused(
                "gap.csv line 3 needs a text in text, got none; remove the row, or call fillMissing(true) to keep it",
                gap.texts("text")::texts);
        assertEquals(4, gap.fillMissing(true).texts("text").texts().train().size());
        refused(
                "prices.csv needs classes in price for its texts, got numbers that look like measurements; call"
                        + " target(Target.CLASSES) if they are classes",
                new Csv(write("prices.csv", "text,price\na,1.5\nb,2.5\nc,3.1\nd,4.7\ne,0.2\n"), "price").texts("text")
                        ::texts);
    }

    @Test
    void aRunOnWordCountsLearnsAndResumes() throws IOException {
        Experiment experiment = Experiment.ring(3)
                .data(reviews().clients("shop").texts("review"))
                .model("softmax")
                .batch(4)
                .gossipSgd(1);
        assertTrue(experiment.toString().contains(".clients(\"shop\"), \"review\")"), experiment::toString);
        Path saved = folder.resolve("saved.run");
        try (Run run = experiment.run(20).save(saved);
                Run resumed = Run.resume(saved)) {
            assertEquals(1, run.accuracy(), 1e-6);
            assertEquals(experiment.toString(), resumed.experiment().toString());
        }
    }

    @Test
    void plainFilesAreClientsWhoseLastFifthIsForTesting() throws IOException {
        write("own/10.txt", "\uFEFFone\r\n  two\r\n\r\n \r\nthree\n\nfour\n\nfive\n\nsix\n\nend\n");
        write("own/9.TXT", "a long first line\nsecond\n\nthe third\n");
        write("own/notes.md", "not a client");
        write("own/._9.txt", "nor this");
        TextFiles source = new TextFiles(folder.resolve("own"));
        Texts texts = source.texts();
        assertEquals(List.of("9", "10"), texts.clients());
        assertEquals(List.of("a long first line", "second", "one\n  two", "three", "four", "five"), texts.trainTexts());
        assertEquals(
                List.of(new Example("the third", 0, 0), new Example("six", 1, 1), new Example("end", 1, 1)),
                texts.test());
        assertEquals(new ByClient(), source.partition());
        write("own/11.txt", "new\nclient");
        assertEquals(List.of("9", "10", "11"), source.load().clients());
    }

    @Test
    void aSingleFileHasItsPartsAsClassesAndNoClients() throws IOException {
        TextFiles source = new TextFiles(write("book.md", "a\nb\nc\nd\ne"));
        assertEquals(
                new Texts(
                        "book.md",
                        List.of("part 1", "part 2"),
                        List.of(),
                        List.of(new Example("a", 0), new Example("c", 1), new Example("d", 1)),
                        List.of(new Example("b", 0), new Example("e", 1))),
                source.texts());
        assertEquals(new Iid(), source.partition());
        assertEquals(new ByClient(), new TextFiles(folder.resolve("missing")).partition());
    }

    @Test
    void aFileOfOneLineIsCutBetweenWordsAndLosesNothing() throws IOException {
        for (String word : List.of("word ", "\uD83C\uDF47")) {
            Texts texts = new TextFiles(write(word.length() + ".txt", word.repeat(5003))).texts();
            List<String> all = Stream.concat(texts.train().stream(), texts.test().stream())
                    .map(Example::text)
                    .toList();
            assertEquals(word.repeat(5003), String.join("", all));
            assertTrue(all.size() >= 10, all.size() + " texts");
            for (String text : all) assertEquals("", text.replace(word, ""));
        }
    }

    @Test
    void plainFilesThatCannotBeUsedAreRefused() throws IOException {
        Path first = write("own/a.txt", "one\ntwo"), second = first.resolveSibling("b.txt");
        TextFiles source = new TextFiles(first.getParent());
        refused(
                "the folder empty needs a .txt file for each client, got none",
                new TextFiles(Files.createDirectory(folder.resolve("empty")))::texts);
        refused(
                "a.txt needs at least 4 lines or 2000 characters, some of them for testing, got 2 with 6 characters",
                source::texts);
        Files.writeString(first, "word ".repeat(160));
        refused(
                "a.txt needs at least 4 lines or 2000 characters, some of them for testing, got 1 with 799 characters",
                source::texts);
        Files.writeString(first, "one\ntwo");
        Files.writeString(second, "one line\n\n");
        refused(
                "b.txt needs at least 2 lines or 1000 characters, some of them for testing, got 1 with 8 characters",
                source::texts);
        for (Charset charset : List.of(ISO_8859_1, UTF_16)) {
            Files.write(second, "café\nau lait".getBytes(charset));
            assertEquals(List.of("one", "café"), source.texts().trainTexts());
        }
    }

    record Reread(String text) implements TextSource {
        @Override
        public Texts texts() {
            List<Example> both = List.of(new Example(text, 0, 0), new Example("other words", 1, 0));
            return new Texts("reread", List.of("first", "second"), List.of("only"), both, both);
        }
    }

    @Test
    void aSourceThatMakesItsTextsAnewIsEncodedOnceUnlessTheyChange() {
        Dataset first = new Reread("some words").load();
        System.gc();
        assertSame(first, new Reread("some words").load());
        assertNotSame(first, new Reread("more words").load());
    }
}
