package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import grapevine.core.Consensus;
import grapevine.simulation.state.Rows;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a defence was given to merge for one receiver.
 *
 * @param name of the message, and of its array if those were merged one by one; empty if there is only one
 * @param rows a client's own comes first
 * @param centre the server's, if the defence needs one
 */
public record DefenceInput(Consensus operator, String name, List<Row> rows, Optional<double[]> centre) {

    /** The arrays of one sender, and its weight in W. */
    public record Row(int sender, double weight, List<double[]> parts) {}

    static String name(String message, int part) {
        return part == 0 ? message : (message + " array " + part).strip();
    }

    /** The rows of one array, shape (k, p). */
    static List<Row> rows(NDArray all, int[] senders, double[] weights) {
        double[] flat = Rows.doubles(all);
        int width = flat.length / senders.length;
        return IntStream.range(0, senders.length)
                .mapToObj(k ->
                        new Row(senders[k], weights[k], List.of(Arrays.copyOfRange(flat, k * width, (k + 1) * width))))
                .toList();
    }
}
