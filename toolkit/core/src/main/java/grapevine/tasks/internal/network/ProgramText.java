package grapevine.tasks.internal.network;

import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.LambdaBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.core.Linear;
import ai.djl.nn.norm.Dropout;
import grapevine.core.Layout;
import grapevine.tasks.blocks.ChannelDropout;
import grapevine.tasks.blocks.KnownFunction;
import grapevine.tasks.blocks.MaxPool;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Writes a chain of layers as TorchScript. X holds the models, shape (k, d), and H the examples.
 *
 * <p>Dense layers compute k clients at once, with one example per column, so no gradient needs to be transposed:
 *
 * <pre>
 *   H_i = f(W_i H_i + b_i 1'),    W (k, out, in), H (k, in, b)   (1)
 * </pre>
 *
 * <p>Convolutional layers compute one client. Images stay in oneDNN's layout from the first convolution to the last
 * pooling, which takes a fifth of the time of PyTorch's own pooling.
 *
 * <p>The backward pass is written out, from the last layer to the first. PyTorch's automatic one gives the same numbers
 * but takes 1/12 longer for LeNet and 1/3 longer for softmax regression.
 */
final class ProgramText {
    /** Activations, and how the derivative D passes through them. */
    private enum Function {
        RELU(KnownFunction.RELU, "torch.relu(H)", "torch.threshold_backward(D, %s, 0)"),
        SIGMOID(KnownFunction.SIGMOID, "torch.sigmoid(H)", "torch.sigmoid_backward(D, %s)"),
        TANH(KnownFunction.TANH, "torch.tanh(H)", "torch.tanh_backward(D, %s)");
        private final KnownFunction known;
        private final String value, slope;

        Function(KnownFunction known, String value, String slope) {
            this.known = known;
            this.value = value;
            this.slope = slope;
        }

        static Optional<Function> of(LambdaBlock block) {
            return Arrays.stream(values())
                    .filter(function -> function.known.matches(block))
                    .findAny();
        }
    }

    private final StringJoiner text = new StringJoiner("\n");
    private final Deque<String> back = new ArrayDeque<>(); // the backward pass, from D, the derivative at H, to every G
    private final Layout layout;
    private final boolean oneDnn;
    private int parameters; // written so far
    private int masks; // of dropout, so far
    private int kept; // arrays kept for the backward pass
    private boolean ours; // whether images are in oneDNN's layout now

    /**
     * @param layers in order, all of them {@link #knows known}
     * @param dense whether they form a {@link Stack}
     * @param oneDnn whether images may use its layout
     */
    ProgramText(List<Block> layers, boolean dense, Layout layout, boolean oneDnn) {
        this.layout = layout;
        this.oneDnn = oneDnn;
        write(layers, dense);
    }

    /** Whether it can write this layer. */
    static boolean knows(Block layer) {
        return layer.getClass() == Linear.class
                || layer.getClass() == Conv2d.class
                || drops(layer)
                || layer instanceof MaxPool
                || layer instanceof LambdaBlock function
                        && (flattens(function) || Function.of(function).isPresent());
    }

    /** Whether a layer multiplies by a random mask. */
    static boolean drops(Block layer) {
        return layer.getClass() == Dropout.class || layer instanceof ChannelDropout;
    }

    private static boolean flattens(LambdaBlock function) {
        return KnownFunction.FLATTEN.matches(function);
    }

    private void write(List<Block> layers, boolean dense) {
        line("k = torch.size(X, 0)");
        line("b = torch.floordiv(torch.size(H, 0), k)");
        for (int p = 0; p < layout.slices().size(); p++)
            parameter(p, layout.slices().get(p), dense);
        if (dense) line("H = torch.transpose(torch.reshape(H, [k, b, -1]), 1, 2)");
        boolean watched = oneDnn && layers.stream().anyMatch(Conv2d.class::isInstance);
        if (watched) line("N = torch.add(%s, %s)", nothing("torch.flatten(H, 1)", "[1]"), nothing("X", "[0, 1]"));
        for (Block layer : layers) {
            if (layer instanceof MaxPool pool) pool(pool.side());
            else if (layer instanceof LambdaBlock function) function(function, dense);
            else if (drops(layer)) dropout();
            else if (dense) dense(layer);
            else if (layer instanceof Conv2d convolution) convolution(convolution);
            else linear(layer);
        }
        if (watched) line("H = torch.add(H, N)");
        if (dense) {
            line("H = torch.flatten(torch.transpose(H, 1, 2), 0, 1)");
            back("D = torch.transpose(torch.reshape(D, [k, b, -1]), 1, 2)");
        }
    }

    /** Zero if all numbers are finite, otherwise NaN: oneDNN's pooling and ReLU would hide a NaN. */
    private static String nothing(String numbers, String over) {
        return "torch.sum(torch.mul(" + numbers + ", 0), " + over + ", True)";
    }

    /** Code that computes the outputs from X and H. */
    String answers() {
        String withoutDropout = text.toString().replaceAll("\nH = torch\\.mul\\(H, M\\d+\\)", "");
        return withoutDropout.replace("torch.requires_grad_", "torch.detach") + "\nreturn H";
    }

    /**
     * Code that computes the gradients from X, H and the targets y, and writes them to R, shape (k, d).
     *
     * @param slope code for D, the derivative of the loss at H
     */
    String gradients(String slope) {
        return whole(slope, "torch.copy_(%3$s, %2$s)");
    }

    /** The same for the models after a step of gradient descent with the learning rate s. */
    String descent(String slope) {
        return whole(slope, "torch.sub(%1$s, torch.mul_(%2$s, s), out=%3$s)");
    }

    /** @param end code for each parameter, from its value, its gradient and its columns of R */
    private String whole(String slope, String end) {
        StringJoiner whole = new StringJoiner("\n").add(text.toString()).add(slope);
        back.forEach(whole::add);
        for (int p = 0; p < parameters; p++) {
            Layout.Slice slice = layout.slices().get(p);
            String columns = "torch.slice(R, 1, " + slice.offset() + ", " + (slice.offset() + slice.size()) + ")";
            whole.add("R" + p + " = " + String.format(Locale.ROOT, end, row("P" + p), row("G" + p), columns));
        }
        return whole.add("return R").toString();
    }

    private static String row(String parameter) {
        return "torch.reshape(" + parameter + ", [k, -1])";
    }

    /** Copied, because the last bits of a product depend on where in memory its factors begin. */
    private void parameter(int p, Layout.Slice slice, boolean dense) {
        String shape = slice.shape().stream().map(String::valueOf).collect(Collectors.joining(", "));
        line(
                "P%d = torch.clone(torch.view(torch.slice(X, 1, %d, %d), [%s%s]))",
                p, slice.offset(), slice.offset() + slice.size(), dense ? "k, " : "", shape);
    }

    private void function(LambdaBlock block, boolean dense) {
        Optional<Function> function = Function.of(block);
        if (!function.equals(Optional.of(Function.RELU))) leave(); // oneDNN has no derivative for the others
        if (flattens(block) && !dense) {
            back("D = torch.reshape(D, torch.size(%s))", keep());
            line("H = torch.flatten(H, 1)");
        }
        function.ifPresent(known -> {
            line("H = " + known.value);
            back("D = " + known.slope, keep());
        });
    }

    /** The masks M0, M1, ... are arguments: 0 for what is dropped, and 1 / (1 - rate) for the rest. */
    private void dropout() {
        leave();
        line("H = torch.mul(H, M%d)", masks);
        back("D = torch.mul(D, M%d)", masks++);
    }

    /** Returns to PyTorch's usual layout. */
    private void leave() {
        if (!ours) return;
        line("H = torch.to_dense(H)");
        back("D = torch.to_mkldnn(D)");
        ours = false;
    }

    /** (1). */
    private void dense(Block layer) {
        String examples = keep();
        Own own = own(layer);
        if (own.bias() == null) line("H = torch.bmm(%s, H)", own.weights());
        else line("H = torch.baddbmm(torch.unsqueeze(%s, 2), %s, H)", own.bias(), own.weights());
        if (!own.first()) back("D = torch.bmm(torch.transpose(%s, 1, 2), D)", own.weights());
        if (own.bias() != null) back("%s = torch.sum(D, [2])", own.gradient(1));
        back("%s = torch.bmm(D, torch.transpose(%s, 1, 2))", own.gradient(0), examples);
    }

    /** A linear layer over the last dimension. */
    private void linear(Block layer) {
        leave();
        String examples = keep();
        Own own = own(layer);
        line("H = torch.linear(H, %s, %s)", own.weights(), own.bias() == null ? "None" : own.bias());
        if (!own.first()) back("D = torch.matmul(D, %s)", own.weights());
        if (own.bias() != null) back("%s = torch.sum(torch.flatten(D, 0, -2), [0])", own.gradient(1));
        back("%s = torch.mm(torch.t(torch.flatten(D, 0, -2)), torch.flatten(%s, 0, -2))", own.gradient(0), examples);
    }

    private void convolution(Conv2d layer) {
        if (oneDnn && !ours) {
            line("H = torch.to_mkldnn(H)");
            back("D = torch.to_dense(D)");
        }
        ours = oneDnn;
        String examples = keep();
        Own own = own(layer);
        String stride = list(layer.getStride()), padding = list(layer.getPadding());
        String parts = own.weights() + ", " + (own.bias() == null ? "None" : own.bias());
        String dilation = list(layer.getDilation());
        if (ours)
            line(
                    "H = torch.mkldnn_convolution(H, %s, %s, %s, %s, %d)",
                    parts, padding, stride, dilation, layer.getGroups());
        else line("H = torch.conv2d(H, %s, %s, %s, %s, %d)", parts, stride, padding, dilation, layer.getGroups());
        back(
                "D, %s, %s = torch.convolution_backward(D, %s, %s, %s, %s, %s, %s, False, [0, 0], %d, [%s, True, %s])",
                own.gradient(0),
                own.bias() == null ? "none" : own.gradient(1),
                examples,
                own.weights(),
                own.bias() == null ? "None" : "torch.size(" + own.bias() + ")",
                stride,
                padding,
                dilation,
                layer.getGroups(),
                own.first() ? "False" : "True",
                own.bias() == null ? "False" : "True");
    }

    private void pool(int side) {
        String window = list(new Shape(side, side)); // also the stride
        String images = keep();
        if (ours) { // keeps the positions of the maxima only if a gradient is wanted
            line(
                    "H = torch.detach(torch.mkldnn_max_pool2d(torch.requires_grad_(torch.detach(H)), %s, %s))",
                    window, window);
            back("D = torch.mkldnn_max_pool2d_backward(D, %s, %s, %s, %s)", keep(), images, window, window);
        } else {
            line("H, I%d = torch.max_pool2d_with_indices(H, %s, %s)", kept, window, window);
            back(
                    "D = torch.max_pool2d_with_indices_backward(D, %s, %s, %s, [0, 0], [1, 1], False, I%d)",
                    images, window, window, kept);
        }
    }

    /**
     * The names of a layer's parameters in the program.
     *
     * @param bias null for none
     * @param number the number of the first one
     */
    private record Own(String weights, String bias, int number) {
        boolean first() {
            return number == 0;
        }

        String gradient(int which) {
            return "G" + (number + which);
        }
    }

    /** The next parameters, which belong to this layer. */
    private Own own(Block layer) {
        int number = parameters;
        parameters += layer.getParameters().size();
        return new Own("P" + number, parameters - number == 1 ? null : "P" + (number + 1), number);
    }

    /** Stores the current H and returns its name. */
    private String keep() {
        String name = "A" + kept++;
        line(name + " = H");
        return name;
    }

    private static String list(Shape shape) {
        return Arrays.toString(shape.getShape());
    }

    private void line(String form, Object... parts) {
        text.add(parts.length == 0 ? form : String.format(Locale.ROOT, form, parts));
    }

    /** Puts a line at the beginning of the backward pass. Layers before the first parameter need none. */
    private void back(String form, Object... parts) {
        if (parameters > 0) back.addFirst(String.format(Locale.ROOT, form, parts));
    }
}
