package grapevine.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * Runs the trials of a report in {@link TrialWorker} processes with the Java options of this one, and prints the progress.
 *
 * @param options the command line that chose the report
 */
record TrialProcesses(Report report, List<String> options) {
    private static final Pattern PROGRESS = Pattern.compile("round \\d+/\\d+ "); // ends each run(rounds)

    /** Times one trial in a process of its own, so that the peak memory is that of the trial. */
    TrialResult alone(int trial) throws IOException, InterruptedException {
        return worker(trial, trial + 1).get(0);
    }

    /** Times all trials in one process, which has to warm up only once. If it ends early, another one goes on. */
    List<TrialResult> together() throws IOException, InterruptedException {
        List<TrialResult> results = new ArrayList<>();
        int all = report.trials.size();
        while (results.size() < all) results.addAll(worker(results.size(), all));
        return results;
    }

    /** The results of the first trials of a range, at least one. */
    private List<TrialResult> worker(int from, int to) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command(from, to)).redirectErrorStream(true);
        builder.environment().keySet().removeAll(List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS")); // in the command
        Process process = builder.start();
        List<TrialResult> results = new ArrayList<>();
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (TrialResult.isLine(line)) results.add(shown(from + results.size(), TrialResult.parse(line)));
                else if (!PROGRESS.matcher(line).lookingAt()) System.out.println(line);
            }
            int status = process.waitFor();
            if (results.isEmpty() || (status != 0 && from + results.size() < to))
                results.add(
                        shown(from + results.size(), TrialResult.failed("failed: Java ended with status " + status)));
        } finally {
            process.destroyForcibly();
        }
        return results;
    }

    private List<String> command(int from, int to) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(line().getJvmArgsAppend().orElse(List.of()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), TrialWorker.class.getName()));
        command.addAll(List.of(report.name, String.valueOf(from), String.valueOf(to)));
        command.addAll(options);
        return command;
    }

    private CommandLineOptions line() {
        try {
            return new CommandLineOptions(options.toArray(String[]::new));
        } catch (CommandLineOptionException e) {
            throw new IllegalStateException("Bug: JMH has accepted these options before: " + options, e);
        }
    }

    private TrialResult shown(int trial, TrialResult result) {
        List<Trial> trials = report.trials;
        String outcome =
                result.measured() ? String.format(Locale.ROOT, "%.2f ms", result.milliseconds()) : result.note();
        System.out.printf(
                Locale.ROOT,
                "%d of %d: %s: %s%n",
                trial + 1,
                trials.size(),
                trials.get(trial).label(),
                outcome);
        return result;
    }
}
