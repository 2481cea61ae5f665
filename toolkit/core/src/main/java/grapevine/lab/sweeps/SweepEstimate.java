package grapevine.lab.sweeps;

import grapevine.data.Dataset;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.lab.live.LiveRun;
import grapevine.lab.report.RunPlan;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.ReuseCheck;
import grapevine.lab.trials.Job;
import grapevine.simulation.Observation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

/** Counts the runs that sweeps still need, and estimates their time from a few rounds. */
public final class SweepEstimate {
    private static final int FEW = 32, GROWTH = 8; // test examples at first, and the factor while measuring is quick
    private static final double LONG = 2, ENOUGH = 0.2; // seconds
    private static final int MOST = 1000; // rounds
    private static final int USUAL_INTERVAL = 10; // rounds between two measurements

    /** The speeds that took long to measure, which serve all experiments of the same size. */
    private final Map<List<Object>, Speed> costly = new HashMap<>();

    /** The seconds of one round and of one measurement. */
    private record Speed(double round, double measurement) {}

    /** Data with only their first test examples. */
    private record FewTests(Source data, int most) implements Source {
        @Override
        public Dataset load() {
            Dataset all = data.load();
            int kept = Math.min(most, all.test().size());
            return all.with(all.train(), all.test().at(IntStream.range(0, kept).toArray()));
        }

        @Override
        public Partition partition() {
            return data.partition();
        }
    }

    /** Adds the sweep to the plan, and returns its results so far. Rates that are still to tune are taken from the grid. */
    public SweepTrials add(RunPlan plan, String name, SweepSettings sweep, int rounds) {
        SweepPlan planned = SweepPlan.of(sweep, rounds);
        SweepTrials results;
        try {
            results = new SweepTrials(planned, new ReuseCheck());
        } catch (RuntimeException refused) {
            plan.add(name, (int) sweep.runs(), rounds, refused.getMessage());
            throw refused;
        }
        int runs = results.size() - results.done();
        try {
            plan.add(
                    name,
                    runs,
                    rounds,
                    results.cells.stream().mapToDouble(this::seconds).sum());
        } catch (RuntimeException failed) {
            if (Thread.currentThread().isInterrupted()) throw failed;
            plan.add(name, runs, rounds, Objects.requireNonNullElse(failed.getMessage(), failed.toString()));
        }
        return results;
    }

    private double seconds(Cell cell) {
        List<Job> jobs = cell.assumeTuned();
        if (jobs.isEmpty()) return 0;
        Speed speed = speed(jobs.get(jobs.size() - 1)
                .setup()
                .unsaved()
                .with(Observation::evaluateOn)
                .to(null));
        double seconds = 0;
        for (Job job : jobs) {
            int every = Objects.requireNonNullElse(job.setup().observation().evaluateEvery(), USUAL_INTERVAL);
            seconds += job.rounds() * speed.round
                    + fullTests(job.setup(), 1 + Math.ceil((double) job.rounds() / every)) * speed.measurement;
        }
        return seconds;
    }

    /** How many tests on the whole test set these measurements and the final scores amount to. */
    private static double fullTests(Setup setup, double measurements) {
        Integer sample = setup.observation().evaluateOn();
        if (sample == null || !(setup.learning() instanceof FromData from)) return measurements;
        double share = (double) sample / from.data().load().test().size();
        return share < 1 ? measurements * share + 1 : measurements;
    }

    private Speed speed(Setup setup) {
        List<Object> size = Arrays.asList(
                setup.learning() instanceof FromData from ? Arrays.asList(from.data(), from.model()) : setup.learning(),
                setup.topology().clients(),
                setup.training().batch(),
                setup.training().localSteps(),
                setup.timing(),
                setup.engine());
        if (costly.containsKey(size)) return costly.get(size);
        Speed speed = setup.learning() instanceof FromData from
                ? measure(setup, from.data().forSeed(setup.seed()))
                : measure(setup);
        if (speed.round + speed.measurement > LONG) costly.put(size, speed);
        return speed;
    }

    /** Only a long measurement is scaled up to all test examples, since a short one may hardly depend on their number. */
    private static Speed measure(Setup setup, Source data) {
        int tests = data.load().test().size();
        for (int some = FEW; some < tests / 2; some = (int) Math.min(tests, (long) GROWTH * some)) {
            Speed few = measure(setup.with(FromData::data).to(new FewTests(data, some)), 0);
            if (few.measurement > LONG || few.round > LONG) return new Speed(few.round, few.measurement * tests / some);
        }
        return measure(setup);
    }

    private static Speed measure(Setup setup) {
        return measure(setup, ENOUGH);
    }

    /** The first round and the first measurement are not timed, since they also prepare the model. */
    private static Speed measure(Setup setup, double seconds) {
        try (LiveRun run = LiveRun.of(setup.with(Observation::evaluateEvery).to(Integer.MAX_VALUE))) {
            run.run(1, round -> {});
            long begun = System.nanoTime();
            int rounds = 0;
            do run.run(1, round -> {});
            while (++rounds < MOST && since(begun) < seconds);
            double round = since(begun) / rounds;
            if (Thread.currentThread().isInterrupted()) throw new CancellationException("the estimate was interrupted");
            begun = System.nanoTime();
            run.simulation().latest();
            return new Speed(round, since(begun));
        }
    }

    private static double since(long begun) {
        return (System.nanoTime() - begun) / 1e9;
    }
}
