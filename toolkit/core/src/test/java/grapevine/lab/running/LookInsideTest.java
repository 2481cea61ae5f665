package grapevine.lab.running;

import static grapevine.fixtures.Refusals.refused;
import static grapevine.fixtures.StandardError.linesOf;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Unchecked;
import grapevine.algorithms.GradientTracking;
import grapevine.algorithms.PushSum;
import grapevine.attacks.SignFlip;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Algorithm;
import grapevine.core.Round;
import grapevine.core.relay.Relaying;
import grapevine.data.Digits;
import grapevine.graph.ColumnStochasticWeights;
import grapevine.graph.Topology;
import grapevine.metrics.PersonalAccuracy;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import grapevine.training.Momentum;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tech.tablesaw.api.Table;

/** A run shows its state, its clients and their messages. */
class LookInsideTest {
    private static final Experiment FOUR = Experiment.ring(4).task(Agreement.from(3, 6, 9, 12));
    private static final Experiment DIGITS =
            Experiment.ring(8).data(new Digits(200, 50, 0)).model("softmax").batch(4);

    @Test
    void theStateIsListedAndReadByName() {
        // from x = 0, the gradients x - c are -3 and 4, and so is the first tracker
        Run run = Experiment.complete(2)
                .task(Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{3}, {-4}}))
                .algorithm(new GradientTracking())
                .run(1);
        assertArrayEquals(new double[][] {{-3}, {4}}, run.state("tracker"));
        assertArrayEquals(run.models(), run.state("models"));
        Table state = run.state();
        assertEquals(
                List.of("models", "tracker", "gradients"),
                state.stringColumn("name").asList());
        assertEquals(
                List.of("tracker", "2 x 1", "-3", "4", "3.536"),
                IntStream.range(0, 5).mapToObj(k -> state.getString(1, k)).toList());
        refused("state(name) needs one of models, tracker, gradients, got momentum", () -> run.state("momentum"));
    }

    @Test
    void theStateHasTheOptimizersBuffersAndSurvivesALook() {
        Experiment heavy = DIGITS.trainWith(new Momentum(0.9)).topology(Topology.federated(8, 3));
        Run run = heavy.run(2);
        assertEquals(8, run.state("optimizerBuffers").length);
        assertEquals(2, run.state().rowCount());
        assertArrayEquals(heavy.run(4).models(), run.run(2).models());
    }

    @Test
    void aClientReceivesWhatItsNeighboursSent() {
        Run run = FOUR.run(1);
        assertEquals(List.of(1, 3), run.received(0).intColumn("sender").asList());
        assertArrayEquals(new double[][] {{12}}, run.received(0, 3));
        assertEquals(0, run.received(0, 2).length);
        assertEquals(8, run.history().last().messages());
        // after one round client 3 has (9 + 12 + 3) / 3, and no repetition is needed any more
        run.run(1);
        assertEquals(List.of(), linesOf(() -> assertEquals(8, run.received(0, 3)[0][0], 1e-12)));
        assertEquals(0, FOUR.run(0).received(0).rowCount());
        refused("received(client) needs a client in 0 .. 3, got 4", () -> run.received(4));
    }

    @Test
    void lateAndForgedMessagesAreShownAsTheyArrive() {
        Run late = FOUR.channel(c -> c.delay(2)).run(2);
        assertEquals(0, late.received(0).rowCount());
        assertEquals(
                List.of(1, 1),
                late.run(1).received(0).intColumn("sent in round").asList());
        Run attacked = FOUR.attack(1, new SignFlip(1)).run(1);
        int attacker = attacked.clients().booleanColumn("attacker").indexOf(true), next = (attacker + 1) % 4;
        assertEquals(-3.0 * (attacker + 1), attacked.received(next, attacker)[0][0]);
        Table messages = attacked.received(next);
        assertEquals(
                "from an attacker",
                messages.getString(messages.intColumn("sender").indexOf(attacker), "fault"));
    }

    static Stream<Experiment> averaging() {
        Experiment talk = Experiment.ring(5).task(new Agreement(5, 3)).learningRate(0.1);
        return Stream.of(
                talk.channel(c -> c.drop(0.4)),
                talk.channel(c -> c.reorder(0.5)),
                talk.availability(a -> a.churn(0.3)).attack(1, new SignFlip()),
                talk.asynchronous().channel(c -> c.reorder(0.5)));
    }

    /** x_i + sum_j w_ij (message_j - x_i) is the new model. */
    @ParameterizedTest
    @MethodSource("averaging")
    void theMessagesAndTheirWeightsExplainEachRound(Experiment experiment) {
        Run run = Unchecked.run(experiment, 1);
        for (int round = 0; round < 8; round++) {
            double[][] before = run.models(), after = run.run(1).models();
            for (int i = 0; i < 5; i++) {
                double expected = before[i][0];
                Table messages = run.received(i);
                for (int row = 0; row < messages.rowCount(); row++) {
                    double sent = run.received(i, messages.intColumn("sender").get(row))[0][0];
                    expected += messages.doubleColumn("link weight").get(row) * (sent - before[i][0]);
                }
                assertEquals(expected, after[i][0], 1e-3, "weights are shown with four digits");
            }
        }
    }

    static Stream<Experiment> watched() {
        return Stream.of(
                DIGITS.klAdam(),
                DIGITS.algorithm(new GradientTracking())
                        .channel(c -> c.flipBits(0.1).checksums(true)),
                DIGITS.channel(c -> c.compress(new TopK(0.1))),
                DIGITS.algorithm(new PushSum()).channel(c -> c.reorder(0.3).delay(1)),
                DIGITS.topology(Topology.federated(8, 3)).channel(c -> c.drop(0.2)));
    }

    @ParameterizedTest
    @MethodSource("watched")
    @Tag("slow")
    void askingChangesNoNumber(Experiment experiment) {
        Run run = experiment.run(3), plain = experiment.run(6);
        run.received(1);
        String logged = run.run(3).received(1).printAll();
        assertArrayEquals(plain.models(), run.models());
        assertEquals(plain.history().last().bytes(), run.history().last().bytes());
        assertEquals(plain.received(1).printAll(), logged);
        assertTrue(run.received(1).rowCount() > 0);
    }

    @Test
    void compressedAndCorruptedMessagesAreShownAsTheyArrive() {
        Run coarse = DIGITS.channel(c -> c.compress(new Quantized(2))).run(1);
        assertTrue(Arrays.stream(coarse.received(0, 1)[0]).distinct().count() <= 4);
        Run corrupted = Experiment.complete(9)
                .consensusOnly()
                .consensus(new CoordinateMedian())
                .channel(c -> c.corrupt(0.1))
                .run(1);
        long faults = 0;
        for (int i = 0; i < 9; i++) {
            Table messages = corrupted.received(i);
            for (int row = 0; row < messages.rowCount(); row++) {
                boolean said = messages.getString(row, "fault").equals("corrupted");
                assertEquals(
                        said,
                        Double.isNaN(corrupted.received(i, messages.intColumn(0).get(row))[0][0]));
                faults += said ? 1 : 0;
            }
        }
        assertTrue(faults > 0);
    }

    @Test
    void aDuplicatedShareIsMarkedAndWeighsTwice() {
        Table messages = Experiment.star(9)
                .consensusOnly()
                .mixing(new ColumnStochasticWeights())
                .algorithm(new PushSum())
                .channel(c -> c.duplicate(0.5))
                .run(1)
                .received(0);
        assertEquals(2, messages.stringColumn("fault").countUnique());
        for (int row = 0; row < messages.rowCount(); row++)
            assertEquals(
                    messages.getString(row, "fault").equals("duplicated") ? 1 : 0.5,
                    messages.doubleColumn("link weight").get(row));
    }

    @Test
    void withAServerAllClientsSeeWhatItReceived() {
        Run run = DIGITS.topology(Topology.federated(8, 3)).run(2);
        List<Integer> senders = run.received(0).intColumn("sender").asList();
        assertEquals(3, senders.size());
        Table clients = run.clients();
        assertEquals(
                senders,
                clients.where(clients.booleanColumn("took part").isTrue())
                        .intColumn(0)
                        .asList());
        assertEquals(senders, run.received(7).intColumn("sender").asList());
        double mean =
                senders.stream().mapToDouble(j -> run.received(0, j)[0][400]).sum() / 3;
        assertEquals(run.models()[0][400], mean, 1e-6);
    }

    /** Sends each neighbour 10 sender + receiver, and drifts by a number that no repetition gets again. */
    record Addressed(boolean drifts) implements Algorithm<Addressed.State> {
        static final AtomicInteger CALLS = new AtomicInteger();

        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray zero = state.models().get("0:1").zerosLike();
            Relaying.relay(round.messages(), (from, to) -> new NDList(zero.add(10 * from + to)));
            return new State(state.models().add(drifts ? CALLS.incrementAndGet() : 0));
        }
    }

    @Test
    void aClientSeesOnlyTheRelayedMessagesThatAreMeantForIt() {
        Run run = FOUR.algorithm(new Addressed(false)).run(1);
        assertArrayEquals(new double[][] {{12}}, run.received(2, 1));
        assertArrayEquals(new double[][] {{32}}, run.received(2, 3));
    }

    @Test
    void aRunThatDoesNotRepeatShowsTheMessagesOfItsNextRound() {
        Run run = FOUR.algorithm(new Addressed(true)).run(2);
        assertEquals(
                "received(client) needs to repeat the run, got other models, as after a change of its code, its data or a rule of Grapevine;"
                        + " the run keeps its messages from now on, so call run(1) and ask again",
                assertThrows(IllegalStateException.class, () -> run.received(0)).getMessage());
        assertEquals(2, run.run(1).received(0).rowCount());
    }

    @Test
    void theTableOfClientsPutsEachScoreIntoItsClientsRow() {
        Run run = DIGITS.attack(2, new SignFlip())
                .availability(a -> a.crash(1, 5))
                .run(2);
        Table clients = run.clients();
        assertEquals(25, clients.intColumn("examples").get(0));
        assertEquals("1, 7", clients.getString(0, "neighbours"));
        assertEquals(5, clients.booleanColumn("available").indexOf(false));
        assertFalse(clients.containsColumn("consensusDistance"));
        Table honest = clients.where(clients.booleanColumn("attacker").isFalse());
        assertEquals(2, clients.doubleColumn("loss").countMissing());
        assertArrayEquals(
                run.history().last().values().get("loss"),
                honest.doubleColumn("loss").asDoubleArray());
        double square = clients.where(clients.booleanColumn("counted").isTrue())
                .doubleColumn("distanceFromMean")
                .square()
                .mean();
        assertEquals(run.value("consensusDistance"), Math.sqrt(square), 1e-5);
        assertEquals(
                honest.intColumn("client").asList(),
                run.measure(new PersonalAccuracy()).intColumn("client").asList());
    }
}
