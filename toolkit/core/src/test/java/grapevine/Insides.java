package grapevine;

import grapevine.base.Facade;
import grapevine.base.Facades;
import grapevine.lab.store.JobParcel;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.sweeps.SweepPlan;
import grapevine.lab.sweeps.SweepTrials;
import grapevine.lab.trials.Job;
import grapevine.lab.trials.SentJobs;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The machinery behind the types that users type. */
final class Insides {
    private Insides() {}

    static <T> T of(Facade<T> facade) {
        return Facades.inside(facade);
    }

    static SweepPlan plan(Sweep sweep, int rounds) {
        return SweepPlan.of(of(sweep), rounds);
    }

    /** The results of a sweep before it has run. */
    static Results unstarted(Sweep sweep, int rounds) {
        return new Results(new SweepTrials(plan(sweep, rounds), new ReuseCheck()));
    }

    static Run fork(Run run, UnaryOperator<Experiment> change, Consumer<String> notes, Consumer<String> warnings) {
        return Run.of(of(run).fork(Experiment.ofSettings(change), notes, warnings));
    }

    /** A job as it is sent. */
    static byte[] bytes(Job job) {
        return JobParcel.pack(SentJobs.contents(job));
    }
}
