package grapevine.lab.playground;

import grapevine.algorithms.EuclideanAdam;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.PushSum;
import grapevine.attacks.ALittleIsEnough;
import grapevine.attacks.GaussianNoise;
import grapevine.attacks.LabelFlip;
import grapevine.attacks.SignFlip;
import grapevine.base.Change;
import grapevine.base.Records;
import grapevine.channel.Availability;
import grapevine.charts.figure.GraphLayout;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.GeometricMedian;
import grapevine.consensus.Krum;
import grapevine.consensus.TrimmedMean;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Consensus;
import grapevine.core.ScheduledAttack;
import grapevine.data.Dirichlet;
import grapevine.data.Iid;
import grapevine.data.Partition;
import grapevine.data.Shards;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Attackers;
import grapevine.tasks.Agreement;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a playground lets one change. Each control offers the experiment's own value beside some usual ones, and reads
 * its position from the run's settings, so it cannot show something that does not hold.
 */
final class PlayControls {
    static final String PARTITION = "network partition";

    private static final String RATE = "learningRate", NONE = "none";
    private static final Set<String> PLAINEST = Set.of(NONE, "0", "complete", "GossipSgd");
    private static final int FOR_GOOD = 1_000_000_000; // the round at which a network partition would end
    private static final int MOST_ATTACKERS = 8; // positions of the slider
    private static final int MOST_TOLERATED = 4; // attackers for which the menu has a trimmed mean and Krum

    /**
     * One position of a control.
     *
     * @param change gets the settings and the present round or virtual time
     */
    record Option(String label, Predicate<Setup> holds, BiFunction<Setup, Integer, Setup> change) {}

    /** What a change does to the run. */
    enum Effect {
        FORKS,
        RESTARTS
    }

    /** A menu, or a slider if its options are ordered, in a row of the playground. */
    record Control(String name, int row, boolean ordered, Effect effect, List<Option> options) {
        /** The option that holds; -1 if none does, as for the learning rate of an algorithm without one. */
        int index(Setup setup) {
            return IntStream.range(0, options.size())
                    .filter(index -> options.get(index).holds().test(setup))
                    .findFirst()
                    .orElse(-1);
        }

        String label(Setup setup) {
            return index(setup) < 0 ? "" : options.get(index(setup)).label();
        }

        /** The option that goes with the most others, if the control has such a one. */
        Optional<Option> plainest() {
            return options.stream()
                    .filter(option -> PLAINEST.contains(option.label()))
                    .findFirst();
        }

        List<String> labels() {
            return options.stream().map(Option::label).toList();
        }
    }

    private final Setup own;
    private final int n;

    private PlayControls(Setup own) {
        this.own = own;
        n = own.topology().clients();
    }

    /** The controls that make sense for an experiment. */
    static List<Control> of(Setup own) {
        PlayControls all = new PlayControls(own);
        List<Control> controls = new ArrayList<>();
        boolean network = !own.centralized() && all.n > 1;
        boolean learns = !(own.learning() instanceof OwnTask task && task.task() instanceof Agreement);
        if (network) controls.add(all.graph());
        if (learns) controls.add(all.learningRate());
        if (network)
            controls.addAll(List.of(all.drop(), all.partition(), all.attack(), all.attackers(), all.defence()));
        controls.add(all.algorithm(learns));
        if (network && own.learning() instanceof FromData from) controls.add(all.labelSkew(from));
        return controls;
    }

    private Control graph() {
        List<Topology> graphs = new ArrayList<>(List.of(own.topology(), Topology.star(n)));
        if (n >= 3) graphs.addAll(List.of(Topology.ring(n), Topology.directedRing(n)));
        if (n >= 5) graphs.addAll(List.of(Topology.twoHopRing(n), Topology.tree(n, 2), Topology.exponential(n)));
        int rows = IntStream.rangeClosed(1, (int) Math.sqrt(n))
                .filter(side -> n % side == 0)
                .max()
                .orElse(1);
        if (rows >= 3) graphs.add(Topology.torus(rows, n / rows));
        if (n <= GraphLayout.FEW) graphs.add(Topology.complete(n));
        Function<Topology, String> label =
                graph -> graph.name().replaceFirst("\\(.*", "").replaceFirst("^(of|directed|read.*)$", "own graph");
        return menu("graph", 1, options(graphs.stream(), label, Setup::topology, "topology"));
    }

