package grapevine.tasks;

import grapevine.core.Batch;
import grapevine.data.Dataset;
import grapevine.data.Samples;
import grapevine.tasks.internal.ShiftedData;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The training examples of each client, as it sees them in a round. */
final class ClientExamples {
    final List<int[]> shares;
    ShiftedData shift; // null: none
    private final Dataset data;

    ClientExamples(Dataset data, List<int[]> shares) {
        if (shares == null
                || shares.stream().anyMatch(share -> !within(share, data.train().size())))
            throw new IllegalArgumentException("a task needs for each client some of the positions 0 .. "
                    + (data.train().size() - 1) + ", got "
                    + (shares == null ? null : "a share without or with others"));
        this.data = data;
        this.shares = List.copyOf(shares);
    }

    private static boolean within(int[] share, int examples) {
        return share != null && share.length > 0 && Arrays.stream(share).allMatch(k -> k >= 0 && k < examples);
    }

    /** The positions of a client's training examples. */
    int[] share(int client) {
        return shift == null ? shares.get(client) : shift.share(client);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Drawn(Samples samples, int[] positions) {}

    /** The examples of these rows of a batch among some training examples, after its augmentations. */
    Drawn drawn(Samples train, Batch batch, int from, int to) {
        int[] positions = to == from + 1
                ? positions(batch.clients()[from], batch.samples()[from])
                : IntStream.range(from, to)
                        .flatMap(r -> Arrays.stream(positions(batch.clients()[r], batch.samples()[r])))
                        .toArray();
        if (positions.length == 0 && shift != null) return new Drawn(train, positions);
        if (shift == null && batch.augmentations().isEmpty()) return new Drawn(train, positions);
        Samples copies = shift == null
                ? train.at(positions)
                : shift.seenBy(
                        IntStream.range(from, to)
                                .flatMap(r -> Arrays.stream(batch.samples()[r]).map(k -> batch.clients()[r]))
                                .toArray(),
                        train,
                        positions);
        return new Drawn(
                AugmentedExamples.of(data, copies, batch, from, to),
                IntStream.range(0, positions.length).toArray());
    }

    int[] positions(int client, int[] drawn) {
        int[] positions = new int[drawn.length], share = share(client);
        for (int k = 0; k < drawn.length; k++) positions[k] = share[drawn[k]];
        return positions;
    }
}
