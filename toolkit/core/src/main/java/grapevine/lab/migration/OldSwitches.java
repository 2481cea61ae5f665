package grapevine.lab.migration;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import grapevine.base.Notice;
import grapevine.data.Source;
import grapevine.lab.formats.Corrections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Removes the settings by which releases up to 0.8.0 chose an earlier rule or reader. A file then lists those of its
 * rules, and its results count as those of an earlier revision. {@link OldData} finds the reader again.
 */
final class OldSwitches {
    private static final String REMOVED = "removedSwitches";
    private static final int BEFORE_0_8 = 5; // a revision

    /** By the name of their record. */
    private static final Map<String, List<String>> SWITCHES = Map.of(
            "Setup", List.of("legacy"),
            "Channel", List.of("legacy", "legacyUploads"),
            "Availability", List.of("legacy"),
            "FedProx", List.of("legacy"),
            "Csv", List.of("legacy", "totalsByName"),
            "CsvTexts", List.of("legacy"),
            "Exported", List.of("legacy"));

    /** Sources that chose the reader of the source in this component. */
    private static final Map<String, String> WRAPPERS =
            Map.of("EarlierSplit", "source", "UngroupedSplit", "source", "EarlierTable", "table");

    private final JsonArray removed = new JsonArray();
    private final boolean withForks; // whether the rules before a fork count too
    private boolean any;

    private OldSwitches(boolean withForks) {
        this.withForks = withForks;
    }

    /** Whether an upgraded file had this switch, such as {@code Channel.legacy} or {@code noOverlap}. */
    static boolean had(JsonObject file, String name) {
        return file.get(REMOVED) instanceof JsonArray names && names.contains(new JsonPrimitive(name));
    }

    /** Upgrades all settings within a file. */
    static void remove(JsonObject file) {
        new OldSwitches(true).removeAll(file);
    }

    /** Upgrades the settings of a run, whose state has one more switch among these numbers. */
    static void removeFromRun(JsonObject run, Map<String, JsonElement> numbers) {
        OldSwitches switches = new OldSwitches(false);
        if (numbers.get("network.") instanceof JsonObject network
                && new JsonPrimitive(false).equals(network.get("withoutTrials"))) switches.note("trials", true);
        switches.removeAll(run);
        if (had(run, "Channel.legacy") && numbers.get("network.") instanceof JsonObject network)
            network.add("pattern", new JsonArray()); // it describes the same messages without their kinds
    }

    /** Upgrades a record of a job; the result stands for it if it was a wrapper. */
    static Optional<Object> remove(Class<?> type, Map<String, Object> components) {
        if (!type.getName().startsWith("grapevine.")) return Optional.empty();
        boolean chosen = components.keySet().removeAll(SWITCHES.getOrDefault(type.getSimpleName(), List.of()));
        if (chosen && !Source.class.isAssignableFrom(type))
            Notice.TODAYS_RULES.print(
                    "The job or plan asks for a rule that has been corrected, and runs under today's rules.");
        return Optional.ofNullable(WRAPPERS.get(type.getSimpleName())).map(components::get);
    }

    private void removeAll(JsonObject file) {
        upgraded(file, true);
        file.add(REMOVED, removed);
        if (!any) return;
        file.addProperty(Corrections.WRITER, Migrations.writer(file));
        file.addProperty("revision", Math.min(CorrectedRule.revisionOfSwitches(file), BEFORE_0_8));
    }

    /** @param last whether these settings hold after the last fork */
    private JsonElement upgraded(JsonElement json, boolean last) {
        if (json instanceof JsonArray list) list.asList().replaceAll(part -> upgraded(part, last));
        if (!(json instanceof JsonObject parts)) return json;
        parts.asMap().replaceAll((name, part) -> upgraded(part, last && !name.equals("forks")));
        if (!(parts.get("record") instanceof JsonPrimitive record) || parts.has("typed")) return json;
        String type = record.getAsString();
        for (String name : SWITCHES.getOrDefault(type, List.of())) {
            JsonElement value = parts.remove(name);
            if (value instanceof JsonArray rules) rules.forEach(rule -> note(rule.getAsString(), last));
            else if (value != null) note(type + "." + name, last);
        }
        if (!WRAPPERS.containsKey(type)) return json;
        note(type, last);
        return parts.get(WRAPPERS.get(type));
    }

    private void note(String name, boolean last) {
        any = true;
        if (last || withForks) removed.add(name);
    }
}
