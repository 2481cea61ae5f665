package grapevine.benchmarks;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * {@code ./lab bench}: runs the benchmarks selected by JMH's options, by default those of this package, and prints one
 * table. The system property {@code bench.csv} names the file for the table, beside which the picture of {@link Growth}
 * is saved; {@code bench.python} and {@code bench.script} name the Python to compare with, and one of its scripts.
 * {@link Reports} adds the tables that compare whole experiments.
 */
public final class Bench {
    private Bench() {}

    /** Runs JMH with these options. */
    public static void main(String[] options) throws Exception {
        CommandLineOptions line = parse(options);
        if (asks(line)) {
            org.openjdk.jmh.Main.main(options);
            if (line.shouldHelp() || line.shouldList() || line.shouldListWithParams()) System.out.print(Reports.HELP);
            return;
        }
        List<Report> reports = reports(line);
        if (Reports.needsJmh(line)) report(measured(line));
        for (Report chosen : reports) Reports.print(chosen, List.of(options));
    }

    private static List<Report> reports(CommandLineOptions line) {
        try {
            return Reports.chosen(line);
        } catch (IllegalArgumentException e) {
            System.err.println("lab: bench: " + e.getMessage());
            System.exit(1);
            throw new AssertionError(e);
        }
    }

    private static CommandLineOptions parse(String[] options) {
        try {
            return new CommandLineOptions(options);
        } catch (CommandLineOptionException e) {
            System.err.println("lab: bench: " + e.getMessage() + "; ./lab bench -h explains the options");
            System.exit(1);
            throw new AssertionError(e);
        }
    }

    private static boolean asks(CommandLineOptions line) {
        return line.shouldHelp()
                || line.shouldList()
                || line.shouldListWithParams()
                || line.shouldListProfilers()
                || line.shouldListResultFormats();
    }

    private static List<Row> measured(CommandLineOptions line) throws RunnerException {
        ChainedOptionsBuilder all = new OptionsBuilder().parent(line).addProfiler(PeakMemory.class);
        if (line.getIncludes().isEmpty()) all.include(Bench.class.getPackageName() + "\\.");
        return new Runner(all.build())
                .run().stream()
                        .filter(run -> run.getParams().getMode() == Mode.AverageTime)
                        .map(Row::of)
                        .toList();
    }

    private static void report(List<Row> rows) throws IOException {
        System.out.println();
        Table table = new Table(rows);
        System.out.print(table.text());
        Path csv = Path.of(System.getProperty("bench.csv", "bench.csv"));
        try (Writer out = Files.newBufferedWriter(csv)) {
            table.csv(out);
        }
        System.out.println(csv);
        Growth growth = new Growth(rows);
        if (growth.exponent() > 0) System.out.println(growth.chart().save(csv.resolveSibling("growth.png")));
    }
}
