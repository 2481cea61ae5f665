package grapevine.charts.card;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.DataType;
import grapevine.charts.card.ShadedMatrix.Axis;
import grapevine.charts.figure.Quantity;
import grapevine.core.text.NumberText;
import grapevine.graph.MixingMatrix;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cards of DJL's arrays, of Java's matrices and of mixing matrices. */
final class ArrayCards {

    private static final int SLICES = 3, PARTS = 5; // the most of an array with three axes or more, and of a list
    private static final int FEW = 100; // clients whose spectral gap takes no time
    private static final Set<Class<?>> MATRICES =
            Set.of(double[][].class, float[][].class, int[][].class, long[][].class);

    private ArrayCards() {}

    /** Empty for other values, and for arrays that are closed, ragged or without numbers. */
    static Optional<CardPart> of(Object value) {
        if (value instanceof MixingMatrix W) return Optional.of(ofWeights(W));
        if (value instanceof NDArray A && hasNumbers(A)) return Optional.of(CardPart.card(title(A), slices(A)));
        if (value instanceof NDList list && !list.isEmpty() && list.stream().allMatch(A -> A != null && hasNumbers(A)))
            return Optional.of(CardPart.card(
                    "NDList of " + NumberText.count(list.size(), "array"),
                    some(
                            list.size(),
                            PARTS,
                            k -> CardPart.section(k + ": " + title(list.get(k)), slices(list.get(k))))));
        return MATRICES.contains(value.getClass()) ? ofRows((Object[]) value) : Optional.empty();
    }

    private static boolean hasNumbers(NDArray A) {
        DataType type = A.isReleased() ? DataType.UNKNOWN : A.getDataType();
        return (type.isFloating() || type.isInteger() || type.isBoolean())
                && type != DataType.COMPLEX64
                && !A.isEmpty()
                && !A.isSparse();
    }

    private static String title(NDArray A) {
        return "NDArray of shape " + A.getShape() + ", " + A.getDataType();
    }

    private static CardPart some(int count, int most, IntFunction<CardPart> part) {
        return CardPart.column(IntStream.of(CardTable.ends(count, most))
                .mapToObj(k -> k == CardTable.GAP ? CardPart.note("…") : part.apply(k))
                .toList());
    }

    private static CardPart slices(NDArray A) {
        int leading = A.getShape().dimension() - 2;
        if (leading <= 0) return matrix(A, new long[0]);
        return some((int) A.getShape().slice(0, leading).size(), SLICES, k -> {
            long[] index = new long[leading];
            long rest = k;
            for (int axis = leading - 1; axis >= 0; axis--) {
                index[axis] = rest % A.size(axis);
                rest /= A.size(axis);
            }
            return CardPart.section(Arrays.toString(index).replace("]", ", :, :]"), matrix(A, index));
        });
    }

    /** The last two axes at an index of the others. */
    private static CardPart matrix(NDArray A, long[] index) {
        int axes = A.getShape().dimension();
        try (NDManager scope = A.getManager().newSubManager()) {
            Map<Integer, NDArray> rows = new HashMap<>();
            return ShadedMatrix.of(
                    "",
                    axes < 2 ? new Axis(1, row -> "") : Axis.numbered((int) A.size(axes - 2)),
                    axes < 1 ? new Axis(1, column -> "") : Axis.numbered((int) A.size(axes - 1)),
                    (r, c) -> number(rows.computeIfAbsent(r, first -> {
                                NDArray row = axes < 2
                                        ? A.reshape(1, -1)
                                        : A.get(new NDIndex().addIndices(index).addSliceDim(r, r + 1L));
                                row.attach(scope);
                                return row;
                            })
                            .get(":, {}:{}", c, c + 1)));
        }
    }

    private static Number number(NDArray one) {
        if (one.getDataType().isFloating())
            return one.toType(DataType.FLOAT64, false).toDoubleArray()[0];
        return one.toArray()[0];
    }

    private static Optional<CardPart> ofRows(Object[] rows) {
        int[] widths = Stream.of(rows)
                .mapToInt(row -> row == null ? 0 : Array.getLength(row))
                .distinct()
                .toArray();
        if (widths.length != 1 || widths[0] == 0) return Optional.empty();
        return Optional.of(CardPart.card(
                rows.getClass().getSimpleName() + " of shape (" + rows.length + ", " + widths[0] + ")",
                ShadedMatrix.of("", Axis.numbered(rows.length), Axis.numbered(widths[0]), (r, c) ->
                        (Number) Array.get(rows[r], c))));
    }

    private static CardPart ofWeights(MixingMatrix W) {
        int n = W.topology().clients();
        List<String> names = W.topology().names();
        Axis clients = names.isEmpty() ? Axis.numbered(n) : new Axis(n, names::get);
        return CardPart.card(
                W.toString(),
                ShadedMatrix.of("", clients, clients, W::weight),
                CardPart.note("W has the shape (" + n + ", " + n
                        + "). Row i has the weights that client i gives to the senders."),
                CardPart.note(
                        W.topology().participants() > 0
                                ? "A server divides the weights of a round's participants by their sum."
                                : n > FEW
                                        ? ""
                                        : "Its " + sums(W) + " sum to 1, and its spectral gap is "
                                                + Quantity.number(Math.rint(1e12 * W.spectralGap()) / 1e12, 4) + "."));
    }

    private static String sums(MixingMatrix W) {
        return W.doublyStochastic() ? "rows and columns" : W.rowsSumToOne() ? "rows" : "columns";
    }
}
