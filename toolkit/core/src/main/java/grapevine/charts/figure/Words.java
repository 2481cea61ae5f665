package grapevine.charts.figure;

import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.CrashedClients;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The texts of a figure: its titles, and the names of its curves. */
public final class Words {

    private static final int LONGEST = 66; // letters that fit above a chart of the usual width

    /** The key under which a figure has the title of its legend, once the entries have their short names. */
    public static final String LEGEND_TITLE = "legendTitle";

    private static final String KEPT = "/meta/kept", LIMITS = "/meta/limits";

    private static final Pattern IN_SETTING =
            Pattern.compile("(?s).*? (?:over|against) .*?, setting \"(.*?)\"(?:: .*)?");

    private Words() {}

    /** A title with everything that all runs share, such as their data and graph, as far as it fits on the line. */
    public static String title(String shown, Collection<History> runs) {
        List<List<String>> all = runs.stream()
                .filter(MissingSeeds::isShown)
                .map(History::subject)
                .map(subject -> Stream.concat(Stream.of(subject.method()), subject.setting().stream())
                        .toList())
                .toList();
        List<String> shared = new ArrayList<>(all.isEmpty() ? List.of() : all.get(0));
        all.forEach(shared::retainAll);
        shared.removeIf(String::isEmpty);
        return fitted(shown, shared);
    }

    private static String fitted(String shown, List<String> shared) {
        StringBuilder title = new StringBuilder(shown);
        for (String part : shared) {
            String more = (title.length() == shown.length() ? ": " : ", ") + part;
            if (title.length() + more.length() <= LONGEST) title.append(more);
        }
        return title.toString();
    }

    /** Rejects a title that is null. */
    public static String text(String title) {
        if (title != null) return title;
        throw new IllegalArgumentException("title(text) needs a text, got null; title(\"\") is none");
    }

    /** Gives a layout or an axis another title in the font of the old one. */
    public static void title(ObjectNode owner, String text) {
        if (owner.path("title").isObject()) owner.withObject("/title").put("text", text);
        else owner.putObject("title").put("text", text);
    }

    /** The line below the title of a layout; empty if there is none. */
    public static String subtitle(JsonNode layout) {
        return layout.at("/meta/subtitle").asText();
    }

    /** Gives a layout a line below its title, such as what its bands span; empty for none. */
    public static void subtitle(ObjectNode layout, String text) {
        ObjectNode meta = layout.withObject("/meta").put("subtitle", text);
        if (text.isEmpty()) meta.remove("subtitle");
        if (meta.isEmpty()) layout.remove("meta");
    }

    /** Changes all texts that may hold formulas: the titles, the subtitle, and the names of curves and of settings. */
    public static void change(ObjectNode figure, UnaryOperator<String> change) {
        ObjectNode layout = figure.withObject("/layout");
        subtitle(layout, change.apply(subtitle(layout)));
        for (JsonNode trace : figure.path("data")) change(trace, "name", change);
        for (JsonNode note : layout.path("annotations")) change(note, "text", change);
        change(layout, "title", change);
        change(layout.path("meta"), LEGEND_TITLE, change);
        change(layout.at("/legend/title"), "text", change);
        change(layout.path("title"), "text", change);
        for (Map.Entry<String, JsonNode> part : layout.properties()) {
            if (!part.getKey().matches("[xy]axis\\d*")) continue;
            change(part.getValue(), "title", change);
            change(part.getValue().path("title"), "text", change);
            if (part.getValue().path("ticktext") instanceof ArrayNode names)
                for (int i = 0; i < names.size(); i++)
                    names.set(i, change.apply(names.path(i).asText()));
        }
    }

    /** Rejects a figure with a formula that cannot be set, also in a text that is not shown. */
    public static void requireFormulas(ObjectNode figure) {
        Typesetter type = Typesetter.of(figure);
        if (!type.math()) return;
        change(figure, text -> {
            type.widestFormula(text, 1);
            return text;
        });
        for (JsonNode axis : figure.path("layout")) AxisNames.typed(axis).forEach(name -> type.widestFormula(name, 1));
    }

    private static void change(JsonNode owner, String key, UnaryOperator<String> change) {
        if (owner.path(key).isTextual())
            ((ObjectNode) owner).put(key, change.apply(owner.path(key).asText()));
    }

    /** Adds to the subtitle that crashed clients are left out, if any are; with their number for a single run. */
    public static void noteCrashes(ObjectNode layout, Collection<History> runs) {
        List<CrashedClients> crashes = runs.stream()
                .flatMap(run -> run.rows().stream())
                .map(Measurement::crashed)
                .filter(Objects::nonNull)
                .toList();
        if (crashes.isEmpty()) return;
        History first = runs.iterator().next();
        boolean single =
                runs.size() == 1 && !first.subject().overSeeds() && first.last().crashed() != null;
        String note = single
                ? first.last().crashed().toString()
                : crashes.stream().anyMatch(CrashedClients::traced)
                        ? "clients count from joining to leaving"
                        : "crashed clients not counted"
                                + (crashes.stream().anyMatch(CrashedClients::noSurvivors) ? " while any survive" : "");
        addLimit(layout, note);
    }

