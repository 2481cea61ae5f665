package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.simulation.links.DamagedMessages;
import grapevine.simulation.links.Links;

/**
 * What arrives of rows that went to all neighbours.
 *
 * @param sent S, as each sender remembers it
 * @param received S', the same except for attackers
 * @param damaged the messages that do not arrive as they were sent
 * @param links over which they arrive
 */
public record Arrival(NDList sent, NDList received, DamagedMessages damaged, Links links) {
    NDList average(NDList parts, NDList own, double gamma) {
        return links.average(parts, own, received, gamma, damaged);
    }

    NDList merge(NDList own, Consensus how) {
        return links.merge(own, received, how, damaged);
    }
}
