package grapevine.machine.vector;

import java.util.Optional;

/** An array whose rows need not follow each other in memory. */
public interface RowMatrices {
    /** Its rows, of which several may be the same matrix; empty if it is an ordinary array. */
    Optional<Matrix[]> rowMatrices();
}
