package grapevine.simulation.internal.rounds;

import grapevine.simulation.internal.network.ObservedReferences;
import grapevine.simulation.internal.network.RunRules;

/** The release that has begun a run, as far as its rules differ from today's. Saved runs, forks and repetitions keep it. */
public interface Release {
    Release CURRENT = run -> new ObservedReferences(run.plan().task().layout());

    RunRules rulesFor(Execution<?> run);
}
