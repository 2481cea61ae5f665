package grapevine.simulation.plan;

import grapevine.channel.Channel;

/** The links of a round and what happens to messages on them, which a fork may have changed since. */
public record RoundNetwork(MixingSchedule mixing, Channel channel) {
    /** Whether all rounds have the same links, which deliver messages in order and uncompressed. */
    public boolean steady() {
        return mixing.constant() && channel.reorder() == 0 && channel.compress() == null;
    }
}
