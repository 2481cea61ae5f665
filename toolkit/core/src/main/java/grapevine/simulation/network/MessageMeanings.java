package grapevine.simulation.network;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import grapevine.channel.Channel;
import grapevine.core.Promise;
import grapevine.machine.fusion.Fusion;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Knows what the arrays in the messages of one step are, and refuses the step if an option needs a meaning that one of them
 * lacks. A meaning is declared, or follows from where the very array, or an exact copy of its row,
 * comes from or goes.
 */
public final class MessageMeanings {
    private final RunPlan plan;
    private final Network network;
    private final Set<NDArray> models = identities(), gradients = identities();
    private final List<Unclear> unclear = new ArrayList<>();
    private int messages, averaged;
    private boolean sentUpdate;

    /** How the receivers use a message. */
    public enum Use {
        /** They average it with their own. */
        AVERAGED,
        /** They read it themselves, or it is an upload. */
        READ,
        /** A server sends it. */
        ANSWER
    }

    /** What the sender has left open about an array. */
    public enum Lack {
        /** Everything. On a graph, the only message of a step on the matrix is a model. */
        MEANING,
        /** Everything, and it is known not to be the models. */
        MEANING_OF_OTHER,
        /** It is a gradient, which may be meant as shares or not. */
        KIND,
        /** It is declared as a model, but may be a momentum. */
        REFERENCE
    }

    /** An array that lacks something, unless the step's new models turn out to be its result. */
    private record Unclear(String message, Use use, Lack lack, Optional<NDArray> result) {}

    public MessageMeanings(RunPlan plan, Network network) {
        this.plan = plan;
        this.network = network;
    }

    private static Set<NDArray> identities() {
        return Collections.newSetFromMap(new IdentityHashMap<>(4));
    }

    /** Notes an array that holds models, and returns it. */
    public NDArray models(NDArray X) {
        if (network.connected()) models.add(X);
        return X;
    }

    /** Notes an array that holds gradients, and returns it. */
    public NDArray gradients(NDArray G) {
        if (network.connected()) gradients.add(G);
        return G;
    }

    public boolean areModels(NDArray A) {
        return models.contains(A);
    }

    public boolean areGradients(NDArray A) {
        return gradients.contains(A);
    }

    /** Whether an array is an unchanged copy of a client's row of the models. */
    public boolean isRowOfModels(NDArray A, int row) {
        for (NDArray all : models) {
            if (all.isReleased() || all.getDataType() != A.getDataType() || all.size(1) != A.size()) continue;
            try (NDManager scope = A.getManager().newSubManager()) {
                if (Rows.window(Fusion.read(all), row, scope)
                        .contentEquals(Rows.view(Fusion.read(A), scope).reshape(1, -1))) return true;
            }
        }
        return false;
    }

    /** Whether so many numbers of one client are a single one beside a larger model. That is sent as it is. */
    public boolean isNumber(long size) {
        return size == 1 && plan.task().layout().size() > 1;
    }

    /** Notes an array that is a model, or else an update or a gradient. */
    public void sent(boolean model) {
        if (model) network.usage().hasSentModel = true;
        else sentUpdate = true;
    }

    /** Notes a message that receivers average with their own. */
    public void averaged() {
        averaged++;
    }

    /** Notes a call with which a step on the matrix sends. */
    public void sending() {
        messages++;
    }

    /** Notes an array of a message, which is given in words. */
    public void unclear(String message, Use use, Lack lack, Optional<NDArray> result) {
        if (network.connected()) unclear.add(new Unclear(message, use, lack, result));
    }

    /** The result of a mix has turned out to be the clients' models. */
    @SuppressWarnings("ReferenceEquality")
    public void turnedOutModels(NDArray X) {
        if (unclear.removeIf(one -> one.result.orElse(null) == X && one.lack != Lack.KIND)) sent(true);
    }

    /** Refuses the step, which has ended, if an option needs a meaning that was not given. */
    public void check() {
        if (!network.connected()) return;
        for (Unclear one : unclear)
            option(one).ifPresent(option -> {
                throw new IllegalArgumentException(option + " needs to know what " + name() + " sends as " + one.message
                        + ", got an array that may be a model or not; " + remedy(one));
            });
        boolean mayBeModel = unclear.stream().anyMatch(one -> one.lack != Lack.KIND);
        require(
                !plan.forgesMessages()
                        || plan.forgesUpdates()
                        || !sentUpdate
                        || mayBeModel
                        || network.usage().hasSentModel,
                "an attack on models needs an algorithm that sends models, got " + name()
                        + ", which sends updates or gradients; call onUpdates() on the attack, which then forges the updates of every algorithm");
    }

    private String name() {
        return plan.algorithm().getClass().getSimpleName();
    }

    /** The first option that would treat the array otherwise if it were something else. */
    private Optional<String> option(Unclear one) {
        if (one.use == Use.ANSWER)
            return Optional.of("compressAnswers(compression)").filter(any -> plan.compressesAnswers());
        if (one.lack != Lack.KIND && (one.lack != Lack.REFERENCE || averaged > 1)) {
            if (plan.compressesUpdates()) return Optional.of("compress(compression)");
            if (plan.compressesAnswers()) return Optional.of("compressAnswers(compression)");
            if (plan.forgesUpdates() && plan.forgesMessages()) return Optional.of("the attack");
            if (plan.defendsAtServer() && !plan.consensus().promises().contains(Promise.OWN_LIKE_OTHERS))
                return Optional.of(plan.consensus().getClass().getSimpleName());
        }
        if (one.lack == Lack.REFERENCE || plan.served() || (one.lack == Lack.MEANING && messages == 1))
            return Optional.empty();
        if (one.lack != Lack.KIND && plan.forgesMessages() && (plan.phased() || one.use == Use.READ))
            return Optional.of("the attack");
        if (one.use == Use.READ)
            return Optional.of("compress(compression)")
                    .filter(any -> one.lack != Lack.KIND && plan.compressesBetweenClients());
        Channel channel = plan.channel();
        boolean sumMatters =
                (one.lack != Lack.MEANING || averaged > 1) && plan.consensus() == null && channel.delay() == 0;
        if (sumMatters && channel.staleness() > 0) return Optional.of("staleness(rounds)");
        return Optional.of("reorder(q)").filter(any -> sumMatters && channel.reorder() > 0);
    }

    private String remedy(Unclear one) {
        String kinds = " for an update, a gradient or a tracker, MODEL for a model, or VALUES for other numbers";
        if (plan.phased())
            return "declare " + (one.use == Use.ANSWER ? "server.sent(name)" : "") + ".as(MessageKind.SHARES)" + kinds;
        if (one.use == Use.ANSWER || one.lack == Lack.REFERENCE)
            return "declare relativeTo(MessageReference.LAST_EXCHANGE) for a model, and otherwise MessageReference.ZERO";
        return one.use == Use.AVERAGED
                ? "call messages().mix(A, MessageKind.SHARES)" + kinds
                : "give the call or named(name, kinds) the kind MessageKind.MODEL for a model, SHARES for an update, or VALUES for other numbers";
    }
}
