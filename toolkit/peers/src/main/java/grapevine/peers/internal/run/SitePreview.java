package grapevine.peers.internal.run;

import grapevine.lab.peers.PeerSetup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** What a site learns before it starts: what will leave it, and what that will cost in privacy. */
public final class SitePreview {
    private final PlanFile.Contents plan;
    private final PeerLoop peer;
    private final EpsilonForecast forecast; // null without privacy

    /** Under privacy, it tries a few rounds, of which nothing is sent. */
    public SitePreview(PlanFile.Contents plan, PeerLoop peer) {
        this.plan = plan;
        this.peer = peer;
        forecast = peer.forecast().orElse(null);
    }

    /** What a plan reveals of its sample; nothing if it has none. */
    public static List<String> sample(PeerSetup setup, boolean ownData) {
        List<String> carried = ownData ? setup.carried() : List.of();
        if (carried.isEmpty()) return carried;
        return Stream.concat(
                        Stream.of("The plan and every site's model file reveal this of the sample, without noise."),
                        carried.stream().map("  "::concat))
                .toList();
    }

    /** Whether the site's limit allows no further round. */
    public boolean atLimit() {
        return stopsEarly() && forecast.lastRound() == peer.simulation().round();
    }

    private boolean stopsEarly() {
        return forecast != null && forecast.lastRound() < plan.terms().rounds();
    }

    /** What leaves the site, and who gets it. */
    public List<String> disclosures() {
        Set<Integer> receivers = peer.graph().receivers(peer.client());
        List<String> lines = new ArrayList<>(List.of("What leaves this site:"));
        if (!receivers.isEmpty())
            lines.add("  to " + plan.names(receivers) + ": the algorithm's messages about a model of "
                    + peer.simulation().task().layout().size() + " numbers. "
                    + (forecast == null
                            ? "They get no noise, and can reveal its examples."
                            : "They are computed from clipped gradients with noise."));
        lines.add(
                "  to its neighbours: its network address, when it does each round or stops, and whether a limit of epsilon has stopped it.");
        lines.add("  to all sites, at the end: whom it missed, and which rounds it skipped.");
        lines.add("Its files, its scores and its secret key stay here"
                + (plan.ownCode().isEmpty() ? "." : ", unless the plan's code sends them."));
        return lines;
    }

    /** Its epsilon so far and at the end; nothing without privacy. */
    public List<String> privacy() {
        if (forecast == null) return List.of();
        SiteLedger ledger = peer.ledger();
        List<String> lines = new ArrayList<>();
        if (ledger.epsilon() > 0) lines.add("Its epsilon so far is " + number(ledger.epsilon()) + ".");
        if (ledger.epsilonOfOtherPlans() > 0)
            lines.add("That includes other plans with this key, which alone have "
                    + number(ledger.epsilonOfOtherPlans()) + ". For other people's data, use another key.");
        if (forecast.gradients() > 0)
            lines.add("At the plan's end, its epsilon will be " + number(forecast.epsilon()) + " at delta = "
                    + ledger.privacy().orElseThrow().delta() + ", after " + forecast.gradients()
                    + (ledger.epsilon() > 0 ? " more" : "") + " gradients with the sampling rate "
                    + number(forecast.samplingRate()) + ".");
        if (plan.ownData())
            lines.add("Epsilon is for adding or removing one row or image, unless that was also in the plan's sample.");
        return Collections.unmodifiableList(lines);
    }

    /** What epsilon does not cover, and whether the limit ends the plan early. */
    public List<String> warnings() {
        List<String> lines = new ArrayList<>(peer.ledger().notCovered());
        if (stopsEarly())
            lines.add("Its limit of epsilon stops this site after " + forecast.lastRound() + " of "
                    + plan.terms().rounds() + " rounds" + (plan.terms().allRequired() ? ", and with it all others" : "")
                    + "; ask for a plan with more noise or fewer rounds.");
        return lines.stream().map("warning: "::concat).toList();
    }

    static String number(double value) {
        return String.format(Locale.ROOT, "%.3g", value);
    }
}
