package grapevine.machine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.stream.IntStream;

/**
 * Where the rows of A are kept while the rows of W A are computed in order. A row is read just before it is first needed
 * or overwritten, and gives up its slot after its last use. A ring of any size needs five slots, so long pieces of rows
 * fit into the cache.
 */
final class Slots {
    /** The slot of each row of A. */
    final int[] ofRow;

    /** For each sum, the rows of A to read before it. */
    final int[][] reads;

    /** For each sum, the slots of its terms. */
    final int[][] terms;

    /** The number of slots. */
    final int count;

    /** @param senders for each sum, the rows of A in it, each once */
    Slots(int[][] senders) {
        int n = senders.length, used = 0;
        int[] lastUse = new int[n];
        for (int i = 0; i < n; i++) for (int j : senders[i]) lastUse[j] = i;
        ofRow = new int[n];
        Arrays.fill(ofRow, -1);
        reads = new int[n][];
        terms = new int[n][];
        Deque<Integer> free = new ArrayDeque<>();
        for (int i = 0; i < n; i++) {
            IntStream.Builder read = IntStream.builder();
            int[] needed = Arrays.copyOf(senders[i], senders[i].length + (lastUse[i] > i ? 1 : 0));
            if (lastUse[i] > i) needed[needed.length - 1] = i; // the sum may be written over it
            for (int j : needed) {
                if (ofRow[j] >= 0) continue;
                ofRow[j] = free.isEmpty() ? used++ : free.pop();
                read.add(j);
            }
            reads[i] = read.build().toArray();
            terms[i] = Arrays.stream(senders[i]).map(j -> ofRow[j]).toArray();
            for (int j : senders[i]) if (lastUse[j] == i) free.push(ofRow[j]);
        }
        count = used;
    }
}
