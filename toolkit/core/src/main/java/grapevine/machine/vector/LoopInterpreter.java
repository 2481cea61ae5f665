package grapevine.machine.vector;

import static grapevine.machine.vector.Instruction.NONE;

import grapevine.machine.vector.Instruction.Compute;
import grapevine.machine.vector.Instruction.Load;
import grapevine.machine.vector.Instruction.Store;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** Runs a {@link Loop} on any Java: it copies pieces of rows into arrays, and applies one operation after the other. */
final class LoopInterpreter {
    private static final int PIECE = 2048; // numbers

    /** With the array's header, a whole number of cache lines but not of pages: neighbours do not evict each other. */
    private static final int CAPACITY = PIECE + 76;

    private static final ThreadLocal<float[][]> BUFFERS = ThreadLocal.withInitial(() -> new float[0][]);

    private final Instruction[] instructions;
    private final int[] buffer; // of each value; it is used again after the value's last use
    private int buffers;

    LoopInterpreter(List<Instruction> body) {
        instructions = body.toArray(new Instruction[0]);
        buffer = new int[instructions.length];
        int[] lastUse = new int[instructions.length];
        for (int k = 0; k < instructions.length; k++) for (int value : uses(instructions[k])) lastUse[value] = k;
        Deque<Integer> free = new ArrayDeque<>();
        for (int k = 0; k < instructions.length; k++) {
            for (int value : uses(instructions[k])) if (lastUse[value] == k) free.push(buffer[value]);
            if (!(instructions[k] instanceof Store)) buffer[k] = free.isEmpty() ? buffers++ : free.pop();
        }
    }

    /** The values that an instruction needs, each once. */
    private static int[] uses(Instruction instruction) {
        if (instruction instanceof Store store) return new int[] {store.value()};
        if (!(instruction instanceof Compute compute) || compute.a() == NONE) return new int[0];
        boolean two = compute.b() != NONE && compute.b() != compute.a();
        return two ? new int[] {compute.a(), compute.b()} : new int[] {compute.a()};
    }

    /** As {@link VectorLoop#run}. */
    void run(int rows, Matrix[] operands, float[][] scalars, int first) {
        float[][] arrays = arrays(buffers);
        int columns = operands[0].columns;
        for (int row = 0; row < rows; row++)
            for (int column = 0; column < columns; column += PIECE) {
                int count = Math.min(PIECE, columns - column);
                for (int k = 0; k < instructions.length; k++)
                    if (instructions[k] instanceof Compute each) {
                        float u = each.u().value(scalars, first + row),
                                v = each.v().value(scalars, first + row);
                        float[] a = array(arrays, each.a()), b = array(arrays, each.b());
                        each.operation().apply(u, a, v, b, array(arrays, k), count);
                    } else if (instructions[k] instanceof Load load)
                        operands[load.operand()].read(row, column, array(arrays, k), 0, count);
                    else if (instructions[k] instanceof Store store)
                        operands[store.operand()].write(row, column, array(arrays, store.value()), 0, count);
            }
    }

    private float[] array(float[][] arrays, int value) {
        return value == NONE ? null : arrays[buffer[value]];
    }

    private static float[][] arrays(int number) {
        float[][] old = BUFFERS.get();
        if (old.length >= number) return old;
        float[][] more = Arrays.copyOf(old, number);
        for (int k = old.length; k < number; k++) more[k] = new float[CAPACITY];
        BUFFERS.set(more);
        return more;
    }
}
