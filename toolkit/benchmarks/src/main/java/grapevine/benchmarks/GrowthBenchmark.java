package grapevine.benchmarks;

import grapevine.algorithms.GossipSgd;
import grapevine.channel.Timing;
import grapevine.simulation.Simulation;
import grapevine.tasks.Agreement;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Ten to a million clients on a ring that average ten numbers each, as in a notebook: how the time of a round grows. */
public class GrowthBenchmark extends RoundBenchmark {
    /** The DJL engine. */
    @Param("Java")
    public String engine;

    @Param({"10", "100", "1000", "10000", "100000", "1000000"})
    public int clients;

    /** How many numbers each client has. */
    @Param("10")
    public int d;

    @Override
    Simulation<?> start(BenchmarkParams chosen) {
        return new Workload(new GossipSgd(), new Agreement(clients, d), new Timing()).loop(engine);
    }

    /** One round. */
    @Benchmark
    public void consensus() {
        next();
    }
}
