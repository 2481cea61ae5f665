package grapevine.lab.store;

import ai.djl.engine.Engine;
import grapevine.base.Quoted;
import grapevine.base.stored.Persistent;
import grapevine.core.History;
import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.core.evaluation.TestSample;
import grapevine.lab.report.Platform;
import grapevine.lab.report.Tolerance;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.setup.TaskStarts;
import grapevine.machine.gpu.Devices;
import grapevine.simulation.Simulation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * What a run with a user's code measured after its first rounds. It is stored with the run, and computed again before the
 * run is reused, since a hash of code cannot see all that the code reads.
 *
 * @param numbers the mean of each metric, and the traffic and the virtual time; null if the run had diverged by then
 * @param machine a hash of the system and processor; null if it is unknown or a GPU, whose rounding may differ
 * @param batch the same for all runs that one call of a sweep, a claim or a scheduler computed; null: unknown
 */
@Persistent("saved runs, saved and published sweeps, and the answers of jobs")
public record FirstRounds(int round, Map<String, Double> numbers, String machine, String batch) {
    static final int LATEST = 10; // the round, if none before it is measured
    private static final String THIS_MACHINE =
            DigestUtils.sha256Hex(Platform.CURRENT).substring(0, 8);

    /** The relative difference that the rounding of another machine may explain, as for {@code verify}. */
    private static final double ELSEWHERE = 0.01;

    private static final String BYTES = "bytes sent", MESSAGES = "messages sent", TIME = "virtual time";

    /** The round after which a run is observed: its first measured one, unless that comes late. */
    static int roundOf(Setup setup) {
        return Math.min(LATEST, Objects.requireNonNullElse(setup.observation().evaluateEvery(), 1));
    }

    /**
     * What was measured here.
     *
     * @param setup null for a computation that is no experiment
     */
    public static FirstRounds of(Measurement row, Setup setup) {
        boolean gpu =
                setup != null && Devices.of(Engine.getEngine(setup.runsOn())).isGpu();
        return new FirstRounds(row.round(), numbers(row), gpu ? null : THIS_MACHINE, null);
    }

    /** The first measurement after a round, or else the last one, of a run that was stored without its first rounds. */
    public static FirstRounds after(int round, History history) {
        Measurement row = history.rows().stream()
                .filter(measured -> measured.round() > round)
                .findFirst()
                .orElse(history.last());
        return ofEarlier(row);
    }

    /** What a stored history has, from a machine that is not known. */
    static FirstRounds ofEarlier(Measurement row) {
        return new FirstRounds(row.round(), numbers(row), null, null);
    }

    /** A run that diverged within these rounds. */
    public static FirstRounds diverged(int rounds) {
        return new FirstRounds(rounds, null, null, null);
    }

    private static Map<String, Double> numbers(Measurement row) {
        Map<String, Double> numbers = new LinkedHashMap<>();
        for (String metric : row.values().keySet())
            if (!TestSample.isFinalScore(row, metric)) numbers.put(metric, row.mean(metric));
        numbers.putIfAbsent(BYTES, (double) row.bytes());
        numbers.putIfAbsent(MESSAGES, (double) row.messages());
        numbers.putIfAbsent(TIME, row.time());
        return numbers;
    }

    /** They belong to this batch, unless they have one. */
    public FirstRounds inBatch(String name) {
        return batch != null ? this : new FirstRounds(round, numbers, machine, name);
    }

    /** Computes them again from the start of an experiment, within its rounds and bytes; see {@link #difference}. */
    public Optional<String> differenceFromStart(Setup setup, int rounds, long bytes) {
        Setup unsaved = setup.unsaved();
        try (Simulation<?> copy =
                RunNoise.named(unsaved, Lineage.NONE).start(unsaved, unsaved.initialModel(), round > 0)) {
            return differenceAfter(copy, setup, () -> copy.run(Math.min(round, rounds), bytes, done -> {}));
        }
    }

    /** Advances a simulation, and compares what it then measures. */
    Optional<String> differenceAfter(Simulation<?> copy, Setup setup, Runnable advance) {
        try {
            advance.run();
        } catch (NotFinite diverged) {
            return numbers == null ? Optional.empty() : Optional.of("it now diverges in its first rounds");
        }
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("the check was interrupted");
        if (numbers == null) return Optional.of("it had diverged, and now does not");
        Measurement now = TestSample.usedIn(numbers.keySet()) ? copy.latest() : copy.latestFull();
        return difference(of(now, setup), TaskStarts.tolerance(setup, round));
    }

    /** The first number that differs by more than rounding, in words; empty if there is none. */
    public Optional<String> difference(FirstRounds now, Tolerance here) {
        Tolerance tolerance = machine != null && machine.equals(now.machine)
                ? here
                : new Tolerance(ELSEWHERE, here.distance(), here.clients());
        for (Map.Entry<String, Double> then : numbers.entrySet()) {
            double before = then.getValue(), after = now.numbers.getOrDefault(then.getKey(), Double.NaN);
            if (Double.compare(before, after) != 0 && !tolerance.covers(then.getKey(), before, after))
                return Optional.of(Quoted.of(then.getKey()) + (round > 0 ? " after round " + round : "") + " was "
                        + (float) before + ", and now is " + (float) after);
        }
        return Optional.empty();
    }

    /** Takes the first rounds of a run while it is computed. */
    public static final class Recorder {
        private final Setup setup;
        private final int round;
        private FirstRounds taken;

        /** It measures nothing for an experiment of shipped parts. */
        public Recorder(Setup setup) {
            this.setup = setup;
            round = RunIdentity.hasOwnCode(setup) ? roundOf(setup) : -1;
        }

        public void afterRound(Simulation<?> loop) {
            if (loop.round() == round) taken = of(loop.latest(), setup);
        }

        /**
         * Null if they are not needed.
         *
         * @param history null if the run has diverged
         */
        public FirstRounds result(History history) {
            if (taken != null || round < 0) return taken;
            if (history == null) return diverged(round);
            return history.last().round() < round
                    ? of(history.last(), setup)
                    : after(0, history); // or a checkpoint skipped them
        }
    }
}
