package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.SERVED;
import static grapevine.clients.ClientFixtures.assertRefusal;
import static grapevine.clients.ClientFixtures.assertRows;
import static grapevine.clients.ClientFixtures.column;
import static grapevine.fixtures.Phased.each;
import static grapevine.fixtures.SmallTasks.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Results;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.GossipSgd;
import grapevine.channel.ConstantTime;
import grapevine.channel.TopK;
import grapevine.clients.ClientFixtures.Averaging;
import grapevine.clients.ClientFixtures.Gossip;
import grapevine.consensus.CoordinateMedian;
import grapevine.core.Client;
import grapevine.core.MessageKind;
import grapevine.core.Metric;
import grapevine.data.SharedExamples;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.TestEngines.EngineSource;
import grapevine.graph.Topology;
import grapevine.tasks.Agreement;
import grapevine.teaching.Law;
import grapevine.teaching.Laws;
import grapevine.training.Momentum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Phases, messages and memory, on numbers that can be followed by hand. */
class PhasesTest {
    private static final Experiment RING = Experiment.ring(4).task(Agreement.from(0, 3, 6, 15)),
            SERVER = RING.topology(Topology.federated(4, 4));

    @ParameterizedTest
    @EngineSource({"Java", "PyTorch", "MXNet"})
    void anInboxHasTheMeanAndTheSingleMessages(String engine) {
        Run run = RING.engine(engine)
                .algorithm(each(me -> me.sendToNeighbors("x", me.model().weights()), me -> {
                    me.model().set(me.inbox("x").weightedMean());
                    for (var message : me.inbox("x"))
                        me.memory(message.sender()).put("term", message.weight() * message.number(0));
                }))
                .run(1);
        assertArrayEquals(new double[] {6, 3, 8, 7}, column(run.models()), 1e-6); // (15 + 0 + 3) / 3, ...
        assertArrayEquals(new double[] {Double.NaN, 1, Double.NaN, 5}, run.state("link.term")[0], 1e-6);
        assertEquals(8, run.history().last().messages());
    }

    @Test
    void aServerAveragesSomeOfItsMessages() {
        Function<Double, Experiment> above = least -> SERVER.algorithm(new Phased(all -> {
            all.clients(me -> me.sendToServer("x", me.model().weights()));
            all.server(server -> server.sendTo(
                    1,
                    "mean",
                    server.inbox("x").where(one -> one.number(0) > least).weightedMean()));
            all.clients(me -> me.model().set(me.inbox("mean").valueOr(me.model().weights())));
        }));
        assertArrayEquals(
                new double[] {0, 10.5, 6, 15}, column(above.apply(4.0).run(1).models()), 1e-12);
        assertRefusal("got none, although others have reached the server", above.apply(99.0));
    }

    @Test
    void aNameCanBeUsedInSeveralPhases() {
        Phased thrice = new Phased(all -> IntStream.range(0, 3).forEach(k -> new Gossip(0.1).round(all)));
        assertRows(RING.run(6).models(), RING.algorithm(thrice).run(2).models(), 1e-12);
    }

    @Test
    void onlyWhatIsSentIsCountedAndAnEmptyInboxLeavesTheOwnTerm() {
        Run run = RING.algorithm(each(
                        me -> {
                            if (me.id() == 3) me.sendToNeighbors("x", me.model().weights());
                            if (me.id() == 0) me.sendTo(1, "request");
                        },
                        me -> me.model()
                                .set(me.inbox("x")
                                        .weightedMean(me.model().weights())
                                        .add(me.inbox("request").size()))))
                .run(1);
        assertArrayEquals(new double[] {5, 4, 9, 15}, column(run.models()), 1e-12);
        assertEquals(2 * Double.BYTES + 1, run.history().last().bytes());
    }

    @Test
    void aLateMessageArrivesInARoundInWhichNobodySends(@TempDir Path folder) {
        Experiment late = RING.channel(c -> c.staleness(2)).algorithm(new Phased(all -> {
            all.clients(me -> {
                if (all.t() == 0 && me.id() == 3) me.sendTo(0, "x", me.model().weights());
            });
            all.clients(me -> me.model().set(me.inbox("x").valueOr(me.model().weights())));
        }));
        assertEquals(0, late.run(2).save(folder.resolve("run")).models()[0][0]);
        assertEquals(15, late.resume(folder.resolve("run")).run(1).models()[0][0]);
    }

