package grapevine.teaching;

import static grapevine.teaching.Trial.N;

import grapevine.attacks.ALittleIsEnough;
import grapevine.attacks.GaussianNoise;
import grapevine.attacks.SignFlip;
import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Records;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Choco;
import grapevine.channel.Clocks;
import grapevine.channel.ExponentialTime;
import grapevine.channel.Qsgd;
import grapevine.channel.Quantized;
import grapevine.channel.RandomK;
import grapevine.channel.Timing;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.Engines;
import grapevine.core.Task;
import grapevine.data.Points2d;
import grapevine.graph.RandomEdges;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Setup;
import grapevine.schedules.CosineDecay;
import grapevine.simulation.Attackers;
import grapevine.simulation.Observation;
import grapevine.simulation.Simulation;
import grapevine.simulation.Training;
import grapevine.tasks.Classification;
import grapevine.tasks.Models;
import grapevine.tasks.NormalisedMlp;
import grapevine.training.ClassWeights;
import grapevine.training.LocalEpochs;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The options of a small experiment, under which a law is tried.
 *
 * @param calls that choose the options, without the graph
 * @param data whether the clients classify points instead of minimising quadratics
 * @param batchNorm whether their network has batch normalisation
 */
record Scenario(Setup setup, String calls, boolean data, boolean batchNorm) {
    private static final int EXAMPLES = 200, CLASSES = 4, HIDDEN = 8;

    /** The scenarios of a graph that suits the algorithm, and those of a server. Each list begins with the plain one. */
    static List<List<Scenario>> of(Trial trial) {
        Topology graph =
                switch (trial.network()) {
                    case RING, SERVER -> Topology.ring(N);
                    case CHAIN, COMPLETE -> trial.network().of(N).topology();
                };
        return Stream.of(graph, Topology.federated(N, N))
                .map(topology -> new Scenario(Setup.on(topology), "", trial.data(), false).variants())
                .toList();
    }

    private List<Scenario> variants() {
        Channel perfect = new Channel(), lossy = perfect.drop(0.4), sparse = perfect.compress(new TopK(0.4));
        Availability churn = new Availability().churn(0.3);
        Timing timed = new Timing().compute(new ExponentialTime(1)).link(new ExponentialTime(0.5));
        Attackers flipping = new Attackers(1, new SignFlip());
        Scenario dropped = with(Setup::channel).to(lossy), learning = new Scenario(setup, calls, true, false);
        Scenario normalised = new Scenario(setup, calls, true, true);
        List<Scenario> all = new ArrayList<>(List.of(this, dropped));
        all.addAll(each(Training::localSteps, 3));
        all.addAll(each(Training::schedule, new CosineDecay(10)));
        all.addAll(each(Setup::availability, churn, new Availability().crash(1, 0)));
        for (var compression : List.of(
                new Quantized(4),
                new Qsgd(8),
                new RandomK(0.6),
                new TopK(0.4).feedback(false),
                new Choco(new Quantized(4), 0.5))) all.add(with(Setup::channel).to(perfect.compress(compression)));
        all.addAll(each(Setup::channel, sparse, sparse.drop(0.4)));
        all.add(with(Setup::channel).to(sparse).with(Setup::availability).to(churn));
        all.addAll(each(
                Setup::attack,
                flipping,
                new Attackers(1, new GaussianNoise()),
                new Attackers(1, new SignFlip().onUpdates())));
        all.addAll(dropped.each(Setup::attack, new Attackers(2, new ALittleIsEnough())));
        all.addAll(with(Setup::attack)
                .to(flipping)
                .each(Setup::consensus, new CoordinateMedian(), new CentredClipping(0.5)));
        all.addAll(with(Setup::timing).to(timed).each(Setup::channel, perfect, sparse.bandwidth(100)));
        all.addAll(learning.each(Training::trainWith, List.of(new Momentum(0.5)), List.of(new LocalEpochs(1))));
        all.addAll(learning.with(Setup::channel)
                .to(lossy)
                .each(Training::trainWith, List.of(new ClassWeights()), List.of(new LocalLayers(1))));
        all.addAll(normalised.each(Setup::channel, perfect, lossy));
        all.addAll(learning.each(Training::differentStarts, true));
        if (setup.served()) {
            Scenario sampled = with(Setup::topology).to(Topology.federated(N, 3));
            all.addAll(sampled.each(Setup::channel, perfect, lossy, sparse, perfect.compressAnswers(new TopK(0.4))));
            all.addAll(each(
                    Setup::channel, perfect.compressAnswers(new Quantized(4)), sparse.compressAnswers(new TopK(0.4))));
            Scenario personal = learning.with(Training::trainWith).to(List.of(new LocalLayers(1)));
            all.addAll(personal.each(Setup::channel, sparse, perfect.compressAnswers(new TopK(0.4))));
            all.add(personal.with(Setup::attack).to(flipping));
            all.add(learning.with(Setup::topology)
                    .to(Topology.federated(N, 1))
                    .with(Training::differentStarts)
                    .to(true)
                    .with(Setup::channel)
                    .to(perfect.drop(0.8)));
            all.addAll(each(Setup::timing, timed.deadline(1.5), timed.waitFor(3), timed.buffer(2)));
            all.add(normalised.with(Setup::topology).to(sampled.setup.topology()));
        } else {
            Availability split = new Availability().split(0, 100, 0, 1, 2, 3);
            all.addAll(each(
                    Setup::channel,
                    perfect.staleness(2),
                    perfect.delay(2),
                    perfect.reorder(0.4),
                    perfect.duplicate(0.4),
                    perfect.flipBits(0.2).checksums(true),
                    sparse.staleness(1)));
            all.addAll(with(Setup::graphs).to(new RandomEdges(0.5)).each(Setup::channel, perfect, sparse));
            all.addAll(List.of(
                    with(Setup::availability).to(split),
                    normalised.with(Setup::availability).to(split)));
            all.addAll(with(Setup::timing)
                    .to(new Timing().clocks(Clocks.clients(1)))
                    .each(Setup::channel, perfect, sparse));
            all.addAll(with(Setup::timing)
                    .to(timed.clocks(Clocks.clients(1)))
                    .each(Setup::channel, lossy, sparse.bandwidth(100)));
            all.addAll(each(Setup::timing, new Timing().clocks(Clocks.edges(1).computing(1))));
        }
        return all;
    }

