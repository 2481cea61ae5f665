package grapevine.clients;

import static grapevine.clients.ClientFixtures.DIGITS;
import static grapevine.clients.ClientFixtures.SERVED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.core.Algorithm;
import grapevine.core.Client;
import grapevine.fixtures.Phased;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.StepAlgorithm;
import grapevine.graph.Topology;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UnreadMessagesTest {

    private static List<String> notes(Experiment experiment, Algorithm<?> algorithm) {
        return StandardError.warningsOf(
                () -> experiment.algorithm(algorithm).run(3).run(2).close());
    }

    @SuppressWarnings("UnnecessaryLambda")
    private static final Consumer<Client> SENDS =
            me -> me.sendToNeighbors("model", me.model().weights());

    @Test
    void aMessageThatNoClientReadsGetsOneNote() {
        assertEquals(
                List.of("Nobody has read the message \"model\" of Phased, so sending only costs bytes; call inbox(name)"
                        + " in a later phase of the same round."),
                notes(DIGITS, Phased.each(SENDS)));
    }

    @Test
    void anUploadAndAnAnswerWithOneNameAreToldApart() {
        Phased unread = new Phased(all -> {
            all.server(server -> server.sendToClients("x", server.array(1)));
            all.clients(me -> me.sendToServer("x", me.inbox("x").value()));
        });
        assertEquals(
                List.of("Nobody has read the upload \"x\" of Phased, so sending only costs bytes; call inbox(name)"
                        + " in a later phase of the same round."),
                notes(SERVED, unread));
    }

    @Test
    void aMessageThatSomeoneReadsAtSomeTimeGetsNoNote() {
        assertEquals(List.of(), notes(DIGITS, new Phased(all -> {
            all.clients(SENDS);
            all.clients(me -> {
                if (all.t() == 1 && me.id() == 2)
                    me.model().set(me.inbox("model").weightedMean());
            });
        })));
        assertEquals(List.of(), notes(SERVED.channel(c -> c.drop(0.95)), new ClientFixtures.Averaging(0.1)));
    }

    @Test
    @Tag("slow")
    void aDiscardedResultOfTheMatrixFormGetsOneNoteWhateverHoldsTheNumbers() {
        for (Experiment experiment : List.of(
                DIGITS,
                DIGITS.model("mlp(32)"),
                SERVED.topology(Topology.federated(3, 3)),
                Experiment.ring(3).consensusOnly())) {
            assertEquals(
                    List.of("Nobody has read message 2 of StepAlgorithm, so sending only costs bytes; use what the call"
                            + " that sends returns, as in X = round.mix(X)."),
                    notes(experiment, new StepAlgorithm((X, round) -> {
                        NDArray Y = round.mix(X).mul(0.5);
                        round.mix(Y.add(1));
                        return Y;
                    })));
            assertEquals(List.of(), notes(experiment, new StepAlgorithm((X, round) -> round.mix(X))));
            assertEquals(List.of(), notes(experiment, new StepAlgorithm((X, round) -> X.mul(0.5)
                    .addi(round.mix(X)))));
            assertEquals(List.of(), notes(experiment, new StepAlgorithm((X, round) -> X.mul(0.5)
                    .add(round.mix(X).get(0)))));
        }
    }

    @Test
    void anInboxOfTheMatrixFormGetsANoteUnlessItIsOpened() {
        assertEquals(
                1,
                notes(DIGITS, new StepAlgorithm((X, round) -> {
                            round.messages().named("x").received(new NDList(X));
                            return X.mul(1);
                        }))
                        .size());
        assertEquals(
                List.of(),
                notes(
                        DIGITS,
                        new StepAlgorithm((X, round) -> X.mul(
                                round.messages().received(new NDList(X)).get(0).size() / 2))));
    }
}
