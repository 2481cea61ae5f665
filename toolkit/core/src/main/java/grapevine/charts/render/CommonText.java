package grapevine.charts.render;

import grapevine.charts.figure.Css;
import grapevine.charts.figure.Panel;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A text across all panels, as a figure without traces: their title above them, or their subtitles below. */
final class CommonText {
    private static final int MARGIN = 4;

    private CommonText() {}

    /** Joins a text of each figure's layout, with the letters of the figures unless all agree. */
    static String joined(List<ObjectNode> figures, Function<JsonNode, String> text) {
        Map<String, List<String>> letters = new LinkedHashMap<>();
        for (int i = 0; i < figures.size(); i++)
            letters.computeIfAbsent(text.apply(figures.get(i).path("layout")), key -> new ArrayList<>())
                    .add(Grid.letter(i));
        boolean agree = letters.size() == 1;
        return letters.entrySet().stream()
                .filter(entry -> !entry.getKey().isEmpty())
                .map(entry ->
                        (agree ? "" : String.join("", entry.getValue()).replace(")(", ", ") + " ") + entry.getKey())
                .collect(Collectors.joining("; "));
    }

    /** Takes the subtitles from the figures, and joins them. */
    static ObjectNode subtitles(List<ObjectNode> figures, int width) {
        String text = joined(figures, Words::subtitle);
        figures.forEach(figure -> Words.subtitle(figure.withObject("/layout"), ""));
        Typesetter type = Typesetter.of(figures.get(0));
        if (type.width(text, Theme.PIXELS) > width - 2 * MARGIN) text = text.replace("; (", "\n(");
        return of(figures.get(0), text, Theme.PALE_INK, width);
    }

    /** A text in the font of a figure, on a page of this width; its height is 0 if it is empty. */
    static ObjectNode of(ObjectNode like, String text, String color, int width) {
        Typesetter type = Typesetter.of(like);
        String lines = type.wrap(text, Theme.PIXELS, width - 2 * MARGIN);
        ObjectNode figure = new ObjectNode().put("text", lines), layout = figure.putObject("layout");
        layout.put("width", width).put("height", text.isEmpty() ? 0 : (int) type.height(lines, Theme.PIXELS) + MARGIN);
        type.write(figure);
        layout.withObject("/font").put("color", color);
        return figure;
    }

    static boolean is(Panel panel) {
        return panel.figure().has("text");
    }

    /** Whether its formulas fit its width. */
    static boolean fits(JsonNode figure) {
        return Typesetter.of(figure).width(figure.path("text").asText(), Theme.PIXELS)
                <= figure.at("/layout/width").asDouble();
    }

    static void draw(Surface surface, Panel panel) {
        JsonNode figure = panel.figure();
        surface.text(
                Typesetter.of(figure),
                figure.path("text").asText(),
                Theme.PIXELS,
                Css.color(figure.at("/layout/font/color").asText()),
                figure.at("/layout/width").asDouble() / 2,
                panel.top() + MARGIN / 2.0,
                new Surface.Anchor(0.5, 0));
    }
}
