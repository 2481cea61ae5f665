package grapevine.studies;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Measurement;
import grapevine.data.Xquad;
import grapevine.data.Xquad.Paragraph;
import grapevine.data.Xquad.Question;
import grapevine.pretrained.PretrainedModel;
import grapevine.pretrained.QuestionAnswering;
import grapevine.pretrained.TextEmbedding;
import grapevine.studies.DecentralizedRag.Passage;
import grapevine.studies.ScoreLedger.Score;
import grapevine.studies.internal.rag.Bm25;
import grapevine.studies.internal.rag.Documents;
import grapevine.studies.internal.rag.GeneratingReader;
import grapevine.studies.internal.rag.Scoring;
import grapevine.studies.internal.rag.Scoring.Vote;
import grapevine.studies.internal.rag.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class ReliableRagTest {
    private static final String COLOUR = "What colour is the door?";

    /** Three sources whose passages match in this order. */
    private static DecentralizedRag doors(String a, String b, String c) {
        return DecentralizedRag.of(Map.of(
                        "a",
                        List.of("The door is " + a + "."),
                        "b",
                        List.of("The door is " + b + "!"),
                        "c",
                        List.of("The door is " + c + "?")))
                .retriever((question, passages) -> passages.stream()
                        .mapToDouble(text -> "?!.".indexOf(text.charAt(text.length() - 1)))
                        .toArray());
    }

    static void refused(String part, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(part), message);
    }

    /**
     * Passages of similar rank that say red, blue, blue lead to blue. Over the six orders in which they may come, the first breaks that
     * answer where it is second: -1/3. The others make it where they come first or last: 2/3 each. Shifted and scaled,
     * that is 0, 1/2, 1/2.
     */
    @Test
    void aWrongAnswerCostsThoseWhoGaveItTheirReliability() {
        RagService service = doors("red", "blue", "blue").weight(0.9).start(0);
        RagService.Answer answer = service.learn(COLOUR, "red");
        assertEquals("blue [b/1, c/1]", answer.toString());
        assertEquals(
                Map.of("a", new Score(0, 10), "b", new Score(-0.5, 10.5), "c", new Score(-0.5, 10.5)),
                service.scores());
        service.rate(answer, true); // with the weights that gave it
        assertEquals(new Score(0, 11), service.scores().get("b"));
    }

    private static List<String> towns(int firstYear) {
        return IntStream.range(0, 40)
                .mapToObj(k -> "Town" + k + " was founded in " + (firstYear + k) + ".")
                .toList();
    }

    private static DecentralizedRag oneTrueSourceAndTwoCopies() {
        return DecentralizedRag.of(Map.of("archive", towns(1100), "blog", towns(1500), "mirror", towns(1500)));
    }

    private static double accuracyAfterTwentyRatings(DecentralizedRag rag) {
        List<Question> questions = IntStream.range(0, 40)
                .mapToObj(k -> new Question("When was Town" + k + " founded?", String.valueOf(1100 + k)))
                .toList();
        RagService service = rag.start(0);
        service.learn(questions.subList(0, 20));
        return service.accuracy(questions.subList(20, 40));
    }

    @Test
    void copiesDoNotOutvoteASourceThatHasProvedReliable() {
        assertEquals(1, accuracyAfterTwentyRatings(oneTrueSourceAndTwoCopies()));
        assertEquals(0, accuracyAfterTwentyRatings(oneTrueSourceAndTwoCopies().weight(0)));
    }

    @Test
    @Tag("long")
    void norDoTheyWithDistilBertAsTheReader() {
        DecentralizedRag rag = oneTrueSourceAndTwoCopies()
                .reader(DecentralizedRag.extractive(
                        new QuestionAnswering("distilbert/distilbert-base-cased-distilled-squad")));
        assertEquals(1, accuracyAfterTwentyRatings(rag));
        var hybrid = DecentralizedRag.hybrid(new TextEmbedding("sentence-transformers/all-MiniLM-L6-v2"));
        assertEquals(1, accuracyAfterTwentyRatings(rag.retriever(hybrid)));
    }

    private static DecentralizedRag.Reader smolLm2() {
        return DecentralizedRag.generative(PretrainedModel.of("HuggingFaceTB/SmolLM2-135M-Instruct"));
    }

    @Test
    @Tag("long")
    void norDoTheyWithSmolLm2AsTheReader() {
        DecentralizedRag rag = oneTrueSourceAndTwoCopies().candidates(1).reader(smolLm2());
        assertEquals(1, accuracyAfterTwentyRatings(rag));
        assertEquals(0, accuracyAfterTwentyRatings(rag.weight(0)));
    }

    /** The figures of the manual, on paragraphs that neither the claim nor the choice of the prompt has used. */
    @Test
    @Tag("long")
    void smolLm2AnswersFewerQuestionsOfXquadThanDistilBert() {
        var paragraphs = new Xquad()
                .paragraphs().stream()
                        .filter(p -> p.text().length() <= 640)
                        .skip(76)
                        .toList();
        var distilBert =
                DecentralizedRag.extractive(new QuestionAnswering("distilbert/distilbert-base-cased-distilled-squad"));
        List<Long> correct = Stream.of(smolLm2(), distilBert)
                .map(reader -> paragraphs.stream()
                        .filter(p -> Words.contains(
                                reader.answer(p.questions().get(0).text(), List.of(p.text())),
                                p.questions().get(0).answer()))
                        .count())
                .toList();
        System.out.println("correct of " + paragraphs.size() + ": " + correct);
        assertTrue(0 < correct.get(0) && correct.get(0) < correct.get(1), correct.toString());
    }

    @Test
    void generatedAnswersVoteWithWhatTheyQuoteAndAreWrittenOnce() {
        List<String> prompts = new ArrayList<>();
        var reader = new GeneratingReader(prompt -> {
            prompts.add(prompt);
            if (prompt.contains("Text: Ann")) return " The door is in dark red, I think.\n\nText: Ann painted the door";
            return prompt.contains("Text: Bob") ? " Blue." : " The door is green.";
        });
        List<String> passages = List.of("Ann painted the door dark red.", "Bob says blue.", "The door is shut.");
        String question = "What colour is the door?";
        assertEquals("dark red", reader.answer(question, passages, List.of(0.5, 0.4, 1.0)));
        assertEquals("Blue", reader.answer(question, passages, List.of(0.4, 0.5, 1.0)));
        assertEquals("", reader.answer(question, passages.subList(2, 3), List.of(1.0)));
        assertEquals(3, prompts.size());
    }

    /** The ranks are 1/2, 1/4 and 0, so red has the weight 1 and blue exp(-1.25) + exp(-2.5). */
    @Test
    void passagesVoteByTheirRank() {
        RagService.Answer answer = doors("red", "blue", "blue").start(0).ask(COLOUR);
        assertEquals("red", answer.text());
        assertArrayEquals(
                new double[] {1, Math.exp(-1.25), Math.exp(-2.5)},
                answer.weights().stream().mapToDouble(weight -> weight).toArray(),
                1e-12);
    }

    @Test
    @Tag("slow")
    void theExtractiveReaderMultipliesProbabilitiesByWeights() {
        var model = new QuestionAnswering(PretrainedModel.of(Path.of("../pretrained/src/test/resources/answers/bert")));
        DecentralizedRag.Reader reader = DecentralizedRag.extractive(model);
        List<String> passages = List.of("card", "money");
        assertEquals("card", reader.answer("what", passages, List.of(1.0, 1e-6)));
        assertEquals("money", reader.answer("what", passages, List.of(1e-6, 1.0)));
    }

    @Test
    void anAnswerThatStandsInNoPassageCostsUsefulnessAlone() {
        RagService service = doors("red", "blue", "blue")
                .read(2)
                .reader((question, passages) -> "green")
                .start(0);
        assertEquals("green [in no source]", service.learn(COLOUR, "green").toString());
        assertEquals(Map.of("a", new Score(0, 9.5), "b", new Score(0, 9.5), "c", new Score(0, 10)), service.scores());
    }

    /** After a's mistake the ranks are (1 - w) (1, 1/2, 0) + w (0, 1, 1), so b passes a at w = 1/3. */
    @Test
    void reliabilityOutweighsTheMatchFromSomeWeightOn() {
        for (double weight : new double[] {0.32, 0.35}) {
            RagService service =
                    doors("red", "blue", "grey").read(1).weight(weight).start(0);
            assertEquals("red", service.learn(COLOUR, "blue").text());
            assertEquals(weight < 1 / 3.0 ? "red" : "blue", service.ask(COLOUR).text());
        }
    }

    @Test
    void aSourceWithoutUsefulnessIsNoLongerAsked() {
        RagService service = DecentralizedRag.of(
                        Map.of("useful", List.of("The door is red."), "useless", List.of("Bananas.")))
                .sample(1)
                .start(0);
        List<List<String>> asked = IntStream.range(0, 200)
                .mapToObj(k -> service.learn(COLOUR, "red").asked())
                .toList();
        assertTrue(asked.subList(0, 10).contains(List.of("useless")));
        Random random = new Random(0);
        long third = IntStream.range(0, 4000)
                .map(k -> Scoring.draw(new double[] {-5, 1, 3}, random))
                .peek(k -> assertNotEquals(0, k))
                .filter(k -> k == 2)
                .count();
        assertEquals(3000, (double) third, 100);
        assertTrue(asked.stream().filter(List.of("useless")::equals).count() <= 10, "each time costs it 1 of its 10");
    }

    /** Both idfs are ln(1 + 1.5 / 2.5) and the mean length is 2; k1 (1 - b + b length / 2) is 2.0625 and 0.9375. */
    @Test
    void bm25IsItsFormula() {
        double idf = Math.log(1.6);
        assertArrayEquals(
                new double[] {idf * (5 / 4.0625 + 2.5 / 3.0625), idf * 2.5 / 1.9375, idf},
                new Bm25().scores("Cat, dog?", List.of("cat cat dog", "DOG", "cat bird")),
                1e-12);
    }

    @Test
    void theHybridIsSevenPartsCosineAndThreePartsBm25() {
        Map<String, double[]> vectors = Map.of(
                "cat",
                new double[] {1, 0},
                "kitten",
                new double[] {5, 0},
                "cat food",
                new double[] {3, 4},
                "car",
                new double[] {0, 1});
        assertArrayEquals(
                new double[] {0.7, 0.7 * 0.6 + 0.3, 0},
                DecentralizedRag.hybrid(vectors::get).match("cat", List.of("kitten", "cat food", "car")),
                1e-12);
    }

    @Test
    void answersAreComparedByWholeWordsAndNumbers() {
        assertEquals(
                "The Rhine",
                Scoring.winner(List.of(
                        new Vote("Elbe", 0.5), new Vote("The Rhine", 0.3), new Vote("", 9), new Vote("rhine.", 0.3))));
        assertTrue(Words.contains("It opens at 9 AM.", "9 am")
                && Words.contains("grade A", "A")
                && Words.contains("在北京", "北京"));
        for (String other : List.of("5.5", "-5", "15", "5:30", "5,000"))
            assertFalse(Words.contains("it is " + other, "5"), other);
    }

    @Test
    void foldersGiveAnswersWithTheirFilesAndTeachWhomToTrust(@TempDir Path folder) throws IOException {
        String hours = "\uFEFFThe museum opens at %s.\r\n\r\nThe café closes\r\nat %s. Dogs are welcome.\r\n";
        for (String source : List.of("blog", "forum", "town/2024")) {
            Path file = Files.createDirectories(folder.resolve(source)).resolve("hours.txt");
            Files.writeString(
                    file,
                    source.startsWith("town") ? hours.formatted("9:30", "noon") : hours.formatted("7:00", "dusk"));
        }
        RagService service = DecentralizedRag.of(folder).read(1).start(0);
        for (int k = 0; k < 3; k++) service.learn("The museum opens at what time?", "9:30");
        assertEquals(
                List.of(new Passage("town", "2024/hours.txt", "The café closes at noon. Dogs are welcome.")),
                service.ask("The café closes at what time?").sources());
        Files.writeString(
                folder.resolve("town/2024/hours.txt"),
                hours.formatted("9:30", "noon").substring(1),
                StandardCharsets.ISO_8859_1);
        RagService western = DecentralizedRag.of(folder).read(1).start(0);
        for (int k = 0; k < 3; k++) western.learn("The museum opens at what time?", "9:30");
        assertEquals(
                service.ask("The café closes at what time?").sources(),
                western.ask("The café closes at what time?").sources());
        Files.write(folder.resolve("blog/old.txt"), new byte[] {'a', (byte) 0x81});
        refused("blog/old.txt line 1 needs text in UTF-8", () -> DecentralizedRag.of(folder));
        refused("needs a subfolder for each source", () -> DecentralizedRag.of(folder.resolve("forum")));
        Files.createDirectories(folder.resolve("archive"));
        refused("the source archive needs a .txt or .md file", () -> DecentralizedRag.of(folder));
    }

    @Test
    @Tag("slow")
    void passagesKeepEveryWordAndAreShort() {
        Random random = new Random(0);
        List<String> parts = List.of("word", "Word", " ", " ", "-1.5", "北", "😀", "é", "\r\n", ". ", "。");
        for (int trial = 0; trial < 40; trial++) {
            String text = random.ints(2000, 0, parts.size() - trial % 4)
                    .mapToObj(parts::get)
                    .collect(Collectors.joining(" "));
            List<String> passages = Documents.passages(text);
            assertEquals(
                    Words.of(text),
                    passages.stream()
                            .flatMap(passage -> Words.of(passage).stream())
                            .toList());
            assertTrue(passages.stream().allMatch(passage -> Words.of(passage).size() <= 180));
        }
        String sentence = "Word" + " word".repeat(99) + ".";
        assertEquals(List.of(sentence, sentence), Documents.passages(sentence + " " + sentence));
    }

    @Test
    void pollutionReplacesAnswersByOthersOfTheirKind() {
        var polluted = new PollutedSources(
                List.of(
                        new Paragraph(
                                "Ada paid $5 for 15 eggs.",
                                List.of(new Question("Who?", "Ada"), new Question("How much?", "$5"))),
                        new Paragraph(
                                "Bo is 7, not 17.",
                                List.of(new Question("Who?", "Bo"), new Question("How old?", "7")))),
                1);
        assertEquals(
                List.of("Bo paid 7 for 15 eggs.", "Ada is $5, not 17."),
                polluted.documents(0).get("100 % false"));
        PollutedSources facts = PollutedSources.madeUp(10, 2);
        List<String> truth = facts.paragraphs().stream().map(Paragraph::text).toList();
        assertEquals(
                List.of(10L, 8L, 6L, 4L, 2L, 0L),
                facts.documents(1).values().stream()
                        .map(texts -> texts.stream().filter(truth::contains).count())
                        .toList());
    }

    @Test
    void theExampleLearnsToTrustTheTruthfulSources() {
        List<Measurement> rows = new ReliableRag().run(12, 0).rows();
        Measurement last = rows.get(12);
        assertTrue(last.mean("accuracy") > rows.get(0).mean("accuracy") + 0.15);
        double[] reliability = last.values().get("reliability");
        assertTrue(reliability[0] > reliability[1] && reliability[1] > reliability[5]);
        assertEquals(12 * 6 * 2, last.messages());
        assertEquals(12 * 6 * (29 + 3 * 32), last.bytes()); // a question and three passages
    }

    @Test
    void whatMakesNoSenseIsRefused() {
        refused("ReliableRag needs weight from 0 to 1, got 2.0", () -> new ReliableRag(2, 3, 1));
        refused("ReliableRag needs 1 to 6 documents, got 7", () -> new ReliableRag(0.5, 7, 1));
        refused("ReliableRag needs falsehoods >= 1, got 0", () -> new ReliableRag(0.5, 3, 0));
        DecentralizedRag rag = doors("red", "blue", "grey");
        refused("read(passages) needs 1 to 12 passages, got 13", () -> rag.read(13));
        refused("0 <= weight <= 1, got NaN", () -> rag.weight(Double.NaN));
        refused("the source a needs a document with words", () -> DecentralizedRag.of(Map.of("a", List.of("..."))));
        refused("needs a question with words, got \"?\"", () -> rag.start(0).ask("?"));
        refused("needs an answer with words", () -> rag.start(0).learn(COLOUR, ""));
        refused("a finite number for each of 1 passages, got [NaN]", () -> rag.retriever(
                        (q, p) -> new double[] {Double.NaN})
                .start(0)
                .ask(COLOUR));
        refused(
                "reader(...) needs to return a text",
                () -> rag.reader((q, p) -> null).start(0).ask(COLOUR));
        refused("vectors of one length", () -> rag.retriever(DecentralizedRag.hybrid(text -> new double[text.length()]))
                .start(0)
                .ask(COLOUR));
        refused("an answer of this service", () -> rag.start(0)
                .rate(doors("x", "y", "z").start(0).ask(COLOUR), true));
    }
}
