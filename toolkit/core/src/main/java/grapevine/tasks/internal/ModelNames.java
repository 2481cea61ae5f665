package grapevine.tasks.internal;

import java.util.List;

/** The models that have a name. {@code Models} accepts these and no others, and errors and Tab list them. */
public final class ModelNames {
    /** Each as it can be typed, with a size if it needs one. */
    public static final List<String> ALL = List.of(
            "softmax",
            "linear",
            "mlp(64)",
            "convNet",
            "leNet",
            "fedAvgCnn",
            "dropoutCnn",
            "groupNormCnn",
            "patchResNet",
            "resNet8",
            "resNet20",
            "resNet20BatchNorm",
            "resNet18",
            "resNet50",
            "uNet",
            "vae",
            "convVae");

    private ModelNames() {}

    /** The same with {@code mlp} for {@code mlp(64)}. */
    public static List<String> withoutSizes() {
        return ALL.stream().map(name -> name.replaceFirst("\\(.*", "")).toList();
    }
}
