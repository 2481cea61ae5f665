package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.SERVED;
import static grapevine.clients.ClientFixtures.assertRefusal;
import static grapevine.clients.ClientFixtures.assertRows;
import static grapevine.fixtures.Phased.each;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.FedAvg;
import grapevine.channel.Choco;
import grapevine.clients.ClientFixtures.Averaging;
import grapevine.clients.ClientFixtures.Gossip;
import grapevine.core.Client;
import grapevine.core.Compression;
import grapevine.core.Layout;
import grapevine.core.Learner;
import grapevine.core.MessageKind;
import grapevine.fixtures.Phased;
import grapevine.graph.Topology;
import grapevine.training.LocalLayers;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compressions that ask for the tensors of a message. */
class TensorCompressionTest {
    private static final String BODY = "1.weight [8, 784], 1.bias [8]", HEAD = "3.weight [10, 8], 3.bias [10]";
    private static final Set<String> SEEN = new ConcurrentSkipListSet<>();

    /** Sends the signs and the mean size of each tensor, for a byte. */
    record Signs() implements Compression {
        @Override
        public NDArray sent(NDArray A, NDArray known, Layout layout, IntFunction<RandomGenerator> random) {
            SEEN.add(layout.slices().stream()
                    .map(one -> one.name() + " " + one.shape())
                    .collect(Collectors.joining(", ")));
            return layout.map(A, (tensor, T) -> signs(T.reshape(T.size(0), -1)).reshape(T.getShape()));
        }

        @Override
        public long bytes(Layout layout, DataType type, boolean first) {
            return layout.slices().size();
        }
    }

    /** The compression Signs, written with the fixed offsets of the tensors of mlp(8). */
    record ByOffsets() implements Compression {
        @Override
        public NDArray sent(NDArray A, NDArray known) {
            return signs(A.get(":, :6272"))
                    .concat(signs(A.get(":, 6272:6280")), 1)
                    .concat(signs(A.get(":, 6280:6360")), 1)
                    .concat(signs(A.get(":, 6360:")), 1);
        }

        @Override
        public long bytes(long width, DataType type, boolean first) {
            return 4;
        }
    }

    record Priceless() implements Compression {
        @Override
        public NDArray sent(NDArray A, NDArray known) {
            return A.duplicate();
        }
    }

    record Unfinished() implements Compression {
        @Override
        public long bytes(long width, DataType type, boolean first) {
            return width;
        }
    }

    private static NDArray signs(NDArray A) {
        return A.sign().mul(A.abs().mean(new int[] {1}, true));
    }

    private static Set<String> seen(Experiment experiment) {
        SEEN.clear();
        experiment.channel(c -> c.compress(new Signs())).run(1).close();
        return Set.copyOf(SEEN);
    }

    private static Experiment uploading(Consumer<Client> send) {
        return SERVED.algorithm(each(send));
    }

    @Test
    void aServersAnswersBringTheirTensors() {
        Phased update = new Phased(all -> all.server(server -> {
            server.model().set(server.model().weights().add(1));
            server.shareModel("body");
            server.sendToClients("update", server.model().part("head").weights().mul(0.1));
            server.sent("update")
                    .as(MessageKind.SHARES)
                    .layout(server.model().part("head").layout());
        }));
        SEEN.clear();
        try (Run run = SERVED.algorithm(update)
                .channel(c -> c.compressAnswers(new Signs()))
                .run(1)) {
            assertEquals(Set.of(BODY, HEAD), SEEN);
            assertEquals(3 * 4, run.history().last().bytes());
        }
    }

    @Test
    void aCompressionByTensorsEqualsOneByOffsetsInNumbersAndBytes() {
        for (Experiment one : List.of(
                DIGITS.gossipSgd(0.1),
                DIGITS.gossipSgd(0.1).asynchronous(),
                DIGITS.algorithm(new Gossip(0.1)).channel(c -> c.drop(0.3)),
                SERVED.algorithm(new FedAvg(0.1)),
                SERVED.algorithm(new Averaging(0.1)))) {
            double gamma = one.topology().participants() > 0 ? 1 : 0.5;
            try (Run tensors = one.channel(c -> c.compress(new Choco(new Signs(), gamma)))
                            .run(3);
                    Run offsets = one.channel(c -> c.compress(new Choco(new ByOffsets(), gamma)))
                            .run(3)) {
                assertRows(offsets.models(), tensors.models(), 1e-7);
                assertEquals(
                        offsets.history().last().bytes(),
                        tensors.history().last().bytes());
            }
        }
    }

    @Test
    void aServersAnswersHaveTheLayoutOfWhatItShares() {
        SEEN.clear();
        SERVED.algorithm(new Averaging(0.1, List.of("3[0:2]")))
                .channel(c -> c.compressAnswers(new Signs()))
                .run(2)
                .close();
        assertEquals(Set.of("3.weight [2, 8], 3.bias [2]"), SEEN);
    }

    @Test
    void localLayersAreLeftOutOfTheLayout() {
        assertEquals(Set.of(BODY), seen(DIGITS.trainWith(new LocalLayers(1))));
        assertEquals(Set.of(BODY), seen(DIGITS.algorithm(new Gossip(0.1)).trainWith(new LocalLayers(1))));
    }

    @Test
    void aMessageHasTheLayoutOfItsOriginItsShapeOrItsDeclaration() {
        assertEquals(
                Set.of(HEAD),
                seen(uploading(
                        me -> me.sendToServer("m", me.model().part("head").weights()))));
        assertEquals(
                Set.of(BODY + ", " + HEAD),
                seen(uploading(me -> me.sendToServer("m", me.model().gradient()))));
        assertEquals(Set.of("m [2, 3]"), seen(uploading(me -> me.sendToServer(
                        "m", me.manager().arange(6f).reshape(2, 3))
                .as(MessageKind.VALUES))));
        assertEquals(
                Set.of(BODY, HEAD),
                seen(uploading(me -> {
                            Learner part = me.model().part(me.id() % 2 == 0 ? "head" : "body");
                            me.sendToServer("m", part.gradient()).layout(part.layout());
                        })
                        .topology(Topology.federated(4, 4))));
        assertEquals(Set.of(HEAD), seen(DIGITS.algorithm(each(me -> {
            Learner head = me.model().part("head");
            me.sendToNeighbors("m", head.gradient()).layout(head.layout());
        }))));
    }

    @Test
    void aVectorOfUnknownTensorsIsRefused() {
        Experiment undeclared = uploading(
                me -> me.sendToServer("m", me.model().part("head").gradient()).as(MessageKind.SHARES));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> seen(undeclared))
                .getMessage()
                .contains(".layout(part.layout())"));
    }

    @Test
    void aWrongLayoutAndAMissingSizeAreRefused() {
        assertRefusal("layout(layouts) needs a layout of 90 numbers, got one of 6370", uploading(me -> me.sendToServer(
                        "m", me.model().part("head").gradient())
                .layout(me.model().layout())));
        assertRefusal(
                "compress(compression) needs a method public long bytes(long width, DataType type, boolean first), got Priceless without one",
                DIGITS.channel(c -> c.compress(new Priceless())));
    }

    @Test
    void aCompressionThatSendsNothingIsToldWhichMethodToWrite() {
        assertRefusal(
                "compress(compression) needs a method public NDArray sent(NDArray A, NDArray known), got Unfinished without one",
                DIGITS.channel(c -> c.compress(new Unfinished())));
    }
}