    private Control learningRate() {
        Stream<Double> usual = Stream.of(0.0001, 0.0003, 0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1.0, 3.0, 10.0);
        Stream<Double> defaults = algorithms(true).flatMap(algorithm -> rate(algorithm).stream());
        return slider(
                "learning rate",
                1,
                Stream.concat(usual, defaults),
                setup -> rate(setup.algorithm()).orElse(null),
                (setup, rate) -> setup.hyperparameter(RATE, rate));
    }

    private static Optional<Double> rate(Algorithm<?> algorithm) {
        return Records.components((Record) algorithm).get(RATE) instanceof Double rate
                ? Optional.of(rate)
                : Optional.empty();
    }

    private Control drop() {
        return slider(
                "dropped messages",
                1,
                Stream.of(own.channel().drop(), 0.0, 0.1, 0.2, 0.3, 0.5, 0.7, 0.9),
                setup -> setup.channel().drop(),
                (setup, q) -> setup.with(Setup::channel).to(setup.channel().drop(q)));
    }

    private Control partition() {
        List<Option> options = new ArrayList<>(List.of(new Option(
                own.availability().split().isEmpty() ? NONE : "as planned",
                setup -> setup.availability().equals(own.availability()),
                (setup, now) -> setup.with(Setup::availability).to(own.availability()))));
        options.add(partition("one client", 1));
        if (n >= 4) options.add(partition("two halves", n / 2));
        return menu(PARTITION, 1, options);
    }

    private Option partition(String label, int clients) {
        int planned = own.availability().split().size();
        return new Option(
                label,
                setup -> setup.availability().split().stream()
                        .skip(planned)
                        .anyMatch(split -> split.clients().size() == clients),
                (setup, now) -> {
                    Availability parted = own.availability()
                            .split(now, FOR_GOOD, IntStream.range(0, clients).toArray());
                    return setup.with(Setup::availability).to(parted);
                });
    }

    private Control attack() {
        Stream<Attack> attacks = Stream.of(
                null,
                own.attack() == null ? null : own.attack().attack(),
                new GaussianNoise(),
                new SignFlip(),
                new ALittleIsEnough(),
                own.learning() instanceof FromData ? new LabelFlip() : null);
        int usual = own.attack() == null ? 1 : own.attack().clients();
        return menu(
                "attack",
                2,
                options(
                        attacks,
                        PlayControls::name,
                        setup -> setup.attack() == null ? null : setup.attack().attack(),
                        (setup, attack) -> setup.with(Setup::attack)
                                .to(
                                        attack == null
                                                ? null
                                                : counted(attackers(setup).orElse(usual), attack))));
    }

    private static Optional<Integer> attackers(Setup setup) {
        return Optional.ofNullable(setup.attack()).map(Attackers::clients);
    }

    private Control attackers() {
        int most = Math.min(n - 1, n / 2 + 1);
        Stream<Integer> spread = IntStream.rangeClosed(1, MOST_ATTACKERS)
                .mapToObj(k -> Math.max(1, (int) ((long) k * most / MOST_ATTACKERS)));
        return slider(
                "attackers",
                2,
                Stream.concat(spread, Stream.of(1, attackers(own).orElse(1))).map(Integer::doubleValue),
                setup -> attackers(setup).map(Integer::doubleValue).orElse(null),
                (setup, count) -> setup.with(Setup::attack)
                        .to(counted(count.intValue(), setup.attack().attack())));
    }

