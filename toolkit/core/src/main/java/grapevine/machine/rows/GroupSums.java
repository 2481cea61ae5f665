package grapevine.machine.rows;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.machine.Workers;
import grapevine.machine.engines.ProductCache;
import grapevine.machine.fusion.Fusion;
import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Products;
import grapevine.machine.vector.Scalar;

/** Sums over g groups of r {@link FloatRows}, shape (g, r, p), that read each number once and store none of their terms. */
public final class GroupSums {

    private static final int LANES = 512; // partial sums of a row
    private static final int STRIP = 4096; // columns
    private static final int BLOCK = 64, DEPTH = 512; // rows and columns of a factor of inner products

    private static final Loop ADD_SQUARE = Loop.of(body -> {
        Value apart = body.load(0).sub(body.load(1));
        body.load(2).add(apart.mul(apart)).store(2);
    });
    private static final Loop ADD_MULTIPLE =
            Loop.of(body -> body.load(1).add(Scalar.argument(0), body.load(0)).store(1));

    private GroupSums() {}

    /** ||a_j - z||^2 for the centre z of each group, shape (g, 1, p); the result has the shape (g, r, 1). */
    public static NDArray squaredDistances(NDArray groups, NDArray centres) {
        Matrix[] rows = FloatRows.of(groups), z = FloatRows.of(centres);
        float[] sums = new float[rows.length];
        int r = rows.length / z.length;
        FloatRows.each(
                rows.length,
                (arena, j) -> sums[j] = squaredDistance(
                        rows[j], z[j / r], arena.matrix(1, LANES).clear()));
        return groups.getManager().create(sums, new Shape(z.length, r, 1));
    }

    private static float squaredDistance(Matrix a, Matrix z, Matrix sums) {
        int lines = a.columns() / LANES, rest = a.columns() % LANES;
        ADD_SQUARE.run(a.view(0, lines, LANES), z.view(0, lines, LANES), sums);
        if (rest > 0)
            ADD_SQUARE.run(
                    a.columnRange(lines * LANES, rest), z.columnRange(lines * LANES, rest), sums.columnRange(0, rest));
        double total = 0;
        for (float sum : sums.toArray()) total += sum;
        return (float) total;
    }

    /** sum_j w_j a_j over the chosen rows of each group, shape (g, p); NaN if any of its weights is. */
    public static NDArray weighted(NDArray groups, boolean[] chosen, float[] w) {
        int g = (int) groups.size(0), r = (int) groups.size(1), p = (int) groups.size(2), strips = (p - 1) / STRIP + 1;
        NDArray sums = groups.getManager().create(new Shape(g, p));
        Matrix[] rows = FloatRows.of(groups), to = FloatRows.of(sums);
        float[][] weights = {w};
        Workers.eachShort(g * strips, job -> {
            int group = job / strips, at = job % strips * STRIP, count = Math.min(STRIP, p - at);
            Matrix sum = to[group].columnRange(at, count).clear();
            for (int j = group * r; j < (group + 1) * r; j++)
                if (chosen[j] || Float.isNaN(w[j])) ADD_MULTIPLE.run(weights, j, rows[j].columnRange(at, count), sum);
        });
        return sums;
    }

    /** Whether the groups have so many rows that {@link #products} is faster than the engine's product. */
    public static boolean hasProducts(NDArray groups) {
        return FloatRows.fits(groups)
                && groups.size(1) >= 2 * BLOCK
                && Math.max(groups.size(), groups.size(0) * groups.size(1) * groups.size(1))
                        <= Integer.MAX_VALUE / Float.BYTES
                && !Products.THREADED
                && Products.availableFor(groups.getManager());
    }

    /** a_j' a_k in each group, shape (g, r, r). Only the blocks on and below the diagonal are multiplied. */
    public static NDArray products(NDArray groups) {
        int g = (int) groups.size(0), r = (int) groups.size(1), blocks = Math.ceilDiv(r, BLOCK);
        NDArray products = groups.getManager().create(new Shape(g, r, r));
        Matrix rows = Matrix.of(Fusion.read(groups)).reshape(g * r),
                all = Matrix.of(products).reshape(g * r);
        FloatRows.each(g * blocks, (arena, job) -> {
            int at = job % blocks * BLOCK, first = job / blocks * r + at, count = Math.min(BLOCK, r - at);
            Matrix below = arena.matrix(r - at, count).clear();
            ProductCache.withRoom(() -> addProducts(rows.rowRange(first, r - at), below, arena));
            below.copyTo(all.rowRange(first, r - at).columnRange(at, count));
            Products.transpose(below, all.rowRange(first, count).columnRange(at, r - at));
        });
        return products;
    }

    /** Adds the products of all rows with as many of the first as the sums have columns. */
    private static void addProducts(Matrix rows, Matrix sums, Arena arena) {
        for (int from = 0, mark = arena.mark(); from < rows.columns(); from += DEPTH, arena.release(mark)) {
            Matrix A = rows.columnRange(from, Math.min(DEPTH, rows.columns() - from));
            Products.multiplyAdd(A, Products.transpose(A.rowRange(0, sums.columns()), arena), sums);
        }
    }
}
