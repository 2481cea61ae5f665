package grapevine.pretrained.language;

import ai.djl.ndarray.NDManager;
import grapevine.machine.TorchScript;
import grapevine.tasks.transformer.LayerCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One layer of a Llama, (1) and (2), or of GPT-2, (3) and (4), as a TorchScript function, so that PyTorch frees each
 * intermediate result at once. Only numbers from the model's files become program text.
 *
 * <pre>
 *   x = x + O attention(rotate(Q h), rotate(K h), V h),    h = rmsNorm(x)        (1)
 *   x = x + Down (silu(Gate h) * Up h),                    h = rmsNorm(x)        (2)
 *   x = x + O attention(the thirds of C h),                h = layerNorm(x)      (3)
 *   x = x + Down gelu(Up h),                               h = layerNorm(x)      (4)
 *   W h becomes W h + scale B A h where W has an adapter                         (5)
 * </pre>
 *
 * <p>Its arguments are x, a Llama's cosines and sines of the positions, all projections, the two norms, GPT-2's biases of
 * these, A and B of each adapter, and, if it remembers, the keys and values of all positions so far, whose last ones it
 * fills in.
 *
 * @param adapted the projections with an adapter
 * @param remembers whether it continues a text: first with all of the prompt, then with one token at a time
 */
record LayerScript(DecoderConfig sizes, List<Projection> adapted, double scale, boolean remembers) {

    TorchScript compile(NDManager manager) {
        List<String> frozen = new ArrayList<>();
        for (Projection projection : sizes.projections()) frozen.add(projection.name());
        frozen.addAll(List.of("first", "second"));
        List<String> arguments = new ArrayList<>(sizes.gpt2() ? List.of("x") : List.of("x", "cos", "sin"));
        arguments.addAll(frozen);
        if (sizes.gpt2()) frozen.forEach(name -> arguments.add(name + "_bias"));
        for (Projection projection : adapted) arguments.addAll(List.of(projection + "_A", projection + "_B"));
        if (remembers) arguments.addAll(List.of("keys", "values"));
        String code = String.join("\n", sizes.gpt2() ? gpt2() : llama());
        return TorchScript.differentiable(manager, code, arguments.toArray(String[]::new));
    }

    private List<String> llama() {
        return List.of(
                "h = " + norm(sizes, "x", "first"),
                LayerCode.attention(
                        name -> linear(Projection.valueOf(name.toUpperCase(Locale.ROOT) + "_PROJ")),
                        sizes.headWidth(),
                        true,
                        remembers),
                "y = torch.add(x, " + linear(Projection.O_PROJ) + ")", // (1)
                "h = " + norm(sizes, "y", "second"),
                LayerCode.gated(linear(Projection.GATE_PROJ), linear(Projection.UP_PROJ)),
                "return torch.add(y, " + linear(Projection.DOWN_PROJ) + ")"); // (2)
    }

    private List<String> gpt2() {
        return List.of(
                "h = " + norm(sizes, "x", "first"),
                "q, k, v = torch.chunk(" + linear(Projection.C_ATTN) + ", 3, 2)",
                LayerCode.attention(name -> name, sizes.headWidth(), false, remembers),
                "y = torch.add(x, " + linear(Projection.ATTN_C_PROJ) + ")", // (3)
                "h = " + norm(sizes, "y", "second"),
                "h = torch.gelu(" + linear(Projection.C_FC) + ", approximate=\"tanh\")",
                "return torch.add(y, " + linear(Projection.MLP_C_PROJ) + ")"); // (4)
    }

    static String norm(DecoderConfig sizes, String input, String weight) {
        if (!sizes.gpt2()) return LayerCode.rmsNorm(input, weight, sizes.width(), sizes.epsilon());
        return "torch.layer_norm(" + input + ", [" + sizes.width() + "], " + weight + ", " + weight + "_bias, "
                + LayerCode.number(sizes.epsilon()) + ")";
    }

    private String linear(Projection projection) {
        String frozen = sizes.gpt2()
                ? "torch.linear(h, torch.t(" + projection + "), " + projection + "_bias)"
                : "torch.linear(h, " + projection + ")";
        if (!adapted.contains(projection)) return frozen;
        String change = "torch.linear(torch.linear(h, " + projection + "_A), " + projection + "_B)";
        return "torch.add(" + frozen + ", " + change + ", alpha=" + LayerCode.number(scale) + ")"; // (5)
    }
}
