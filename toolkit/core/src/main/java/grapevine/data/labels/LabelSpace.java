package grapevine.data.labels;

import grapevine.base.stored.Persistent;
import java.util.List;

/**
 * What the targets of a data set mean if they are no numbers to predict.
 *
 * @param names of the labels, or of the classes 0, 1, ... of a token
 */
@Persistent("job files")
public record LabelSpace(Kind kind, List<String> names) {
    /** The target of a token that counts in no loss and no score, as in PyTorch. */
    public static final int PADDING = -100;

    /** What an example's targets are. */
    public enum Kind {
        /** For each label, 1 if the example has it and 0 if not. */
        MULTI_LABEL,
        /** For each token, its class or {@link #PADDING}. */
        PER_TOKEN
    }

    public LabelSpace {
        names = List.copyOf(names);
    }

    /** What messages call such labels. */
    @Override
    public String toString() {
        return kind == Kind.MULTI_LABEL ? "several labels per example" : "a class per token";
    }
}
