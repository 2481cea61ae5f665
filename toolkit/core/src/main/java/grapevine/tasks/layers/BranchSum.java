package grapevine.tasks.layers;

import grapevine.machine.vector.Loop;
import grapevine.machine.vector.Matrix;
import java.util.List;

/** The sum of what several layers make of the same input, as in a residual block. */
record BranchSum(List<Layer> branches) implements Layer {
    /** Writes the sum of the first two operands to the third. */
    static final Loop ADD = Loop.of(body -> body.load(0).add(body.load(1)).store(2));

    @Override
    public Output forward(Matrix input, Pass pass) {
        Output[] outputs = new Output[branches.size()];
        for (int k = 0; k < outputs.length; k++) outputs[k] = branches.get(k).forward(input, pass);
        Matrix sum = outputs[0].value(), room = pass.arena().matrix(sum.rows(), sum.columns());
        for (int k = 1; k < outputs.length; k++) sum = add(sum, outputs[k].value(), room);
        return new Output(sum, D -> backward(outputs, D, pass));
    }

    private static Matrix backward(Output[] outputs, Matrix D, Pass pass) {
        Matrix sum = null;
        for (int k = 0; k < outputs.length; k++) {
            Matrix own = k == outputs.length - 1 ? D : copy(D, pass.arena().matrix(D.rows(), D.columns()));
            Matrix part = outputs[k].backward().apply(own);
            if (part != null) sum = sum == null ? part : add(sum, part, sum);
        }
        return sum;
    }

    private static Matrix copy(Matrix from, Matrix to) {
        from.reshape(1).copyTo(to.reshape(1));
        return to;
    }

    private static Matrix add(Matrix a, Matrix b, Matrix sum) {
        ADD.run(a.reshape(1), b.reshape(1), sum.reshape(1));
        return sum;
    }
}
