package grapevine;

import static grapevine.core.MessageKind.MODEL;
import static grapevine.core.MessageKind.SHARES;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import grapevine.attacks.SignFlip;
import grapevine.channel.Channel;
import grapevine.channel.Choco;
import grapevine.channel.ConstantTime;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.Messages;
import grapevine.core.Messages.Message;
import grapevine.core.Round;
import grapevine.core.Task;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.fixtures.WrappedTask;
import grapevine.machine.fusion.Fusion;
import grapevine.tasks.Quadratic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The arrays of named messages keep their numbers, shapes and types as long as they are needed, and no longer. */
class MessageArraysTest {
    private static final int CLIENTS = 4;
    private static final List<UnaryOperator<Experiment>> NETWORKS = List.of(
            e -> e,
            e -> e.channel(c -> c.staleness(2).reorder(0.3)).availability(a -> a.churn(0.2)),
            e -> e.channel(c -> c.reorder(0.3).compress(new TopK(0.5))).attack(1, new SignFlip()),
            e -> e.channel(c -> c.staleness(1).drop(0.2)).attack(1, new SignFlip().onUpdates()),
            e -> e.channel(c -> c.delay(2).compress(new Choco(new Quantized(8), 1))),
            e -> e.availability(a -> a.churn(0.3)));

    @TempDir
    Path folder;

    public record Models(NDArray models) implements Algorithm.State {}

    /** Random models in float32. */
    public record Floats(int width) implements WrappedTask {
        @Override
        public Task inner() {
            return Quadratic.of(new double[CLIENTS][width], new double[CLIENTS][width]);
        }

        @Override
        public int clients() {
            return CLIENTS;
        }

        @Override
        public NDArray start(NDManager manager, RandomGenerator random) {
            double[] numbers =
                    new SplittableRandom(1).doubles((long) CLIENTS * width).toArray();
            return manager.create(numbers, new Shape(CLIENTS, width)).toType(DataType.FLOAT32, false);
        }

        @Override
        public Map<String, double[]> evaluate(NDArray X) {
            return Map.of();
        }
    }

    /**
     * Sends in several ways.
     *
     * @param careless whether it sends lazy arrays, and overwrites what it has sent or read
     */
    public record Talker(boolean served, boolean careless) implements Algorithm<Models> {
        @Override
        public Models init(NDArray X0) {
            return new Models(X0);
        }

        @Override
        public Models step(Models state, Round round) {
            Messages messages = round.messages();
            NDArray X = (careless ? state.models() : Fusion.read(state.models())).mul(0.5);
            List<List<Message>> inboxes = new ArrayList<>();
            if (served) {
                List<Message> uploads = messages.named("model", MODEL).toServer(i -> new NDList(X.get(i)));
                NDArray sum = sum(X.get(0).zerosLike(), uploads);
                inboxes.addAll(messages.named("model").fromServer(i -> new NDList(sum)));
            } else inboxes.addAll(messages.named("model", MODEL).send((i, j) -> new NDList(X.get(i))));
            NDArray Y = round.local().t() % 3 == 1
                    ? X.duplicate()
                    : messages.named("mean", MODEL)
                            .relativeTo(MessageReference.LAST_EXCHANGE)
                            .mix(X);
            Y = Y.add(messages.named("shares", SHARES)
                    .relativeTo(MessageReference.ZERO)
                    .mix(X));
            if (careless) X.muli(0);
            NDList rows = new NDList();
            for (List<Message> inbox : inboxes) rows.add(sum(Y.get(rows.size()), inbox));
            return new Models(NDArrays.stack(rows));
        }

        private NDArray sum(NDArray own, List<Message> inbox) {
            NDArray sum = own;
            for (Message message : inbox) {
                sum = sum.add(message.parts().head().mul(0.125));
                if (careless) message.parts().head().muli(0);
            }
            return sum;
        }
    }

    /** Sends parts of unusual shapes and types, and adds up what arrives. */
    public record UnusualParts() implements Algorithm<Models> {
        @Override
        public Models init(NDArray X0) {
            return new Models(X0);
        }

        @Override
        public Models step(Models state, Round round) {
            NDManager m = state.models().getManager();
            NDList parts = new NDList(
                    m.create(1.5f),
                    m.zeros(new Shape(0)),
                    m.zeros(new Shape(2, 0), DataType.INT64),
                    m.create(new boolean[] {true, false}),
                    m.create(7),
                    m.create(new int[] {1, 2, 3, 4}, new Shape(2, 1, 2)),
                    m.create(new double[] {1, 2, 3, 4, 5, 6}, new Shape(2, 3)).transpose());
            MessageKind[] kinds =
                    Collections.nCopies(parts.size(), MessageKind.VALUES).toArray(MessageKind[]::new);
            double sum = 0;
            for (List<Message> inbox :
                    round.messages().named("a \"name\"/ü", kinds).send((i, j) -> parts))
                for (Message message : inbox)
                    for (int k = 0; k < parts.size(); k++) {
                        NDArray part = message.parts().get(k);
                        assertEquals(parts.get(k).getShape(), part.getShape());
                        assertEquals(parts.get(k).getDataType(), part.getDataType());
                        if (part.isEmpty()) continue;
                        for (double x : part.toType(DataType.FLOAT64, true).toDoubleArray())
                            sum = 0.99 * sum + (Double.isNaN(x) ? 0 : Math.atan(x));
                    }
            return new Models(state.models().add(sum));
        }
    }

    private static Experiment ring(int width, String engine) {
        return Experiment.ring(CLIENTS).task(new Floats(width)).engine(engine).algorithm(new Talker(false, true));
    }

