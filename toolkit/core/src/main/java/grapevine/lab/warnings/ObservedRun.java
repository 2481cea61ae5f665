package grapevine.lab.warnings;

import grapevine.simulation.Simulation;
import grapevine.simulation.state.AlgorithmUsage;
import java.util.function.Supplier;

/**
 * What is known of a run for its warnings.
 *
 * @param loop a simulation of its setup, which is asked for only if an option needs it
 */
public record ObservedRun(Supplier<Simulation<?>> loop, AlgorithmUsage usage) {
    /** The number of weights of a model. */
    int weights() {
        return loop.get().task().layout().size();
    }
}
