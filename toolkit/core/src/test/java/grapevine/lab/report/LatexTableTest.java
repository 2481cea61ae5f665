package grapevine.lab.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.Experiment;
import grapevine.Results;
import grapevine.Sweep;
import grapevine.charts.Style;
import grapevine.charts.latex.LatexText;
import grapevine.core.Batch;
import grapevine.core.Layout;
import grapevine.core.Task;
import grapevine.tasks.Agreement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** Tables for papers. */
class LatexTableTest {

    /** Its only score has a fixed value. */
    private record Scored(String metric, double score) implements Task {
        private static final Task ZEROS = Agreement.from(0, 0, 0);

        @Override
        public int clients() {
            return ZEROS.clients();
        }

        @Override
        public Layout layout() {
            return ZEROS.layout();
        }

        @Override
        public NDArray start(NDManager manager, RandomGenerator random) {
            return ZEROS.start(manager, random);
        }

        @Override
        public NDArray gradients(NDArray X, Batch batch) {
            return X.zerosLike();
        }

        @Override
        public Map<String, double[]> evaluate(NDArray X) {
            return Map.of(
                    metric, DoubleStream.generate(() -> score).limit(X.size(0)).toArray());
        }
    }

    private static UnaryOperator<Experiment> scoring(String metric, double score) {
        return e -> e.task(new Scored(metric, score));
    }

    private static Sweep sweep(String metric, double first, double second, double third) {
        return Sweep.of(Experiment.ring(3).consensusOnly())
                .algorithm("a", scoring(metric, first))
                .algorithm("b", scoring(metric, second))
                .algorithm("c", scoring(metric, third));
    }

    /** The cells of the only row. */
    private static String row(Results results, String metric) {
        return results.latex(metric).lines().toList().get(8);
    }

    @Test
    void theBestOfASettingIsBoldWithAllThatLookEqual() {
        Results results = sweep("accuracy", 0.81234, 0.812, 0.5)
                .setting("50 %", e -> e)
                .seeds(0, 1)
                .run(1);
        assertEquals(
                """
                % needs \\usepackage{booktabs,graphicx}
                \\begin{table}
                \\centering
                \\caption{Mean accuracy after 1 round $\\pm$ standard deviation over 2 seeds. Bold: the highest of a row and its ties by paired 95\\,\\% intervals, unless all are tied.}\\smallskip
                \\resizebox{\\ifdim\\width>\\linewidth\\linewidth\\else\\width\\fi}{!}{\\begin{tabular}{lrrr}
                \\toprule
                 & a & b & c \\\\
                \\midrule
                50 \\% & $\\mathbf{0.812 \\pm 0.000}$ & $\\mathbf{0.812 \\pm 0.000}$ & $0.500 \\pm 0.000$ \\\\
                \\bottomrule
                \\end{tabular}}
                \\end{table}""",
                results.latex());
    }

    @Test
    void aFormatWritesEachNumberAndDecidesWhichLookEqual() {
        Results results = sweep("accuracy", 0.814, 0.809, -0.5).seeds(0, 1).run(1);
        String table = results.latex("accuracy", "", x -> Math.round(100 * x) + "%");
        assertEquals(
                "\\textbf{81\\% $\\pm$ 0\\%} & \\textbf{81\\% $\\pm$ 0\\%} & $-$50\\% $\\pm$ 0\\% \\\\",
                table.lines().toList().get(8));
    }

    @Test
    void aWideTableSpansBothColumnsAndANarrowOneNeedsNoShrinking() {
        Sweep narrow = sweep("accuracy", 1, 2, 3).seeds(0);
        assertFalse(narrow.run(0).latex().contains("resizebox"));
        String wide = narrow.algorithm("a long name of an algorithm, with its settings", scoring("accuracy", 4))
                .run(0)
                .latex();
        assertTrue(wide.contains("\\begin{table*}") && wide.endsWith("\\end{tabular}}\n\\end{table*}"), wide);
    }

    @Test
    void aTableTakesALabelAndItsCaptionNamesTheMetricInWords() {
        Results results = sweep("fun", 1, 2, 3).seeds(0).run(0);
        String table = results.latex("consensusDistance", "tab:ring-8");
        assertTrue(table.contains("{Mean consensus distance after") && table.contains(".}\\label{tab:ring-8}"), table);
        assertEquals(
                "latex(metric, label) needs a label of letters, digits and : . _ -, got 5%; latex(metric, \"tab:results\")",
                assertThrows(IllegalArgumentException.class, () -> results.latex("fun", "5%"))
                        .getMessage());
    }

