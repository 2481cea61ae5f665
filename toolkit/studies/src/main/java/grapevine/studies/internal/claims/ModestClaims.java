package grapevine.studies.internal.claims;

import grapevine.Claim;
import grapevine.Contender;
import grapevine.Contender.Outcome;
import grapevine.Experiment;
import grapevine.Run;
import grapevine.Scale;
import grapevine.algorithms.FedAvg;
import grapevine.channel.Availability;
import grapevine.core.Measurement;
import grapevine.data.HeldOut;
import grapevine.data.Source;
import grapevine.graph.Modest;
import grapevine.graph.ModestProtocol;
import grapevine.graph.OnePeerExponential;
import grapevine.graph.Topology;
import java.util.concurrent.CancellationException;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** MoDeST: its communication against D-SGD, its busiest client against FedAvg's server, and its progress under crashes. */
final class ModestClaims {
    private static final ModestProtocol RELIABLE =
            new ModestProtocol().aggregators(1).successFraction(1);
    private static final double[] RATES = {0.1, 0.3, 1};

    private ModestClaims() {}

    static PublishedSystem system() {
        String data = Federated.MNIST + ", mlp(32), 10 of 100 clients, Dirichlet 0.5, 5 local steps, ";
        return new PublishedSystem(
                "MoDeST",
                "de Vos, Dhasade, Kermarrec, Lavoie, Pouwelse, [MoDeST: Bridging the Gap between Federated and"
                        + " Decentralized Learning with Decentralized Sampling](https://arxiv.org/abs/2302.13837), 2023",
                "Experiment.federated(30, 6).dirichlet(0.5).localSteps(5).graphs(new ModestProtocol().aggregators(3))"
                        + ".availability(a -> a.churn(0.05)).run(50);",
                "All trainers go on from the mean of the aggregator that finished first. Clients never announce that"
                        + " they leave, and dropped models are not sent again.",
                new PublishedClaim(
                        "modest",
                        Origin.PAPER,
                        "3 to 14 times less communication than decentralized learning, on four tasks",
                        data + "one aggregator, 400 MB (the others: 1,200 MB)",
                        ModestClaims::communication),
                new PublishedClaim(
                        "modest-load",
                        Origin.OURS,
                        "Converges as fast as federated learning, without a server that carries all the traffic. The limit on each one's load is ours",
                        data + "one aggregator, at most 81.5 MB for any client or server",
                        ModestClaims::load),
                new PublishedClaim(
                        "modest-crashes",
                        Origin.PAPER,
                        "Adapts quickly even if 80 % of the clients become unresponsive",
                        data + "5 aggregators, 300 rounds; 5 clients crash in each of the rounds 5, 7, ..., 35",
                        ModestClaims::crashes));
    }

    private static Experiment base(Scale scale) {
        return Experiment.federated(scale.pick(20, 100, 100), scale.pick(3, 10, 10))
                .data(Federated.mnist(scale))
                .dirichlet(0.5)
                .model(Federated.model(scale))
                .batch(20)
                .localSteps(5)
                .algorithm(new FedAvg());
    }

    private static double[] rates(Scale scale) {
        return scale == Scale.QUICK ? new double[] {0.1} : RATES;
    }

    private static Claim communication(Scale scale) {
        Experiment base = base(scale);
        int clients = base.topology().clients();
        double bytes = scale.pick(1.5e6, 4e8, 4e8);
        Experiment gossip = base.topology(Topology.exponential(clients))
                .graphs(new OnePeerExponential())
                .gossipSgd();
        Experiment all = base.topology(Topology.federated(clients, clients)).graphs(RELIABLE);
        return Claim.that("MoDeST is more accurate than D-SGD that may send three times as many bytes")
                .budget("bytes")
                .system(Contender.of("MoDeST", base.graphs(RELIABLE), 1000).untilBytes(bytes))
                .rival(Contender.of("D-SGD, one-peer exponential graph", gossip, 1000)
                        .untilBytes(3 * bytes))
                .control(Contender.of("no sampling: all clients train", all, 1000)
                        .untilBytes(3 * bytes))
                .floor(Contender.of("training alone", Federated.alone(base), scale.pick(2, 24, 24)))
                .rates(rates(scale));
    }

    /** The limit is what the server of FedAvg carries in 40 rounds. */
    private static Claim load(Scale scale) {
        Experiment base = base(scale);
        double limit = scale.pick(0.76e6, 81.5e6, 81.5e6);
        Contender fedAvg = limited("FedAvg", base, scale, limit, row -> (double) row.bytes());
        return Claim.that(
                        "MoDeST is more accurate than FedAvg if no client or server may carry more than the same bytes")
                .budget("bytes")
                .system(limited("MoDeST", base.graphs(RELIABLE), scale, limit, row -> row.mean("maxClientBytes")))
                .rival(fedAvg)
                .control(fedAvg)
                .floor(Contender.of("training alone", Federated.alone(base), scale.pick(3, 100, 100))
                        .rates(rates(scale)));
    }

    /** The accuracy after the last round in which the busiest client or server is within the limit; it costs their bytes. */
    private static Contender limited(
            String name, Experiment experiment, Scale scale, double limit, ToDoubleFunction<Measurement> load) {
        Source all = Federated.mnist(scale);
        String code = experiment + ", until a client or server would carry more than " + (long) limit + " bytes";
        return Contender.of(name, code, (rate, seed, heldOut) -> {
                    Experiment set = experiment
                            .data(heldOut ? new HeldOut(all, 0.2, 0) : all)
                            .learningRate(rate)
                            .seed(seed);
                    try (Run run = set.evaluateEvery(1).run(0)) {
                        while (load.applyAsDouble(run.history().last()) <= limit) {
                            if (Thread.currentThread().isInterrupted()) throw new CancellationException();
                            run.run(10);
                        }
                        Measurement within = run.history().rows().stream()
                                .filter(row -> load.applyAsDouble(row) <= limit)
                                .reduce((earlier, later) -> later)
                                .orElseThrow();
                        return new Outcome(within.mean("accuracy"), load.applyAsDouble(within));
                    }
                })
                .rates(rates(scale));
    }

    /** The budget is rounds, since what the timeouts cost depends on the speeds that one assumes. */
    private static Claim crashes(Scale scale) {
        Experiment base = base(scale);
        int clients = base.topology().clients(), rounds = scale.pick(24, 300, 300);
        Experiment modest = base.graphs(new ModestProtocol().aggregators(scale.pick(3, 5, 5)));
        Availability crashes = new Availability();
        int each = clients / 20, apart = scale.pick(1, 2, 2);
        for (int k = 0; k < 16; k++) crashes = crashes.crash(5 + apart * k, range(k * each, (k + 1) * each));
        Experiment survivors = base.graphs(new Modest()).availability(a -> a.crash(0, range(0, 16 * each)));
        Experiment unaware = base.availability(crashes).graphs(new UninformedParticipants());
        Experiment stopped = base.availability(a -> a.crash(5, range(0, clients)));
        return Claim.that(
                        "If 80 % of the clients crash, MoDeST is nearly as accurate as the survivors in a reliable network")
                .budget("rounds")
                .margin(0.02)
                .system(Contender.of("MoDeST with crashes", modest.availability(crashes), rounds))
                .rival(Contender.of("the survivors from the start, no failures", survivors, rounds))
                .control(Contender.of("FedAvg with crashes, no pings", unaware, rounds))
                .floor(Contender.of("stopping at the first crash", stopped, rounds))
                .rates(rates(scale));
    }

    private static int[] range(int from, int to) {
        return IntStream.range(from, to).toArray();
    }
}
