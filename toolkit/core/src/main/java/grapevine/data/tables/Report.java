package grapevine.data.tables;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Collects what one reading did and all reasons to refuse it, so that these are told at once. There is no third outcome:
 * a note states a fact, and a doubt refuses.
 */
public final class Report {
    private static final int MAX_PROBLEMS = 50;

    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<String, Set<String>> columnNotes = new LinkedHashMap<>();
    private final Set<String> problems = new LinkedHashSet<>();

    private final Set<String> limits = new LinkedHashSet<>();
    private final SettledDoubts settled;
    private final UnaryOperator<String> place;
    private String remedy = "";

    /** A report in which no doubt is settled. */
    public Report() {
        this(SettledDoubts.NONE, UnaryOperator.identity());
    }

    /** A report whose messages put each option into the call that {@code place} makes of it. */
    public Report(SettledDoubts settled, UnaryOperator<String> place) {
        this.settled = settled;
        this.place = place;
    }

    /** An empty report for another file of the same table. */
    public Report beside() {
        return new Report(settled, place);
    }

    /**
     * Refuses a column that can be read in two ways, unless the user has said that it is meant as written.
     *
     * @param finding with its place, as from {@link TextColumn#finding}
     * @param option gives the other reading
     * @param condition under which that is right, such as "it marks a gap"
     */
    public void doubt(String column, String finding, String option, String condition) {
        if (!settled.trusts(column))
            problem(finding + "; call " + call(option) + " if " + condition + ", or else "
                    + call(Cells.call("asWritten", column)));
    }

    /** Refuses with a message that has its own remedies, unless a stored run is read. */
    public void doubt(String line) {
        if (!settled.lenient()) problem(line);
    }

    /** An option as the user has to call it. */
    public String call(String option) {
        return place.apply(option);
    }

    /** A note that belongs beside the result, since it limits what that is worth. */
    public void limit(String line) {
        limits.add(line);
        note(line);
    }

    public List<String> limits() {
        return List.copyOf(limits);
    }

    public void note(String line) {
        notes.add(line);
    }

    /** A note that may hold for several columns, whose names replace the {} in one line. */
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
