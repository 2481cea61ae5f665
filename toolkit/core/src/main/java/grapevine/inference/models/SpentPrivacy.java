package grapevine.inference.models;

import static grapevine.base.Records.require;

import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.core.text.NumberText;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The guarantee for the examples of the real site or the clients that made a model.
 *
 * @param epsilon a number as text, since JSON has no infinity
 * @param notCovered sentences on what the guarantee leaves out
 * @param allPeers whether epsilon is the largest of all clients
 */
@Persistent("model files")
public record SpentPrivacy(String epsilon, double delta, List<String> notCovered, @Added("false") boolean allPeers) {
    private static final MathContext UPWARDS = new MathContext(3, RoundingMode.CEILING);

    public SpentPrivacy {
        require(
                Double.parseDouble(epsilon) >= 0 && delta >= 0 && delta <= 1,
                "a model needs epsilon >= 0 and delta in [0, 1], got " + epsilon + " and " + delta);
        notCovered = List.copyOf(notCovered);
    }

    /** Epsilon as a number, which may be infinite. */
    public double value() {
        return Double.parseDouble(epsilon);
    }

    /** Epsilon, rounded up, and delta, followed by a line for each thing that they do not cover. */
    @Override
    public String toString() {
        String rounded = Double.isInfinite(value()) ? "infinity" : NumberText.plain(value(), UPWARDS);
        return "epsilon " + rounded + " at delta " + delta + " for the examples of "
                + (allPeers ? "every client" : "its own site")
                + notCovered.stream()
                        .map(sentence -> "\n" + SampleContents.printable(sentence))
                        .collect(Collectors.joining());
    }
}
