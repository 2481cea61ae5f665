package grapevine.pretrained.internal.export;

import static grapevine.base.Records.require;

import grapevine.pretrained.internal.files.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Makes a model of the JSON in a file of {@code torch.export}. */
final class GraphReader {
    private static final int SCHEMA = 8; // minor versions only add, and what is unknown is refused by name
    private static final int MAX_NAMED = 50; // operators in a message
    private static final String NO_GRAD = "torch.ops.higher_order.wrap_with_set_grad_enabled";
    private static final Operator DETACH = Operator.LISTED.get("torch.ops.aten.detach.default");
    private static final Set<String> STORED = Set.of("parameter", "buffer", "tensor_constant");

    /** Calls that compute or check sizes. The file declares their results, and programs check all shapes anyway. */
    private static final Set<String> ABOUT_SIZES = Set.of(
            "torch.ops.aten.sym_size.int",
            "torch.ops.aten.sym_numel.default",
            "torch.ops.aten._assert_tensor_metadata.default",
            "torch.ops.aten._assert_scalar.default",
            "_operator.add",
            "_operator.sub",
            "_operator.mul",
            "_operator.floordiv",
            "_operator.mod",
            "_operator.eq",
            "_operator.ne",
            "_operator.le",
            "_operator.ge");

    private final List<Node> nodes = new ArrayList<>();
    private final TensorReader stored;
    private Set<Value> buffers = Set.of();

    private GraphReader(TensorReader stored) {
        this.stored = stored;
    }

    static ExportedModel read(ExportArchive archive) {
        Json file = archive.graph();
        requireKnown(file);
        return new GraphReader(new TensorReader(archive)).model(file);
    }

    /** Names an unknown schema and all unknown operators in one message. */
    private static void requireKnown(Json file) {
        List<String> problems = new ArrayList<>();
        Json version = file.get("schema_version");
        long major = version.get("major").integer();
        if (major != SCHEMA)
            problems.add("it has the schema " + major + "."
                    + version.get("minor").integer() + " instead of " + SCHEMA + ".x, which PyTorch 2.16 writes");
        SortedSet<String> unknown = new TreeSet<>();
        try {
            collectUnknown(file.get("graph_module").get("graph"), unknown);
        } catch (IllegalArgumentException unreadable) {
            if (problems.isEmpty()) throw unreadable; // otherwise the schema is the reason
        }
        if (!unknown.isEmpty())
            problems.add("it uses operators that are not supported: "
                    + unknown.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                    + (unknown.size() > MAX_NAMED ? " and " + (unknown.size() - MAX_NAMED) + " more" : ""));
        require(problems.isEmpty(), String.join(", and ", problems));
    }

    private static void collectUnknown(Json graph, Set<String> unknown) {
        for (Json node : graph.get("nodes").list()) {
            String target = node.get("target").text();
            if (!Operator.LISTED.containsKey(target) && !ABOUT_SIZES.contains(target) && !target.equals(NO_GRAD))
                unknown.add(
                        Json.shown(target.replaceFirst("^torch\\.ops\\.", "").replaceFirst("\\.default$", "")));
            for (Json argument : arguments(node))
                if (argument.key().equals("as_graph")) collectUnknown(argument.get("graph"), unknown);
        }
    }

    private static List<Json> arguments(Json node) {
        return node.get("inputs").list().stream()
                .map(input -> input.get("arg").only())
                .toList();
    }

    private ExportedModel model(Json file) {
        Json module = file.get("graph_module"), graph = module.get("graph"), signature = module.get("signature");
        List<Json> inputs =
                signature.get("input_specs").list().stream().map(Json::only).toList();
        String name = single(inputs, "user_input", "input").get("name").text();
        Scope scope = new Scope(graph, name);
        Value input = scope.define(name);
        for (Json spec : inputs) readStored(spec, scope);
        buffers = stored.tensors().stream()
                .filter(tensor -> tensor.role() == StoredTensor.Role.BUFFER)
                .map(StoredTensor::value)
                .collect(Collectors.toSet());
        List<Json> outputs =
                signature.get("output_specs").list().stream().map(Json::only).toList();
        require(
                outputs.stream().allMatch(spec -> spec.key().equals("user_output")),
                "its graph was transformed after the export; save it without run_decompositions()");
        Json result = single(outputs, "user_output", "output");
        readNodes(graph, scope);
        return new ExportedModel(
                input, stored.tensors(), nodes, scope.tensor(result), scope.maxBatch(file.get("range_constraints")));
    }

