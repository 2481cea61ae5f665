package grapevine.lab.sweeps;

import grapevine.charts.tidy.Factor;
import grapevine.charts.tidy.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Factors that cross, and the change that each of their values makes to an experiment.
 *
 * @param factors in the order in which they apply: as they were first named, but the setting before the algorithm
 * @param changes by the key of their factor
 */
public record Design<E>(List<Factor> factors, Map<String, List<UnaryOperator<E>>> changes) {
    /** Factors that change nothing, for experiments that are known already. */
    public static <E> Design<E> of(List<Factor> factors) {
        return new Design<>(factors, Map.of());
    }

    public Optional<Factor> factor(String key) {
        return factors.stream().filter(factor -> factor.key().equals(key)).findFirst();
    }

    /** The names of a factor's values; none if there is no such factor. */
    public List<String> names(String key) {
        return factor(key).map(Factor::names).orElse(List.of());
    }

    /** With further values of a factor, which may be new. */
    public Design<E> plus(String key, List<Level> levels, List<UnaryOperator<E>> more) {
        List<Factor> all = new ArrayList<>(factors);
        int place = place(key);
        List<Level> before = factor(key).isPresent() ? all.remove(place).levels() : List.of();
        all.add(
                place,
                new Factor(
                        key,
                        key,
                        Stream.concat(before.stream(), levels.stream()).toList()));
        Map<String, List<UnaryOperator<E>>> next = new HashMap<>(changes);
        next.merge(key, more, (old, added) -> Stream.concat(old.stream(), added.stream())
                .toList());
        return new Design<>(all, next);
    }

    private int place(String key) {
        return factor(key)
                .or(() -> key.equals(Factor.SETTING) ? factor(Factor.ALGORITHM) : Optional.empty())
                .map(factors::indexOf)
                .orElse(factors.size());
    }

    /** With other names for a factor or its values. */
    public Design<E> with(Factor renamed) {
        return new Design<>(
                factors.stream()
                        .map(factor -> factor.key().equals(renamed.key()) ? renamed : factor)
                        .toList(),
                changes);
    }

    /** With only some values of a factor, each a number, a name or a label, in this order. */
    public Design<E> where(String name, List<?> values) {
        Factor factor = Pivot.factor("where(factor, values)", name, factors);
        List<Level> kept = Pivot.levels(factor, values);
        Map<String, List<UnaryOperator<E>>> next = new HashMap<>(changes);
        next.put(
                factor.key(),
                kept.stream()
                        .map(level ->
                                changes.get(factor.key()).get(factor.levels().indexOf(level)))
                        .toList());
        return new Design<>(factors, next).with(new Factor(factor.key(), factor.name(), kept));
    }

    /** The number of combinations. */
    public double size() {
        return factors.stream().mapToDouble(factor -> factor.levels().size()).reduce(1, (a, b) -> a * b);
    }

    /** How far apart two combinations are that differ by one value of a factor. The last factor changes fastest. */
    private int stride(int factor) {
        return (int) of(factors.subList(factor + 1, factors.size())).size();
    }

    private int index(int combination, int factor) {
        return combination / stride(factor) % factors.get(factor).levels().size();
    }

    /** The values of a combination, by the keys of their factors. */
    public Map<String, Level> levels(int combination) {
        Map<String, Level> levels = new LinkedHashMap<>();
        for (int k = 0; k < factors.size(); k++)
            levels.put(factors.get(k).key(), factors.get(k).levels().get(index(combination, k)));
        return levels;
    }

    public E apply(E base, int combination) {
        E made = base;
        for (int k = 0; k < factors.size(); k++)
            made = changes.get(factors.get(k).key()).get(index(combination, k)).apply(made);
        return made;
    }

    /** What the change of a factor gets in the first combination. */
    public E before(E base, String key) {
        return new Design<>(factors.subList(0, place(key)), changes).apply(base, 0);
    }

    /** The factors with several values that never change an outcome, given that of each combination. */
    List<Factor> withoutEffect(IntFunction<?> outcome) {
        return IntStream.range(0, factors.size())
                .filter(k -> factors.get(k).levels().size() > 1)
                .filter(k -> IntStream.range(0, (int) size())
                        .allMatch(c -> index(c, k) == 0 || outcome.apply(c).equals(outcome.apply(c - stride(k)))))
                .mapToObj(factors::get)
                .toList();
    }

    /** The first two values of a factor that make different experiments, but always have the same outcome. */
    Optional<List<Level>> merged(Factor factor, E base, IntFunction<?> outcome) {
        int k = factors.indexOf(factor), values = factor.levels().size();
        Design<E> upTo = new Design<>(factors.subList(0, k + 1), changes);
        int[] firstCells =
                IntStream.range(0, (int) size()).filter(c -> index(c, k) == 0).toArray();
        Map<List<?>, Integer> first = new HashMap<>();
        for (int value = 0; value < values; value++) {
            int offset = value * stride(k);
            Integer same = first.putIfAbsent(
                    IntStream.of(firstCells)
                            .mapToObj(c -> outcome.apply(c + offset))
                            .toList(),
                    value);
            if (same != null && !upTo.apply(base, same).equals(upTo.apply(base, value)))
                return Optional.of(
                        List.of(factor.levels().get(same), factor.levels().get(value)));
        }
        return Optional.empty();
    }
}
