package grapevine.lab.pictures;

import static grapevine.base.Records.require;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonSerializer;
import com.google.gson.reflect.TypeToken;
import grapevine.base.Changeable;
import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.base.files.StoredPaths;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.charts.render.PictureText;
import grapevine.core.Engines;
import grapevine.data.DataFolder;
import grapevine.lab.formats.Corrections;
import grapevine.lab.formats.Version;
import grapevine.lab.migration.Migrations;
import grapevine.lab.migration.OldData;
import grapevine.lab.report.FinalNumbers;
import grapevine.lab.report.Platform;
import grapevine.lab.report.Tolerance;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.DataFiles;
import grapevine.lab.setup.ExperimentText;
import grapevine.lab.setup.FileContents;
import grapevine.lab.setup.Learning;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.lab.store.DataIdentity;
import grapevine.lab.store.OwnCode;
import grapevine.lab.store.Saved;
import grapevine.lab.store.SealedText;
import grapevine.lab.store.SettingsJson;
import grapevine.lab.store.SweepParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the numbers in a picture were made. {@code chart.save(path)} writes this into the picture's metadata. It contains
 * the settings and the final mean of each metric, but no folders that may identify the user. If the settings hold
 * something of the user's files, all that is sealed with these files, and for a private run with the secret of its noise.
 *
 * <p>Pictures may come from strangers, so reading one creates only values of this toolkit, and records
 * that this notebook has defined with the same code. It reads data only from the
 * data folder, beside the picture or below the current folder, and neither downloads nor writes anything.
 *
 * @param repeat the call that repeats the runs, such as {@code Run.from(path)}
 * @param call the original call
 * @param refused why the runs cannot be repeated; null: they can
 * @param versions the versions of the software that affects the numbers
 * @param revision see {@link Corrections}
 * @param runs the runs, or the cells of a sweep row by row; null if they cannot be written
 * @param sweep the sweep of which the runs are cells; null: none
 * @param platform the system and processor; null: the picture does not name them
 * @param settingsRevision see {@link Corrections#WRITER}
 * @param sealed the origin with its call, runs and sweep, which this one then lacks; null: it has them itself
 */
@Persistent(value = "pictures", name = "grapevine.Origin")
public record Origin(
        String repeat,
        String call,
        String refused,
        Map<String, String> versions,
        int revision,
        List<Part> runs,
        SweepParts sweep,
        @Added String platform,
        @Added("0") int settingsRevision,
        @Added SealedText sealed)
        implements Changeable<Origin> {

    public static final String OF_RUNS = "Run.from(path)",
            OF_COMPARISONS = "Comparison.from(path)",
            OF_SWEEPS = "Results.from(path)";
    private static final int LONGEST = 1 << 23; // characters; small enough to fit into memory once parsed
    private static final int LARGEST = 1 << 28; // bytes of a picture

    /**
     * An experiment and its number of rounds.
     *
     * @param name its label in the picture
     * @param data the checksum of its data
     * @param last the final mean of each metric; empty if they are not known
     * @param experiment after the last fork
     * @param forks null: none
     * @param code the hashes with which own records ran, by name; null: there are none
     */
    public record Part(
            String name,
            int rounds,
            String data,
            Map<String, Double> last,
            Setup experiment,
            @Added Lineage forks,
            @Added Map<String, String> code) {
        String call() {
            return ExperimentText.withFolders(experiment);
        }

        public Lineage lineage() {
            return forks == null ? Lineage.NONE : forks;
        }

        /** Drops {@code checkpointEvery}, which does not affect the numbers. */
        public Part {
            experiment = experiment.unsaved();
            if (last == null) last = Map.of();
            if (code != null && code.isEmpty()) code = null;
            if (forks != null && forks.isEmpty()) forks = null;
            last.values().forEach(Objects::requireNonNull);
        }
    }

    /**
     * The text for {@code chart.from(text)}.
     *
     * @param repeat the call that repeats the runs
     */
    public static Supplier<String> text(String repeat, List<Part> runs, SweepParts sweep) {
        return () -> {
            String text = null, refused = null;
            JsonObject today = new JsonObject();
            today.addProperty("revision", Corrections.REVISION);
            today.addProperty(Corrections.WRITER, Corrections.REVISION);
            Gson gson = gson(
                    today,
                    repeat,
                    file -> file,
                    OwnCode.of(runs.stream().flatMap(Origin::setups).toArray(Setup[]::new)),
                    name -> {});
            Origin bare = new Origin(
                    repeat,
                    null,
                    null,
                    versions(runs),
                    Corrections.REVISION,
                    null,
                    null,
                    Platform.CURRENT,
                    Corrections.REVISION,
                    null);
            Origin described = bare.with(Origin::call)
                    .to(call(runs, sweep))
                    .with(Origin::sweep)
                    .to(sweep);
            Origin whole = described.with(Origin::runs).to(runs);
            try {
                text = gson.toJson(whole);
                String written = text;
                DataFolder.readOnly(() -> gson.fromJson(written, Origin.class)); // published runs need no download
                if (text.length() > LONGEST)
                    refused = "the experiment takes " + text.length() + " characters, and pictures hold " + LONGEST;
            } catch (RuntimeException reason) { // own parts that no cell has defined, or missing data
                refused = Objects.requireNonNullElse(reason.getMessage(), reason.toString());
            }
            boolean mixed = runs.stream().anyMatch(run -> run.lineage().hasOtherInputs());
            if (mixed) refused = "its run has gone on with other data or other code";
            if (refused != null) {
                boolean fits = !mixed && text != null && text.length() <= LONGEST;
                text = gson.toJson(
                        (fits ? whole : described).with(Origin::refused).to(refused));
            }
            for (Part run : runs) text = DataFiles.withoutFolders(text, run.experiment());
            String home = System.getProperty("user.home");
            if (home.length() > 1) text = DataFiles.replaced(text, Path.of(home), "~"); // some containers have /
            return bare.around(text, runs).map(gson::toJson).orElse(text);
        };
    }

    /** This origin with a text sealed in it, or with the reason why that is left out; empty if anybody may read the text. */
    private Optional<Origin> around(String text, List<Part> parts) {
        List<Setup> setups = parts.stream().flatMap(Origin::setups).toList();
        if (setups.stream().anyMatch(Setup::hasSecretNoise))
            return Optional.of(with(Origin::sealed).to(SealedText.withSecret(text)));
        if (setups.stream().anyMatch(FileContents::quotesMemory))
            return Optional.of(with(Origin::refused).to("its settings quote data that have no file"));
        try {
            return Optional.of(FileContents.files(setups))
                    .filter(files -> !files.isEmpty())
                    .map(files -> with(Origin::sealed).to(SealedText.withFiles(text, files)))
                    .map(whole -> parts.stream().anyMatch(Origin::hasOtherFiles)
                            ? with(Origin::refused).to("its data had changed since the run when it was saved")
                            : whole);
        } catch (UncheckedIOException | IllegalArgumentException missing) { // its message may name the user's folders
            return Optional.of(with(Origin::refused).to("its settings quote a file that was gone when it was saved"));
        }
    }

    private static boolean hasOtherFiles(Part run) {
        Learning learning = run.experiment().learning();
        return run.data() != null && DataFiles.present(learning) && !learning.hasChecksum(run.data());
    }

    /** The settings of a run and of those from which it was forked, as far as their code is there. */
    private static Stream<Setup> setups(Part run) {
        return Stream.concat(Stream.of(run.experiment()), run.lineage().readable());
    }

    /**
     * @param picture the upgraded metadata that are read
     * @param call begins the errors of reading
     * @param data maps each data file that the text names to the file to read
     * @param edited gets the name of each own record whose code is not the picture's
     */
    private static Gson gson(
            JsonObject picture, String call, UnaryOperator<Path> data, OwnCode own, Consumer<String> edited) {
        SettingsJson reader = new SettingsJson(call, "run it", own);
        JsonSerializer<Setup> write = (setup, type, context) -> Saved.write(setup, ExperimentText.withFolders(setup));
        JsonDeserializer<Part> read = (json, type, context) -> {
            JsonObject part = json.getAsJsonObject();
            String checksum = part.get("data").getAsString();
            Map<String, String> code = context.deserialize(
                    part.get("code"),
                    TypeToken.getParameterized(Map.class, String.class, String.class)
                            .getType());
            if (code != null) OwnCode.withHashes(part.getAsJsonObject("experiment"), code);
            int rounds = part.get("rounds").getAsInt();
            UnaryOperator<Setup> prepared = last -> Saved.readForks(part.get("forks"), picture, last, rounds, reader)
                    .prepared(last);
            Setup setup = Saved.read(
                    part.getAsJsonObject("experiment"),
                    null,
                    stored -> withData(prepared.apply((Setup) DataFiles.moved(stored, data)), checksum),
                    reader);
            setup = Migrations.accepted(picture, setup);
            OwnCode.edited(part.getAsJsonObject("experiment").get("chosen"), setup)
                    .forEach(edited);
            Map<String, Double> last = context.deserialize(
                    part.get("last"),
                    TypeToken.getParameterized(Map.class, String.class, Double.class)
                            .getType());

            Lineage forks = Saved.readForks(part.get("forks"), picture, setup, rounds, reader);
            for (Lineage.Fork fork : forks.forks())
                OwnCode.edited(fork.saved().get().get("chosen"), fork.before().get())
                        .forEach(edited);
            return new Part(part.get("name").getAsString(), rounds, checksum, last, setup, forks, code);
        };
        JsonSerializer<Lineage> writeForks = (forks, type, context) -> forks.json();
        return new GsonBuilder()
                .serializeSpecialFloatingPointValues()
                .disableHtmlEscaping()
                .registerTypeAdapter(Setup.class, write)
                .registerTypeAdapter(Lineage.class, writeForks)
                .registerTypeAdapter(Part.class, read)
                .create();
    }

    private static Setup withData(Setup setup, String checksum) {
        return DataIdentity.isKeyed(checksum) ? setup : OldData.find(setup, checksum);
    }

    /** The call that makes the runs; for a sweep, whose changes are code, its description. */
    private static String call(List<Part> runs, SweepParts sweep) {
        int rounds = runs.stream().mapToInt(Part::rounds).max().orElse(0);
        if (sweep != null) return sweep.describe(runs.get(0).call()) + ", " + rounds + " rounds";
        if (runs.stream().anyMatch(run -> run.forks() != null)) {
            List<String> each = runs.stream()
                    .map(run -> run.lineage().code(run.call(), run.rounds()))
                    .toList();
            String others = String.join(", ", each.subList(1, each.size()));
            return each.get(0) + (others.isEmpty() ? "" : ".compare(" + others + ")");
        }
        String all = runs.stream().map(run -> run.call()).collect(Collectors.joining(", "));
        return (runs.size() == 1 ? all : "Experiment.compare(" + all + ")") + ".run(" + rounds + ")";
    }

    private static Map<String, String> versions(List<Part> runs) {
        Map<String, String> versions = new TreeMap<>();
        for (Part run : runs) {
            String engine = run.experiment().runsOn();
            versions.put(engine, Engines.version(engine));
        }
        versions.put("Java", Integer.toString(Runtime.version().feature())); // updates do not change the numbers
        versions.put("Grapevine", Version.CURRENT);
        return versions;
    }

    /**
     * Reads how a picture was made, and says if a rule of its runs has been corrected since.
     *
     * @param call that is to repeat them
     */
    public static Origin from(String call, Path picture) {
        String text = text(call, Arguments.required("from", picture));
        try {
            return DataFolder.readOnly(() -> {
                Set<String> edited = new LinkedHashSet<>();
                UnaryOperator<Path> find = file -> beside(call, picture, file);
                JsonObject outer = JsonParser.parseString(text).getAsJsonObject();
                SealedText sealed = SettingsJson.GSON.fromJson(outer.get("sealed"), SealedText.class);
                JsonObject stored = sealed == null
                        ? outer
                        : JsonParser.parseString(sealed.open(call, find)).getAsJsonObject();
                Migrations.upgrade(stored);
                Origin origin =
                        gson(stored, call, find, OwnCode.NOTEBOOK, edited::add).fromJson(stored, Origin.class);
                origin.requireSame(call, picture);
                origin.requireSameCode(call, edited, stored);
                Migrations.correctedRules(
                                stored,
                                origin.runs.stream().flatMap(Origin::setups).toList())
                        .map(rules -> "The picture is repeated under today's rules. When it was made, " + rules + ".")
                        .ifPresent(Notice.TODAYS_RULES::print);
                return origin;
            });
        } catch (UncheckedIOException missing) {
            throw new IllegalArgumentException(
                    call + " needs the files of the data beside the picture: " + missing.getMessage(), missing);
        } catch (RuntimeException refused) {
            if (refused.getClass() == IllegalArgumentException.class) throw refused;
            throw new IllegalArgumentException(
                    call + " needs a picture as chart.save(path) wrote it, got " + picture
                            + ", whose metadata are damaged or something else",
                    refused);
        }
    }

    private static String text(String call, Path picture) {
        require(Files.isRegularFile(picture), call + " needs a picture, got no file " + picture);
        try {
            long size = Files.size(picture);
            require(size <= LARGEST, call + " needs a picture of at most " + LARGEST + " bytes, got " + size);
            String text = PictureText.read(Files.readAllBytes(picture));
            require(
                    text != null,
                    call + " needs a PNG, PDF or SVG that says how it was made, got " + picture
                            + "; run.chart().save(path) writes one, unless its panels show different runs or its run was opened only for reading");
            int most = text.contains("\"sealed\":{") ? 2 * LONGEST : LONGEST; // Base64 takes more
            require(
                    text.length() <= most,
                    call + " needs a text of at most " + most + " characters, got " + text.length());
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(call + " needs a file that can be read, got " + picture + ": " + e, e);
        }
    }

    /** Looks for a data file beside the picture, then in the current folder. */
    private static Path beside(String call, Path picture, Path stored) {
        Path file = StoredPaths.onThisSystem(stored, name -> found(picture, name));
        require(DataFiles.isBelow(file), call + " needs data beside the picture, got " + Quoted.of(file.toString()));
        return found(picture, file);
    }

    private static Path found(Path picture, Path file) {
        Path beside = picture.resolveSibling(file);
        return Files.exists(beside) ? beside : file;
    }

    /** Rejects pictures of another kind, and those made with other data files. */
    private void requireSame(String from, Path picture) {
        boolean known = Stream.of(OF_RUNS, OF_COMPARISONS, OF_SWEEPS).anyMatch(call -> call.equals(repeat));
        if (!known) throw new JsonParseException("no call");
        require(from.equals(repeat), from + " needs a picture of its own kind, got " + picture + "; call " + repeat);
        require(
                runs != null,
                from + " needs a picture that can be made again, got " + picture + "; its metadata say why it cannot");
        if (runs.isEmpty() || (sweep != null) != from.equals(OF_SWEEPS)) throw new JsonParseException("no runs");
        for (Part run : runs) {
            Arguments.requireRounds(run.rounds());
            Setup setup = run.experiment();
            String data = DataIdentity.isKeyed(run.data())
                    ? DataIdentity.of(setup)
                    : setup.learning().checksum();
            require(
                    data.equals(run.data()) || !DataFiles.namesFiles(setup), // others may round differently
                    from + " needs data with the checksum " + Quoted.of(run.data()) + ", got " + data + " of "
                            + run.call());
        }
    }

    /** An older picture may hold a hash of compiled code, which depends on the version of Java; then its numbers decide. */
    private void requireSameCode(String from, Set<String> edited, JsonObject picture) {
        boolean otherJava = !versions(runs).get("Java").equals(versions.get("Java"));
        require(
                edited.isEmpty() || (otherJava && Migrations.hashesBytecode(picture)),
                from + " needs the code of " + String.join(", ", edited)
                        + " that made the picture, got other code or other values of the"
                        + " variables that it reads; run its cells as they were");
    }

    /** Prints how near the repeated runs came to the picture's final numbers, unless they were interrupted. */
    public void compare(List<Part> repeated) {
        if (Thread.currentThread().isInterrupted()) return;
        for (int k = 0; k < repeated.size(); k++)
            if (repeated.get(k).rounds() < runs.get(k).rounds()) return;
        FinalNumbers numbers = finalNumbers(repeated);
        if (numbers.match() != FinalNumbers.Match.DIFFERENT) Notice.REPEATED.print(numbers.verdict());
        else Notice.OTHER_NUMBERS.print(numbers.verdict() + otherMachine(repeated));
    }

    /** The picture's final numbers beside those of the repeated runs. */
    public FinalNumbers finalNumbers(List<Part> repeated) {
        FinalNumbers numbers = new FinalNumbers();
        for (int k = 0; k < repeated.size(); k++) {
            Part stored = runs.get(k);
            Tolerance tolerance = TaskStarts.tolerance(stored.experiment(), stored.rounds());
            numbers.add(stored.name(), stored.last(), repeated.get(k).last(), tolerance);
        }
        return numbers;
    }

    /** A line with what else may explain other numbers; empty if nothing does. */
    private String otherMachine(List<Part> repeated) {
        List<String> others = new ArrayList<>();
        versions(runs).forEach((name, here) -> {
            if (!here.equals(versions.get(name)))
                others.add(name + " " + Quoted.of(versions.get(name)) + " instead of " + here);
        });
        if (platform != null && !Platform.CURRENT.equals(platform))
            others.add(Quoted.of(platform) + " instead of " + Platform.CURRENT);
        String then = runs.getFirst().data(), now = repeated.getFirst().data();
        if (!DataIdentity.isKeyed(then) && !then.equals(now))
            others.add("data of the checksum " + Quoted.of(then) + " instead of " + now);
        return others.isEmpty()
                ? ""
                : System.lineSeparator() + "The picture was made with " + String.join(", and with ", others) + ".";
    }
}
