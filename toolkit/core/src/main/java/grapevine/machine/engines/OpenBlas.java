package grapevine.machine.engines;

import com.sun.jna.Function;
import com.sun.jna.Library;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The OpenBLAS that MXNet ships for Linux. It hangs if two of MXNet's workers compute multi-threaded matrix products at
 * once. It uses several threads if {@code OMP_NUM_THREADS} is above 1, or if it is linked to PyTorch's OpenMP, to which
 * MXNet's limit does not apply.
 */
public final class OpenBlas {
    private static final int IF_LOADED = 1 | 4; // RTLD_LAZY and RTLD_NOLOAD
    private static boolean limited;

    private OpenBlas() {}

    /** Gives each product one thread. Call it when MXNet is loaded, and before it computes. */
    public static synchronized void useOneThread() {
        if (limited || !Platform.isLinux()) return;
        limited = true;
        Function setThreads;
        try {
            setThreads = NativeLibrary.getInstance("libopenblas.so.0", Map.of(Library.OPTION_OPEN_FLAGS, IF_LOADED))
                    .getFunction("openblas_set_num_threads");
        } catch (UnsatisfiedLinkError anotherBlas) { // a user's own build of MXNet, which does not have this fault
            return;
        }
        // It also limits OpenMP on the thread that calls it, which PyTorch must not inherit.
        CompletableFuture.runAsync(() -> setThreads.invokeVoid(new Object[] {1}), call -> new Thread(call).start())
                .join();
    }
}
