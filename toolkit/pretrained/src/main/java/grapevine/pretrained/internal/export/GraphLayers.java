package grapevine.pretrained.internal.export;

import static grapevine.tasks.layers.UnsupportedLayer.unless;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Parameter;
import grapevine.base.Quoted;
import grapevine.tasks.layers.ActivationLayer;
import grapevine.tasks.layers.ActivationLayer.Function;
import grapevine.tasks.layers.Layer;
import grapevine.tasks.layers.LayerBuilder;
import grapevine.tasks.layers.Sequence;
import grapevine.tasks.layers.ShapedLayer;
import grapevine.tasks.layers.UnsupportedLayer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Translates an exported graph into direct layers, if it consists of layers in a row and of sums of such branches. */
final class GraphLayers {
    private static final int MOST_NODES = 1000; // sums may be nested as deeply

    private final Map<Value, Parameter> parameters;
    private final LayerBuilder builder;
    private final List<Node> dropouts;
    private final Map<Value, Node> makers = new HashMap<>();
    private final Map<Value, Integer> readers = new HashMap<>();

    /** For each result, the last value through which all paths from the input to it lead. */
    private final Map<Value, Value> sources = new HashMap<>();

    private final Set<Value> made = new HashSet<>();
    private final Set<Value> zeros = new HashSet<>(), states = new HashSet<>(); // with which LSTMs begin and end
    private final String call;

    private GraphLayers(Map<Value, Parameter> parameters, LayerBuilder builder, List<Node> dropouts, String call) {
        this.call = call;
        this.dropouts = dropouts;
        this.parameters = parameters;
        this.builder = builder;
    }

    /**
     * The layers of the whole model.
     *
     * @param parameters one for each stored tensor
     * @param dropouts gets the calls that become dropout layers, in the order of these
     * @param call what errors call the model
     * @throws UnsupportedLayer if there are none
     */
    static Layer of(
            ExportedModel model,
            Map<Value, Parameter> parameters,
            LayerBuilder builder,
            List<Node> dropouts,
            String call) {
        boolean onlyEmbedded = model.nodes().stream()
                .filter(node -> node.tensors().contains(model.input()))
                .allMatch(node -> name(node).equals("embedding"));
        unless(model.input().type() == ElementType.FLOAT32 || onlyEmbedded, "takes integers");
        unless(model.nodes().size() <= MOST_NODES, "has more than " + MOST_NODES + " operators");
        GraphLayers graph = new GraphLayers(parameters, builder, dropouts, call);
        graph.readers.put(model.output(), 1);
        model.nodes().forEach(graph::link);
        Layer layers = graph.between(model.input(), model.output());
        unless(
                graph.made.size() + graph.zeros.size() == model.nodes().size(),
                "changes a value through a view, or computes one that it does not use");
        return layers;
    }

    private void link(Node node) {
        if (name(node).equals("zeros")) {
            zeros.addAll(node.results());
            return;
        }
        List<Value> operands = operands(node);
        if (name(node).equals("lstm")) {
            unless(zeros.containsAll(node.list("hx", Value.class)), "has an LSTM that does not begin at zero");
            operands = operands.stream()
                    .filter(operand -> !zeros.contains(operand))
                    .toList();
            states.addAll(node.results().subList(1, node.results().size()));
        } else unless(node.results().size() == 1, calls(node));
        int needed = name(node).equals("add") ? 2 : 1;
        unless(operands.size() == needed, calls(node));
        unless(operands.stream().noneMatch(zeros::contains), "calls zeros");
        unless(operands.stream().noneMatch(states::contains), "reads the last state of an LSTM instead of its outputs");
        unless(
                operands.get(0).equals(node.tensors().get(name(node).equals("embedding") ? 1 : 0)),
                calls(node) + " on its parameters");
        operands.forEach(operand -> readers.merge(operand, 1, Integer::sum));
        makers.put(node.results().get(0), node);
        sources.put(node.results().get(0), fork(operands.get(0), operands.get(needed - 1)));
    }

    /** The tensors of a call that are not stored. */
    private List<Value> operands(Node node) {
        return node.tensors().stream()
                .filter(tensor -> !parameters.containsKey(tensor))
                .toList();
    }

    private Value fork(Value one, Value other) {
        Set<Value> before = new HashSet<>();
        for (Value at = one; at != null; at = sources.get(at)) before.add(at);
        Value common = other;
        while (!before.contains(common)) common = sources.get(common);
        return common;
    }

