package grapevine.tasks.layers;

import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Products;
import grapevine.machine.vector.Scalar;

/**
 * RMS normalisation. With means over the channels of one token, and the derivatives D at y,
 *
 * <pre>
 *   r = 1 / sqrt(mean(x^2) + epsilon),   y = gamma r x                    (1)
 *   dF/dgamma = sum over the tokens of D r x                              (2)
 *   dF/dx = r (gamma D - r x mean(gamma D r x))                           (3)
 * </pre>
 *
 * <p>Touvron et al., <a href="https://arxiv.org/abs/2302.13971">LLaMA</a>, 2023, section 2.2.
 *
 * @param gamma where it begins in the model
 */
record RmsNormLayer(int channels, float epsilon, int gamma) implements Layer {
    private static final int X = 0, R = 1; // places of operands
    private static final Scalar GAMMA = Scalar.argument(0);

    /** Writes y to the operand 2. */
    private static final Loop NORMALISE =
            Loop.of(body -> body.load(X).mul(body.load(R)).mul(GAMMA).store(2));

    /** From D in the operand 2, writes the terms of (2) to 3, and adds those of the mean in (3) to 4. */
    private static final Loop SUMS = Loop.of(body -> {
        Value term = body.load(2).mul(body.load(X)).mul(body.load(R));
        term.store(3);
        body.load(4).add(GAMMA, term).store(4);
    });

    /** Replaces D in the operand 2 by (3), whose mean is the operand 3. */
    private static final Loop BACKWARD = Loop.of(body -> {
        Value r = body.load(R);
        body.load(2)
                .mul(GAMMA)
                .sub(r.mul(body.load(X)).mul(body.load(3)))
                .mul(r)
                .store(2);
    });

    @Override
    public Output forward(Matrix input, Pass pass) {
        Matrix x = input.reshape(channels), y = pass.arena().matrix(channels, x.columns());
        Matrix r = pass.arena().matrix(1, x.columns()).clear();
        float[][] gammas = {pass.parameters().view(gamma, 1, channels).toArray()};
        GradientNorms.SQUARES.run(x, r);
        float[] factors = r.toArray();
        for (int t = 0; t < factors.length; t++) factors[t] = (float) (1 / Math.sqrt(factors[t] / channels + epsilon));
        NORMALISE.run(gammas, 0, x, r.set(factors), y); // (1)
        return new Output(y.reshape(input.rows()), D -> {
            backward(D.reshape(channels), x, r, gammas, pass);
            return D;
        });
    }

    private void backward(Matrix D, Matrix x, Matrix r, float[][] gammas, Pass pass) {
        int mark = pass.arena().mark(), tokens = x.columns();
        Matrix terms = pass.arena().matrix(channels, tokens),
                sums = pass.arena().matrix(1, tokens).clear();
        SUMS.run(gammas, 0, x, r, D, terms, sums);
        Products.multiplyAdd(terms, pass.arena().ones(tokens, 1), pass.results().view(gamma, channels, 1)); // (2)
        DirectNetwork.SCALE.run(new float[][] {{1f / channels}}, 0, sums);
        BACKWARD.run(gammas, 0, x, r, D, sums); // (3)
        pass.arena().release(mark);
    }
}
