package grapevine.simulation.internal.links;

import grapevine.channel.Channel;
import grapevine.core.RandomStreams;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** Draws the faults of the messages of one exchange. */
public final class FaultDraws {
    /** The receiver of an upload. */
    static final int SERVER = -1;

    final Channel channel;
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

    /**
     * Whether a message never arrives. Every fault that loses messages is drawn here, for links, pairs and uploads alike.
     * It is asked once for each message, receiver by receiver.
     */
    boolean drops(int receiver, int sender) {
        return channel.drop() > 0 && drops.nextDouble() < channel.drop();
    }

    /** Whether the k-th message of a sampling protocol never arrives. */
    public static boolean dropsInProtocol(RunPlan plan, long k) {
        return plan.streams().of("protocol drop", k).nextDouble()
                < plan.channel().drop();
    }

    /** Whether a message arrives twice. */
    public boolean duplicates(int receiver, int sender) {
        return happens("duplicates", channel.duplicate(), receiver, sender);
    }

    /** Whether a fault of this probability happens to a message. */
    boolean happens(String fault, double q, int receiver, int sender) {
        return q > 0 && random(fault, receiver, sender).nextDouble() < q;
    }

    /** The random numbers of a fault, with a separate stream for each message. */
    RandomGenerator random(String fault, long... message) {
        return streams.of(
                fault,
                LongStream.concat(Arrays.stream(path), Arrays.stream(message)).toArray());
    }
}
