package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.LocalOnly;
import grapevine.attacks.AttackSuccess;
import grapevine.attacks.Backdoor;
import grapevine.core.Metric;
import grapevine.core.Task;
import grapevine.core.measures.MetricTable;
import grapevine.core.networks.NetworkTask;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Polyps;
import grapevine.data.Samples;
import grapevine.data.Showers;
import grapevine.data.Sine;
import grapevine.fixtures.NpzFiles;
import grapevine.graph.ModestProtocol;
import grapevine.metrics.AdjustedRandIndex;
import grapevine.metrics.ClassificationScores;
import grapevine.metrics.ClientAlignment;
import grapevine.metrics.ClientTraffic;
import grapevine.metrics.DrawsPredictive;
import grapevine.metrics.GradientAlignment;
import grapevine.metrics.OwnTestScores;
import grapevine.metrics.PersonalAccuracy;
import grapevine.metrics.PosteriorKl;
import grapevine.metrics.PosteriorPredictive;
import grapevine.metrics.PosteriorVariance;
import grapevine.metrics.StateMemory;
import grapevine.metrics.TrainingLoss;
import grapevine.privacy.DpSgd;
import grapevine.privacy.MembershipInference;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import grapevine.tasks.Agreement;
import grapevine.tasks.Architectures;
import grapevine.tasks.Canyon;
import grapevine.tasks.GaussianMean;
import grapevine.tasks.Quadratic;
import grapevine.tasks.Rastrigin;
import grapevine.teaching.Bowls;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every number that a shipped task or metric reports has an entry in the table of metrics. */
@Tag("slow")
class MetricTableLawTest {
    /** A run adds the ledger by itself, and the module pretrained tests language models. */
    private static final Set<String> IN_NO_PLAN = Set.of("PrivacyLedger", "LanguageModelling");

    @TempDir
    Path folder;

    private List<Experiment> examples() {
        Experiment ring = Experiment.ring(3),
                digits = ring.data(new Digits(60, 20, 0)).model("softmax");
        Samples rows = new Samples(new float[] {0, 1, 0, 1, 0, 1}, new int[] {0, 1, 0, 1, 0, 1})
                .of(new int[] {0, 0, 1, 1, 2, 2});
        Dataset sites = new Dataset("sites", List.of(1), List.of("0", "1"), rows, rows).clients(List.of("a", "b", "c"));
        NpzFiles files = new NpzFiles(folder);
        double[][] ones = {{1}, {1}, {1}};
        return List.of(
                digits.validation(0.2)
                        .klAdam()
                        .draws(0, 1, 2)
                        .metric(new ClassificationScores())
                        .metric(new AttackSuccess(new Backdoor(0)))
                        .metric(new AdjustedRandIndex())
                        .metric(new DrawsPredictive())
                        .metric(new GradientAlignment())
                        .metric(new ClientAlignment(10))
                        .metric(new PersonalAccuracy())
                        .metric(new PosteriorPredictive(1, 0))
                        .metric(new StateMemory())
                        .metric(new ClientTraffic())
                        .metric(new TrainingLoss())
                        .metric(new MembershipInference()),
                digits.attack(1, new Backdoor()),
                digits.batch(4).trainWith(new DpSgd(1, 1)),
                digits.model("vae(4, 2)"),
                digits.model(new Architectures("softmax", "mlp(4)")).algorithm(new LocalOnly(0.1)),
                Experiment.federated(6, 2).data(new Showers(40, 20, 1)).graphs(new ModestProtocol().aggregators(1)),
                ring.data(sites).model("softmax").metric(new OwnTestScores()),
                ring.data(new Sine(30, 10, 0, 0)),
                ring.data(new Polyps(6, 2, 16, 0)),
                ring.data(files.write(30, List.of(3), k -> k, List.of(3), k -> k % 2, "a", "b", "c")
                                .load())
                        .model("linear"),
                ring.data(files.write(30, List.of(6), k -> k % 4, List.of(6), k -> k % 6 == 5 ? -100 : k % 4)
                                .load())
                        .model(() -> new SequentialBlock()
                                .addSingleton(x -> x.expandDims(2))
                                .add(Linear.builder().setUnits(4).build())),
                ring.task(GaussianMean.random(3, 5, 1, 0, 0).replicas(5))
                        .algorithm(new GossipLangevin())
                        .metric(new PosteriorKl())
                        .metric(new PosteriorVariance()),
                ring.task(Agreement.from(ones)),
                ring.task(Quadratic.of(ones, ones)),
                ring.task(new Bowls(ones, ones, 1)),
                ring.task(new Canyon(3)),
                ring.task(new Rastrigin(3, 2)));
    }

    @Test
    void everyShippedMetricHasAnEntry() {
        Set<String> seen = new HashSet<>(IN_NO_PLAN);
        for (Experiment example : examples()) {
            Plan plan = example.setup().plan();
            seen.add(plan.task().getClass().getSimpleName());
            if (plan.task() instanceof NetworkTask task)
                seen.add(task.networks().ofClient(1).getClass().getSimpleName());
            plan.observation()
                    .metric()
                    .forEach(metric -> seen.add(metric.getClass().getSimpleName()));
            try (Simulation<?> loop = Simulation.of(plan)) {
                for (String metric : loop.history().metrics())
                    assertTrue(MetricTable.of(metric).declared(), metric + " needs an entry in MetricTable");
            }
        }
        List<String> missing = new ClassFileImporter()
                .withImportOption(location -> !location.contains("test-classes")).importPackages("grapevine").stream()
                        .filter(type -> type.isAssignableTo(Metric.class) || type.isAssignableTo(Task.class))
                        .filter(type -> !type.getModifiers().contains(JavaModifier.ABSTRACT))
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !seen.contains(name))
                        .toList();
        assertEquals(List.of(), missing, "these need an example in this test");
    }
}
