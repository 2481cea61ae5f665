package grapevine.pretrained.internal.export;

import grapevine.pretrained.internal.files.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Checks a call before PyTorch makes it. PyTorch rejects most bad arguments with an exception, but some operators trust
 * their Python callers, and would divide by zero, read outside a tensor or take all memory.
 */
final class NodeChecks {
    private static final int MAX_WINDOW = 1 << 13; // for kernels, strides, paddings and dilations
    private static final int MAX_SKIP = 16; // for a stride beyond its kernel; far larger ones crash oneDNN
    private static final int MAX_REACH = 1 << 28; // numbers; oneDNN addresses a padded example with 32 bits
    private static final int PER_TENSOR = 64; // the memory of a tensor without its numbers, in numbers

    private final Node node;
    private final long batch;

    private NodeChecks(Node node, long batch) {
        this.node = node;
        this.batch = batch;
    }

    /**
     * A bound on the numbers that the call allocates or visits, from its arguments alone.
     *
     * @throws IllegalArgumentException if the arguments do not fit
     */
    static double bound(Node node, long batch) {
        NodeChecks checks = new NodeChecks(node, batch);
        checks.requireModestIntegers();
        return checks.bound();
    }

    private void requireModestIntegers() {
        if (node.operator().name().equals("slice")) return; // its ends and its step are cut to the tensor
        for (Operator.Argument argument : node.operator().arguments())
            if (argument.type().startsWith("int")) within(argument.name(), -Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private double bound() {
        return switch (node.operator().kind()) {
            case VIEW, VIEW_OR_COPY -> view();
            case NO_LARGER -> noLarger();
            case SPLIT -> PER_TENSOR * Arrays.stream(first()).max().orElse(1);
            case ELEMENTWISE -> broadcast(node.tensors(), 0);
            case SHUFFLE -> shuffle();
            case CREATION -> product(within("size", 1, Integer.MAX_VALUE));
            case RANGE -> Math.abs((number("end", 0) - number("start", 0)) / number("step", 1)) + 1;
            case REPEAT -> inputs() * product(within("repeats", 1, Integer.MAX_VALUE));
            case UNFOLD -> inputs() * Math.ceil(positive("size") / positive("step"));
            case PAD -> pad();
            case LINEAR -> linear();
            case MATRIX_PRODUCT -> matrixProduct();
            case EINSUM -> einsum();
            case CONVOLUTION -> convolution(false);
            case TRANSPOSED_CONVOLUTION -> convolution(true);
            case POOLING -> pooling();
            case RESIZE -> resize();
            case NORMALISATION -> normalisation();
            case WEIGHT_NORM -> weightNorm();
            case EMBEDDING -> embedding();
            case ONE_HOT -> inputs() * positive("num_classes");
            case INDEX -> index();
            case RECURRENT -> recurrent();
            case RECURRENT_CELL -> cell();
            case ATTENTION -> attention();
        };
    }

    /** The sizes of views are checked after the call, which takes no time; a copy is as large as its original. */
    private double view() {
        if (node.operator().name().equals("slice")) within("step", 1, Integer.MAX_VALUE);
        return inputs();
    }

    private double noLarger() {
        return node.operator().name().equals("diff") ? inputs() * within("n", 1, MAX_WINDOW)[0] : inputs();
    }

    private double shuffle() {
        within(node.operator().arguments().get(1).name(), 1, MAX_WINDOW);
        require(first().length >= 3);
        return inputs();
    }

    private double pad() {
        double[] shape = first(),
                pads = within("pad", node.get("mode").equals("constant") ? -MAX_WINDOW : 0, MAX_WINDOW);
        require(pads.length % 2 == 0 && pads.length / 2 <= shape.length);
        for (int k = 0; k < pads.length; k++) shape[shape.length - 1 - k / 2] += Math.max(0, pads[k]);
        return product(shape);
    }

    private double linear() {
        double[] input = first(), weight = shape("weight");
        require(input.length >= 1 && weight.length == 2 && last(input, 1) == weight[1]);
        requireShape("bias", weight[0]);
        return product(input) / weight[1] * weight[0];
    }

    private double matrixProduct() {
        List<Value> factors =
                node.tensors().subList(node.tensors().size() - 2, node.tensors().size()); // of addmm too
        double[] a = factors.get(0).shape(batch), b = factors.get(1).shape(batch);
        require(a.length >= 1 && b.length >= 1);
        double rows = a.length > 1 ? last(a, 2) : 1, columns = b.length > 1 ? last(b, 1) : 1;
        double right = b.length > 2 ? last(b, 2) * columns : 0; // a single matrix is not copied
        return broadcast(node.tensors(), 2) * (rows * columns + rows * last(a, 1) + right);
    }

    private double einsum() {
        Equation equation = (Equation) node.get("equation");
        require(equation.operands().size() == node.tensors().size() && node.get("path") == null);
        Map<Integer, Double> sizes = new HashMap<>();
        for (int k = 0; k < node.tensors().size(); k++) {
            double[] shape = node.tensors().get(k).shape(batch);
            List<Integer> indices = equation.operands().get(k);
            require(indices.size() == shape.length);
            for (int d = 0; d < shape.length; d++) sizes.merge(indices.get(d), shape[d], Math::max);
        }
        return inputs()
                + product(equation.result().stream()
                        .mapToDouble(index -> sizes.getOrDefault(index, 1.0))
                        .toArray());
    }

    /** The result, and the patches of one example as a matrix. */
    private double convolution(boolean transposed) {
        double[] input = first(), weight = shape("weight");
        int axes = axes("stride");
        require(weight.length == axes + 2 && input.length == axes + 2);
        double groups = positive("groups"), channels = transposed ? weight[1] * groups : weight[0];
        require(weight[0] % groups == 0 && input[1] == (transposed ? weight[0] : weight[1] * groups));
        requireShape("bias", channels);
        double[] stride = window("stride", 1), dilation = window("dilation", 1);
        double[] padding = node.get("padding") instanceof String ? new double[axes] : window("padding", 0);
        double[] extra = transposed ? window("output_padding", 0) : new double[axes];
        double positions = 1, kernel = 1, given = 1, reach = Math.max(channels, input[1]);
        for (int d = 0; d < axes; d++) {
            double side = input[d + 2], span = dilation[d] * (weight[d + 2] - 1) + 1;
            double padded = side + (node.get("padding").equals("same") ? span - 1 : 2 * padding[d]);
            double made = transposed
                    ? (side - 1) * stride[d] - 2 * padding[d] + span + extra[d]
                    : Math.floor((padded - span) / stride[d]) + 1;
            require(made >= 1 && extra[d] < Math.max(stride[d], dilation[d]));
            require(stride[d] <= Math.max(MAX_SKIP, weight[d + 2]));
            reach *= Math.max(padded, made) + span + stride[d] + dilation[d];
            positions *= made;
            given *= side;
            kernel *= weight[d + 2];
        }
        require(reach <= MAX_REACH);
        return input[0] * channels * positions + kernel * (transposed ? channels * given : input[1] * positions);
    }

    private double pooling() {
        double[] shape = first(), kernel = window("kernel_size", 1), padding = window("padding", 0);
        int axes = kernel.length;
        require(shape.length == axes + 1 || shape.length == axes + 2);
        double[] stride = within("stride", 1, MAX_WINDOW).length == 0 ? kernel : window("stride", 1);
        double[] dilation = node.get("dilation") == null ? null : window("dilation", 1);
        for (int d = 0; d < axes; d++) {
            int at = shape.length - axes + d;
            double span = (dilation == null ? 1 : dilation[d]) * (kernel[d] - 1) + 1;
            // A window that lies wholly in the padding has no largest element.
            require(2 * padding[d] <= kernel[d] && (dilation == null || padding[d] == 0 || dilation[d] <= shape[at]));
            double room = shape[at] + 2 * padding[d] - span;
            require(room >= 0 || (node.get("ceil_mode").equals(true) && room > -stride[d]));
            shape[at] = Math.ceil(room / stride[d]) + 1;
        }
        return 3 * product(shape); // with the positions of the largest
    }

    private double resize() {
        double[] shape = first(), sizes = within("output_size", 1, Integer.MAX_VALUE);
        List<Double> factors = node.list("scale_factors", Double.class);
        require(sizes.length == 0 || factors.isEmpty());
        int axes = Math.max(sizes.length, factors.size());
        require(axes >= 1 && axes < shape.length && node.operator().name().endsWith(axes + "d"));
        for (int d = 0; d < axes; d++) {
            int at = shape.length - axes + d;
            shape[at] = factors.isEmpty() ? sizes[d] : Math.floor(shape[at] * factors.get(d));
            require(shape[at] >= 1);
        }
        return product(shape);
    }

    private double normalisation() {
        double[] input = first();
        require(input.length >= 2);
        for (String name : List.of("weight", "bias", "running_mean", "running_var")) requireShape(name, input[1]);
        require((node.get("running_mean") == null) == (node.get("running_var") == null));
        if (node.get("num_groups") != null) require(input[1] % positive("num_groups") == 0);
        else if (node.get("running_mean") == null)
            require(node.arguments()
                    .getOrDefault("training", node.get("use_input_stats"))
                    .equals(true));
        requireFloats();
        return inputs();
    }

    private double weightNorm() {
        double[] v = first(), g = new double[v.length];
        int dim = (int) within("dim", 0, v.length - 1)[0];
        Arrays.fill(g, 1);
        g[dim] = v[dim];
        requireShape("g", g);
        requireFloats();
        return inputs();
    }

    private double embedding() {
        double[] weight = first();
        require(weight.length == 2 && isIndex(node.tensor("indices")));
        within("padding_idx", -1, (long) weight[0] - 1);
        return node.tensor("indices").size(batch) * weight[1];
    }

    private double index() {
        List<Value> indices = node.tensors().subList(1, node.tensors().size());
        require(!indices.isEmpty() && indices.stream().allMatch(NodeChecks::isIndex));
        double[] shape = first();
        if (node.operator().name().equals("gather")) return inputs();
        if (node.get("indices") instanceof List<?> axes) {
            require(axes.size() <= shape.length);
            for (int d = 0; d < axes.size(); d++) if (axes.get(d) != null) shape[d] = 1;
        } else shape[Math.floorMod((int) within("dim", -shape.length, shape.length - 1)[0], shape.length)] = 1;
        return product(shape) * broadcast(indices, 0);
    }

    private static boolean isIndex(Value value) {
        return value.type() == ElementType.INT64 || value.type() == ElementType.INT32;
    }

    private double recurrent() {
        double[] input = first();
        List<Value> states = node.list("hx", Value.class), weights = node.list("params", Value.class);
        require(input.length == 3 && states.size() == states());
        double[] outer = states.get(0).shape(batch),
                inner = states.get(states.size() - 1).shape(batch);
        require(outer.length == 3 && inner.length == 3);
        double layers = within("num_layers", 1, weights.size())[0], hidden = inner[2], width = outer[2];
        int directions = node.get("bidirectional").equals(true) ? 2 : 1;
        double examples = input[node.get("batch_first").equals(true) ? 0 : 1], gates = gates() * hidden;
        for (double[] state : List.of(outer, inner)) require(state[0] == layers * directions && state[1] == examples);
        List<double[]> expected = new ArrayList<>();
        for (int k = 0; k < layers * directions; k++) {
            expected.add(new double[] {gates, k < directions ? input[2] : width * directions});
            expected.add(new double[] {gates, width});
            if (node.get("has_biases").equals(true))
                expected.addAll(List.of(new double[] {gates}, new double[] {gates}));
            if (width != hidden) expected.add(new double[] {width, hidden}); // an LSTM's projection
        }
        require(Arrays.deepEquals(
                expected.toArray(),
                weights.stream().map(weight -> weight.shape(batch)).toArray()));
        requireFloats();
        double steps = input[0] * input[1] / examples;
        return 4 * layers * directions * steps * (examples * (gates + input[2] + width) + 10 * PER_TENSOR);
    }

    private double cell() {
        double[] input = first(), recurrent = shape("w_hh");
        List<Value> states = node.list("hx", Value.class);
        require(input.length == 2 && recurrent.length == 2 && states.size() == states());
        double gates = gates() * recurrent[1];
        for (Value state : states) require(Arrays.equals(state.shape(batch), new double[] {input[0], recurrent[1]}));
        requireShape("w_ih", gates, input[1]);
        requireShape("w_hh", gates, recurrent[1]);
        requireShape("b_ih", gates);
        requireShape("b_hh", gates);
        return 4 * input[0] * gates;
    }

    private int states() {
        return node.operator().name().startsWith("lstm") ? 2 : 1;
    }

    private int gates() {
        if (node.operator().name().startsWith("lstm")) return 4;
        return node.operator().name().startsWith("gru") ? 3 : 1;
    }

    private double attention() {
        double[] query = first(), key = shape("key"), value = shape("value");
        int rank = query.length;
        require(rank >= 3 && key.length == rank && value.length == rank && last(query, 1) == last(key, 1));
        require(Arrays.equals(key, 0, rank - 1, value, 0, rank - 1)
                && Arrays.equals(query, 0, rank - 3, key, 0, rank - 3));
        boolean grouped = node.get("enable_gqa").equals(true);
        require(grouped ? last(query, 3) % last(key, 3) == 0 : last(query, 3) == last(key, 3));
        double[] scores = query.clone();
        scores[rank - 1] = last(key, 2);
        if (node.get("attn_mask") != null) {
            double[] mask = shape("attn_mask");
            require(mask.length >= 2 && mask.length <= rank);
            for (int d = 1; d <= mask.length; d++) require(last(mask, d) == 1 || last(mask, d) == last(scores, d));
        }
        double heads = product(query) / last(query, 1) / last(query, 2);
        return 3 * product(scores) + heads * (last(query, 2) + last(key, 2)) * (last(key, 1) + last(value, 1));
    }

    private double inputs() {
        return node.tensors().stream().mapToDouble(value -> value.size(batch)).sum();
    }

    /** The size of these tensors when broadcast together, without their last {@code skipped} dimensions. */
    private double broadcast(List<Value> values, int skipped) {
        double[] largest = new double[Scope.MAX_RANK];
        Arrays.fill(largest, 1);
        for (Value value : values) {
            double[] shape = value.shape(batch);
            for (int d = skipped; d < shape.length; d++) largest[d] = Math.max(largest[d], last(shape, d + 1));
        }
        return product(largest);
    }

    private double[] first() {
        return node.tensors().get(0).shape(batch);
    }

    private double[] shape(String name) {
        return node.tensor(name).shape(batch);
    }

    private double number(String name, double absent) {
        if (node.get(name) instanceof Size size) return size.at(batch);
        return node.get(name) instanceof Double number ? number : absent;
    }

    private double positive(String name) {
        return within(name, 1, Integer.MAX_VALUE)[0];
    }

    private double[] within(String name, long least, long most) {
        double[] numbers = node.list(name, Size.class).stream()
                .mapToDouble(size -> size.at(batch))
                .toArray();
        for (double number : numbers)
            if (number < least || number > most)
                throw new IllegalArgumentException("it calls " + node.operator().name() + " with " + name + " = "
                        + Json.shown(node.get(name).toString()) + ", outside " + least + " .. " + most);
        return numbers;
    }

    /** One number for each axis of an image, also if a single one is given for all. */
    private double[] window(String name, int least) {
        double[] given = within(name, least, MAX_WINDOW), all = new double[axes(name)];
        require(given.length == 1 || given.length == all.length);
        Arrays.setAll(all, d -> given[d % given.length]);
        return all;
    }

    private int axes(String name) {
        return node.operator().arguments().stream()
                .filter(argument -> argument.name().equals(name))
                .mapToInt(Operator.Argument::length)
                .sum();
    }

    private static double last(double[] shape, int fromEnd) {
        return shape[shape.length - fromEnd];
    }

    private static double product(double... numbers) {
        return Arrays.stream(numbers).reduce(1, (a, b) -> a * b);
    }

    private void requireShape(String name, double... shape) {
        require(node.get(name) == null || Arrays.equals(shape(name), shape));
    }

    private void requireFloats() {
        require(node.tensors().stream().allMatch(value -> value.type() == ElementType.FLOAT32));
    }

    private void require(boolean fits) {
        if (!fits)
            throw new IllegalArgumentException("it calls " + node.operator().name()
                    + " with arguments that do not fit its tensors, "
                    + Json.shown(node.tensors().stream()
                            .map(value -> value.type() + " " + value.shapeText())
                            .collect(Collectors.joining(", "))));
    }
}
