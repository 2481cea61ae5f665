package grapevine.lab.trials;

import grapevine.base.stored.Persistent;
import grapevine.lab.setup.Setup;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The {@link Job} of a claim with its {@link Scoring}, as job files hold them. */
@Persistent(value = "job files", name = "grapevine.ClaimJob")
record ClaimJob(
        String name,
        String code,
        Setup setup,
        String data,
        int rounds,
        long budget,
        double time,
        ToDoubleFunction<?> measure,
        Object trial,
        double value,
        long seed,
        boolean heldOut,
        String metric,
        String unit) {

    static ClaimJob of(Job job, Setup sent, String data) {
        Scoring by = job.scoring();
        return new ClaimJob(
                by.contender(),
                by.code(),
                sent,
                data,
                job.rounds(),
                job.budget(),
                job.time(),
                by.measure(),
                by.trial(),
                by.value(),
                by.seed(),
                job.tunes(),
                by.metric(),
                by.unit());
    }

    Job job(OwnFunctions functions) {
        Scoring scoring = new Scoring(name, code, measure, trial, value, seed, metric, unit, functions);
        return new Job(name, setup, data, rounds, budget, time, () -> null, List.of(), heldOut, scoring);
    }
}
