package grapevine.lab.leakage;

import static grapevine.base.Records.require;

import grapevine.algorithms.D2;
import grapevine.algorithms.DFedSam;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedNova;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.algorithms.Scaffold;
import grapevine.base.ArrayMath;
import grapevine.core.Augmentation;
import grapevine.core.LocalOptimizer;
import grapevine.core.TrainingOption;
import grapevine.core.traits.ReceivedMessage;
import grapevine.lab.code.Text;
import grapevine.lab.running.Replay;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.privacy.DpFedAvg;
import grapevine.privacy.leakage.FirstLayer;
import grapevine.privacy.leakage.RecoveredImages;
import grapevine.simulation.Simulation;
import grapevine.tasks.Classification;
import grapevine.training.Momentum;
import grapevine.training.WeightDecay;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Gives one message of a run to the gradient inversion, and refuses those that it would misread. A misread message would
 * give noise, and look like protection.
 *
 * @param call for error messages
 */
record ImageLeakage(String call, Replay replay, int client, int sender) {
    private static final double SAME = 1e-6; // between two models, relative to their largest weight
    private static final String LEAVE_OUT = "leave it out", FIRST_ROUND = "ask for round 1";

    /** These send their start plus a linear combination of the round's gradients. */
    private static final Set<Class<?>> SEND_MODELS =
            Set.of(GossipSgd.class, FedAvg.class, FedProx.class, DFedSam.class);

    /** These send such a combination alone. */
    private static final Set<Class<?>> SEND_CHANGES = Set.of(ParallelSgd.class, FedNova.class, DpFedAvg.class);

    /** These send models, to which they add something from earlier rounds. */
    private static final Set<Class<?>> REMEMBER =
            Set.of(Scaffold.class, D2.class, QuasiGlobalMomentum.class, PushSum.class);

    /** @param round from 1; empty: the first in which a message of the sender arrived */
    RecoveredImages recover(OptionalInt round) {
        int n = replay.setup().topology().clients(), rounds = replay.rounds();
        require(sender >= 0 && sender < n, call + " needs a sender in 0 .. " + (n - 1) + ", got " + sender);
        int first = round.orElse(1), last = round.orElse(rounds);
        require(first >= 1 && first <= rounds, call + " needs a round in 1 .. " + rounds + ", got " + first);
        for (int from = first; from <= last; from = nextFork(from) + 1) {
            Optional<RecoveredImages> found = search(from, Math.min(last, nextFork(from)));
            if (found.isPresent()) return found.get();
        }
        throw new IllegalArgumentException(call + " needs a message from client " + sender + " to " + receiver()
                + ", got none in " + (first == last ? "round " + first : "rounds 1 .. " + last)
                + "; run.received(client) lists the senders of the last round");
    }

    /** The last round with the settings of this one. */
    private int nextFork(int round) {
        return replay.lineage().forks().stream()
                .mapToInt(Lineage.Fork::round)
                .filter(done -> done >= round)
                .findFirst()
                .orElse(replay.rounds());
    }

    private String receiver() {
        return replay.setup().topology().participants() > 0 ? "the server" : "client " + client;
    }

    /** Attacks the sender's first message in these rounds, which have the same settings. */
    private Optional<RecoveredImages> search(int first, int last) {
        Setup setup = replay.setup(first);
        requirePlainMessages(setup);
        boolean fixed = setup.graphs() == null && setup.topology().participants() == 0;
        if (fixed && !setup.graph().neighbors(client).contains(sender)) return Optional.empty();
        return replay.from(call, first - 1, last, (loop, step) -> {
            Classification task = images(loop);
            FirstLayer layer = firstLayer(task);
            while (loop.round() < last) {
                double[] own = model(loop, client), theirs = model(loop, sender);
                step.run();
                Optional<ReceivedMessage> message = loop.received(client).orElseThrow().stream()
                        .filter(one -> one.sender() == sender && one.round() == loop.round())
                        .findFirst();
                if (message.isEmpty()) continue;
                requireLinear(setup, loop.round());
                double[] change = change(setup, layer, message.get(), own, theirs);
                return Optional.of(recovered(setup, task, layer, change, loop));
            }
            return Optional.empty();
        });
    }

    private static double[] model(Simulation<?> loop, int client) {
        return ArrayMath.doubles(loop.model(client));
    }

