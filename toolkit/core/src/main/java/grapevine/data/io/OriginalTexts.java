package grapevine.data.io;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** The texts from which features were computed, for as long as these exist, so that a card can show them without loading. */
public final class OriginalTexts {

    @SuppressWarnings("ArrayAsKeyOfSetOrMap") // by identity
    private static final Map<float[], List<String>> BY_FEATURES = Collections.synchronizedMap(new WeakHashMap<>());

    private OriginalTexts() {}

    /** Notes the text behind each row of some features. */
    public static void note(float[] features, List<String> texts) {
        BY_FEATURES.put(features, texts);
    }

    /** The text of each row; empty for features of anything else. */
    public static List<String> of(float[] features) {
        return BY_FEATURES.getOrDefault(features, List.of());
    }
}
