package grapevine.simulation.rounds;

import grapevine.graph.SamplingProtocol;
import grapevine.graph.Topology;
import grapevine.simulation.links.FaultDraws;
import grapevine.simulation.plan.OnlineTimes;
import grapevine.simulation.plan.RunPlan;
import java.util.random.RandomGenerator;

/** The clients and links of a plan as a {@link SamplingProtocol} uses them, and what it has sent over them. */
final class ProtocolNetwork implements SamplingProtocol.Network {
    private final RunPlan plan;
    private final long[] clientModels, clientBytes; // sent by or to each client since round 0; bytes without the models
    private long messages, models, bytes; // since round 0
    private int largest; // bytes that go with a model
    private int round;

    /** What was sent up to the end of a round; see the fields of the same names. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Counts(long messages, long models, long bytes, int largest, long[] clientModels, long[] clientBytes) {}

    ProtocolNetwork(RunPlan plan) {
        this.plan = plan;
        clientModels = new long[plan.clients()];
        clientBytes = new long[plan.clients()];
    }

    Counts counts() {
        return new Counts(messages, models, bytes, largest, clientModels.clone(), clientBytes.clone());
    }

    /** The round that comes next, from 0. */
    int round() {
        return round;
    }

    void endRound() {
        round++;
    }

    @Override
    public Topology topology() {
        return plan.mixing().usual().topology();
    }

    @Override
    public boolean there(int client, int t) {
        return plan.mixing().availability().there(plan.streams(), client, t);
    }

    @Override
    public boolean initialMember(int client) {
        return OnlineTimes.traced(plan.mixing().availability(), client).contains(0);
    }

    @Override
    public double training(int client) {
        if (plan.timing().compute() == null) return 1;
        int gradients = plan.steps(client) * plan.algorithm().gradients(client);
        return plan.timing().computing(plan.streams(), client, (long) round * gradients, gradients);
    }

    @Override
    public double send(int from, int to, int size, boolean model) {
        long number = messages++;
        bytes += size;
        for (int client : new int[] {from, to}) {
            clientBytes[client] += size;
            if (model) clientModels[client]++;
        }
        if (model) {
            models++;
            largest = Math.max(largest, size);
        }
        if (FaultDraws.dropsInProtocol(plan, number, to, from)) return Double.POSITIVE_INFINITY;
        return plan.timing().exchanging(plan.streams(), from, to, number);
    }

    @Override
    public RandomGenerator random(String purpose, long... path) {
        return plan.streams().of(purpose, path);
    }
}
