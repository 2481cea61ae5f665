package grapevine.benchmarks;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * The measurements of one workload; NaN where a number does not apply.
 *
 * @param workload the operation and its size
 * @param engine the DJL engine, or what else was measured
 * @param clients n
 * @param milliseconds per round or copy
 * @param error half the width of the 99.9 % confidence interval of {@code milliseconds}
 * @param bytes how many bytes a round must read and write at least
 * @param mebibytes the peak memory
 */
record Row(
        String workload,
        String engine,
        double clients,
        double milliseconds,
        double error,
        double bytes,
        double mebibytes) {
    private static final double NONE = Double.NaN;

    /** Converts a result of JMH. */
    static Row of(RunResult run) {
        BenchmarkParams chosen = run.getParams();
        Map<String, String> parameters = new LinkedHashMap<>();
        chosen.getParamsKeys().forEach(key -> parameters.put(key, chosen.getParam(key)));
        String name = chosen.getBenchmark().substring(chosen.getBenchmark().lastIndexOf('.') + 1);
        double unit = chosen.getTimeUnit().toNanos(1) / (double) TimeUnit.MILLISECONDS.toNanos(1);
        Result<?> time = run.getPrimaryResult(),
                memory = run.getSecondaryResults().get(PeakMemory.NAME);
        double peak = memory == null ? NONE : memory.getScore();
        return of(name, parameters, time.getScore() * unit, time.getScoreError() * unit, peak);
    }

    /**
     * Makes the row of a benchmark.
     *
     * @param name the name of its method
     * @param parameters by name
     */
    static Row of(String name, Map<String, String> parameters, double milliseconds, double error, double mebibytes) {
        Map<String, String> others = new LinkedHashMap<>(parameters);
        String engine = others.containsKey("engine") ? others.remove("engine") : "";
        String clients = others.remove("clients");
        StringBuilder workload = new StringBuilder(name).append(' ');
        others.forEach(
                (key, value) -> workload.append(key).append('=').append(value).append(' '));
        double n = clients == null ? NONE : Double.parseDouble(clients);
        return new Row(
                workload.toString().trim(),
                engine,
                n,
                milliseconds,
                error,
                switch (name) {
                    case "mix" -> 2 * Float.BYTES * n * Double.parseDouble(parameters.get("d"));
                    case "copy" -> 2e6 * CopyingBenchmark.MEGABYTES;
                    default -> NONE;
                },
                mebibytes);
    }

    double roundsPerSecond() {
        return 1000 / milliseconds;
    }

    double gigabytesPerSecond() {
        return bytes * roundsPerSecond() * 1e-9;
    }
}
