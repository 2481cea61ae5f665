package grapevine.tasks.layers;

import grapevine.machine.vector.Loop;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Products;
import grapevine.machine.vector.Scalar;

/** The mean of each channel over all pixels. */
record GlobalAveragePool(int channels) implements Layer {
    private static final Loop SCALE =
            Loop.of(body -> body.load(0).mul(Scalar.argument(0)).store(0));

    @Override
    public Output forward(Matrix input, Pass pass) {
        int pixels = input.rows() / channels;
        float[][] share = {{1f / pixels}};
        Matrix means = pass.arena().matrix(channels, input.columns());
        for (int c = 0; c < channels; c++)
            Products.multiply(pass.arena().ones(1, pixels), input.rowRange(c * pixels, pixels), means.rowRange(c, 1));
        SCALE.run(share, 0, means.reshape(1));
        return new Output(means, D -> {
            SCALE.run(share, 0, D.reshape(1));
            Matrix back = pass.arena().matrix(input.rows(), input.columns());
            for (int c = 0; c < channels; c++)
                Products.multiply(pass.arena().ones(pixels, 1), D.rowRange(c, 1), back.rowRange(c * pixels, pixels));
            return back;
        });
    }
}
