package grapevine.machine.vector;

import ai.djl.pytorch.jni.LibUtils;
import com.sun.jna.FunctionMapper;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Binds {@code at::native::cpublas::brgemm} and fbgemm's transpose for floats, after PyTorch was loaded. Their symbols
 * spell out the types of all arguments, so a routine that takes others is not found.
 *
 * <p>Only systems on which they have run are listed. A Mac multiplies with {@link Accelerate} instead.
 */
final class NativeRoutines {
    private static final String BRGEMM = "_ZN2at6native7cpublas6brgemmEllllllbPKfS3_Pfb",
            TRANSPOSE = "_ZN6fbgemm8internal14transpose_avx2IfEEvllPKT_lPS2_l",
            WINDOWS_BRGEMM = "?brgemm@cpublas@native@at@@YAX_J00000_NPEBM2PEAM_N@Z",
            WINDOWS_TRANSPOSE = "??$transpose_simd@M@fbgemm@@YAX_J0PEBM0PEAM0@Z";

    /** Whether there is a routine for transposes; PyTorch for ARM has no fbgemm. */
    static final boolean TRANSPOSES = Platform.isIntel() && !Accelerate.USED;

    private static volatile boolean narrow;

    private NativeRoutines() {}

    /** Whether the processor is known to have vectors of only 8 floats, once they are bound. */
    static boolean narrowVectors() {
        return narrow;
    }

    /** Binds them, or says why they cannot be called. */
    static Optional<String> bind() {
        if (Accelerate.USED) return Accelerate.bind();
        boolean linux = Platform.isLinux(), x86 = Platform.isIntel();
        if (!Platform.is64Bit() || !(x86 ? linux || Platform.isWindows() : linux && Platform.isARM()))
            return Optional.of("the routines for that have never been tried on this system");
        try {
            if (linux && x86) { // the transpose for Windows asks the processor itself
                List<String> flags = flags();
                if (!flags.containsAll(List.of("avx2", "fma"))) return Optional.of("this processor has no AVX2");
                narrow = !flags.contains("avx512f");
            }
            bind(Product.class, "torch_cpu", linux ? BRGEMM : WINDOWS_BRGEMM);
            if (TRANSPOSES)
                bind(Transpose.class, linux ? "torch_cpu" : "fbgemm", linux ? TRANSPOSE : WINDOWS_TRANSPOSE);
            return Optional.empty();
        } catch (LinkageError | IOException | UncheckedIOException missing) {
            return Optional.of("this version of PyTorch lacks a routine: " + missing.getMessage());
        }
    }

    /** C = A B, or C + A B, for the addresses of matrices that are stored row by row. A has the shape (m, k). */
    static void multiply(int m, int n, int k, int lda, int ldb, int ldc, boolean adds, long A, long B, long C) {
        if (Accelerate.USED) Accelerate.multiply(m, n, k, lda, ldb, ldc, adds, A, B, C);
        else Product.brgemm(m, n, k, lda, ldb, ldc, adds ? 1 : 0, A, B, C, 0);
    }

    private static void bind(Class<?> owner, String library, String symbol) {
        FunctionMapper name = (any, method) -> symbol;
        Path file = Path.of(LibUtils.getLibtorchPath(), System.mapLibraryName(library));
        Native.register(
                owner, NativeLibrary.getInstance(file.toString(), Map.of(Library.OPTION_FUNCTION_MAPPER, name)));
    }

    private static List<String> flags() throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("flags"))
                    .limit(1)
                    .flatMap(line -> Stream.of(line.split(" ")))
                    .toList();
        }
    }

    static final class Product {
        private Product() {}

        static native void brgemm(
                long m, long n, long k, long lda, long ldb, long ldc, int adds, long A, long B, long C, int packed);
    }

    static final class Transpose {
        private Transpose() {}

        static native void transpose(long rows, long columns, long from, long fromStride, long to, long toStride);
    }
}
