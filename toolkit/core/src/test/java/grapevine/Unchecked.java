package grapevine;

import grapevine.lab.live.LiveRun;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Training;

/** Runs an experiment with choices that it does not use, as a stored run or one of a comparison may have them. */
public final class Unchecked {
    private Unchecked() {}

    /** The experiment without its choices about data, so that it can take a task. */
    public static Experiment withoutData(Experiment experiment) {
        return Experiment.of(experiment
                .setup()
                .with(Setup::learning)
                .to(new FromData())
                .with(Training::batch)
                .to(new Training().batch()));
    }

    public static Run run(Experiment experiment, int rounds) {
        return Run.of(LiveRun.of(experiment.setup()).announced()).run(rounds);
    }
}
