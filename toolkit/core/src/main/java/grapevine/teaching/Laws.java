package grapevine.teaching;

import grapevine.base.FailedChecks;
import grapevine.base.Records;
import grapevine.core.Algorithm;
import grapevine.core.ClientAlgorithm;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which laws an algorithm keeps. In a notebook, this prints a line for each, with a counterexample for those that it
 * breaks:
 *
 * <pre>{@code
 *   Laws.of(new Mine(0.1))
 * }</pre>
 *
 * <p>In an assignment, the last line of a graded cell gives the points, which nbgrader and {@code ./lab grade} read:
 *
 * <pre>{@code
 *   Laws.of(new Mine(0.1)).points(Map.of(Law.AGREEMENT, 2, Law.OPTIMUM, 1))
 * }</pre>
 *
 * <p>Unless a cell asks for {@link #points} or {@link #hold}, any broken law counts like a failed {@link Check}.
 */
public final class Laws {
    private final Map<Law, Optional<String>> broken = new EnumMap<>(Law.class);
    private final Map<Law, String> exempt = new EnumMap<>(Law.class);

    private final boolean onData;

    private Laws(Algorithm<?> algorithm) {
        onData = Trial.of(algorithm).data();
        for (Law law : Law.values()) {
            if (law != Law.STEPS && !kept(Law.STEPS)) exempt.put(law, "This cannot be tried, since a step fails.");
            else
                law.exemption(algorithm)
                        .ifPresentOrElse(why -> exempt.put(law, why), () -> broken.put(law, law.brokenBy(algorithm)));
        }
        String failures = failures(broken.keySet());
        if (!failures.isEmpty()) FailedChecks.add(this, "Not yet:\n" + failures);
    }

    /**
     * Tries all laws, which takes a second.
     *
     * <p>The laws are tried on a ring of eight clients. An algorithm whose {@code check} refuses the ring gets a
     * server, a chain or a complete graph, and one that calls {@code toServer} gets a server. It may exchange many
     * times in a round or only in some rounds, and its learning rate may be small.
     *
     * <p>An algorithm that needs examples or layers is tried on 40 synthetic digits for each client, with {@code
     * mlp(8)}, so it should take its sizes from the layout. A learning rate of nearly 0 then stands for gradients of 0,
     * and {@code OPTIMUM} asks only that the loss falls. Other algorithms compute in float64, where the weights {@code
     * 0.1f} and {@code 0.9f} do not quite sum to 1.
     *
     * <p>{@code CONSENSUS_STAYS}, {@code MEAN_STAYS}, {@code AGREEMENT} and {@code OPTIMUM} apply only if the algorithm
     * promises them. They are tried without the components {@code priorVariance}, {@code weightDecay} and a sampler's
     * {@code temperature}, which change the objective. {@code SCHEDULE} needs a component named {@code learningRate},
     * {@code lr}, {@code eta} or {@code stepSize}. {@code CLIENTS_ALIKE} cannot be tried if the clients draw random
     * numbers.
     */
    public static Laws of(Algorithm<?> algorithm) {
        return new Laws(required("of(algorithm)", algorithm));
    }

    /**
     * Tests that the state of a client or a server depends only on its own data and on the messages that it has received.
     *
     * <pre>{@code Laws.locality(new Mine(0.1))}</pre>
     *
     * <p>Eight clients run on a graph and with a server, under faults, compression, attacks, asynchrony and training
     * options. Each experiment is repeated with other data for one client. As long as no different message has reached a
     * party, its state, its memory and its test scores must stay the same, bit for bit. That takes some ten seconds.
     *
     * <p>The experiments have five rounds, or 15 pairwise exchanges, so a difference that begins
     * later is not found. With a server, the runs are compared only until the server has heard from
     * the changed client. If the law is broken without any option, the options of that network are
     * skipped.
     */
    public static Findings locality(Algorithm<?> algorithm) {
        Trial trial = Trial.of(required("locality(algorithm)", algorithm));
        return new Findings(
                "a party knows only its own data and what it has received",
                HiddenChange.scenarios(trial),
                scenario -> new HiddenChange(scenario, algorithm)
                        .broken()
                        .or(() -> scenario.isPlain(trial) ? Law.ONE_LINK.brokenBy(algorithm) : Optional.empty()));
    }

    /**
     * Tests that two algorithms are the same method, and lists the options under which they part.
     *
     * <pre>{@code Laws.same(new Mine(0.1), new FedAvg(0.1))}</pre>
     *
     * <p>Eight clients run both on a graph and with a server, under faults, compression, attacks, defences, deadlines,
     * asynchrony and training options. After each round, the models, the tested model, the metrics, the bytes, the
     * messages and the time must agree up to rounding. An option that only one of them refuses is listed too, but a
     * network that only one accepts is left out. That takes some ten seconds.
     */
    public static Findings same(Algorithm<?> one, Algorithm<?> other) {
        Trial first = Trial.of(required("same(one, other)", one)),
                second = Trial.of(required("same(one, other)", other));
        List<List<Scenario>> all = Scenario.of(new Trial(one, first.network(), first.data() || second.data())),
                common =
                        all.stream()
                                .filter(network -> !new Equivalence(network.get(0)).isRefusedByOnlyOne(one, other))
                                .toList();
        return new Findings(
                "the two algorithms are the same",
                common.isEmpty() ? all : common,
                scenario -> new Equivalence(scenario).broken(one, other));
    }

    private static Algorithm<?> required(String call, Algorithm<?> algorithm) {
        Records.require(algorithm != null, "Laws." + call + " needs an algorithm such as new GossipSgd(), got null");
        return algorithm;
    }

    /**
     * A student's algorithm for a contest, in which clients may learn only from their mini-batch gradients and their
     * messages: {@code experiment.algorithm(Laws.isolated(entry))}. It computes the same numbers as the entry. It is no
     * sandbox, since it does not read the code of libraries.
     *
     * <p>It looks at all methods of each class of the student's that the entry calls, and refuses:
     *
     * <ul>
     *   <li>the matrix form, and a {@code predict} of its own;
     *   <li>an array or a map from outside a phase, even if it is only read, an assignment to a notebook's variable,
     *       and an exception that leaves a phase and is caught;
     *   <li>{@code loss}, {@code sumOverExamples}, {@code classCounts}, {@code publicBatch}, {@code batch}, {@code
     *       with}, {@code without}, {@code network}, and a loss of its own;
     *   <li>experiments, data sets, files, sockets, threads, system properties and reflection.
     * </ul>
     *
     * @throws IllegalArgumentException here or during the run, if the algorithm is no {@link ClientAlgorithm}, if its
     *     clients share anything that can change, or if its code reads examples, files or other data sets
     */
    public static ClientAlgorithm isolated(Algorithm<?> algorithm) {
        if (algorithm instanceof ClientAlgorithm phased) return Isolated.of(phased);
        throw Isolated.refusal(
                "to be written client by client",
                algorithm == null ? "null" : "the matrix form",
                "implement ClientAlgorithm");
    }

    /** Whether the algorithm promises this law and keeps it. */
    public boolean hold(Law law) {
        FailedChecks.remove(this);
        return kept(law);
    }

    private boolean kept(Law law) {
        return broken.getOrDefault(law, Optional.of("")).isEmpty();
    }

    /**
     * Prints the laws that count, and returns the sum of the points for those that hold.
     *
     * <p>A law that the algorithm does not promise is not tested, and earns nothing.
     */
    public double points(Map<Law, ? extends Number> points) {
        points.keySet().stream().sorted().map(this::line).forEach(System.out::println);
        FailedChecks.remove(this);
        String failures = failures(points.keySet());
        if (!failures.isEmpty()) FailedChecks.addScored(new Object(), failures); // each call counts by itself
        return points.entrySet().stream()
                .filter(law -> kept(law.getKey()))
                .mapToDouble(law -> law.getValue().doubleValue())
                .sum();
    }

    private String failures(Set<Law> laws) {
        return laws.stream().filter(law -> !kept(law)).map(this::line).collect(Collectors.joining("\n"));
    }

    private String line(Law law) {
        if (exempt.containsKey(law)) return "-    " + law + "\n        " + exempt.get(law);
        return broken.get(law)
                .map(why ->
                        onData && law == Law.STEPS ? "It was tried on ten classes of digits, with mlp(8). " + why : why)
                .map(why -> "no   " + law + indented(why))
                .orElse("yes  " + law
                        + (onData && law == Law.OPTIMUM
                                ? "\n        The algorithm needs data, so this only says that it lowers the loss on digits."
                                : ""));
    }

    static String indented(String text) {
        return text.replaceAll("(.{1,90})( +|$)", "\n        $1");
    }

    /** One line per law. */
    @Override
    public String toString() {
        FailedChecks.markShown(this);
        return Arrays.stream(Law.values()).map(this::line).collect(Collectors.joining("\n"));
    }
}
