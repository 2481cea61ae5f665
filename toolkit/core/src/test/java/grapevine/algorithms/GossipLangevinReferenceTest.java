package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.channel.Timing;
import grapevine.core.Task;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.fixtures.WrappedTask;
import grapevine.graph.Topology;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Gossip Langevin beside the NumPy script {@code src/test/python/reference.py}, which is given who meets and the noise, and
 * computes all else on its own.
 */
class GossipLangevinReferenceTest {
    private static final double[][] CURVATURE = {{1, 0.5, 2}, {0.3, 1.5, 1}, {2, 1, 0.1}, {0.7, 0.2, 1.2}};
    private static final double[][] CENTER = {{1, -1, 0.5}, {2, 0, -0.5}, {-1, 1.5, 3}, {0.2, -2, 1}};
    private static final int MEETINGS = 30;
    private static final long SEED = 7;

    /** Parabolas of clients that have so many examples. */
    private record Sized(Task inner, int... samples) implements WrappedTask {
        @Override
        public int samples(int client) {
            return samples[client];
        }
    }

    private static Plan plan(String engine, Timing timing, int... steps) {
        GossipLangevin algorithm =
                new GossipLangevin(0.02, 0.55, 0.3, 1).steps(steps).priorVariance(2.5);
        Task task = new Sized(Quadratic.of(CURVATURE, CENTER), 3, 1, 4, 2);
        return SmallTasks.plan(algorithm, Topology.ring(4), task, 1, SEED, engine, timing);
    }

    @ParameterizedTest
    @EngineSource({
        "MXNet, GossipLangevin, 1",
        "PyTorch, GossipLangevin, 1",
        "MXNet, GossipLangevin-three, 3",
        "PyTorch, GossipLangevin-three, 3",
        "MXNet, GossipLangevin-own, 1 2 3 2",
        "PyTorch, GossipLangevin-own, 1 2 3 2",
        "MXNet, GossipLangevin-together, 3",
        "PyTorch, GossipLangevin-together, 3"
    })
    @Tag("slow")
    void javaAndNumPyAgreeToTheTenthDigitInEveryRound(String engine, String name, String steps) throws IOException {
        int[] perClient =
                Arrays.stream(steps.split(" ")).mapToInt(Integer::parseInt).toArray();
        Timing timing = name.endsWith("together") ? new Timing() : SmallTasks.PAIRS;
        String[] lines = committed(name).split("\n");
        assertEquals(1 + 4 * (name.endsWith("together") ? 15 : MEETINGS), lines.length);
        try (Simulation<?> loop = Simulation.of(plan(engine, timing, perClient))) {
            for (String line : Arrays.asList(lines).subList(1, lines.length)) {
                String[] cells = line.split(",");
                loop.run(Integer.parseInt(cells[0]) - loop.round(), t -> {});
                double[] model = loop.models()[Integer.parseInt(cells[1])];
                for (int k = 0; k < 3; k++) assertEquals(Double.parseDouble(cells[2 + k]), model[k], 1e-10, line);
            }
        }
    }

    @Test
    void theScriptIsGivenTheMeetingsOfTheSeed() throws IOException {
        assertEquals(committed("GossipLangevin-meetings"), meetings());
    }

    /** Those whose models change. */
    private static String meetings() {
        StringBuilder lines = new StringBuilder("one,other\n");
        try (Simulation<?> loop = Simulation.of(plan("PyTorch", SmallTasks.PAIRS, 1))) {
            for (int t = 0; t < MEETINGS; t++) {
                double[][] before = loop.models();
                loop.run(1, done -> {});
                double[][] after = loop.models();
                int[] met = IntStream.range(0, 4)
                        .filter(i -> !Arrays.equals(before[i], after[i]))
                        .toArray();
                lines.append(met[0]).append(',').append(met[1]).append('\n');
            }
        }
        return lines.toString();
    }

    private static String committed(String name) throws IOException {
        try (InputStream in = GossipLangevinReferenceTest.class.getResourceAsStream(name + ".csv")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Writes what the script is given into a folder; run the script after it. */
    public static void main(String... folder) throws IOException {
        Files.writeString(Path.of(folder[0], "GossipLangevin-meetings.csv"), meetings());
    }
}
