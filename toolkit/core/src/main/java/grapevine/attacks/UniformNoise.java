package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.base.Records;
import grapevine.core.Attack;
import java.util.random.RandomGenerator;

/**
 * Attackers send independent numbers that are uniform in [0, bound). Unlike those of {@link GaussianNoise}, their
 * messages share a direction: any two have a cosine of about 3/4.
 *
 * <pre>{@code Experiment.federated(15, 15).algorithm(new ParallelSgd(0.2)).attack(3, new UniformNoise())}</pre>
 *
 * <p>The attack of Almasi, Mishra, Vamanan, Ravi, <a href="https://arxiv.org/abs/2302.05865">Flag Aggregator</a>, ICLR
 * 2024.
 *
 * @param bound the end of the interval, > 0
 */
public record UniformNoise(double bound) implements Attack {

    public UniformNoise {
        Records.require(
                bound > 0 && Double.isFinite(bound), "UniformNoise(bound) needs a finite bound > 0, got " + bound);
    }

    /** Uses [0, 1). */
    public UniformNoise() {
        this(1);
    }

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        double[] noise = new double[Math.toIntExact(own.size())];
        for (int k = 0; k < noise.length; k++) noise[k] = bound * random.nextDouble();
        return own.getManager().create(noise, own.getShape()).toType(own.getDataType(), false);
    }
}
