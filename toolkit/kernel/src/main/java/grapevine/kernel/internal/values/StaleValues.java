package grapevine.kernel.internal.values;

import grapevine.kernel.internal.values.Provenance.Edit;
import grapevine.kernel.internal.values.ProvenanceTracker.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says when a statement uses a value that was computed with a declaration that has since been edited.
 *
 * <p>A {@linkplain TrackedResults result} or a static field is stale after an edit of any variable, method or class that
 * went into it. Any other object is stale only after an edit that its code does not follow.
 */
public final class StaleValues {
    private final Linker linker;
    private final ProvenanceTracker tracker;
    private final Map<String, Set<Told>> toldByCell = new HashMap<>(); // by the code of the cell
    private Set<Told> told = new HashSet<>(); // in the cell that runs
    private Set<Told> toldAgain = new HashSet<>(); // those of its earlier runs, until they are repeated

    /** A note on a variable or on the static fields of a class. */
    private record Told(String subject, Edit edit) {}

    public StaleValues(Linker linker, ProvenanceTracker tracker) {
        this.linker = linker;
        this.tracker = tracker;
    }

    /** A cell is about to run. That erases its output, so it gets its notes again as long as they are true. */
    public void beginCell(String code) {
        toldByCell.values().removeIf(Set::isEmpty);
        told = toldByCell.computeIfAbsent(code, any -> new HashSet<>());
        toldAgain = new HashSet<>(told);
    }

    /** The notes for a statement that is about to run; each is given in one cell. */
    public List<String> notes(Statement statement) {
        Map<Set<String>, List<String>> byCause = new LinkedHashMap<>();
        for (Variable variable : statement.variables()) {
            Set<String> causes = causes(variable, statement);
            if (!causes.isEmpty())
                byCause.computeIfAbsent(causes, any -> new ArrayList<>()).add(variable.name());
        }
        List<String> notes = new ArrayList<>();
        byCause.forEach((causes, names) -> notes.add(note(listed(names), names.size() > 1, causes)));
        for (String wrapper : statement.code()) {
            if (!linker.isCurrent(wrapper)) continue;
            Set<String> causes = new TreeSet<>();
            tracker.ofStaticFields(wrapper)
                    .ifPresent(fields -> report(wrapper, fields, any -> true, statement, causes));
            if (causes.isEmpty()) continue;
            for (Definition type : tracker.definitions(wrapper))
                notes.add(note("The static fields of `" + type.name() + "`", true, causes));
        }
        return notes;
    }

    /** Names as in a sentence: {@code `a`, `b` and `c`}. */
    public static String listed(Collection<String> names) {
        return ("`" + String.join("`, `", names) + "`").replaceFirst(", (?=[^,]*$)", " and ");
    }

    private static String note(String subject, boolean plural, Set<String> causes) {
        return subject + (plural ? " were" : " was") + " computed with the earlier " + listed(causes);
    }

    private Set<String> causes(Variable variable, Statement statement) {
        Set<String> causes = new TreeSet<>();
        Object value = linker.variables().value(variable.name());
        if (value == null || Definition.isPlain(value)) return causes;
        for (Provenance result : tracker.ofResultsIn(variable))
            report(variable.name(), result, any -> true, statement, causes);
        tracker.of(variable).ifPresent(own -> report(variable.name(), own, Definition::isType, statement, causes));
        return causes;
    }

    private void report(
            String subject, Provenance value, Predicate<Definition> counts, Statement statement, Set<String> causes) {
        Stream<Edit> ofCode = value.code().stream()
                .flatMap(wrapper -> linker.snippet(wrapper).deferredUses.stream())
                .flatMap(this::notFollowed);
        for (Edit edit : Stream.concat(edits(value.inputs().stream().filter(counts)), ofCode)
                .toList()) {
            Told note = new Told(subject, edit);
            boolean again = toldAgain.remove(note);
            if (value.reported().add(edit) || again) {
                told.add(note);
                statement.reported.add(edit);
                causes.add(edit.name());
            }
        }
    }

    /** Code stays with the earlier version of a variable or a method whose types have changed. */
    private Stream<Edit> notFollowed(MemberReference member) {
        if (member.isMethod())
            return edits(tracker.definitions(linker.target(member).wrapper()).stream());
        String known = Variable.typeOf(linker.field(member.wrapper(), member.name()));
        return linker.variables().named(member.name()).stream()
                .filter(variable -> variable.hasEarlierValue(known))
                .map(variable -> new Edit(variable.name(), known, variable.type()));
    }

    private Stream<Edit> edits(Stream<Definition> inputs) {
        return inputs.filter(then -> then.differsFrom(tracker.latest(then)))
                .map(then ->
                        new Edit(then.name(), then.code(), tracker.latest(then).code()));
    }
}
