package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.TestSize;
import grapevine.lab.code.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A seeded user changes one thing at a time in a notebook, and restarts its kernel now and then. Every store has to give
 * what a run without any store gives. {@code -Dgrapevine.firstSeed} and {@code -Dgrapevine.seeds} try other seeds.
 */
@Tag("slow")
class EditedNotebookTest {
    private static final String PROPERTY = "grapevine.test.hidden";
    private static final int HALF = 25; // rounds, by which all of the code has acted

    /** All of its code but the system property acts only after the rounds that a check repeats. */
    private static final String CODE =
            """
            double variable;
            double[] array = {1};
            Map<String, List<Double>> nested = new HashMap<>();
            double method() { return <method>; }
            class Options { double factor = 1; static final Options ALL = new Options(); static final double[] TABLE = {1}; }
            enum Kind { SAME, HALF; double weight = 1; }
            record Times(double times) implements DoubleUnaryOperator { public double applyAsDouble(double x) { return x * times; } }
            record Over(double times) implements DoubleUnaryOperator { public double applyAsDouble(double x) { return x / times; } }
            List<DoubleUnaryOperator> both = List.of(new Times(2), new Over(2));
            DoubleUnaryOperator chosen;
            double read(Path file) {
                try { return Double.parseDouble(Files.readString(file)); } catch (java.io.IOException e) { throw new IllegalStateException(e); }
            }
            record Late(Kind kind, Path file) implements Schedule {
                static final double CONSTANT = <constant>;
                public double factor(int round) {
                    double hidden = Double.parseDouble(System.getProperty("grapevine.test.hidden"));
                    if (round < 20) return hidden;
                    double product = <body> * CONSTANT * variable * array[0] * nested.get("a").get(0) * method() * both.size();
                    product *= Options.ALL.factor * Options.TABLE[0] * Kind.SAME.weight * read(file) * read(folder.resolve("named.txt"));
                    return hidden * chosen.applyAsDouble(product) * switch (kind) { case SAME -> 1; case HALF -> 0.5; };
                }
            }
            record Net(int units) implements Supplier<Block> { public Block get() { return Models.mlp(1, units + <model body>); } }
            record Counted() implements LossFunction {
                public NDArray of(TrainingPass pass) { grapevine.fixtures.NotebookCells.CALLS.incrementAndGet(); return pass.loss(); }
            }
            """;

    private static final String STATE =
            """
            { variable = <variable>; array[0] = <array>; nested.put("a", List.of(<nested>)); chosen = <chosen>;
              Options.ALL.factor = <object>; Options.TABLE[0] = <table>; Kind.SAME.weight = <enum>; }
            """;

    private static final String EXPERIMENT = "Experiment.ring(3).data(new Csv(folder.resolve(\"table.csv\"), \"y\"))"
            + ".batch(4).model(new Net(<units>)).schedule(new Late(Kind.<kind>, folder.resolve(\"component.txt\")))"
            + ".trainWith(new Counted()).gossipSgd(0.02)";

    /** The two values of each placeholder that is no factor of 1.0 or 0.5. */
    private static final Map<String, List<String>> VALUES = Map.of(
            "units", List.of("2", "5"),
            "model body", List.of("0", "1"),
            "kind", List.of("SAME", "HALF"),
            "chosen", List.of("new Times(2)", "new Over(2)"));

    private static final List<String> IN_CODE = List.of("method", "constant", "body", "model body");
    private static final List<String> ELSEWHERE = List.of(
            "variable",
            "array",
            "nested",
            "chosen",
            "object",
            "table",
            "enum",
            "units",
            "kind",
            "component.txt",
            "named.txt",
            "property",
            "a cell of the table",
            "the unit of the table");

    /** Calls that the experiment has or lacks. */
    private static final List<String> SETTINGS = List.of(
            ".topology(Topology.complete(3))",
            ".mixing(new LazyWeights())",
            ".channel(c -> c.drop(0.2))",
            ".channel(c -> c.compress(new Quantized(8)))",
            ".availability(a -> a.churn(0.2))",
            ".timing(t -> t.compute(new ConstantTime(2)))",
            ".imbalance(0.5)",
            ".validation(0.2)",
            ".publicExamples(0.2)",
            ".pyTorchInitialisation()",
            ".learningRate(0.01)",
            ".euclideanAdam(0.01)",
            ".consensus(new CentredClipping(1))",
            ".attack(1, new SignFlip())",
            ".batch(3)",
            ".localSteps(2)",
            ".differentStarts()",
            ".evaluateEvery(4)",
            ".evaluateOn(6)",
            ".metric(new TrainingLoss())",
            ".seed(7)");

    @TempDir
    Path folder;

    private final Set<String> changed = new TreeSet<>();
    private final List<String> story = new ArrayList<>();
    private NotebookCells cells;

    static LongStream seeds() {
        long first = Long.getLong("grapevine.firstSeed", 0);
        return LongStream.range(first, first + Long.getLong("grapevine.seeds", TestSize.LONG ? 5 : 1));
    }

