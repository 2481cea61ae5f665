package grapevine.pretrained;

import static grapevine.base.Records.require;

import grapevine.pretrained.internal.encoders.CachedModel;
import grapevine.pretrained.internal.encoders.SpanReader;
import grapevine.pretrained.internal.files.ModelFiles;
import java.util.List;

/**
 * Extractive question answering: a pretrained BERT or DistilBERT marks the answer to a question in a passage.
 *
 * <pre>{@code
 *   new QuestionAnswering("distilbert/distilbert-base-cased-distilled-squad")
 *       .answer("When does the museum open?", "The museum opens at 9 am.").text()
 * }</pre>
 *
 * <p>It marks something even if the passage has no answer. The places of answers are kept on disk, in the folder of
 * {@link Features}.
 *
 * <p>The model needs an answer head. An answer has up to 30 tokens, and a long passage is read in overlapping windows
 * of 384 tokens.
 */
public final class QuestionAnswering {
    private static final int MAX_CHARACTERS = 1_000_000;

    /**
     * An answer: whole words, of about 30 tokens at most.
     *
     * @param text the passage from {@code start} to {@code end}; empty if the passage is blank
     * @param start its first character
     * @param end the character after its last
     * @param probability that of its first token times that of its last
     */
    public record Span(String text, int start, int end, double probability) {}

    private final PretrainedModel model;
    private final CachedModel answers;

    /**
     * Checks the model; its weights are read when they are first needed.
     *
     * @throws IllegalArgumentException if the model has no answer head
     */
    public QuestionAnswering(PretrainedModel model) {
        require(model != null, "QuestionAnswering(model) needs a model, got null");
        try (ModelFiles files = model.open()) {
            SpanReader.requireHead(files);
        }
        this.model = model;
        answers = new CachedModel("answers", model.sha256(), model::open, (files, manager) -> {
            SpanReader reader = new SpanReader(files, manager);
            return input -> reader.read(input.get(0), input.get(1));
        });
    }

    /** The same for a model on the Hugging Face Hub, which {@link PretrainedModel#of(String)} downloads now. */
    public QuestionAnswering(String name) {
        this(PretrainedModel.of(name));
    }

    /**
     * The most probable answer.
     *
     * @throws IllegalArgumentException if the question is blank or has more than 192 tokens, or the passage more than
     *     a million characters
     */
    public Span answer(String question, String passage) {
        require(question != null && !question.isBlank(), "answer(question, passage) needs a question, got none");
        require(passage != null, "answer(question, passage) needs a passage, got null");
        int longest = Math.max(question.length(), passage.length());
        require(
                longest <= MAX_CHARACTERS,
                "answer(question, passage) needs at most " + MAX_CHARACTERS + " characters, got " + longest);
        float[] span = answers.of(List.of(question, passage));
        int start = (int) span[0], end = (int) span[1];
        return new Span(passage.substring(start, end), start, end, span[2]);
    }

    /** The call that makes it. */
    @Override
    public String toString() {
        return "new QuestionAnswering(" + model + ")";
    }
}
