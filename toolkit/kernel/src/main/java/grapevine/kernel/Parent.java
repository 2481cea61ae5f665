package grapevine.kernel;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the kernel when the process that started it ends; otherwise it would wait forever. */
final class Parent {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private static final long LOOK_MILLIS = 1000;

    private final long pid;
    private final boolean direct;

    private Parent(long pid) {
        this.pid = pid;
        direct = currentParent() == pid;
    }

    /** Starts to watch the process in {@code JPY_PARENT_PID}. */
    static void watch(Map<String, String> env) {
        OptionalLong pid = watched(env, System.getProperty("os.name"), currentParent());
        if (pid.isEmpty()) return;
        Thread.ofPlatform().daemon().name("parent").start(new Parent(pid.getAsLong())::watch);
    }

    /** On Windows, Jupyter puts a handle into the variable, not a process number: there the direct parent is watched. */
    static OptionalLong watched(Map<String, String> env, String system, long directParent) {
        String named = env.getOrDefault("JPY_PARENT_PID", "");
        if (!named.matches("[1-9]\\d{0,17}")) return OptionalLong.empty();
        long pid = system.startsWith("Windows") ? directParent : Long.parseLong(named);
        return pid == 0 ? OptionalLong.empty() : OptionalLong.of(pid);
    }

    private void watch() {
        try {
            while (!gone()) Thread.sleep(LOOK_MILLIS);
        } catch (InterruptedException e) {
            LOG.warn("the process that started the kernel is no longer watched");
            return;
        }
        Runtime.getRuntime().halt(0);
    }

    /** Also notices a dead parent that is still listed as a zombie: by then its children have another parent. */
    private boolean gone() {
        try {
            if (direct && currentParent() != pid) return true;
            return !ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
        } catch (OutOfMemoryError e) {
            return false; // the cells have filled the heap; the next look may succeed
        }
    }

    private static long currentParent() {
        Optional<ProcessHandle> parent = ProcessHandle.current().parent();
        return parent.map(ProcessHandle::pid).orElse(0L);
    }
}
