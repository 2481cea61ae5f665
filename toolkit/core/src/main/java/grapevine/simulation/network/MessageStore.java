package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.checkpoint.parts.SavedNetwork;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.simulation.state.Rows;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Arrays that the network keeps for single links and clients. An exchange changes them only once it has succeeded. */
public final class MessageStore {
    private final NDManager manager;
    private final Map<StoreKey, List<Kept>> kept = new LinkedHashMap<>();

    MessageStore(NDManager manager) {
        this.manager = manager;
    }

    /** The changes of one exchange, which reads what was kept before it. */
    final class Changes {
        private final NDManager pending;
        private final Map<StoreKey, List<Kept>> changed = new LinkedHashMap<>();

        /** @param pending owns new arrays until {@link #commit} */
        Changes(NDManager pending) {
            this.pending = pending;
        }

        /** Nothing may be computed from their arrays but copies. */
        List<Kept> queue(StoreKey key) {
            return kept.getOrDefault(key, List.of());
        }

        /** The only message in a place, with the changes of this exchange. */
        Optional<Kept> latest(StoreKey key) {
            return changed.getOrDefault(key, queue(key)).stream().findFirst();
        }

        /** Replaces a queue by some of its messages and by copies of new ones. */
        void queue(StoreKey key, List<Kept> messages) {
            Set<Kept> old = identities(queue(key));
            changed.put(
                    key,
                    messages.stream()
                            .map(one -> old.contains(one) ? one : one.with(Rows.copies(one.parts(), pending)))
                            .toList());
        }

        /** Copies of the parts in a place; none if it is empty. */
        NDList parts(StoreKey key, NDManager owner) {
            return queue(key).isEmpty()
                    ? new NDList()
                    : Rows.copies(queue(key).get(0).parts(), owner);
        }

        /** A copy of the row in a place, if it is as wide as another array and of its type. */
        Optional<NDArray> row(StoreKey key, NDArray like) {
            return parts(key, like.getManager()).stream()
                    .filter(row -> row.size() == like.size(1) && row.getDataType() == like.getDataType())
                    .findFirst();
        }

        void put(StoreKey key, NDList parts) {
            queue(key, List.of(new Kept(0, 0, 0, false, 0, "", parts)));
        }

        /** The number in a place, or another if it is empty. */
        int count(StoreKey key, int otherwise) {
            return latest(key).map(Kept::round).orElse(otherwise);
        }

        void setCount(StoreKey key, int count) {
            queue(key, List.of(new Kept(0, 0, count, false, 0, "", new NDList())));
        }

        void commit() {
            changed.forEach((key, messages) -> {
                Set<Kept> staying = identities(messages);
                for (Kept old : queue(key))
                    if (!staying.contains(old)) old.parts().close();
                messages.forEach(one -> one.parts().attach(manager));
                if (messages.isEmpty()) kept.remove(key);
                else kept.put(key, messages);
            });
        }
    }

    private static Set<Kept> identities(List<Kept> messages) {
        Set<Kept> set = Collections.newSetFromMap(new IdentityHashMap<>(messages.size()));
        set.addAll(messages);
        return set;
    }

    /** Whether a message has not been delivered yet. */
    public boolean inTransit() {
        return kept.keySet().stream().anyMatch(key -> key.use() == SavedNetwork.Use.IN_TRANSIT);
    }

    List<SavedNetwork.Entry> save() {
        return kept.entrySet().stream()
                .map(entry -> new SavedNetwork.Entry(entry.getKey(), entry.getValue()))
                .toList();
    }

    void restore(List<SavedNetwork.Entry> saved) {
        kept.values().forEach(queue -> queue.forEach(one -> one.parts().close()));
        kept.clear();
        Changes all = new Changes(manager);
        saved.forEach(entry -> all.queue(entry.key(), entry.kept()));
        all.commit();
    }
}
