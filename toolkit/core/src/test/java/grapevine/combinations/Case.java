package grapevine.combinations;

import grapevine.Experiment;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.graph.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An experiment, in parts that can be left out one by one. */
record Case(Topology graph, Problem problem, Algorithm<?> algorithm, List<Option> options, long seed) {

    Experiment experiment() {
        return experiment(graph, i -> i);
    }

    /** The same experiment, in which client i has another number. */
    Experiment renumbered(IntUnaryOperator number) {
        if (served()) return experiment(graph, number);
        List<List<Integer>> neighbors = new ArrayList<>(graph.neighbors());
        for (int i = 0; i < graph.clients(); i++)
            neighbors.set(
                    number.applyAsInt(i),
                    graph.neighbors(i).stream().map(number::applyAsInt).sorted().toList());
        return experiment(new Topology("renumbered", neighbors), number);
    }

    private Experiment experiment(Topology on, IntUnaryOperator number) {
        Experiment e = problem.applyTo(Experiment.on(on), algorithm, number).algorithm(algorithm);
        for (Option option : options) e = option.applyTo(e, number);
        return e.seed(seed).evaluateEvery(1_000_000);
    }

    boolean served() {
        return graph.participants() > 0;
    }

    /** The value of an option; null if it is not chosen. */
    Object value(String name) {
        return options.stream()
                .filter(option -> option.name().equals(name))
                .map(Option::value)
                .findFirst()
                .orElse(null);
    }

    boolean has(String name) {
        return value(name) != null;
    }

    /** Enough rounds for every fault to happen. */
    int rounds() {
        return has("asynchronous") ? 24 : 8;
    }

    Case with(Option option) {
        return Records.with(
                this,
                "options",
                Stream.concat(options.stream(), Stream.of(option)).toList());
    }

    Case without(Predicate<Option> unwanted) {
        return Records.with(
                this, "options", options.stream().filter(unwanted.negate()).toList());
    }

    /** Simplifies the case for as long as it fails. */
    Case shortest(Predicate<Case> fails) {
        Stream<Case> smaller = Stream.of(Problem.PARABOLAS, Problem.NETWORK)
                .filter(other -> other.compareTo(problem) < 0
                        && other.hasData() == problem.hasData()
                        && problem != Problem.BOWLS)
                .map(other -> Records.with(this, "problem", other));
        return Stream.concat(smaller, options.stream().map(option -> without(option::equals)))
                .filter(fails)
                .findFirst()
                .map(simpler -> simpler.shortest(fails))
                .orElse(this);
    }

    /** Code to paste into a notebook or, with its thousands of numbers left out, into a test of this package. */
    String code() {
        String code = experiment().toString();
        return problem == Problem.WIDE_PARABOLAS
                ? code.replaceFirst("Quadratic\\.of\\([^)]*\\)", "Problem.WIDE_PARABOLAS.task(i -> i)")
                : code;
    }
}
