package grapevine.simulation;

import grapevine.channel.Channel;
import grapevine.simulation.plan.RoundNetwork;
import grapevine.simulation.plan.Timeline;

/**
 * The links of a round, and what happens to messages on them. A run that was forked has had several.
 *
 * @param mixing who receives from whom, with what weight
 * @param channel what links do to messages
 */
public record NetworkSettings(Mixing mixing, Channel channel) {
    RoundNetwork forRun(Timeline timeline) {
        return new RoundNetwork(mixing.schedule().with(timeline), channel);
    }
}
