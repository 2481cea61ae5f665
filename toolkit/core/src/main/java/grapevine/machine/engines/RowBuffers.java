package grapevine.machine.engines;

import java.nio.Buffer;
import java.util.Optional;

/** An array whose rows may lie apart in memory. */
public interface RowBuffers {
    /** The numbers of each row, where they are; empty if the array is an ordinary one. */
    Optional<Buffer[]> rowBuffers();

    /** Whether all rows have the same bits; empty if it has become an ordinary array. */
    Optional<Boolean> equalRows();
}
