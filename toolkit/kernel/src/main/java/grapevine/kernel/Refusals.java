package grapevine.kernel;

import grapevine.kernel.internal.docs.ListedNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/**
 * Tells a user's mistake, for which a library's stack frames are noise, from a bug of the library.
 *
 * @param listed the lines of {@code META-INF/grapevine/refusals.txt}: packages whose exceptions explain a mistake, and
 *     after {@code caller}, packages such as an array engine, whose exceptions are the fault of whoever called them
 */
record Refusals(Set<String> listed) {
    private static final String RESOURCE = "META-INF/grapevine/refusals.txt";
    private static final String CALLER = "caller ";

    static Refusals read(ClassLoader loader) {
        return new Refusals(ListedNames.read(loader, RESOURCE));
    }

    /**
     * Whether an exception that passed through a listed library is the user's mistake.
     *
     * @param frames its stack without the kernel's frames, the innermost first
     * @param explained whether it is the cause of an exception that is a mistake
     */
    boolean isMistake(Throwable thrown, String message, List<StackTraceElement> frames, boolean explained) {
        if (message.contains("Bug:") || frames.stream().noneMatch(frame -> explains(frame) || blamesCaller(frame)))
            return false;
        List<StackTraceElement> inside =
                frames.stream().takeWhile(frame -> !Origins.isOwn(frame)).toList();
        if (inside.stream().noneMatch(this::explains)) return inside.size() < frames.size();
        return isRefusal(thrown) && (explains(inside.get(0)) || (explained && !blamesCaller(inside.get(0))));
    }

    private boolean isRefusal(Throwable thrown) {
        return thrown instanceof IllegalArgumentException
                || thrown instanceof IllegalStateException
                || thrown instanceof UnsupportedOperationException
                || thrown instanceof IOException
                || thrown instanceof UncheckedIOException
                || covers(thrown.getClass().getName());
    }

    private boolean explains(StackTraceElement frame) {
        return covers(frame.getClassName()) && !blamesCaller(frame);
    }

    private boolean blamesCaller(StackTraceElement frame) {
        return covers(CALLER + frame.getClassName());
    }

    private boolean covers(String name) {
        return listed.stream().anyMatch(line -> name.startsWith(line + "."));
    }
}
