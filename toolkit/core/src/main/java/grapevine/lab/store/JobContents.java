package grapevine.lab.store;

import grapevine.lab.keys.StoredKey;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What a {@link JobParcel} is packed from.
 *
 * @param files see {@link RunIdentity#files}
 */
public record JobContents(StoredKey key, Map<String, String> files, List<Object> values) {

    /** Gives packed jobs, and can say what is in each. */
    public interface Ready extends Supplier<List<byte[]>> {
        /** The contents of the job at this position in the last list. */
        JobContents contents(int position);
    }
}
