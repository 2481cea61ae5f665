package grapevine.peers;

import static grapevine.core.Records.require;

import grapevine.charts.Live;
import grapevine.core.Quoted;
import grapevine.core.Records;
import grapevine.data.Source;
import grapevine.inference.TrainedModel;
import grapevine.internal.notes.UserNotes;
import grapevine.internal.peers.PeerSetup;
import grapevine.metrics.ClientScores;
import grapevine.peers.internal.run.PeerCheckpoint;
import grapevine.peers.internal.run.PeerFiles;
import grapevine.peers.internal.run.PeerLock;
import grapevine.peers.internal.run.PeerLoop;
import grapevine.peers.internal.run.PlanFile;
import grapevine.peers.internal.run.PlanFile.Site;
import grapevine.peers.internal.run.SiteLedger;
import grapevine.peers.internal.run.SiteNotices;
import grapevine.peers.internal.run.SitePreview;
import grapevine.peers.internal.wire.Contact;
import grapevine.peers.internal.wire.CurveTransport;
import grapevine.peers.internal.wire.KeyPair;
import grapevine.peers.internal.wire.Neighbourhood.Waiting;
import grapevine.peers.internal.wire.PeerStopped;
import grapevine.simulation.Observation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This site's client of a plan. Its data and its secret key stay here; only the algorithm's messages leave.
 *
 * <pre>{@code Peers.join(Path.of("study.plan"), Path.of("north.key")).data(Path.of("north.csv")).run()}</pre>
 *
 * <p>It keeps a checkpoint beside its key. If it is stopped or killed, the same call goes on from there and joins the
 * others at their round.
 */
public final class Peer {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int LONGEST_WAIT = 7 * 86_400; // seconds

    private final PlanFile plan;
    private final KeyPair keys;
    private final int client;
    private final Path key;
    private final Choices choices;

    /** The table, the test file and the source are null unless they were chosen. */
    private record Choices(
            Path table,
            Path test,
            Source source,
            String host,
            boolean acceptsCode,
            Duration patience,
            double epsilonLimit) {}

    private Peer(PlanFile plan, KeyPair keys, int client, Path key, Choices choices) {
        this.plan = plan;
        this.keys = keys;
        this.client = client;
        this.key = key;
        this.choices = choices;
    }

    static Peer of(Path file, Path key) {
        PlanFile plan = PlanFile.read(file);
        KeyPair keys = KeyPair.read(key);
        List<Site> sites = plan.contents().sites();
        int client = sites.stream().map(Site::publicKey).toList().indexOf(keys.publicKey());
        require(
                client >= 0,
                "a peer needs a plan that has its public key, got one without " + keys.publicKey()
                        + "; send this key to the plan's author");
        return new Peer(
                plan,
                keys,
                client,
                key,
                new Choices(null, null, null, LOOPBACK, false, PeerLoop.PATIENCE, Double.POSITIVE_INFINITY));
    }

    private Peer with(String choice, Object value) {
        return new Peer(plan, keys, client, key, Records.with(choices, choice, value));
    }

    /** A copy that trains on this table, which has the columns of the plan's sample. About a fifth of its rows are for testing. */
    public Peer data(Path table) {
        require(table != null, "data(table) needs a file, got null");
        return with("table", table).with("source", null);
    }

    /** A copy that trains on these examples, such as an {@code ImageFolder}, which have the plan's shape and classes. */
    public Peer data(Source source) {
        require(source != null, "data(source) needs a source, got null");
        return with("source", source).with("table", null);
    }

    /** A copy that tests on this table, and trains on all rows of its data. */
    public Peer test(Path table) {
        require(table != null, "test(table) needs a file, got null");
        return with("test", table);
    }

    /**
     * A copy that listens on this address of its machine, or with {@code 0.0.0.0} on all, at the port of the plan. By
     * default it listens on loopback, where no other machine reaches it.
     */
    public Peer listen(String host) {
        require(
                host != null && host.matches("[A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]"),
                "listen(host) needs an address without a port, such as 0.0.0.0, got "
                        + (host == null ? null : Quoted.of(host)));
        require(
                site().address() != null,
                "listen(host) needs a site with an address, got " + site().located() + "; leave it out");
        return with("host", host);
    }

    /** A copy that runs the code in the plan, if it has any, with all your rights. Do so only if you trust its author. */
    public Peer acceptCode() {
        return with("acceptsCode", true);
    }

    /** A copy that waits this long for its neighbours, at the start and whenever it cannot go on; by default 600 seconds. */
    public Peer waitUpTo(double seconds) {
        require(
                seconds >= 1 && seconds <= LONGEST_WAIT,
                "waitUpTo(seconds) needs 1 to " + LONGEST_WAIT + " seconds, got " + seconds);
        return with("patience", Duration.ofMillis(Math.round(1000 * seconds)));
    }

