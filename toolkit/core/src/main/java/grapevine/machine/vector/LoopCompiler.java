package grapevine.machine.vector;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import grapevine.machine.vector.Instruction.Compute;
import grapevine.machine.vector.Instruction.Load;
import grapevine.machine.vector.Instruction.Store;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Compiles loops on a thread of its own. Until Java's optimising compiler has translated it, code for the Vector API
 * allocates an object for every value and is a hundred times slower than plain Java. So a generated loop runs on scratch
 * memory until it allocates nothing, and is handed over only then. If that never happens, the loop stays interpreted.
 */
final class LoopCompiler {
    private static final int LONGEST = 200; // instructions; the compiler would give up on more
    private static final int CALLS = 500, EMPTY_CALLS = 20; // of an attempt; the compiler waits for many calls
    private static final int QUICK_ATTEMPTS = 6, ATTEMPTS = 50; // the last comes after three minutes
    private static final int ROWS = 2, MOST_VECTORS = 24;
    private static final int NANOS_PER_BYTE = 3; // of rest; a burst of garbage would make Java enlarge its heap

    private static final ScheduledExecutorService THREAD = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "grapevine-loop-compiler");
        thread.setDaemon(true);
        return thread;
    });

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final VectorLoop loop;
    private final Consumer<VectorLoop> user;
    private final Matrix[] scratch;
    private final float[][] scalars;

    private LoopCompiler(List<Instruction> instructions, Consumer<VectorLoop> user)
            throws ReflectiveOperationException {
        this.user = user;
        loop = VectorLoopWriter.generate(instructions);
        int operands = 0, arguments = 0;
        for (Instruction instruction : instructions)
            if (instruction instanceof Load load) operands = Math.max(operands, load.operand() + 1);
            else if (instruction instanceof Store store) operands = Math.max(operands, store.operand() + 1);
            else if (instruction instanceof Compute each)
                arguments = Math.max(
                        arguments, Math.max(each.u().argument(), each.v().argument()) + 1);
        scratch = new Matrix[operands];
        Arrays.setAll(scratch, k -> Matrix.allocate(ROWS * (MOST_VECTORS + 1) * VectorApi.lanes()));
        scalars = new float[arguments][ROWS];
    }

    /** Gives the user the compiled form of a loop as soon as it is fast; perhaps never. */
    static void compileLater(List<Instruction> instructions, Consumer<VectorLoop> user) {
        if (instructions.size() > LONGEST) return;
        later(0, () -> {
            if (optimises() && VectorApi.available()) new LoopCompiler(instructions, user).attempt(0);
        });
    }

    private static boolean optimises() {
        HotSpotDiagnosticMXBean java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return java != null && java.getVMOption("TieredStopAtLevel").getValue().equals("4");
    }

    private void attempt(int number) {
        if (!allocates()) {
            user.accept(loop);
            return;
        }
        long before = allocated();
        for (int call = 0; call < CALLS; call++) {
            Matrix[] operands = operands(call % 16 == 0 ? MOST_VECTORS : call % 4, call % 3);
            loop.run(1 + call % 5 / 4, operands, scalars, 0);
            for (int k = 0; k < EMPTY_CALLS; k++) loop.run(0, operands, scalars, 0);
        }
        LockSupport.parkNanos((allocated() - before) * NANOS_PER_BYTE); // no other loop's attempt comes between
        long pause = number < QUICK_ATTEMPTS ? 0 : (long) (10 * Math.pow(1.2, number - QUICK_ATTEMPTS));
        if (number < ATTEMPTS) later(pause, () -> attempt(number + 1));
    }

    private Matrix[] operands(int vectors, int rest) {
        Matrix[] operands = new Matrix[scratch.length];
        Arrays.setAll(operands, k -> scratch[k].view(0, ROWS, Math.max(1, vectors * VectorApi.lanes() + rest)));
        return operands;
    }

    /** Whether a long row takes more memory than a short one. */
    private boolean allocates() {
        return allocation(operands(MOST_VECTORS, 0)) > allocation(operands(1, 0));
    }

    private long allocation(Matrix[] operands) {
        long before = allocated();
        loop.run(1, operands, scalars, 0);
        return allocated() - before;
    }

    private long allocated() {
        long bytes = threads.getCurrentThreadAllocatedBytes();
        if (bytes < 0) throw new UnsupportedOperationException("allocations are not counted");
        return bytes;
    }

    private interface Work {
        void run() throws ReflectiveOperationException;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // failures are logged
    private static void later(long milliseconds, Work work) {
        Runnable logged = () -> {
            try {
                work.run();
            } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) { // as on another JVM
                System.getLogger(LoopCompiler.class.getName())
                        .log(System.Logger.Level.DEBUG, "a loop stays interpreted", failed);
            }
        };
        THREAD.schedule(logged, milliseconds, TimeUnit.MILLISECONDS);
    }
}
