package grapevine.machine.vector;

import java.util.Arrays;

/**
 * An element-wise operation on u a and v b, or on u a and the number v. The factors come with the operands because a
 * multiplication costs nothing inside another loop. Each operation has its own loop, so that it is vectorised.
 */
public enum Operation {
    FILL {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            Arrays.fill(out, 0, count, v);
        }
    },
    /** Multiplies by v. */
    SCALE {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = u * a[x] * v;
        }
    },
    /** Adds v. */
    SHIFT {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = u * a[x] + v;
        }
    },
    AT_LEAST {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = Math.max(u * a[x], v);
        }
    },
    AT_MOST {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = Math.min(u * a[x], v);
        }
    },
    ABS {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = Math.abs(u * a[x]);
        }
    },
    SQRT {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = (float) Math.sqrt(u * a[x]);
        }
    },
    RECIPROCAL {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = 1 / (u * a[x]);
        }
    },
    /** NaN becomes infinity and -0 becomes 0, so that {@code <} orders all results. */
    ORDERED {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = ordered(u * a[x]);
        }
    },
    ADD {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = u * a[x] + v * b[x];
        }
    },
    MULTIPLY {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = (u * a[x]) * (v * b[x]);
        }
    },
    DIVIDE {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = (u * a[x]) / (v * b[x]);
        }
    },
    MAXIMUM {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = Math.max(u * a[x], v * b[x]);
        }
    },
    MINIMUM {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            for (int x = 0; x < count; x++) out[x] = Math.min(u * a[x], v * b[x]);
        }
    },
    /**
     * {@link #MAXIMUM} of {@link #ORDERED} operands, which takes a third of the processor's instructions. With other
     * operands, a compiled loop may lose a NaN in the second, and may give either of two zeros.
     */
    GREATER {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            MAXIMUM.apply(u, a, v, b, out, count);
        }
    },
    /** Likewise for {@link #MINIMUM}. */
    LESSER {
        @Override
        void apply(float u, float[] a, float v, float[] b, float[] out, int count) {
            MINIMUM.apply(u, a, v, b, out, count);
        }
    };

    static float ordered(float number) {
        return Float.isNaN(number) ? Float.POSITIVE_INFINITY : number + 0f;
    }

    /** Computes the first {@code count} numbers of {@code out}, which may be a or b. */
    abstract void apply(float u, float[] a, float v, float[] b, float[] out, int count);
}
