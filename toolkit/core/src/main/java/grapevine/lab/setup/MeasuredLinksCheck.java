package grapevine.lab.setup;

import grapevine.graph.GraphSchedule;
import grapevine.graph.GraphSequence;
import grapevine.graph.OnePeerExponential;
import grapevine.graph.SamplingProtocol;
import grapevine.graph.Topology;
import grapevine.lab.code.Text;
import grapevine.simulation.plan.OnlineTimes;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rejects matrices of latencies or bandwidths that have a gap on a link that an experiment can use. */
record MeasuredLinksCheck(Setup setup) {

    void check(GraphMatching matching) {
        if (setup.graphs() instanceof SamplingProtocol && setup.channel().bandwidths() != null)
            throw new IllegalArgumentException(
                    "graphs(" + Text.of(setup.graphs()) + ") needs one bandwidth for all links, got "
                            + setup.channel().bandwidths() + "; call channel(c -> c.bandwidth(bytes))");

        matching.checkCompute(setup.timing().compute());
        matching.checkLinks(setup.timing().link(), this::usable);
        matching.checkLinks(setup.channel().bandwidths(), this::usable);
        matching.checkLinks(setup.channel().downloads(), this::usable);
    }

    /** A protocol pings any client, and the rates of pairwise exchanges are estimated as if all were online. */
    private Stream<int[]> usable() {
        int n = setup.topology().clients();
        if (setup.graphs() instanceof SamplingProtocol)
            return IntStream.range(0, n)
                    .boxed()
                    .flatMap(i -> IntStream.range(0, n).filter(j -> j != i).mapToObj(j -> new int[] {i, j}));
        if (setup.timing().clocks() != null) return links(setup.graph());
        OnlineTimes online = setup.onlineTimes();
        return graphs().flatMap(MeasuredLinksCheck::links)
                .filter(link -> !online.link(link[0], link[1]).isEmpty());
    }

    private Stream<Topology> graphs() {
        GraphSchedule schedule = setup.graphs();
        if (schedule instanceof GraphSequence sequence) return sequence.graphs().stream();
        if (schedule instanceof OnePeerExponential)
            return Stream.of(Topology.directedExponential(setup.topology().clients()));
        return Stream.of(setup.graph());
    }

    private static Stream<int[]> links(Topology graph) {
        if (graph.participants() > 0)
            return Arrays.stream(graph.participating()).mapToObj(i -> new int[] {i, i});
        return IntStream.range(0, graph.clients()).boxed().flatMap(i -> graph.neighbors(i).stream()
                .map(j -> new int[] {j, i}));
    }
}
