package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.base.Quoted;
import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import grapevine.charts.Scorecard;
import grapevine.charts.figure.ChartNotes;
import grapevine.lab.papers.ResultFolder;
import grapevine.lab.report.FigureFolder;
import grapevine.lab.setup.Arguments;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import tech.tablesaw.api.Table;

/**
 * The saved results, figures and tables of a notebook that reproduces a paper. With all results in its folder, the
 * notebook needs neither the data nor much time, and changes no file there.
 *
 * <pre>{@code
 *   var paper = new Reproduction(Path.of("results", "my-paper"), Scale.chosen());
 *   var table1 = paper.run("table-1", sweep, 300);
 *   paper.table("Table 1", "Test accuracy", table1.table());
 *   paper.figure("Figure 2", table1.plot("round", "accuracy").chart());
 * }</pre>
 *
 * <p>Only {@link Scale#NOTEBOOK} uses the folder; other scales write elsewhere. If {@code GRAPEVINE_FIGURES} names a
 * folder, as under {@code ./lab figures}, figures, tables and the scorecard are also written there, as PDF and LaTeX. {@code ./lab
 * verify} recomputes a sample of what a notebook reads here.
 */
public final class Reproduction extends Facade<ResultFolder> {
    private final FigureFolder figures; // null: none are written
    private final String suffix; // of the scorecard's name; empty unless this is a supplement
    private final Scorecard card;

    /**
     * Opens the results of a paper.
     *
     * @param folder where they are kept; it is created when the first is computed
     */
    public Reproduction(Path folder, Scale scale) {
        this(
                results(Arguments.required("Reproduction", folder), Arguments.required("Reproduction", scale)),
                FigureFolder.chosen(ResultFolder.name(folder)),
                "");
    }

    private Reproduction(ResultFolder results, FigureFolder figures, String suffix) {
        super(results);
        this.figures = figures;
        this.suffix = suffix;
        card = results.scorecard(suffix, figures);
    }

    private static ResultFolder results(Path folder, Scale scale) {
        return switch (scale) {
            case QUICK -> ResultFolder.temporary();
            case NOTEBOOK -> ResultFolder.of(folder);
            case PAPER -> ResultFolder.cached(folder);
        };
    }

    /** The same without saved results: it computes everything again, into a temporary folder. */
    public Reproduction fresh() {
        return new Reproduction(ResultFolder.temporary(), figures, suffix);
    }

    /** The same, with its figures and tables written into this folder. */
    public Reproduction figuresTo(Path target) {
        return new Reproduction(inside(), new FigureFolder(Arguments.required("figuresTo", target)), suffix);
    }

    /**
     * A reproduction for a second notebook on this paper, such as one of controls. It shares the saved runs, but has its own
     * scorecard, {@code scorecard-NAME.csv}, and writes its figures into a folder whose name ends in {@code -NAME}.
     *
     * <pre>{@code var paper = new Reproduction(Path.of("results", "mine"), Scale.chosen()).supplement("controls");}</pre>
     *
     * @throws IllegalArgumentException unless the name has only lower-case letters, digits and dashes
     */
    public Reproduction supplement(String name) {
        require(
                name != null && ResultFolder.NAME.matcher(name).matches() && !name.contains("."),
                "supplement(name) needs a name of lower-case letters, digits and dashes, got "
                        + Quoted.of(String.valueOf(name)));
        String ending = "-" + name;
        return new Reproduction(inside(), figures == null ? null : figures.sibling(ending), suffix + ending);
    }

    /** The list of the paper's claims, which is kept in the folder. */
    public Scorecard card() {
        return card;
    }

    /**
     * Runs a sweep. Runs that any sweep of the folder has are read, with their curves; the others are computed, and
     * added to the file of this sweep, which never loses a run. An interrupted sweep goes on from the user's cache. So that no data are loaded,
     * give them with {@link Sweep#data}.
     *
     * <p>Records typed into a cell are found by their code; see {@link Sweep#saveTo}. Runs that it cannot save are computed
     * every time.
     *
     * @param name of lower-case letters, digits, dots and dashes, such as {@code table-1}
     */
    public Results run(String name, Sweep sweep, int rounds) {
        return new Results(inside().run(name, Facades.inside(Arguments.required("run", sweep)), rounds));
    }

    /**
     * Numbers that come from no sweep, such as the pixels of generated images. They are computed only if the folder has
     * none from the same code, with the same variables, files and data. Since that code may run anything, they are also
     * computed again after any correction of Grapevine's results. Earlier numbers stay in their files.
     *
     * <p>Code that {@link Sweep#saveTo} cannot recognise is called every time.
     */
    public double[][] numbers(String name, Supplier<double[][]> compute) {
        return inside().numbers(name, List.of(), compute);
    }

    /**
     * As {@link #numbers(String, Supplier)}, and they are also computed again if one of these settings has changed.
     *
     * <pre>{@code paper.numbers("weights", List.of(experiment, rounds), () -> experiment.run(rounds).models())}</pre>
     *
     * @param settings experiments, sources of data, numbers or texts
     */
    public double[][] numbers(String name, List<?> settings, Supplier<double[][]> compute) {
        return inside().numbers(name, settings, compute);
    }

    /** Returns the chart, and writes it under the paper's number, such as {@code Figure S1}. Its {@link Chart#caption} is the caption. A notebook has no caption, so the chart that it gets keeps its subtitle. */
    public Chart figure(String number, Chart chart) {
        String name = FigureFolder.fileName(number);
        Arguments.required("figure", chart);
        if (figures != null) figures.figure(name, number, chart);
        return ChartNotes.withSubtitle(chart);
    }

    /** Returns the pictures, and writes them under the paper's number. */
    public Pictures figure(String number, String caption, Pictures pictures) {
        String name = FigureFolder.fileName(number);
        Arguments.required("figure", caption);
        Arguments.required("figure", pictures);
        if (figures != null) figures.figure(name, number, caption, pictures);
        return pictures;
    }

    /** Returns the table, and writes it under the paper's number, such as {@code Table 1}. */
    public Table table(String number, String caption, Table table) {
        String name = FigureFolder.fileName(number);
        Arguments.required("table", caption);
        require(
                Arguments.required("table", table).columnCount() > 0,
                "table(number, caption, table) needs a table with columns, got none");
        if (figures != null) figures.table(name, number, caption, table);
        return table;
    }

    /** The folder of its results. */
    @Override
    public String toString() {
        return "Reproduction with its results in " + inside().folder;
    }
}
