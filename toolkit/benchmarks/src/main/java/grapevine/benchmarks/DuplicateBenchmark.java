package grapevine.benchmarks;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** A new copy of all clients' numbers: the limit for a round of {@link GrowthBenchmark}, which makes a new state. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 1, jvmArgsAppend = "-Xms2g") // a heap that shrinks and grows would double the time
public class DuplicateBenchmark {
    @Param("1000000")
    public int clients;

    /** How many numbers each client has. */
    @Param("10")
    public int d;

    private double[] numbers;

    /** Makes the numbers. */
    @Setup
    public void open() {
        numbers = new double[clients * d];
    }

    /** Copies them. */
    @Benchmark
    public double[] duplicate() {
        return numbers.clone();
    }
}
