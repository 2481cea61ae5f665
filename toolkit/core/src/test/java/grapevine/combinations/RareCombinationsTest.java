package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.DFedSam;
import grapevine.algorithms.Extra;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.Fzoos;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.JustOneByteWithLog;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.RelaySum;
import grapevine.algorithms.Scaffold;
import grapevine.attacks.GaussianNoise;
import grapevine.attacks.InnerProductManipulation;
import grapevine.channel.Choco;
import grapevine.channel.Clocks;
import grapevine.channel.Quantized;
import grapevine.channel.TopK;
import grapevine.consensus.CentredClipping;
import grapevine.core.Algorithm;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.MessageKind;
import grapevine.graph.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cases that the default seeds are too few to draw. */
class RareCombinationsTest {

    private static final Option STALE = new Option("staleness", 1);

    private static Case onStar(Problem problem, Algorithm<?> algorithm, Option... options) {
        return new Case(Topology.star(Problem.CLIENTS), problem, algorithm, List.of(options), 0);
    }

    private static Case served(Problem problem, Algorithm<?> algorithm, long seed, Option... options) {
        return new Case(Topology.federated(Problem.CLIENTS, 5), problem, algorithm, List.of(options), seed);
    }

    @Test
    void pushSumFindsTheMeanWithCompressionWhileFaultsMoveItsCounter() {
        Option choco = new Option("compress", new Choco(new Quantized(4), 0.6));
        assertEquals(
                "exact", KnownAnswers.check(onStar(Problem.MEAN, new PushSum(), choco, new Option("reorder", 0.2))));
    }

    @Test
    void losslessCompressionChangesNothingForAClientThatIsCutOff() {
        Case c = onStar(Problem.PARABOLAS, new GossipSgd(), STALE, new Option("split", 2));
        assertEquals("same", Invariances.neutral(c, new Option("compress", new TopK(1))));
    }

    @Test
    void aCrashLosesNoRelayedMessagesOfOtherClients() {
        assertEquals(
                "same", Invariances.renumbered(onStar(Problem.BOWLS, new RelaySum(), STALE, new Option("crash", 3))));
    }

    @Test
    void compressionIsRefusedWhileNobodyAsksForMissedRounds() {
        Option compress = new Option("compress", new Quantized(8));
        Case c = onStar(Problem.PARABOLAS, new JustOneByteWithLog(), compress);
        assertTrue(Trial.of(c).refused());
    }

    record Counting() implements ClientAlgorithm {
        @Override
        public void round(Federation all) {
            all.clients(me ->
                    me.sendToNeighbors("count", me.model().weights().onesLike()).as(MessageKind.COUNTER));
            all.clients(me -> me.inbox("count"));
        }
    }

    @Test
    void compressionIsRefusedOnClientsThatOnlyCount() {
        Option compress = new Option("compress", new Quantized(8));
        Case c = onStar(Problem.PARABOLAS, new Counting(), compress);
        assertTrue(Trial.of(c).refused());
    }

    /** On parabolas that start at 0, the first change of a control variate is about as long as the model, and parallel to it. */
    @Test
    void aControlVariateThatLooksLikeAModelIsNotTakenForOne() {
        Option clipping = new Option("consensus", new CentredClipping(0.1));
        Topology all = Topology.federated(Problem.CLIENTS, Problem.CLIENTS);
        assertEquals("same", ClientForms.check(new Case(all, Problem.PARABOLAS, new Scaffold(), List.of(clipping), 0)));
    }

    @Test
    void extraWarnsOfLocalStepsInPairs() {
        Case pairs = onStar(Problem.PARABOLAS, new Extra(), new Option("asynchronous", Clocks.clients(1)));
        assertEquals("exact", KnownAnswers.check(pairs));
        assertEquals("warned", KnownAnswers.check(pairs.with(new Option("localSteps", 3))));
    }

    /** Only one upload of round 1 arrives, so its sender's next update is almost parallel to the model. */
    @Test
    void anUpdateThatIsAlmostParallelToTheModelIsKnownInFloat64() {
        Option attack = new Option("attack", new InnerProductManipulation().onUpdates());
        assertEquals(
                "same",
                EqualAlgorithms.check(
                        served(Problem.PARABOLAS, new FedAvg(0.1), 2490, new Option("drop", 0.6), attack)));
    }

    @Test
    void clientsThatAverageThroughAServerMayStartApartWithoutAWarning() {
        Case gossip = ClientForms.twin(served(Problem.BOWLS, new GossipSgd(0.1), 0));
        assertEquals(List.of(), Trial.of(gossip).warnings());
        Case uploads = ClientForms.twin(served(Problem.BOWLS, new FedAvg(0.1), 0));
        assertEquals(List.of(), Trial.of(uploads).warnings());
    }

    @Test
    void scaffoldEqualsItsTwinIfAllFirstUploadsAreLost() {
        for (Problem problem : List.of(Problem.PARABOLAS, Problem.BOWLS)) {
            Case c = new Case(
                    Topology.federated(Problem.CLIENTS, 6),
                    problem,
                    new Scaffold(0.1),
                    List.of(new Option("drop", 0.5)),
                    16);
            assertEquals("same", ClientForms.check(c));
        }
    }

    @Test
    void aModelThatIsSentToCatchUpCanBeAttacked() {
        List<Option> options = List.of(new Option("churn", 0.2), new Option("attack", new GaussianNoise()));
        Case c = new Case(
                Topology.ring(Problem.CLIENTS), Problem.BOWLS, new JustOneByteWithLog(0.1, 0.01, 2, 0, 3), options, 2);
        assertFalse(Trial.of(c).refused());
    }

    @Test
    void aCrashAfterTheServerHasAveragedShowsOnlyWithGradients() {
        Option crash = new Option("crash", 3);
        assertEquals("has one", OptionChecks.effect(served(Problem.MEAN, new DFedSam(2), 90, crash), crash));
    }

    @Test
    void anOptionIsRefusedEvenIfTheFirstRoundsSendNothing() {
        Option duplicate = new Option("duplicate", 0.2);
        List<Option> options =
                List.of(duplicate, new Option("split", 0), new Option("asynchronous", Clocks.clients(1)));
        Case c = new Case(
                Topology.tree(Problem.CLIENTS, 2), Problem.PARABOLAS, new Fzoos(0.1, 10, 10, true), options, 72);
        assertTrue(Trial.of(c).refused());
    }
}
