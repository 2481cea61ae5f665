package grapevine.tasks.transformer;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * The parts of a transformer's layer as TorchScript. Each reads the tensor h, of the shape (B, T, width). Only numbers
 * become program text.
 *
 * <pre>
 *   attention(h) = O softmax(rotate(Q h) rotate(K h)' / sqrt(head width) + causal mask) V h        (1)
 *   gated(h)     = Down (silu(Gate h) * Up h)                                                      (2)
 * </pre>
 *
 * <p>Touvron et al., <a href="https://arxiv.org/abs/2302.13971">LLaMA</a>, 2023, section 2.2.
 */
public final class LayerCode {
    /** A function of the token numbers {@code x} and the table {@code weight}. */
    public static final String LOOK_UP = "return torch.embedding(weight, torch.to(x, 4))";

    private LayerCode() {}

    /** An expression for a tensor that is divided by its root mean square, and multiplied by a weight. */
    public static String rmsNorm(String input, String weight, int width, double epsilon) {
        return "torch.rms_norm(" + input + ", [" + width + "], " + weight + ", " + number(epsilon) + ")";
    }

    /** A number with all its digits. */
    public static String number(double value) {
        return String.format(Locale.ROOT, "%.17e", value);
    }

    /**
     * Lines that replace h by (1) before its last product, that with O.
     *
     * @param projection gives the expression for the queries from "q", the keys from "k" and the values from "v"
     * @param rotates whether it rotates by the tensors {@code cos} and {@code sin} of {@link #rotation}
     * @param remembers whether it continues a text, and so fills in the last positions of the tensors {@code keys} and
     *     {@code values}: first with all of the prompt, then with one token at a time
     */
    public static String attention(
            UnaryOperator<String> projection, int headWidth, boolean rotates, boolean remembers) {
        StringBuilder lines = new StringBuilder("B = torch.size(h, 0)\nT = torch.size(h, 1)\n");
        for (String name : List.of("q", "k", "v")) lines.append(heads(name, projection.apply(name), headWidth));
        if (rotates) lines.append(rotated("q", headWidth)).append(rotated("k", headWidth));
        if (remembers) lines.append(remembered("k", "keys")).append(remembered("v", "values"));
        return lines + "h = torch.scaled_dot_product_attention(q, k, v, None, 0., torch.gt(T, 1), enable_gqa=True)\n"
                + "h = torch.reshape(torch.transpose(h, 1, 2), [B, T, -1])";
    }

    /** To the shape (B, heads, T, width of a head). */
    private static String heads(String name, String value, int headWidth) {
        return name + " = torch.transpose(torch.view(" + value + ", [B, T, -1, " + headWidth + "]), 1, 2)\n";
    }

    /** The first half of {@code sin} is negated. */
    private static String rotated(String name, int headWidth) {
        String swapped = "torch.roll(" + name + ", [" + headWidth / 2 + "], [3])";
        return name + " = torch.addcmul(torch.mul(" + name + ", cos), " + swapped + ", sin)\n";
    }

    private static String remembered(String name, String all) {
        return "written = torch.copy_(torch.narrow(" + all + ", 2, torch.neg(T), T), " + name + ")\n" + name + " = "
                + all + "\n";
    }

    /** A line that replaces h by (2) before its last product, from the expressions for Gate h and Up h. */
    public static String gated(String gate, String up) {
        return "h = torch.mul(torch.silu(" + gate + "), " + up + ")";
    }

    /**
     * The tensors {@code cos} and {@code sin} for some positions, each of the shape (count, width of a head).
     *
     * @param frequencies one for each two columns of a head
     */
    public static NDList rotation(NDManager scope, List<Double> frequencies, int from, int count) {
        int half = frequencies.size(), width = 2 * half;
        float[] cos = new float[count * width], sin = new float[count * width];
        for (int k = 0; k < cos.length; k++) {
            int position = from + k / width;
            double angle = position * frequencies.get(k % half);
            cos[k] = (float) Math.cos(angle);
            sin[k] = (float) (k % width < half ? -Math.sin(angle) : Math.sin(angle));
        }
        return new NDList(scope.create(cos, new Shape(count, width)), scope.create(sin, new Shape(count, width)));
    }
}
