package grapevine.core;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** How clients merge what they receive, if not by a weighted mean. Operators are records of parameters, or enums. */
public interface Consensus {

    /**
     * Merges the rows of g clients with those of their k neighbours, separately for each client; k = 0 in local steps.
     *
     * @param parts one array for each that is sent: each client's own row, then those it received, shape (g, k + 1, p)
     * @param weights w_ii, then w_ij in the same order, shape (g, k + 1, 1); they sum to 1 if the rows of W do
     * @return the merged rows, shape (g, q) each; the operator determines q and the number of arrays
     */
    NDList merge(NDList parts, NDArray weights);

    /**
     * Merges the rows of all clients at once, with the same result as {@link #merge(NDList, NDArray)} up to rounding;
     * used for large models if messages arrive in their round.
     *
     * @param parts the arrays that are sent, n rows each
     * @return the merged rows; empty, the default, if averages are not enough and clients must be merged one by one
     */
    default Optional<NDList> merge(NDList parts, Averages averages) {
        return Optional.empty();
    }

    /**
     * The merge at a server, for an operator that does not promise {@link Promise#OWN_LIKE_OTHERS}. The first row is the
     * server's model, with weight 0: it is the centre, and should not count as a message. By default {@link
     * #merge(NDList, NDArray)}.
     */
    default NDList mergeAtServer(NDList parts, NDArray weights) {
        return merge(parts, weights);
    }

    /** Whether the centre of {@link #mergeAtServer} is moved by the last merged update, in a message's first part; by default false. */
    default boolean centresOnLastAggregate() {
        return false;
    }

    /** Whether the result depends on the weights; by default true. If not, {@code mixing(weights)} is refused. */
    default boolean usesWeights() {
        return true;
    }

    /**
     * Rejects a graph, before the first round, on which some client has too few rows to merge; by default none.
     *
     * @param rows the lowest number that a client merges, including its own row; 2 in pairwise exchanges
     */
    default void check(int rows) {}

    /**
     * The most attackers that the operator withstands among so many rows. A run warns if an honest client or the server
     * merges more. By default all rows, which states no limit.
     *
     * <p>The run checks this only in the first 100 rounds of an attack.
     */
    default int toleratedAttackers(int rows) {
        return rows;
    }

    /**
     * The operator for one exchange, if it draws random numbers; by default this one.
     *
     * @param exchange a random number that depends only on the experiment's seed and on the exchange
     */
    default Consensus seeded(long exchange) {
        return this;
    }

    /** The promises that the operator keeps; by default all. */
    default Set<Promise> promises() {
        return EnumSet.allOf(Promise.class);
    }

    /**
     * Whether the result is built from differences to the client's own row, such as sum_j w_ij (x_j - x_i). If so, {@code
     * delay(k)} compares late messages with its own row of the same round; if not, with its current row.
     */
    default boolean relative() {
        return false;
    }

    /**
     * Whether the result is sum_j w_ij a_j for each part. Only such an operator keeps the sum of {@link
     * MessageKind#SHARES}.
     */
    default boolean averages() {
        return false;
    }
}
