package grapevine.pretrained;

import static grapevine.pretrained.TinyModels.assertContains;
import static grapevine.pretrained.TinyModels.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers are those that src/test/python/answer_models.py got from transformers; embeddings are the features. */
class QuestionAnsweringTest {
    private static final Path FOLDER = Path.of("src/test/resources/answers");

    @RegisterExtension
    final OwnCaches caches = new OwnCaches();

    private record Case(String question, String passage, String answer, double probability) {}

    private static QuestionAnswering tiny(String name) {
        return new QuestionAnswering(PretrainedModel.of(FOLDER.resolve(name)));
    }

    private static void assertAnswers(String name, QuestionAnswering model) {
        for (Case python : new Gson()
                .fromJson(TinyModels.json(FOLDER.resolve("answers.json")).get(name), Case[].class)) {
            QuestionAnswering.Span span = model.answer(python.question(), python.passage());
            assertEquals(python.answer(), span.text());
            assertEquals(python.probability(), span.probability(), 2e-5);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bert", "distilbert"})
    void aTinyModelGivesPythonsAnswers(String name) {
        assertAnswers(name, tiny(name));
    }

    @Test
    @Tag("long")
    void distilBertGivesPythonsAnswers() {
        String name = "distilbert/distilbert-base-cased-distilled-squad";
        assertAnswers(name, new QuestionAnswering(EncodersTest.downloaded(name)));
    }

    @Test
    void answersOnDiskNeedNoWeightsAndDamagedOnesAreComputedAgain() throws IOException {
        Path copy = Files.createDirectories(caches.folder().resolve("model"));
        PathUtils.copyDirectory(FOLDER.resolve("bert"), copy);
        QuestionAnswering later = new QuestionAnswering(PretrainedModel.of(copy));
        assertAnswers("bert", tiny("bert"));
        PathUtils.deleteDirectory(copy);
        assertAnswers("bert", later);
        try (Stream<Path> files = Files.list(caches.features().resolve("answers"))) {
            for (Path file : files.toList()) Files.write(file, new byte[] {0, 0, 0, 3, 1});
        }
        assertAnswers("bert", tiny("bert"));
    }

    @Test
    void anEmbeddingIsPythonsAlsoWithoutAFolderForIt() throws IOException {
        Files.writeString(caches.features(), "a file");
        TextEmbedding embedding = new TextEmbedding(TinyModels.model("bert"));
        double[] python = TinyModels.expected("features.json", "bert", "texts")[2];
        assertContains(
                "The text embeddings are not kept on disk",
                TinyModels.printed(() -> assertArrayEquals(python, embedding.apply(TinyModels.TEXTS.get(2)), 1e-4)));
    }

    @Test
    void aBlankPassageHasNoAnswer() {
        assertEquals(new QuestionAnswering.Span("", 0, 0, 0), tiny("bert").answer("pay?", " "));
    }

    @Test
    void otherModelsAndLongQuestionsAreRefused() {
        assertContains("with an answer head", refusal(() -> new QuestionAnswering(TinyModels.model("bert"))));
        assertContains("needs a BERT", refusal(() -> new TextEmbedding(TinyModels.model("timm-basic"))));
        assertContains("of 2 to 12 tokens, got 13", refusal(() -> tiny("bert").answer("pay ".repeat(11), "up")));
        assertContains("needs a question, got none", refusal(() -> tiny("bert").answer(" ", "up")));
    }
}
