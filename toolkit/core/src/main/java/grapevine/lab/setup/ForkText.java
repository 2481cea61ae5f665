package grapevine.lab.setup;

import grapevine.base.Records;
import grapevine.core.Subject.Change;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the change of a fork as code, and as a label for charts. */
public final class ForkText {
    private static final String RATE = "learningRate";
    private static final Set<String> OBSERVING = Set.of("metric", "evaluateEvery", "draws");

    private final Setup after;
    private final List<Choice> added, replaced, dropped;

    /**
     * The change from one setup to another.
     *
     */
    public ForkText(Setup before, Setup after) {

        this.after = after;
        added = without(Choice.all(after), Choice.all(before));
        Map<Boolean, List<Choice>> gone = without(Choice.all(before), Choice.all(after)).stream()
                .collect(Collectors.partitioningBy(old -> !(old.usual() instanceof List<?>)
                        && added.stream().anyMatch(choice -> choice.axis().equals(old.axis()))));
        replaced = gone.get(true);
        dropped = gone.get(false);
    }

    private static List<Choice> without(List<Choice> all, List<Choice> some) {
        List<Choice> rest = new ArrayList<>(all);
        some.forEach(rest::remove);
        return rest;
    }

    /** Such as {@code .learningRate(0.03)}; empty if nothing changes, or a choice is dropped that no call takes back. */
    public Optional<String> calls() {
        List<Optional<String>> back = dropped.stream().map(ForkText::takeBack).toList();
        if (back.contains(Optional.<String>empty()) || (added.isEmpty() && back.isEmpty())) return Optional.empty();
        return Optional.of(
                Stream.concat(back.stream().map(Optional::get), added.stream().map(this::call))
                        .collect(Collectors.joining()));
    }

    private static Optional<String> takeBack(Choice choice) {
        if (choice.axis().equals("attack")) return Optional.of(".withoutAttack()");
        if (choice.axis().equals("consensus")) return Optional.of(".withoutConsensus()");
        return choice.takesChanges() || choice.axis().equals("partition")
                ? Optional.of("." + choice.axis() + "(" + Text.of(choice.usual()) + ")")
                : Optional.empty();
    }

    /** Such as {@code learningRate(0.03)}; empty if only measurements change. */
    public String label() {
        return Stream.concat(
                        training(added).map(this::label), training(dropped).map(choice -> "without " + choice.label()))
                .collect(Collectors.joining(", "));
    }

    /**
     * A label for each of several branches: the changes after it has left those before it. They name their rounds only if
     * labels would be equal otherwise.
     */
    public static List<String> labels(List<List<Change>> branches) {
        List<String> brief = labels(branches, Change::label);
        return brief.stream().distinct().count() == brief.size() ? brief : labels(branches, Change::toString);
    }

    private static List<String> labels(List<List<Change>> branches, Function<Change, String> text) {
        List<String> labels = new ArrayList<>();
        for (List<Change> changes : branches) {
            int shared = changes.size() - 1; // the last change is named in any case
            while (shared > 0 && !leavesAfter(shared, changes, branches.subList(0, labels.size()))) shared--;
            labels.add(
                    changes.isEmpty()
                            ? "unchanged"
                            : changes.stream().skip(shared).map(text).collect(Collectors.joining(", ")));
        }
        return labels;
    }

    /** Whether a branch follows one of the others through this many changes, and for some rounds after them. */
    private static boolean leavesAfter(int shared, List<Change> changes, List<List<Change>> others) {
        return changes.get(shared - 1).round() < changes.get(shared).round()
                && others.stream()
                        .anyMatch(other -> Collections.indexOfSubList(other, changes.subList(0, shared)) == 0);
    }

    private static Stream<Choice> training(List<Choice> choices) {
        return choices.stream().filter(choice -> !OBSERVING.contains(choice.axis()));
    }

    private String call(Choice choice) {
        if (choice.value() instanceof Topology graph) return ".topology(" + Text.of(graph) + ")";
        Optional<String> rate = onlyRate(choice);
        if (rate.isPresent()) return "." + rate.get();
        if (!choice.takesChanges() || earlier(choice).isEmpty()) return ExperimentText.call(choice, after);
        String value = withers(choice).map(calls -> choice.lambda() + calls).orElse("(" + Text.of(choice.value()));
        return "." + choice.axis() + value + ")";
    }

    private String label(Choice choice) {
        if (choice.value() instanceof Topology graph) return graph.name();
        Optional<String> calls = choice.takesChanges() ? withers(choice) : Optional.empty();
        return onlyRate(choice).or(() -> calls.map(text -> text.substring(1))).orElseGet(choice::label);
    }

    /** The value that a choice replaces, unless that was the default. */
    private Optional<Record> earlier(Choice choice) {
        return replaced.stream()
                .filter(old -> old.axis().equals(choice.axis()))
                .map(Choice::value)
                .filter(Record.class::isInstance)
                .map(Record.class::cast)
                .findFirst();
    }

    private Optional<String> onlyRate(Choice choice) {
        if (!choice.axis().equals("algorithm")) return Optional.empty();
        Record now = (Record) choice.value(), old = earlier(choice).orElseThrow();
        if (old.getClass() != now.getClass() || !(Records.components(now).get(RATE) instanceof Double rate))
            return Optional.empty();
        return Records.with(old, RATE, rate).equals(now) ? Optional.of(RATE + "(" + rate + ")") : Optional.empty();
    }

    /** The calls that turn the earlier value into the chosen one; empty if there are none, or they would add to a list. */
    private Optional<String> withers(Choice choice) {
        Record now = (Record) choice.value();
        return earlier(choice)
                .filter(old -> Records.components(old).entrySet().stream()
                        .noneMatch(part -> part.getValue() instanceof List<?> list
                                && !list.isEmpty()
                                && !list.equals(Records.components(now).get(part.getKey()))))
                .map(old -> Text.changes(old, now));
    }
}
