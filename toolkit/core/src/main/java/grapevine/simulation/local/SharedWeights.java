package grapevine.simulation.local;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.types.Shape;
import grapevine.core.networks.ModelPart;
import grapevine.machine.fusion.SparseRows;
import grapevine.simulation.plan.LocalColumns;
import grapevine.simulation.state.Rows;

/**
 * The weights that a server gives to all clients when a round ends.
 *
 * @param model the server's, shape (1, d)
 */
public record SharedWeights(ModelPart part, NDArray model) {

    /** One model for so many clients, in the memory of one. */
    public static NDArray forAll(NDArray model, long clients) {
        return SparseRows.possible(model) && model.size() >= Rows.WIDE
                ? SparseRows.repeating(model, clients)
                : model.duplicate().broadcast(new Shape(clients, model.size()));
    }

    /** The models of all clients with these weights. It may change the given ones. */
    public NDArray in(NDArray X) {
        if (part.isWhole()) return forAll(model, X.size(0));
        return outside(LocalColumns.outside(part.ranges(), part.whole().size()), model, X);
    }

    /** The models X with the weights of one model, shape (1, d), outside their own columns. It may change X. */
    public static NDArray outside(LocalColumns own, NDArray model, NDArray X) {
        if (SparseRows.of(X).isEmpty()) return own.joined(own.shared(model).repeat(0, X.size(0)), own.local(X));
        ((SparseRows) X).shareColumns(model, own.sharedBounds());
        return X;
    }
}
