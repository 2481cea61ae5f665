package grapevine.peers.internal.run;

import grapevine.base.Notice;
import grapevine.peers.internal.wire.PeerStopped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** What a site tells its user about its neighbours: whom it waits for, why it has stopped, and who was missed. */
public final class SiteNotices {
    private static final long TELL_AFTER = TimeUnit.SECONDS.toNanos(3);

    private final PlanFile.Contents plan;
    private final PeerLoop peer;
    private final Set<String> told = new HashSet<>(); // in this wait
    private long begun, last = System.nanoTime() - 2 * TELL_AFTER;

    public SiteNotices(PlanFile.Contents plan, PeerLoop peer) {
        this.plan = plan;
        this.peer = peer;
    }

    private String name(int client) {
        return plan.sites().get(client).name();
    }

    /** Once a wait has lasted some seconds, names each site and each new reason. */
    public void waitingFor(List<Integer> missing) {
        long now = System.nanoTime();
        if (now - last > TELL_AFTER) { // another wait
            begun = now;
            told.clear();
        }
        last = now;
        if (now - begun < TELL_AFTER) return;
        String waiting =
                peer.simulation().round() < plan.terms().rounds() ? "Waiting for " : "Waiting for the last report of ";
        for (int site : missing) {
            String line = waiting + withProblem(site) + ".";
            if (told.add(line)) Notice.WAITING_FOR_SITE.print(line);
        }
    }

    private String withProblem(int site) {
        return plan.sites().get(site).located()
                + peer.problem(site).map(": "::concat).orElse("");
    }

    /** Why the site has stopped, and what its user can do. */
    public String stopped(PeerStopped stop, Duration patience) {
        int round = peer.simulation().round();
        String own = name(peer.client()), others = plan.names(stop.neighbours());
        String ends = ending(), waited = " for " + patience.toSeconds() + " seconds" + ends;
        return switch (stop.reason()) {
            case ALONE ->
                own + " has heard from no neighbour" + waited + problems(stop)
                        + (round == 0
                                ? "\nThey may not have started, or have finished without it. Otherwise check their plans and addresses, the firewalls and --listen."
                                : "\nStart it again to go on with them; if they have finished, this model is its result.");
            case REQUIRED_SITE ->
                own + " has waited for " + others + " in vain" + ends + problems(stop)
                        + "\nThe plan requires all sites. Start them all again to go on; if one has lost its checkpoint, all delete theirs.";
            case REQUIRED_MESSAGE ->
                own + " cannot get a usable message of round " + (round + 1) + " from " + others + ends
                        + " Either a model has diverged, or a checkpoint was deleted or replaced. The plan requires all sites, so"
                        + " to begin again, every site deletes its checkpoint.";
            case EPSILON_LIMIT ->
                own + " has no room for a round within its limit of epsilon" + ends
                        + " Only a higher limit lets it go on.";
            case NEIGHBOUR_AT_LIMIT ->
                own + " cannot go on without " + others + ", which a limit of epsilon has stopped" + ends
                        + " To go on, start all sites again, with a higher limit at the site that has reached its own.";
        };
    }

    /** Where it stops. Without a whole round there is no result, so this names what it has spent. */
    private String ending() {
        int round = peer.simulation().round();
        if (round > 0)
            return ", and stops after " + round + " of " + plan.terms().rounds() + " rounds.";
        if (!peer.begun()) return ", and has not trained.";
        long gradients = peer.ledger().own().gradients();
        return ", and stops before the end of round 1."
                + (gradients == 0
                        ? ""
                        : " This plan has cost it " + gradients + " private gradient" + (gradients == 1 ? "" : "s")
                                + ", and its epsilon with all plans of its key is "
                                + SitePreview.number(peer.ledger().epsilon()) + ".");
    }

    private String problems(PeerStopped stop) {
        return stop.neighbours().stream()
                .map(site -> "\n  " + withProblem(site))
                .collect(Collectors.joining());
    }

    /** A sentence for each site that did not take part throughout, as far as this one knows, and for its own stop. */
    public List<String> shortfalls(Optional<PeerStopped> stop) {
        List<String> lines = new ArrayList<>();
        peer.participation().save().absences().forEach(absence -> lines.add(absence.sentence(this::name)));
        if (peer.simulation().round() == plan.terms().rounds())
            for (int site : peer.participation().unconfirmed())
                if (site != peer.client()) lines.add(name(site) + " has not confirmed that it finished.");
        String next = " round " + (peer.simulation().round() + 1) + " of "
                + plan.terms().rounds() + ", and has stopped.";
        stop.ifPresent(why -> lines.add(name(peer.client())
                + (why.reason() == PeerStopped.Reason.EPSILON_LIMIT
                        ? " would exceed its limit of epsilon in"
                        : " has missed " + plan.names(why.neighbours()) + " since")
                + next));
        return lines;
    }
}