    /** The combination of gradients in a message. The sender's start only decides whether the receiver knows it. */
    private double[] change(Setup setup, FirstLayer layer, ReceivedMessage message, double[] own, double[] theirs) {
        double[] sent = message.parts().get(0);
        boolean whole = !SEND_CHANGES.contains(setup.algorithm().getClass());
        boolean decays = setup.training().trainWith().stream().anyMatch(WeightDecay.class::isInstance);
        if ((whole || decays) && !same(own, theirs))
            throw refusal(
                    receiver() + " to have the model that client " + sender + " started from",
                    "another one in round " + message.round(),
                    setup.training().differentStarts()
                            ? "leave out differentStarts()"
                            : FIRST_ROUND + ", or choose a complete graph or a server, without faults");
        double[] change = IntStream.range(0, sent.length)
                .mapToDouble(k -> whole ? sent[k] - own[k] : sent[k])
                .toArray();
        return decays ? layer.withoutDecay(change, own) : change;
    }

    private static boolean same(double[] own, double[] theirs) {
        double largest = Arrays.stream(own).map(Math::abs).max().orElseThrow();
        return IntStream.range(0, own.length).allMatch(k -> Math.abs(own[k] - theirs[k]) <= SAME * largest);
    }

    private RecoveredImages recovered(
            Setup setup, Classification task, FirstLayer layer, double[] change, Simulation<?> loop) {
        List<int[]> batches = loop.batches(sender);
        int[] used = batches.stream().flatMapToInt(Arrays::stream).distinct().toArray();
        require(
                used.length > 0,
                call + " needs a batch with images, got an empty one of client " + sender + " in round " + loop.round()
                        + "; choose another sender or seed, or a larger batch(samples)");
        List<double[]> guesses =
                layer.guesses(change, (long) batches.size() * setup.training().batch());
        if (guesses.isEmpty())
            throw refusal(
                    "a message that changes the first layer",
                    "one that does not in round " + loop.round(),
                    "choose another round or a larger learning rate");
        return new RecoveredImages(guesses, task, sender, loop.round(), used);
    }

    private Classification images(Simulation<?> loop) {
        if (loop.task() instanceof Classification task && task.imageShape().isPresent()) return task;
        throw refusal("images with one class each", "other data", "choose data(\"digits\") and model(\"mlp(64)\")");
    }

    private FirstLayer firstLayer(Classification task) {
        return FirstLayer.of(task.layout(), task.data().train().width())
                .orElseThrow(() -> refusal(
                        "a dense first layer with a bias, whose gradient is a weighted sum of the images",
                        "first weights of shape "
                                + task.layout().slices().get(0).shape(),
                        "choose model(\"mlp(64)\") or model(\"softmax\")"));
    }

    private void requirePlainMessages(Setup setup) {
        Class<?> algorithm = setup.algorithm().getClass();
        if (!SEND_MODELS.contains(algorithm) && !SEND_CHANGES.contains(algorithm) && !REMEMBER.contains(algorithm))
            throw refusal(
                    "messages that are known to be linear in the gradients",
                    "those of " + Text.name(algorithm),
                    "choose gossipSgd() or new FedAvg()");
        if (setup.algorithm() instanceof GossipSgd sgd && sgd.order() != GossipSgd.Order.ADAPT_THEN_COMBINE)
            throw refusal("clients that step before they send", "the order " + sgd.order(), "choose gossipSgd()");
        if (setup.timing().clocks() != null) throw refusal("synchronous rounds", "asynchronous()", LEAVE_OUT);
        if (setup.lateness() != null) throw refusal("messages that arrive in their round", setup.lateness(), LEAVE_OUT);
        if (setup.attack() != null) throw refusal("honest clients", "attack(clients, attack)", LEAVE_OUT);
        if (setup.training().keepsLayersLocal()) throw refusal("messages with all layers", "local layers", LEAVE_OUT);
        for (TrainingOption option : setup.training().trainWith()) {
            if (option instanceof Augmentation)
                throw refusal("images that are used as they are, to compare with", Text.of(option), LEAVE_OUT);
            if (option instanceof LocalOptimizer && !(option instanceof Momentum))
                throw refusal("steps that are known to be linear in the gradients", Text.of(option), LEAVE_OUT);
        }
    }

    /** After round 1, a message may also hold earlier gradients, whose images would count as failures. */
    private void requireLinear(Setup setup, int round) {
        if (round == 1) return;
        String needs = "a message with the gradients of round " + round + " alone";
        if (REMEMBER.contains(setup.algorithm().getClass()))
            throw refusal(needs, "one of " + Text.name(setup.algorithm().getClass()), FIRST_ROUND);
        if (setup.channel().remembers())
            throw refusal(needs, "compress(" + Text.of(setup.channel().compress()) + ")", FIRST_ROUND);
        for (TrainingOption option : setup.training().trainWith())
            if (option instanceof Momentum momentum && !momentum.reset())
                throw refusal(needs, Text.of(option), FIRST_ROUND);
    }

    private IllegalArgumentException refusal(String needs, String got, String remedy) {
        return Replay.refusal(call, needs, got, remedy);
    }
}
