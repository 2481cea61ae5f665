package grapevine.peers;

import static grapevine.base.Records.require;

import grapevine.Experiment;
import grapevine.base.Change;
import grapevine.base.Notice;
import grapevine.base.files.HeldFiles;
import grapevine.channel.files.ClientOrder;
import grapevine.inference.TrainedModel;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.peers.PeerSetups;
import grapevine.peers.internal.run.PeerGraph;
import grapevine.peers.internal.run.PlanFile;
import grapevine.peers.internal.run.PlanFile.Site;
import grapevine.peers.internal.run.SitePreview;
import grapevine.peers.internal.run.Terms;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import grapevine.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An experiment for peers on several machines, with the address and the public key of each site.
 *
 * <pre>{@code
 *   Peers.plan(Experiment.complete(2).data(new Csv(Path.of("sample.csv"), "label")), 200)
 *       .site("north", "127.0.0.1:7001", northKey, 1200).site("south", "127.0.0.1:7002", southKey, 800)
 *       .save(Path.of("study.plan"));
 * }</pre>
 *
 * <p>If the experiment reads a file, that file is only a sample. The plan gets its columns, sorted categories, classes and
 * statistics, but none of its rows, and each site brings its own. A data set that all can load by name, such as MNIST, is
 * split as in the simulation.
 *
 * <p>Options of {@code Csv} that choose test rows or scale each site by itself are refused, since
 * they would act on the sample; a site names its test rows with {@code --test}. Under
 * {@code DpSgd}, a site's real number of rows stays private, and one with far fewer than planned
 * keeps its epsilon but learns less.
 */
public final class PeerPlan {
    private final Experiment experiment;
    private final int rounds;
    private final double timeout;
    private final boolean allRequired;
    private final List<Site> sites;

    PeerPlan(Experiment experiment, int rounds, double timeout, boolean allRequired, List<Site> sites) {
        this.experiment = experiment;
        this.rounds = rounds;
        this.timeout = timeout;
        this.allRequired = allRequired;
        this.sites = sites;
        PlanFile.requireDistinct(sites);
    }

    /**
     * A copy with a site for the next client, counted from 0, that brings its own data.
     *
     * @param address at which its neighbours reach it, such as {@code 192.0.2.1:7001}
     * @param publicKey from {@link Peers#newKey} at that site
     * @param examples about how many it trains on; algorithms and weights that need the sizes of all clients use this,
     *     and {@code DpSgd} takes its sampling rate from it
     */
    public PeerPlan site(String name, String address, String publicKey, int examples) {
        require(examples >= 1, "site(name, address, publicKey, examples) needs examples >= 1, got " + examples);
        return with(new Site(name, given(address), publicKey, examples));
    }

    /** The same for a site that takes its share of a data set that all can load, or of a task. */
    public PeerPlan site(String name, String address, String publicKey) {
        return with(new Site(name, given(address), publicKey, 0));
    }

    private static String given(String address) {
        require(
                address != null,
                "a site needs an address with a port, got null; outboundSite(...) adds one that has none");
        return address;
    }

    /**
     * A copy with a site that accepts no incoming connections, such as one behind a firewall. It sends and receives over the
     * connections that it opens, so each of its neighbours needs an address.
     */
    public PeerPlan outboundSite(String name, String publicKey, int examples) {
        require(examples >= 1, "outboundSite(name, publicKey, examples) needs examples >= 1, got " + examples);
        return with(new Site(name, null, publicKey, examples));
    }

    /** The same for a site that takes its share of a data set that all can load, or of a task. */
    public PeerPlan outboundSite(String name, String publicKey) {
        return with(new Site(name, null, publicKey, 0));
    }

    private PeerPlan with(Site site) {
        require(sites.size() < clients(), needsSites() + "one more, " + site.name());
        List<String> nodes = experiment.topology().names();
        if (nodes.contains(site.name()) && nodes.indexOf(site.name()) != sites.size())
            throw new IllegalArgumentException(
                    "a plan needs its sites in the order of the graph's names, " + ClientOrder.listed(nodes) + ", got "
                            + site.name() + " instead of " + nodes.get(sites.size()) + "; add them in that order");
        return new PeerPlan(
                experiment,
                rounds,
                timeout,
                allRequired,
                Stream.concat(sites.stream(), Stream.of(site)).toList());
    }

    private int clients() {
        return experiment.topology().clients();
    }

    private String needsSites() {
        return "a plan needs a site for each of the experiment's " + clients() + " clients, got ";
    }

    /**
     * A copy whose peers wait this long for a neighbour's message before it counts as dropped; by default 30 seconds.
     *
     * <p>Call this time T. Nothing that a neighbour sends extends it. A site does not wait again for a neighbour that
     * has missed it, until it hears from that neighbour. If the connection is down, it waits only for 0.8 T, so that it
     * can send its next message before its other neighbours give up on it. At the start, it waits only for T / 2 once
     * another neighbour has begun. After the last round, it waits for T for each report.
     *
     * <p>A peer dials again if a connection is silent for a third of T, but at least 2 and at most 10 seconds, and then
     * sends again what was not acknowledged. A link has to carry at least 16 KB in that time.
     */
    public PeerPlan timeout(double seconds) {
        Terms.requireTimeout(seconds);
        return new PeerPlan(experiment, rounds, seconds, allRequired, sites);
    }

