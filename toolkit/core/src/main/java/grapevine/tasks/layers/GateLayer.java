package grapevine.tasks.layers;

import static grapevine.machine.vector.SigmoidFunctions.sigmoid;

import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;

/** silu(g) u, for the first half g and the second half u of the features. */
record GateLayer() implements Layer {
    private static final Loop FORWARD = Loop.of(body -> {
        Value g = body.load(0);
        g.mul(sigmoid(g)).mul(body.load(1)).store(2);
    });

    /** From g, u and the derivatives at the output, writes those at g and u. */
    private static final Loop BACKWARD = Loop.of(body -> {
        Value g = body.load(0), s = sigmoid(g), D = body.load(2);
        D.mul(body.load(1)).mul(ActivationLayer.gatedSlope(s, g)).store(3);
        D.mul(g).mul(s).store(4);
    });

    @Override
    public Output forward(Matrix input, Pass pass) {
        Matrix output = pass.arena().matrix(input.rows() / 2, input.columns());
        FORWARD.run(half(input, 0), half(input, 1), output.reshape(1));
        return new Output(output, D -> {
            Matrix back = pass.arena().matrix(input.rows(), input.columns());
            BACKWARD.run(half(input, 0), half(input, 1), D.reshape(1), half(back, 0), half(back, 1));
            return back;
        });
    }

    private static Matrix half(Matrix both, int which) {
        return both.reshape(2).rowRange(which, 1);
    }
}