    private <G extends Record, T> Change<Scenario, T> with(Component<G, T> setting) {
        String option = Component.name(setting);
        return value -> new Scenario(setup.with(option, value), calls + call(option, value), data, batchNorm);
    }

    private String call(String option, Object value) {
        if (value instanceof Topology) return "";
        if (value instanceof Boolean) return "." + option + "()";
        if (value instanceof Attackers some) return ".attack(" + some.clients() + ", " + Text.of(some.attack()) + ")";
        if (!List.of("channel", "availability", "timing").contains(option))
            return "." + option + "(" + Text.of(value instanceof List<?> one ? one.get(0) : value) + ")";
        String changes = Text.changes((Record) Records.components(setup).get(option), (Record) value),
                x = option.substring(0, 1);
        return "".equals(changes)
                ? ""
                : "." + option + "(" + (changes == null ? Text.of(value) : x + " -> " + x + changes) + ")";
    }

    /** Whether it has no options, and the network of a trial. */
    boolean isPlain(Trial trial) {
        return calls.isEmpty()
                && !batchNorm
                && setup.topology().participants() == (trial.network() == Trial.Network.SERVER ? N : 0);
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    private <G extends Record, T> List<Scenario> each(Component<G, T> setting, T... values) {
        return Stream.of(values).map(with(setting)::to).toList();
    }

    /** More for pairwise exchanges, since a round is then a single one. */
    int rounds() {
        return setup.timing().clocks() == null ? 5 : 15;
    }

    /** Points in the plane for a small MLP. Each seed chooses a client's examples, and later clients get more. */
    Task classification(double[][] seeds) {
        List<int[]> shares = IntStream.range(0, N)
                .mapToObj(i -> new SplittableRandom(Arrays.hashCode(seeds[i]))
                        .ints(0, EXAMPLES)
                        .distinct()
                        .limit(16 + 3 * i)
                        .toArray())
                .toList();
        Classification task = new Classification(
                new Points2d("blobs", CLASSES, 0.45, EXAMPLES, 40, 0).load(),
                shares,
                batchNorm
                        ? new NormalisedMlp(CLASSES, HIDDEN, HIDDEN, NormalisedMlp.Norm.BATCH).get()
                        : Models.mlp(CLASSES, HIDDEN),
                Engines.standard(),
                0);
        task.prepareFurtherNetworks(IntStream.range(0, EXAMPLES).toArray(), false);
        return task;
    }

    /** A run before its first round. It leaves the task open. */
    Simulation<?> start(Algorithm<?> algorithm, Task task) {
        Setup whole = setup.with(Setup::learning)
                .to(new OwnTask(task))
                .with(Setup::algorithm)
                .to(algorithm)
                .with(Observation::evaluateEvery)
                .to(1000);
        return Lineage.NONE.start(whole.with(Training::batch).to(data ? DigitsTask.BATCH : 1), null, true);
    }

    /** The calls that choose the options. */
    @Override
    public String toString() {
        return setup.topology().name()
                + calls
                + (batchNorm ? ", with an MLP and batch normalisation" : data ? ", with an MLP" : "");
    }
}
