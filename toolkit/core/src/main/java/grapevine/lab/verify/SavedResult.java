package grapevine.lab.verify;

import java.util.Optional;

/** Saved numbers, and the computation that should give them again. */
public interface SavedResult {
    /** Why results are skipped that cannot be recomputed from the published files of a data set. */
    String SAVED_WITH_OTHER_COPY =
            "they were saved with a partial or changed copy of a data set, which is not the one here";

    /** The file or claim that it belongs to. A sample takes from all groups in turn. */
    String group();

    /** Its name within the group. */
    String name();

    /**
     * The seconds that {@link #recompute} is expected to take; NaN if nothing tells.
     *
     * @param whole the most seconds of a run that is recomputed to its end
     */
    default double seconds(double whole) {
        return Double.NaN;
    }

    /**
     * Computes it again. After an interrupt, the answer is not used.
     *
     * @param whole the most seconds of a run that is recomputed to its end
     * @param nudge 0 for the run as it is; otherwise from -3 to 3, and the larger it is, the more it changes the last
     *     digits of the learning rate or of a claim's hyperparameter. A sweep's run also gets {@link NudgedFeatures}
     * @throws Unverifiable if something that it needs is missing
     */
    Recomputation recompute(double whole, int nudge);

    /** What is known to have changed since it was saved, such as its data. */
    default Optional<String> causeOfDifference() {
        return Optional.empty();
    }

    /** Says why it is skipped if the files here are another copy of its data set, and give other examples. It may load them. */
    default Optional<String> otherCopy() {
        return Optional.empty();
    }

    /** Equal for results that need the same data and pretrained models. */
    default Object dataKey() {
        return group();
    }

    /** Says why a result cannot be recomputed here, which is no evidence against it. */
    final class Unverifiable extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** Takes a reason about several results, as in {@code their code has changed}. */
        public Unverifiable(String reason) {
            super(reason);
        }
    }
}
