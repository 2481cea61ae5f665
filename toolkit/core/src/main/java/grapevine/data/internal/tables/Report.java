package grapevine.data.internal.tables;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects the guesses and problems of one reading, so that all are told at once. */
public final class Report {
    private static final int MAX_PROBLEMS = 50;

    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<String, Set<String>> columnNotes = new LinkedHashMap<>();
    private final Set<String> problems = new LinkedHashSet<>();

    private Report findings;
    private String remedy = "";

    /** For what checks of the folder, the sites and the split have found; see {@link Metadata#findings}. */
    public Report findings() {
        if (findings == null) findings = new Report();
        return findings;
    }

    public void note(String line) {
        notes.add(line);
    }

    /** A guess that may hold for several columns, whose names replace the {} in one line. */
    public void note(String line, String column) {
        notes.add(line);
        columnNotes.computeIfAbsent(line, first -> new LinkedHashSet<>()).add(column);
    }

    public void problem(String line) {
        problems.add(line);
    }

    /** A last line for the error, which may settle all problems at once. */
    public void remedy(String line) {
        remedy = "\n" + line;
    }

    public int problems() {
        return problems.size();
    }

    /** A second way to read what was refused. If it fails too, the first error stands. */
    public static <T> T orThrow(IllegalArgumentException first, Supplier<T> second) {
        try {
            return second.get();
        } catch (IllegalArgumentException again) {
            first.addSuppressed(again);
            throw first;
        }
    }

    public List<String> notes() {
        return notes.stream()
                .map(line -> columnNotes.containsKey(line)
                        ? line.replace("{}", Cells.listed(List.copyOf(columnNotes.get(line))))
                        : line)
                .toList();
    }

    /** Throws an {@link IllegalArgumentException} with a line for each problem, if there are any. */
    public void requireNoProblems() {
        if (problems.isEmpty()) return;
        throw new IllegalArgumentException(problems.stream().limit(MAX_PROBLEMS).collect(Collectors.joining("\n"))
                + (problems.size() > MAX_PROBLEMS ? "\nand " + (problems.size() - MAX_PROBLEMS) + " more" : "")
                + remedy);
    }
}
