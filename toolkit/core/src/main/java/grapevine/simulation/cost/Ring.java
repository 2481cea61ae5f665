package grapevine.simulation.cost;

import grapevine.simulation.links.Delivery;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;

/**
 * A call that k clients carry out in a ring, in steps in which each sends one piece to the next.
 *
 * @param direct the messages that it stands for
 * @param size the bytes of what is reduced or gathered
 * @param pieces into which that is cut: k, or 1 if each client's whole message goes round
 * @param laps of k - 1 steps each
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record Ring(Transfer direct, int[] rows, long size, int pieces, int laps) implements Transfer {
    /** The call in a ring; itself if it is between clients, unless all send the same number of bytes to all. */
    static Transfer of(Transfer direct, boolean addsUp) {
        if (direct.messages() == 0) return direct;
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        BitSet ends = new BitSet();
        direct.forEach((sender, receiver, bytes) -> {
            sizes.accept(bytes);
            ends.set(sender);
            ends.set(receiver);
        });
        if (direct.leg() != Leg.BETWEEN_CLIENTS) {
            int[] all = direct.links().graph().participating();
            return new Ring(direct, all, sizes.getMax(), addsUp ? all.length : 1, 1);
        }
        int k = ends.cardinality();
        if (direct.messages() != k * (k - 1) || sizes.getMin() != sizes.getMax()) return direct;
        return new Ring(direct, ends.stream().toArray(), sizes.getMax(), addsUp ? k : 1, addsUp ? 2 : 1);
    }

    @Override
    public List<Transfer> steps() {
        return IntStream.range(0, laps * (rows.length - 1)).mapToObj(this::step).toList();
    }

    /** The sizes of the pieces differ by at most a byte. */
    private Transfer step(int step) {
        Size[] sent = new Size[rows.length];
        Arrays.setAll(
                sent,
                at -> new Size(
                        rows[at], rows[(at + 1) % rows.length], (size + Math.floorMod(at - step, pieces)) / pieces));
        return new Listed(links(), Leg.BETWEEN_CLIENTS, List.of(sent));
    }

    @Override
    public Leg leg() {
        return direct.leg();
    }

    @Override
    public Delivery links() {
        return direct.links();
    }

    @Override
    public int messages() {
        return laps * (rows.length - 1) * rows.length;
    }

    @Override
    public long bytes() {
        return messages() / pieces * size;
    }

    @Override
    public void forEach(Visitor visitor) {
        direct.forEach(visitor);
    }

    @Override
    public void addTo(TrafficTotals totals, int[] clients) {
        steps().forEach(step -> step.addTo(totals, clients));
    }
}
