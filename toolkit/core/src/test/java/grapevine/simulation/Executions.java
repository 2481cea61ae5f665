package grapevine.simulation;

import grapevine.simulation.rounds.Execution;

/** Lets tests in other packages reach the rounds of a simulation. */
public final class Executions {
    private Executions() {}

    public static Execution<?> of(Simulation<?> simulation) {
        return simulation.execution();
    }
}
