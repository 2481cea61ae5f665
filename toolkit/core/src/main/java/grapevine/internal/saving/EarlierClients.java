package grapevine.internal.saving;

import com.google.gson.JsonObject;
import grapevine.graph.internal.DrawsOnline;
import grapevine.internal.settings.ClientNames;
import grapevine.internal.settings.Setup;

/**
 * Lets experiments that were stored up to 0.6.0 keep their clients: a server drew offline ones too, and the data's sites
 * were joined by position. Later ones have a mark.
 */
public final class EarlierClients {
    private static final String MARK = "clientRulesDeclared", LEGACY = "legacy";

    private EarlierClients() {}

    private static boolean drawsDiffer(Setup setup) {
        return setup.changing() instanceof DrawsOnline
                && (setup.availability().trace() != null
                        || !setup.availability().crash().isEmpty());
    }

    private static boolean concerns(Setup setup) {
        return !setup.centralized() && (drawsDiffer(setup) || ClientNames.matter(setup));
    }

    /** Marks an experiment that is being written, if the two rules may differ for it. */
    static void mark(Setup setup, JsonObject written) {
        if (concerns(setup)) written.addProperty(MARK, true);
    }

    /** The setup with the rule of a stored experiment, to which this adds {@code legacy(true)} if it needs that. */
    public static Setup withRuleOf(JsonObject stored, Setup setup) {
        JsonObject availability = stored.getAsJsonObject("chosen").getAsJsonObject("availability");
        if (!stored.has(MARK) && concerns(setup) && (drawsDiffer(setup) || joinsDiffer(setup)))
            availability.addProperty(LEGACY, true);
        return availability.has(LEGACY) ? legacy(setup) : setup;
    }

    private static boolean joinsDiffer(Setup setup) {
        try {
            return !legacy(setup.matched()).equals(legacy(setup).matched());
        } catch (IllegalArgumentException refusedToday) {
            return true;
        }
    }

    private static Setup legacy(Setup setup) {
        return setup.with("availability", setup.availability().legacy(true));
    }
}
