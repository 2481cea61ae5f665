package grapevine.charts;

import grapevine.charts.figure.Html;
import grapevine.charts.internal.BundledFiles;
import grapevine.charts.json.JsonNode;
import grapevine.charts.json.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;

/**
 * A chart as HTML that loads nothing from elsewhere.
 *
 * <p>The still image comes first, so that readers without scripts see the chart. The script replaces it as soon as
 * plotly.js is loaded, which one chart includes for the whole page and its frames.
 */
final class Page {

    private Page() {}

    /** A whole page with one chart. */
    static String whole(Chart chart) {
        return "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"UTF-8\">\n<title>"
                + Html.escaped(chart.title())
                + "</title>\n</head>\n<body style=\"background:white;font-family:sans-serif\">\n" + part(chart, true)
                + "</body>\n</html>\n";
    }

    /**
     * A chart for a page that holds others.
     *
     * @param library whether to include plotly.js, which takes 0.5 MB
     */
    static String part(Chart chart, boolean library) {
        String json = figures(chart)
                .replace("<", "\\u003c")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
        String id =
                UUID.nameUUIDFromBytes(json.getBytes(StandardCharsets.UTF_8)).toString();
        return "<div class=\"grapevine-chart\" data-chart=\"" + id
                + "\" style=\"max-width:100%;overflow-x:auto;padding-top:24px\">"
                + (chart.isDrawn() ? image(chart, chart.base64()) : "<p>" + Html.escaped(chart.toString()) + "</p>")
                + "</div>\n"
                + "<script>" + library(library) + "</script>\n"
                + (json.contains("\"formulas\":[") ? "<script>" + resource("formulas.js") + "</script>\n" : "")
                + "<script>"
                + resource("chart.js").replace("\"CHART\"", "\"" + id + "\"").replace("\"FIGURES\"", json)
                + "</script>\n";
    }

    /** The chart's figure, and those for narrower windows. Their traces leave out the data that it has. */
    private static String figures(Chart chart) {
        JsonNode widest = chart.live(), traces = widest.path("data");
        StringJoiner all = new StringJoiner(",", "[", "]").add(widest.toString());
        for (ChartLayout narrower : chart.narrower()) {
            JsonNode figure = narrower.live();
            for (int k = 0; k < traces.size(); k++)
                if (figure.path("data").path(k) instanceof ObjectNode trace)
                    for (String key : List.of("x", "y", "z", "text", "customdata", "hovertext"))
                        if (trace.path(key).equals(traces.path(k).path(key))) trace.remove(key);
            all.add(figure.toString());
        }
        return all.toString();
    }

    /** The still image as an element of a page. */
    static String image(Chart chart, String base64) {
        return "<img alt=\"" + Html.escaped(chart.toString()) + "\" width=\"" + chart.width() + "\" height=\""
                + chart.height()
                + "\" style=\"max-width:100%;height:auto\" src=\"data:image/png;base64,"
                + base64 + "\">";
    }

    /**
     * plotly.js, compressed to a third, run at most once and announced to the charts that wait for it. It sees neither
     * require.js nor the MathJax that typesets the notebook's formulas: it would change the settings of MathJax 2, and
     * fail on MathJax 3.
     */
    private static String library(boolean included) {
        return resource("library.js").replace("PACKED", included ? Packed.LIBRARY : "");
    }

    /** Made once, when the first chart needs it. */
    private static final class Packed {
        static final String LIBRARY = pack("(function(){var define,exports,module,MathJax;\n"
                + resource("plotly-cartesian.min.js") + "\n}).call(window);");

        private static String pack(String script) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (OutputStream packed = new GZIPOutputStream(bytes)) {
                packed.write(script.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException("Bug: writing to memory failed", e);
            }
            return Base64.getEncoder().encodeToString(bytes.toByteArray());
        }
    }

    /** The text of a file in the jar, from this package or, with a slash, from its root. */
    static String resource(String name) {
        return text(BundledFiles.find(Page.class, name));
    }

    /** The text of a file in any jar. */
    static String text(URL file) {
        try (InputStream in = file.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Bug: " + file + " cannot be read", e);
        }
    }
}
