package grapevine.machine.vector;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A thread's native memory for intermediate results, used like a stack. It keeps its largest size for the next job. */
public final class Arena {
    private static final ThreadLocal<Arena> OWN = ThreadLocal.withInitial(Arena::new);
    private static final int LINE = 16; // floats
    private static final int GAP = 5 * LINE; // so that matrices of equal size do not evict each other from the cache
    private static final int LEAST_BLOCK = 1 << 17; // floats

    private final List<Matrix> blocks = new ArrayList<>();
    private Matrix ones = Matrix.allocate(1).set(new float[] {1});
    private int top; // counts through all blocks

    private Arena() {}

    /** The arena of this thread. */
    public static Arena ofThread() {
        return OWN.get();
    }

    /** A matrix with any contents. */
    public Matrix matrix(int rows, int columns) {
        int size = Math.toIntExact(((long) rows * columns + LINE - 1) / LINE * LINE + GAP);
        for (int k = 0, begin = 0; ; k++) {
            if (k == blocks.size())
                blocks.add(Matrix.allocate(Math.max(size, Math.max(LEAST_BLOCK, begin / 4 / LINE * LINE))));
            int start = Math.max(0, top - begin), length = blocks.get(k).size();
            if (size <= length - start) {
                top = begin + start + size;
                return blocks.get(k).view(start, rows, columns);
            }
            begin = Math.addExact(begin, length);
        }
    }

    /** The same with gaps between long rows, which then begin at cache lines and do not evict each other. */
    public Matrix padded(int rows, int columns) {
        int lines = (columns + LINE - 1) / LINE;
        return columns <= 4 * LINE
                ? matrix(rows, columns)
                : matrix(rows, (lines | 1) * LINE).columnRange(0, columns);
    }

    /** A matrix of ones, which must not be changed. Products with it sum or repeat rows and columns. */
    public Matrix ones(int rows, int columns) {
        if (rows * columns > ones.size()) {
            float[] numbers = new float[rows * columns];
            Arrays.fill(numbers, 1);
            ones = Matrix.allocate(numbers.length).set(numbers);
        }
        return ones.view(0, rows, columns);
    }

    /** The present moment, for {@link #release}. */
    public int mark() {
        return top;
    }

    /** Frees all matrices that were made after the mark. */
    public void release(int mark) {
        top = mark;
    }
}
