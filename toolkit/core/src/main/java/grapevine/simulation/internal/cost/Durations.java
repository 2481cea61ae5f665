package grapevine.simulation.internal.cost;

import grapevine.base.internal.stored.EarlierRule;
import grapevine.channel.Channel;
import grapevine.channel.Timing;
import grapevine.core.RandomStreams;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The virtual times of what some clients did in a round. Calls follow each other, and each lasts as long as its slowest
 * message: that link's time in that direction, and its bytes over that link's bandwidth. The time of a link to a server
 * is that of the round trip, so an upload and an answer take half of it each.
 */
public final class Durations {
    private static final int HIGH_BITS = 48; // a call's number stands above those of all exchanges
    private static final int ROUND_BITS = 24;

    private final RunPlan plan;
    private final LinkSpeeds speeds;
    private final int[] clients;
    private final Map<Double, Double> carried =
            new TreeMap<>(); // the bytes of the slowest messages, by their bandwidth
    public final double[] busy; // of each row; none unless durations are chosen

    public Durations(RunPlan plan, int[] clients) {
        this.plan = plan;
        this.clients = clients;
        speeds = new LinkSpeeds(plan.channel());
        busy = new double[chosen(plan) ? clients.length : 0];
    }

    public static boolean chosen(RunPlan plan) {
        return chosen(plan.timing(), plan.channel());
    }

    public static boolean chosen(Timing timing, Channel channel) {
        return timing.compute() != null || timing.link() != null || new LinkSpeeds(channel).limited();
    }

    /** Whether a run keeps the earlier rule under which one bandwidth served both directions to a server at once. */
    public static boolean halvesBytes(RunPlan plan) {
        return plan.follows(EarlierRule.HALF_BYTES_AT_SERVER) && !new LinkSpeeds(plan.channel()).separate();
    }

    /** Tells apart the calls of an exchange when their durations are drawn. */
    public static long number(long exchange, int call) {
        return exchange + ((long) call << HIGH_BITS);
    }

    /** The time for which a row's client computes, after this many rounds of its own. */
    public double computing(int row, long rounds, int undeclared) {
        int client = clients[row],
                declared = plan.steps(client) * plan.algorithm().gradients(client);
        double time = plan.timing()
                        .computing(plan.streams(), client, rounds * declared, declared + Math.min(0, undeclared))
                + plan.timing().computing(plan.streams(), client, -(rounds + 1) << ROUND_BITS, Math.max(0, undeclared));
        busy[row] += time;
        return time;
    }

    /** The link time of each call of an exchange, without what {@link #carrying} adds. */
    public double[] links(List<Transfer> calls, long exchange) {
        double[] times = new double[calls.size()];
        if (plan.timing().link() == null && !speeds.limited()) return times;
        Map<Transfer.Leg, Integer> before = new EnumMap<>(Transfer.Leg.class);
        for (Transfer call : calls) {
            if (call.messages() == 0) continue;
            int k = before.merge(call.leg(), 1, Integer::sum) - 1;
            Slowest slowest = new Slowest(call, number(exchange, k));
            call.forEach(slowest);
            times[k] += slowest.link;
            carried.merge(slowest.bandwidth, slowest.size, Double::sum);
            for (int row = 0; row < busy.length; row++) busy[row] += slowest.ofRow[row];
        }
        return times;
    }

    /** What the sizes add to all {@link #links}. */
    public double carrying() {
        double time = 0;
        for (var bytes : carried.entrySet()) time += bytes.getValue() / bytes.getKey();
        return time;
    }

    /** The slowest message of a call, and of each row. */
    private final class Slowest implements Transfer.Visitor {
        private final double[] ofRow = new double[clients.length];
        private final long number;
        private final double share;
        private final Transfer.Leg leg;
        private final boolean twoWay;
        private double time = -1, link, size, bandwidth;

        Slowest(Transfer call, long number) {
            this.number = number;
            leg = call.leg();
            share = call.leg() == Transfer.Leg.BETWEEN_CLIENTS ? 1 : 0.5;
            twoWay = share == 1 && call.links().symmetric();
        }

        @Override
        public void visit(int sender, int receiver, long bytes) {
            int from = clients[sender], to = clients[receiver];
            double latency = share * latency(plan.timing(), plan.streams(), from, to, twoWay, number);
            double counted = (halvesBytes(plan) ? share : 1) * bytes;
            double speed = speeds.of(leg, from, to), whole = latency + counted / speed;
            ofRow[sender] = Math.max(ofRow[sender], whole);
            ofRow[receiver] = Math.max(ofRow[receiver], whole);
            if (whole <= time) return;
            time = whole;
            link = latency;
            size = counted;
            bandwidth = speed;
        }
    }

    /** The time of a two-way link in its slower direction. */
    public static double longerLatency(Timing timing, RandomStreams streams, int one, int other, long number) {
        return Math.max(
                latency(timing, streams, one, other, true, number), latency(timing, streams, other, one, true, number));
    }

    /** A link's time in one direction. In a graph whose links go both ways, the two directions share their random numbers. */
    static double latency(Timing timing, RandomStreams streams, int from, int to, boolean twoWay, long number) {
        if (timing.link() == null) return 0;
        int first = twoWay ? Math.min(from, to) : to;
        return timing.sending(streams.of("link", first, (long) from + to - first, number), from, to);
    }
}
