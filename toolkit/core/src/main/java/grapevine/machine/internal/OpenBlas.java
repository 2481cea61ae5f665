package grapevine.machine.internal;

import com.sun.jna.Function;
import com.sun.jna.Library;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The OpenBLAS that MXNet brings for Linux. If two of MXNet's workers multiply at once, each on several threads, the
 * second spins for ever. It takes several threads whenever OpenMP offers them: under {@code OMP_NUM_THREADS=2}, and when
 * it is linked to PyTorch's OpenMP, which does not know MXNet's limit.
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