    @Test
    void aDefenceMergesMessagesToChosenNeighbours() {
        Phased pushing = each(
                me -> me.neighbors().forEach(j -> me.sendTo(j, "x", me.model().weights())),
                me -> me.model().set(me.inbox("x").weightedMean()));
        assertArrayEquals(
                new double[] {3, 3, 6, 6},
                column(RING.consensus(new CoordinateMedian())
                        .algorithm(pushing)
                        .run(1)
                        .models()),
                1e-12);
        assertRefusal(
                "needs an algorithm that merges by weightedMean()",
                RING.consensus(new CoordinateMedian())
                        .algorithm(each(me -> me.sendToNeighbors("x", me.array(1)), me -> me.inbox("x")
                                .forEach(one -> {}))));
    }

    @ParameterizedTest
    @EngineSource({"PyTorch", "MXNet"})
    void changesInPlaceReachNoOtherCopy(String engine) {
        Experiment apart = DIGITS.engine(engine).differentStarts();
        Run run = apart.algorithm(each(
                        me -> {
                            NDArray x = me.model().weights();
                            me.sendToNeighbors("x", x);
                            me.memory().put("x", x);
                            x.muli(0);
                            me.memory().get("x").muli(0);
                        },
                        me -> {
                            me.inbox("x").forEach(message -> message.part(0).muli(0));
                            me.inbox("x").weightedMean().muli(0);
                            NDArray mean = me.inbox("x").weightedMean();
                            me.model().set(mean);
                            mean.muli(0);
                        }))
                .run(1);
        assertRows(apart.run(0).models(), run.state("x"), 0);
        assertRows(apart.gossipSgd(1e-30).run(1).models(), run.models(), 1e-6);
    }

    @Test
    void aClientKeepsItsWorkAndCanAskWhetherItsUploadHasArrived() {
        Run run = SERVER.topology(Topology.federated(4, 2))
                .channel(c -> c.drop(0.4))
                .algorithm(new Phased(all -> {
                    all.clients(me -> {
                        me.memory().put("rounds", me.memory().get("rounds", 0) + 1);
                        me.sendToServer("here");
                    });
                    all.server(server -> server.inbox("here").forEach(one -> server.memory(one.sender())
                            .put("seen", server.memory(one.sender()).get("seen", 0) + 1)));
                    all.clients(
                            me -> me.memory().put("seen", me.memory().get("seen", 0) + (me.arrived("here") ? 1 : 0)));
                }))
                .run(20);
        assertArrayEquals(run.state("server.link.seen")[0], column(run.state("seen")));
        assertTrue(Arrays.stream(column(run.state("seen"))).sum() < 40);
        assertEquals(40, Arrays.stream(column(run.state("rounds"))).sum());
        assertEquals(2 * 40, run.history().last().bytes()); // one byte up, and one down
        assertEquals(
                List.of("models", "rounds", "server.link.seen", "seen"),
                run.state().stringColumn("name").asList());
    }

    @Test
    void aFailedRoundIsTakenBackAndItsErrorNamesTheClientAndThePhase() {
        AtomicBoolean fails = new AtomicBoolean();
        Run run = DIGITS.algorithm(each(me -> me.memory().put("n", me.memory().get("n", 0) + 1), me -> {
                    if (fails.get() && me.id() >= 2) me.memory().get("m");
                }))
                .run(2);
        fails.set(true);
        var error = assertThrows(IllegalArgumentException.class, () -> run.run(1));
        assertEquals(
                "round 3, phase 2, client 2: get(name) needs a name that was put into this memory, got \"m\"; get(name, initial) gives a value for the first round",
                error.getMessage());
        assertTrue(Arrays.stream(error.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(getClass().getName())
                        && frame.getMethodName().startsWith("lambda")));
        fails.set(false);
        assertArrayEquals(new double[] {3, 3, 3, 3}, column(run.run(1).state("n")));
        assertEquals(
                12,
                run.measure(Metric.of("sum", now -> now.state("n").sum().getDouble()))
                        .numberColumn("sum")
                        .getDouble(0));
    }

    @Test
    void anInterruptEndsAnEndlessLoopAndKeepsNothingOfIt() {
        Thread caller = Thread.currentThread();
        Run run = DIGITS.algorithm(each(me -> me.repeat(Integer.MAX_VALUE, k -> {
                    me.model().train(0.1);
                    if (k == 3 && me.id() == 0) caller.interrupt();
                })))
                .run(0);
        StandardError.linesOf(() -> run.run(1));
        Thread.interrupted();
        assertRows(DIGITS.run(0).models(), run.models(), 0);
    }

