package grapevine.charts.figure;

import grapevine.base.Change;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.core.History;
import grapevine.core.Subject;
import grapevine.core.measures.SeedCount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The notes of a figure on averages that lack seeds, and on other limits of its numbers. They stand in its subtitle, and stay if the user chooses another.
 * A history that has such a note and no rows is left out of the figure, but keeps its colour from being taken.
 */
public final class MissingSeeds {
    private static final String NOTES = "/meta/missingSeeds"; // by the name of the curve

    /** Stands for the name of a curve in a note that concerns the whole figure. */
    public static final String ALL = "";

    private static final String LEFT_OUT = "not shown, ";
    private static final int MOST_PLACES = 3; // that a note lists

    private MissingSeeds() {}

    /** The same measurements with another note. */
    public static History with(History run, String note) {
        return new History(
                run.rows(), Change.of(run.subject(), Subject::missingSeeds).to(note));
    }

    /** Stands for an average that is not drawn, and says why. */
    public static History leftOut(History run, String why) {
        return with(new History(List.of(), run.subject()), LEFT_OUT + why);
    }

    public static boolean isShown(History run) {
        return !run.rows().isEmpty() || run.subject().missingSeeds().isEmpty();
    }

    /** The runs that are drawn, in their order. */
    public static Map<String, History> shown(Map<String, History> runs) {
        Map<String, History> shown = new LinkedHashMap<>(runs);
        shown.values().removeIf(run -> !isShown(run));
        return shown;
    }

    /** The note of a run, and whether a seed's last number is not finite, which leaves the mean without one. */
    private static String text(History run, String metric) {
        String note = run.subject().missingSeeds();
        if (run.rows().isEmpty() || !run.subject().overSeeds()) return note;
        double[] seeds = run.last().counted(metric);
        long lost = Arrays.stream(seeds).filter(seed -> !Double.isFinite(seed)).count();
        if (lost == 0) return note;
        return (note.isEmpty() ? "" : note + ", ") + "no final mean, not finite with "
                + SeedCount.of(lost, seeds.length);
    }

    /** One note for the runs of several settings, which follow this word; empty if they have all their seeds. */
    public static String text(Map<String, History> bySetting, String metric, String word) {
        Map<String, String> notes = new LinkedHashMap<>();
        bySetting.forEach((setting, run) -> notes.put(setting, text(run, metric)));
        return joined(
                " and ",
                grouped(notes).entrySet().stream()
                        .map(same -> same.getKey() + places(same.getValue(), word))
                        .toList());
    }

    /** Several notes as one, which says only once if all are left out. */
    public static String joined(String word, List<String> notes) {
        String text = String.join(word, notes);
        return notes.stream().allMatch(note -> note.startsWith(LEFT_OUT)) ? text.replace(word + LEFT_OUT, word) : text;
    }

    private static String places(List<String> settings, String word) {
        if (settings.size() > MOST_PLACES) return " in " + settings.size() + " settings";
        return settings.equals(List.of("")) ? "" : " " + word + " " + String.join(", ", settings);
    }

    /** The names that have each note. */
    private static Map<String, List<String>> grouped(Map<String, String> notes) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        notes.forEach((name, note) ->
                names.computeIfAbsent(note, key -> new ArrayList<>()).add(name));
        names.remove("");
        return names;
    }

    /** Adds the notes of these runs to the subtitle. */
    public static void note(ObjectNode layout, Map<String, History> runs, String metric) {
        boolean ofAll = runs.values().stream().noneMatch(run -> run.subject().overSeeds())
                && runs.values().stream()
                                .map(run -> text(run, metric))
                                .distinct()
                                .count()
                        == 1;
        runs.forEach((name, run) -> note(layout, ofAll ? ALL : name, text(run, metric)));
    }

    /** Adds a note to the subtitle, unless it is empty. */
    public static void note(ObjectNode layout, String name, String note) {
        if (note.isEmpty()) return;
        String rest = withoutNotes(layout);
        layout.withObject(NOTES).put(name, note);
        subtitle(layout, rest);
    }

    /** Gives the curves other names in the notes too. */
    static void rename(ObjectNode layout, UnaryOperator<String> renamed) {
        if (!(layout.at(NOTES) instanceof ObjectNode notes)) return;
        String rest = withoutNotes(layout);
        Map<String, JsonNode> before = new LinkedHashMap<>();
        notes.properties().forEach(note -> before.put(note.getKey(), note.getValue()));
        notes.retain();
        before.forEach((name, note) -> notes.set(renamed.apply(name), note));
        subtitle(layout, rest);
    }

    /** Gives a layout another subtitle, which its notes follow. */
    public static void subtitle(ObjectNode layout, String text) {
        Words.subtitle(layout, text);
        if (!notes(layout).isEmpty()) Words.addToSubtitle(layout, notes(layout));
    }

    private static String withoutNotes(ObjectNode layout) {
        String notes = notes(layout), subtitle = Words.subtitle(layout);
        return notes.isEmpty() ? subtitle : subtitle.replace("; " + notes, "").replace(notes, "");
    }

    private static String notes(ObjectNode layout) {
        Map<String, String> notes = new LinkedHashMap<>();
        layout.at(NOTES)
                .properties()
                .forEach(note -> notes.put(note.getKey(), note.getValue().asText()));
        return grouped(notes).entrySet().stream()
                .map(same -> (same.getValue().equals(List.of(ALL)) ? "" : String.join(", ", same.getValue()) + ": ")
                        + same.getKey())
                .collect(Collectors.joining("; "));
    }
}
