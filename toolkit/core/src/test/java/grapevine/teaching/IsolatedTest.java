package grapevine.teaching;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.data.Digits;
import grapevine.schedules.CosineDecay;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class IsolatedTest {
    private static double[][] models(Algorithm<?> algorithm) {
        Experiment ring = Experiment.ring(3).data(new Digits(120, 10, 0)).model("softmax");
        try (Run run = ring.algorithm(algorithm).run(3)) {
            return run.models();
        }
    }

    /** The algorithm runs as it is, and is refused in isolation. */
    private static void refused(String got, Algorithm<?> algorithm) {
        models(algorithm);
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> models(Laws.isolated(algorithm)))
                        .getMessage());
        assertEquals(got, message.replaceFirst(".*, got (.*?);.*", "$1"));
    }

    enum Merge {
        MEAN,
        NONE
    }

    record Honest(CosineDecay decay, Merge merge) implements ClientAlgorithm {
        static final List<Double> RATES = List.of(0.3, 0.2, 0.1);

        @Override
        public void round(Federation all) {
            double factor = decay.factor(all.t());
            all.clients(me -> {
                double[] own = {RATES.get(all.t()) * factor};
                me.model().train(own[0]);
                me.sendToNeighbors("model", me.model().weights());
            });
            all.clients(this::step);
        }

        public void step(Client me) {
            me.model()
                    .set(
                            switch (merge) {
                                case MEAN -> me.inbox("model").weightedMean();
                                case NONE -> me.model().weights();
                            });
        }
    }

    @Test
    void anHonestAlgorithmGivesTheSameModels() {
        Honest honest = new Honest(new CosineDecay(5), Merge.MEAN);
        assertArrayEquals(models(honest), models(Laws.isolated(honest)));
    }

    @Test
    void theMatrixFormAndAPredictionOfOnesOwnAreRefused() {
        record Predicts() implements ClientAlgorithm {
            @Override
            public NDArray predict(Client me, NDArray inputs) {
                return me.model().apply(inputs).neg();
            }

            @Override
            public void round(Federation all) {}
        }
        refused("the matrix form", new GossipSgd());
        refused("its own predict", new Predicts());
    }

    @Test
    void anArrayThatOnlyTheLastRoundCapturesIsRefused() {
        record Captures() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                List<float[][]> rows = List.<float[][]>of(new float[3][]);
                if (all.t() == 2)
                    all.clients(
                            me -> rows.get(0)[me.id()] = me.model().weights().toFloatArray());
            }
        }
        refused("the float[][] in a variable from outside its phase", new Captures());
    }

    static final class Board {
        static int last;

        private Board() {}

        static void write(Client me) {
            last = me.id();
        }
    }

    interface Table {
        Map<Integer, Integer> ROWS = new ConcurrentHashMap<>();
    }

    @Test
    void staticVariablesAreRefusedAlsoInHelpersAndParents() {
        record Assigns() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                all.clients(Board::write);
            }
        }
        record Inherits() implements ClientAlgorithm, Table {
            @Override
            public void round(Federation all) {
                all.clients(me -> ROWS.put(me.id(), 1));
            }
        }
        refused("an assignment to the variable last", new Assigns());
        refused("the ConcurrentHashMap in the variable ROWS", new Inherits());
    }

    static final class Box {
        int value;
    }

    @Test
    void anObjectOrAnExceptionThatCarriesNumbersIsRefused() {
        record Boxes() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                Box box = new Box();
                all.clients(me -> box.value += me.id());
            }
        }
        record Throws() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                try {
                    all.clients(me -> {
                        throw new IllegalStateException("" + me.samples());
                    });
                } catch (RuntimeException carrier) {
                    int news = carrier.toString().length();
                    all.clients(me -> me.memory().put("news", news));
                }
            }
        }
        refused("the field value, which is not final", new Boxes());
        refused("an exception that round(all) caught", new Throws());
    }

    @Test
    void callsThatReadExamplesOrSharedPlacesAreRefused() {
        record Reads() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                all.clients(me -> me.model().gradient(pass -> pass.loss()));
            }
        }
        record Draws() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                all.clients(me -> me.memory()
                        .put("size", new Digits(10, 10, 0).load().train().size()));
            }
        }
        record Asks() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                all.clients(me ->
                        me.memory().put("row", System.getProperty("row", "").length()));
            }
        }
        refused("a call of Learner.gradient with a function", new Reads());
        refused("a call of new Digits", new Draws());
        refused("a call of System.getProperty", new Asks());
    }

    record Unseeded() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.model().train(Math.random()));
        }
    }

    @Test
    void anEntryWhoseGradeWouldNotRepeatIsRefused() {
        assertEquals(
                "the algorithm needs to repeat with its seed, got a call of Math.random; draw from me.random()",
                assertThrows(IllegalArgumentException.class, () -> Laws.isolated(new Unseeded()))
                        .getMessage());
    }
}
