package grapevine.algorithms;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.graph.MixingMatrix;
import java.util.Arrays;
import java.util.Set;

/** An algorithm for clients around a server, which does all local steps of a round in one call of {@code step}. */
interface Served<S extends Record & Algorithm.State> extends Algorithm<S> {

    /** Rejects graphs without a server. */
    @Override
    default void check(MixingMatrix W) {
        if (W.topology().participants() == 0 && W.topology().clients() > 1)
            throw new IllegalArgumentException(getClass().getSimpleName() + " needs a server, got " + W.topology()
                    + "; Experiment.federated(20, 5) has one");
    }

    /** The server averages only the participants, so the mean of all clients may change. */
    @Override
    default Set<Promise> promises() {
        return Set.of(Promise.CONSENSUS_STAYS, Promise.ENDS_WITH_EXCHANGE);
    }

    @Override
    default boolean stepsItself() {
        return true;
    }

    @Override
    default boolean separable() {
        return true;
    }

    /** From the server's number for each of all clients, shape (1, n), those of the active ones as a column. */
    static NDArray ofActive(NDArray numbers, Round round) {
        double[] all = Rows.of(numbers)[0];
        return Rows.array(
                Arrays.stream(round.messages().active())
                        .mapToObj(i -> new double[] {all[i]})
                        .toArray(double[][]::new),
                numbers);
    }

    /** From a column with a number for each active client, those of all clients, shape (1, n); the others have 0. */
    static NDArray ofAll(NDArray column, Round round) {
        double[][] numbers = Rows.of(column),
                all = new double[1][round.messages().clients()];
        int[] active = round.messages().active();
        for (int r = 0; r < active.length; r++) all[0][active[r]] = numbers[r][0];
        return Rows.array(all, column);
    }

    /** The server's answer, shape (1, d). All clients receive the same one, so this is the first row. */
    static NDArray answer(NDArray mixed) {
        return mixed.get(new NDIndex().addSliceDim(0, 1));
    }
}
