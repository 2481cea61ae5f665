package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.algorithms.GossipSgd;
import grapevine.core.History;
import grapevine.data.Digits;
import grapevine.tasks.Quadratic;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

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
    void anUnknownReceiverOffersWhatAClassifierMeasures() throws NoSuchMethodException {
        try (Run run = Experiment.ring(3).data(new Digits(30, 10, 0)).run(0)) {
            assertEquals(metrics(run.history()), offered(null, Run.class, "chart", 0, 1));
            assertEquals(offered(run, Run.class, "film", 0, 1), offered(null, Run.class, "film", 0, 1));
        }
    }
}
