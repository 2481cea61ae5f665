package grapevine.lab.setup;

import static grapevine.base.Records.require;

import grapevine.channel.Availability;
import grapevine.channel.AvailabilityTrace;
import grapevine.channel.Channel;
import grapevine.channel.LinkMatrix;
import grapevine.channel.Stragglers;
import grapevine.channel.Times;
import grapevine.channel.Timing;
import grapevine.channel.files.Intervals;
import grapevine.channel.files.LinkValues;
import grapevine.graph.SamplingProtocol;
import grapevine.simulation.cost.LinkSpeeds;
import grapevine.simulation.plan.Timeline;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fits matrices and traces to the clients: afterwards, row i is client i, and neither a name nor a server's row is needed. */
record GraphMatching(ClientNames names, boolean served) {
    static GraphMatching of(Setup setup) {
        return new GraphMatching(
                new ClientNames(setup), setup.served() && !(setup.graphs() instanceof SamplingProtocol));
    }

    Channel channel(Channel channel) {
        LinkMatrix up = channel.bandwidths();
        Channel matched = up == null
                ? channel
                : channel.bandwidth(matrix(up, (links, i, server) -> links.serverBandwidth(i, server)));
        LinkMatrix down = up != null && atServer(up) && !new LinkSpeeds(channel).separate() ? up : channel.downloads();
        return down == null
                ? matched
                : matched.download(matrix(down, (links, i, server) -> links.serverBandwidth(server, i)));
    }

    Timing timing(Timing timing) {
        return timing.compute(times(timing.compute())).link(times(timing.link()));
    }

    /** Intervals that count rounds also begin and end at whole rounds. Only synchronous rounds need to know of {@code timed}. */
    Availability availability(Availability availability, boolean synchronous) {
        AvailabilityTrace trace = availability.trace();
        if (trace == null) return availability;
        boolean timed = Timeline.timed(availability);
        List<List<Double>> changes = names.rows(NamedRows.of(trace)).stream()
                .map(trace.changes()::get)
                .map(own ->
                        synchronous && !timed ? new Intervals(own).inRounds().bounds() : own)
                .toList();
        return availability.trace(
                new AvailabilityTrace(trace.label(), List.of(), changes, (synchronous && timed) ? true : null));
    }

    private Times times(Times times) {
        if (times instanceof Stragglers some) return new Stragglers(times(some.usual()), some.factor(), some.clients());
        return times instanceof LinkMatrix matrix ? matrix(matrix, LinkValues::roundTrip) : times;
    }

    /** The matrix that durations come from; null if there is none. */
    static LinkMatrix matrixOf(Times times) {
        if (times instanceof Stragglers some) return matrixOf(some.usual());
        return times instanceof LinkMatrix matrix ? matrix : null;
    }

    /** All matrices of an experiment. */
    static Stream<LinkMatrix> matrices(Setup setup) {
        return Stream.of(
                        setup.timing().compute(),
                        setup.timing().link(),
                        setup.channel().bandwidths(),
                        setup.channel().downloads())
                .map(GraphMatching::matrixOf)
                .filter(Objects::nonNull);
    }

    /** The value of the link between the rows of a client and of the server. */
    private interface ServerLink {
        double of(LinkValues links, int client, int server);
    }

    private boolean atServer(LinkMatrix matrix) {
        return served && matrix.server() != null;
    }

    private LinkMatrix matrix(LinkMatrix matrix, ServerLink link) {
        LinkValues links = values(matrix);
        if (!atServer(matrix)) return new LinkMatrix(matrix.label(), List.of(), links.among(rows(matrix)));
        int server = matrix.names().indexOf(matrix.server());
        return new LinkMatrix(
                matrix.label(),
                List.of(),
                rows(matrix).stream()
                        .map(row -> List.of(link.of(links, row, server)))
                        .toList());
    }

    private static LinkValues values(LinkMatrix matrix) {
        return new LinkValues(matrix.label(), matrix.names(), matrix.values());
    }

    private List<Integer> rows(LinkMatrix matrix) {
        return names.rows(NamedRows.of(matrix));
    }

    /** If the durations come from a matrix, rejects a gap on one of these links, each a sender and a receiver. */
    void checkLinks(Times times, Supplier<Stream<int[]>> links) {
        LinkMatrix matrix = matrixOf(times);
        if (matrix == null) return;
        List<Integer> rows = rows(matrix);
        int server = atServer(matrix) ? matrix.names().indexOf(matrix.server()) : -1;
        LinkValues values = values(matrix);
        links.get().forEach(link -> {
            int from = rows.get(link[0]), to = server < 0 ? rows.get(link[1]) : server;
            if (from == server) return;
            if (!values.has(from, to)) throw server < 0 ? values.gap(from, to) : values.serverGap(from, to);
            if (to == server && !values.has(to, from)) throw values.serverGap(to, from);
        });
    }

    /** Rejects a matrix that does not say how long each client computes. */
    void checkCompute(Times times) {
        LinkMatrix matrix = matrixOf(times);
        if (matrix == null) return;
        require(
                values(matrix).perClient(),
                "compute(times) needs one value per client, got the square " + matrix + "; link(times) takes that");
        checkLinks(matrix, () -> IntStream.range(0, rows(matrix).size()).mapToObj(i -> new int[] {i, i}));
    }
}
