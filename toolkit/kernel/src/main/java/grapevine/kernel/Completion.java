package grapevine.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Proposals for the code at the cursor.
 *
 * @param start where the text to replace begins, in code points
 * @param end where it ends
 * @param proposals the texts to choose from, the most likely first
 */
record Completion(int start, int end, List<Proposal> proposals) {

    /** The metadata key under which front ends look for kinds and signatures. */
    static final String TYPES = "_jupyter_types_experimental";

    /**
     * A proposed text.
     *
     * @param text the text to insert
     * @param kind its kind, as front ends call it: function, class, module, keyword, instance
     * @param signature its parameters and type, or its package; may be empty
     */
    record Proposal(String text, String kind, String signature) {}

    List<String> texts() {
        return proposals.stream().map(Proposal::text).toList();
    }

    /** The kinds and signatures in the form that front ends read. */
    Map<String, Object> metadata() {
        List<Map<String, ?>> types = new ArrayList<>();
        for (Proposal one : proposals)
            types.add(
                    Map.of("start", start, "end", end, "text", one.text, "type", one.kind, "signature", one.signature));
        return Map.of(TYPES, types);
    }
}
