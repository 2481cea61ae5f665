package grapevine.tasks.internal.layers;

import grapevine.machine.internal.vector.Matrix;

/** A function of examples and parameters. It keeps nothing, so all threads can use it. */
public interface Layer {
    /**
     * The output for an input, which is not changed.
     *
     * @param input shape (features, b), without gaps
     */
    Output forward(Matrix input, Pass pass);

    /**
     * What a layer has computed.
     *
     * @param value shape (features, b), without gaps; nobody changes it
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
