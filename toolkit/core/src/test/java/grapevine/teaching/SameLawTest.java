package grapevine.teaching;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.GradientTracking;
import grapevine.core.Algorithm;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.MessageKind;
import grapevine.core.Round;
import grapevine.core.Server;
import grapevine.fixtures.TestSize;
import grapevine.graph.MixingMatrix;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The methods that the manual writes out are the shipped ones, under every option. */
@Tag("slow")
class SameLawTest {
    private static final double RATE = 0.1;

    /** From docs/guide/client-by-client.md. */
    record AsMatrix(double learningRate) implements Algorithm<AsMatrix.State> {
        record State(NDArray models) implements Algorithm.State {}

        @Override
        public State init(NDArray X0) {
            return new State(X0);
        }

        @Override
        public State step(State state, Round round) {
            NDArray X = state.models();
            return new State(round.mix(X.sub(round.gradients(X).mul(round.scheduled(learningRate)))));
        }
    }

    /** From the same page, and with a call for each neighbour. */
    record PerClient(double learningRate, boolean oneByOne) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me -> {
                me.model().train(learningRate);
                if (!oneByOne) me.sendToNeighbors("model", me.model().weights());
                else
                    for (int j : me.neighbors())
                        me.sendTo(j, "model", me.model().weights());
            });
            all.clients(me -> me.model()
                    .set(
                            oneByOne
                                    ? me.inbox("model").weightedMean(me.model().weights())
                                    : me.inbox("model").weightedMean()));
        }
    }

    record Served(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(Server::shareModel);
            all.clients(me -> {
                me.model().train(learningRate);
                me.sendToServer("model", me.model().weights());
            });
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        }
    }

    /** From docs/how-to/own-messages.md. */
    record ByUpdate(double learningRate) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(Server::shareModel);
            all.clients(me -> {
                NDArray start = me.model().weights();
                me.model().train(learningRate);
                me.sendToServer("update", me.model().weights().sub(start)).as(MessageKind.SHARES);
            });
            all.server(server -> server.model()
                    .set(server.inbox("update")
                            .weightedMean()
                            .add(server.model().weights())));
        }
    }

    /** From docs/reference/algorithms.md. */
    record Tracking(double learningRate) implements Algorithm<Tracking.Tracked> {
        record Tracked(NDArray models, NDArray tracker, NDArray gradients) implements Algorithm.State {}

        @Override
        public void check(MixingMatrix W) {
            new GradientTracking().check(W); // which the manual leaves out
        }

        @Override
        public Tracked init(NDArray X0) {
            return new Tracked(X0, X0.zerosLike(), X0.zerosLike());
        }

        @Override
        public Tracked step(Tracked s, Round round) {
            NDArray G = round.gradients(s.models());
            NDArray Y =
                    round.messages().mix(s.tracker(), MessageKind.SHARES).add(G).sub(s.gradients());
            return new Tracked(round.mix(s.models().sub(Y.mul(round.scheduled(learningRate)))), Y, G);
        }
    }

    static Stream<Arguments> writtenOut() {
        Stream<Arguments> all = Stream.of(
                Arguments.of(new PerClient(RATE, false), new GossipSgd(RATE)),
                Arguments.of(new AsMatrix(RATE), new GossipSgd(RATE)),
                Arguments.of(new Tracking(RATE), new GradientTracking(RATE)));
        return TestSize.inTurn(all, 0, 3);
    }

    @ParameterizedTest
    @MethodSource("writtenOut")
    void aMethodOfTheManualIsTheSameInEveryForm(Algorithm<?> one, Algorithm<?> other) {
        Findings findings = Laws.same(one, other);
        assertTrue(findings.hold(), () -> one + " and " + other + "\n" + findings);
    }

    /** The clients of a server have no neighbours, so there the loop sends nothing. */
    @Test
    void aLoopOverTheNeighboursIsSendToNeighborsOnEveryGraph() {
        Findings findings = Laws.same(new PerClient(RATE, true), new PerClient(RATE, false));
        assertEquals(List.of("federated(8, 8)"), List.copyOf(findings.broken().keySet()), findings::toString);
    }

    /** Updates need a model at the server. */
    @Test
    void uploadingUpdatesIsFedAvgIfClientsStartAlike() {
        Findings findings = Laws.same(new ByUpdate(RATE), new FedAvg(RATE));
        assertEquals(
                List.of("federated(8, 8).differentStarts(), with an MLP"),
                List.copyOf(findings.broken().keySet()),
                findings::toString);
    }

    /** A mean of models from different rounds is not FedBuff. */
    @Test
    void uploadingModelsIsFedAvgExceptWithABuffer() {
        Findings findings = Laws.same(new Served(RATE), new FedAvg(RATE));
        assertEquals(
                List.of(true),
                findings.broken().keySet().stream()
                        .map(calls -> calls.contains("buffer(2)"))
                        .toList(),
                findings::toString);
    }

    /** FedAvg with a mistake: one local step whatever the experiment says, or a message too many. */
    record Mistaken(boolean oneStep) implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.server(Server::shareModel);
            all.clients(me -> {
                me.model().train(RATE, oneStep ? 1 : me.steps());
                me.sendToServer("model", me.model().weights());
                if (!oneStep) me.sendToServer("again", me.model().weights());
            });
            all.server(server -> server.model().set(server.inbox("model").weightedMean()));
        }
    }

    @Test
    void onlyTheOptionsUnderWhichTwoAlgorithmsPartAreListed() {
        Map<String, String> broken =
                Laws.same(new Mistaken(true), new Served(RATE)).broken();
        assertEquals(
                List.of("federated(8, 8).localSteps(3)", "federated(8, 8).trainWith(new LocalEpochs(1)), with an MLP"),
                List.copyOf(broken.keySet()));
        assertTrue(broken.values().stream().allMatch(why -> why.startsWith("models after round 1: ")));
    }

    @Test
    void costsCountAlthoughTheModelsAreEqual() {
        // Each of eight clients has a download and one or two uploads, of five numbers in float64.
        assertEquals(
                Map.of(
                        "federated(8, 8)",
                        "bytes after round 1: 960 and 640; messages after round 1: 24 and 16. So no options were tried on this network."),
                Laws.same(new Mistaken(false), new Served(RATE)).broken());
    }

    @Test
    void aNetworkThatOnlyOneAcceptsIsLeftOut() {
        Findings findings = Laws.same(new FedProx(RATE, 0), new FedAvg(RATE));
        assertTrue(findings.hold(), findings::toString);
    }
}
