package grapevine.base.files;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The code behind the labels of values that were read from files. A label is stored, hashed and drawn, so it names no
 * folder outside the current one; printed code needs the whole path. Labels are told apart by identity, since two
 * files may have one name.
 */
public final class FileLabels {
    private static final List<Entry> ENTRIES = new ArrayList<>();
    private static final ThreadLocal<Boolean> WITH_FOLDERS = ThreadLocal.withInitial(() -> false);

    private record Entry(WeakReference<String> label, String code) {}

    private FileLabels() {}

    /** Returns the label, and remembers its code for as long as the label is in use. */
    public static synchronized String of(String label, String code) {
        ENTRIES.removeIf(entry -> entry.label().refersTo(null));
        if (!label.equals(code)) ENTRIES.add(new Entry(new WeakReference<>(label), code));
        return label;
    }

    /** The label after a further call, such as {@code .scale(0.1)}. */
    public static String then(String label, String call) {
        return then(label, call, call);
    }

    /** The label after a call that it shows in a shorter form. */
    public static String then(String label, String shown, String call) {
        return of(label + shown, code(label) + call);
    }

    /** The label itself or, during {@link #withFolders}, its code. */
    public static String printed(String label) {
        return WITH_FOLDERS.get() ? code(label) : label;
    }

    /** Writes code for users to run. Nothing that is stored may come from here. */
    public static String withFolders(Supplier<String> code) {
        boolean before = WITH_FOLDERS.get();
        WITH_FOLDERS.set(true);
        try {
            return code.get();
        } finally {
            WITH_FOLDERS.set(before);
        }
    }

    /** The labels that are in use, by their code. */
    public static synchronized Map<String, String> byCode() {
        Map<String, String> labels = new LinkedHashMap<>();
        for (Entry entry : ENTRIES)
            labels.computeIfAbsent(entry.code(), code -> entry.label().get());
        return labels;
    }

    private static synchronized String code(String label) {
        for (Entry entry : ENTRIES) if (entry.label().refersTo(label)) return entry.code();
        return label;
    }

    /** A text as Java code. */
    public static String literal(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
