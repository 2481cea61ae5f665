package grapevine.algorithms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.consensus.Geometry;
import grapevine.fixtures.SmallTasks;
import grapevine.graph.MixingMatrix;
import grapevine.graph.Topology;
import org.junit.jupiter.api.Test;

/** No step of KL-Adam moves a weight by more than ten times the learning rate. */
class KlAdamStepBoundTest {
    private static final double ETA = 0.01;
    private static final KlAdam WITHOUT_PRIOR = new KlAdam(ETA).priorVariance(Double.POSITIVE_INFINITY);

    /** Two clients with one weight. Client 0 has the gradient 1 at the start and then none; client 1 never has one. */
    private static double[][] models(KlAdam adam, int rounds) {
        SmallTasks.Field deadUnit = new SmallTasks.Field(
                new double[2][1],
                X -> X.eq(0).toType(X.getDataType(), false).mul(X.getManager().create(new double[][] {{1}, {0}})));
        return SmallTasks.models(
                SmallTasks.plan(adam, MixingMatrix.metropolis(Topology.complete(2)), deadUnit), rounds);
    }

    @Test
    void aNeighbourWithoutAGradientLeadsToAStepOfTenTimesTheRate() {
        // round 1: client 0 steps by eta, so the mean is -eta / 2. Client 1 sends s2 = 1 / (N eps), so (5) gives
        // sqrt(vhat) = eps. Round 2: hhat = 0.09 / 0.19 over 2 eps is clipped to 10, and the mean moves by 5 eta
        assertEquals(-0.5 * ETA, models(WITHOUT_PRIOR, 1)[0][0], 1e-9);
        assertEquals(-5.5 * ETA, models(WITHOUT_PRIOR, 2)[0][0], 1e-9);
    }

    @Test
    void theBoundHoldsForAllGeometriesAndOrders() {
        for (Geometry geometry : Geometry.values())
            for (GossipSgd.Order order : GossipSgd.Order.values())
                for (boolean momentum : new boolean[] {false, true}) {
                    KlAdam adam = WITHOUT_PRIOR.geometry(geometry).order(order).momentumConsensus(momentum);
                    for (double[] model : models(adam, 4))
                        assertTrue(Math.abs(model[0]) <= 4 * 10 * ETA, adam + ": " + model[0]);
                }
    }
}
