package grapevine.algorithms.internal;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.DataType;
import grapevine.base.SeededRandom;
import grapevine.core.Local;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** Random generators for choices that each client makes in plain Java. */
public final class ClientRandom {

    private ClientRandom() {}

    /** One for each row of X. It depends only on the seed, the client and its number of steps so far. */
    public static List<RandomGenerator> of(Local local, NDArray X) {
        double[] seeds =
                local.gaussian(X.get(":, 0:1")).toType(DataType.FLOAT64, false).toDoubleArray();
        return Arrays.stream(seeds)
                .<RandomGenerator>mapToObj(seed -> new SeededRandom(Double.doubleToLongBits(seed)))
                .toList();
    }
}
