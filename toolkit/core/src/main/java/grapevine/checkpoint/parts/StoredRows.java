package grapevine.checkpoint.parts;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import grapevine.machine.fusion.SparseRows;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * How a saved run holds {@link SparseRows}: the common row under the array's name, shape (1, d), and the row of client i
 * as {@code rows.NAME.i}. The numbers of the file list the names of such arrays under {@link #PREFIX}.
 */
public final class StoredRows {
    public static final String PREFIX = "rows.";

    private StoredRows() {}

    /** The names of those of these arrays that are stored row by row. */
    public static List<String> names(Map<String, NDArray> arrays) {
        return arrays.keySet().stream()
                .filter(name -> SparseRows.of(arrays.get(name)).isPresent())
                .toList();
    }

    /** The entries of a file for these arrays. */
    public static Map<String, NDArray> split(Map<String, NDArray> arrays) {
        Map<String, NDArray> entries = new LinkedHashMap<>(arrays);
        for (String name : names(arrays)) {
            SparseRows sparse = (SparseRows) arrays.get(name);
            List<NDArray> rows = sparse.distinctRows();
            int[] clients = sparse.writtenRows();
            entries.put(name, rows.get(0));
            for (int k = 0; k < clients.length; k++) entries.put(PREFIX + name + "." + clients[k], rows.get(k + 1));
        }
        return entries;
    }

    /** Replaces the entries of one such array by the array, with a row for each of so many clients. */
    public static void join(Map<String, NDArray> entries, String name, long clients) {
        NDArray common = entries.get(name);
        require(common != null && common.getShape().dimension() == 2 && common.size(0) == 1, name);
        NDArray all = SparseRows.repeating(common, clients);
        String start = PREFIX + name + ".";
        for (String key : List.copyOf(entries.keySet())) {
            if (!key.startsWith(start) || !key.substring(start.length()).matches("\\d{1,9}")) continue;
            int client = Integer.parseInt(key.substring(start.length()));
            try (NDArray row = entries.remove(key)) {
                require(
                        client < clients
                                && row.getShape().equals(common.getShape())
                                && row.getDataType() == common.getDataType(),
                        key);
                if (all instanceof SparseRows sparse) sparse.write(row, new int[] {client}, any -> true);
                else all.set(new NDIndex().addSliceDim(client, client + 1L), row);
            }
        }
        entries.put(name, all);
    }

    /** Adds the numbers of any array to a hash. */
    public static void digest(NDArray array, MessageDigest digest) {
        if (SparseRows.of(array).isEmpty()) {
            digest.update(array.toByteBuffer());
            return;
        }
        SparseRows sparse = (SparseRows) array;
        DigestUtils.updateDigest(digest, Arrays.toString(sparse.writtenRows()));
        sparse.distinctRows().forEach(row -> digest.update(row.toByteBuffer(true)));
    }

    private static void require(boolean fits, String name) {
        if (!fits)
            throw new IllegalArgumentException("resume needs a run of the same algorithm and model, got a state whose "
                    + name + " is no client's row");
    }
}
