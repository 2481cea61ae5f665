package grapevine.charts.render;

import grapevine.charts.figure.Panel;
import grapevine.charts.figure.StrictJson;
import grapevine.charts.figure.Theme;
import grapevine.charts.figure.Words;
import grapevine.charts.internal.text.Typesetter;
import grapevine.charts.json.ArrayNode;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.awt.geom.Rectangle2D;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Several panels as one figure for plotly. Each keeps its place, and has its own axes. */
public final class GridPage {

    private static final int SCALE = 62; // pixels that a scale of colours takes at the right of its plot
    private static final int SECOND = 1000; // plus the number of a panel: the number of its second axis

    private final ObjectNode figure;
    private final ObjectNode layout;
    private final double width;
    private final double height;
    private final Set<String> named = new HashSet<>();

    private GridPage(ObjectNode figure, int width, int height) {
        this.figure = figure;
        this.layout = figure.withObject("/layout");
        this.width = width;
        this.height = height;
    }

    public static ObjectNode of(List<Panel> panels, int width, int height) {
        ObjectNode figure = (ObjectNode) panels.get(0).figure().deepCopy();
        figure.putArray("data");
        GridPage page = new GridPage(figure, width, height);
        page.layout.remove(List.of("title", "annotations", "legend", "meta", "yaxis2"));
        Typesetter.of(panels.get(0).figure()).write(figure);
        page.layout.put("width", width).put("height", height).put("showlegend", false);
        Frame.NONE.write(page.layout);
        for (int i = 0; i < panels.size(); i++) {
            Panel panel = panels.get(i);
            if (CommonText.is(panel)) page.text(panel);
            else if (CommonLegend.is(panel)) page.legend(panel);
            else page.add(panel, i);
        }
        return figure;
    }

    private void text(Panel panel) {
        ObjectNode note = Labels.annotate(layout, panel.figure().path("text").asText());
        note.put("x", 0.5).put("xanchor", "center").put("align", "center");
        note.put("y", 1 - panel.top() / height).put("yanchor", "top");
        note.withObject("/font").set("color", panel.figure().at("/layout/font/color"));
    }

    /** Puts the legend where the still image has it, with the same line breaks. */
    private void legend(Panel panel) {
        LegendBox box = CommonLegend.box(panel.figure());
        ObjectNode legend = (ObjectNode) panel.figure().at("/layout/legend").deepCopy();
        layout.put("showlegend", true).set("legend", legend.put("tracegroupgap", 0));
        box.writeTitle(layout);
        boolean below = box.place() == LegendBox.Place.BELOW,
                right =
                        box.place() == LegendBox.Place.RIGHT
                                || legend.path("xanchor").asText().equals("right"),
                low = below || legend.path("yanchor").asText().equals("bottom");
        legend.put("xanchor", below ? "center" : right ? "right" : "left");
        legend.put("x", below ? 0.5 : (panel.left() + (right ? box.width() : 0)) / width);
        legend.put("yanchor", low ? "bottom" : "top");
        legend.put("y", Math.max(0, 1 - (panel.top() + (low ? box.height() + 3 : 0)) / height));
        if (box.place() != LegendBox.Place.INSIDE) legend.put("bgcolor", Theme.NO_COLOR);
        ObjectNode breaks = layout.withObject("/meta/" + Labels.BREAKS);
        List<JsonNode> curves = Words.curves(panel.figure());
        for (int i = 0; i < curves.size(); i++)
            breaks.put(curves.get(i).path("name").asText(), box.names().get(i));
        for (JsonNode curve : Words.curves(figure))
            if (!breaks.has(curve.path("name").asText())) ((ObjectNode) curve).put("showlegend", false);
    }

    private void add(Panel panel, int index) {
        String number = index == 0 ? "" : Integer.toString(index + 1), second = Integer.toString(SECOND + index);
        ObjectNode part = Labels.withRoomForNotes(panel.figure()).deepCopy();
        PageLayout page = PageLayout.of(part);
        Rectangle2D plot = page.plot();
        page.around().writeLabels(part);
        Labels.axes(part, (int) plot.getWidth(), (int) plot.getHeight());
        JsonNode own = part.path("layout");
        boolean cramped = StillScale.of(part).isPresent() && Frame.of(part).right() < SCALE;
        double left = (panel.left() + plot.getMinX()) / width,
                right = (panel.left() + plot.getMaxX() - (cramped ? SCALE : 0)) / width,
                top = 1 - (panel.top() + plot.getMinY()) / height,
                bottom = 1 - (panel.top() + plot.getMaxY()) / height;
        Labels.titleAsNote(
                layout, part.withObject("/layout/xaxis"), page.around().axis("x"), (left + right) / 2, bottom);
        page.around().axis("x").writeBreak(layout, number, bottom);
        page.around().axis("y").writeBreak(layout, number, left);
        axis(own.path("xaxis"), "x", number, left, right);
        axis(own.path("yaxis"), "y", number, bottom, top);
        if (own.has("yaxis2")) {
            axis(own.path("yaxis2"), "y", second, bottom, top);
            layout.withObject("/yaxis" + second).put("anchor", "x" + number).put("overlaying", "y" + number);
        }
        if (own.has("hovermode")) layout.set("hovermode", own.get("hovermode"));
        for (JsonNode trace :
                Shapes.withPlacedBars((ObjectNode) panel.figure().deepCopy()).path("data")) {
            ObjectNode copy = (ObjectNode) trace;
            if (copy.has("offset")) layout.put("barmode", "overlay");
            copy.put("xaxis", "x" + number);
            copy.put("yaxis", "y" + (trace.path("yaxis").asText().equals("y2") ? second : number));
            legend(copy);
            for (JsonNode owner : new JsonNode[] {copy, copy.path("marker")})
                if (owner.has("colorbar")) bar(owner.withObject("/colorbar"), right, (top + bottom) / 2, top - bottom);
            if (!cramped) Labels.turnScales(copy);
            figure.withArray("/data").add(copy);
        }
        ArrayNode notes = layout.withArray("/annotations");
        for (JsonNode note : own.path("annotations"))
            notes.add(((ObjectNode) note.deepCopy()).put("xref", "x" + number).put("yref", "y" + number));
        ObjectNode title = notes.addObject().put("text", page.around().title());
        title.put("x", left)
                .put("y", top)
                .setAll(
                        StrictJson.read(
                                "{showarrow: false, align: 'left', xref: 'paper', yref: 'paper', xanchor: 'left', yanchor: 'bottom'}"));
    }

    private void axis(JsonNode own, String letter, String number, double low, double high) {
        ObjectNode axis = (ObjectNode) own.deepCopy();
        axis.put("automargin", false).put("anchor", (letter.equals("x") ? "y" : "x") + number);
        axis.putArray("domain").add(low).add(high);
        if (axis.has("scaleanchor")) axis.put("scaleanchor", axis.path("anchor").asText());
        if (axis.has("title") && (letter.equals("x") || Sized.is(figure))) {
            Words.title(axis, Words.title(axis));
            axis.withObject("/title").put("standoff", 4);
        }
        layout.set(letter + "axis" + number, axis);
    }

    /** Names a curve once, and lets a click on its name hide it in all panels. */
    private void legend(ObjectNode trace) {
        boolean curve = trace.path("showlegend").asBoolean(true);
        String name = trace.path("name").asText();
        if (curve) trace.put("showlegend", named.add(name)).put("legendgroup", name);
    }

    private static void bar(ObjectNode bar, double right, double middle, double length) {
        bar.put("x", right).put("xanchor", "left").put("y", middle).put("len", length);
    }
}
