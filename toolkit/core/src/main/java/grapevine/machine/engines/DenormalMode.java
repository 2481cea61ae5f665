package grapevine.machine.engines;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.util.function.Supplier;

/**
 * Whether this thread rounds denormal numbers to zero. Training does, for speed. Users' code must not, since Java
 * promises these numbers. Only Linux on x86 has the choice.
 */
public final class DenormalMode {
    private static final int FLUSH = 0x8040; // results (bit 15) and operands (bit 6)
    private static final int SIZE = 32,
            CONTROL = 28; // size of fenv_t, and the offset of the vector unit's control register in it

    private static final boolean SUPPORTED = Platform.isLinux() && Platform.isIntel() && Platform.is64Bit();

    private DenormalMode() {}

    /**
     * From now on, this thread and those that it starts round them to zero. They lie between zero and about 1e-38, take
     * many times longer to compute with, and fill the gradients once the loss is near zero.
     */
    public static void flush() {
        control(true);
    }

    /** Does some work with denormal numbers rounded to zero. */
    public static void flushed(Runnable work) {
        during(true, work);
    }

    /** Computes something with denormal numbers rounded to zero. */
    public static <T> T flushed(Supplier<T> work) {
        return during(true, work);
    }

    /** Runs a user's code with Java's own arithmetic. */
    public static void exact(Runnable code) {
        during(false, code);
    }

    /** Calls a user's function with Java's own arithmetic. */
    public static <T> T exact(Supplier<T> function) {
        return during(false, function);
    }

    private static void during(boolean flush, Runnable work) {
        during(flush, () -> {
            work.run();
            return flush;
        });
    }

    private static <T> T during(boolean flush, Supplier<T> work) {
        boolean before = control(flush);
        try {
            return work.get();
        } finally {
            if (before != flush) control(before);
        }
    }

    /** Switches the rounding on or off, and returns whether it was on. */
    private static boolean control(boolean flush) {
        if (!SUPPORTED) return flush;
        int[] environment = new int[SIZE / Integer.BYTES];
        require(MathLibrary.fegetenv(environment));
        int before = environment[CONTROL / Integer.BYTES], after = flush ? before | FLUSH : before & ~FLUSH;
        environment[CONTROL / Integer.BYTES] = after;
        if (after != before) require(MathLibrary.fesetenv(environment));
        return (before & FLUSH) == FLUSH;
    }

    /** Bound when first needed. */
    private static final class MathLibrary {
        static {
            Native.register(MathLibrary.class, "m");
        }

        static native int fegetenv(int[] environment);

        static native int fesetenv(int[] environment);
    }

    private static void require(int outcome) {
        if (outcome != 0) throw new IllegalStateException("Bug: the floating-point environment cannot be set");
    }
}
