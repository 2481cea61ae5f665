package grapevine.teaching;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.Round;
import grapevine.fixtures.Phased;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.TestSize;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A party's state depends only on its own data and on what it has received. */
@Tag("slow")
class LocalityLawTest {
    private static final int SHARE = TestSize.LONG ? 1 : 30;

    /** Each algorithm gets another twelfth of the scenarios, and all in the long run. */
    @ParameterizedTest
    @MethodSource("grapevine.teaching.ShippedAlgorithmsTest#shipped")
    void aShippedAlgorithmKeepsTheLaw(Class<?> type) throws ReflectiveOperationException {
        Algorithm<?> algorithm =
                SmallTasks.small((Algorithm<?>) type.getConstructor().newInstance());
        int offset = Math.floorMod(type.getName().hashCode(), SHARE);
        List<List<Scenario>> some = HiddenChange.scenarios(Trial.of(algorithm)).stream()
                .map(all -> IntStream.range(0, all.size())
                        .filter(k -> k == 0 || k % SHARE == offset || algorithm.computesApart())
                        .mapToObj(all::get)
                        .toList())
                .toList();
        Findings findings =
                new Findings(type.getSimpleName(), some, scenario -> new HiddenChange(scenario, algorithm).broken());
        assertTrue(findings.hold(), findings::toString);
    }

    @Test
    void gossipSgdKeepsTheLawUnderEveryOption() {
        Findings findings = Laws.locality(new GossipSgd());
        assertTrue(findings.hold(), findings::toString);
    }

    /** Uses the mean of all models: in its messages, or only in a part of its state that it never sends. */
    record Averages(boolean sendsIt) implements Algorithm<Averages.State> {
        record State(NDArray models, NDArray mean) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0, X0.zerosLike());
        }

        @Override
        public State step(State s, Round round) {
            NDArray X = s.models().sub(round.gradients(s.models()).mul(0.1));
            NDArray mean = X.zerosLike().add(X.mean(new int[] {0}));
            return sendsIt ? new State(round.mix(X.add(mean).div(2)), s.mean()) : new State(round.mix(X), mean);
        }
    }

    @Test
    void aMeanOverAllRowsIsFoundAlsoIfItOnlyChangesMessages() {
        Map<String, String> broken = Laws.locality(new Averages(true)).broken();
        assertEquals(
                "Client 0 gets other data in round 1. After round 1, \"models\" of client 2 has changed, although no message can have told it. So no options were tried on this network.",
                broken.get("ring(8)"));
        assertFalse(broken.containsKey("federated(8, 8)"), "the server hears everybody");
        assertTrue(broken.containsKey("federated(8, 8).channel(c -> c.drop(0.4))"), broken::toString);
    }

    @Test
    void everyPartOfTheStateCounts() {
        assertTrue(leak(new Averages(false), "ring(8)").contains("\"mean\" of client 2"));
    }

    /** Keeps its left neighbour's model, from an array that all clients share. */
    record Peeks() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            double[] shared = new double[all.size()];
            all.clients(me -> {
                me.model().train(0.1);
                shared[me.id()] = me.model().weights().getDouble(0);
                me.sendToNeighbors("model", me.model().weights());
            });
            all.clients(me -> me.memory().put("left", shared[(me.id() + 1) % shared.length]));
        }
    }

    @Test
    void aMessageThatIsDroppedOrLateMustNotBeKnown() {
        assertEquals("", leak(new Peeks(), "ring(8)"));
        for (String fault : List.of("drop(0.4)", "delay(2)", "staleness(2)"))
            assertTrue(
                    leak(new Peeks(), "ring(8).channel(c -> c." + fault + ")").contains("\"left\""), fault);
    }

    private static String leak(Algorithm<?> algorithm, String calls) {
        Scenario scenario = Scenario.of(Trial.of(algorithm)).get(0).stream()
                .filter(one -> one.toString().equals(calls))
                .findFirst()
                .orElseThrow();
        return new HiddenChange(scenario, algorithm).broken().orElse("");
    }

    @Test
    void anAlgorithmThatNeverRunsDoesNotKeepTheLaw() {
        record Refuses() implements ClientAlgorithm {
            @Override
            public void round(Federation all) {
                throw new IllegalArgumentException("never");
            }
        }
        assertTrue(Laws.locality(new Refuses()).broken().get("ring(8)").contains("never"));
    }

    @Test
    void aServerHasNoStatisticsOfClientsThatHaveSentNothing() {
        Findings findings =
                Laws.locality(new Phased(all -> all.clients(me -> me.model().train(0.1))));
        assertTrue(findings.hold(), findings::toString);
    }
}
