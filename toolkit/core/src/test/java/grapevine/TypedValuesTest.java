package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.Refusals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record typed into a cell is as good as a shipped class, on every axis. Public, so that cells can hand back what they made. */
public class TypedValuesTest {

    /** What the cells made. */
    public static final List<Experiment> MADE = new ArrayList<>();

    private static final String VALUES =
            """
            import java.util.*;
            import java.util.random.RandomGenerator;
            import ai.djl.ndarray.types.*;
            record Mine(double learningRate) implements Algorithm<Mine.State> {
                record State(NDArray models) implements Algorithm.State {}
                public State init(NDArray X0) { return new State(X0); }
                public State step(State s, Round r) {
                    return new State(r.mix(s.models().sub(r.gradients(s.models()).mul(r.scheduled(learningRate)))));
                }
            }
            record Halves() implements Weights {
                public MixingMatrix on(Topology graph, Supplier<double[]> samples) { return MixingMatrix.metropolis(graph).lazy(); }
            }
            record Odd(int k) implements GraphSchedule {
                public Topology at(int t, Topology whole, RandomGenerator random) { return t % k == 0 ? whole : Topology.star(4); }
            }
            record Rounded() implements Compression {
                public NDArray sent(NDArray A, NDArray known) { return A.mul(8).round().div(8); }
                public long bytes(long width, DataType type, boolean first) { return width; }
            }
            record Slowly(double time) implements Times {
                public double draw(RandomGenerator random, int... who) { return time + random.nextDouble(); }
            }
            record Falling() implements Schedule { public double factor(int t) { return 1.0 / (1 + t); } }
            record InOrder() implements Partition {
                public List<int[]> split(int[] labels, int[] sizes, RandomGenerator random) {
                    var shares = new ArrayList<int[]>();
                    for (int i = 0, from = 0; i < sizes.length; from += sizes[i++]) shares.add(IntStream.range(from, from + sizes[i]).toArray());
                    return shares;
                }
            }
            record Dark(int client) implements Corruption {
                public int[] affected(int clients, RandomGenerator random) { return new int[] {client}; }
                public void check(Dataset data, int clients) {}
                public Dataset corrupt(Dataset data, int[] positions) { return data; }
            }
            record Little(int seed) implements Source { public Dataset load() { return new Digits(80, 40, seed).load(); } }
            record First() implements Consensus {
                public NDList merge(NDList parts, NDArray weights) {
                    return new NDList(parts.stream().map(part -> part.mean(new int[] {1})).toList());
                }
            }
            record Zeros() implements Attack {
                public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) { return own.zerosLike(); }
            }
            record Largest() implements Metric {
                public Map<String, double[]> measure(Snapshot s) { return Map.of("largest", new double[] {s.models().max().getFloat()}); }
            }
            var ring = Experiment.ring(4).data(new Little(3)).model("softmax").batch(4).evaluateEvery(2);
            void made(Experiment e) { grapevine.TypedValuesTest.MADE.add(e); }
            made(ring.algorithm(new Mine(0.1)));
            made(ring.mixing(new Halves()));
            made(ring.graphs(new Odd(2)));
            made(ring.channel(c -> c.compress(new Rounded())));
            made(ring.timing(t -> t.compute(new Slowly(1))));
            made(ring.schedule(new Falling()));
            made(ring.partition(new InOrder()));
            made(ring.corruption(new Dark(2)));
            made(ring.consensus(new First()));
            made(ring.attack(1, new Zeros()));
            made(ring.metric(new Largest()));
            """;

    private static List<Experiment> made(NotebookCells cells) {
        MADE.clear();
        cells.run(VALUES);
        return List.copyOf(MADE);
    }

    /** Homework rewrites what there is, and its runs go on with the homework. */
    @Test
    @Tag("slow")
    void aTypedValueIsNeverTakenForTheToolkitsOfTheSameName(@TempDir Path folder) throws IOException {
        try (NotebookCells cells = new NotebookCells()) {
            MADE.clear();
            cells.run(
                    """
                    import java.util.random.RandomGenerator;
                    record SignFlip(double scale) implements Attack {
                        public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) { return own.zerosLike(); }
                    }
                    grapevine.TypedValuesTest.MADE.add(Experiment.ring(4).consensusOnly().attack(1, new SignFlip(1)));
                    """);
            MADE.get(0).run(1).save(folder.resolve("run")).close();
            Refusals.assertOnlyOpens(
                    "Run.resume(path) needs the code of SignFlip, its attack, got none; run the cell that defines it, or make the"
                            + " experiment again and call experiment.resume(path)",
                    folder.resolve("run"));
            MADE.get(0).resume(folder.resolve("run")).close();
        }
    }

    @Test
    @Tag("slow")
    void aTypedValuePrintsRunsSweepsAndResumesInAnotherSession(@TempDir Path folder) throws IOException {
        List<Experiment> today;
        double[][][] ends = new double[20][][];
        try (NotebookCells cells = new NotebookCells()) {
            today = made(cells);
            for (int k = 0; k < today.size(); k++) {
                Experiment one = today.get(k);
                MADE.clear();
                cells.run("made(" + one + ");");
                assertEquals(one, MADE.get(0), "what it prints can be typed in");
                try (Run run = one.run(3).save(folder.resolve("run" + k))) {
                    ends[k] = run.run(3).models();
                }
                Sweep sweep = Sweep.of(one).algorithm("it", e -> e).seeds(0);
                Results swept = sweep.run(2);
                ClusterTest.assertSame(swept, sweep.on(ClusterTest.BACKWARDS).run(2));
                assertEquals(1, swept.done());
                assertEquals("", swept.failures().stringColumn("it").get(0));
            }
        }
        try (NotebookCells cells = new NotebookCells()) {
            cells.run("int cells = 0;\ncells++;\ncells++;"); // so that classes have other numbers than before
            List<Experiment> tomorrow = made(cells);
            assertEquals(11, tomorrow.size());
            for (int k = 0; k < tomorrow.size(); k++)
                try (Run resumed = tomorrow.get(k).resume(folder.resolve("run" + k))) {
                    assertArrayEquals(
                            ends[k], resumed.run(3).models(), tomorrow.get(k).toString());
                }
        }
    }
}
