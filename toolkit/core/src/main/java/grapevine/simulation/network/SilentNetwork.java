package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Consensus;
import grapevine.core.MessageKind;
import grapevine.core.Messages.Message;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/** The network of local steps, in which nobody sends anything. An operator still gets each client's own rows. */
public final class SilentNetwork implements Network {
    private final int rows;
    private final UsageRecorder usage;

    public SilentNetwork(int rows, UsageRecorder usage) {
        this.rows = rows;
        this.usage = usage;
    }

    @Override
    public Mixed mix(NDList parts, MessageRules rules) {
        NDList merged = rules.how().map(how -> alone(parts, rules, how)).orElse(parts);
        return () -> merged;
    }

    /** A server's defence gets each part by itself, as it does when something is sent. */
    private static NDList alone(NDList parts, MessageRules rules, Consensus how) {
        if (rules.merge() != MessageRules.Merge.OPERATOR || !rules.plan().defendsAtServer())
            return Mixer.alone(parts, how);
        NDList merged = new NDList(parts);
        for (int part = 0; part < parts.size(); part++)
            if (rules.spec().kind(part) != MessageKind.COUNTER)
                merged.set(part, Mixer.alone(new NDList(parts.get(part)), how).singletonOrThrow());
        return merged;
    }

    @Override
    public List<List<Message>> received(NDList parts, MessageRules rules) {
        return Envelopes.emptyInboxes((int) parts.head().size(0));
    }

    @Override
    public List<List<Message>> relay(
            BiFunction<Integer, Integer, NDList> message, MessageRules rules, NDManager scope) {
        return Envelopes.emptyInboxes(rows);
    }

    @Override
    public List<List<Message>> send(ChosenLinks links, MessageRules rules, NDManager scope) {
        return Envelopes.emptyInboxes(rows);
    }

    @Override
    public List<Message> toServer(IntFunction<NDList> upload, MessageRules rules, NDManager scope) {
        return List.of();
    }

    @Override
    public List<List<Message>> fromServer(IntFunction<NDList> answer, MessageRules rules, NDManager scope) {
        return Envelopes.emptyInboxes(rows);
    }

    @Override
    public List<Integer> neighbors(int row, boolean outgoing) {
        return List.of();
    }

    @Override
    public boolean connected() {
        return false;
    }

    @Override
    public boolean reachesServer() {
        return false;
    }

    @Override
    public UsageRecorder usage() {
        return usage;
    }
}
