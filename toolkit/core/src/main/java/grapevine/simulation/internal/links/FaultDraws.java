package grapevine.simulation.internal.links;

import grapevine.channel.Channel;
import grapevine.core.RandomStreams;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** What happens to each message of one exchange. */
public final class FaultDraws {
    public final Channel channel;
    private final RandomStreams streams;
    private final long[] path;
    private final RandomGenerator drops;

    /** @param path the numbers of the exchange; the same numbers give the same faults */
    public FaultDraws(Channel channel, RandomStreams streams, long... path) {
        this.channel = channel;
        this.streams = streams;
        this.path = path;
        drops = streams.of("loss", path);
    }

    /** The same faults, drawn from the first message again. */
    FaultDraws again() {
        return new FaultDraws(channel, streams, path);
    }

    /** Whether the next message is dropped; asked once for each, receiver by receiver. */
    boolean nextIsDropped() {
        return channel.drop() > 0 && drops.nextDouble() < channel.drop();
    }

    /** Whether a fault of this probability happens to a message. */
    public boolean happens(String fault, double q, int receiver, int sender) {
        return q > 0 && random(fault, receiver, sender).nextDouble() < q;
    }

    /** The random numbers of a fault, with a separate stream for each message. */
    RandomGenerator random(String fault, long... message) {
        return streams.of(
                fault,
                LongStream.concat(Arrays.stream(path), Arrays.stream(message)).toArray());
    }

    /** Those of a server's participants whose uploads are not dropped, as {@link Delivery} draws it. */
    public boolean[] uploaded(boolean[] taking) {
        FaultDraws faults = again();
        boolean[] arrived = new boolean[taking.length];
        for (int i = 0; i < taking.length; i++) arrived[i] = taking[i] && !faults.nextIsDropped();
        return arrived;
    }
}