    @Test
    void theLowestLossIsTheBest() {
        Results results = sweep("pointLoss", 2e-8, 3, -1).seeds(0, 1).run(0);
        assertEquals(
                "$(2.000 \\pm 0.000) \\cdot 10^{-8}$ & $3.000 \\pm 0.000$ & $\\mathbf{-1.000 \\pm 0.000}$ \\\\",
                row(results, "pointLoss"));
        assertTrue(results.latex("pointLoss").contains("Bold: the lowest of"));
    }

    @Test
    void whatIsBestOfAMetricOfYourOwnIsAskedOfTheSweep() {
        Sweep sweep = sweep("fun", 1, 2, Double.NaN).seeds(0, 1);
        assertEquals("$1.000 \\pm 0.000$ & $2.000 \\pm 0.000$ & NaN \\\\", row(sweep.run(0), "fun"));
        assertEquals(
                "$1.000 \\pm 0.000$ & $\\mathbf{2.000 \\pm 0.000}$ & NaN \\\\",
                row(sweep.highest("fun").run(0), "fun"));
        assertEquals(
                "$\\mathbf{1.000 \\pm 0.000}$ & $2.000 \\pm 0.000$ & NaN \\\\",
                row(sweep.lowest("fun").run(0), "fun"));
        assertFalse(sweep.run(0).latex("fun").contains("Bold"));
    }

    /** Scores whose differences are known by hand. */
    @SuppressWarnings("ArrayRecordComponent") // nothing compares them
    private record Seeds(double... scores) implements LatexTable.Entry {
        @Override
        public double mean(String metric) {
            return DoubleStream.of(scores).average().orElseThrow();
        }

        @Override
        public double deviation(String metric) {
            return Double.NaN;
        }

        @Override
        public double[] values(String metric) {
            return scores.clone();
        }

        @Override
        public String text(String metric) {
            return "";
        }
    }

    private static String row(Seeds... cells) {
        Map<String, LatexTable.Entry> row = new LinkedHashMap<>();
        for (Seeds cell : cells) row.put("m" + row.size(), cell);
        return new LatexTable("accuracy", null, "", Map.of("", row), null, LatexText::escape)
                .text("1 round", false, cells[0].scores().length, "", "")
                .lines()
                .toList()
                .get(8);
    }

    @Test
    void boldMarksOnlyWhatTheSeedsTellApart() {
        // With three seeds, the interval is the mean gap ± 4.303 s / √3: 0.02 ± 0.075 for noisy, 0.02 ± 0.0025 for
        // behind.
        Seeds best = new Seeds(0.70, 0.80, 0.90), noisy = new Seeds(0.71, 0.78, 0.85);
        Seeds behind = new Seeds(0.681, 0.78, 0.879);
        assertEquals("$0.800$ & $0.780$ \\\\", row(best, noisy));
        assertEquals("$\\mathbf{0.800}$ & $0.780$ \\\\", row(best, behind));
        assertEquals("$\\mathbf{0.800}$ & $\\mathbf{0.780}$ & $0.780$ \\\\", row(best, noisy, behind));
        assertEquals("$0.900$ & $0.100$ \\\\", row(new Seeds(0.9), new Seeds(0.1)));
    }

    @Test
    void aFactorNamesItsColumnWithTheFormulasOfAStyle() {
        String table = sweep("accuracy", 1, 2, 3)
                .vary("$\\alpha$", (e, alpha) -> e.evaluateEvery(alpha), 1, 2)
                .seeds(0)
                .run(0)
                .latex("accuracy", "", Style.SERIF.math(true));
        assertTrue(table.contains("\n$\\alpha$ & a & b & c"), table);
    }

    @Test
    void aMetricThatWasNotMeasuredIsRefused() {
        Results results = sweep("fun", 1, 2, 3).seeds(0).run(0);
        String message = assertThrows(IllegalArgumentException.class, () -> results.latex("joy"))
                .getMessage();
        assertTrue(message.startsWith("a metric needs to be one of ") && message.endsWith(", got joy"), message);
    }

    @Test
    void namesArePrintedAsTheyAre() {
        assertEquals(
                "a\\_b \\% \\& \\$ \\# \\{\\} \\textbackslash{}alpha \\textasciitilde{}\\textasciicircum{}",
                LatexText.escape("a_b % & $ # {} \\alpha ~^"));
        assertEquals("$\\alpha$ $\\le$ $\\lambda$ é ± $o$", LatexText.escape("α ≤\nλ é ± ο"));
        assertEquals("{[}0, 1] {*}", LatexText.escape("[0, 1] *"));
    }
}