    /**
     * A copy in which no round goes on without a site. The others wait for it, and stop at their checkpoints if it stays
     * away. So broken links and restarts cost time, but no message.
     *
     * <p>A checkpoint is then saved after every round, and otherwise about every second, or less often for large
     * models. Without this option, faults change the models, and {@code PushSum} loses a dropped share if the rows of
     * the mixing matrix do not sum to 1.
     */
    public PeerPlan requireAllSites() {
        return new PeerPlan(experiment, rounds, timeout, true, sites);
    }

    /**
     * Tries the first rounds, and writes the file that every site needs. It prints the file's fingerprint and what the file
     * reveals of the sample, and warns of words that few of its rows have.
     *
     * <p>The plan sorts the categories, since the order in which they first appear would give away the sample's first
     * rows. So the sites start exactly as a simulation does only if the sample shows its categories in sorted order, or
     * with {@code startFrom}. A plan with a block of your own keeps the order, and says so. Every row at a site needs a
     * label.
     *
     * <p>The trial has three rounds. If an algorithm first does something that peers cannot do after these, the run
     * stops then, and code that only later reads other clients' rows is not found.
     *
     * @throws IllegalArgumentException if real peers cannot run the experiment, with the reason
     */
    public Path save(Path path) {
        require(path != null, "save(path) needs a file, got null");
        require(
                sites.size() == clients(),
                needsSites() + sites.size() + "; add site(name, address, publicKey, examples)");
        PeerSetup setup = PeerSetups.ofSample(experiment, rounds);
        Plan plan = setup.plan();
        try (PeerSimulation start = PeerSimulation.of(plan, setup.start(), null)) {
            PeerSetup.Portable portable = setup.portable();
            Simulation<?> loop = start.simulation();
            Optional<TrainedModel> model = setup.startModel(loop.task(), loop.model(0));
            boolean ownData = model.isPresent() && portable.sizes().isEmpty();
            List<Site> sized = sized(portable.sizes(), ownData);
            requireLinks(plan);
            Terms terms = Change.of(Terms.rehearsed(setup, plan, rounds, timeout), Terms::allRequired)
                    .to(allRequired);
            var contents = new PlanFile.Contents(
                    terms, sized, ownData, portable.ownCode(), portable.settings(), portable.call());
            String fingerprint =
                    PlanFile.write(path, contents, model.isPresent() ? bytes(model.get()) : null, portable.code());
            Notice.PLAN_FINGERPRINT.print(path.getFileName() + " has the fingerprint " + fingerprint + "."
                    + (portable.code() == null ? "" : " It holds code, which each site has to accept."));
            SitePreview.sample(setup, ownData).forEach(Notice.PLAN_REVEALS::print);
            setup.rareWords().forEach(words -> Notice.RARE_WORDS.print("warning: " + words));
            return path;
        } catch (IOException e) {
            throw new UncheckedIOException("save(path) needs a place that can be written, got " + path + ": " + e, e);
        }
    }

    private void requireLinks(Plan plan) {
        PeerGraph graph = new PeerGraph(plan, rounds);
        for (int i = 0; i < sites.size(); i++)
            for (int j : graph.neighbours(i))
                require(
                        sites.get(i).address() != null || sites.get(j).address() != null,
                        "a plan needs an address for one of any two neighbours, got none for "
                                + sites.get(i).name() + " and " + sites.get(j).name()
                                + "; choose a graph in which they are no neighbours, such as a star");
        require(
                !allRequired || graph.connected(0).size() == sites.size(),
                "requireAllSites() needs a connected graph, got one with several parts; save a plan for each");
    }

    /** @param shares of a data set that all can load; empty if there is none */
    private List<Site> sized(List<Integer> shares, boolean ownData) {
        for (Site site : sites)
            require(
                    !ownData || site.examples() > 0,
                    "a plan whose sites bring their own data needs to know about how many examples each has, got none for "
                            + site.name() + "; call site(name, address, publicKey, examples)");
        return IntStream.range(0, sites.size())
                .mapToObj(i -> sites.get(i).examples() > 0 || shares.isEmpty()
                        ? sites.get(i)
                        : Change.of(sites.get(i), Site::examples).to(shares.get(i)))
                .toList();
    }

    private static byte[] bytes(TrainedModel model) throws IOException {
        Path file = Files.createTempFile("grapevine-start", ".safetensors");
        try {
            return Files.readAllBytes(model.save(file));
        } finally {
            HeldFiles.delete(file);
        }
    }

    /** Its experiment, rounds and sites. */
    @Override
    public String toString() {
        return "Plan of " + rounds + " rounds of " + experiment + " for the sites "
                + sites.stream().map(Site::name).toList();
    }
}
