package grapevine.attacks;

import grapevine.base.Records;
import grapevine.core.Metric;
import grapevine.core.Snapshot;
import grapevine.data.Poisoning;
import java.util.Map;

/**
 * The share of test examples that get the answer which an attack wants, {@code attackSuccess}, also in a run without that
 * attack. It is the baseline of a backdoor, since an honest model also gives that answer at times.
 *
 * <pre>{@code Experiment.ring(8).metric(new AttackSuccess(new Backdoor(0))).run(20).value("attackSuccess")}</pre>
 *
 * <p>A sweep in which some cells poison data adds it to the others, with the attack of the most similar cell.
 *
 * @param attack one that poisons data
 */
public record AttackSuccess(Poisoning attack) implements Metric {

    public AttackSuccess {
        Records.require(attack != null, "AttackSuccess(attack) needs an attack that poisons data, got null");
    }

    @Override
    public void check(Snapshot start) {
        Records.require(
                start.task() instanceof Poisoning.Scorer, "AttackSuccess needs data with classes, got another task");
        ((Poisoning.Scorer) start.task()).measureOnly(attack);
    }

    /** It is one of the task's scores, which every run measures. */
    @Override
    public Map<String, double[]> measure(Snapshot snapshot) {
        return Map.of();
    }
}
