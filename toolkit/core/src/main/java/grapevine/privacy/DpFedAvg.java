package grapevine.privacy;

import static grapevine.base.Records.require;
import static grapevine.core.MessageReference.ZERO;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.OuterOptimizer;
import grapevine.algorithms.OuterSgd;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.traits.ServerModel;
import grapevine.graph.MixingMatrix;
import grapevine.privacy.accounting.NoisyAggregation;
import grapevine.privacy.accounting.RenyiAccountant;
import grapevine.privacy.accounting.SampledGaussian;
import grapevine.privacy.internal.aggregation.NoisyClippedMean;
import java.util.Set;

/**
 * DP-FedAvg: a trusted server clips the participants' updates and adds noise, so its models say little about any one
 * client's whole data.
 *
 * <pre>
 *   y_i &lt;- y_i - eta G(y_i)                                  H times, from the server's x                (1)
 *   u_i = (y_i - x) min(1, C / ||y_i - x||)                                                              (2)
 *   x   &lt;- x + outer((sum_i u_i + sigma C z) / m),   z ~ N(0, I),   over the m updates that arrive       (3)
 * </pre>
 *
 * <pre>{@code Experiment.federated(1000, 100).localSteps(5).algorithm(new DpFedAvg(0.1, 0.5, 3)).run(50)}</pre>
 *
 * <p>Each client's {@code epsilon} holds for replacing all its data, which changes the sum by up to 2 C. If the server
 * draws its participants uniformly from clients that are always available, and waits for all, epsilon counts every round and credits the
 * sampling without replacement; it then holds against those who do not learn who took part, and error feedback is
 * refused. With any other participation, it counts the rounds in which the client took part, and gives no credit. A
 * round without participants changes nothing. The noise drowns the updates unless hundreds take part. To protect
 * single examples from the server too, use {@link DpSgd}.
 *
 * <p>Per round: H gradients, 2 messages of d floats per participant.
 *
 * <p>McMahan, Ramage, Talwar, Zhang, <a href="https://arxiv.org/abs/1710.06963">Learning Differentially Private
 * Recurrent Language Models</a>, ICLR 2018. Differs: all clients have the same weight, whatever {@code mixing} says, and
 * their number is fixed. The paper draws each client independently and removes one, which gives a smaller epsilon for the
 * same sigma.
 *
 * <p>A client that misses a deadline sends nothing and spends nothing. A saved run with refused error feedback opens
 * with a warning, and only a fork without it can go on.
 *
 * @param learningRate eta in (1), > 0
 * @param clip C in (2), > 0
 * @param noiseMultiplier sigma in (3), >= 0; with 0, updates are only clipped, and epsilon is infinite
 * @param delta in (0, 1), at which epsilon is given; it should be well below 1 / clients
 * @param outer the server's optimizer in (3)
 */
public record DpFedAvg(double learningRate, double clip, double noiseMultiplier, double delta, OuterOptimizer outer)
        implements Algorithm<FedAvg.State>, NoisyAggregation {

    /** Rejects numbers outside their ranges. */
    public DpFedAvg {
        require(
                learningRate > 0 && Double.isFinite(learningRate),
                "DpFedAvg(learningRate) needs learningRate > 0, got " + learningRate);
        PrivacyArguments.mechanism("DpFedAvg", clip, noiseMultiplier, delta);
        require(outer != null, "outer(optimizer) needs an optimizer, got null; new OuterSgd(1) is the plain mean");
        require("outer(optimizer)", outer, "OuterOptimizer");
    }

    /** With delta = 1e-5; the server takes the noisy mean itself. */
    public DpFedAvg(double learningRate, double clip, double noiseMultiplier) {
        this(learningRate, clip, noiseMultiplier, RenyiAccountant.DELTA, new OuterSgd(1));
    }

    /** A copy whose epsilon is given at this delta. */
    public DpFedAvg delta(double other) {
        return new DpFedAvg(learningRate, clip, noiseMultiplier, other, outer);
    }

    /** A copy with this optimizer at the server. */
    public DpFedAvg outer(OuterOptimizer optimizer) {
        return new DpFedAvg(learningRate, clip, noiseMultiplier, delta, optimizer);
    }

    /**
     * The least noise multiplier with which clients stay within epsilon, at delta = 1e-5.
     *
     * @param samplingRate participants / clients, if they are drawn uniformly; otherwise 1
     * @param rounds all of them if clients are drawn uniformly; otherwise the most in which a client takes part
     */
    public static double noiseFor(double epsilon, double samplingRate, int rounds) {
        return noiseFor(epsilon, samplingRate, rounds, RenyiAccountant.DELTA);
    }

    /** The same at this delta, which {@link #delta(double)} then has to choose too. */
    public static double noiseFor(double epsilon, double samplingRate, int rounds, double delta) {
        String call = "noiseFor(epsilon, samplingRate, rounds)";
        PrivacyArguments.samplingRate(call, samplingRate, "the participants by the clients");
        require(rounds >= 1, call + " needs rounds >= 1, got " + rounds);
        PrivacyArguments.delta("noiseFor", delta);
        return new RenyiAccountant(delta)
                .noiseFor(call, epsilon, noise -> SampledGaussian.ofClients(noise, samplingRate), rounds);
    }

    @Override
    public void check(MixingMatrix W) {
        require(
                W.topology().participants() > 0,
                "DpFedAvg needs a server, got " + W.topology()
                        + "; Experiment.federated(20, 5) has one, and trainWith(new DpSgd(1, 1)) needs none");
    }

    @Override
    public Set<Promise> promises() {
        return Set.of(Promise.ENDS_WITH_EXCHANGE);
    }

    @Override
    public boolean draws() {
        return noiseMultiplier > 0;
    }

    @Override
    public boolean stepsItself() {
        return true;
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public FedAvg.State init(NDArray X0) {
        return new FedAvg.State(X0, outer.init(X0.get("0:1")));
    }

    @Override
    public FedAvg.State step(FedAvg.State state, Round round) {
        Local local = round.local();
        NDArray X = state.models(),
                x = ServerModel.of(X, round, this),
                S = round.messages().staleModels(X);
        NDArray Y = local.descend(S, round.scheduled(learningRate), local.steps()); // (1)
        NDList mean = round.messages()
                .relativeTo(ZERO)
                .mix(new NDList(Y.sub(S)), new NoisyClippedMean(clip, noiseMultiplier, 0)); // (2)
        if (!round.messages().reachServer()) return state;
        OuterOptimizer.Update update = outer.step(mean.head().get("0:1"), state.memory());
        return new FedAvg.State(X.zerosLike().add(x.add(update.change())), update.memory()); // (3)
    }
}
