package grapevine.lab.warnings;

import grapevine.base.Notice;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Prints each warning of one or several runs once, however often more becomes known of them. */
public final class WarningLog {
    private final Consumer<String> lines, notes;
    private final Set<String> known = new HashSet<>();
    private Consumer<ObservedRun> check = run -> {};

    /** Prints its warnings and notes at once. */
    public WarningLog() {
        this(Notice.OPTIONS::print, Notice.OPTION_EFFECT::print);
    }

    public WarningLog(Consumer<String> lines, Consumer<String> notes) {
        this.lines = lines;
        this.notes = notes;
    }

    /** Takes the warnings of another log as printed. */
    public WarningLog after(WarningLog earlier) {
        known.addAll(earlier.known);
        return this;
    }

    /** Shows a run to this check, which may refuse it, whenever more is known of it. */
    public WarningLog checkedBy(Consumer<ObservedRun> other) {
        check = other;
        return this;
    }

    /** Takes these warnings as printed. */
    public void skip(List<String> warnings) {
        known.addAll(warnings);
    }

    public synchronized void print(List<String> warnings) {
        for (String warning : warnings) if (known.add(warning)) lines.accept("warning: " + warning);
    }

    /** Prints a note, unless it is known. */
    public synchronized void note(String note) {
        if (known.add(note)) notes.accept(note);
    }

    /** Prints what is new. */
    public synchronized void print(OptionWarnings.Findings findings) {
        findings.run().ifPresent(check);
        print(findings.warnings());
        findings.notes().forEach(this::note);
    }
}
