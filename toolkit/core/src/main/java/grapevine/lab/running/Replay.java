package grapevine.lab.running;

import ai.djl.ndarray.NDArray;
import grapevine.base.Quoted;
import grapevine.charts.Live;
import grapevine.core.OnUpdates;
import grapevine.core.arrays.NotFinite;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.RunNoise;
import grapevine.machine.Windows;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Repeats a run from its start on a copy, with its forks and a line of progress. It does not need the run to stay open.
 *
 * @param setup the settings after the last fork
 * @param rounds the number of rounds that the run has done
 * @param data the checksum of the run's data
 * @param models a summary of its models, by which a repetition is recognised
 */
public record Replay(Setup setup, Lineage lineage, int rounds, String data, List<Double> models) {

    private static final long QUIET = 2_000_000_000L; // nanoseconds before progress is shown

    Replay(Setup setup, Lineage lineage, Simulation<?> loop, String data) {
        this(setup, lineage, loop.round(), data, summary(loop));
    }

    /** The settings of a round, counted from 1. */
    public Setup setup(int round) {
        for (Lineage.Fork fork : lineage.forks())
            if (round <= fork.round()) return fork.before().get();
        return setup;
    }

    /**
     * Hands a copy that logs its messages to a function, and closes it afterwards. The function also gets a step, which
     * does one more round of the copy, up to the next fork.
     *
     * @param call for error messages
     * @param done the rounds that the copy has done when the function gets it
     * @param last the round up to which the function may advance it
     */
    public <T> T from(String call, int done, int last, BiFunction<Simulation<?>, Runnable, T> use) {
        List<T> result = new ArrayList<>();
        logged(call, "run the experiment again", done, last, (copy, step) -> result.add(use.apply(copy, step)))
                .close();
        return result.get(0);
    }

    /** A copy that has logged the run's last round, which the caller closes. */
    Simulation<?> withLastMessages(String call, String remedy) {
        return logged(call, remedy, rounds - 1, rounds, (copy, step) -> step.run());
    }

    private Simulation<?> logged(
            String call, String remedy, int done, int last, BiConsumer<Simulation<?>, Runnable> use) {
        String needs = call + " needs to repeat the run, got ",
                changed = ", as after a change of its code, its data or a rule of Grapevine; ";
        if (!data.equals(setup.learning().checksum()))
            throw new IllegalStateException(needs + "other data" + changed + remedy);
        try {
            return repeat(
                    "repeating the run for " + call, setup, lineage, done, last, Replay::advance, (copy, progress) -> {
                        copy.logMessages();
                        use.accept(copy, () -> {
                            advance(copy, copy.round() + 1, progress);
                            if (copy.round() == rounds && !models.equals(summary(copy)))
                                throw new IllegalStateException(needs + "other models" + changed + remedy);
                        });
                    });
        } catch (CancellationException interrupted) {
            throw new IllegalStateException(needs + "an interrupt; ask again", interrupted);
        }
    }

    /**
     * A copy of a run after this many rounds and the forks up to then, which the caller closes.
     *
     * @throws CancellationException if the thread is interrupted
     */
    static Simulation<?> upTo(String title, Setup setup, Lineage lineage, int rounds) {
        return repeat(title, setup, lineage, rounds, rounds, Replay::advance, (copy, progress) -> {});
    }

    /**
     * Repeats at most this many rounds of a run, and shows the copy to a function after each, as long as that returns true.
     *
     * @throws CancellationException if the thread is interrupted
     */
    static void roundByRound(String title, Setup setup, Lineage lineage, int rounds, Predicate<Simulation<?>> goesOn) {
        Advance watched = (copy, until, progress) -> {
            while (copy.round() < until)
                if (!advance(copy, copy.round() + 1, progress) || !goesOn.test(copy)) return false;
            return true;
        };
        repeat(title, setup, lineage, rounds, rounds, watched, (copy, progress) -> {})
                .close();
    }

    private interface Advance {
        /** Brings a copy to a round; false if the repetition ends before it. */
        boolean to(Simulation<?> copy, int until, IntConsumer progress);
    }

    private static Simulation<?> repeat(
            String title,
            Setup setup,
            Lineage lineage,
            int done,
            int last,
            Advance advance,
            BiConsumer<Simulation<?>, IntConsumer> then) {
        long start = System.nanoTime();
        List<Live> live = new ArrayList<>(); // empty as long as nobody has to wait
        int[] reached = {0};
        IntConsumer progress = round -> {
            reached[0] = round;
            if (live.isEmpty() && System.nanoTime() - start > QUIET) live.add(Live.start(title, round, last));
            live.forEach(line -> line.update(round, "", () -> null));
        };
        List<Lineage.Fork> forks = lineage.forks();
        Setup first = forks.isEmpty() ? setup : forks.get(0).before().get();
        Lineage named = RunNoise.named(setup, lineage);
        Simulation<?> copy = named.after(0).start(first, first.initialModel(), done > 0);
        boolean references = Stream.concat(Stream.of(setup), lineage.readable()).anyMatch(Replay::measuresUpdates);
        try {
            if (references && !forks.isEmpty()) copy.forkHistory().keepReferences();
            for (int k = 0; k < forks.size() && forks.get(k).round() <= done; k++) {
                if (!advance.to(copy, forks.get(k).round(), progress)) return copy;
                Setup after = k + 1 < forks.size() ? forks.get(k + 1).before().get() : setup;
                try (Simulation<?> parent = copy) {
                    copy = named.after(k + 1).start(after, null, false);
                    if (references) copy.forkHistory().keepReferences();
                    copy.continueFrom(parent);
                    copy.markFork(parent);
                }
            }
            if (advance.to(copy, done, progress)) then.accept(copy, progress);
            return copy;
        } catch (RuntimeException | Error failed) {
            copy.close();
            throw failed;
        } finally {
            live.forEach(line -> line.finish(reached[0], "", () -> null));
        }
    }

    private static boolean measuresUpdates(Setup setup) {
        return (setup.attackers() != null
                        && (setup.served() || setup.attackers().attack() instanceof OnUpdates))
                || (setup.served() && setup.channel().compress() != null)
                || setup.channel().compressAnswers() != null;
    }

    /** Gives a new fork the earlier messages from which it measures updates; false if its run cannot be repeated. */
    boolean restoreReferences(Simulation<?> fork) {
        try (Simulation<?> past = upTo("repeating the run for its fork", setup, lineage, rounds)) {
            if (!models.equals(summary(past))) return false;
            fork.forkHistory().copyReferences(past.forkHistory());
            return true;
        } catch (IllegalArgumentException | NotFinite changed) {
            return false;
        }
    }

    private static boolean advance(Simulation<?> copy, int until, IntConsumer progress) {
        copy.run(until - copy.round(), progress);
        if (copy.round() < until) throw new CancellationException("repeating the run was interrupted");
        return true;
    }

    private static List<Double> summary(Simulation<?> loop) {
        double[] summary = loop.state(parts -> {
            NDArray X = (NDArray) parts.get("models"); // equal rows may be kept once in only one of two equal runs
            return RunTables.summary(Windows.equalRows(X) ? X.get("0:1") : X);
        });
        return Arrays.stream(summary).boxed().toList();
    }

    /** The error of an attack that does not fit the run. */
    public static IllegalArgumentException refusal(String call, String needs, String got, String remedy) {
        return new IllegalArgumentException(call + " needs " + needs + ", got " + Quoted.of(got) + "; " + remedy
                + ". This refusal proves no safety");
    }
}
