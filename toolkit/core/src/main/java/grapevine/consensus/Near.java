package grapevine.consensus;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.core.traits.TooFewRowsException;
import grapevine.machine.rows.FloatRows;
import grapevine.machine.rows.GroupSums;
import grapevine.machine.rows.SortedColumns;

/** Selects among the rows that each client merges, shape (g, r, p), some of which may be NaN or infinite. */
final class Near {
    private static final float FAR = Float.MAX_VALUE;

    private Near() {}

    /** The distances, with the largest float instead of NaN or infinity. */
    static NDArray finite(NDArray distances) {
        NDArray far = distances.zerosLike().add(FAR);
        return NDArrays.where(distances.lt(far), distances, far);
    }

    /**
     * Each coordinate sorted over the rows, without so many at each end. NaN counts as infinity, since MXNet cannot sort
     * it.
     */
    static NDArray trimmed(NDArray part, long cut) {
        if (FloatRows.fits(part)) return SortedColumns.trimmed(part, (int) cut);
        NDArray infinity = part.zerosLike().add(Float.POSITIVE_INFINITY);
        return SortingNetwork.sort(NDArrays.where(part.lt(infinity), part, infinity))
                .get(":, " + cut + ":" + (part.size(1) - cut));
    }

    /** ||a_j - z||^2 for centres z of shape (g, 1, p); shape (g, r, 1). */
    static NDArray squaredDistances(NDArray part, NDArray centres) {
        if (FloatRows.fits(part) && FloatRows.fits(centres)) return GroupSums.squaredDistances(part, centres);
        return part.sub(centres).square().sum(new int[] {2}, true);
    }

    /** sum_j w_j a_j over the {@link #chosen} rows, for w of shape (g, r, 1). */
    static NDArray weightedSum(NDArray part, NDArray where, NDArray w) {
        if (FloatRows.fits(part) && w.getDataType() == part.getDataType() && !w.hasGradient())
            return GroupSums.weighted(part, where.toBooleanArray(), w.toFloatArray());
        return chosen(part, where).mul(w).sum(new int[] {1});
    }

    /** ||a_j - a_i||^2 to the client's own row, over all parts together, shape (g, r, 1). */
    static NDArray toOwn(NDList parts) {
        NDArray sum = null;
        for (NDArray part : parts) {
            NDArray far = squaredDistances(part, part.get(":, 0:1"));
            sum = sum == null ? far : sum.add(far);
        }
        return finite(sum);
    }

    /** The inner products a_j' a_k of the rows that each client merges, summed over the parts, shape (g, r, r). */
    static NDArray products(NDList parts) {
        NDArray sum = null;
        for (NDArray part : parts) {
            NDArray products =
                    GroupSums.hasProducts(part) ? GroupSums.products(part) : part.matMul(part.transpose(0, 2, 1));
            sum = sum == null ? products : sum.add(products);
        }
        return sum;
    }

    /** The mean of the {@code kept} rows with the lowest scores; scores have shape (g, r, 1). */
    static NDList mean(NDList parts, NDArray scores, long kept) {
        NDArray lowest = scores.argSort(1).argSort(1).lt(kept);
        return new NDList(parts.stream()
                .map(part -> weightedSum(part, lowest, lowest.toType(part.getDataType(), false))
                        .div(kept))
                .toList());
    }

    /** The rows for which this is true, and zeros for the others, even if those are NaN. */
    static NDArray chosen(NDArray part, NDArray where) {
        return NDArrays.where(where.broadcast(part.getShape()), part, part.zerosLike());
    }

    /** Rejects too few rows to outvote the attackers. */
    static void check(String operator, int rows, long outvoted) {
        if (rows <= outvoted)
            throw new TooFewRowsException(operator + " needs more than " + outvoted + " rows to merge, got " + rows
                    + "; a client merges its own row and one per neighbour");
    }
}