    @Test
    void aLongLoopHoldsNoMoreArraysThanAShortOne() {
        Run run = DIGITS.trainWith(new Momentum(0.5))
                .algorithm(each(me -> me.repeat(30, k -> {
                    me.model()
                            .set(me.model().weights().sub(me.model().gradient().mul(0.1)));
                    me.model().part("head").train(0.1, pass -> pass.loss()
                            .add(me.model()
                                    .at(me.model().weights())
                                    .apply(pass.inputs())
                                    .mean()
                                    .mul(0.01)));
                    me.memory().put(k < 3 ? "early" : "late", 0);
                    me.memory()
                            .put(
                                    k < 3 ? "early" : "late",
                                    me.manager()
                                            .getParentManager()
                                            .getManagedArrays()
                                            .size());
                })))
                .centralized()
                .run(1);
        assertEquals(run.state("early")[0][0] + 1, run.state("late")[0][0]);
    }

    @Test
    void timeFollowsTheGradientsThatEachClientComputes() {
        Experiment timed = RING.localSteps(3).timing(t -> t.compute(new ConstantTime(1)));
        assertEquals(
                9,
                timed.algorithm(each(me -> me.model().train(0.1, me.id() * me.steps())))
                        .run(1)
                        .history()
                        .last()
                        .time());
        assertEquals(
                2,
                timed.algorithm(each(me -> me.model().train(0.1, me.steps() - 1)))
                        .run(1)
                        .history()
                        .last()
                        .time());
    }

    /** The setting also chooses the mini-batches, so that they are those of the matrix form. */
    @Test
    void localStepsThatTheClientsTakeAreNotReported() {
        for (var twoSteps : List.of(
                each(me -> me.model().train(0.1, 2)),
                each(me -> me.repeat(2, k -> me.model().gradient()))))
            assertEquals(List.of(), StandardError.warningsOf(() -> RING.localSteps(2)
                    .algorithm(twoSteps)
                    .run(2)));
    }

    @Test
    void unusedOptionsAreRefused() {
        refused(
                "localSteps(3) needs an algorithm that calls me.steps(), or train without a number of steps, got Phased; leave out one of the two",
                () -> RING.localSteps(3)
                        .algorithm(each(me -> me.model().train(0.1, 2)))
                        .run(2));
        refused(
                "Momentum needs clients that compute gradients, got Phased; leave out one of the two",
                () -> RING.trainWith(new Momentum(0.5))
                        .algorithm(each(me -> {}))
                        .run(2));
    }

    @Test
    void aServersModelThatReachesNobodyIsReported() {
        Phased forgetful = new Phased(all -> {
            all.clients(me -> me.sendToServer("model", me.model().weights()));
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        });
        assertEquals(
                List.of(
                        "warning: The server's model has had no effect, since the server of Phased has sent nothing; begin the round with server.shareModel()."),
                StandardError.warningsOf(
                        () -> ClientFixtures.SERVED.algorithm(forgetful).run(2)));
    }

    @Test
    void clientsThatMissTheFirstCompressedMessageStayAtTheCommonStart() {
        Experiment still = ClientFixtures.DIGITS
                .algorithm(new ClientFixtures.Gossip(0))
                .availability(a -> a.churn(0.5))
                .channel(c -> c.compress(new TopK(0.1)));
        assertRows(still.run(0).models(), still.run(8).models(), 1e-6);
    }

    @Test
    void lostUploadsAreNoMistakeOfAServerThatAlsoAsksForARareMessage() {
        Experiment lossy = SERVER.channel(c -> c.drop(0.8)).algorithm(new Phased(all -> {
            all.clients(me -> me.sendToServer("model", me.model().weights()));
            all.server(server -> {
                assertTrue(server.inbox("statistics").isEmpty());
                server.sendToClients("earlier", server.array(1));
                server.model().set(server.inbox("model").weightedMean());
                server.shareModel();
            });
            all.clients(me -> me.inbox("earlier"));
        }));
        assertEquals(20, lossy.run(20).rounds());
    }

