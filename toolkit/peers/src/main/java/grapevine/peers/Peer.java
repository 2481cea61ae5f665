package grapevine.peers;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.Component;
import grapevine.base.Quoted;
import grapevine.data.Source;
import grapevine.peers.internal.run.LocalSite;
import grapevine.peers.internal.run.PlanFile;
import grapevine.peers.internal.run.PlanFile.Site;
import grapevine.peers.internal.wire.KeyPair;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * This site's client of a plan. Its data and its secret key stay here; only the algorithm's messages leave.
 *
 * <pre>{@code Peers.join(Path.of("study.plan"), Path.of("north.key")).data(Path.of("north.csv")).run()}</pre>
 *
 * <p>It keeps a checkpoint beside its key. If it is stopped or killed, the same call goes on from there and joins the
 * others at their round.
 */
public final class Peer {
    private static final int LONGEST_WAIT = 7 * 86_400; // seconds

    private final LocalSite local;

    private Peer(LocalSite local) {
        this.local = local;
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
        return new Peer(new LocalSite(plan, keys, client, key, LocalSite.Choices.DEFAULT));
    }

    private <T> Change<Peer, T> with(Component<LocalSite.Choices, T> choice) {
        return value -> new Peer(Change.of(local, LocalSite::choices)
                .to(Change.of(local.choices(), choice).to(value)));
    }

    /** A copy that trains on this table, which has the columns of the plan's sample. About a fifth of its rows are for testing. */
    public Peer data(Path table) {
        require(table != null, "data(table) needs a file, got null");
        return with(LocalSite.Choices::table)
                .to(table)
                .with(LocalSite.Choices::source)
                .to(null);
    }

    /** A copy that trains on these examples, such as an {@code ImageFolder}, which have the plan's shape and classes. */
    public Peer data(Source source) {
        require(source != null, "data(source) needs a source, got null");
        return with(LocalSite.Choices::source)
                .to(source)
                .with(LocalSite.Choices::table)
                .to(null);
    }

    /** A copy that tests on this table, and trains on all rows of its data. */
    public Peer test(Path table) {
        require(table != null, "test(table) needs a file, got null");
        return with(LocalSite.Choices::test).to(table);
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
                local.site().address() != null,
                "listen(host) needs a site with an address, got " + local.site().located() + "; leave it out");
        return with(LocalSite.Choices::host).to(host);
    }

    /** A copy that runs the code in the plan, if it has any, with all your rights. Do so only if you trust its author. */
    public Peer acceptCode() {
        return with(LocalSite.Choices::acceptsCode).to(true);
    }

    /** A copy that waits this long for its neighbours, at the start and whenever it cannot go on; by default 600 seconds. */
    public Peer waitUpTo(double seconds) {
        require(
                seconds >= 1 && seconds <= LONGEST_WAIT,
                "waitUpTo(seconds) needs 1 to " + LONGEST_WAIT + " seconds, got " + seconds);
        return with(LocalSite.Choices::patience).to(Duration.ofMillis(Math.round(1000 * seconds)));
    }

    /**
     * A copy that stops before a gradient would take its epsilon above this limit, at the plan's delta. What its key has spent
     * before counts too. It refuses a plan without {@code DpSgd}.
     *
     * <p>The limit holds at the plan's delta. Plans that run on one key at the same time share it, if each of them is
     * given it. A site that reaches it stays for at most the timeout, until its neighbours have its last messages. If
     * it leaves no room for a round, the site does not connect at all.
     *
     * <p>Each row's own content decides whether it is read and whether it is a test row. If one row could decide how
     * others are read, the site refuses the file or warns before it starts. It also warns if its key has run a plan
     * without {@code DpSgd}, and accepts no limit with a checkpoint that has no ledger.
     */
    public Peer epsilonLimit(double epsilon) {
        require(
                epsilon > 0 && Double.isFinite(epsilon),
                "epsilonLimit(epsilon) needs a finite epsilon > 0, got " + epsilon);
        return with(LocalSite.Choices::epsilonLimit).to(epsilon);
    }

    /** The name of this site in the plan. */
    public String name() {
        return local.site().name();
    }

    /**
     * Waits for its neighbours, and then does the plan's rounds with them. It never trains on alone: if it hears from none
     * of them for too long, it stops at its checkpoint with a warning, and the same call goes on later.
     *
     * @throws IllegalArgumentException if the plan has code that was not accepted, or the data do not fit it
     * @throws IllegalStateException if it has to stop before its first round, for example since no neighbour answers
     */
    public PeerRun run() {
        return SiteRunner.run(local);
    }

    /**
     * What {@link #run} would do: the plan, what leaves this site, and its epsilon at the end. It checks the data as a run
     * does, but sends nothing and spends no privacy. It runs code of the plan only if that was accepted.
     *
     * @throws IllegalArgumentException if the data do not fit the plan
     */
    public String preview() {
        return local.preview();
    }

    /** What this site would run, and with whom, to be read before it does. It runs no code of the plan. */
    @Override
    public String toString() {
        return local.describe();
    }
}
