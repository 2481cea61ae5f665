package grapevine;

import static grapevine.fixtures.StandardError.warningsOf;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import grapevine.algorithms.CurriculumFedAvg;
import grapevine.algorithms.DiLoCo;
import grapevine.algorithms.FedGela;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.ParallelSgd;
import grapevine.core.Algorithm;
import grapevine.core.Measurement;
import grapevine.data.DataFolder;
import grapevine.data.Digits;
import grapevine.data.Mnist;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import grapevine.lab.setup.FromData;
import grapevine.tasks.NormalisedMlp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Algorithms learn at their defaults, or with the one setting that their Javadoc asks for. The long tests use all of
 * MNIST; the others are small cases of what has failed there.
 */
class DefaultsTest {
    private static final int STEPS = 200;
    private static final double LEAD = 0.15; // in accuracy, over clients that train alone
    private static final Map<List<?>, Double> ALONE = new HashMap<>();
    private static final Digits DIGITS = new Digits(2000, 200, 0);

    /** Those that do not train one model of any kind from gradients; their claims test them on their own ground. */
    private static final Set<String> SPECIAL = Set.of(
            "AdomPlus", // for strongly convex objectives
            "Dadao",
            "Cbo", // without gradients
            "FedZo",
            "Fzoos",
            "JustOneByte",
            "JustOneByteWithLog",
            "Bristle", // defences, which leave out honest clients whose data differ
            "Monna",
            "SybilWall",
            "FederatedActiveLearning", // with few labels
            "Kafal",
            "Spes", // for mixtures of experts
            "SpesAdamW",
            "Dimat", // for clients that start from different models
            "Ocfl", // a model for each group of clients
            "LocalOnly");

    private record Setting(String call, UnaryOperator<Experiment> apply) {}

    private static final Map<Class<?>, Setting> DOCUMENTED = Map.ofEntries(
            entry(FedGela.class, new Setting("a hidden layer", DefaultsTest::withHiddenLayer)),
            entry(GossipLangevin.class, new Setting("learningRate(0.1 / N)", e -> e.learningRate(0.1 / examples(e)))),
            entry(ParallelSgd.class, new Setting("complete graphs", e -> e.topology(Topology.complete(8)))));

    private static Experiment withHiddenLayer(Experiment experiment) {
        boolean linear = "softmax".equals(((FromData) experiment.setup().learning()).modelName());
        return linear ? experiment.model(new NormalisedMlp(10, 64, 32)) : experiment;
    }

    private static double examples(Experiment experiment) {
        return ((FromData) experiment.setup().learning()).data().load().train().size();
    }

    /** The package is scanned, so a new algorithm is tested unless it is listed as special. */
    static Stream<Algorithm<?>> generalPurpose() {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("grapevine.algorithms").stream()
                        .filter(type ->
                                type.isAssignableTo(Algorithm.class) && type.isRecord() && type.isTopLevelClass())
                        .filter(type -> !SPECIAL.contains(type.getSimpleName()))
                        .sorted(Comparator.comparing(JavaClass::getName))
                        .map(DefaultsTest::create);
    }

