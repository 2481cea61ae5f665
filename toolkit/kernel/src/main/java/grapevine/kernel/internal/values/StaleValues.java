package grapevine.kernel.internal.values;

import grapevine.kernel.internal.values.Provenance.Cell;
import grapevine.kernel.internal.values.Provenance.Edit;
import grapevine.kernel.internal.values.ProvenanceTracker.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says when a statement uses a value that was computed with a declaration that has since been edited.
 *
 * <p>A {@linkplain TrackedResults result}, what was read from one, and a static field are stale after an edit of
 * any variable, method or class that went into them. Any other object is stale only after an edit that its code does not follow.
 */
public final class StaleValues {
    private final Linker linker;
    private final ProvenanceTracker tracker;
    private final Set<Told> told = new HashSet<>(); // in the cell that runs

    /** A note on a variable or on the static fields of a class. */
    private record Told(String subject, Edit edit) {}

    /** Variables that are stale for the same reason, and the cells that bring them up to date, each with its {@link #outdated} rank. */
    private record Group(List<String> names, Map<Cell, Long> cells) {}

    public StaleValues(Linker linker, ProvenanceTracker tracker) {
        this.linker = linker;
        this.tracker = tracker;
    }

    /** A cell with this name is about to run. It gets each note that is true of what it uses, once. */
    public void beginCell(String label) {
        tracker.beginCell(label);
        told.clear();
    }

    /** The notes for a statement that is about to run. */
    public List<String> notes(Statement statement) {
        Map<Set<String>, Group> byCause = new LinkedHashMap<>();
        for (Variable variable : statement.variables()) {
            Set<String> causes = new TreeSet<>();
            Map<Cell, Long> cells = new HashMap<>();
            BiConsumer<Provenance, Predicate<Definition>> check = (value, counts) -> {
                untold(variable.name(), value, counts).forEach(edit -> causes.add(edit.name()));
                List<Edit> edits = edits(value, counts).toList();
                if (!edits.isEmpty())
                    outdated(value, edits).forEach((cell, rank) -> cells.merge(cell, rank, Math::max));
            };
            Object value = linker.variables().value(variable.name());
            if (value == null) continue;
            tracker.ofResultsIn(variable).forEach(result -> check.accept(result, any -> true));
            tracker.of(variable)
                    .filter(own -> own.fromResult() || !Definition.isPlain(value))
                    .ifPresent(own -> check.accept(own, input -> own.fromResult() || input.isType()));
            if (causes.isEmpty()) continue;
            Group group = byCause.computeIfAbsent(causes, any -> new Group(new ArrayList<>(), new HashMap<>()));
            group.names().add(variable.name());
            cells.forEach((cell, rank) -> group.cells().merge(cell, rank, Math::max));
        }
        List<String> notes = new ArrayList<>();
        byCause.forEach((causes, group) ->
                notes.add(note(listed(group.names()), group.names().size() > 1, causes) + remedy(group)));
        statement.code().stream().filter(linker::isCurrent).forEach(wrapper -> notes.addAll(ofStaticFields(wrapper)));
        return notes;
    }

    private List<String> ofStaticFields(String wrapper) {
        Set<String> causes = new TreeSet<>();
        tracker.ofStaticFields(wrapper)
                .ifPresent(fields -> untold(wrapper, fields, any -> true).forEach(edit -> causes.add(edit.name())));
        if (causes.isEmpty()) return List.of();
        return tracker.definitions(wrapper).stream()
                .map(type -> note("The static fields of `" + type.name() + "`", true, causes)
                        + "; to update them, declare `" + type.name() + "` again")
                .toList();
    }

    /** Names as in a sentence: {@code `a`, `b` and `c`}. */
    public static String listed(Collection<String> names) {
        return enumerated(names.stream().map(name -> "`" + name + "`").toList());
    }

    private static String enumerated(List<String> words) {
        return String.join(", ", words).replaceFirst(", (?=[^,]*$)", " and ");
    }

    private static String note(String subject, boolean plural, Set<String> causes) {
        return subject + (plural ? " were" : " was") + " computed with the earlier " + listed(causes);
    }

    /** Running the present cell or script again would change nothing. */
    private String remedy(Group group) {
        List<String> cells = group.cells().keySet().stream()
                .sorted(Comparator.<Cell, Long>comparing(group.cells()::get).thenComparingInt(Cell::number))
                .map(Cell::label)
                .filter(label -> !label.equals(tracker.cell().label()))
                .distinct()
                .toList();
        return cells.isEmpty()
                ? ""
                : "; to update " + (group.names().size() > 1 ? "them" : "it") + ", run " + enumerated(cells) + " again";
    }

    /**
     * The cell of a value, and those of the variables that would carry one of these edits' old versions into it again. A
     * cell's rank is the number of these variables that it needs, so it is higher than the ranks of their cells.
     */
    private Map<Cell, Long> outdated(Provenance value, List<Edit> edits) {
        Set<String> names = new HashSet<>();
        List<Provenance> all = new ArrayList<>(List.of(value));
        for (Definition input : value.inputs())
            linker.variables().named(input.key()).stream()
                    .flatMap(variable ->
                            Stream.concat(tracker.of(variable).stream(), tracker.ofResultsIn(variable).stream()))
                    .filter(own -> edits(own, any -> true).anyMatch(edits::contains))
                    .forEach(own -> {
                        names.add(input.key());
                        all.add(own);
                    });
        return all.stream()
                .collect(Collectors.toMap(
                        Provenance::cell,
                        own -> own.inputs().stream()
                                .map(Definition::key)
                                .distinct()
                                .filter(names::contains)
                                .count(),
                        Math::max));
    }

    /** What this cell has computed from a value with a note needs no note of its own. */
    private List<Edit> untold(String subject, Provenance value, Predicate<Definition> counts) {
        boolean fresh = value.cell().equals(tracker.cell());
        List<Edit> untold = new ArrayList<>();
        for (Edit edit : edits(value, counts).toList()) {
            boolean follows =
                    fresh && told.stream().anyMatch(note -> note.edit().equals(edit));
            if (!follows && told.add(new Told(subject, edit))) untold.add(edit);
        }
        return untold;
    }

    private Stream<Edit> edits(Provenance value, Predicate<Definition> counts) {
        Stream<Edit> ofCode = value.code().stream()
                .flatMap(wrapper -> linker.snippet(wrapper).deferredUses.stream())
                .flatMap(this::notFollowed);
        return Stream.concat(edits(value.inputs().stream().filter(counts)), ofCode);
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
