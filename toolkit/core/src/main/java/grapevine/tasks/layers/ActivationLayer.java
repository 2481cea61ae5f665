package grapevine.tasks.layers;

import static grapevine.machine.vector.SigmoidFunctions.normalCdf;
import static grapevine.machine.vector.SigmoidFunctions.normalDensity;
import static grapevine.machine.vector.SigmoidFunctions.sigmoid;
import static grapevine.machine.vector.SigmoidFunctions.tanh;

import grapevine.machine.vector.Loop;
import grapevine.machine.vector.LoopBody.Value;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Scalar;
import java.util.function.UnaryOperator;

/**
 * A function y = f(x) of each number.
 *
 * @param a the parameter of the function; 0 if it has none
 */
public record ActivationLayer(Function function, float a) implements Layer {
    private static final Scalar A = Scalar.argument(0);
    private static final float ROOT = (float) Math.sqrt(2 / Math.PI), CUBIC = 0.044715f; // of GELU_TANH

    /** Each has a formula for y, and one for dy/dx. */
    public enum Function {
        /** max(x, 0). */
        RELU(Value::relu, From.OUTPUT, Value::sign),
        /** x if it is positive, and otherwise a x. */
        LEAKY_RELU(x -> x.mul(leakySlope(x)), From.INPUT, x -> leakySlope(x)),
        TANH(x -> tanh(x), From.OUTPUT, y -> y.mul(y).affine(-1, 1)),
        SIGMOID(x -> sigmoid(x), From.OUTPUT, y -> y.mul(y.affine(-1, 1))),
        /** x sigmoid(a x), which is SiLU for a = 1. */
        SWISH(x -> x.mul(sigmoid(x.mul(A))), From.INPUT, x -> gatedSlope(sigmoid(x.mul(A)), x.mul(A))),
        /** x Phi(x), with the distribution function of N(0, 1). */
        GELU(x -> x.mul(normalCdf(x)), From.INPUT, x -> normalCdf(x).add(x.mul(normalDensity(x)))),
        /** PyTorch's GELU with {@code approximate="tanh"}. */
        GELU_TANH(x -> x.mul(sigmoid(cubic(x, 1))), From.INPUT, x -> gatedSlope(sigmoid(cubic(x, 1)), cubic(x, 3)));
        @SuppressWarnings("ImmutableEnumChecker") // a loop only changes how fast it runs
        private final Loop forward, backward;

        private final From from;

        Function(UnaryOperator<Value> value, From from, UnaryOperator<Value> slope) {
            this.from = from;
            forward = Loop.of(body -> value.apply(body.load(0)).store(1));
            backward =
                    Loop.of(body -> body.load(0).mul(slope.apply(body.load(1))).store(0));
        }
    }

    /** What a derivative is computed from. */
    private enum From {
        INPUT,
        OUTPUT
    }

    private static Value leakySlope(Value x) {
        Value positive = x.relu().sign();
        return positive.add(A, positive.affine(-1, 1));
    }

    /** The derivative of x s with the gate s = sigmoid(z), from s and x dz/dx. */
    static Value gatedSlope(Value s, Value scaled) {
        return s.add(s.mul(s.affine(-1, 1)).mul(scaled));
    }

    /** The z of GELU_TANH for k = 1, and x dz/dx for k = 3. Beyond the clipping, its gate is 0 or 1. */
    private static Value cubic(Value x, int k) {
        Value near = x.clip(10);
        return near.mul(near.mul(near).affine(2 * ROOT * k * CUBIC, 2 * ROOT));
    }

    @Override
    public Output forward(Matrix input, Pass pass) {
        float[][] scalars = {{a}};
        Matrix output = pass.arena().matrix(input.rows(), input.columns());
        function.forward.run(scalars, 0, input.reshape(1), output.reshape(1));
        return new Output(output, D -> {
            function.backward.run(scalars, 0, D.reshape(1), (function.from == From.INPUT ? input : output).reshape(1));
            return D;
        });
    }
}
