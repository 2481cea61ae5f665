package grapevine.simulation.plan;

import grapevine.graph.MixingMatrix;

/** How the weights of missing, overtaken and duplicated messages are treated. */
public enum Route {
    MODELS,
    SHARES,
    COUNTED_SHARES;

    /** Whether all messages are shares, even if they are not declared so: weights that are no averages can mean nothing else. */
    public static boolean onlyShares(MixingMatrix W) {
        return !W.rowsSumToOne();
    }
}
