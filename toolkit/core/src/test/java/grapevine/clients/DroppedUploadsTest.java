package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.assertRows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.algorithms.DiLoCo;
import grapevine.algorithms.FedAvg;
import grapevine.core.Algorithm;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.MessageReference;
import grapevine.core.Round;
import grapevine.graph.Topology;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a client keeps of a round whose upload is dropped. */
class DroppedUploadsTest {
    private static final Experiment ALL =
            DIGITS.topology(Topology.federated(3, 3)).localSteps(2);

    /** Clients train alone, and send a byte that changes nothing. */
    private static void ping(Federation all) {
        all.clients(me -> {
            me.model().train(0.1);
            me.memory().put("rounds", me.memory().get("rounds", 0) + 1);
            me.sendToServer("ping");
        });
        all.server(server -> server.inbox("ping").size());
    }

    record Ping() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            ping(all);
        }
    }

    /** FedAvg whose clients count their rounds. */
    record Counting(boolean separable) implements Algorithm<Counting.State> {
        record State(NDArray models, NDArray rounds) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0, X0.get(":, 0:1").zerosLike());
        }

        @Override
        public State step(State state, Round round) {
            NDArray Y = round.local().descend(state.models, 0.1);
            return new State(
                    round.messages().relativeTo(MessageReference.LAST_EXCHANGE).mix(Y), state.rounds.add(1));
        }
    }

    private static Experiment lossy(Experiment experiment) {
        return experiment.channel(c -> c.drop(0.6));
    }

    @Test
    void clientsTrainAsIfNothingWereDropped() {
        for (Experiment some : List.of(ALL, ALL.topology(Topology.federated(60, 3)))) {
            Experiment alone = some.trainWith(new Momentum(0.9)).algorithm(new Ping());
            try (Run reliable = alone.run(6);
                    Run dropping = lossy(alone).run(6)) {
                assertRows(reliable.models(), dropping.models(), 0);
                assertRows(reliable.state("rounds"), dropping.state("rounds"), 0);
            }
        }
    }

    @Test
    void theMatrixFormKeepsItsRowsAndLeavesTheModelsToTheServer() {
        for (int clients : new int[] {3, 60}) { // the latter computes only the participants' rows
            Experiment some = lossy(ALL.topology(Topology.federated(clients, 2)).localSteps(1));
            try (Run keeping = some.algorithm(new Counting(true)).run(8);
                    Run allRows = some.algorithm(new Counting(false)).run(8)) {
                assertEquals(16, sum(keeping.state("rounds")));
                assertEquals(16, sum(allRows.state("rounds")));
                assertRows(allRows.models(), keeping.models(), 1e-6);
            }
        }
    }

    private static double sum(double[][] rows) {
        return Arrays.stream(rows).flatMapToDouble(Arrays::stream).sum();
    }

    @Test
    void diLoCoCountsAllItsSteps() {
        Experiment diLoCo = lossy(ALL).algorithm(new DiLoCo());
        try (Run now = diLoCo.run(5)) {
            assertEquals(3 * 5 * 2, sum(now.state("steps")));
        }
    }

    @Test
    void localLayersKeepTheTrainingOfADroppedRound() {
        Experiment personal = ALL.algorithm(new FedAvg()).trainWith(new LocalLayers(1));
        for (double q : new double[] {0.5, 0.999})
            try (Run reliable = personal.run(1);
                    Run dropping = personal.channel(c -> c.drop(q)).run(1)) {
                assertRows(heads(reliable), heads(dropping), 0);
                assertEquals(dropping.models()[0][300], dropping.models()[1][300]);
            }
    }

    private static double[][] heads(Run run) {
        return Arrays.stream(run.models())
                .map(row -> Arrays.copyOfRange(row, row.length - 90, row.length))
                .toArray(double[][]::new);
    }

    /** Clients take further steps after the server's mean. */
    record TunesAfterTheMean(boolean fallback) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> me.sendToServer("x", me.model().weights()));
            all.server(server -> server.model()
                    .set(
                            fallback
                                    ? server.inbox("x")
                                            .weightedMean(server.model().weights())
                                    : server.inbox("x").weightedMean()));
            all.clients(me -> me.model().train(0.1));
        }
    }

    @Test
    void clientsGoOnIfNoUploadArrives() {
        Experiment lost = ALL.channel(c -> c.drop(0.999));
        try (Run ending = lost.algorithm(new TunesAfterTheMean(false)).run(3);
                Run alone = ALL.algorithm(new Ping()).run(3)) {
            assertRows(alone.models(), ending.models(), 0);
        }
    }
}