    private Layer between(Value from, Value to) {
        Deque<Value> results = new ArrayDeque<>();
        for (Value at = to; !at.equals(from); at = sources.get(at)) {
            if (!makers.containsKey(at) || !made.add(at))
                throw UnsupportedLayer.because("the exported model has branches that cross");
            results.push(at);
        }
        List<Layer> layers = new ArrayList<>();
        for (Value result : results) {
            Node node = makers.get(result);
            try {
                unless(
                        !node.operator().inPlace() || unshared(operands(node).get(0)),
                        "changes a value that others read");
                layers.add(layer(node));
                unless(builder.shape().equals(example(result)), "gives another shape than the file declares");
            } catch (UnsupportedLayer unsupported) {
                throw unsupported.in(subject(node) + " of the exported model");
            }
        }
        return new Sequence(layers);
    }

    /** A call with weights is named after their module. */
    private String subject(Node node) {
        Parameter weights = node.get("weight") instanceof Value weight ? parameters.get(weight) : null;
        String operator = node.operator().name();
        return weights == null
                ? "the operator " + operator
                : "layer " + Quoted.of(weights.getName().replaceFirst("\\.weight$", "")) + " (" + operator + ")";
    }

    /** Whether only one call reads this value, also through views. */
    private boolean unshared(Value value) {
        Node maker = makers.get(value);
        return readers.get(value) == 1
                && (maker == null
                        || !maker.operator().mayAlias()
                        || unshared(operands(maker).get(0)));
    }

    private Layer layer(Node node) {
        Shape input = builder.shape(), output = example(node.results().get(0));
        return switch (name(node)) {
            case "linear" -> builder.dense(parameter(node, "weight"), parameter(node, "bias"));
            case "conv2d" -> convolution(node);
            case "embedding" -> embedding(node);
            case "lstm" -> lstm(node);
            case "select" -> {
                unless(
                        Math.floorMod((long) number(node, "dim"), input.dimension() + 1) == 1,
                        "selects no step of a sequence");
                yield builder.add(ShapedLayer.selection(input, (long) number(node, "index")));
            }
            case "slice" -> {
                unless(input.equals(output), "is one that only the engine computes");
                yield builder.add(ShapedLayer.reshaping(output));
            }
            case "group_norm" ->
                builder.groupNorm(
                        (int) sizes(node, "num_groups").get(0),
                        (float) number(node, "eps"),
                        parameter(node, "weight"),
                        parameter(node, "bias"));
            case "batch_norm" -> {
                unless(node.get("training").equals(true), "normalises with stored statistics");
                yield builder.batchNorm(
                        (float) number(node, "eps"), parameter(node, "weight"), parameter(node, "bias"));
            }
            case "relu" -> activation(Function.RELU, 0);
            case "leaky_relu" -> activation(Function.LEAKY_RELU, number(node, "negative_slope"));
            case "tanh" -> activation(Function.TANH, 0);
            case "sigmoid" -> activation(Function.SIGMOID, 0);
            case "silu" -> activation(Function.SWISH, 1);
            case "gelu" -> activation(node.get("approximate").equals("tanh") ? Function.GELU_TANH : Function.GELU, 0);
            case "dropout", "feature_dropout" ->
                node.exportedIn(true) ? dropout(node) : builder.add(ShapedLayer.reshaping(input));
            case "max_pool2d", "avg_pool2d" -> builder.add(pooling(node, input));
            case "adaptive_avg_pool2d" -> builder.add(adaptiveAverage(input, output));
            case "mean" -> builder.add(mean(node, input, output));
            case "add" -> sum(node);
            case "view",
                    "_unsafe_view",
                    "reshape",
                    "flatten",
                    "unflatten",
                    "squeeze",
                    "unsqueeze",
                    "contiguous",
                    "clone" -> {
                unless(input.size() == output.size(), "reshapes the batch");
                yield builder.add(ShapedLayer.reshaping(output));
            }
            default -> throw new UnsupportedLayer("is one that only the engine computes");
        };
    }

    private Layer embedding(Node node) {
        unless(node.get("scale_grad_by_freq").equals(false), "scales its gradient");
        long size = (long) node.tensor("weight").shape(1)[0];
        return builder.embedding(
                parameter(node, "weight"),
                (int) number(node, "padding_idx"),
                number -> call + " cannot compute these examples: "
                        + (number == Math.rint(number)
                                ? "its embedding takes the indices 0 .. " + (size - 1) + ", and an example holds "
                                        + number.longValue()
                                : "it takes integers, and an example holds " + number
                                        + "; do not scale or standardise the data"));
    }

    private Layer lstm(Node node) {
        unless(
                node.get("batch_first").equals(true)
                        && node.get("bidirectional").equals(false),
                "runs in both directions, or has not the batch first");
        unless(!node.exportedIn(true), "has dropout");
        List<Parameter> stored =
                node.list("params", Value.class).stream().map(parameters::get).toList();
        unless(stored.stream().allMatch(Objects::nonNull), "computes its weights");
        return builder.lstm(stored, (int) number(node, "num_layers"));
    }

