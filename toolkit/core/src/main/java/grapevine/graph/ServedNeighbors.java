package grapevine.graph;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/** The neighbours of n clients who all receive from the same senders, in the memory of the senders alone. */
final class ServedNeighbors extends AbstractList<List<Integer>> implements RandomAccess, Serializable {
    private static final long serialVersionUID = 1;

    private final int clients;
    private final int[] senders;

    /** The senders are different clients in ascending order. */
    ServedNeighbors(int clients, int[] senders) {
        this.clients = clients;
        this.senders = senders;
    }

    @Override
    public List<Integer> get(int i) {
        int own = Arrays.binarySearch(senders, Objects.checkIndex(i, clients));
        return new Others(own < 0 ? senders.length : own);
    }

    @Override
    public int size() {
        return clients;
    }

    int[] senders() {
        return senders.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ServedNeighbors that
                ? clients == that.clients && Arrays.equals(senders, that.senders)
                : super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    /** The senders without the one in a position, if there is one. */
    private final class Others extends AbstractList<Integer> implements RandomAccess {
        private final int skipped;

        Others(int skipped) {
            this.skipped = skipped;
        }

        @Override
        public Integer get(int k) {
            return senders[Objects.checkIndex(k, size()) < skipped ? k : k + 1];
        }

        @Override
        public int size() {
            return skipped < senders.length ? senders.length - 1 : senders.length;
        }
    }
}