    /** The one tensor that goes in or comes out. */
    private static Json single(List<Json> specs, String kind, String word) {
        List<Json> found = specs.stream()
                .filter(spec -> spec.key().equals(kind))
                .map(spec -> spec.get("arg").only())
                .filter(argument -> !argument.key().equals("as_none"))
                .toList();
        require(
                found.size() == 1 && found.get(0).key().equals("as_tensor"),
                "it has " + found.size() + " " + word + "s instead of one tensor; wrap it in a module that has one");
        return found.get(0);
    }

    private void readStored(Json spec, Scope scope) {
        String kind = spec.key();
        if (kind.equals("user_input") || kind.equals("constant_input")) return; // constants are part of the graph
        require(STORED.contains(kind), "it has an input of the kind " + Json.shown(kind));
        String name = spec.get("arg").get("name").text();
        scope.bind(name, stored.read(kind, spec.get(kind + "_name").text(), scope.define(name)));
    }

    private void readNodes(Json graph, Scope scope) {
        for (Json node : graph.get("nodes").list()) {
            String target = node.get("target").text();
            if (target.equals(NO_GRAD)) inline(node, scope);
            else if (!ABOUT_SIZES.contains(target)) add(Operator.LISTED.get(target), node, scope);
        }
    }

    private void add(Operator operator, Json node, Scope scope) {
        Map<String, Object> arguments = new ArgumentReader(operator, scope).read(node.get("inputs"));
        List<Value> results = results(node).stream().map(scope::define).toList();
        require(!results.isEmpty(), "it is damaged: " + operator.name() + " has no result");
        if (countsBatches(operator, arguments))
            scope.bind(results(node).get(0), (Value) arguments.get("self")); // no operator reads the count
        else nodes.add(new Node(operator, arguments, results));
    }

    /** Whether this is batch normalisation's {@code num_batches_tracked += 1}. */
    private boolean countsBatches(Operator operator, Map<String, Object> arguments) {
        return operator.name().equals("add_")
                && stored.tensors().stream()
                        .anyMatch(tensor -> tensor.value().equals(arguments.get("self"))
                                && tensor.name().endsWith("num_batches_tracked"));
    }

    private static List<String> results(Json node) {
        return node.get("outputs").list().stream()
                .map(Json::only)
                .flatMap(output -> (output.key().equals("as_tensors") ? output.list() : List.of(output)).stream())
                .map(output -> output.get("name").text())
                .toList();
    }

    /** Adds the calls within {@code with torch.no_grad()}, on tensors that are detached from their gradients. */
    private void inline(Json node, Scope outer) {
        List<Json> arguments = arguments(node);
        require(arguments.size() >= 2 && !arguments.get(0).flag(), "it calls torch.enable_grad()");
        Json graph = arguments.get(1).get("graph");
        Scope inner = outer.inner(graph);
        List<Json> inputs = graph.get("inputs").list(),
                outputs = graph.get("outputs").list();
        List<Json> results = node.get("outputs").list();
        node.expect(inputs.size() == arguments.size() - 2 && outputs.size() == results.size(), "a call of its graph");
        for (int k = 0; k < inputs.size(); k++)
            if (arguments.get(k + 2).key().equals("as_tensor"))
                inner.bind(
                        inputs.get(k).only().get("name").text(), detached(outer.tensor(arguments.get(k + 2)), outer));
        readNodes(graph, inner);
        for (int k = 0; k < outputs.size(); k++)
            if (outputs.get(k).only().key().equals("as_tensor"))
                outer.bind(
                        results.get(k).only().get("name").text(),
                        inner.tensor(outputs.get(k).only()));
    }

    private Value detached(Value value, Scope scope) {
        if (buffers.contains(value)) return value;
        Value detached = scope.like(value);
        nodes.add(new Node(DETACH, Map.of("self", value), List.of(detached)));
        return detached;
    }
}