    /** Adds to the subtitle on which samples these metrics were measured; by run, if the runs differ in that. */
    public static void noteTestSamples(ObjectNode layout, Map<String, History> runs, String... metrics) {

        Map<String, List<String>> names = new LinkedHashMap<>();
        MissingSeeds.shown(runs).forEach((name, run) -> names.computeIfAbsent(
                        Stream.of(metrics)
                                .map(metric -> TestSample.words(run.last(), metric))
                                .max(Comparator.comparingInt(String::length))
                                .orElseThrow(),
                        words -> new ArrayList<>())
                .add(name));
        names.forEach((words, some) -> {
            if (words.isEmpty()) return;
            if (names.size() == 1) addToSubtitle(layout, words);
            else addLimit(layout, words + " for " + String.join(", ", some));
        });
    }

    /** Adds a remark to the line below the title. */
    public static void addToSubtitle(ObjectNode layout, String note) {
        subtitle(layout, subtitle(layout).isEmpty() ? note : subtitle(layout) + "; " + note);
    }

    /** Adds a remark that limits the result, and therefore stays in the picture at a paper's size. */
    public static void addLimit(ObjectNode layout, String note) {
        addToSubtitle(layout, note);
        layout.withArray(LIMITS).add(note);
    }

    /** Declares that the title or the subtitle stays in the picture at a paper's size, as those of the user do. */
    public static void keep(ObjectNode layout, String part) {
        layout.withObject(KEPT).put(part, true);
    }

    private static boolean isKept(JsonNode layout, String part) {
        return layout.at(KEPT).has(part);
    }

    /** Removes the texts that a paper has in the caption. Of a panel's title, what the axes do not say is left. */
    public static void leaveToCaption(ObjectNode figure, boolean panel) {
        ObjectNode layout = figure.withObject("/layout");
        layout.withObject("/meta").put("paper", true);
        String title = panelTitle(figure), start = title.split(": ", 2)[0];
        if (!isKept(layout, "title")) {
            boolean whole =
                    !title.equals(title(layout)) || !layout.at("/xaxis/visible").asBoolean(true);
            title(layout, !panel ? "" : whole ? title : start.matches("(?s).* (over|against|by) .*") ? "" : start);
            keep(layout, "title");
        }
        if (isKept(layout, "subtitle")) return;
        List<String> limits = new ArrayList<>();
        layout.at(LIMITS).forEach(limit -> limits.add(limit.asText()));
        MissingSeeds.subtitle(layout, String.join("; ", limits));
    }

    /** Whether a figure has a paper's size. */
    public static boolean isForPaper(JsonNode figure) {
        return figure.at("/layout/meta").has("paper");
    }

    /** Gives the legend of some figures its title and its short names, if all of them declare the same title. */
    public static void shortenLegend(List<ObjectNode> figures) {
        List<JsonNode> declared =
                figures.stream().map(figure -> figure.at("/layout/meta/legend")).toList();
        if (declared.stream().map(legend -> legend.path("title")).distinct().count() > 1) return;
        for (int i = 0; i < figures.size(); i++)
            for (JsonNode curve : curves(figures.get(i))) {
                JsonNode name =
                        declared.get(i).path("names").path(curve.path("name").asText());
                if (!name.isTextual()) continue;
                for (JsonNode band : figures.get(i).path("data"))
                    if (band.path("legendgroup")
                            .asText()
                            .equals(curve.path("name").asText())) ((ObjectNode) band).set("legendgroup", name);
                ((ObjectNode) curve).set("name", name);
                figures.get(i)
                        .withObject("/layout/meta")
                        .set(LEGEND_TITLE, declared.get(i).get("title"));
            }
    }

    /**
     * Declares that the entries of the legend are values of one column, which a compact legend names only once. The
     * traces keep their long names.
     *
     * @param shortNames such as "0.01" for "share sent = 0.01"
     */
    public static void legendTitle(ObjectNode figure, String title, Map<String, String> shortNames) {
        ObjectNode legend =
                figure.withObject("/layout/meta").putObject("legend").put("title", title);
        shortNames.forEach(legend.putObject("names")::put);
    }

    /** A default title that also names the setting of a sweep, and then as much of the rest as fits on the line. */
    public static String inSetting(String title, String setting) {
        if (setting.isEmpty()) return title;
        String[] parts = title.split(": ", 2);
        List<String> shared = parts.length < 2 ? List.of() : List.of(parts[1].split(", (?![^(]*\\))"));
        return fitted(parts[0] + ", setting \"" + setting + "\"", shared);
    }

    /**
     * The title of a figure as one of several panels. A default title, such as "accuracy over rounds: digits, ring(8)",
     * only repeats the axes, so no more than its setting is left.
     */
    public static String panelTitle(JsonNode figure) {
        String title = title(figure.path("layout")), start = title.split(": ", 2)[0];
        if (isKept(figure.path("layout"), "title")) return title;
        Matcher setting = IN_SETTING.matcher(title);
        if (setting.matches()) return setting.group(1);
        return Quantity.AXES.stream().anyMatch(axis -> start.endsWith(" over " + Quantity.over(axis))) ? "" : title;
    }

    /** The traces that a legend names. */
    public static List<JsonNode> curves(JsonNode figure) {
        return figure.path("data").stream()
                .filter(trace -> trace.path("showlegend").asBoolean(true)
                        && !trace.path("type").asText().equals("heatmap"))
                .toList();
    }

    /** The title of a layout, an axis or a colour bar. */
    public static String title(JsonNode owner) {
        JsonNode title = owner.path("title");
        return title.isObject() ? title.path("text").asText() : title.asText();
    }
}
