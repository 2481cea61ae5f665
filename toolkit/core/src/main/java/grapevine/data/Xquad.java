package grapevine.data;

import static grapevine.base.Records.require;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import grapevine.base.Quoted;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * XQuAD in English: 240 paragraphs of Wikipedia, and 1,190 questions whose answers stand in them. It has no classes, so
 * it is no {@link Source}.
 *
 * <pre>{@code
 *   new Xquad().paragraphs().get(0).questions()
 * }</pre>
 *
 * <p>Artetxe, Ruder, Yogatama: On the Cross-lingual Transferability of Monolingual Representations, 2019; drawn from
 * SQuAD 1.1. CC BY-SA 4.0. File: {@code xquad/xquad.en.json}, original or gzip'ed.
 */
public record Xquad() {
    private static final String FILE = "xquad.en.json", TERMS = "CC BY-SA 4.0";
    private static final String REPOSITORY = "https://raw.githubusercontent.com/google-deepmind/xquad/";
    private static final String SHA256 = "e4c57d1c9143aaa1c5d265ba5987a65f4e69528d2a98f29d6e75019b10344f29";

    /** A question and its answer. */
    public record Question(String text, String answer) {
        public Question {
            require(
                    text != null && !text.isBlank() && answer != null && !answer.isBlank(),
                    "Question(text, answer) needs two texts, got " + Quoted.of(text) + " and " + Quoted.of(answer));
        }
    }

    /** A text with questions whose answers are parts of it. */
    public record Paragraph(String text, List<Question> questions) {
        public Paragraph {
            require(
                    text != null && questions != null && questions.stream().allMatch(Objects::nonNull),
                    "Paragraph(text, questions) needs a text and questions, got null");
            questions = List.copyOf(questions);
            for (Question question : questions)
                require(
                        text.contains(question.answer()),
                        "Paragraph(text, questions) needs answers that stand in the text, got "
                                + Quoted.of(question.answer()));
        }
    }

    /** Any object of the file; each level has some of these keys. */
    private record Node(
            List<Node> data,
            List<Node> paragraphs,
            String context,
            List<Node> qas,
            String question,
            List<Node> answers,
            String text) {}

    /** The licence, which changed copies have to keep. */
    public String licence() {
        return TERMS;
    }

    /**
     * Reads the paragraphs, and downloads them if they are missing.
     *
     * @throws IllegalArgumentException if the file is not as it was published
     */
    public List<Paragraph> paragraphs() {
        Path file = DataFolder.fetch(
                "xquad/" + FILE,
                new Remote(
                        "XQuAD",
                        TERMS,
                        "SHA-256:" + SHA256,
                        1,
                        REPOSITORY + "7d30520c7175/" + FILE,
                        REPOSITORY + "master/" + FILE));
        try (BufferedReader reader = Reading.reader(file)) {
            Node all = new Gson().fromJson(reader, Node.class);
            return some(all == null ? null : all.data()).stream()
                    .flatMap(article -> some(article.paragraphs()).stream())
                    .map(Xquad::paragraph)
                    .toList();
        } catch (JsonParseException | IllegalArgumentException e) {
            IllegalArgumentException broken =
                    DataFolder.broken(file, "paragraphs, questions and answers in SQuAD's format", "something else");
            broken.initCause(e);
            throw broken;
        } catch (IOException e) {
            throw Reading.unreadable(file, e);
        }
    }

    private static Paragraph paragraph(Node node) {
        return new Paragraph(
                node.context(),
                some(node.qas()).stream()
                        .map(qa -> new Question(
                                qa.question(), some(qa.answers()).get(0).text()))
                        .toList());
    }

    private static List<Node> some(List<Node> nodes) {
        require(nodes != null && !nodes.isEmpty() && !nodes.contains(null), "a list needs objects, got none");
        return nodes;
    }
}
