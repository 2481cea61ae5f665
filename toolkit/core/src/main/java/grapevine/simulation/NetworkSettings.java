package grapevine.simulation;

import grapevine.channel.Channel;
import grapevine.simulation.internal.legacy.EarlierChannelRules;
import grapevine.simulation.internal.plan.RoundNetwork;

/**
 * The links of a round, and what happens to messages on them. A run that was forked has had several.
 *
 * @param mixing who receives from whom, with what weight
 * @param channel what links do to messages
 */
public record NetworkSettings(Mixing mixing, Channel channel) {
    RoundNetwork forRun() {
        return new RoundNetwork(mixing.schedule(), channel, EarlierChannelRules.of(channel));
    }
}