    @Test
    void sharesThatCannotBringTheClientsTogetherGetAWarning() {
        Experiment updates = SERVER.algorithm(each(
                me -> me.sendToNeighbors("update", me.model().weights().zerosLike())
                        .as(MessageKind.SHARES),
                me -> me.model().set(me.model().weights().add(me.inbox("update").weightedMean()))));
        List<String> said = StandardError.warningsOf(() -> updates.run(2));
        assertTrue(said.toString().contains("clients that start at different models"), said::toString);
    }

    @Test
    void mistakesWithMessagesAreRefused() {
        Consumer<Client> send = me -> me.sendToNeighbors("model", me.model().weights());
        assertRefusal("got \"modle\", while nobody read \"model\"", RING.algorithm(each(send, me -> me.inbox("modle")
                .size())));
        assertRefusal("got \"upload\", while nobody read \"model\"", SERVER.algorithm(new Phased(all -> {
            all.clients(send);
            all.server(server -> server.model().set(server.inbox("upload").weightedMean()));
        })));
        assertRefusal(
                "inboxes are emptied when a round ends",
                RING.algorithm(each(me -> me.inbox("model").size(), send)));
        assertRefusal("got \"model\" twice", RING.algorithm(each(send.andThen(send))));
        assertRefusal(
                "client 0: sendTo(neighbor, name, parts) needs a neighbour, got client 2",
                RING.algorithm(each(me -> me.sendTo(2, "x"))));
        assertRefusal("all.server needs a server, got Topology.ring(4)", RING.algorithm(new Averaging(0.1)));
        assertRefusal(
                "needs an earlier phase in which clients can upload",
                SERVER.algorithm(
                        new Phased(all -> all.server(server -> server.inbox("x").weightedMean()))));
        assertRefusal(
                "got a call inside that one", RING.algorithm(new Phased(all -> all.clients(me -> all.clients(send)))));
    }

    @Test
    void aClientCannotReachAnother() {
        Client[] all = new Client[4];
        assertRefusal(
                "client 1 needs to be used in its own phase",
                RING.algorithm(
                        each(me -> all[me.id()] = me, me -> all[1].model().weights())));
        NDArray[] kept = new NDArray[4];
        assertRefusal(
                "got one that is freed",
                DIGITS.algorithm(each(me -> kept[me.id()] = me.model().weights(), me -> me.model()
                        .set(kept[1]))));
    }

    @Test
    void aDivergenceNamesTheClient() {
        for (Experiment one : List.of(DIGITS.algorithm(new Gossip(1e30)), SERVED.algorithm(new Averaging(1e30)))) {
            String message =
                    assertThrows(IllegalStateException.class, () -> one.run(9)).getMessage();
            assertTrue(
                    message.matches("round \\d: client \\d's model has .*learningRate 1.0E30 may be too large.*"),
                    message);
        }
    }

    @Test
    void aServerKeepsOnlyTheRowsOfThoseWhoHaveTheirOwn(@TempDir Path folder) throws IOException {
        Experiment many = SERVED.topology(Topology.federated(20_000, 2)).partition(new SharedExamples(8));
        for (List<String> parts : List.of(List.of("head", "body"), List.of("body"))) {
            many.algorithm(new Averaging(0.1, parts))
                    .run(3)
                    .save(folder.resolve("run"))
                    .close();
            assertTrue(Files.size(folder.resolve("run")) < 2_000_000); // all rows would take 500 MB
        }
    }

    @Test
    void aCentralizedRunHasAServer() {
        assertRows(
                SERVED.centralized().run(3).models(),
                SERVED.centralized().algorithm(new Averaging(0.1)).run(3).models(),
                1e-6);
    }

    @Test
    @Tag("slow")
    void theLawsHoldAndSweepsTune() {
        Laws laws = Laws.of(new Gossip(0.1)), shipped = Laws.of(new GossipSgd());
        for (Law law : Law.values()) assertEquals(shipped.hold(law), laws.hold(law), laws::toString);
        String served = Laws.of(new Averaging(0.1)).toString();
        assertTrue(served.lines().noneMatch(line -> line.startsWith("no")), served);
        Sweep sweep = Sweep.of(SERVED)
                .algorithm("own", e -> e.algorithm(new Averaging(1)))
                .algorithm("shipped", e -> e.algorithm(new FedAvg()))
                .rates(0.03, 0.1, 0.3)
                .seeds(0, 1);
        Results results = sweep.run(5);
        assertEquals(results.rate("shipped"), results.rate("own"));
        assertEquals(results.mean("shipped", "loss"), results.mean("own", "loss"), 1e-5);
    }
}
