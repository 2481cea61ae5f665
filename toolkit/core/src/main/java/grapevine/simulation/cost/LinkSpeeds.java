package grapevine.simulation.cost;

import grapevine.channel.Channel;
import grapevine.channel.LinkMatrix;
import grapevine.channel.files.LinkValues;

/** The bandwidth of each link. That between a client and a server has the client's number at both ends. */
public record LinkSpeeds(Channel channel) {
    /** Whether the size of a message takes time. */
    public boolean limited() {
        return measured() || separate() || Double.isFinite(channel.bandwidth());
    }

    /** Whether links may differ from each other. */
    public boolean measured() {
        return channel.bandwidths() != null || channel.downloads() != null;
    }

    /** Whether clients have one bandwidth for sending and another for receiving. */
    public boolean separate() {
        return channel.download() > 0 || channel.downloads() != null;
    }

    /** Bytes per unit of virtual time between two clients. */
    public double of(int sender, int receiver) {
        return of(Transfer.Leg.BETWEEN_CLIENTS, sender, receiver);
    }

    double of(Transfer.Leg leg, int sender, int receiver) {
        if (!separate()) return up(sender, receiver);
        return switch (leg) {
            case TO_SERVER -> up(sender, receiver);
            case FROM_SERVER -> down(receiver);
            case BETWEEN_CLIENTS -> Math.min(up(sender, receiver), down(receiver));
        };
    }

    private double up(int sender, int receiver) {
        if (channel.bandwidths() == null) return channel.bandwidth();
        LinkValues links = values(channel.bandwidths());
        return links.bandwidth(sender, separate() && links.perClient() ? sender : receiver);
    }

    private double down(int receiver) {
        return channel.downloads() == null
                ? channel.download()
                : values(channel.downloads()).bandwidth(receiver, receiver);
    }

    private static LinkValues values(LinkMatrix matrix) {
        return new LinkValues(matrix.label(), matrix.names(), matrix.values());
    }
}
