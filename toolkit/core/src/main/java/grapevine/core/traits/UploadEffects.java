package grapevine.core.traits;

import ai.djl.ndarray.NDArray;
import java.util.Optional;

/** What an experiment does to messages, for the algorithms whose equations depend on that. */
public interface UploadEffects {
    /** Those of a round; none if it is not an experiment's. */
    static UploadEffects of(Object round) {
        return round instanceof UploadEffects effects ? effects : new UploadEffects() {};
    }

    /** Whether a defence takes the place of the mean. */
    default boolean defended() {
        return false;
    }

    /** Whether the size of an update matters: to a defence, to an attack on updates, or to error feedback. */
    default boolean sizeMatters() {
        return false;
    }

    /**
     * What compression added to a part of the last mixed message. Empty if nothing was compressed, or later messages
     * make up for it.
     */
    default Optional<NDArray> compressionError(int part) {
        return Optional.empty();
    }

    /** The factor with which an unbiased compressor without memory shrinks the error of a model's row; 1 for all others. */
    default double contraction() {
        return 1;
    }

    /** Whether a client mixes its own row uncompressed with the compressed ones, as it does without a server. */
    default boolean mixesOwnRow() {
        return true;
    }
}
