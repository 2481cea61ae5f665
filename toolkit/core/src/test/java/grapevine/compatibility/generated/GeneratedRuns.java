package grapevine.compatibility.generated;

import com.google.gson.Gson;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.core.Measurement;
import grapevine.fixtures.StandardError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs generated experiments on whichever Grapevine is on the class path, and writes a line of JSON for each.
 * toolkit/checks/comparison.py compares those of the last release with today's.
 *
 * <p>The arguments are the output, a folder, and the first and the last seed. A run is saved half-way into the folder,
 * unless it is there already; in that case it is also resumed from there.
 */
public final class GeneratedRuns {
    private static final int HALF = 5;

    private GeneratedRuns() {}

    public static void main(String[] arguments) throws IOException {
        List<String> lines = new ArrayList<>();
        for (long seed = Long.parseLong(arguments[2]); seed <= Long.parseLong(arguments[3]); seed++)
            lines.add(new Gson().toJson(outcome(seed, Path.of(arguments[1], seed + ".run"))));
        Files.write(Path.of(arguments[0]), lines);
    }

    private static Map<String, Object> outcome(long seed, Path file) {
        Map<String, Object> outcome = new LinkedHashMap<>(Map.of("seed", seed));
        GeneratedExperiment generated = new GeneratedExperiment(seed);
        boolean saved = Files.exists(file);
        List<String> warnings = StandardError.warningsOf(() -> outcome.put("result", result(() -> {
            Experiment experiment = generated.experiment();
            outcome.put("call", experiment.toString());
            Run run = experiment.run(HALF);
            return saved ? run : run.save(file);
        })));
        outcome.put("warnings", warnings.stream().distinct().sorted().toList());
        outcome.put("traits", generated.traits());
        if (!saved) return outcome;
        List<String> notes = StandardError.linesOf(() -> outcome.put(
                "resumed",
                result(() -> new GeneratedExperiment(seed).experiment().resume(file))));
        outcome.put(
                "corrected",
                notes.stream().filter(line -> line.contains("today's rules")).collect(Collectors.joining()));
        return outcome;
    }

    /** Where a run ends after its second half, or why it does not get there. */
    private static Map<String, Object> result(Supplier<Run> firstHalf) {
        try (Run run = firstHalf.get()) {
            Measurement last = run.run(HALF).history().last();
            return Map.of(
                    "models", Arrays.deepHashCode(run.models()),
                    "messages", last.messages(),
                    "bytes", last.bytes(),
                    "time", last.time());
        } catch (RuntimeException refused) {
            return Map.of("refusal", String.valueOf(refused.getMessage()));
        }
    }
}
