package grapevine.tasks.layers;

import grapevine.machine.vector.Loop;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Products;
import java.util.SplittableRandom;

/**
 * In training, sets each unit of each example to 0 with some probability, and divides the others by the probability of
 * staying.
 *
 * @param rate in [0, 1)
 * @param units into which the features fall: all single numbers, or the channels of an image
 */
public record DropoutLayer(double rate, int units) implements Layer {
    private static final int PIECE = 2048; // numbers of a mask that are drawn at a time
    private static final Loop MULTIPLY =
            Loop.of(body -> body.load(0).mul(body.load(1)).store(2));

    @Override
    public Output forward(Matrix input, Pass pass) {
        if (pass.masks() == null) return new Output(input, D -> D);
        Matrix mask = mask(input.rows() / units, input.columns(), pass);
        Matrix output = pass.arena().matrix(input.rows(), input.columns());
        MULTIPLY.run(input.reshape(1), mask, output.reshape(1));
        return new Output(output, D -> {
            MULTIPLY.run(D.reshape(1), mask, D.reshape(1));
            return D;
        });
    }

    /** A factor for each number of the input, in one row. */
    private Matrix mask(int pixels, int examples, Pass pass) {
        Matrix drawn = pass.masks().next(this, examples, pass.arena());
        if (pixels == 1) return drawn.reshape(1);
        Matrix mask = pass.arena().matrix(units * pixels, examples),
                ones = pass.arena().ones(pixels, 1);
        for (int u = 0; u < units; u++)
            Products.multiply(ones, drawn.rowRange(u, 1), mask.rowRange(u * pixels, pixels));
        return mask.reshape(1);
    }

    /** Fills a matrix with factors, and returns it. Each half of a random long decides one number, without a branch. */
    Matrix draw(Matrix mask, SplittableRandom random) {
        long dropped = Math.round(rate * 0x1p32);
        float[] factors = {(float) (1 / (1 - rate)), 0}, piece = new float[PIECE];
        for (int at = 0; at < mask.size(); at += PIECE) {
            int count = Math.min(PIECE, mask.size() - at);
            for (int k = 0; k < count; k += 2) {
                long bits = random.nextLong();
                piece[k] = factors[(int) (((bits >>> 32) - dropped) >>> 63)];
                piece[k + 1] = factors[(int) (((bits & 0xffff_ffffL) - dropped) >>> 63)];
            }
            mask.write(0, at, piece, 0, count);
        }
        return mask;
    }
}
