package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.arrays.RowBuffers;
import grapevine.core.traits.ReceivedMessage;
import grapevine.simulation.network.PeerRules;
import grapevine.simulation.state.RealPeer;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

/**
 * The law of real peers: a client that computes only its own row, and gets the messages of a simulation, sends and keeps
 * what it does in that simulation. An algorithm or attack that looks at other rows breaks it.
 */
final class PeerRehearsal implements RealPeer {
    private static final double OF_CHANGE = 0.01, OF_VALUE = 1e-5; // what rounding may explain, in Euclidean norms

    private final Simulation<?> simulated;
    private final int client;
    private final Map<List<Integer>, Integer> calls = new HashMap<>(); // by round, sender and receiver
    private boolean sendsOther;
    private long largest; // bytes

    private PeerRehearsal(Simulation<?> simulated, int client) {
        this.simulated = simulated;
        this.client = client;
    }

    /**
     * Holds the first and the last client and one attacker to the law, for some rounds.
     *
     * @return the bytes of the numbers in the largest message
     */
    static long run(Plan plan, float[] start, int rounds) {
        Plan quiet = plan.with(Plan::ownsTask)
                .to(false)
                .with(Plan::observation)
                .to(new Observation(Integer.MAX_VALUE, List.of(), null));
        if (plan.attackers() != null)
            quiet = quiet.with(Plan::attackers).to(plan.attackers().always());
        BitSet attackers = plan.forRun().attacking();
        long largest = 0;
        for (int client : IntStream.of(0, plan.task().clients() - 1, Math.max(0, attackers.nextSetBit(0)))
                .distinct()
                .toArray())
            try (Simulation<?> simulated = Simulation.forRounds(quiet, start)) {

                simulated.logMessages();
                simulated.execution().imitatePeers(); // some algorithms magnify any difference in rounding
                PeerRehearsal rehearsal = new PeerRehearsal(simulated, client);
                try (PeerSimulation peer = PeerSimulation.of(quiet, start, rehearsal)) {
                    for (int t = 0; t < rounds; t++) rehearsal.round(peer, plan, attackers.get(client));
                }
                largest = Math.max(largest, rehearsal.largest);
            }
        return largest;
    }

    private void round(PeerSimulation peer, Plan plan, boolean attacks) {
        Map<String, double[]> before = PeerSimulation.rows(simulated, client);
        simulated.run(1, done -> {});
        peer.simulation().run(1, done -> {});
        if (Thread.currentThread().isInterrupted()) throw new CancellationException();
        Map<String, double[]> expected = PeerSimulation.rows(simulated, client), found = peer.ownState();
        boolean same = expected.keySet().stream()
                .allMatch(name -> near(expected.get(name), found.get(name), before.get(name)));
        if (!same || (sendsOther && !attacks))
            throw PeerRules.refusal(
                    "an algorithm whose clients learn of each other only through messages",
                    plan.algorithm().getClass().getSimpleName() + ", which gave client " + client
                            + " other numbers in round " + simulated.round() + " without the others' rows",
                    "replace what combines rows, such as a mean over all clients, by round.mix");
        if (sendsOther)
            throw PeerRules.refusal(
                    "an attack that uses only the attacker's own message",
                    plan.attackers().underlying().getClass().getSimpleName() + ", which sees those of others",
                    "choose one such as new SignFlip(), or simulate the experiment with run(rounds)");
    }

    private static boolean near(double[] expected, double[] found, double[] before) {
        if (found == null || found.length != expected.length) return false;
        double error = 0, change = 0, size = 0;
        for (int k = 0; k < expected.length; k++) {
            if (Double.compare(expected[k], found[k]) != 0) error += Math.pow(expected[k] - found[k], 2);
            if (!Double.isFinite(expected[k])) continue;
            size += expected[k] * expected[k];
            if (before != null && before.length == expected.length && Double.isFinite(before[k]))
                change += Math.pow(expected[k] - before[k], 2);
        }
        double allowed = OF_CHANGE * Math.sqrt(before == null ? size : change) + OF_VALUE * Math.sqrt(size);
        return Math.sqrt(error) <= allowed;
    }

    @Override
    public int client() {
        return client;
    }

    @Override
    public Map<Integer, NDList> exchange(
            int round, int call, NDList own, List<Integer> receivers, List<Integer> senders) {
        largest = Math.max(
                largest,
                own.stream()
                        .mapToLong(part -> part.size() * part.getDataType().getNumOfBytes())
                        .sum());
        for (int receiver : receivers) {
            List<double[]> expected = next(round, client, receiver);
            sendsOther |= expected.size() != own.size()
                    || IntStream.range(0, own.size())
                            .anyMatch(k -> !near(expected.get(k), Rows.doubles(own.get(k)), null));
        }
        Map<Integer, NDList> arrived = new HashMap<>();
        for (int sender : senders) {
            List<double[]> parts = next(round, sender, client);
            if (parts.size() != own.size()) continue;
            List<NDArray> arrays = new ArrayList<>();
            for (int k = 0; k < parts.size(); k++)
                if (parts.get(k).length == own.get(k).size())
                    arrays.add(RowBuffers.array(
                            own.get(k).getManager(),
                            new double[][] {parts.get(k)},
                            own.get(k).getDataType()));
            if (arrays.size() == own.size()) arrived.put(sender, new NDList(arrays));
        }
        return arrived;
    }

    /** The parts of the simulation's next message on a link; none if it sent no further one. */
    private List<double[]> next(int round, int sender, int receiver) {
        int call = calls.merge(List.of(round, sender, receiver), 1, Integer::sum) - 1;
        return simulated.received(receiver).orElseThrow().stream()
                .filter(message -> message.sender() == sender && message.call() == call)
                .findFirst()
                .map(ReceivedMessage::parts)
                .orElse(List.of());
    }
}
