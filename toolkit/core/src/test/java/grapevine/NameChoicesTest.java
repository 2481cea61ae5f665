package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.core.Engines;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.data.Digits;
import grapevine.data.Sources;
import grapevine.lab.notebook.NameChoices;
import grapevine.metrics.ClassificationReport;
import grapevine.tasks.Models;
import grapevine.tasks.Quadratic;
import grapevine.training.MetricAbove;
import java.lang.reflect.Parameter;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class NameChoicesTest {
    private static final Experiment SMALL = Experiment.ring(3).consensusOnly().engine("Java");

    /** For one parameter of the method that takes this many strings. */
    private static List<String> offered(Object receiver, Class<?> type, String method, int index, int strings)
            throws NoSuchMethodException {
        Class<?>[] types = Collections.nCopies(strings, String.class).toArray(Class<?>[]::new);
        return new NameChoices().apply(receiver, type.getMethod(method, types).getParameters()[index]);
    }

    private static List<String> metrics(History history) {
        return List.copyOf(history.metrics());
    }

    @Test
    void aRunAndAComparisonOfferTheirOwnMetrics() throws NoSuchMethodException {
        try (Run run = SMALL.run(1);
                Comparison both = SMALL.compare(new GossipSgd(0.1)).run(1)) {
            assertEquals(metrics(run.history()), offered(run, Run.class, "value", 0, 1));
            assertEquals(metrics(run.history()), offered(both, Comparison.class, "chart", 0, 1));
            assertEquals(List.of("value"), offered(run, Run.class, "film", 0, 1));
            assertEquals(
                    List.of("rounds", "messages", "bytes", "seconds", "time"), offered(run, Run.class, "chart", 1, 2));
        }
    }

    @Test
    void resultsOfferTheirSettingsAlgorithmsAndMetrics() throws NoSuchMethodException {
        Results results = Sweep.of(
                        Experiment.ring(3).task(Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[3][1])))
                .setting("plain", e -> e)
                .algorithm("SGD", e -> e.gossipSgd())
                .seeds(0)
                .run(1);
        assertEquals(List.of("plain"), offered(results, Results.class, "mean", 0, 3));
        assertEquals(List.of("SGD"), offered(results, Results.class, "mean", 1, 3));
        assertEquals(metrics(results.average("plain", "SGD")), offered(results, Results.class, "mean", 2, 3));
    }

    @Test
    void anUnknownReceiverOffersFirstWhatAClassifierMeasures() throws NoSuchMethodException {
        try (Run run = Experiment.ring(3).data(new Digits(30, 10, 0)).run(0);
                Run averaging = SMALL.run(0)) {
            List<String> usual = metrics(run.history()), all = offered(null, Run.class, "chart", 0, 1);
            assertEquals(usual, all.subList(0, usual.size()));
            assertTrue(all.containsAll(metrics(averaging.history())), all::toString);
            assertEquals(
                    Stream.concat(
                                    offered(run, Run.class, "film", 0, 1).stream(),
                                    offered(averaging, Run.class, "film", 0, 1).stream())
                            .toList(),
                    offered(null, Run.class, "film", 0, 1));
            assertEquals(run.scores().classes(), offered(run.scores(), ClassificationReport.class, "of", 0, 1));
        }
    }

    @Test
    void goalsAndStoppingRulesOfferMetrics() throws NoSuchMethodException {
        List<String> all = offered(null, Sweep.class, "highest", 0, 1);
        assertTrue(all.containsAll(List.of("accuracy", "f1", "dice", "validationLoss")), all::toString);
        Parameter metric =
                MetricAbove.class.getConstructor(String.class, double.class).getParameters()[0];
        assertEquals(all, new NameChoices().apply(null, metric));
    }

    @Test
    void dataSetsModelsAndEnginesAreThoseThatAreAccepted() throws NoSuchMethodException {
        assertEquals(Sources.names(), offered(null, Experiment.class, "data", 0, 1));
        assertEquals(Engines.available(), offered(null, Experiment.class, "engine", 0, 1));
        assertEquals(Engines.available(), offered(null, Engines.class, "manager", 0, 1));
        List<String> models = offered(null, Experiment.class, "model", 0, 1);
        assertLists(models, () -> SMALL.model("none"));
        models.forEach(Models::named);
    }

    @Test
    void axesUnitsAndStatesAreThoseThatErrorsList() throws NoSuchMethodException {
        try (Run run = SMALL.algorithm(new GradientTracking(0.1)).run(1)) {
            assertLists(offered(run, Run.class, "state", 0, 1), () -> run.state("none"));
            assertLists(
                    offered(null, Measurement.class, "on", 0, 1),
                    () -> run.history().last().on("none"));
        }
        assertLists(offered(null, Claim.class, "budget", 0, 1), () -> Claim.that("")
                .system(Contender.of("a", SMALL, 1))
                .budget("none")
                .run());
    }

    @Test
    void aSweepOffersItsSettings() throws NoSuchMethodException {
        Parameter setting =
                Sweep.class.getMethod("untilBytes", String.class, double.class).getParameters()[0];
        assertEquals(List.of("plain"), new NameChoices().apply(Sweep.of(SMALL).setting("plain", e -> e), setting));
    }

    private static void assertLists(List<String> names, Executable wrongName) {
        String error = assertThrows(IllegalArgumentException.class, wrongName).getMessage();
        assertEquals(error.replaceFirst(".*? one of (.*?)(, got| for) .*", "$1"), String.join(", ", names));
    }
}