    /**
     * A copy that stops before a gradient would take its epsilon above this limit, at the plan's delta. What its key has spent
     * before counts too. It refuses a plan without {@code DpSgd}.
     */
    public Peer epsilonLimit(double epsilon) {
        require(
                epsilon > 0 && Double.isFinite(epsilon),
                "epsilonLimit(epsilon) needs a finite epsilon > 0, got " + epsilon);
        return with("epsilonLimit", epsilon);
    }

    /** The name of this site in the plan. */
    public String name() {
        return site().name();
    }

    private Site site() {
        return plan.contents().sites().get(client);
    }

    /**
     * Waits for its neighbours, and then does the plan's rounds with them. It never trains on alone: if it hears from none
     * of them for too long, it stops at its checkpoint with a warning, and the same call goes on later.
     *
     * @throws IllegalArgumentException if the plan has code that was not accepted, or the data do not fit it
     * @throws IllegalStateException if it has to stop before its first round, for example since no neighbour answers
     */
    public PeerRun run() {
        PeerLock lock = new PeerLock(files());
        try (lock) {
            PeerSetup setup = withData(setup());
            try (PeerLoop peer = open(setup)) {
                return run(setup, peer);
            }
        }
    }

    private PeerRun run(PeerSetup setup, PeerLoop peer) {
        Simulation<?> loop = peer.simulation();
        int rounds = plan.contents().terms().rounds();
        SitePreview preview = new SitePreview(plan.contents(), peer);
        SiteNotices notices = new SiteNotices(plan.contents(), peer);
        peer.ledger().write();
        announce(setup, peer, preview);
        Live live = Live.start(name(), loop.round(), rounds);
        Optional<PeerStopped> stop = Optional.empty();
        if (preview.atLimit())
            stop = Optional.of(tell(new PeerStopped(PeerStopped.Reason.EPSILON_LIMIT, List.of()), peer, notices));
        else if (!peer.participation().settled())
            stop = train(peer, notices, round -> PeerRun.show(live, name(), loop, rounds));
        List<String> shortfalls = notices.shortfalls(stop);
        return PeerRun.finished(live, name(), () -> {
            peer.ledger().write(); // another plan of this key may have gone on
            return new PeerRun.Ending(
                    peer.history(),
                    loop.round() == rounds,
                    shortfalls,
                    new double[][] {loop.models()[client]},
                    model(setup, peer),
                    List.of(name()),
                    List.of(peer.tally()),
                    List.of());
        });
    }

    /** Returns why it has stopped early, unless that was an interrupt. */
    private Optional<PeerStopped> train(PeerLoop peer, SiteNotices notices, IntConsumer afterRound) {
        List<Contact> contacts =
                plan.contents().sites().stream().map(Site::contact).toList();
        boolean listens = site().address() != null;
        try (CurveTransport transport = new CurveTransport(
                keys,
                listens ? choices.host : null,
                listens ? site().contact().port() : 0,
                plan.contents().terms().limit(),
                peer.tally())) {
            Optional<PeerStopped> stop = peer.run(
                    transport, contacts, new Waiting(choices.patience, false, notices::waitingFor), afterRound);
            if (stop.isEmpty() || stop.get().byLimit()) peer.finish();
            return stop.map(why -> tell(why, peer, notices));
        }
    }

    /** Prints why it stops, or throws that if there is no result. */
    private PeerStopped tell(PeerStopped stop, PeerLoop peer, SiteNotices notices) {
        String why = notices.stopped(stop, choices.patience);
        if (peer.simulation().round() == 0) throw new IllegalStateException(why, stop);
        System.err.println(why);
        return stop;
    }

    private Optional<TrainedModel> model(PeerSetup setup, PeerLoop peer) {
        Simulation<?> loop = peer.simulation();
        SiteLedger ledger = peer.ledger();
        if (ledger.privacy().isEmpty()) return setup.model(loop.task(), loop.model(client), OptionalInt.of(client));
        return setup.model(
                loop.task(),
                loop.model(client),
                OptionalInt.of(client),
                ledger.epsilon(),
                ledger.privacy().orElseThrow().delta(),
                ledger.notCovered());
    }

    /**
     * What {@link #run} would do: the plan, what leaves this site, and its epsilon at the end. It checks the data as a run
     * does, but sends nothing and spends no privacy. It runs code of the plan only if that was accepted.
     *
     * @throws IllegalArgumentException if the data do not fit the plan
     */
    public String preview() {
        List<String> lines = new ArrayList<>(toString().lines().toList());
        String rest = "To check the data, predict epsilon and list what leaves this site, ";
        if (plan.code() != null && !choices.acceptsCode) {
            lines.add(rest
                    + "the plan's code has to run; if you trust its author, call acceptCode() or add --accept-code.");
            return text(lines);
        }
        PeerSetup planned = setup();
        lines.addAll(SitePreview.sample(planned));
        if (plan.contents().ownData() && !hasData()) {
            lines.add(rest + "call data(path) or add --data FILE.");
            return text(lines);
        }
        PeerSetup setup = withData(planned);
        try (PeerLoop peer = open(setup)) {
            SitePreview preview = new SitePreview(plan.contents(), peer);
            if (hasData()) lines.add(setup.examples());
            if (peer.simulation().round() > 0)
                lines.add("Its checkpoint has " + peer.simulation().round() + " rounds.");
            Stream.of(preview.disclosures(), preview.privacy(), preview.warnings())
                    .forEach(lines::addAll);
        }
        return text(lines);
    }

