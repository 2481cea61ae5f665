package grapevine.channel;

import static grapevine.channel.SmallNetworks.after;
import static grapevine.channel.SmallNetworks.flat;
import static grapevine.channel.SmallNetworks.x;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.Messages;
import grapevine.core.Messages.Message;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.relay.Relaying;
import grapevine.fixtures.NotebookCells;
import grapevine.fixtures.StandardError;
import grapevine.graph.Topology;
import grapevine.metrics.ClientTraffic;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NamedMessagesTest {
    private static final Experiment SIXES = Experiment.ring(4).task(Agreement.from(6, 6, 6, 6));

    /** An algorithm whose step is a lambda, which cannot be a component. */
    record Steps(int number) implements Algorithm<GossipSgd.State> {
        private static final List<BiFunction<NDArray, Round, NDArray>> ALL = new ArrayList<>();

        Steps(BiFunction<NDArray, Round, NDArray> next) {
            this(ALL.size());
            ALL.add(next);
        }

        @Override
        public Set<Promise> promises() {
            return Set.of();
        }

        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            return new GossipSgd.State(ALL.get(number).apply(state.models(), round));
        }
    }

    private static Experiment sending(BiConsumer<NDArray, Messages> calls) {
        return SIXES.algorithm(new Steps((X, round) -> {
            calls.accept(X, round.messages());
            return X.duplicate();
        }));
    }

    private static Experiment occasional(boolean named) {
        return SIXES.algorithm(new Steps((X, round) -> {
            UnaryOperator<NDArray> mix = named
                    ? round.messages().named("extra", MessageKind.MODEL)::mix
                    : A -> round.messages().mix(A, MessageKind.MODEL);
            if (round.local().t() % 5 == 0) mix.apply(X.add(1000)).toDoubleArray();
            return round.mix(X);
        }));
    }

    @Test
    void anOccasionalMessageNeedsANameWhereTheNetworkRemembers() {
        for (Channel channel :
                List.of(new Channel().staleness(1), new Channel().reorder(0.3), new Channel().compress(new TopK(1)))) {
            assertEquals(
                    List.of(),
                    StandardError.warningsOf(() -> assertArrayEquals(
                            x(6, 6, 6, 6),
                            flat(occasional(true).channel(channel).run(20).models()),
                            1e-12)));
            assertEquals(
                    "round 2: a network that remembers messages needs the same unnamed ones in each round, got others from Steps; give each a name, as in round.messages().named(\"model\").mix(X)",
                    assertThrows(
                                    IllegalArgumentException.class,
                                    () -> occasional(false).channel(channel).run(20))
                            .getMessage());
        }
        assertEquals(List.of(), StandardError.warningsOf(() -> occasional(false)
                .channel(c -> c.drop(0.1))
                .run(20)));
    }

    @Test
    void relaySendsNothingForNullAndCountsEachSize() {
        assertEquals(
                0,
                after(1, sending((X, m) -> Relaying.relay(m, (i, j) -> null))).messages());
        assertEquals(
                2,
                after(1, sending((X, m) -> Relaying.relay(m, (i, j) -> i == 0 ? new NDList(X.get(i)) : null)))
                        .messages());
        assertEquals(
                32_032,
                after(
                                1,
                                sending((X, m) -> Relaying.relay(
                                        m, (i, j) -> new NDList(X.get(i).repeat(j == (i + 1) % 4 ? 1 : 1000)))))
                        .bytes());
    }

    @Test
    void wrongAddressesAndNamesAreRefused() {
        refused(
                "send needs neighbours, got a message from client 0 to client 2 in round 1; choose among messages().outNeighbors(0)",
                sending((X, m) -> m.named("a").send(i -> List.of(2), (i, j) -> new NDList(X))));
        refused("pull needs different rows from 0 to 3, got [4]", sending((X, m) -> m.named("a")
                .pull(i -> List.of(4), (i, j) -> null)));
        refused("named(name) needs another name", sending((X, m) -> m.named("a")
                .mix(m.named("a").mix(X))));
        refused("named(name) needs a name", sending((X, m) -> m.named(" ")));
        refused("toServer needs a server, got ring(4)", sending((X, m) -> m.named("a")
                .toServer(i -> null)));
        refused(
                "send needs clients with neighbours",
                sending((X, m) -> m.named("a").send((i, j) -> null)).topology(Topology.federated(4, 4)));
    }

    private static void refused(String start, Experiment e) {
        String message = assertThrows(IllegalArgumentException.class, () -> e.run(1))
                .getMessage()
                .replace("Topology.", "");
        assertTrue(message.startsWith(start), message);
    }

    @Test
    void theServerHearsAllAndAnswersEachAtItsOwnSize() {
        Run run = sending((X, m) -> {
                    int uploads =
                            m.named("up").toServer(i -> new NDList(X.get(i))).size();
                    m.named("down")
                            .fromServer(i -> i == 0
                                    ? null
                                    : new NDList(X.get(i).repeat(i).mul(uploads)));
                })
                .topology(Topology.federated(4, 4))
                .metric(new ClientTraffic())
                .run(1);
        assertArrayEquals(x(0, 8, 16, 24), run.history().last().values().get("bytesReceived"));
        assertEquals(7, run.history().last().messages());
        assertEquals(
                List.of("down", "up", "up", "up", "up"),
                run.received(2).stringColumn("name").asList());
        assertArrayEquals(x(24, 24), run.received(2, Message.SERVER)[0]);
    }

    @Test
    void aLateMessageWaitsForTheNextCallWithItsName() {
        Experiment e = SIXES.algorithm(new Steps(
                (X, round) -> round.messages().named("m" + round.local().t()).mix(X)));
        assertArrayEquals(
                e.run(0).models(), e.channel(c -> c.staleness(1)).run(30).models());
    }

    /** Shares (1, 1) with the counter 1, and then (2, 2) with 2, of which one number is sent. */
    @Test
    void sentSharesKeepTheirRatioUnderTopKAndWarnOfDrops() {
        double[][] ones = {{1, 1}, {1, 1}};
        Experiment e = Experiment.complete(2).task(Quadratic.of(ones, ones)).algorithm(new Steps((X, round) -> {
            NDArray share = X.get(0).add(round.local().t() + 1);
            var inboxes = round.messages()
                    .named("push", MessageKind.SHARES, MessageKind.COUNTER)
                    .send((i, j) -> new NDList(share, share.get(0)));
            assertEquals(2, inboxes.size());
            return X.duplicate();
        }));
        Experiment sparse = e.channel(c -> c.compress(new TopK(0.5)));
        assertEquals(List.of(), StandardError.warningsOf(() -> sparse.run(2)));
        assertArrayEquals(x(2, 2), sparse.run(2).received(0, 1)[0]);
        assertTrue(StandardError.warningsOf(() -> e.channel(c -> c.drop(0.1)).run(1))
                .toString()
                .contains("keep the sum of its shares"));
    }

    record SlowFrom(int sender, int receiver) implements Times {
        @Override
        public double draw(RandomGenerator random, int... who) {
            return who[0] == sender && who[1] == receiver ? 9 : 2;
        }
    }

    @Test
    void aSlowLinkCostsTheSameInEitherDirectionUnlessNothingCrossesIt() {
        for (int from = 0; from < 2; from++) {
            Timing timing = new Timing().link(new SlowFrom(from, 1 - from));
            assertEquals(90, after(10, SIXES.consensusOnly().timing(timing)).time());
            assertEquals(
                    from == 0 ? 90 : 20,
                    after(
                                    10,
                                    sending((X, m) -> m.named("a").send((i, j) -> i == 0 ? new NDList(X) : null))
                                            .timing(timing))
                            .time());
        }
    }

    @Test
    void everyGradientTakesTime() {
        Experiment three = SIXES.algorithm(
                        new Steps((X, round) -> round.mix(X.sub(round.gradients(round.gradients(round.gradients(X)))))))
                .timing(t -> t.compute(new ConstantTime(1)));
        assertEquals(30, after(10, three).time());
        assertEquals(
                10 * 2 * 3 / 4.0,
                three.asynchronous().metric(new ClientTraffic()).run(10).value("busyTime"));
    }

    @Test
    @Tag("slow")
    void theManualsMethodsSendTheBytesThatAreComputedByHand() throws IOException {
        String page = Files.readString(Path.of("../../docs/how-to/own-messages.md"));
        try (NotebookCells cells = new NotebookCells()) {
            cells.run(
                    "import java.util.*; import java.util.stream.*; import static org.junit.jupiter.api.Assertions.*;");
            Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results().forEach(code -> cells.run(code.group(1)));
            cells.run(Files.readString(Path.of("src/test/resources/messages/methods.jsh")));
        }
    }
}
