package grapevine.pretrained.language;

import java.util.List;

/**
 * Where the adapters are, and their size.
 *
 * @param model the name of the frozen model on the hub; null for one in a folder
 * @param first the lowest layer that has adapters
 */
public record Adapters(String model, int first, List<Projection> projections, int rank, double alpha) {

    /** The factor of B A. */
    double scale() {
        return alpha / rank;
    }
}
