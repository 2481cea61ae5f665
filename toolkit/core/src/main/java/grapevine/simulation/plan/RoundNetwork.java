package grapevine.simulation.plan;

import grapevine.channel.Channel;

/** The links of a round and what happens to messages on them, which a fork may have changed since. */
public record RoundNetwork(MixingSchedule mixing, Channel channel) {}
