package grapevine.lab.papers;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.base.files.UserCache;
import grapevine.base.files.WholeFile;
import grapevine.base.files.WritablePlace;
import grapevine.charts.Scorecard;
import grapevine.checkpoint.parts.KeptCopies;
import grapevine.data.Source;
import grapevine.lab.code.CodeHash;
import grapevine.lab.code.CodeHash.Fingerprint;
import grapevine.lab.code.Identified;
import grapevine.lab.formats.Corrections;
import grapevine.lab.keys.StoredKey;
import grapevine.lab.report.FigureFolder;
import grapevine.lab.report.RunPlan;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.store.PublishedRuns;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.store.SavedNumbers;
import grapevine.lab.sweeps.SweepEstimate;
import grapevine.lab.sweeps.SweepPlan;
import grapevine.lab.sweeps.SweepSettings;
import grapevine.lab.sweeps.SweepTrials;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.RunPlaces;
import grapevine.lab.verify.ScorecardCopy;
import grapevine.lab.verify.Verification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** The inside of a {@code Reproduction}: saved runs and numbers, which are computed only if they are missing. */
public final class ResultFolder implements Identified {

    public static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,80}");

    private static final String SWEEP = ".runs.csv";

    private static final String NUMBERS = "numbers(name, compute)";
    private static final String SEEDS = "GRAPEVINE_SEEDS";

    private static final int HASH = 12; // hexadecimal digits

    public final Path folder;

    private final Path cache; // runs in progress; null: they are not kept

    private final RunPlan plan = RunPlan.chosen(); // null: it computes

    private final SweepEstimate estimate = new SweepEstimate();

    private PublishedRuns published = new PublishedRuns(List.of());

    private ResultFolder(Path folder, Path cache) {
        this.folder = folder;
        this.cache = cache;
    }

    /** The folder itself, whose results are shipped with a notebook. */
    public static ResultFolder of(Path folder) {
        return new ResultFolder(folder, cache(folder));
    }

    /** The results of this very folder in the user's cache. */
    public static ResultFolder cached(Path folder) {
        String hash = DigestUtils.sha256Hex(folder.toAbsolutePath().normalize().toString());
        return new ResultFolder(cache(folder).resolve("paper-" + hash.substring(0, HASH)), cache(folder));
    }

    /** An empty one, which keeps nothing for later. */
    public static ResultFolder temporary() {
        try {
            return new ResultFolder(Files.createTempDirectory("grapevine-results"), null);
        } catch (IOException e) {
            throw new UncheckedIOException("Reproduction needs a temporary folder, got " + e, e);
        }
    }

    /** What it gives does not depend on where it keeps its results. */
    @Override
    public Object identity() {
        return "results";
    }

    /** A verification or an estimate works on a copy of the card. */
    public Scorecard scorecard(String suffix, FigureFolder figures) {
        Path file = folder.resolve("scorecard" + suffix + ".csv");
        if (plan == null && Verification.current().isEmpty())
            return figures == null ? new Scorecard(file) : new Scorecard(file, figures::scorecard);
        ScorecardCopy copy = new ScorecardCopy(file);
        Verification.current().ifPresent(verification -> verification.require(copy::difference));
        return copy.card();
    }

    public static String name(Path folder) {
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

    /** Takes the runs of a sweep that the folder has, computes the others, and adds them to the file of this name. */
    public SweepTrials run(String name, SweepSettings sweep, int rounds) {
        Path file = file(name, SWEEP);
        RunPlaces places = sweep.places().with(RunPlaces::published).to(published());
        SweepSettings reusing =
                withChosenSeeds(sweep).with(SweepSettings::places).to(places);
        if (plan != null) return estimate.add(plan, name, reusing, rounds);

        ReuseCheck check = new ReuseCheck();
        SweepPlan planned = SweepPlan.of(reusing, rounds);
        SweepTrials trials = new SweepTrials(planned, check);
        int read = trials.done();
        if (Verification.current().isPresent()) return savedOnly(name, trials);
        if (read < trials.size() && cache != null) {
            WritablePlace.require("Reproduction", file);
            RunPlaces saving = places.with(RunPlaces::file).to(created(cache).resolve(name + ".json"));
            trials = new SweepTrials(planned.with(SweepPlan::places).to(saving), check);
        }
        trials.printNotes();
        if (read < trials.size()) trials.run(); // else it would only draw a chart that nobody asked for

        long unsavable = trials.entries(false).stream()
                .filter(entry -> entry.key() == null)
                .count();
        if (cache != null && trials.succeeded() && (trials.done() - unsavable > read || !Files.exists(file))) {
            PublishedRuns.addTo(
                    "Reproduction",
                    file,
                    trials.entries(true).stream()
                            .filter(entry -> entry.key() != null)
                            .toList());
        }
        return trials;
    }

    /** The sweep with its first seeds, if {@code run --seeds} has asked for fewer. */
    private static SweepSettings withChosenSeeds(SweepSettings sweep) {
        String most = System.getenv().getOrDefault(SEEDS, "");
        if (most.isBlank()) return sweep;
        require(most.matches("[1-9]\\d{0,8}"), SEEDS + " needs a number >= 1, got " + Quoted.of(most));
        return sweep.seeds(
                Arrays.stream(sweep.seeds()).limit(Integer.parseInt(most)).toArray());
    }

    /** For a verification, which computes only the runs that no file can hold. */
    private SweepTrials savedOnly(String name, SweepTrials trials) {
        for (Job job : trials.waiting())
            require(job.publishedKey().name() == null, unsaved(job.name() + " of " + name));
        if (trials.done() < trials.size()) trials.run();
        return trials;
    }

    private String unsaved(String what) {
        return "verify needs saved results, got none for " + Quoted.of(what) + " in " + folder
                + "; its file is missing, or its settings or code have changed. Run the notebook to compute them";
    }

    /** The numbers that the folder has for this code and these settings; if it has none, they are computed and added. */
    public double[][] numbers(String name, List<?> settings, Supplier<double[][]> compute) {
        file(name, "");
        Arguments.required("numbers", settings);
        Arguments.required("numbers", compute);
        Fingerprint key = key(settings, compute);
        Path file = key.hash() == null ? null : file(name, "-" + key.hash() + ".json");
        try {
            Optional<double[][]> saved =
                    file != null && Files.exists(file) ? SavedNumbers.read(file) : Optional.empty();
            if (saved.isPresent()) {
                Verification.current()
                        .ifPresent(it -> it.skip("they come from numbers(name, compute), and are no runs"));
                return saved.get();
            }
            require(file == null || Verification.current().isEmpty(), unsaved(name));
            if (plan != null) {
                plan.add(name, 0, 0, "numbers that come from no sweep");
                throw new CancellationException("an estimate computes no numbers");
            }
            if (file != null) WritablePlace.require(NUMBERS, file);
            double[][] numbers = compute.get();
            require(SavedNumbers.complete(numbers), NUMBERS + " needs rows of numbers, got null");
            if (Thread.currentThread().isInterrupted()) return numbers; // they may be those of half a run
            String obstacle =
                    file == null ? key.obstacle() : key.equals(key(settings, compute)) ? null : StoredKey.CHANGES_STATE;
            if (obstacle == null) save(numbers, file);
            else if (cache != null)
                Notice.UNKNOWN_CODE.print(NUMBERS + " does not save " + name + ", since " + obstacle + ".");
            return numbers;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    NUMBERS + " needs a file that can be read and written, got " + file + ": " + e, e);
        }
    }

    /** The code may run any experiment, so every corrected rule counts. Of the data, only the user's are loaded. */
    private static Fingerprint key(List<?> settings, Supplier<double[][]> compute) {
        Set<Source> sources = new HashSet<>();
        Fingerprint code = CodeHash.ofComputation(compute, settings, sources::add);
        if (code.hash() == null) return code;
        List<String> data = sources.stream()
                .filter(DataFiles::present)
                .map(source -> source.load().checksum())
                .sorted()
                .toList();
        String hash = DigestUtils.sha256Hex(code.hash() + data + Corrections.REVISION);
        return Change.of(code, Fingerprint::hash).to(hash.substring(0, HASH));
    }

    private static void save(double[][] numbers, Path file) throws IOException {
        if (Files.exists(file)) Notice.KEPT_COPY.print(new KeptCopies(file).keepUnknown());
        WholeFile.write(file, beside -> Files.writeString(beside, SavedNumbers.text(numbers)));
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