    private static Algorithm<?> create(JavaClass type) {
        try {
            return (Algorithm<?>) type.reflect().getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type.getName() + " needs a constructor without arguments", e);
        }
    }

    /** Eight clients under label skew: on a ring, or on the server or tree that the algorithm asks for. */
    private static Experiment skewed(Algorithm<?> algorithm) {
        Experiment graph = Experiment.ring(8);
        try {
            algorithm.check(graph.mixing());
        } catch (IllegalArgumentException refused) {
            graph = refused.getMessage().contains("needs a tree")
                    ? Experiment.on(Topology.tree(8, 2))
                    : Experiment.federated(8, 8);
        }
        return graph.dirichlet(0.1).algorithm(algorithm);
    }

    private static Experiment asDocumented(Experiment experiment) {
        Setting setting = DOCUMENTED.get(experiment.setup().algorithm().getClass());
        return setting == null ? experiment : setting.apply().apply(experiment);
    }

    private static double accuracy(Experiment experiment, int steps) {
        int rounds = steps / experiment.setup().training().localSteps();
        try (Run run = experiment.evaluateEvery(rounds).run(rounds)) {
            return run.accuracy();
        }
    }

    private static Mnist mnist() {
        assumeTrue(
                DataFolder.has("mnist"), "real data are missing from the folder that GRAPEVINE_DATASETS names: MNIST");
        return new Mnist();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("generalPurpose")
    void anAlgorithmLearnsMnistFarBetterThanClientsAlone(Algorithm<?> algorithm) {
        Mnist mnist = mnist();
        StringBuilder missed = new StringBuilder();
        for (String model : List.of("softmax", "mlp(64)", "leNet"))
            for (int seed = 0; seed < 3; seed++) {
                Experiment experiment =
                        asDocumented(skewed(algorithm).data(mnist).model(model).seed(seed));
                Experiment apart =
                        skewed(new LocalOnly()).data(mnist).model(model).seed(seed);
                double alone = ALONE.computeIfAbsent(List.of(model, seed), key -> accuracy(apart, STEPS));
                double together = accuracy(experiment, STEPS);
                String line = String.format(Locale.ROOT, "%s: %.3f, alone %.3f%n", experiment, together, alone);
                System.out.print(line);
                if (!(together > alone + LEAD)) missed.append(line);
            }
        assertEquals("", missed.toString());
    }

    @Tag("long")
    @Test
    void theFirstLineLearnsMnistWithLeNetForEachOfTenSeeds() {
        Experiment line =
                Experiment.ring(8).data(mnist()).model("leNet").dirichlet(0.1).klAdam();
        double[] accuracies = IntStream.range(0, 10)
                .mapToDouble(seed -> accuracy(line.seed(seed), 300))
                .toArray();
        for (int seed = 0; seed < 10; seed++) assertTrue(accuracies[seed] > 0.9, seed + ": " + accuracies[seed]);
    }

    @Test
    void theSettingsThatAlgorithmsNeedStandInTheirJavadoc() throws IOException {
        for (Map.Entry<Class<?>, Setting> needed : DOCUMENTED.entrySet()) {
            Path source = Path.of("src/main/java", needed.getKey().getName().replace('.', '/') + ".java");
            assertTrue(Files.readString(source).contains(needed.getValue().call()), source.toString());
        }
    }

    /** The prior counts as little as the default one does beside MNIST's 60,000 examples. */
    @Test
    @Tag("long")
    void klAdamTrainsLeNetUnderLabelSkewWithAWeakPrior() {
        Experiment experiment =
                skewed(new KlAdam().priorVariance(30)).data(DIGITS).model("leNet");
        double accuracy = accuracy(experiment.seed(1), 60);
        assertTrue(accuracy > 0.4, "accuracy " + accuracy);
    }

    @Test
    @Tag("long")
    void fedSpeedTrainsLeNetWithItsDefaultLocalStepsAndFailsWithOne() {
        Experiment usual = Experiment.federated(4, 4)
                .dirichlet(0.1)
                .data(DIGITS)
                .model("leNet")
                .algorithm(new FedSpeed());
        List<String> warnings = warningsOf(() -> accuracy(usual.localSteps(1), 40));
        assertTrue(warnings.get(0).startsWith("The run is at chance level"), warnings::toString);
        double accuracy = accuracy(usual, 100);
        assertTrue(accuracy > 0.4, "accuracy " + accuracy);
    }

    @Test
    @Tag("long")
    void algorithmsThatNeedASettingLearnFarMoreWithIt() {
        Algorithm<?> langevin = new GossipLangevin(30 * new GossipLangevin().learningRate()); // as on 60,000 examples
        Experiment curriculum = skewed(new CurriculumFedAvg()).data(DIGITS);
        assertTrue(accuracy(curriculum, 100) > accuracy(curriculum.localSteps(1), 100) + LEAD);
        for (Algorithm<?> algorithm : List.of(new ParallelSgd(), langevin)) {
            Experiment plain = skewed(algorithm).data(DIGITS);
            double without = accuracy(plain, 100), with = accuracy(asDocumented(plain), 100);
            assertTrue(with > without + LEAD, plain + ": " + without + ", then " + with);
        }
    }

    @Test
    @Tag("slow")
    void fedGelaIsRefusedWithoutAHiddenLayer() {
        Experiment linear = skewed(new FedGela()).data(DIGITS).model("softmax");
        SmallTasks.refused(
                "FedGela needs a model with a hidden layer, since it fixes the last one, got a single layer; call model(\"mlp(64)\")",
                () -> linear.run(3));
        double accuracy = accuracy(asDocumented(linear), 100);
        assertTrue(accuracy > 0.4, "accuracy " + accuracy);
    }

    @Test
    @Tag("slow")
    void diLoCoOscillatesWithOneLocalStepAndNotWithMany() {
        Experiment usual = skewed(new DiLoCo())
                .data(DIGITS)
                .model(TestSize.LONG ? "mlp(64)" : "mlp(16)")
                .evaluateEvery(20);
        double few = largestFall(usual.localSteps(1), 200), many = largestFall(usual.evaluateEvery(1), 10);
        assertTrue(few > 0.05 && many < 0.02, few + ", then " + many);
    }

    /** How far the accuracy falls below its best value so far. */
    private static double largestFall(Experiment experiment, int rounds) {
        double best = 0, fall = 0;
        try (Run run = experiment.run(rounds)) {
            for (Measurement row : run.history().rows()) {
                best = Math.max(best, row.mean("accuracy"));
                fall = Math.max(fall, best - row.mean("accuracy"));
            }
        }
        return fall;
    }
}
