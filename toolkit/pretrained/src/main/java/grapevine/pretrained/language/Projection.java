package grapevine.pretrained.language;

/** The linear layers of one layer of a Llama, and then those of GPT-2. */
public enum Projection {
    Q_PROJ("self_attn.q_proj"),
    K_PROJ("self_attn.k_proj"),
    V_PROJ("self_attn.v_proj"),
    O_PROJ("self_attn.o_proj"),
    GATE_PROJ("mlp.gate_proj"),
    UP_PROJ("mlp.up_proj"),
    DOWN_PROJ("mlp.down_proj"),
    C_ATTN("attn.c_attn"),
    ATTN_C_PROJ("attn.c_proj"),
    C_FC("mlp.c_fc"),
    MLP_C_PROJ("mlp.c_proj");

    private final String path;

    Projection(String path) {
        this.path = path;
    }

    /** Its name in transformers, such as {@code q_proj}. GPT-2 has two that are called {@code c_proj}. */
    public String label() {
        return path.substring(path.indexOf('.') + 1);
    }

    boolean ofGpt2() {
        return compareTo(C_ATTN) >= 0;
    }

    /** Its full name in a layer, such as {@code model.layers.0.self_attn.q_proj}. */
    String path(int layer) {
        return (ofGpt2() ? "transformer.h." : "model.layers.") + layer + "." + path;
    }

    /** Its name in the library PEFT, with which those of its adapters begin. */
    String adapted(int layer) {
        return "base_model.model." + path(layer);
    }

    /** The shape of its weights in the model's files. GPT-2 stores them transposed. */
    long[] stored(DecoderConfig sizes) {
        return ofGpt2() ? new long[] {inputs(sizes), outputs(sizes)} : new long[] {outputs(sizes), inputs(sizes)};
    }

    long inputs(DecoderConfig sizes) {
        return switch (this) {
            case O_PROJ -> Q_PROJ.outputs(sizes);
            case DOWN_PROJ, MLP_C_PROJ -> sizes.hidden();
            default -> sizes.width();
        };
    }

    long outputs(DecoderConfig sizes) {
        return switch (this) {
            case Q_PROJ -> (long) sizes.heads() * sizes.headWidth();
            case K_PROJ, V_PROJ -> (long) sizes.groups() * sizes.headWidth();
            case GATE_PROJ, UP_PROJ, C_FC -> sizes.hidden();
            case O_PROJ, DOWN_PROJ, ATTN_C_PROJ, MLP_C_PROJ -> sizes.width();
            case C_ATTN -> 3L * sizes.width();
        };
    }
}