    private boolean hasData() {
        return choices.table != null || choices.source != null;
    }

    private PeerFiles files() {
        return PeerFiles.ofSite(key, site(), plan.fingerprint(), hasData());
    }

    private PeerLoop open(PeerSetup setup) {
        Plan whole = setup.plan();
        Observation own = new Observation(whole.observation().evaluateEvery(), List.of(new ClientScores()), null);
        PeerLoop peer = new PeerLoop(
                setup, Records.with(whole, "observation", own), plan.contents().terms(), plan.id(), client, files());
        try {
            peer.ledger().limit(choices.epsilonLimit);
        } catch (IllegalArgumentException refused) {
            peer.close();
            throw refused;
        }
        return peer;
    }

    private PeerSetup setup() {
        require(
                plan.code() == null || choices.acceptsCode,
                "this plan holds the code of "
                        + Quoted.of(String.join(", ", plan.contents().ownCode()))
                        + ", which would run here with all your rights; if you trust its author, call acceptCode() or add"
                        + " --accept-code");
        try {
            Path weights = plan.weights() == null ? null : Files.createTempFile("grapevine-start", ".safetensors");
            try {
                if (weights != null) Files.write(weights, plan.weights());
                return PeerSetup.factory()
                        .read(
                                plan.contents().settings(),
                                plan.code(),
                                weights,
                                plan.contents().sites().size());
            } finally {
                if (weights != null) Files.deleteIfExists(weights);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a peer needs a temporary file for its start weights, got " + e, e);
        }
    }

    private PeerSetup withData(PeerSetup setup) {
        require(choices.test == null || choices.table != null, "test(table) needs data(table) too, got none");
        if (!hasData()) {
            require(
                    !plan.contents().ownData(),
                    "this plan needs the data of " + name() + ", got none; call data(path) or add --data FILE");
            return setup;
        }
        List<Integer> sizes =
                plan.contents().sites().stream().map(Site::examples).toList();
        boolean splitByPosition = PeerCheckpoint.read(files().checkpoint(), plan.id(), client)
                .filter(PeerCheckpoint::splitByPosition)
                .isPresent();
        return setup.atSite(client, sizes, choices.table, choices.test, choices.source, splitByPosition);
    }

    private void announce(PeerSetup setup, PeerLoop peer, SitePreview preview) {
        int round = peer.simulation().round();
        Path checkpoint = files().checkpoint();
        if (hasData()) UserNotes.print(setup.examples());
        if (round == plan.contents().terms().rounds())
            UserNotes.print(name() + " has finished this plan before, so it trains nothing; the result is that of "
                    + checkpoint + ".");
        else {
            boolean listens = site().address() != null;
            UserNotes.print(this + "\nIt "
                    + (listens
                            ? "listens on " + choices.host + ":"
                                    + site().contact().port()
                            : "listens on no port")
                    + ", and talks to " + plan.contents().names(peer.graph().neighbours(client)) + "."
                    + (round > 0 ? " It goes on from round " + round + " of " + checkpoint + "." : ""));
            if (listens && choices.host.equals(LOOPBACK) && !site().contact().isLoopback())
                System.err.println(
                        "The plan expects " + site().located() + ", which no other machine reaches"
                                + " on loopback; unless a tunnel leads here, call listen(\"0.0.0.0\") or add --listen 0.0.0.0.");
        }
        preview.privacy().forEach(UserNotes::print);
        preview.warnings().forEach(System.err::println);
    }

    /** What this site would run, and with whom, to be read before it does. It runs no code of the plan. */
    @Override
    public String toString() {
        PlanFile.Contents contents = plan.contents();
        List<String> lines = new ArrayList<>();
        lines.add(name() + " is client " + client + " of the plan " + plan.fingerprint() + ", which has "
                + contents.terms().rounds() + " rounds"
                + (contents.terms().allRequired() ? " and requires all sites." : "."));
        if (plan.code() != null)
            lines.add("It holds the code of " + Quoted.of(String.join(", ", contents.ownCode()))
                    + ". Its author says that it runs " + contents.call());
        else {
            PeerSetup setup = setup();
            lines.add("It runs " + setup.call());
            setup.encoding().ifPresent(lines::add);
        }
        for (Site site : contents.sites())
            lines.add("  " + site.located() + ", with the key " + site.publicKey()
                    + (site.examples() > 0 ? " and about " + site.examples() + " examples" : ""));
        return text(lines);
    }

    private static String text(List<String> lines) {
        return lines.stream().map(line -> line.replaceAll("\\p{C}", " ")).collect(Collectors.joining("\n"));
    }
}
