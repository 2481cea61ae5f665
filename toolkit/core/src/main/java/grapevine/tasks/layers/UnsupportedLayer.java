package grapevine.tasks.layers;

/** Says why a network cannot be a {@link DirectNetwork}. The engine then computes it. */
public final class UnsupportedLayer extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean named;

    /** Takes the rest of a sentence about a layer, such as {@code has groups}. */
    public UnsupportedLayer(String predicate) {
        this(predicate, false);
    }

    private UnsupportedLayer(String message, boolean named) {
        super(message, null, false, false);
        this.named = named;
    }

    /** For a whole sentence, such as {@code the network is too large}. */
    public static UnsupportedLayer because(String sentence) {
        return new UnsupportedLayer(sentence, true);
    }

    /** Throws one unless the layer is supported. */
    public static void unless(boolean supported, String predicate) {
        if (!supported) throw new UnsupportedLayer(predicate);
    }

    /** The same with this subject for its sentence, unless it has one. */
    public UnsupportedLayer in(String layer) {
        return named ? this : because(layer + " " + getMessage());
    }
}
