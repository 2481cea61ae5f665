package grapevine.machine.vector;

import java.lang.ref.Reference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * An element-wise loop over matrices of one shape. An operand with a single row stands for all rows, and so can collect
 * the sums of columns.
 *
 * <p>A loop is interpreted at first. Once it has done enough work to pay for that, it is compiled in the background for
 * the JDK's Vector API. Both forms round after each operation, so they give the same bits.
 */
public final class Loop {
    private static final int KEPT = 512; // loops
    private static final long HOT = 200_000_000; // operations on numbers, some 20 ms in the interpreter
    private static final int START = 128; // numbers that the interpreter could compute while it starts a row
    private static final float[][] NO_SCALARS = {};

    private static final Map<List<Instruction>, Loop> KNOWN = new LinkedHashMap<>(KEPT, 1, true);

    final List<Instruction> instructions;

    private final LoopInterpreter interpreter;
    private final AtomicLong work = new AtomicLong();
    private volatile VectorLoop compiled;

    private Loop(List<Instruction> instructions) {
        this.instructions = instructions;
        interpreter = new LoopInterpreter(instructions);
    }

    /** The loop whose body the writer records. */
    public static Loop of(Consumer<LoopBody> writer) {
        LoopBody body = new LoopBody();
        writer.accept(body);
        return of(body);
    }

    /** The loop with this body. Equal bodies share one, so that it is compiled once. */
    public static Loop of(LoopBody body) {
        synchronized (KNOWN) {
            Loop loop = KNOWN.computeIfAbsent(List.copyOf(body.instructions), Loop::new);
            if (KNOWN.size() > KEPT) KNOWN.remove(KNOWN.keySet().iterator().next()); // the one unused for longest
            return loop;
        }
    }

    /** Runs a loop without scalar arguments. The first operand gives the shape. */
    public void run(Matrix... operands) {
        run(NO_SCALARS, 0, operands);
    }

    /** Runs it with {@code scalars[k][first + r]} as the scalar argument k of row r. */
    public void run(float[][] scalars, int first, Matrix... operands) {
        int rows = operands[0].rows, columns = operands[0].columns;
        for (Matrix operand : operands)
            if (operand.columns != columns || (operand.rows != rows && operand.rows != 1))
                throw new IllegalStateException("Bug: the shapes of matrices do not fit");
        VectorLoop fast = compiled;
        if (fast != null) {
            try {
                fast.run(rows, operands, scalars, first);
            } finally { // their memory is freed with them
                Reference.reachabilityFence(operands);
            }
            return;
        }
        interpreter.run(rows, operands, scalars, first);
        long more = (long) rows * (columns + START) * instructions.size(), before = work.getAndAdd(more);
        if (before < HOT && before + more >= HOT) LoopCompiler.compileLater(instructions, ready -> compiled = ready);
    }
}
