package grapevine.charts.latex;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.Sweep;
import grapevine.charts.Style;
import grapevine.charts.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.IntColumn;
import tech.tablesaw.api.LongColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

class TabularTest {
    private static final Style MATH = Style.SERIF.math(true);
    private static final Table SITES = Table.create(
            "sites",
            StringColumn.create("site", "R&D", "[1]", "$\\alpha$"),
            DoubleColumn.create("gain", 0.5, -0.125, Double.NaN),
            DoubleColumn.create("error", 2.5e-8, 0.123456, Double.POSITIVE_INFINITY),
            LongColumn.create("id", 9007199254740993L, 2026, -1));

    @TempDir
    Path folder;

    @Test
    void anyTableSavesAsLatex() throws IOException {
        assertEquals(
                """
                % needs \\usepackage{booktabs,graphicx}
                \\resizebox{\\ifdim\\width>\\linewidth\\linewidth\\else\\width\\fi}{!}{\\begin{tabular}{lrrr}
                \\toprule
                site & gain & error & id \\\\
                \\midrule
                R\\&D & $0.500$ & $2.50 \\cdot 10^{-8}$ & $9007199254740993$ \\\\
                {[}1] & $-0.125$ & $0.1235$ & $2026$ \\\\
                \\$\\textbackslash{}alpha\\$ &  & $\\infty$ & $-1$ \\\\
                \\bottomrule
                \\end{tabular}}
                """,
                Files.readString(Tables.save(SITES, folder.resolve("sites.TEX"))));
    }

    @Test
    void formulasStayFormulasIfTheStyleSaysSo() throws IOException {
        assertTrue(Files.readString(Tables.save(SITES, folder.resolve("a.tex"), MATH))
                .contains("\n$\\alpha$ &"));
        assertEquals("CS$_+$ for 5\\% of \\$3", MATH.latex("CS$_+$ for 5% of \\$3"));
        for (String formula : new String[] {"$\\input{secret}$", "$a & b$", "$a}$", "$\\def\\a{b}$"})
            assertThrows(IllegalArgumentException.class, () -> MATH.latex(formula), formula);
    }

    @Test
    void aTableOfManyRowsContinuesOnTheNextPage() throws IOException {
        Table rows = Table.create(IntColumn.indexColumn("row", 41, 0));
        String latex = Files.readString(Tables.save(rows, folder.resolve("a.tex")));
        assertTrue(latex.contains("\\begin{longtable}{r}") && latex.contains("$40$"), latex);
    }

    @Test
    void anEndingThatIsNotHonouredIsRefused() {
        Path file = folder.resolve("sites.xlsx"), tex = folder.resolve("run.tex");
        assertEquals(
                "save(table, file) needs a name that ends in .csv or .tex, got sites.xlsx",
                assertThrows(IllegalArgumentException.class, () -> Tables.save(SITES, file))
                        .getMessage());
        try (Run run = Experiment.ring(3).consensusOnly().run(1)) {
            assertEquals(
                    "csv(path) needs a name that fits its format, got run.tex; end it in .csv",
                    assertThrows(IllegalArgumentException.class, () -> run.csv(tex))
                            .getMessage());
            assertThrows(IllegalArgumentException.class, () -> run.save(tex));
            Sweep sweep = Sweep.of(run.experiment()).seeds(0);
            assertThrows(IllegalArgumentException.class, () -> sweep.saveTo(file));
            assertEquals(
                    "publish(path) needs a name that fits its format, got run.tex; end it in .csv",
                    assertThrows(IllegalArgumentException.class, () -> sweep.run(1)
                                    .publish(tex))
                            .getMessage());
        }
        assertFalse(Files.exists(file) || Files.exists(tex));
    }
}
