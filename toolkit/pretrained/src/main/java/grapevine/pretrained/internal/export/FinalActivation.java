package grapevine.pretrained.internal.export;

import grapevine.pretrained.internal.export.Operator.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A last layer after which a model's outputs all have the same sign, so that they are no logits of pixels. */
public enum FinalActivation {
    SIGMOID("a sigmoid", "sigmoid", "sigmoid_", "hardsigmoid", "hardsigmoid_"),
    SOFTMAX("a softmax", "softmax"),
    LOG_SIGMOID("a log-sigmoid", "log_sigmoid"),
    LOG_SOFTMAX("a log-softmax", "log_softmax");

    /** Operators that only move, select or average numbers. */
    private static final Set<Kind> MOVING_KINDS = Set.of(
            Kind.VIEW,
            Kind.SPLIT,
            Kind.VIEW_OR_COPY,
            Kind.SHUFFLE,
            Kind.REPEAT,
            Kind.UNFOLD,
            Kind.PAD,
            Kind.POOLING,
            Kind.RESIZE,
            Kind.INDEX);

    private static final Set<String> MOVING =
            Set.of("clone", "_to_copy", "flip", "roll", "mean", "amax", "amin", "clamp", "clamp_", "clip");
    private static final Set<String> JOINING = Set.of("cat", "concat", "concatenate", "stack");

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> operators;

    FinalActivation(String words, String... operators) {
        this.words = words;
        this.operators = Set.of(operators);
    }

    /** The activation from which an output comes, whatever reshapes it afterwards. */
    static Optional<FinalActivation> of(List<Node> nodes, Value output) {
        Map<Value, FinalActivation> found = new HashMap<>();
        for (Node node : nodes) {
            FinalActivation last = after(node, found);
            for (Value result : node.results()) found.put(result, last);
        }
        return Optional.ofNullable(found.get(output));
    }

    /** Null for other results. */
    private static FinalActivation after(Node node, Map<Value, FinalActivation> found) {
        String name = node.operator().name();
        for (FinalActivation activation : values()) if (activation.operators.contains(name)) return activation;
        if (node.tensors().isEmpty()) return null;
        FinalActivation first = found.get(node.tensors().get(0));
        if (JOINING.contains(name))
            return node.tensors().stream().allMatch(part -> found.get(part) == first) ? first : null;
        return MOVING.contains(name) || MOVING_KINDS.contains(node.operator().kind()) ? first : null;
    }

    /** Whether it gives probabilities. Their logarithms serve as logits of classes. */
    public boolean givesProbabilities() {
        return this == SIGMOID || this == SOFTMAX;
    }

    @Override
    public String toString() {
        return words;
    }
}
