package grapevine.tasks.layers;

import grapevine.machine.vector.Matrix;
import java.util.Arrays;

/**
 * Draws masks of dropout as PyTorch does without Intel's MKL, but several times as fast and on any thread: an entry stays if
 * 53 bits of two outputs of the Mersenne Twister MT19937, as a fraction, are below 1 - rate. The generator works on whole
 * arrays, which the compiler vectorises; those of libraries give one number per call.
 */
final class BernoulliMasks {
    private static final int N = 624, M = 397, TWIST = 0x9908_b0df, SEEDING = 1_812_433_253;
    private final int[] state = new int[N], twists = new int[N], words = new int[N];
    private int next = N; // among the words

    BernoulliMasks(int seed) {
        state[0] = seed;
        for (int k = 1; k < N; k++) state[k] = SEEDING * (state[k - 1] ^ (state[k - 1] >>> 30)) + k;
    }

    /** Fills a matrix without gaps with the next factors, 0 or 1 / (1 - rate), and returns it. */
    Matrix fill(Matrix mask, float rate) {
        long bound = (long) Math.ceil((1.0 - rate) * 0x1p53);
        float[] factors = {0, 1 / (float) (1.0 - rate)}, piece = new float[N / 2];
        for (int at = 0, count; at < mask.size(); at += count) {
            count = Math.min(piece.length, mask.size() - at);
            if (rate == 0) Arrays.fill(piece, 1); // PyTorch draws nothing
            else {
                if (next == N) advance();
                count = Math.min(count, (N - next) / 2);
                for (int k = 0; k < count; k++, next += 2) {
                    long bits = (long) (words[next] & 0x1f_ffff) << 32 | Integer.toUnsignedLong(words[next + 1]);
                    piece[k] = factors[(int) ((bits - bound) >>> 63)];
                }
            }
            mask.write(0, at, piece, 0, count);
        }
        return mask;
    }

    /** The compiler vectorises only loops with one index for all arrays, so shifted numbers are copied first. */
    private void advance() {
        System.arraycopy(state, 1, words, 0, N - 1);
        for (int k = 0; k < N - 1; k++) twists[k] = twisted(state[k], words[k]);
        for (int from = 0; from < N - 1; from += N - M) {
            int to = Math.min(N - 1, from + N - M);
            System.arraycopy(state, (from + M) % N, words, from, to - from);
            for (int k = from; k < to; k++) state[k] = words[k] ^ twists[k];
        }
        state[N - 1] = state[M - 1] ^ twisted(state[N - 1], state[0]);
        for (int k = 0; k < N; k++) {
            int y = state[k] ^ (state[k] >>> 11);
            y ^= (y << 7) & 0x9d2c_5680;
            y ^= (y << 15) & 0xefc6_0000;
            words[k] = y ^ (y >>> 18);
        }
        next = 0;
    }

    private static int twisted(int one, int other) {
        return (((one & 0x8000_0000) | (other & 0x7fff_ffff)) >>> 1) ^ ((other << 31 >> 31) & TWIST);
    }
}