    @AfterEach
    void close() {
        System.clearProperty(PROPERTY);
        if (cells != null) cells.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyStoreGivesTheFreshResultAndRepeatsOnlyTheCheck(long seed) throws IOException {
        Random random = new Random(seed);
        List<String> changes = new ArrayList<>(IN_CODE);
        changes.addAll(ELSEWHERE);
        changes.addAll(SETTINGS);
        Collections.shuffle(changes, random);
        if (!TestSize.LONG && seed == 0) changes.subList(4, changes.size()).clear();
        for (int back = changes.size() / 8; back > 0; back--) changes.add(changes.get(random.nextInt(changes.size())));
        Collections.shuffle(changes, random);
        restart(random);
        double before = compare(false);
        for (String change : changes) {
            if (!changed.remove(change)) changed.add(change);
            story.add(change);
            if (IN_CODE.contains(change)) cells.run(filled(CODE));
            double now = compare(false);
            if (!SETTINGS.contains(change)) assertNotEquals(before, now, "the change has no effect: " + story);
            if (random.nextInt(4) == 0) restart(random);
            before = compare(true);
        }
    }

    /** A run that was saved half-way goes on to the fresh result, or is refused because something has changed. */
    private void compareResumed(Experiment experiment, double fresh, boolean unchanged) {
        Path file = folder.resolve("half.run");
        if (Files.exists(file) && (unchanged || !story.getLast().equals("property")))
            try (Run run = experiment.resume(file)) {
                assertEquals(fresh, run.run(RunStores.ROUNDS - HALF).value("rmse"), "resume after " + story);
            } catch (IllegalArgumentException | IllegalStateException refused) {
                assertTrue(!unchanged && refused.getMessage().contains("was saved"), refused + " after " + story);
            }
        if (!unchanged) experiment.run(HALF).save(file).close();
    }

    private void compareNumbers(String call, double fresh, boolean unchanged) {
        NotebookCells.CALLS.set(0);
        cells.run("var asked = " + call + "; var hidden = System.getProperty(\"" + PROPERTY + "\");");
        String numbers =
                "new Reproduction(folder.resolve(\"paper\"), Scale.NOTEBOOK).numbers(\"rmse\", List.of(hidden),"
                        + " () -> new double[][] {{asked.run(" + RunStores.ROUNDS + ").value(\"rmse\")}})";
        assertEquals(fresh, cells.value(double[][].class, numbers)[0][0], "numbers after " + story);
        if (unchanged) assertEquals(0, NotebookCells.CALLS.get(), "numbers after " + story);
    }

    private void restart(Random random) throws IOException {
        if (cells != null) cells.close();
        story.add("restart");
        cells = new NotebookCells();
        cells.run("var folder = " + Text.of(folder) + ";");
        int unrelated = 0;
        for (String cell : filled(CODE).split("\n(?=[a-zA-Z])", -1)) {
            if (random.nextInt(5) == 0) cells.run("var unrelated" + unrelated++ + " = new Object() {};");
            cells.run(cell);
        }
    }

    private String value(String name) {
        return VALUES.getOrDefault(name, List.of("1.0", "0.5")).get(changed.contains(name) ? 1 : 0);
    }

    private String filled(String text) {
        for (List<String> names : List.of(IN_CODE, ELSEWHERE))
            for (String name : names) text = text.replace("<" + name + ">", value(name));
        return text;
    }

    private String table() {
        double unit = changed.contains("the unit of the table") ? 4 : 1;
        int edit = changed.contains("a cell of the table") ? 1 : 0;
        return IntStream.range(0, 40)
                .mapToObj(k -> (k * 7 % 11 + 0.5) + "," + unit * (k * 7 % 11 + k % 3 + 0.125 * k + (k == 9 ? edit : 0)))
                .collect(Collectors.joining("\n", "x,y\n", "\n"));
    }

    private Experiment experiment() throws IOException {
        Map<String, String> files = new TreeMap<>(Map.of("table.csv", table()));
        for (String name : List.of("component.txt", "named.txt")) files.put(name, value(name));
        for (Map.Entry<String, String> file : files.entrySet())
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        System.setProperty(PROPERTY, value("property"));
        cells.run(filled(STATE));
        return cells.value(Experiment.class, call());
    }

    private String call() {
        return filled(EXPERIMENT) + SETTINGS.stream().filter(changed::contains).collect(Collectors.joining());
    }

    /** Asks all stores, and returns the rmse. */
    private double compare(boolean unchanged) throws IOException {
        Experiment experiment = experiment();
        NotebookCells.CALLS.set(0);
        double fresh = RunStores.fresh(experiment);
        int ofRun = NotebookCells.CALLS.get();
        assertTrue(Double.isFinite(fresh) && ofRun >= RunStores.ROUNDS, fresh + " after " + story);
        for (RunStores store : RunStores.values()) {
            NotebookCells.CALLS.set(0);
            assertEquals(fresh, store.score(experiment, folder), store + " after " + story);
            int calls = NotebookCells.CALLS.get();
            if (unchanged)
                assertTrue(
                        calls > 0 && calls < 0.4 * ofRun,
                        store + " took " + calls + " of " + ofRun + " gradients after " + story);
        }
        compareResumed(experiment, fresh, unchanged);
        compareNumbers(call(), fresh, unchanged);
        return fresh;
    }
}
