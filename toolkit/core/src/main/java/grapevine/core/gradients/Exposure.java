package grapevine.core.gradients;

import grapevine.base.Change;
import grapevine.base.stored.Persistent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far one row of the data reaches, which the accountant has to count.
 *
 * @param examples the most training examples of a client that adding or removing a row adds or removes
 * @param replaces whether it may also take as many others out or in
 * @param clients the most clients whose examples it changes
 * @param estimates the noise multiplier of each Gaussian mechanism that the preparation has cost
 * @param delta the probability that one of these has given away a category of a single row
 * @param causes each step that lets the data reach the models without noise, with its remedy
 */
@Persistent("job files")
public record Exposure(
        int examples, boolean replaces, int clients, List<Double> estimates, double delta, List<String> causes) {
    /** A row is one example of one client. */
    public static final Exposure ONE_EXAMPLE = new Exposure(1, false, 1, List.of(), 0, List.of());

    /** The number of examples that are added or removed at a client. */
    public int changed() {
        return replaces ? 2 * examples : examples;
    }

    /** A copy in which each of its examples has become so many. */
    public Exposure times(int each, boolean replacing) {
        return new Exposure(examples * each, replaces || replacing, clients, estimates, delta, causes);
    }

    /** A copy with one more estimate. */
    public Exposure estimated(double noise, double failure) {
        return new Exposure(examples, replaces, clients, plus(estimates, noise), delta + failure, causes);
    }

    /** A copy without a finite epsilon. */
    public Exposure unbounded(String cause) {
        return Change.of(this, Exposure::causes).to(plus(causes, cause));
    }

    /** A sentence on why epsilon is infinite, if this is the reason. */
    public Optional<String> why() {
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of("Epsilon is infinite, since " + String.join("; and ", causes) + ".");
    }

    private static <T> List<T> plus(List<T> some, T one) {
        return Stream.concat(some.stream(), Stream.of(one)).toList();
    }
}
