package grapevine.benchmarks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.core.Engines;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** The two matrix products alone that each client needs for the gradient of softmax regression on 28x28 images. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class ProductsBenchmark {
    private static final int PIXELS = 28 * 28;
    private static final int CLASSES = 10;

    /** The DJL engine. */
    @Param("PyTorch")
    public String engine;

    @Param("1000")
    public int clients;

    /** Examples per client. */
    @Param("8")
    public int batch;

    private NDManager manager;
    private NDArray images;
    private NDArray weights;
    private NDArray errors;

    /** Makes the arrays, with a row for each class as in a model. With a column for each, products can take twice as long. */
    @Setup
    public void open() {
        manager = Engines.manager(engine);
        images = manager.randomUniform(0, 1, new Shape(clients, batch, PIXELS));
        weights = manager.randomUniform(0, 1, new Shape(clients, CLASSES, PIXELS));
        errors = manager.randomUniform(0, 1, new Shape(clients, CLASSES, batch));
    }

    /** The logits, and the gradients from the errors of the logits. */
    @Benchmark
    public void products() {
        try (NDArray transposed = images.transpose(0, 2, 1)) {
            weights.matMul(transposed).close();
        }
        errors.matMul(images).close();
    }

    /** Frees the arrays. */
    @TearDown
    public void close() {
        manager.close();
    }
}