    private static List<Experiment> onGraphs(Experiment ring) {
        List<Experiment> all = new ArrayList<>(
                NETWORKS.stream().map(network -> network.apply(ring)).toList());
        all.add(all.get(2).asynchronous().timing(t -> t.link(new ConstantTime(0.3))));
        return all;
    }

    private static List<Experiment> talkers(int width) {
        List<Experiment> all = onGraphs(ring(width, "PyTorch"));
        all.add(Experiment.federated(CLIENTS, CLIENTS)
                .task(new Floats(width))
                .engine("PyTorch")
                .algorithm(new Talker(true, true))
                .channel(c -> c.compress(new TopK(0.5)))
                .attack(1, new SignFlip().onUpdates()));
        return all;
    }

    private static void forEach(List<Experiment> all, Consumer<Experiment> check) {
        assertAll(all.stream()
                .map(e -> () -> assertAll(e.toString(), () -> StandardError.linesOf(() -> check.accept(e)))));
    }

    private static void assertNear(Run expected, Run found) {
        for (int i = 0; i < CLIENTS; i++) assertArrayEquals(expected.models()[i], found.models()[i], 1e-5);
    }

    private void assertResumes(Run run) {
        Path file = folder.resolve("saved.run");
        try (Run resumed = run.save(file).experiment().resume(file)) {
            assertArrayEquals(
                    run.run(4).models(),
                    resumed.run(4).models(),
                    run.experiment().toString());
        }
    }

    @Test
    @Tag("slow")
    void lazyAndOverwrittenArraysArriveAsTheyWereSent() {
        forEach(talkers(12_500), e -> {
            Talker careful = new Talker(e.topology().participants() > 0, false);
            try (Run lazy = e.run(5);
                    Run plain = e.algorithm(careful).run(5)) {
                assertNear(plain, lazy);
            }
        });
    }

    @Test
    @Tag("slow")
    void theNumberOfArraysDoesNotGrow() {
        forEach(talkers(3), e -> {
            try (Run run = e.run(20)) {
                // A pairwise exchange holds its arrays while it lasts, so the fewest count.
                int[] fewest = {Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE};
                for (int t = 0; t < 80; t++) {
                    run.run(1);
                    fewest[t / 20] = Math.min(fewest[t / 20], arrays(run));
                    run.untilBytes((double) run.history().last().bytes());
                }
                assertTrue(fewest[3] < fewest[0] + 20, fewest[0] + " arrays became " + fewest[3]);
            }
        });
    }

    private static int arrays(Run run) {
        return Insides.of(run).simulation().state(parts -> ((NDArray) parts.get("models"))
                .getManager()
                .getParentManager()
                .getManagedArrays()
                .size());
    }

    @ParameterizedTest
    @EngineSource({"Java", "PyTorch", "MXNet"})
    @Tag("slow")
    void emptyScalarAndIntegerPartsAreSavedInTransit(String engine) {
        Experiment ring = ring(3, engine).algorithm(new UnusualParts());
        List<Experiment> all = onGraphs(ring);
        all.add(ring.channel(c -> c.staleness(1).flipBits(0.9)));
        all.add(ring.channel(c -> c.staleness(1).flipBits(0.9).corrupt(0.3).compress(new Quantized(4))));
        forEach(all, e -> {
            try (Run run = e.run(3)) {
                assertResumes(run);
                run.received(0);
            }
        });
    }

    private static Run fork(Run run, UnaryOperator<Experiment> network) {
        return Insides.fork(
                run,
                e -> network.apply(
                        e.channel(new Channel()).availability(a -> a.churn(0)).withoutAttack()),
                note -> {},
                warning -> {});
    }

    @Test
    @Tag("slow")
    @SuppressWarnings("try") // a fork has to outlive its parent
    void aForkToAnotherNetworkOutlivesItsRunAndCanBeResumed() {
        forEach(onGraphs(ring(3, "PyTorch")).subList(0, NETWORKS.size()), e -> {
            for (UnaryOperator<Experiment> network : NETWORKS)
                try (Run run = e.run(5);
                        Run fork = fork(run, network)) {
                    run.close();
                    assertResumes(fork);
                } catch (IllegalArgumentException refused) {
                    assertTrue(
                            refused.getMessage().contains("needs a network that delivers the shares in transit"),
                            refused::toString);
                }
        });
    }

    /** From 1,024 columns on, a separable algorithm may get only the rows of the clients that are there. */
    @Test
    void messagesFromBeforeAForkArriveEvenIfTheirSenderIsAbsent() {
        List<Double> firsts = new ArrayList<>();
        for (int width : List.of(1, 1024)) {
            double[][] zeros = new double[CLIENTS][width];
            Experiment late = Experiment.ring(CLIENTS)
                    .task(Quadratic.of(zeros, zeros))
                    .algorithm(new Counter())
                    .channel(c -> c.staleness(1));
            try (Run run = late.run(1);
                    Run fork = fork(run, e -> e.availability(a -> a.crash(1, 1)))) {
                firsts.add(fork.run(2).models()[0][0]);
            }
        }
        assertEquals(List.of(2.0, 2.0), firsts);
    }

    /** Sends shares in the first round, and counts those that arrive. */
    public record Counter() implements Algorithm<Models> {
        @Override
        public Models init(NDArray X0) {
            return new Models(X0);
        }

        @Override
        public boolean separable() {
            return true;
        }

        @Override
        public Models step(Models state, Round round) {
            NDArray X = state.models();
            double[] counts = round
                    .messages()
                    .named("once", SHARES)
                    .send((i, j) -> round.local().t() == 0 ? new NDList(X.get(i)) : null)
                    .stream()
                    .mapToDouble(List::size)
                    .toArray();
            return new Models(X.add(X.getManager().create(counts).reshape(-1, 1)));
        }
    }
}
