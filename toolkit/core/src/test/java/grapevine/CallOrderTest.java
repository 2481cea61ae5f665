package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.DiLoCo;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.NonlinearGossip;
import grapevine.attacks.SignFlip;
import grapevine.consensus.TrimmedMean;
import grapevine.data.Digits;
import grapevine.data.Iid;
import grapevine.fixtures.SmallTasks;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.schedules.CosineDecay;
import grapevine.tasks.Quadratic;
import grapevine.training.LocalEpochs;
import grapevine.training.Momentum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Choices on different axes do not depend on their order. */
class CallOrderTest {

    private static final Experiment RING = Experiment.ring(4);
    private static final Quadratic TENS =
            Quadratic.of(new double[][] {{1}, {1}, {1}, {1}}, new double[][] {{10}, {10}, {10}, {10}});

    /** The calls of each axis, of which a case takes at most one. */
    private static final List<List<UnaryOperator<Experiment>>> AXES = List.of(
            List.of(e -> e.topology(Topology.federated(4, 2)), e -> e.topology(Topology.ring(6))),
            List.of(Experiment::consensusOnly, e -> e.task(TENS)),
            List.of(e -> e.data(new Digits(40, 10, 0)), e -> e.data("digits")),
            List.of(e -> e.dirichlet(0.1), e -> e.partition(new Iid())),
            List.of(e -> e.model("softmax")),
            List.of(e -> e.validation(0.2)),
            List.of(
                    Experiment::klAdam,
                    e -> e.algorithm(new DiLoCo()),
                    e -> e.algorithm(new FedSpeed()),
                    e -> e.algorithm(new AdomPlus()),
                    e -> e.algorithm(new NonlinearGossip(0.5, 0.3))),
            List.of(e -> e.learningRate(0.5), e -> e.learningRate(0.1)),
            List.of(e -> e.localSteps(1), e -> e.localSteps(3)),
            List.of(e -> e.trainWith(new LocalEpochs(1)), e -> e.trainWith(new Momentum(0.9))),
            List.of(e -> e.batch(8)),
            List.of(e -> e.schedule(new CosineDecay(9))),
            List.of(e -> e.mixing(new UniformWeights())),
            List.of(e -> e.channel(c -> c.drop(0.1))),
            List.of(e -> e.consensus(new TrimmedMean())),
            List.of(e -> e.attack(1, new SignFlip())),
            List.of(Experiment::centralized),
            List.of(Experiment::asynchronous),
            List.of(e -> e.seed(3)));

    @Test
    void everyOrderOfCallsGivesAnEqualExperimentOrTheSameRefusal() {
        int refused = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<UnaryOperator<Experiment>> calls = new ArrayList<>();
            for (var axis : AXES) if (random.nextInt(3) == 0) calls.add(axis.get(random.nextInt(axis.size())));
            Object first = outcome(calls);
            if (first instanceof String) refused++;
            for (int order = 0; order < 3; order++) {
                Collections.shuffle(calls, random);
                assertEquals(first, outcome(calls), "seed " + seed);
            }
        }
        assertTrue(refused > 30 && refused < 150, refused + " were refused");
    }

    /** Of several choices that conflict with a task, the refusal names the one that met it first. */
    private static Object outcome(List<UnaryOperator<Experiment>> calls) {
        try {
            Experiment made = RING;
            for (var call : calls) made = call.apply(made);
            return made;
        } catch (IllegalArgumentException refusal) {
            return refusal.getMessage().replaceFirst("^the choice of \\w+", "");
        }
    }

    @Test
    void aRateBeforeTheAlgorithmSetsItsStep() {
        try (Run run =
                RING.task(TENS).learningRate(0.5).algorithm(new GossipSgd()).run(1)) {
            assertEquals(0.5 * 10, run.models()[0][0], 1e-6);
        }
        assertEquals(
                RING.klAdam(0.5),
                RING.learningRate(0.5).algorithm(new AdomPlus()).klAdam());
    }

    @Test
    void aLaterCallThatNamesARateReplacesTheEarlierOne() {
        assertEquals(RING.algorithm(new KlAdam(0.2)), RING.learningRate(0.5).klAdam(0.2));
        assertEquals(RING.gossipSgd(0.5), RING.algorithm(new GossipSgd(0.2)).learningRate(0.5));
        assertEquals(RING.klAdam(), RING.gossipSgd(0.5).klAdam());
    }

    @Test
    void aLaterAlgorithmWithAnotherRateOfItsOwnIsRefused() {
        SmallTasks.refused(
                "learningRate(0.5) needs a later algorithm without a rate of its own, got new GossipSgd(0.2); leave out one"
                        + " of the two rates, or call learningRate(0.5) after the algorithm to replace 0.2",
                () -> RING.learningRate(0.5).algorithm(new GossipSgd(0.2)));
    }

    @Test
    void aTaskAndAChoiceAboutDataAreRefusedInBothOrders() {
        String refusal = "the choice of partition needs clients that train a model on data, got the task Quadratic;"
                + " leave out one of the two";
        SmallTasks.refused(refusal, () -> RING.task(TENS).dirichlet(0.1));
        SmallTasks.refused(refusal, () -> RING.dirichlet(0.1).task(TENS));
    }

    @Test
    void anAlgorithmBringsItsLocalStepsUnlessTheyAreChosen() {
        Experiment server = Experiment.federated(4, 4), diLoCo = server.algorithm(new DiLoCo());

        assertEquals(server.localSteps(20).algorithm(new DiLoCo()), diLoCo);
        assertEquals(server.algorithm(new FedAvg()), diLoCo.algorithm(new FedAvg()));
        assertEquals(1, diLoCo.trainWith(new LocalEpochs(1)).setup().training().localSteps());
        assertNotEquals(diLoCo, diLoCo.localSteps(1));
        assertTrue(diLoCo.localSteps(1).toString().endsWith(".localSteps(1)"));
    }

    @Test
    void anOperatorSetBeforeTheAlgorithmIsKeptOrRefused() {
        Experiment trimmed = RING.consensusOnly().consensus(new TrimmedMean());

        assertEquals(RING.consensusOnly().gossipSgd(0.2).consensus(new TrimmedMean()), trimmed.gossipSgd(0.2));
        SmallTasks.refused(
                "consensus(operator) needs an algorithm that averages models alone, got KlAdam; leave out one of the two",
                () -> trimmed.klAdam().run(1));
    }
}
