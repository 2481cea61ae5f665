package grapevine.peers.internal.run;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import grapevine.base.files.HeldFiles;
import grapevine.data.Source;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.lab.migration.OldData;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.peers.PeerSetups;
import grapevine.metrics.ClientScores;
import grapevine.peers.internal.run.PlanFile.Site;
import grapevine.peers.internal.wire.KeyPair;
import grapevine.simulation.Observation;
import grapevine.simulation.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The site of a plan that runs here. It loads the plan with the site's data, and says what it would do.
 *
 * @param key the file of its keys
 */
public record LocalSite(PlanFile plan, KeyPair keys, int client, Path key, Choices choices) {
    /** Where a site listens unless its user chooses. */
    public static final String LOOPBACK = "127.0.0.1";

    /** The table, the test file and the source are null unless they were chosen. */
    public record Choices(
            Path table,
            Path test,
            Source source,
            String host,
            boolean acceptsCode,
            Duration patience,
            double epsilonLimit) {
        /** No data, no code and no limit. */
        public static final Choices DEFAULT =
                new Choices(null, null, null, LOOPBACK, false, PeerLoop.PATIENCE, Double.POSITIVE_INFINITY);
    }

    /** Its entry in the plan. */
    public Site site() {
        return plan.contents().sites().get(client);
    }

    /** Whether its user has given it data of its own. */
    public boolean hasData() {
        return choices.table != null || choices.source != null;
    }

    /** Those beside its key. */
    public PeerFiles files() {
        return PeerFiles.ofSite(key, site(), plan.fingerprint(), hasData());
    }

    /** Its rounds, from its checkpoint and with its limit. */
    public PeerLoop open(PeerSetup setup) {
        Plan whole = setup.plan();
        Observation own = new Observation(whole.observation().evaluateEvery(), List.of(new ClientScores()), null);
        PeerLoop peer = new PeerLoop(
                setup, whole.with(Plan::observation).to(own), plan.contents().terms(), plan.id(), client, files());
        try {
            peer.ledger().limit(choices.epsilonLimit);
        } catch (IllegalArgumentException refused) {
            peer.close();
            throw refused;
        }
        return peer;
    }

    /** The plan's settings with this site's data. */
    public PeerSetup load() {
        return withData(setup());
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
                return PeerSetups.read(
                        plan.contents().settings(),
                        plan.code(),
                        weights,
                        plan.contents().sites().size());
            } finally {
                if (weights != null) HeldFiles.delete(weights);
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
                    "this plan needs the data of " + site().name() + ", got none; call data(path) or add --data FILE");
            return setup;
        }
        List<Integer> sizes =
                plan.contents().sites().stream().map(Site::examples).toList();
        Optional<PeerCheckpoint> saved = PeerCheckpoint.read(files().checkpoint(), plan.id(), client);
        boolean splitByPosition = saved.filter(PeerCheckpoint::splitByPosition).isPresent();
        Function<ReaderRules, PeerSetup> read = rules ->
                setup.atSite(client, sizes, choices.table, choices.test, choices.source, splitByPosition, rules);
        return saved.isEmpty()
                ? read.apply(ReaderRules.USUAL)
                : OldData.ofSite(splitByPosition, saved.get().header().data(), read, PeerSetup::checksum);
    }

    /** As in {@code Peer.preview}. */
    public String preview() {
        List<String> lines = new ArrayList<>(describe().lines().toList());
        String rest = "To check the data, predict epsilon and list what leaves this site, ";
        if (plan.code() != null && !choices.acceptsCode) {
            lines.add(rest
                    + "the plan's code has to run; if you trust its author, call acceptCode() or add --accept-code.");
            return text(lines);
        }
        PeerSetup planned = setup();
        lines.addAll(SitePreview.sample(planned, plan.contents().ownData()));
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

    /** What it would run, and with whom. It runs no code of the plan. */
    public String describe() {
        PlanFile.Contents contents = plan.contents();
        List<String> lines = new ArrayList<>();
        lines.add(site().name() + " is client " + client + " of the plan " + plan.fingerprint() + ", which has "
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
