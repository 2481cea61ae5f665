package grapevine.simulation.internal.cost;

import grapevine.channel.Channel;
import grapevine.channel.LinkMatrix;
import grapevine.channel.internal.LinkValues;

/** The bandwidth of each link. That between a client and a server has the client's number at both ends. */
public record LinkSpeeds(Channel channel) {
    /** Whether the size of a message takes time. */
    public boolean limited() {
        return channel.bandwidths() != null || Double.isFinite(channel.bandwidth());
    }

    /** Bytes per unit of virtual time. */
    public double of(int sender, int receiver) {
        LinkMatrix matrix = channel.bandwidths();
        return matrix == null
                ? channel.bandwidth()
                : new LinkValues(matrix.label(), matrix.names(), matrix.values()).bandwidth(sender, receiver);
    }
}
