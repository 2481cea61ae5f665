package grapevine.pretrained.internal.export;

import grapevine.core.networks.ModelPart;
import grapevine.pretrained.internal.export.StoredTensor.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Which tensors of a graph its output depends on, and where its parameters meet the examples. */
final class DataFlow {
    private static final Pattern WITHOUT_GRADIENT =
            Pattern.compile("(detach|sign|floor|ceil|round)_?|\\w+_like|new_\\w+");

    private final Value input, output;
    private final List<StoredTensor> tensors;
    private final List<Node> nodes;
    private final Set<Value> needed, differentiated;
    private final Set<Value> read = new HashSet<>();

    DataFlow(Value input, List<StoredTensor> tensors, List<Node> nodes, Value output) {
        this.input = input;
        this.output = output;
        this.tensors = tensors;
        this.nodes = nodes;

        nodes.forEach(node -> read.addAll(node.tensors()));
        needed = reaching(node -> true);
        differentiated = reaching(DataFlow::passesGradients);
    }

    /** Comparisons, integers and rounded numbers have none. */
    private static boolean passesGradients(Node node) {
        return !WITHOUT_GRADIENT.matcher(node.operator().name()).matches()
                && node.results().stream()
                        .anyMatch(
                                result -> result.type() == ElementType.FLOAT32 || result.type() == ElementType.FLOAT64);
    }

    /** The tensors that lead to the output through calls that pass a test. A change in place also reaches all views. */
    private Set<Value> reaching(Predicate<Node> passes) {
        Map<Value, Value> origins = new HashMap<>();
        for (Node node : nodes)
            if (node.operator().mayAlias() && passes.test(node)) {
                Value first = node.tensors().get(0), origin = origins.getOrDefault(first, first);
                node.results().forEach(result -> origins.put(result, origin));
            }
        Set<Value> found = new HashSet<>(List.of(output, origins.getOrDefault(output, output)));
        for (int k = nodes.size() - 1; k >= 0; k--) {
            Node node = nodes.get(k);
            Value first = node.results().get(0);
            boolean overwrites = node.operator().inPlace() && found.contains(origins.getOrDefault(first, first));
            if (!passes.test(node) || (!overwrites && Collections.disjoint(node.results(), found))) continue;
            if (overwrites) found.add(first);
            for (Value argument : node.tensors()) {
                found.add(argument);
                found.add(origins.getOrDefault(argument, argument));
            }
        }
        return found;
    }

    /** The trainable parameters that get no gradient. */
    List<StoredTensor> idle() {
        return tensors.stream()
                .filter(one -> one.role() == Role.TRAINABLE && !differentiated.contains(one.value()))
                .toList();
    }

    /** The trainable parameters that the graph never reads, while it computes with a constant of the same numbers. */
    List<StoredTensor> replacedByCopies() {
        return idle().stream()
                .filter(one -> !read.contains(one.value()) && hasCopy(one))
                .toList();
    }

    /** The trainable parameters that reach the output, as does a constant with their numbers. Equal numbers may be chance. */
    List<StoredTensor> besideCopies() {
        return tensors.stream()
                .filter(one -> one.role() == Role.TRAINABLE && differentiated.contains(one.value()))
                .filter(one -> hasCopy(one) && varies(one))
                .toList();
    }

    private static boolean varies(StoredTensor tensor) {
        float[] numbers = tensor.numbers().array();
        for (float number : numbers) if (Float.compare(number, numbers[0]) != 0) return true;
        return false;
    }

    private boolean hasCopy(StoredTensor parameter) {
        return tensors.stream()
                .anyMatch(one -> one.role() == Role.CONSTANT
                        && needed.contains(one.value())
                        && one.value().shape().equals(parameter.value().shape())
                        && one.numbers().equals(parameter.numbers()));
    }

    /** The last call on the way to the output that reads a parameter, whether that is frozen or not. */
    Optional<Node> lastWithParameters() {
        Set<Value> parameters = new HashSet<>();
        for (StoredTensor one : tensors)
            if (one.role() == Role.TRAINABLE || one.role() == Role.FROZEN) parameters.add(one.value());
        Optional<Node> last = Optional.empty();
        for (Use use : uses(parameters)) last = Optional.of(use.node);
        return last;
    }

    /** A call in which parameters meet what was computed from the examples. */
    private record Use(Node node, Set<Value> parameters) {}

    /** A parameter that is first transposed or normalised is used where the result is. */
    private List<Use> uses(Set<Value> parameters) {
        Set<Value> ofExamples = new HashSet<>(List.of(input));
        Map<Value, Set<Value>> sources = new HashMap<>();
        parameters.forEach(one -> sources.put(one, Set.of(one)));
        List<Use> uses = new ArrayList<>();
        for (Node node : nodes) {
            Set<Value> met = new HashSet<>();
            node.tensors().forEach(one -> met.addAll(sources.getOrDefault(one, Set.of())));
            if (Collections.disjoint(node.tensors(), ofExamples))
                node.results().forEach(result -> sources.put(result, met));
            else {
                ofExamples.addAll(node.results());
                if (!met.isEmpty() && !Collections.disjoint(node.results(), needed)) uses.add(new Use(node, met));
            }
        }
        return uses;
    }

    /**
     * The names of the trainable parameters of each layer, in the order of their last use. A layer is a module, together with the
     * weights that it shares with an earlier one. Layers that get no gradient come first.
     */
    List<Set<String>> layers() {
        Map<String, Set<String>> modules = new HashMap<>();
        Map<Value, Set<String>> moduleOf = new HashMap<>();
        List<Set<String>> layers = new ArrayList<>();
        for (StoredTensor one : tensors) {
            if (one.role() != Role.TRAINABLE) continue;
            Set<String> module = modules.computeIfAbsent(ModelPart.layer(one.name()), first -> new HashSet<>());
            if (module.isEmpty()) layers.add(module);
            module.add(one.name());
            if (differentiated.contains(one.value())) moduleOf.put(one.value(), module);
        }
        layers.replaceAll(HashSet::new);
        for (Use use : uses(moduleOf.keySet())) {
            Set<String> layer = new HashSet<>();
            use.parameters.forEach(one -> layer.addAll(moduleOf.get(one)));
            layers.forEach(earlier -> earlier.removeAll(layer));
            layers.removeIf(Set::isEmpty);
            layers.add(layer);
        }
        return layers;
    }
}
