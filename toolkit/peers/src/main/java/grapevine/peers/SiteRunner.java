package grapevine.peers;

import grapevine.base.Notice;
import grapevine.charts.Live;
import grapevine.inference.TrainedModel;
import grapevine.lab.peers.PeerSetup;
import grapevine.peers.internal.run.LocalSite;
import grapevine.peers.internal.run.PeerLock;
import grapevine.peers.internal.run.PeerLoop;
import grapevine.peers.internal.run.PlanFile;
import grapevine.peers.internal.run.PlanFile.Site;
import grapevine.peers.internal.run.SiteLedger;
import grapevine.peers.internal.run.SiteNotices;
import grapevine.peers.internal.run.SitePreview;
import grapevine.peers.internal.wire.Contact;
import grapevine.peers.internal.wire.CurveTransport;
import grapevine.peers.internal.wire.Neighbourhood.Waiting;
import grapevine.peers.internal.wire.PeerStopped;
import grapevine.simulation.Simulation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntConsumer;

/** One start of a site: it says what it will do, trains with its neighbours, and gives the result. */
final class SiteRunner {
    private final LocalSite local;
    private final PlanFile.Contents plan;
    private final Site site;
    private final PeerSetup setup;
    private final PeerLoop peer;
    private final SiteNotices notices;

    private SiteRunner(LocalSite local, PeerSetup setup, PeerLoop peer) {
        this.local = local;
        this.setup = setup;
        this.peer = peer;
        plan = local.plan().contents();
        site = local.site();
        notices = new SiteNotices(plan, peer);
    }

    static PeerRun run(LocalSite local) {
        PeerLock lock = new PeerLock(local.files());
        try (lock) {
            PeerSetup setup = local.load();
            try (PeerLoop peer = local.open(setup)) {
                return new SiteRunner(local, setup, peer).runRounds();
            }
        }
    }

    private PeerRun runRounds() {
        Simulation<?> loop = peer.simulation();
        int rounds = plan.terms().rounds();
        SitePreview preview = new SitePreview(plan, peer);
        peer.ledger().write();
        announce(preview);
        Live live = Live.start(site.name(), loop.round(), rounds);
        Optional<PeerStopped> stop = Optional.empty();
        if (preview.atLimit()) stop = Optional.of(tell(new PeerStopped(PeerStopped.Reason.EPSILON_LIMIT, List.of())));
        else if (!peer.participation().settled()) stop = train(round -> PeerRun.show(live, site.name(), loop, rounds));
        List<String> shortfalls = notices.shortfalls(stop);
        return PeerRun.finished(live, site.name(), () -> ending(shortfalls));
    }

    private void announce(SitePreview preview) {
        int round = peer.simulation().round();
        Path checkpoint = local.files().checkpoint();
        if (local.hasData()) Notice.SITE_STARTS.print(setup.examples());
        if (round == plan.terms().rounds())
            Notice.SITE_HAS_FINISHED.print(
                    site.name() + " has finished this plan before, so it trains nothing; the result is that of "
                            + checkpoint + ".");
        else {
            boolean listens = site.address() != null;
            Notice.SITE_STARTS.print(local.describe() + "\nIt "
                    + (listens
                            ? "listens on " + local.choices().host() + ":"
                                    + site.contact().port()
                            : "listens on no port")
                    + ", and talks to " + plan.names(peer.graph().neighbours(local.client())) + "."
                    + (round > 0 ? " It goes on from round " + round + " of " + checkpoint + "." : ""));
            if (listens
                    && local.choices().host().equals(LocalSite.LOOPBACK)
                    && !site.contact().isLoopback())
                Notice.SITE_ON_LOOPBACK.print(
                        "The plan expects " + site.located() + ", which no other machine reaches"
                                + " on loopback; unless a tunnel leads here, call listen(\"0.0.0.0\") or add --listen 0.0.0.0.");
        }
        preview.privacy().forEach(Notice.SITE_EPSILON::print);
        preview.warnings().forEach(Notice.NOT_COVERED::print);
    }

    /** Returns why it has stopped early, unless that was an interrupt. */
    private Optional<PeerStopped> train(IntConsumer afterRound) {
        List<Contact> contacts = plan.sites().stream().map(Site::contact).toList();
        boolean listens = site.address() != null;
        try (CurveTransport transport = new CurveTransport(
                local.keys(),
                listens ? local.choices().host() : null,
                listens ? site.contact().port() : 0,
                plan.terms().limit(),
                peer.tally())) {
            Optional<PeerStopped> stop = peer.run(
                    transport,
                    contacts,
                    new Waiting(local.choices().patience(), false, notices::waitingFor),
                    afterRound);
            if (stop.isEmpty() || stop.get().byLimit()) peer.finish();
            return stop.map(this::tell); // while the transport still knows why a neighbour is not heard
        }
    }

    /** Prints why it stops, or throws that if there is no result. */
    private PeerStopped tell(PeerStopped stop) {
        String why = notices.stopped(stop, local.choices().patience());
        if (peer.simulation().round() == 0) throw new IllegalStateException(why, stop);
        Notice.SITE_STOPS.print(why);
        return stop;
    }

    private PeerRun.Ending ending(List<String> shortfalls) {
        Simulation<?> loop = peer.simulation();
        peer.ledger().write(); // another plan of this key may have gone on
        return new PeerRun.Ending(
                peer.history(),
                loop.round() == plan.terms().rounds(),
                shortfalls,
                new double[][] {loop.models()[local.client()]},
                model(),
                List.of(site.name()),
                List.of(peer.tally()),
                List.of());
    }

    private Optional<TrainedModel> model() {
        Simulation<?> loop = peer.simulation();
        int client = local.client();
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
}
