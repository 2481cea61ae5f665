package grapevine.tasks.blocks;

import ai.djl.Device;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Parameter;
import ai.djl.training.ParameterStore;
import grapevine.base.ArrayMath;
import grapevine.tasks.models.GivenMasks;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** The parameters of one or several clients, taken from their rows of X, for one pass of a block. */
public final class RowParameters extends ParameterStore implements GivenMasks {
    private final Map<Parameter, NDArray> arrays;
    private final List<Parameter> asked = new ArrayList<>();
    private final List<NDArray> losses = new ArrayList<>();
    private List<NDArray> masks = List.of();
    private int usedMasks;

    /** @param arrays the value of each parameter in this pass */
    public RowParameters(NDManager scope, Map<Parameter, NDArray> arrays) {
        super(scope, false);
        this.arrays = new IdentityHashMap<>(arrays);
    }

    @Override
    public NDArray getValue(Parameter parameter, Device device, boolean training) {
        if (parameter == null) return null; // a layer without bias asks for it anyway
        NDArray array = arrays.get(parameter);
        if (array == null) throw new IllegalStateException("Bug: nobody lent " + parameter.getName());
        asked.add(parameter);
        return array;
    }

    /** Lets the dropout layers of this pass use these masks, in their order. */
    public void useMasks(List<NDArray> given) {
        masks = given;
    }

    @Override
    public boolean hasMasks() {
        return !masks.isEmpty();
    }

    @Override
    public NDArray nextMask() {
        return masks.get(usedMasks++);
    }

    /** Adds a layer's own term to the training loss of this pass. */
    void addLoss(NDArray term) {
        losses.add(term);
    }

    /** A loss plus those terms. */
    public NDArray withAddedLosses(NDArray loss) {
        return losses.stream().reduce(loss, NDArray::add);
    }

    /** The parameters for which the block has asked, in that order. */
    public List<Parameter> asked() {
        return asked;
    }

    /** A model of d numbers as a row, shape (1, d). */
    public static NDArray row(NDManager manager, double... model) {
        return manager.create(ArrayMath.floats(model), new Shape(1, model.length));
    }
}
