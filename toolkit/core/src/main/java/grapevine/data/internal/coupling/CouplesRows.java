package grapevine.data.internal.coupling;

import java.util.List;

/** A source in which one row may change the examples of other rows. */
public interface CouplesRows {
    /** For the toolkit's own use: what differential privacy does not cover here, apart from inner sources. */
    List<Coupling> couplings();
}
