package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.index.NDIndex;
import grapevine.core.Layout;
import grapevine.core.Layout.Slice;
import grapevine.core.MessageReference;
import grapevine.core.Messages;
import grapevine.core.Messages.Message;
import grapevine.core.ParameterSubsets;
import grapevine.core.ParameterSubsets.Range;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * The columns of a mixture of experts, and the clients that own them: first the shared ones, then those of each expert.
 *
 * @param shared the number of shared columns
 * @param each the number of columns of an expert
 * @param first how many of these belong to its first array
 * @param experts E
 * @param clients n
 */
public record ExpertLayout(int shared, int each, int first, int experts, int clients) {

    /**
     * Finds the experts at the end of a model. A model without them is cut into equal pieces.
     *
     * @param algorithm its name, for messages
     * @throws IllegalArgumentException if such a model cannot be cut into equal pieces either
     */
    public static ExpertLayout of(String algorithm, Layout layout, int experts, int clients) {
        List<Slice> slices = layout.slices();
        OptionalInt found = firstExpert(slices, experts);
        int common = found.orElse(slices.size() % experts);
        int all = layout.size();
        int shared = common == slices.size() ? all : slices.get(common).offset();
        if (found.isEmpty() && (all - shared) % experts != 0) require(algorithm, layout, experts);
        int each = (all - shared) / experts;
        return new ExpertLayout(
                shared, each, found.isPresent() ? slices.get(common).size() : each, experts, clients);
    }

    /** Rejects a model that does not end in so many experts. */
    public static void require(String algorithm, Layout layout, int experts) {
        if (firstExpert(layout.slices(), experts).isEmpty())
            throw new IllegalArgumentException(algorithm + "(" + experts + ") needs a model that ends in " + experts
                    + " experts of equal size, got the arrays "
                    + layout.slices().stream().map(Slice::name).toList()
                    + "; call model(new Experts(" + experts + ", units, outputs))");
    }

    /** The first array from which on the shapes repeat once for each expert. */
    private static OptionalInt firstExpert(List<Slice> slices, int experts) {
        List<List<Long>> shapes = slices.stream().map(Slice::shape).toList();
        int end = shapes.size();
        for (int each = end / experts; each > 0; each--) {
            int first = end - each * experts;
            if (shapes.subList(first, end - each).equals(shapes.subList(first + each, end)))
                return OptionalInt.of(first);
        }
        return OptionalInt.empty();
    }

    /** The first column of a client's experts. */
    private int from(int client) {
        return shared + each * (int) (((long) client * experts + clients - 1) / clients);
    }

    /** The most columns that a client trains. */
    public int width() {
        return shared + (int) ((experts + clients - 1L) / clients) * each;
    }

    /** The columns that these clients train: the shared ones, and those of their own experts. */
    public ParameterSubsets trained(int... active) {
        return new ParameterSubsets(
                Arrays.stream(active)
                        .mapToObj(i -> List.of(new Range(0, shared), new Range(from(i), from(i + 1))))
                        .toList(),
                width());
    }

    /**
     * Each client sends its trained columns, averages the shared ones, and copies the others' experts.
     *
     * @param X the models, shape (n, d)
     * @param sent the new values of their trained columns, packed
     * @param merging changes the experts, shape (E, each), of a client that has received something
     * @return the new models
     */
    public NDArray exchange(NDArray X, NDArray sent, Messages messages, UnaryOperator<NDArray> merging) {
        int[] active = messages.active();
        NDArray stepped = trained(active).unpack(sent, X);
        List<List<Message>> received =
                messages.relativeTo(MessageReference.LAST_EXCHANGE).received(new NDList(sent));
        if (received.stream().allMatch(List::isEmpty)) return stepped;
        NDList rows = new NDList();
        for (int i = 0; i < active.length; i++) {
            NDArray own = stepped.get(new NDIndex().addSliceDim(i, i + 1L));
            List<Message> fitting = received.get(i).stream() // others are in transit in a run saved with another cut
                    .filter(message -> message.parts().head().size() == width())
                    .toList();
            rows.add(fitting.isEmpty() ? own : merged(own, fitting, active, merging));
        }
        return NDArrays.concat(rows, 0);
    }

    private NDArray merged(NDArray own, List<Message> received, int[] active, UnaryOperator<NDArray> merging) {
        NDList pieces = new NDList();
        if (shared > 0) {
            NDArray sum = columns(own, 0, shared);
            for (Message message : received)
                sum = sum.add(columns(message.parts().head(), 0, shared));
            pieces.add(sum.div(received.size() + 1));
        }
        if (each > 0) {
            NDArray[] byOwner = new NDArray[clients];
            for (Message message : received)
                byOwner[active[message.sender()]] = message.parts().head();
            NDList all = new NDList();
            for (int j = 0; j < clients; j++) {
                int size = from(j + 1) - from(j);
                if (size > 0)
                    all.add(byOwner[j] == null ? columns(own, from(j), size) : columns(byOwner[j], shared, size));
            }
            pieces.add(merging.apply(NDArrays.concat(all, 1).reshape(experts, each))
                    .reshape(1, -1));
        }
        return NDArrays.concat(pieces, 1);
    }

    private static NDArray columns(NDArray row, long from, long size) {
        return row.get(new NDIndex().addAllDim().addSliceDim(from, from + size));
    }
}
