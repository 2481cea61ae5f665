package grapevine.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A table that compares rounds of experiments, run through {@link grapevine.Experiment} as users run them.
 *
 * <p>Reports read JMH's options, but time the rounds themselves. JMH cannot alternate between two experiments, leave out
 * the measurement that ends each {@code run(rounds)}, or stop a process that takes too much memory.
 */
abstract class Report {
    /** The name on the command line. */
    final String name;

    /** The experiments; equal options give the same list in every process. */
    final List<Trial> trials = new ArrayList<>();

    /** The time and memory for each trial; the constructor of a report with trials sets it. */
    Budget budget;

    Report(String name) {
        this.name = name;
    }

    /** What is measured, in a few lines above the table. */
    abstract String caption();

    /** Measures the trials and makes the table. */
    abstract TextTable measure(TrialProcesses processes) throws IOException, InterruptedException;
}
