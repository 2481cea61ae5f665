package grapevine.lab.report;

import grapevine.base.Quoted;
import grapevine.base.Records;
import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import grapevine.charts.Tables;
import grapevine.charts.figure.ChartNotes;
import grapevine.charts.latex.LatexText;
import grapevine.charts.latex.Tabular;
import grapevine.charts.render.Paper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import tech.tablesaw.api.Table;

/**
 * Writes the figures and tables of a paper under its own numbers: {@code figure-4.pdf} with {@code figure-4.tex}, {@code
 * table-1.tex}, the scorecard, and {@code all.tex}, a document that includes all of them.
 */
public final class FigureFolder {
    private static final String VARIABLE = "GRAPEVINE_FIGURES";
    private static final String PREAMBLE =
            """
            \\ifdefined\\pdfminorversion\\pdfminorversion=7\\fi
            \\documentclass{article}
            \\usepackage[margin=2cm]{geometry}
            \\usepackage{array,booktabs,graphicx,caption,float,longtable}
            \\floatplacement{figure}{H}\\floatplacement{table}{H}
            \\begin{document}
            """;

    private final Path folder;
    private final Set<String> written = new LinkedHashSet<>();

    /** The folder is created with the first file. */
    public FigureFolder(Path folder) {
        this.folder = folder;
    }

    /** The subfolder for this paper of the one that {@code GRAPEVINE_FIGURES} names; null if it names none. */
    public static FigureFolder chosen(String paper) {
        String named = System.getenv().getOrDefault(VARIABLE, "");
        return named.isBlank() ? null : new FigureFolder(Path.of(named, paper));
    }

    /** A folder beside this one, whose name has this ending added. */
    public FigureFolder sibling(String ending) {
        return new FigureFolder(Path.of(folder.toAbsolutePath().normalize() + ending));
    }

    /** The name of the files for an item, such as {@code figure-s1} for {@code Figure S1}. */
    public static String fileName(String number) {
        String name = String.valueOf(number)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        Records.require(
                number != null && !name.isEmpty() && name.length() <= 80 && !name.equals("all"),
                "a figure or table needs a short number such as \"Figure 4\", got "
                        + Quoted.of(String.valueOf(number)));
        return name;
    }

    /** Writes a chart, which keeps its size unless it is wider than the line. */
    public void figure(String name, String number, Chart chart) {
        chart.save(file(name + ".pdf"));
        latex(
                name,
                "figure",
                number,
                ChartNotes.latexCaption(chart),
                Tabular.SHRINK + "{\\includegraphics{" + name + ".pdf}}");
    }

    /** Writes pictures. */
    public void figure(String name, String number, String caption, Pictures pictures) {
        pictures.save(file(name + ".pdf"));
        latex(
                name,
                "figure",
                number,
                LatexText.escape(caption),
                "\\includegraphics[width=\\linewidth]{" + name + ".pdf}");
    }

    /** Writes a table, which shrinks if it is wider than the line. */
    public void table(String name, String number, String caption, Table table) {
        latex(
                name,
                "table",
                number,
                LatexText.escape(caption),
                Tabular.of(table, LatexText::escape).text());
    }

    /** Writes a scorecard as {@code scorecard.tex} and {@code scorecard.csv}. */
    public void scorecard(Table card) {
        Tables.save(card, file("scorecard.csv"));
        include("scorecard", LatexScorecard.text(card));
    }

    /** Here the caption and the body are LaTeX. */
    private void latex(String name, String kind, String number, String caption, String body) {
        String text = "\\caption*{" + LatexText.escape(number) + (caption.isBlank() ? "" : ": " + caption) + "}";
        List<String> lines = new ArrayList<>(List.of("% needs \\usepackage{booktabs,graphicx,caption}"));
        lines.addAll(LatexText.requirements(text + body));
        lines.addAll(List.of("\\begin{" + kind + "}", "\\centering"));
        lines.addAll(kind.equals("table") ? List.of(text, body) : List.of(body, text));
        include(name, String.join("\n", lines) + "\n\\end{" + kind + "}\n");
    }

    /** Writes a file of LaTeX, and adds it to the document of all. */
    private void include(String name, String latex) {
        write(name, latex);
        written.add(name);
        write(
                "all",
                written.stream()
                        .map(item -> "\\input{" + item + "}\n")
                        .collect(Collectors.joining("", PREAMBLE, "\\end{document}\n")));
    }

    private void write(String name, String latex) {
        Paper.save("figures need", file(name + ".tex"), latex.getBytes(StandardCharsets.UTF_8));
    }

    private Path file(String name) {
        try {
            return Files.createDirectories(folder).resolve(name);
        } catch (IOException e) {
            throw new UncheckedIOException("figures need a folder that can be written, got " + folder + ": " + e, e);
        }
    }
}
