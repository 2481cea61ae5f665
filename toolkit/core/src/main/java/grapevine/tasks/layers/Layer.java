package grapevine.tasks.layers;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
import java.util.List;

/** A function of examples and parameters. It keeps nothing, so all threads can use it. */
public interface Layer {
    /**
     * The output for an input, which is not changed.
     *
     * @param input shape (features, b), without gaps
     */
    Output forward(Matrix input, Pass pass);

    /** This layer for one input and these models alone, with the work that they can share done in advance, in the arena. */
    default Layer preparedFor(Matrix input, List<Matrix> models, Arena arena) {
        return this;
    }

    /** A layer that gives the same outputs up to rounding, and may be faster since it needs no backward pass. */
    default Layer forTests() {
        return this;
    }

    /**
     * What a layer has computed.
     *
     * @param value shape (features, b), without gaps; nobody changes it
     * @param backward may be null in tests
     */
    record Output(Matrix value, Backward backward) {}

    /** The backward pass for one output. */
    interface Backward {
        /**
         * Adds the gradient of the layer's parameters to the results of the pass, after its last use of these parameters.
         * If the pass {@linkplain Pass#measures measures}, it adds to the norms instead, and is then called again.
         *
         * @param derivatives at the output; they may be overwritten
         * @return the derivatives at the input, or null if no earlier layer needs them
         */
        Matrix apply(Matrix derivatives);
    }
}
