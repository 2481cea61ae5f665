package grapevine.simulation.network;

import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.parts.SavedNetwork.Share;
import grapevine.simulation.state.Rows;
import java.util.ArrayList;
import java.util.List;

/**
 * Shares that their senders have given up and their receivers have not added yet, summed for each receiver. Those of
 * an absent receiver wait for it. An exchange changes them only once it has {@linkplain #end ended}.
 */
public final class SharesInTransit {
    private final NDManager manager;
    private final List<Share> waiting = new ArrayList<>(), sent = new ArrayList<>(), arrived = new ArrayList<>();

    SharesInTransit(NDManager manager) {
        this.manager = manager;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Sends shares that arrive in a later round. */
    void send(int call, long round, NDList parts) {
        sent.add(new Share(call, round, Rows.copies(parts, manager)));
    }

    /** The clients' rows with all that has arrived by this round for those who are there. */
    NDList added(NDList rows, int call, long round, boolean[] there) {
        NDList due = null;
        for (Share shares : waiting) {
            if (shares.call() != call || shares.round() > round) continue;
            arrived.add(shares);
            NDList copies = Rows.copies(shares.parts(), rows.head().getManager());
            due = due == null ? copies : Rows.sum(due, copies);
        }
        if (due == null) return rows;
        if (Rows.all(there)) return Rows.sum(rows, due);
        send(
                call,
                round + 1,
                new NDList(due.stream()
                        .map(A -> Rows.where(there, A.zerosLike(), A))
                        .toList()));
        return Rows.sum(
                rows,
                new NDList(due.stream()
                        .map(A -> Rows.where(there, A, A.zerosLike()))
                        .toList()));
    }

    /** The exchange took place. */
    @SuppressWarnings("ReferenceEquality") // equal numbers may be in transit twice
    void end() {
        for (Share gone : arrived) waiting.removeIf(shares -> shares == gone);
        waiting.addAll(sent);
        sent.clear();
        free(arrived);
    }

    /** The exchange did not take place. */
    void cancel() {
        arrived.clear();
        free(sent);
    }

    private static void free(List<Share> all) {
        all.forEach(shares -> shares.parts().close());
        all.clear();
    }

    List<Share> save() {
        return List.copyOf(waiting);
    }

    void restore(List<Share> saved) {
        free(waiting);
        saved.forEach(shares -> send(shares.call(), shares.round(), shares.parts()));
        end();
    }
}