    private Layer dropout(Node node) {
        dropouts.add(node);
        return builder.dropout(number(node, "p"), name(node).equals("feature_dropout"));
    }

    private Layer activation(Function function, double parameter) {
        return builder.add(new ShapedLayer(new ActivationLayer(function, (float) parameter), builder.shape()));
    }

    private Layer convolution(Node node) {
        Shape dilation = pair(node, "dilation");
        Shape padding =
                node.get("padding") instanceof String mode ? padding(mode, node, dilation) : pair(node, "padding");
        return builder.convolution(
                parameter(node, "weight"), parameter(node, "bias"), pair(node, "stride"), padding, dilation);
    }

    private static Shape padding(String mode, Node node, Shape dilation) {
        if (mode.equals("valid")) return new Shape(0, 0);
        double[] weights = node.tensor("weight").shape(1);
        long down = dilation.get(0) * ((long) weights[2] - 1), across = dilation.get(1) * ((long) weights[3] - 1);
        unless(down % 2 == 0 && across % 2 == 0, "pads one side more than the other");
        return new Shape(down / 2, across / 2);
    }

    private static ShapedLayer pooling(Node node, Shape image) {
        Shape window = pair(node, "kernel_size"), padding = pair(node, "padding");
        Shape stride = sizes(node, "stride").dimension() == 0 ? window : pair(node, "stride");
        boolean roundsUp = node.get("ceil_mode").equals(true);
        if (name(node).equals("avg_pool2d")) {
            unless(node.get("divisor_override") == null, "has a divisor of its own");
            return ShapedLayer.averagePool(image, window, stride, padding, roundsUp);
        }
        unless(pair(node, "dilation").equals(new Shape(1, 1)), "has gaps in its windows");
        return ShapedLayer.maxPool(image, window, stride, padding, roundsUp);
    }

    private static ShapedLayer adaptiveAverage(Shape image, Shape output) {
        unless(
                image.dimension() == 3 && image.get(1) % output.get(1) == 0 && image.get(2) % output.get(2) == 0,
                "has windows that overlap");
        Shape window = new Shape(image.get(1) / output.get(1), image.get(2) / output.get(2));
        return ShapedLayer.averagePool(image, window, window, new Shape(0, 0), false);
    }

    private static ShapedLayer mean(Node node, Shape image, Shape output) {
        List<Integer> axes = node.list("dim", Size.class).stream()
                .map(axis -> Math.floorMod(axis.factor(), image.dimension() + 1))
                .sorted()
                .toList();
        unless(axes.equals(List.of(2, 3)) && output.size() == image.get(0), "is no mean over the pixels of an image");
        return ShapedLayer.globalAverage(image, output);
    }

    private Layer sum(Node node) {
        unless(number(node, "alpha") == 1, "scales a branch");
        Value fork = sources.get(node.results().get(0));
        List<Value> terms = operands(node);
        Layer sum = builder.sum(List.of(() -> between(fork, terms.get(0)), () -> between(fork, terms.get(1))));
        return builder.add(new ShapedLayer(sum, builder.shape()));
    }

    /** Null for a bias that it does not have. */
    private Parameter parameter(Node node, String argument) {
        return node.get(argument) == null ? null : parameters.get(node.tensor(argument));
    }

    /** Without the underscore of an operator that works in place. */
    private static String name(Node node) {
        return node.operator().name().replaceFirst("_$", "");
    }

    private static String calls(Node node) {
        return "calls " + node.operator().name();
    }

    private static double number(Node node, String argument) {
        return node.get(argument) instanceof Double number
                ? number
                : (double) sizes(node, argument).get(0);
    }

    /** For the height and the width, for which one number may stand. */
    private static Shape pair(Node node, String argument) {
        Shape sizes = sizes(node, argument);
        return sizes.dimension() == 1 ? sizes.addAll(sizes) : sizes;
    }

    private static Shape sizes(Node node, String argument) {
        List<Size> sizes = node.list(argument, Size.class);
        unless(!sizes.isEmpty() || node.get(argument) instanceof List, "has an unusual " + argument);
        return constant(sizes);
    }

    private static Shape constant(List<Size> sizes) {
        unless(sizes.stream().noneMatch(Size::perExample), "depends on the batch size");
        return new Shape(sizes.stream().map(Size::factor).toList());
    }

    /** The shape of one example. */
    private static Shape example(Value value) {
        List<Size> shape = value.shape();
        unless(value.type() == ElementType.FLOAT32, "changes the type of its numbers");
        unless(!shape.isEmpty() && shape.get(0).equals(new Size(1, true)), "reshapes the batch");
        return constant(shape.subList(1, shape.size()));
    }
}
