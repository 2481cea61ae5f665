package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.GradientTracking;
import grapevine.data.Digits;
import grapevine.fixtures.TestEngines;
import grapevine.tasks.Agreement;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that are killed at any moment, again and again, leave a run behind that goes on as if nothing had been. */
@Tag("long")
class KillTest {
    private static final int LONG = 1_000_000;
    private static final int NO_PROCESS = 999_999_999; // an id that no system gives out

    @TempDir
    Path folder;

    /** What the other process does: begins or goes on, and never ends by itself. */
    static final class Endless {
        public static void main(String[] arguments) {
            Path file = Path.of(arguments[1]);
            Run run = Files.exists(file)
                    ? Run.resume(file)
                    : experiment(arguments[0], file).run(0);
            run.run(LONG);
        }
    }

    private static Experiment experiment(String kind, Path file) {
        double[][] values = new double[4][500];
        Random random = new Random(1);
        for (double[] row : values) for (int k = 0; k < row.length; k++) row[k] = random.nextGaussian();
        Experiment many = Experiment.ring(4).task(Agreement.from(values)).evaluateEvery(50);
        Experiment experiment =
                switch (kind) {
                    case "together" ->
                        many.algorithm(new GradientTracking())
                                .channel(c -> c.delay(2).drop(0.1))
                                .engine("Java");
                    case "meetings" ->
                        many.klAdam().asynchronous().draws(2, 3, 4).engine("Java");
                    default ->
                        Experiment.ring(4)
                                .data(new Digits(80, 20, 0))
                                .model("softmax")
                                .euclideanAdam()
                                .batch(4)
                                .engine(kind);
                };
        return experiment.checkpointEvery(kind.equals("meetings") ? 2 : 1, file);
    }

    @Test
    void aProcessThatIsKilledAgainAndAgainLosesNothing() throws IOException, InterruptedException {
        Random random = new Random(7);
        kill("together", 10, random);
        kill("meetings", 10, random);
        for (String engine : TestEngines.among("PyTorch", "MXNet")) kill(engine, 2, random);
    }

    /** Kills a run so often, and goes on with what each kill left. */
    private void kill(String kind, int times, Random random) throws IOException, InterruptedException {
        Path place = Files.createDirectories(folder.resolve(kind)), file = place.resolve("run");
        Experiment unsaved = Experiment.of(experiment(kind, file).setup().unsaved());
        Map<Integer, double[][]> uninterrupted = new HashMap<>();
        int before = 0;
        try (Run whole = unsaved.run(0)) {
            for (int k = 0; k < times; k++) {
                Path stale = Files.createFile(place.resolve("run." + NO_PROCESS + ".1.part"));
                killOnce(kind, file, random);
                List<Path> left = left(place);
                assertTrue(left.size() <= 1 && !left.contains(stale), "only the last kill leaves a file: " + left);
                try (Run resumed = unsaved.resume(file)) {
                    assertTrue(resumed.rounds() > before, kind + " went on from " + before);
                    before = resumed.rounds();
                    for (int more = 0; more < 3; more++, resumed.run(1))
                        assertArrayEquals(
                                models(whole, resumed.rounds(), uninterrupted),
                                resumed.models(),
                                kind + " in round " + resumed.rounds());
                }
            }
        }
    }

    /** Of the run that nobody killed, which may be some rounds ahead. */
    private static double[][] models(Run whole, int round, Map<Integer, double[][]> known) {
        if (!known.containsKey(round)) {
            whole.run(round - whole.rounds());
            known.keySet().removeIf(old -> old < round - 3);
            known.put(round, whole.models());
        }
        return known.get(round);
    }

    private void killOnce(String kind, Path file, Random random) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String flag : ManagementFactory.getRuntimeMXBean().getInputArguments())
            if (!flag.startsWith("-javaagent") && !flag.startsWith("-agentlib")) command.add(flag);
        String classes = System.getProperty("java.class.path");
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classes, Endless.class.getName(), kind, "" + file));
        File errors = folder.resolve("errors").toFile();
        Object old = identity(file);
        Process process = new ProcessBuilder(command)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(errors)
                .start();
        try {
            while (Objects.equals(old, identity(file))) {
                assertTrue(process.isAlive(), () -> "no checkpoint: " + text(errors));
                Thread.sleep(2);
            }
            Thread.sleep(random.nextInt(40), random.nextInt(1_000_000));
            assertTrue(process.isAlive(), () -> "it ended by itself: " + text(errors));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Another one whenever the file is replaced. */
    private static Object identity(Path file) throws IOException {
        return Files.exists(file)
                ? Files.readAttributes(file, BasicFileAttributes.class).fileKey()
                : null;
    }

    private static String text(File file) {
        try {
            return Files.readString(file.toPath());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The files beside the run, its lock and the folder of its kept copies. */
    private static List<Path> left(Path place) throws IOException {
        List<String> own = List.of("run", ".run.lock", "run.kept");
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(file -> !own.contains(file.getFileName().toString()))
                    .toList();
        }
    }
}
