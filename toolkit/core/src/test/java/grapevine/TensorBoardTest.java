package grapevine;

import static grapevine.fixtures.Refusals.refused;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.KlAdam;
import grapevine.core.Measurement;
import grapevine.data.Digits;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.TestSize;
import grapevine.lab.clusters.JobFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The event files of {@code tensorBoard(folder)}. */
class TensorBoardTest {
    private static final Experiment RING = Experiment.ring(4).consensusOnly().evaluateEvery(2);
    private static final Experiment DIGITS =
            Experiment.ring(4).data(new Digits(200, 40, 0)).model("softmax").evaluateEvery(2);

    @TempDir
    Path folder;

    private Path logs() {
        return folder.resolve("watched");
    }

    private List<Path> files() {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().contains("tfevents"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without their hashes. */
    private List<String> runs() {
        return files().stream()
                .map(Path::getParent)
                .distinct()
                .map(run -> logs().toUri().relativize(run.toUri()).getPath().replaceFirst("-\\w{10}/$", ""))
                .sorted()
                .toList();
    }

    /** For each file, the steps of the events with this tag. A step below 128 is byte 10 of its event. */
    private List<List<Integer>> steps(String tag) {
        return files().stream().map(file -> steps(file, tag)).toList();
    }

    private static List<Integer> steps(Path file, String tag) {
        try {
            List<Integer> steps = new ArrayList<>();
            ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
            while (in.hasRemaining()) {
                byte[] event = new byte[(int) in.getLong()];
                in.position(in.position() + 4).get(event).getInt();
                if (new String(event, ISO_8859_1).contains(tag)) steps.add((int) event[10]);
            }
            return steps;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRunWritesWhileItRunsAndGoesOnInItsFile() {
        Run run = RING.tensorBoard(logs()).gossipSgd().run(0);
        Insides.of(run)
                .run(3, round -> assertEquals(List.of(round < 2 ? List.of(0) : List.of(0, 2)), steps("cost/bytes")));
        run.run(3);
        assertEquals(List.of(List.of(0, 2, 3, 4, 6)), steps("cost/bytes"));
        assertEquals(RING.run(6).history().rows().size(), run.history().rows().size());
    }

    @Test
    void aRunThatIsRepeatedOrResumedComesBackToItsFolder() {
        Experiment watched = RING.tensorBoard(logs());
        Run first = watched.checkpointEvery(2, folder.resolve("run")).run(2);
        watched.resume(folder.resolve("run")).run(2);
        first.run(4);
        first.experiment().run(6);
        assertEquals(1, runs().size());
        assertEquals(List.of(List.of(0, 2), List.of(0, 2, 4, 6), List.of(0, 2, 4, 6)), steps("cost/time"));
    }

    @Test
    void twoCopiesOfARunShareTheNewerFileAndWriteEachRoundOnce() {
        Experiment watched = RING.evaluateEvery(1).tensorBoard(logs());
        Run one = watched.run(1), other = watched.run(1);
        for (int k = 0; k < 5; k++) {
            one.run(1);
            other.run(1);
        }
        Stream.of(one, other)
                .map(run -> CompletableFuture.runAsync(() -> run.run(40), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        one.run(2);
        assertEquals(List.of(List.of(0, 1), IntStream.rangeClosed(0, 48).boxed().toList()), steps("cost/time"));
    }

    @Test
    void aFileThatWasCutOffIsNotContinued() throws IOException {
        Run run = RING.tensorBoard(logs()).run(2);
        Files.write(files().get(0), new byte[] {90, 0, 0}, StandardOpenOption.APPEND);
        run.run(2);
        assertEquals(List.of(0, 2, 4), steps(files().get(1), "cost/time"));
    }

    @Test
    void comparedAndForkedRunsHaveTheirOwnFolders() {
        Experiment watched = RING.tensorBoard(logs());
        watched.compare(new GossipSgd(), new KlAdam()).names("A", "B").run(4);
        assertEquals(List.of("A,seed=0", "B,seed=0"), runs());
        Run run = watched.run(2);
        run.fork(e -> e.channel(c -> c.drop(0.5))).run(2);
        run.run(2);
        assertEquals(4, runs().size());
        steps("cost/time").forEach(steps -> assertEquals(List.of(0, 2, 4), steps));
    }

    @Test
    @Tag("slow")
    void savedRunsAndPicturesWriteNothing() throws IOException {
        Run run = RING.tensorBoard(logs()).run(2).save(folder.resolve("run"));
        Path picture = run.chart().save(folder.resolve("run.svg"));
        assertEquals(1, files().size());
        PathUtils.deleteDirectory(logs());
        Run.resume(folder.resolve("run")).run(2);
        Run.from(picture);
        assertFalse(Files.exists(logs()));
        assertFalse(Files.readString(picture).contains("watched"));
    }

    @Test
    void savedAndPublishedRunsAreWrittenOnceAndNotComputed() throws IOException {
        Sweep plain = Sweep.of(RING).seeds(0), saved = plain.saveTo(folder.resolve("sweep.json"));
        saved.run(4).publish(folder.resolve("runs.csv"));
        Sweep published = plain.reuse(folder.resolve("runs.csv"));
        for (Sweep sweep : List.of(saved, saved, published))
            assertEquals(0, sweep.tensorBoard(logs()).run(4).computed());
        assertEquals(List.of(List.of(0, 2, 4)), steps("cost/time"));
        Files.write(files().get(0), new byte[0]);
        published.tensorBoard(logs()).run(4);
        assertEquals(List.of(List.of(), List.of(4)), steps("cost/time"));
    }

    @Test
    void labelsNeitherLeaveTheFolderNorCollide() {
        List<String> labels =
                List.of("../up", "..\\up", "a/b", "A:b", "nul.txt", "α", "β", "x".repeat(300), "x".repeat(301));
        Sweep sweep = Sweep.of(RING).seeds(0).tensorBoard(logs());
        for (String label : labels) sweep = sweep.setting(label, e -> RING);
        sweep.run(2);
        assertEquals(
                labels.size(),
                files().stream()
                        .map(file -> file.getParent().toUri().toString().toLowerCase(Locale.ROOT))
                        .distinct()
                        .count());
        for (String run : runs()) assertTrue(run.matches("(?!nul|\\.)[^<>:\"/\\\\|?*]{1,90}"), run);
    }

    private static Sweep settings(Sweep sweep, String... labels) {
        for (String label : labels) sweep = sweep.setting(label, e -> e.batch(1 + Math.floorMod(label.hashCode(), 50)));
        return sweep;
    }

    @Test
    void namesKeepTheLettersAndSignsOfAllScripts() {
        settings(Sweep.of(DIGITS), "α = 0.1", "β = 0.1", "V < 1", "V > 1", "V ≤ ∞", "学习率", "50 % + 🍇")
                .seeds(0)
                .tensorBoard(logs())
                .run(1);
        assertEquals(
                Stream.of("50_%_+_🍇", "V_≤_∞", "V_＜_1", "V_＞_1", "α=0.1", "β=0.1", "学习率")
                        .map(name -> name + ",seed=0")
                        .toList(),
                runs());
    }

    @Test
    void longNamesKeepWhatTellsThemApartAndTheirFolders() {
        String shared = "一样的".repeat(40);
        Sweep two = settings(Sweep.of(DIGITS), shared + "A" + shared, shared + "B" + shared)
                .vary("drop", (e, q) -> e.channel(c -> c.drop(q)), 0.1, 0.2)
                .seeds(0)
                .tensorBoard(logs());
        two.run(1);
        List<String> before = runs();
        assertEquals(
                List.of("A,drop=0.1", "A,drop=0.2", "B,drop=0.1", "B,drop=0.2"),
                before.stream().map(run -> run.replaceAll("[一样的…]|,seed=0", "")).toList());
        settings(two, shared.substring(60) + "C" + shared).run(1);
        assertEquals(6, runs().size());
        assertTrue(runs().containsAll(before), runs().toString());
    }

    @Test
    void aRunKeepsItsFolderAndAColumnItsTypeWhenAFactorGetsOtherValues() throws IOException {
        Sweep sweep = Sweep.of(DIGITS).seeds(0).tensorBoard(logs());
        sweep.vary("H", Experiment::localSteps, 2, 3).run(1);
        sweep.vary("H", Experiment::localSteps, 2, 3, null).run(1);
        assertEquals(List.of("H=2,seed=0", "H=3,seed=0", "no_H,seed=0"), runs());
        assertEquals(
                List.of(0, 0, 0, 0, 1),
                steps("H (text)").stream().map(List::size).toList());
    }

    @Test
    void runsForTuningStandApart() {
        Sweep.of(DIGITS.tensorBoard(logs()))
                .vary("alpha", Experiment::dirichlet, 1.0, 10.0)
                .tune("steps", Experiment::localSteps, 1, 2)
                .rates(0.1)
                .seeds(7)
                .run(2);
        assertEquals(6, files().size());
        assertTrue(runs().get(0).matches("alpha=1,steps=[12],seed=7"), runs().toString());
        assertEquals("tuning/alpha=1,steps=1,rate=0.1,seed=1000", runs().get(2));
    }

    @Test
    void aJobWritesItsRunAndItsAnswerKeepsItsName() throws IOException {
        Path jobs = folder.resolve("jobs");
        Sweep plain = Sweep.of(RING).seeds(0).on(Cluster.file(jobs)), watched = plain.tensorBoard(logs());
        watched.run(4);
        byte[] sent = Files.readAllBytes(jobs);
        watched.run(4);
        assertArrayEquals(sent, Files.readAllBytes(jobs));
        assertEquals(List.of(), files());
        JobFile.work(jobs, 0, Cluster::answer);
        assertEquals(List.of(List.of(0, 2, 4)), steps("cost/time"));
        assertEquals(watched.run(4).table().toString(), plain.run(4).table().toString());
        assertEquals(1, files().size());
    }

    @Test
    void aRunThatDivergesIsMarked() {
        Experiment wild = DIGITS.learningRate(1e300).tensorBoard(logs());
        assertThrows(Divergence.class, () -> wild.run(4));
        Sweep.of(wild).seeds(0).run(4);
        assertEquals(List.of(List.of(0, 1), List.of(0, 1)), steps("diverged"));
    }

    @Test
    void aFolderThatCannotBeWrittenIsRefusedAndLaterStopsNoRun() throws IOException {
        Run run = RING.tensorBoard(logs()).run(2);
        PathUtils.deleteDirectory(logs());
        Files.createFile(logs());
        refused(
                "tensorBoard(folder) needs a folder that can be written, got " + logs().resolve("a")
                        + "; choose another, since " + logs() + " is not a folder",
                () -> RING.tensorBoard(logs().resolve("a")));
        List<String> warnings = StandardError.linesOf(() -> run.run(4));
        assertEquals(
                1,
                warnings.stream()
                        .filter(line -> line.contains("tensorBoard(folder) needs"))
                        .count());
        Files.delete(logs());
        run.run(2);
        assertEquals(List.of(List.of(0, 2, 4, 6, 8)), steps("cost/time"));
    }

    private record Read(Map<String, Object> factors, Map<String, double[][]> scalars) {
        void has(String tag, Run run, ToDoubleFunction<Measurement> value) {
            assertArrayEquals(
                    run.history().rows().stream()
                            .map(row -> new double[] {row.round(), (float) value.applyAsDouble(row)})
                            .toArray(),
                    scalars.get(tag),
                    tag);
        }
    }

    @Test
    @Tag("long")
    void tensorBoardsOwnReaderFindsTheNumbersAndTypedFactorsOfASweepThatRanTwice() throws Exception {
        assumeTrue(TestSize.LONG, "./lab test --long installs TensorBoard");
        Experiment base = DIGITS.evaluateOn(20).learningRate(0.1);
        Sweep sweep = Sweep.of(base)
                .vary("α", Experiment::dirichlet, 0.5, 10.0)
                .vary("steps", Experiment::localSteps, null, 2)
                .seeds(3)
                .tensorBoard(logs());
        sweep.run(130);
        sweep.run(130);
        Process python = new ProcessBuilder("python3", "src/test/python/tensorboard_reader.py", logs().toString())
                .redirectError(folder.resolve("errors").toFile())
                .start();
        String json = new String(python.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, python.waitFor(), Files.readString(folder.resolve("errors")));
        Map<String, Read> all = new Gson().fromJson(json, new TypeToken<Map<String, Read>>() {});
        assertEquals(4, all.size());
        assertEquals(
                2,
                all.values().stream()
                        .filter(one -> "none".equals(one.factors().get("steps (text)")))
                        .count());
        Map<String, Object> factors = Map.of("α", 0.5, "steps", 2.0, "seed", 3.0, "learningRate", 0.1, "tuning", false);
        Read read = all.values().stream()
                .filter(one -> one.factors().equals(factors))
                .findAny()
                .orElseThrow();
        Run run = base.dirichlet(0.5).localSteps(2).seed(3).run(130);
        read.has("accuracy", run, row -> row.mean("accuracy"));
        read.has("accuracy_min", run, row -> row.min("accuracy"));
        read.has("loss_max", run, row -> row.max("loss"));
        read.has("cost/bytes", run, row -> row.on("bytes"));
        read.has("cost/time", run, Measurement::time);
        assertArrayEquals(
                new double[][] {{130, (float) run.accuracy()}}, read.scalars().get("accuracy_full"));
    }
}
