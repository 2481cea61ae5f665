package grapevine.machine;

import ai.djl.ndarray.NDArray;
import ai.djl.pytorch.engine.PtNDArray;
import ai.djl.pytorch.jni.LibUtils;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Path;

/**
 * PyTorch's BLAS routine for inner products, called directly, since its operators would cost more than the arithmetic.
 * Call it in jobs of {@link Parallel}, which gives each call one thread.
 */
public final class Blas {
    private static final ThreadLocal<Blas> OWN = ThreadLocal.withInitial(Blas::new);

    private final ByteBuffer arguments = Feed.fresh(64).order(ByteOrder.nativeOrder()); // Fortran takes addresses
    private final long start = Pointer.nativeValue(Native.getDirectBufferPointer(arguments));

    private Blas() {}

    /** The instance for this thread. */
    public static Blas ofThread() {
        return OWN.get();
    }

    /** Whether the routine can be called for this array: on PyTorch, on the processor, on Linux for x86. */
    public static boolean availableFor(NDArray array) {
        return array instanceof PtNDArray && RawMemory.usable(array) && Fortran.FOUND;
    }

    /** The sum of the squares of all numbers in a direct buffer. */
    float sumOfSquares(FloatBuffer numbers) {
        arguments.clear();
        long address = Pointer.nativeValue(Native.getDirectBufferPointer(numbers));
        float sum = Fortran.sdot_(pass(numbers.capacity()), address, pass(1), address, pass(1));
        Reference.reachabilityFence(numbers);
        return sum;
    }

    /** Stores an argument and returns its address. */
    private long pass(int value) {
        return start + arguments.putInt(value).position() - Integer.BYTES;
    }

    /** Bound when first needed, after PyTorch was loaded. */
    private static final class Fortran {
        static final boolean FOUND = Platform.isLinux() && Platform.isIntel() && Platform.is64Bit() && bind();

        private static boolean bind() {
            try {
                Path library = Path.of(LibUtils.getLibtorchPath(), "libtorch_cpu.so");
                Native.register(Fortran.class, NativeLibrary.getInstance(library.toString()));
                return true;
            } catch (LinkageError missing) { // another build of PyTorch; its operators do the work
                System.getLogger(Blas.class.getName()).log(System.Logger.Level.DEBUG, "no BLAS", missing);
                return false;
            }
        }

        static native float sdot_(long size, long x, long strideX, long y, long strideY);
    }
}
