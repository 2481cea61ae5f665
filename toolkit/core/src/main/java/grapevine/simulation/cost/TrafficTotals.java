package grapevine.simulation.cost;

import grapevine.base.ArrayMath;
import grapevine.base.Records;
import grapevine.simulation.links.Delivery;
import grapevine.simulation.state.SavedRunChecks;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was sent since the first round, by all clients and by each. */
public final class TrafficTotals {
    private static final List<String> NAMES =
            List.of("messagesSent", "bytesSent", "messagesReceived", "bytesReceived", "busyTime");
    private static final int SENT = 0, RECEIVED = 2, BUSY = 4;

    public long messages;
    public long bytes;
    private final int clients;
    private double[][] counts; // by name and client; null: not known
    private Delivery links; // over each of which the next two have gone, but are not in the counts yet
    private long linkMessages, linkBytes;
    private int[] linked; // the clients of their rows

    public TrafficTotals(int clients) {
        this.clients = clients;
        counts = new double[NAMES.size()][clients];
    }

    /** Adds a round, in which the client of each row was busy for so long. */
    public void add(Traffic round, double[] busy) {
        messages += round.messages;
        bytes += round.bytes;
        if (counts == null) return;
        for (List<Transfer> calls : round.exchanges) for (Transfer call : calls) call.addTo(this, round.clients);
        for (int row = 0; row < busy.length; row++) counts[BUSY][round.clients[row]] += busy[row];
    }

    /** Adds to one client's counts the time of a job, and downloads that the round has counted only in its sums. */
    public void addJob(int client, double busy, List<Long> downloads) {
        if (counts == null) return;
        counts[BUSY][client] += busy;
        for (long size : downloads) received(client, 1, size);
    }

    /** On a fixed graph, this takes no time for each client. */
    @SuppressWarnings("ReferenceEquality")
    void overEachLink(Delivery used, int[] rows, long each) {
        if (used != links || rows != linked) settle();
        links = used;
        linked = rows;
        linkMessages++;
        linkBytes += each;
    }

    private void settle() {
        for (int row = 0; counts != null && linkMessages > 0 && row < linked.length; row++) {
            int out = links.outDegrees()[row], in = links.senders[row].length - 1;
            sent(linked[row], out * linkMessages, out * linkBytes);
            received(linked[row], in * linkMessages, in * linkBytes);
        }
        linkMessages = 0;
        linkBytes = 0;
    }

    void sent(int client, long count, long size) {
        counts[SENT][client] += (double) count;
        counts[SENT + 1][client] += (double) size;
    }

    void received(int client, long count, long size) {
        counts[RECEIVED][client] += (double) count;
        counts[RECEIVED + 1][client] += (double) size;
    }

    /** Takes other counts; those per client may be null. */
    public void replace(long allMessages, long allBytes, double[][] ofClients) {
        settle();
        messages = allMessages;
        bytes = allBytes;
        counts = ofClients == null || counts == null ? null : ArrayMath.copy(ofClients);
    }

    /** From now on, only the sums over all clients are known. */
    public void forgetClients() {
        counts = null;
    }

    public double[][] ofClients() {
        settle();
        return counts;
    }

    /** False if the client is known never to have sent a message. */
    public boolean mayHaveSent(int client) {
        return counts == null || ofClients()[SENT][client] > 0;
    }

    public void check(double[][] saved) {
        SavedRunChecks.requireFit(
                saved == null
                        || (saved.length == NAMES.size()
                                && Arrays.stream(saved).allMatch(row -> row.length == clients)),
                "the counts of other clients");
    }

    /** The counts of some clients by name; of all if that is null. */
    public Map<String, double[]> measure(int[] some) {
        Records.require(
                counts != null,
                "ClientTraffic needs counts for each client, got a run without them; real peers, sampling protocols and"
                        + " runs that were saved without such counts have only the sums");
        Map<String, double[]> values = new LinkedHashMap<>();
        for (double[] row : ofClients())
            values.put(
                    NAMES.get(values.size()),
                    some == null
                            ? row.clone()
                            : Arrays.stream(some).mapToDouble(i -> row[i]).toArray());
        return values;
    }
}
