package grapevine.data;

/**
 * A source of texts, such as {@link Banking77}. A pretrained model reads {@link #texts()}; without one, each text
 * becomes counts of its words.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new Features(new Banking77(), "sentence-transformers/all-MiniLM-L6-v2"))
 * }</pre>
 *
 * <p>In a source of your own, each example has a text and the index of its class, and of its client
 * if you name clients. The texts are split at random unless {@code partition} returns a {@code
 * ByClient}. To count words in Thai, Lao, Khmer and Burmese, ICU's dictionaries find them.
 */
public interface TextSource extends Source {

    /** Loads the texts, or returns them from memory. */
    Texts texts();

    /** Counts the words of each text in 1,024 features, among which a hash function divides all words. */
    @Override
    default Dataset load() {
        return texts().wordCounts(false);
    }
}
