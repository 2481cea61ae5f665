package grapevine.simulation.state;

import grapevine.graph.MixingMatrix;
import java.util.Arrays;

/** The weights of shares on a graph that has lost links. */
public final class ShareWeights {
    private ShareWeights() {}

    /** The weights of the remaining links, with which senders keep what they cannot send, if the whole keeps sums. */
    public static MixingMatrix of(MixingMatrix whole, MixingMatrix rest) {
        if (rest.columnsSumToOne() || !whole.columnsSumToOne()) return rest;
        int[][] senders = rest.senders();
        double[][] weights = rest.nearWeights();
        double[] given = new double[senders.length];
        for (int i = 0; i < senders.length; i++) for (int j : senders[i]) if (j != i) given[j] += rest.weight(i, j);
        for (int i = 0; i < senders.length; i++)
            weights[i][Arrays.binarySearch(senders[i], i)] = Math.max(0, 1 - given[i]);
        return new MixingMatrix(rest.name(), rest.topology(), weights);
    }
}
