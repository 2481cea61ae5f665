package grapevine.peers;

import static grapevine.base.Records.require;

import grapevine.Experiment;
import grapevine.base.Notice;
import grapevine.charts.Live;
import grapevine.core.GradientPrivacy;
import grapevine.core.evaluation.TestSample;
import grapevine.inference.TrainedModel;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.peers.PeerSetups;
import grapevine.peers.internal.run.Observer;
import grapevine.peers.internal.run.SiteLedger;
import grapevine.peers.internal.run.Terms;
import grapevine.peers.internal.wire.KeyPair;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * An experiment as real peers: each client is a process with its own data, and messages travel over encrypted sockets.
 *
 * <pre>{@code
 *   var experiment = Experiment.ring(4).dirichlet(0.1).klAdam();
 *   Peers.onThisMachine(experiment).run(20).beside(experiment.run(20))
 * }</pre>
 *
 * <p>Without faults, the models are those of the simulation, up to rounding. A message that is late counts as dropped,
 * and a peer that is killed starts again from its checkpoint. For several machines, each site makes a {@link #newKey},
 * one writes a {@link #plan}, and all {@link #join} it.
 *
 * <p>Peers do synchronous rounds on a graph. Servers, pairwise exchanges, simulated faults, and algorithms or attacks that
 * look at other clients' rows are refused before the start.
 */
public final class Peers {
    private static final int MOST_PROCESSES = 64;

    private final Experiment experiment;
    private final double timeout;

    private Peers(Experiment experiment, double timeout) {
        this.experiment = experiment;
        this.timeout = timeout;
    }

    /** One process for each client, at most 64, which talk over this machine's loopback interface. */
    public static Peers onThisMachine(Experiment experiment) {
        require(experiment != null, "onThisMachine(experiment) needs an experiment, got null");
        int clients = experiment.topology().clients();
        require(
                clients <= MOST_PROCESSES,
                "onThisMachine(experiment) needs at most " + MOST_PROCESSES + " clients, since each is a process, got "
                        + clients + "; run(rounds) simulates more");
        return new Peers(experiment, Terms.TIMEOUT);
    }

    /** A copy whose peers wait this long for a neighbour's message before it counts as dropped; by default 30 seconds. */
    public Peers timeout(double seconds) {
        Terms.requireTimeout(seconds);
        return new Peers(experiment, seconds);
    }

    /**
     * Starts the peers, shows the growing chart, and ends them again. After an interrupt, the result is that of the last
     * measurement.
     *
     * @throws IllegalArgumentException if real peers cannot run the experiment, with the reason
     * @throws IllegalStateException if a peer gives up, for example since it diverges
     */
    public PeerRun run(int rounds) {
        Terms.requireRounds("run(rounds)", rounds);
        PeerSetup setup = PeerSetups.of(experiment, rounds);
        Plan plan = setup.plan();
        try (PeerSimulation measured = PeerSimulation.of(plan, setup.start(), null)) {
            Terms terms = Terms.rehearsed(setup, plan, rounds, timeout);
            List<String> notCovered = setup.privacyWarnings();
            notCovered.forEach(warning -> Notice.NOT_COVERED.print("warning: " + warning));
            Simulation<?> loop = measured.simulation();
            Observer observer = new Observer(plan, terms, measured);
            String title = plan.task().clients() + " peers";
            Live live = Live.start(title, rounds);
            observer.run(setup, round -> PeerRun.show(live, title, loop, rounds));
            return PeerRun.finished(live, title, () -> {
                List<String> names = IntStream.range(0, plan.task().clients())
                        .mapToObj(String::valueOf)
                        .toList();
                return new PeerRun.Ending(
                        TestSample.withFinal(loop.history(), loop::latestFull),
                        loop.round() == rounds,
                        observer.absences(),
                        loop.models(),
                        meanModel(setup, plan, loop, notCovered),
                        names,
                        observer.tallies(),
                        observer.restarts());
            });
        }
    }

    private static Optional<TrainedModel> meanModel(
            PeerSetup setup, Plan plan, Simulation<?> loop, List<String> notCovered) {
        Optional<GradientPrivacy> privacy = SiteLedger.privacyOf(plan);
        if (privacy.isEmpty()) return setup.model(loop.task(), loop.meanModel(), OptionalInt.empty());
        return setup.model(
                loop.task(),
                loop.meanModel(),
                OptionalInt.empty(),
                loop.history().last().mean("maxEpsilon"),
                privacy.orElseThrow().delta(),
                notCovered);
    }

    /**
     * Makes a site's keys, unless the file has them already, and returns the public one for the author of the plan. The
     * file holds the secret key, and has to stay at the site.
     */
    public static String newKey(Path file) {
        require(file != null, "newKey(file) needs a file, got null");
        return KeyPair.readOrCreate(file).publicKey();
    }

    /** Begins the plan for this many rounds on several machines; add a site for each client, and save it. */
    public static PeerPlan plan(Experiment experiment, int rounds) {
        require(experiment != null, "plan(experiment, rounds) needs an experiment, got null");
        Terms.requireRounds("plan(experiment, rounds)", rounds);
        return new PeerPlan(experiment, rounds, Terms.TIMEOUT, false, List.of());
    }

    /**
     * This site's client of a plan, which is the one with this key.
     *
     * @param key the file of {@link #newKey}
     */
    public static Peer join(Path plan, Path key) {
        require(plan != null && key != null, "join(plan, key) needs two files, got null");
        return Peer.of(plan, key);
    }

    /** The call that makes it. */
    @Override
    public String toString() {
        return "Peers.onThisMachine(" + experiment + ")"
                + (timeout == Terms.TIMEOUT ? "" : ".timeout(" + timeout + ")");
    }
}
