package grapevine.channel;

import static grapevine.channel.Averaging.Call.MIX;
import static grapevine.channel.Averaging.Call.PARTICIPANTS;
import static grapevine.channel.Averaging.Call.PLUS_100_AT_SERVER;
import static grapevine.channel.Averaging.Call.POSITIVE;
import static grapevine.channel.Averaging.Call.RECEIVED;
import static grapevine.channel.Averaging.Call.SHARES;
import static grapevine.channel.Averaging.by;
import static grapevine.channel.SmallNetworks.ALWAYS;
import static grapevine.channel.SmallNetworks.PAIR;
import static grapevine.channel.SmallNetworks.TRIANGLE;
import static grapevine.channel.SmallNetworks.assertRounds;
import static grapevine.channel.SmallNetworks.outcomes;
import static grapevine.channel.SmallNetworks.x;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.CoordinateMedian;
import grapevine.consensus.WeightedMean;
import grapevine.graph.Topology;
import grapevine.tasks.Agreement;
import grapevine.tasks.Quadratic;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerByHandTest {
    private static final Experiment SERVER = PAIR.topology(Topology.federated(2, 2));

    @Test
    void aServerAveragesTheUploadsThatArrive() {
        Experiment lossy = SERVER.channel(c -> c.drop(0.5));
        for (Experiment same : List.of(lossy, lossy.consensus(new WeightedMean())))
            assertEquals(Set.of("[4.0, 4.0]", "[8.0, 8.0]", "[0.0, 0.0]", "[8.0, 0.0]"), outcomes(16, same));
    }

    @Test
    void anInboxHoldsOnlyTheUploadsThatArrive() {
        assertRounds(SERVER.algorithm(by(RECEIVED)).channel(c -> c.drop(1e-12)), x(4, 4));
        assertRounds(SERVER.algorithm(by(RECEIVED)).channel(c -> c.drop(ALWAYS)), x(8, 0));
    }

    @Test
    void theMedianLeavesOutAnAbsentClient() {
        Experiment four =
                Experiment.federated(4, 4).task(Agreement.from(1, 2, 6, 100)).algorithm(by(MIX));
        try (Run run = four.consensus(new CoordinateMedian())
                .availability(a -> a.crash(0, 3))
                .run(1)) {
            assertEquals(2, run.models()[0][0]);
        }
    }

    @Test
    void clippingCentresSharesOnZeroModelsOnTheServersAndPositivePartsOnTheOwn() {
        Experiment clipped = SERVER.consensus(new CentredClipping(1));
        assertRounds(clipped.algorithm(by(SHARES)), x(0.5, 0.5));
        assertRounds(clipped.algorithm(by(POSITIVE)), x(7.5, 0.5));
        // The uploads are 8 and 2 in each round.
        Quadratic parabolas = Quadratic.of(new double[][] {{1}, {1}}, new double[][] {{8}, {2}});
        assertRounds(clipped.task(parabolas).gossipSgd(1), x(1, 1), x(2, 2), x(2.5, 2.5));
    }

    @Test
    void aDefenceHasOnlyTheCompressedUploads() {
        // They arrive as (1, 1, 16) and (16, 16, 1).
        Experiment positive =
                SERVER.task(Agreement.from(x(1, 2, 16), x(16, 8, 1))).algorithm(by(POSITIVE));
        assertRounds(
                positive.consensus(new CentredClipping(1e9)).channel(c -> c.compress(new Quantized(1))),
                x(8.5, 8.5, 8.5, 8.5, 8.5, 8.5));
    }

    @Test
    void theParticipantsAreThoseWhoseUploadsArriveAlsoAfterACrash() {
        Experiment lossy = TRIANGLE.task(Agreement.from(1, 2, 4))
                .topology(Topology.federated(3, 3))
                .channel(c -> c.drop(0.5))
                .availability(a -> a.crash(0, 0));
        assertEquals(outcomes(8, lossy), outcomes(8, lossy.algorithm(by(PARTICIPANTS))));
    }

    @Test
    void onlyTheLastLocalStepReachesTheServerAndOnlyIfAnUploadArrives() {
        Experiment marked = SERVER.algorithm(by(PLUS_100_AT_SERVER)).localSteps(2);
        assertRounds(marked.channel(c -> c.drop(1e-12)), x(104, 104));
        assertRounds(marked.channel(c -> c.drop(ALWAYS)), x(8, 0));
    }

    private static Quadratic parabolas(int columns) {
        double[][] curvatures = new double[4][columns], centres = new double[4][columns];
        for (int i = 0; i < 4; i++) {
            Arrays.fill(curvatures[i], 1);
            Arrays.fill(centres[i], i + 1);
        }
        return Quadratic.of(curvatures, centres);
    }

    @Test
    void aThousandEqualColumnsLearnLikeOneThoughSomeRoundsHaveNoUpload() {
        Experiment lossy = Experiment.federated(4, 2).gossipSgd(0.5).channel(c -> c.drop(0.6));
        try (Run one = lossy.task(parabolas(1)).run(12);
                Run many = lossy.task(parabolas(1024)).run(12)) {
            assertEquals(one.models()[0][0], many.models()[0][1023], 1e-9);
        }
    }
}
