package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.files.UserCache;
import grapevine.base.files.WholeFile;
import grapevine.charts.Chart;
import grapevine.charts.Pictures;
import grapevine.charts.Scorecard;
import grapevine.charts.figure.ChartNotes;
import grapevine.lab.code.Text;
import grapevine.lab.report.FigureFolder;
import grapevine.lab.report.RunPlan;
import grapevine.lab.setup.Arguments;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.SavedNumbers;
import grapevine.lab.verify.ScorecardCopy;
import grapevine.lab.verify.Verification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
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
public final class Reproduction {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,80}");
    private static final String SWEEP = ".runs.csv";
    private static final String SEEDS = "GRAPEVINE_SEEDS";
    private static final int HASH = 12; // hexadecimal digits

    private final Path folder;
    private final Path cache; // runs in progress; null: they are not kept
    private final FigureFolder figures; // null: none are written
    private final String suffix; // of the scorecard's name; empty unless this is a supplement
    private final Scorecard card;
    private final RunPlan plan = RunPlan.chosen(); // null: it computes
    private final SweepEstimate estimate = new SweepEstimate();
    private PublishedRuns published = new PublishedRuns(List.of());

    /**
     * Opens the results of a paper.
     *
     * @param folder where they are kept; it is created when the first is computed
     */
    public Reproduction(Path folder, Scale scale) {
        this(
                Arguments.required("Reproduction", scale) == Scale.NOTEBOOK
                        ? Arguments.required("Reproduction", folder)
                        : scale == Scale.QUICK ? temporary() : atPaperScale(folder),
                scale == Scale.QUICK ? null : cache(folder),
                FigureFolder.chosen(name(folder)),
                "");
    }

    private Reproduction(Path folder, Path cache, FigureFolder figures, String suffix) {
        this.folder = folder;
        this.cache = cache;
        this.figures = figures;
        this.suffix = suffix;
        this.card = scorecard(folder.resolve("scorecard" + suffix + ".csv"));
    }

    /** A verification or an estimate works on a copy of the card. */
    private Scorecard scorecard(Path file) {
        if (plan == null && Verification.current().isEmpty())
            return figures == null ? new Scorecard(file) : new Scorecard(file, figures::scorecard);
        ScorecardCopy copy = new ScorecardCopy(file);
        Verification.current().ifPresent(verification -> verification.require(copy::difference));
        return copy.card();
    }

    private static String name(Path folder) {
        Path last = Arguments.required("Reproduction", folder)
                .toAbsolutePath()
                .normalize()
                .getFileName();
        require(last != null, "Reproduction(folder, scale) needs a folder with a name, got " + folder);
        return last.toString();
    }

    /** Papers whose folders have the same name share it, which is safe for runs: they are found by all their settings. */
    private static Path cache(Path folder) {
        return UserCache.folder("reproductions").resolve(name(folder));
    }

    /** The results of this very folder in the cache. */
    private static Path atPaperScale(Path folder) {
        String hash = DigestUtils.sha256Hex(folder.toAbsolutePath().normalize().toString());
        return cache(folder).resolve("paper-" + hash.substring(0, HASH));
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("grapevine-results");
        } catch (IOException e) {
            throw new UncheckedIOException("Reproduction needs a temporary folder, got " + e, e);
        }
    }

    /** The same without saved results: it computes everything again, into a temporary folder. */
    public Reproduction fresh() {
        return new Reproduction(temporary(), null, figures, suffix);
    }

    /** The same, with its figures and tables written into this folder. */
    public Reproduction figuresTo(Path target) {
        return new Reproduction(folder, cache, new FigureFolder(Arguments.required("figuresTo", target)), suffix);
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
                name != null && NAME.matcher(name).matches() && !name.contains("."),
                "supplement(name) needs a name of lower-case letters, digits and dashes, got "
                        + Quoted.of(String.valueOf(name)));
        String ending = "-" + name;
        return new Reproduction(folder, cache, figures == null ? null : figures.sibling(ending), suffix + ending);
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
        Path file = file(name, SWEEP);
        Sweep reusing = withChosenSeeds(Arguments.required("run", sweep)).reuse(published());
        if (plan != null) return estimate.add(plan, name, reusing.checked(rounds), rounds);
        ReuseCheck check = new ReuseCheck();
        Results results = new Results(reusing.checked(rounds), rounds, check);
        int read = results.done();
        if (Verification.current().isPresent()) return savedOnly(name, results);
        if (read < results.size() && cache != null)
            results = new Results(reusing.saveTo(created(cache).resolve(name + ".json")), rounds, check);
        results.printNotes();
        if (read < results.size()) results.run(); // else it would only draw a chart that nobody asked for
        boolean more = results.done() - results.unsavable() > read;
        if (cache != null && results.succeeded() && (more || !Files.exists(file))) {
            created(folder);
            results.publishSavable(file);
        }
        return results;
    }

    /** The sweep with its first seeds, if {@code run --seeds} has asked for fewer. */
    private static Sweep withChosenSeeds(Sweep sweep) {
        String most = System.getenv().getOrDefault(SEEDS, "");
        if (most.isBlank()) return sweep;
        require(most.matches("[1-9]\\d{0,8}"), SEEDS + " needs a number >= 1, got " + Quoted.of(most));
        return sweep.seeds(
                Arrays.stream(sweep.parts.seeds()).limit(Integer.parseInt(most)).toArray());
    }

    /** For a verification, which computes only the runs that no file can hold. */
    private Results savedOnly(String name, Results results) {
        for (Cell cell : results.all())
            for (Cell.Ready run : cell.ready())
                require(
                        run.job().publishedKey().name() == null,
                        unsaved(run.job().name() + " of " + name));
        return results.done() < results.size() ? results.run() : results;
    }

    private String unsaved(String what) {
        return "verify needs saved results, got none for " + Quoted.of(what) + " in " + folder
                + "; its file is missing, or its settings or code have changed. Run the notebook to compute them";
    }

    /**
     * Numbers that come from no sweep, such as the pixels of generated images. They are computed only if the folder has
     * none of this name.
     */
    public double[][] numbers(String name, Supplier<double[][]> compute) {
        Path file = file(name, ".json");
        Arguments.required("numbers", compute);
        try {
            if (Files.exists(file)) {
                Verification.current()
                        .ifPresent(it -> it.skip("they come from numbers(name, compute), and are no runs"));
                return SavedNumbers.read(file);
            }
            require(Verification.current().isEmpty(), unsaved(name));
            if (plan != null) {
                plan.add(name, 0, 0, "numbers that come from no sweep");
                throw new CancellationException("an estimate computes no numbers");
            }
            double[][] numbers = compute.get();
            require(SavedNumbers.complete(numbers), "numbers(name, compute) needs rows of numbers, got null");
            if (Thread.currentThread().isInterrupted()) return numbers; // they may be those of half a run
            created(folder);
            WholeFile.write(file, beside -> Files.writeString(beside, SavedNumbers.text(numbers)));
            return numbers;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "numbers(name, compute) needs a file that can be read and written, got " + file + ": " + e, e);
        }
    }

    /**
     * Numbers that come from no sweep, and that are computed again if one of their settings has changed.
     *
     * <pre>{@code paper.numbers("weights", List.of(experiment, rounds), () -> experiment.run(rounds).models())}</pre>
     *
     * @param settings experiments, sources of data, numbers or texts; they are compared as they are printed
     */
    public double[][] numbers(String name, List<?> settings, Supplier<double[][]> compute) {
        file(name, "");
        String hash = DigestUtils.sha256Hex(Text.of(Arguments.required("numbers", settings)));
        return numbers(name + "-" + hash.substring(0, HASH), compute);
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
        return "Reproduction with its results in " + folder;
    }

    private Path file(String name, String ending) {
        require(
                name != null && NAME.matcher(name).matches(),
                "a saved result needs a name of lower-case letters, digits, dots and dashes, got "
                        + Quoted.of(String.valueOf(name)));
        return folder.resolve(name + ending);
    }

    /** The runs of the folder, which are parsed again only if a file has changed. */
    private synchronized PublishedRuns published() {
        List<Path> files = sweeps();
        if (!published.isOf(files)) published = new PublishedRuns("Reproduction", files);
        return published;
    }

    private List<Path> sweeps() {
        if (!Files.isDirectory(folder)) return List.of();
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(SWEEP))
                    .sorted(Comparator.comparing(Path::toString))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Reproduction needs a folder that can be read, got " + folder + ": " + e, e);
        }
    }

    private static Path created(Path folder) {
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Reproduction needs a folder that can be written, got " + folder + ": " + e, e);
        }
    }
}
