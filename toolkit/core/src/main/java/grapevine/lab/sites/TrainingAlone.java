package grapevine.lab.sites;

import static grapevine.base.Records.require;

import grapevine.SiteGains;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.LocalOnly;
import grapevine.algorithms.Scaffold;
import grapevine.base.stored.Persistent;
import grapevine.channel.Availability;
import grapevine.channel.Channel;
import grapevine.channel.Timing;
import grapevine.charts.Live;
import grapevine.core.Algorithm;
import grapevine.core.GradientPrivacy;
import grapevine.core.Subject;
import grapevine.core.TrainingOption;
import grapevine.graph.GraphSchedule;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.lab.live.LiveRun;
import grapevine.lab.setup.Setup;
import grapevine.privacy.DpSgd;
import grapevine.simulation.Observation;
import grapevine.simulation.Training;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The baseline of {@link SiteGains}: a run's experiment again, with clients that send nothing. */
public final class TrainingAlone {
    private static final String NEEDS = "SiteGains.of(run) needs ";
    private static final String REMEDY =
            "; run your own baseline, such as algorithm(new LocalOnly(0.1))," + " and call SiteGains.of(run, alone)";

    /** No round has a link. */
    @Persistent("any file that the baseline would be saved in, like all schedules")
    record NoLinks() implements GraphSchedule {
        @Override
        public Topology at(int t, Topology whole, RandomGenerator random) {
            return Topology.of(whole.clients());
        }
    }

    private TrainingAlone() {}

    /** Trains for as many rounds as the run did, and shows the progress. The caller closes the result. */
    public static LiveRun after(LiveRun run) {
        int rounds = run.rounds();
        require(rounds > 0, NEEDS + "a run that has trained, got 0 rounds; call run(rounds) first");
        Setup setup = setup(run);
        LiveRun alone = withoutLinks(run, () -> {
            setup.check();
            return LiveRun.of(setup);
        });
        Live live = Live.start("alone", rounds);
        try {
            withoutLinks(run, () -> {
                alone.run(rounds, round -> live.update(round, "", () -> null));
                return alone;
            });
            if (alone.rounds() < rounds) throw new CancellationException("training alone was interrupted");
            require( // as with an algorithm of the user's that takes one row for the server's model
                    SiteTables.read(alone, now -> now.sharedDisagreement() != 0),
                    NEEDS + "clients that learn apart without links, got equal models from "
                            + Text.of(alone.experiment.setup().algorithm()) + REMEDY);
            return alone;
        } catch (RuntimeException | Error failure) {
            alone.close();
            throw failure;
        } finally {
            live.finish(alone.rounds(), "", () -> null);
        }
    }

    /** Keeps data, model, seed, batches, local steps, schedule and training options, and drops the network and the noise. */
    private static Setup setup(LiveRun run) {
        Setup together = run.experiment.setup();
        int clients = together.topology().clients();
        require(
                run.runner.lineage.changes().stream().noneMatch(Subject.Change::isFork),
                NEEDS + "one experiment for all rounds, got a fork" + REMEDY);
        require(clients > 1, NEEDS + "several clients, got 1; use a graph with a client for each site");
        require(together.timing().clocks() == null, NEEDS + "synchronous rounds, got asynchronous()" + REMEDY);
        return together.unsaved()
                .with(Setup::topology)
                .to(Topology.star(clients)) // its links are never used, and suit the most algorithms
                .with(Setup::graphs)
                .to(new NoLinks())
                .with(Setup::algorithm)
                .to(withoutServer(together.algorithm()))
                .with(Setup::mixing)
                .to(null)
                .with(Setup::consensus)
                .to(null)
                .with(Setup::channel)
                .to(new Channel())
                .with(Setup::availability)
                .to(new Availability())
                .with(Setup::timing)
                .to(new Timing())
                .with(Setup::centralized)
                .to(false)
                .with(Training::gossipUntil)
                .to(Double.POSITIVE_INFINITY)
                .with(Training::trainWith)
                .to(withoutNoise(together.training().trainWith()))
                .with(Observation::metric)
                .to(List.of())
                .with(Observation::draws)
                .to(null)
                .with(Observation::evaluateEvery)
                .to(run.rounds());
    }

    /** The run itself was not refused, so a refusal here is due to the missing links, and names a graph that the user never chose. */
    private static <T> T withoutLinks(LiveRun run, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException(
                    NEEDS + "an algorithm that also runs without links, got "
                            + Text.of(run.experiment.setup().algorithm()) + REMEDY,
                    refused);
        }
    }

    /** A client that sends nothing needs no noise. It still clips, since the learning rate was chosen for that. */
    private static List<TrainingOption> withoutNoise(List<TrainingOption> options) {
        return options.stream()
                .map(option -> option instanceof GradientPrivacy privacy ? new DpSgd(privacy.clip(), 0) : option)
                .toList();
    }

    /** Local SGD for the server's algorithms that are just that for a single client; any other algorithm itself. */
    private static Algorithm<?> withoutServer(Algorithm<?> algorithm) {
        if (algorithm instanceof FedAvg plain && plain.equals(new FedAvg(plain.learningRate())))
            return new LocalOnly(plain.learningRate());
        if (algorithm instanceof Scaffold scaffold) return new LocalOnly(scaffold.learningRate());
        return algorithm instanceof FedNova nova ? new LocalOnly(nova.learningRate()) : algorithm;
    }
}
