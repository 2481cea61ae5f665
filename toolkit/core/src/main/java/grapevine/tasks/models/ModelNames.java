package grapevine.tasks.models;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
            "convVae",
            "transformer");

    /** A name as its first group, and any sizes as its second. */
    public static final Pattern PATTERN = Pattern.compile(
            "(" + String.join("|", withoutSizes()) + ")(?:\\((\\d{1,6}(?: *, *\\d{1,6})*)\\))?",
            Pattern.CASE_INSENSITIVE);

    private ModelNames() {}

    /** The sizes in a name that has matched {@link #PATTERN}. */
    public static int[] sizes(Matcher name) {
        return name.group(2) == null
                ? new int[0]
                : Arrays.stream(name.group(2).split(",", -1))
                        .mapToInt(part -> Integer.parseInt(part.trim()))
                        .toArray();
    }

    /** The sizes in a name, if it names this kind of model. */
    public static Optional<int[]> sizes(String kind, String name) {
        return Optional.of(PATTERN.matcher(name.trim()))
                .filter(parts -> parts.matches() && parts.group(1).equalsIgnoreCase(kind))
                .map(ModelNames::sizes);
    }

    /** The same with {@code mlp} for {@code mlp(64)}. */
    public static List<String> withoutSizes() {
        return ALL.stream().map(name -> name.replaceFirst("\\(.*", "")).toList();
    }
}
