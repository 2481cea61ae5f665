package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.figure.LabelsChart;
import grapevine.charts.internal.text.Formula;
import grapevine.charts.json.JsonNode;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import grapevine.fixtures.SampleHistories;
import java.awt.geom.Rectangle2D;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class FormulaTest {
    private static final Style MATH = Style.SANS.math(true);
    private static final Chart CHART = Curves.of(SampleHistories.two(), "accuracy", "rounds");

    @Test
    void aFormulaIsAsWideAsInTex() {
        // \setbox0\hbox{$...$}\the\wd0 in plain TeX, whose font has 10 points
        assertEquals(0.643, Formula.of("\\alpha").width(), 0.01);
        assertEquals(2.477, Formula.of("\\alpha = 1").width(), 0.03);
    }

    @Test
    void aFormulaIsDrawnBetweenItsWordsAsVectors(@TempDir Path folder) throws Exception {
        Chart chart =
                CHART.subtitle("").title("before$\\rule{2em}{0.5em}$after").style(MATH);
        PrintedChart printed = PrintedChart.of(chart);
        double from = printed.box("before").getMaxX(), to = printed.box("after").getMinX();
        assertEquals(2 * 17, to - from, 0.5);
        for (double x : new double[] {from + 2, to - 2})
            assertEquals(0xFF000000, printed.image().getRGB((int) (2 * x), (int) (2 * printed.y("after"))));
        String svg = Files.readString(chart.save(folder.resolve("a.svg")));
        assertFalse(svg.contains("<image") || svg.contains("\\rule"));
    }

    @Test
    void titlesAxesAndLegendsHaveTheSameOutlinesInTheLiveChart() throws Exception {
        Chart chart = CHART.style(MATH).title("$a<b$").names("$x$", "\\$5").y(y -> y.title("at $x$"));
        for (Chart shown : List.of(chart, Chart.row(chart, chart))) {
            JsonNode live = ChartJson.parse(shown.json());
            assertEquals(
                    "<span style='--formula:0'>x</span>",
                    live.at("/data/1/name").asText());
            assertEquals("&#36;5", live.at("/data/3/name").asText());
            assertEquals(
                    "at <span style='--formula:0'>x</span>",
                    live.at("/layout/yaxis/title/text").asText());
            assertTrue(shown.json().contains("<span style='--formula:1'>a&lt;b</span>"));
            assertEquals(
                    Formula.of("x").svg(),
                    live.at("/layout/meta/formulas/0/path").asText());
            assertEquals(1, PrintedChart.of(shown).count("$5"));
        }
    }

    @Test
    void dollarSignsStayTextUnlessAskedAndAlwaysInData() {
        String price = "$5 to $9";
        assertEquals(1, PrintedChart.of(CHART.title(price).style(Style.SERIF)).count(price));
        Chart classes =
                Chart.of(LabelsChart.of(new int[][] {{1}}, List.of(price))).style(MATH);
        assertEquals(1, PrintedChart.of(classes).count(price));
        assertFalse(classes.json().contains("--formula"));
        Chart mixed = Chart.row(CHART.title("$x$").style(MATH), CHART.title(price));
        assertEquals(1, PrintedChart.of(mixed).count("(b) " + price));
    }

    @Test
    void aHighFormulaGetsAHigherLine() {
        PrintedChart printed = PrintedChart.of(
                CHART.names("a $\\rule{1em}{1.4em}$", "b $\\rule{1em}{1.4em}$").style(MATH));
        assertTrue(printed.y("b ") - printed.y("a ") > 1.4 * 12 + 3);
    }

    @Test
    void aLineNeverBreaksInsideAFormula() {
        String sum = "$a + b + c + d + e + f$";
        PrintedChart printed = PrintedChart.of(
                CHART.title(("with " + sum + " ").repeat(3) + "end").style(MATH).size(Size.ONE_COLUMN));
        assertTrue(printed.lines().stream().noneMatch(line -> line.text().matches(".*[$+].*")));
        Rectangle2D first = printed.box("with ");
        assertTrue(printed.y(" end") > first.getMaxY());
    }

    @Test
    void aBadFormulaIsRefusedByTheCallThatMakesItOne() {
        Chart math = CHART.style(MATH);
        String unknown =
                "a formula needs to be TeX, got $\\alhpa$; Unknown symbol or command or predefined TeXFormula: 'alhpa'";
        refused(unknown, () -> math.title("$\\alhpa$"));
        refused(unknown, () -> math.names("a", "$\\alhpa$"));
        refused(unknown, () -> math.x(x -> x.title("$\\alhpa$")));
        refused(unknown, () -> Chart.row(math, math).title("$\\alhpa$"));
        refused(unknown, () -> CHART.subtitle("$\\alhpa$").style(MATH));
        refused("a formula needs to be TeX, got $x^{2$; its braces do not match", () -> math.title("$x^{2$"));
        refused(
                "a formula needs to be plain TeX, got $α$; write α as a command, such as \\alpha, or outside the dollar signs",
                () -> math.title("$α$"));
        refused(
                "a formula needs to be plain TeX, got $\\includegraphics{a.png}$; charts do not allow \\includegraphics",
                () -> math.title("$\\includegraphics{a.png}$"));
        refused(
                "a formula needs to fit into a line, got $\\rule{1em}{3em}$; fractions and roots do, matrices and \\limits do not",
                () -> math.title("$\\rule{1em}{3em}$"));
        for (String tex : List.of("\\left(", "a & b", "\\begin{nothing}"))
            assertTrue(assertThrows(IllegalArgumentException.class, () -> math.title("$" + tex + "$"), tex)
                    .getMessage()
                    .startsWith("a formula needs to be TeX, got $" + tex + "$; "));
    }

    @Test
    void whatStopsTexIsRefusedAndWhatItReadsIsNot() {
        Map.of(
                        "k=10%, d=5", "% begins a comment in TeX, so write \\%",
                        "\\frac{1}", "\\frac lacks an argument",
                        "{\\sqrt[3]} x", "\\sqrt lacks an argument",
                        "x^", "^ lacks an argument",
                        "x_a_b", "a symbol has two of _, so group them, as in x_{a_b}",
                        "x^\\mathrm{a}_i^2", "a symbol has two of ^, so group them, as in x^{a^b}")
                .forEach((tex, reason) ->
                        refused("a formula needs to be TeX, got $" + tex + "$; " + reason, () -> Formula.of(tex)));
        for (String tex : List.of(
                "10\\%",
                "\\tfrac12",
                "x_{a_b}^2 y_i^2",
                "{x_a}_b",
                "\\sqrt[3]{x}",
                "\\sum\\nolimits_{i=1}^n x_i",
                "x'^2",
                "\\left\\{x\\right\\}^2",
                "\\left[0, 1\\right)",
                "\\big\\|\\bar x_t\\big\\|_2^2",
                "\\operatorname{Dir}(\\alpha)",
                "\\mathbb{E}[x]",
                "\\text{top-}k",
                "{\\rm a}_i",
                "{a \\over b}",
                "\\hat\\theta_i",
                "a\\,b\\quad c",
                "a \\not= b",
                "\\log_2 n",
                "\\arg\\min_x",
                "\\displaystyle x",
                "a \\bmod b",
                "x \\xrightarrow{p} y",
                "1, \\dots",
                "^\\circ",
                "x\\_1\\_2")) assertTrue(Formula.of(tex).width() > 0, tex);
    }

    @Test
    void limitsInOneFormulaChangeNoLaterOne() {
        for (String operator : List.of("\\prod", "\\max")) {
            double width = Formula.of(operator + "_i x").width();
            assertThrows(IllegalArgumentException.class, () -> Formula.of(operator + "\\limits_i \\rule{1em}{3em}"));
            assertEquals(width, Formula.of(operator + "_{i} x").width(), 1e-6, operator);
        }
    }

    @Test
    void theFontsUnderThePlainGplAreNotShipped() {
        String pom = "/META-INF/maven/org.scilab.forge/jlatexmath%s/pom.xml";
        assertNotNull(Formula.class.getResource(pom.replace("%s", "")));
        for (String fonts : List.of("-font-greek", "-font-cyrillic"))
            assertNull(Formula.class.getResource(pom.replace("%s", fonts)));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
