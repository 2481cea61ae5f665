package grapevine.lab.trials;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Other machines that do jobs: the method {@code run} of a {@code Cluster}. */
@FunctionalInterface
public interface Machines {
    void run(Supplier<List<byte[]>> ready, BiConsumer<Integer, String> answered);
}
