package grapevine.machine;

import grapevine.machine.engines.WeightedSums;
import java.nio.Buffer;
import java.nio.FloatBuffer;

/**
 * A strip of FLOAT32 numbers. Each row is an array of its own, because the compiler does not vectorise loops at an
 * offset into one array.
 */
final class FloatStrip implements Strip {
    private final Buffer[] from, to, spreads;
    private final Slots slots;
    private final float[][] rows;
    private final float[] sum, spread;

    /** @param spreads receives the squared distances from the sums; null: they are not needed */
    FloatStrip(Buffer[] from, Buffer[] to, Buffer[] spreads, Slots slots, int width) {
        this.from = from;
        this.to = to;
        this.spreads = spreads;
        this.slots = slots;
        rows = new float[slots.count][width];
        sum = new float[width];
        spread = new float[spreads == null ? 0 : width];
    }

    @Override
    public void sum(double[][] weights, int column, int count) {
        for (int i = 0; i < to.length; i++) {
            for (int j : slots.reads[i]) ((FloatBuffer) from[j]).get(column, rows[slots.ofRow[j]], 0, count);
            WeightedSums.sum(rows, slots.terms[i], weights[i], sum, count);
            ((FloatBuffer) to[i]).put(column, sum, 0, count);
            if (spreads == null) continue;
            WeightedSums.spread(rows, slots.terms[i], weights[i], sum, spread, count);
            ((FloatBuffer) spreads[i]).put(column, spread, 0, count);
        }
    }
}
