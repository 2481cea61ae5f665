package grapevine.machine.vector;

import ai.djl.pytorch.jni.LibUtils;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Apple's BLAS, which computes the matrix products on a Mac, where PyTorch has no oneDNN.
 *
 * <p>The system property {@code grapevine.accelerate} makes any system take this route. It names another library with
 * {@code cblas_sgemm} and 32-bit integers, such as OpenBLAS.
 */
public final class Accelerate {
    private static final String PROPERTY = "grapevine.accelerate",
            FRAMEWORK = "/System/Library/Frameworks/Accelerate.framework/Versions/A/Accelerate";
    private static final int ROW_MAJOR = 101, NO_TRANSPOSE = 111;

    /** Whether this process takes the Mac's route. */
    static final boolean USED = Platform.isMac() || System.getProperty(PROPERTY) != null;

    private static boolean nnpackAsked;

    private Accelerate() {}

    /** Binds the product, or says why it cannot be called. */
    static Optional<String> bind() {
        try {
            Native.register(Accelerate.class, NativeLibrary.getInstance(System.getProperty(PROPERTY, FRAMEWORK)));
            return Optional.empty();
        } catch (LinkageError missing) {
            String cause =
                    String.valueOf(missing.getMessage()).lines().findFirst().orElse("");
            return Optional.of("Accelerate's matrix product is missing: " + cause);
        }
    }

    /** C = A B, or C + A B, for the addresses of matrices that are stored row by row. A has the shape (m, k). */
    static void multiply(int m, int n, int k, int lda, int ldb, int ldc, boolean adds, long A, long B, long C) {
        cblas_sgemm(ROW_MAJOR, NO_TRANSPOSE, NO_TRANSPOSE, m, n, k, 1, A, lda, B, ldb, adds ? 1 : 0, C, ldc);
    }

    /**
     * Makes PyTorch on a Mac compute its own convolutions as matrix products too. It would give batches of 16 or more
     * to NNPACK, which is several times slower there. Call it when PyTorch is loaded, and before it computes.
     */
    public static synchronized void replaceNnpack() {
        if (!USED || nnpackAsked) return;
        nnpackAsked = true;
        try {
            Path file = Path.of(LibUtils.getLibtorchPath(), System.mapLibraryName("torch_cpu"));
            NativeLibrary torch = NativeLibrary.getInstance(file.toString());
            Pointer context = torch.getFunction("_ZN2at13globalContextEv").invokePointer(new Object[0]);
            torch.getFunction("_ZN2at7Context20setUserEnabledNNPACKEb").invokeVoid(new Object[] {context, 0});
        } catch (LinkageError missing) { // another build of PyTorch, whose convolutions are only slower
            System.getLogger(Accelerate.class.getName()).log(System.Logger.Level.DEBUG, "NNPACK stays on", missing);
        }
    }

    private static native void cblas_sgemm(
            int order,
            int formA,
            int formB,
            int m,
            int n,
            int k,
            float alpha,
            long A,
            int lda,
            long B,
            int ldb,
            float beta,
            long C,
            int ldc);
}
