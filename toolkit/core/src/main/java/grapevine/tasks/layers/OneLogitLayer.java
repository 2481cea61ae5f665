package grapevine.tasks.layers;

import grapevine.machine.vector.Matrix;

/** Turns one logit z for two classes into the logits (0, z). */
public record OneLogitLayer() implements Layer {
    @Override
    public Output forward(Matrix input, Pass pass) {
        Matrix both = pass.arena().matrix(2, input.columns()).clear();
        input.copyTo(both.rowRange(1, 1));
        return new Output(both, D -> D.rowRange(1, 1));
    }
}
