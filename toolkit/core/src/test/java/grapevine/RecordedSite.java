package grapevine;

import ai.djl.ndarray.NDList;
import grapevine.core.Task;
import grapevine.data.Source;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.peers.PeerSetups;
import grapevine.privacy.DpSgd;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.state.RealPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The first of two real sites, which records its first round instead of sending it. */
final class RecordedSite implements RealPeer {
    static final int PLANNED = 50;
    static final double CLIP = 0.05;
    static final List<Integer> SIZES = List.of(PLANNED, PLANNED);

    final List<Double> rates = new ArrayList<>();
    float[] message, model;

    RecordedSite(PeerSetup site) {
        try (PeerSimulation peer = PeerSimulation.of(site.plan(), site.start(), this)) {
            peer.simulation().run(1, round -> {});
            peer.simulation().history(); // measures
            model = peer.simulation().model(0);
        }
    }

    /** Its first message is the start minus the clipped sum of all examples, divided by {@link #PLANNED}. */
    static Experiment study(Source sample) {
        return Experiment.complete(2)
                .data(sample)
                .model("mlp(8)")
                .batch(1000)
                .gossipSgd(1)
                .trainWith(new DpSgd(CLIP, 0));
    }

    /** The experiment as a site reads it from a plan. */
    static PeerSetup planOf(Experiment experiment, Path folder) {
        return planOf(experiment, folder, true);
    }

    /** As release 0.4.0 saved it, with the categories in the order of the sample. */
    static PeerSetup earlierPlanOf(Experiment experiment, Path folder) {
        return planOf(experiment, folder, false);
    }

    private static PeerSetup planOf(Experiment experiment, Path folder, boolean sorted) {
        PeerSetup author = PeerSetups.ofSample(experiment, 1);
        try (PeerSimulation start = PeerSimulation.of(author.plan(), author.start(), null)) {
            Task task = start.simulation().task();
            float[] row = start.simulation().model(0);
            Path weights = (sorted ? author.startModel(task, row) : author.model(task, row, OptionalInt.of(0)))
                    .map(made -> made.save(folder.resolve("start.safetensors")))
                    .orElse(null);
            PeerSetup.Portable sent = author.portable();
            return PeerSetups.read(sent.settings(), sent.code(), weights, 2);
        }
    }

    /** How far the sums of two sites of a {@link #study} lie apart, in clipping norms. */
    double distance(RecordedSite other) {
        double squares = IntStream.range(0, message.length)
                .mapToDouble(k -> Math.pow(message[k] - other.message[k], 2))
                .sum();
        return Math.sqrt(squares) * PLANNED / CLIP;
    }

    static List<String> patients(int rows, long seed) {
        Random random = new Random(seed);
        return table(
                "age,dose,ward,outcome",
                rows,
                k -> String.format(
                        Locale.ROOT,
                        "%d,%.2f,%s,%s",
                        20 + random.nextInt(60),
                        5 * random.nextDouble(),
                        random.nextBoolean() ? "east" : "west",
                        random.nextBoolean() ? "ill" : "well"));
    }

    static List<String> table(String header, int rows, IntFunction<String> row) {
        return with(IntStream.range(0, rows).mapToObj(row).toList(), 0, header);
    }

    static List<String> with(List<String> lines, int at, String line) {
        List<String> more = new ArrayList<>(lines);
        more.add(at, line);
        return more;
    }

    static List<String> without(List<String> lines, int at) {
        List<String> fewer = new ArrayList<>(lines);
        fewer.remove(at);
        return fewer;
    }

    /** Each file gets a folder of its own, so that no earlier reading is remembered. */
    static Path write(Path folder, List<String> lines) {
        try {
            return Files.write(Files.createTempDirectory(folder, "site").resolve("north.csv"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int client() {
        return 0;
    }

    /** The neighbour sends zeros. */
    @Override
    public Map<Integer, NDList> exchange(
            int round, int call, NDList own, List<Integer> receivers, List<Integer> senders) {
        message = own.head().toFloatArray();
        return Map.of(1, new NDList(own.head().zerosLike()));
    }

    @Override
    public Optional<RandomGenerator> nextPrivateGradient(double samplingRate) {
        rates.add(samplingRate);
        return Optional.empty();
    }
}
