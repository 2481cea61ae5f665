package grapevine.charts;

import grapevine.charts.figure.Html;

/**
 * One output of a notebook in several forms; the front end shows the best one that it can.
 *
 * @param text plain text
 * @param html part of a page, or null
 * @param picture a chart to add as a still image, or null
 */
record Bundle(String text, String html, Chart picture) {

    /** A line. */
    static Bundle line(String line) {
        return new Bundle(line, paragraph(line), null);
    }

    /** A line as plain text only, for notebooks that are kept under version control. */
    static Bundle text(String line) {
        return new Bundle(line, null, null);
    }

    static String paragraph(String line) {
        return "<div style=\"font-family:sans-serif;font-size:13px\">" + Html.escaped(line) + "</div>\n";
    }
}
