package grapevine.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import com.sun.jna.Platform;
import grapevine.Experiment;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.data.Digits;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.machine.Workers;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** A client's code computes as the same lines do in a cell. */
class OrdinaryJavaTest {
    private static final Experiment FOUR =
            Experiment.ring(4).data(new Digits(40, 20, 0)).model("softmax");
    private static final Map<String, Set<Long>> SEEN = new ConcurrentHashMap<>();
    private static final long SUM = Double.doubleToRawLongBits(1e-310 + 1e-311); // by the compiler
    private static volatile double tiny = 1e-310;

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    private static void see(String place, long value) {
        SEEN.computeIfAbsent(place, first -> ConcurrentHashMap.newKeySet()).add(value);
    }

    private static void add(String place) {
        see(place, Double.doubleToRawLongBits(tiny + 1e-311));
    }

    record Adding() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                add("phase");
                me.model().train(0.1, pass -> {
                    add("loss");
                    return pass.loss();
                });
                me.model().minimize(0.1, 1, k -> {
                    add("minimize");
                    return me.model().weights().square().sum();
                });
                me.model().sumOverExamples(pass -> {
                    add("sum");
                    return pass.loss();
                });
                add("afterwards");
            });
        }
    }

    @Test
    void denormalNumbersCountInPhasesAndInLosses() {
        FOUR.algorithm(new Adding()).run(2);
        Set<Long> right = Set.of(SUM);
        assertEquals(Map.of("phase", right, "loss", right, "minimize", right, "sum", right, "afterwards", right), SEEN);
    }

    /** The gradient of 1e-20 (1e-20 w) is a denormal float, with which a backward pass is several times slower. */
    record Vanishing() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                NDArray g = me.model()
                        .gradient(pass -> pass.parameters().mul(1e-20).sum().mul(1e-20));
                see("gradient", Float.floatToRawIntBits(g.toFloatArray()[0]) == 0 ? 0 : 1);
                Workers.eachShort(1, k -> see("job", Double.doubleToRawLongBits(tiny + 1e-311) == 0 ? 0 : 1));
            });
        }
    }

    @Test
    void trainingStillTakesDenormalNumbersForZero() {
        FOUR.algorithm(new Vanishing()).run(1);
        Set<Long> expected = Set.of(Platform.isLinux() && Platform.isIntel() ? 0L : 1L);
        assertEquals(Map.of("gradient", expected, "job", expected), SEEN);
    }

    record Ping() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.sendTo((me.id() + 1) % all.size(), "request"));
            all.clients(me -> me.inbox("request").forEach(message -> see("to " + me.id(), message.sender())));
        }
    }

    @ParameterizedTest
    @EngineSource({"PyTorch, 0", "MXNet, 0", "PyTorch, 1e-9", "MXNet, 1e-9"})
    void anEmptyMessageArrivesOnEveryEngine(String engine, double drop) {
        var run = FOUR.algorithm(new Ping())
                .channel(c -> c.drop(drop))
                .engine(engine)
                .run(1);
        assertEquals(Map.of("to 0", Set.of(3L), "to 1", Set.of(0L), "to 2", Set.of(1L), "to 3", Set.of(2L)), SEEN);
        assertEquals(
                FOUR.algorithm(new Ping()).engine("PyTorch").run(1).value("bytes"), run.value("bytes"), "as PyTorch");
    }

    /** NumPy gives 3.5 for both. The manual's page on arrays says so. */
    @Test
    void djlsMedianTakesTheLowerMiddleValueAndOnlyTheLastAxis() {
        try (NDManager manager = NDManager.newBaseManager("PyTorch")) {
            assertEquals(2, manager.create(new float[] {1, 2, 5, 6}).median().getFloat());
            assertArrayEquals(
                    new float[] {1, 5},
                    manager.create(new float[][] {{1, 2}, {5, 6}}).median().toFloatArray());
        }
    }
}
