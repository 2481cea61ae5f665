package grapevine.charts.figure;

import grapevine.charts.internal.text.Formula;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Escapes the texts of a figure, which are plain, for plotly, which reads HTML tags, TeX and templates in them. */
public final class PlotlyText {
    private static final Set<String> MARKUP = Set.of("hovertemplate", "hoverformat", "tickformat");

    private PlotlyText() {}

    /** A copy of the figure that plotly shows as it was typed. */
    public static ObjectNode escape(ObjectNode figure) {
        ObjectNode copy = figure.deepCopy();
        escapeInPlace(copy);
        if (Typesetter.of(figure).math()) markFormulas(figure, copy);
        copy.withObject("/layout/hoverlabel").put("namelength", -1); // plotly would cut names, even inside an entity
        return copy;
    }

    private static JsonNode escapeInPlace(JsonNode node) {
        if (node instanceof ObjectNode object)
            for (Map.Entry<String, JsonNode> field : object.properties())
                if (!MARKUP.contains(field.getKey())) object.set(field.getKey(), escapeInPlace(field.getValue()));
        if (node instanceof ArrayNode array)
            for (int i = 0; i < array.size(); i++) array.set(i, escapeInPlace(array.path(i)));
        if (!node.isTextual()) return node;
        return JsonNode.of(escape(node.asText()));
    }

    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("$", "&#36;")
                .replace("%{", "&#37;{")
                .replace("\n", "<br>");
    }

    /** Puts the TeX of each formula into a span with a number, under which {@code formulas.js} finds its outline. */
    private static void markFormulas(ObjectNode figure, ObjectNode escaped) {
        Typesetter type = Typesetter.of(figure);
        List<String> formulas = new ArrayList<>();
        Deque<String> marked = new ArrayDeque<>();
        Words.change(figure.deepCopy(), text -> {
            StringBuilder html = new StringBuilder();
            for (String atom : type.atoms(text)) {
                String content = type.content(atom);
                if (type.isFormula(atom) && !formulas.contains(content)) formulas.add(content);
                html.append(
                        type.isFormula(atom)
                                ? "<span style='--formula:" + formulas.indexOf(content) + "'>" + escape(content)
                                        + "</span>"
                                : escape(content));
            }
            marked.add(html.toString());
            return text;
        });
        Words.change(escaped, text -> marked.remove());
        for (String tex : formulas) {
            Formula formula = Formula.of(tex);
            escaped.withArray("/layout/meta/formulas")
                    .addObject()
                    .put("width", Math.round(1000 * formula.width()) / 1000.0)
                    .put("path", formula.svg());
        }
    }
}
