package grapevine.internal.saving;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import grapevine.internal.settings.Setup;
import grapevine.internal.stored.EarlierRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Lets stored experiments keep each {@link EarlierRule} that held when they were written. A file lists the corrections
 * that concern its experiment, so one that it does not list came later.
 */
public final class EarlierRules {
    private static final String CORRECTED = "corrected", LEGACY = "legacy";

    private EarlierRules() {}

    /**
     * Whether the rule may change a number of this experiment. This loads nothing, and errs towards yes. Once a
     * correction is released, its answer must stay the same.
     */
    private static boolean concerns(EarlierRule rule, Setup setup) {
        return switch (rule) {
            case HALF_BYTES_AT_SERVER -> false;
        };
    }

    private static List<String> concerning(Setup setup) {
        return Arrays.stream(EarlierRule.values())
                .filter(rule -> concerns(rule, setup))
                .map(EarlierRule::storedName)
                .toList();
    }

    /** Lists the corrections in an experiment that is being written. */
    static void mark(Setup setup, JsonObject written) {
        List<String> names = concerning(setup);
        if (!names.isEmpty()) written.add(CORRECTED, SettingsJson.element(names));
    }

    /** The setup with the rules of a stored experiment, to whose settings this adds those that came with its age. */
    public static Setup withRulesOf(JsonObject stored, Setup setup) {
        JsonObject chosen = stored.getAsJsonObject("chosen");
        List<String> kept = new ArrayList<>(concerning(setup));
        kept.removeAll(names(stored.get(CORRECTED)));
        kept.addAll(names(chosen.get(LEGACY)));
        if (kept.isEmpty()) return setup;
        chosen.add(LEGACY, SettingsJson.element(setup.with(LEGACY, kept).legacy()));
        kept.addAll(setup.legacy());
        return setup.with(LEGACY, kept);
    }

    private static List<String> names(JsonElement json) {
        return json instanceof JsonArray list
                ? list.asList().stream().map(JsonElement::getAsString).toList()
                : List.of();
    }
}