    private Control defence() {
        List<Consensus> operators = new ArrayList<>(Arrays.asList(null, own.consensus(), new CoordinateMedian()));
        for (int f = 1; f == 1 || (f <= MOST_TOLERATED && 2 * f < n); f++) operators.add(new TrimmedMean(f));
        operators.addAll(List.of(new GeometricMedian(), new CentredClipping()));
        for (int f = 1; f == 1 || (f <= MOST_TOLERATED && 2 * f + 2 < n); f++) operators.add(new Krum(f));
        return menu("defence", 2, options(operators.stream(), PlayControls::name, Setup::consensus, "consensus"));
    }

    private Stream<Algorithm<?>> algorithms(boolean learns) {
        Stream<Algorithm<?>> usual = learns
                ? Stream.of(
                        new GossipSgd(),
                        new EuclideanAdam(),
                        new KlAdam(),
                        new GradientTracking(),
                        new PushSum(),
                        new LocalOnly())
                : Stream.of(new GossipSgd(), new PushSum());
        return Stream.concat(
                Stream.of(own.algorithm()),
                usual.filter(other -> other.getClass() != own.algorithm().getClass()));
    }

    private Control algorithm(boolean learns) {
        List<Option> options = algorithms(learns)
                .map(algorithm -> new Option(
                        Text.name(algorithm.getClass()),
                        setup -> setup.algorithm().getClass() == algorithm.getClass(),
                        (setup, now) -> setup.with(Setup::algorithm).to(algorithm)))
                .toList();
        return new Control("algorithm", 0, false, Effect.RESTARTS, distinct(options));
    }

    private Control labelSkew(FromData from) {
        Stream<Partition> splits = Stream.of(
                from.partition(), new Iid(), new Dirichlet(1), new Dirichlet(0.3), new Dirichlet(0.1), new Shards(1));
        List<Option> options = options(
                splits,
                split -> split instanceof Iid ? NONE : name(split),
                setup -> ((FromData) setup.learning()).partition(),
                "partition");
        return new Control("label skew", 2, false, Effect.RESTARTS, distinct(options));
    }

    private static Control menu(String name, int row, List<Option> options) {
        return new Control(name, row, false, Effect.FORKS, distinct(options));
    }

    private static Control slider(
            String name,
            int row,
            Stream<Double> values,
            Function<Setup, Double> read,
            BiFunction<Setup, Double, Setup> write) {
        Function<Double, String> label =
                value -> BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        return new Control(name, row, true, Effect.FORKS, options(values.sorted(), label, read, write));
    }

    private static <T> List<Option> options(
            Stream<T> values, Function<T, String> label, Function<Setup, T> read, String axis) {
        return options(values, label, read, (setup, value) -> setup.with(axis, value));
    }

    private static <T> List<Option> options(
            Stream<T> values, Function<T, String> label, Function<Setup, T> read, BiFunction<Setup, T, Setup> write) {
        return values.distinct()
                .map(value -> new Option(
                        label.apply(value),
                        setup -> Objects.equals(read.apply(setup), value),
                        (setup, now) -> write.apply(setup, value)))
                .toList();
    }

    /** A menu needs labels that differ. The experiment's own value comes first, and gives way. */
    private static List<Option> distinct(List<Option> options) {
        List<String> labels = options.stream().map(Option::label).toList();
        return IntStream.range(0, options.size())
                .mapToObj(k -> labels.lastIndexOf(labels.get(k)) == k
                        ? options.get(k)
                        : Change.of(options.get(k), Option::label).to("own " + labels.get(k)))
                .toList();
    }

    /** Such as {@code SignFlip} or {@code TrimmedMean(2)}, as in code. */
    private static String name(Object value) {
        if (value == null) return NONE;
        if (value instanceof TrimmedMean mean) return "TrimmedMean(" + mean.trimmed() + ")"; // also the default
        if (value instanceof Krum krum && krum.kept() == 1) return "Krum(" + krum.attackers() + ")";
        String text = Text.of(value).replaceFirst("^new ", "").replaceFirst("\\(\\)$", "");
        return text.length() <= 30 ? text : Text.name(value.getClass());
    }

    /** An attack that names its clients keeps their number. */
    private static Attackers counted(int clients, Attack attack) {
        int named = ScheduledAttack.of(attack).clients().size();
        return new Attackers(named > 0 ? named : clients, attack);
    }
}
