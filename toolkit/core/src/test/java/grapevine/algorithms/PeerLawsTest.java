package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.Experiment;
import grapevine.attacks.ALittleIsEnough;
import grapevine.attacks.GaussianNoise;
import grapevine.attacks.InnerProductManipulation;
import grapevine.attacks.LabelFlip;
import grapevine.attacks.SignFlip;
import grapevine.base.Facades;
import grapevine.consensus.ConsensusLawsTest;
import grapevine.core.Algorithm;
import grapevine.core.Attack;
import grapevine.core.Consensus;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.data.Digits;
import grapevine.fixtures.SmallTasks;
import grapevine.graph.Topology;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.peers.PeerSetups;
import grapevine.privacy.DpSgd;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import grapevine.simulation.state.RealPeer;
import grapevine.tasks.Agreement;
import grapevine.training.LocalEpochs;
import grapevine.training.LocalLayers;
import grapevine.training.Momentum;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which algorithms run row by row, so that each client can be a process of its own. */
class PeerLawsTest {
    private static final Experiment RING =
            Experiment.ring(4).data(new Digits(80, 20, 0)).model("mlp(3)").batch(4);

    /** The reason for which real peers refuse it. */
    private static Optional<String> refusal(Experiment experiment, int rounds) {
        Plan plan = Facades.inside(experiment).setup().plan();
        try {
            assertTrue(PeerSimulation.rehearse(plan, null, rounds) >= 0);
            return Optional.empty();
        } catch (IllegalArgumentException refused) {
            return Optional.of(refused.getMessage());
        } finally {
            plan.task().close();
        }
    }

    /** FZooS makes its first queries as long as any client has made none, and a log goes to one neighbour only. */
    @Test
    @Tag("slow")
    void everyShippedAlgorithmOnAGraphButTwoRunsRowByRow() {
        TreeMap<String, String> refused = new TreeMap<>();
        List<Algorithm<?>> all = AlgorithmLawsTest.oneOfEachClass(AlgorithmLawsTest.algorithms())
                .<Algorithm<?>>map(SmallTasks::small)
                .toList();
        for (Algorithm<?> algorithm : all)
            refusal(RING.algorithm(algorithm).localSteps(2), 12)
                    .ifPresent(why -> refused.put(algorithm.getClass().getSimpleName(), why));
        assertTrue(all.size() > 20);
        assertEquals(Set.of("Fzoos", "JustOneByteWithLog"), refused.keySet(), refused.toString());
    }

    @Test
    void aPeerGivesTheWeightOfAMissedMessageToItself() {
        RealPeer hearsOnlyClientOne = new RealPeer() {
            @Override
            public int client() {
                return 0;
            }

            @Override
            public Map<Integer, NDList> exchange(
                    int round, int call, NDList own, List<Integer> receivers, List<Integer> senders) {
                return Map.of(1, new NDList(own.head().zerosLike().add(12)));
            }
        };
        PeerSetup setup = PeerSetups.of(Experiment.complete(3).task(Agreement.from(3, 12, 30)), 1);
        try (PeerSimulation peer = PeerSimulation.of(setup.plan(), setup.start(), hearsOnlyClientOne)) {
            peer.simulation().run(1, round -> {});
            assertEquals((2 * 3 + 12) / 3.0, peer.ownState().get("models")[0], 1e-12);
        }
    }

    /** It keeps the messages of all links in one row. */
    @Test
    void relaySumDoesNot() {
        Experiment tree = RING.topology(Topology.star(4)).algorithm(new RelaySum());
        assertTrue(refusal(tree, 3).orElseThrow().contains("got RelaySum, which gave client"));
    }

    @Test
    void everyConsensusOperatorRunsRowByRow() {
        Experiment all = Experiment.complete(7).task(new Agreement(7));
        List<Consensus> operators = ConsensusLawsTest.merges()
                .filter(operator -> operator.promises().contains(Promise.MERGES_MODELS))
                .toList();
        assertTrue(operators.size() > 5);
        for (Consensus operator : operators)
            assertEquals(Optional.empty(), refusal(all.consensus(operator), 3), operator.toString());
    }

    /** It learns the mean of the models or of the gradients without a message. */
    record Telepathic(boolean ofGradients) implements Algorithm<GossipSgd.State> {
        @Override
        public GossipSgd.State init(NDArray X0) {
            return new GossipSgd.State(X0);
        }

        @Override
        public GossipSgd.State step(GossipSgd.State state, Round round) {
            NDArray X = state.models(), G = round.gradients(X);
            int[] rows = {0};
            return new GossipSgd.State(
                    ofGradients
                            ? round.mix(X.sub(G.mean(rows, true)))
                            : X.mean(rows, true).sub(G));
        }
    }

    @Test
    void anAlgorithmThatCombinesRowsIsRefused() {
        for (int round = 1; round <= 2; round++)
            assertEquals(
                    Optional.of(
                            "real peers need an algorithm whose clients learn of each other only through messages,"
                                    + " got Telepathic, which gave client 0 other numbers in round " + round
                                    + " without the"
                                    + " others' rows; replace what combines rows, such as a mean over all clients, by round.mix"),
                    refusal(RING.algorithm(new Telepathic(round == 1)), 3));
    }

    @Test
    @Tag("slow")
    void trainingOptionsAndNetworksWithDropoutRunRowByRow() {
        for (Experiment experiment : List.of(
                RING.trainWith(new Momentum(0.9), new LocalEpochs(1), new LocalLayers(1))
                        .imbalance(0.3),
                RING.trainWith(new DpSgd(1, 1)).klAdam(),
                RING.differentStarts().model("convNet"),
                RING.model("vae").klAdam())) assertEquals(Optional.empty(), refusal(experiment, 3));
    }

    @Test
    void attacksRunUnlessTheySeeOtherClientsMessages() {
        for (Attack attack : List.of(new SignFlip(), new GaussianNoise(), new LabelFlip()))
            assertEquals(Optional.empty(), refusal(RING.attack(2, attack), 3));
        for (Attack attack : List.of(new ALittleIsEnough(), new InnerProductManipulation()))
            assertEquals(
                    Optional.of("real peers need an attack that uses only the attacker's own message, got "
                            + attack.getClass().getSimpleName() + ", which sees those of others; choose one such as new"
                            + " SignFlip(), or simulate the experiment with run(rounds)"),
                    refusal(RING.attack(1, attack), 3));
    }
}
