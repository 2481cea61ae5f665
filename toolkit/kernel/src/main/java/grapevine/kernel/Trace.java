package grapevine.kernel;

import grapevine.kernel.internal.advice.ExceptionAdvice;
import grapevine.kernel.internal.jshell.Failure;
import grapevine.kernel.internal.values.Linker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Describes an exception and its causes: the message, the user's own lines and a few lines of libraries, but none of
 * the kernel. For a user's mistake, as {@link Refusals} defines it, the lines of libraries are left out too.
 */
final class Trace {

    private static final Pattern LAMBDA = Pattern.compile("lambda\\$[\\w$]*\\$\\d+");
    private static final String ACCESSOR = Pattern.quote(Linker.ACCESSOR) + "([^(]+)\\(\\)";
    private static final int LINES = 12;
    private static final int LIBRARY_LINES = 4;

    private final Origins origins;
    private final ClassLoader loader;

    Trace(Origins origins, ClassLoader loader) {
        this.loader = loader;
        this.origins = origins;
    }

    /** Describes an exception with its causes and suppressed exceptions. */
    Failure describe(Throwable thrown) {
        List<String> lines = new ArrayList<>(heading(thrown));
        Optional<String> remedy = remedy(thrown);
        boolean mistake = remedy.isPresent() || isMistake(thrown, false);
        lines.addAll(placesAndSuppressed(thrown, mistake));
        remedy.ifPresent(lines::add);
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.add(thrown);
        for (Throwable cause = thrown.getCause(); cause != null && seen.add(cause); cause = cause.getCause()) {
            lines.add("caused by " + Failure.bold(type(cause)) + ": " + message(cause));
            mistake = isMistake(cause, mistake);
            lines.addAll(placesAndSuppressed(cause, mistake));
            remedy(cause).ifPresent(lines::add);
        }
        return new Failure(type(thrown), message(thrown), lines);
    }

    /** What to do about an exception that Java itself has thrown at a line of a cell. */
    private Optional<String> remedy(Throwable thrown) {
        return frames(thrown).stream()
                .dropWhile(frame -> frame.getClassName().startsWith("java.util."))
                .findFirst()
                .filter(Origins::isOwn)
                .flatMap(origins::place)
                .flatMap(place -> ExceptionAdvice.of(thrown, message(thrown), place.text()));
    }

    private boolean isMistake(Throwable thrown, boolean explained) {
        return Refusals.read(loader).isMistake(thrown, message(thrown), frames(thrown), explained);
    }

    private static List<StackTraceElement> frames(Throwable thrown) {
        return aboveCells(thrown.getStackTrace()).stream()
                .filter(frame -> !isMachinery(frame))
                .toList();
    }

    private List<String> placesAndSuppressed(Throwable thrown, boolean mistake) {
        List<String> lines = places(thrown, mistake);
        for (Throwable other : thrown.getSuppressed()) {
            lines.add("suppressed " + Failure.bold(type(other)) + ": " + message(other));
            lines.addAll(places(other));
        }
        return lines;
    }

    /** The lines of a stack trace that help the user. */
    List<String> places(Throwable thrown) {
        return places(thrown, isMistake(thrown, false));
    }

    private List<String> places(Throwable thrown, boolean mistake) {
        List<String> all = new ArrayList<>();
        int libraries = 0;
        for (StackTraceElement frame : frames(thrown)) {
            if (Origins.isOwn(frame)) all.add("    at " + own(frame));
            else if (!mistake && libraries++ < LIBRARY_LINES) all.add("    at " + frame);
        }
        List<String> lines = counted(all);
        int more = lines.size() - LINES;
        if (more <= 0) return lines;
        lines.subList(LINES, lines.size()).clear();
        lines.add("    ... " + more + " more lines");
        return lines;
    }

    /** Shortens a recursion to one line with the number of repetitions. */
    private static List<String> counted(List<String> all) {
        List<String> lines = new ArrayList<>();
        for (int i = 0, next; i < all.size(); i = next) {
            for (next = i + 1; next < all.size() && all.get(next).equals(all.get(i)); next++) {}
            lines.add(all.get(i) + (next - i > 1 ? " (" + (next - i) + " times)" : ""));
        }
        return lines;
    }

    /** The frames down to the outermost one of a cell, or all if there is none. */
    private static List<StackTraceElement> aboveCells(StackTraceElement[] frames) {
        int last = frames.length;
        while (last > 0 && !Origins.isOwn(frames[last - 1])) last--;
        if (last > 1 && frames[last - 2].getMethodName().equals("do_it$Aux")) last--; // its line is more precise
        return List.of(frames).subList(0, last == 0 ? frames.length : last);
    }

    /** The first lines; for a refused argument or state, the message comes first, as it says what to do. */
    private static List<String> heading(Throwable thrown) {
        boolean refusal = thrown instanceof IllegalArgumentException || thrown instanceof IllegalStateException;
        if (refusal && thrown.getMessage() != null)
            return List.of(Failure.bold(message(thrown)), "(" + type(thrown) + ")");
        return List.of(Failure.bold(type(thrown)) + ": " + Failure.bold(message(thrown)));
    }

    private String own(StackTraceElement frame) {
        String in = method(frame);
        return origins.place(frame)
                .map(place -> place + in + ": " + place.text().strip())
                .orElse("an earlier cell" + in);
    }

    /** The method or type of the cell to which a frame belongs; empty for code directly in the cell. */
    private static String method(StackTraceElement frame) {
        String type = Origins.WRAPPER.matcher(frame.getClassName()).replaceFirst("");
        String method = frame.getMethodName();
        if (type.isEmpty() && method.startsWith("do_it$")) return "";
        if (LAMBDA.matcher(method).matches()) return " in a lambda";
        if (method.equals("<init>")) return " in new " + readable(type.replace('$', '.'));
        String name = readable((type.isEmpty() ? "" : type + ".") + method).replace('$', '.');
        return " in " + name.replaceFirst("^\\d+\\.", "an anonymous class.");
    }

    private static boolean isMachinery(StackTraceElement frame) {
        String name = frame.getClassName();
        return name.startsWith("grapevine.kernel.")
                || frame.getMethodName().startsWith(Linker.ACCESSOR)
                || name.startsWith("org.dflib.jjava.jupyter.")
                || name.equals("java.lang.Thread")
                || name.startsWith("java.lang.reflect.")
                || name.startsWith("java.lang.invoke.")
                || name.startsWith("jdk.internal.")
                || name.startsWith("jdk.jshell.");
    }

    private static String type(Throwable e) {
        String name = e.getClass().getSimpleName();
        return name.isEmpty() ? e.getClass().getName() : name;
    }

    /** The message, or a note if it cannot be read. */
    private static String message(Throwable e) {
        try {
            return e.getMessage() == null ? "no message" : readable(e.getMessage());
        } catch (Throwable unreadable) { // the user's code: it may throw anything
            return "its message cannot be read, " + unreadable.getClass().getName();
        }
    }

    /** Removes {@code java.lang} and the package names that only JShell uses. */
    static String readable(String text) {
        return text.replaceAll("[\\w.$]*\\$JShell\\$anonymous\\$+\\d+", "an anonymous class")
                .replaceAll("REPL\\.\\$JShell\\$\\w+[.$]", "")
                .replaceAll("the return value of (\"" + ACCESSOR + "\")", "$1")
                .replaceAll(ACCESSOR, "$1")
                .replaceAll("\\bjava\\.lang\\.(?=[A-Z])", "");
    }
}
