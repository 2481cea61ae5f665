package grapevine.tasks.layers;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Loop;
import grapevine.machine.vector.Matrix;
import grapevine.machine.vector.Scalar;

/**
 * The mean of each window.
 *
 * @param patches without overlap, and with more than one pixel each
 */
record AveragePoolLayer(Patches patches) implements Layer {
    private static final Loop SCALED =
            Loop.of(body -> body.load(0).mul(Scalar.argument(0)).store(1));

    @Override
    public Output forward(Matrix input, Pass pass) {
        Arena arena = pass.arena();
        int columns = patches.pixels() * input.columns();
        Matrix Y = arena.matrix(patches.channels(), columns);
        int mark = arena.mark();
        Matrix U = patches.unfold(input, 0, arena.matrix(patches.size(), columns));
        for (int k = 1; k < patches.places(); k++)
            BranchSum.ADD.run(k == 1 ? patches.place(U, 0) : Y, patches.place(U, k), Y);
        share(Y);
        arena.release(mark);
        return new Output(Y.reshape(patches.channels() * patches.pixels()), D -> backward(D, input, arena));
    }

    private Matrix backward(Matrix D, Matrix input, Arena arena) {
        Matrix back = arena.matrix(input.rows(), input.columns()).clear();
        int mark = arena.mark();
        Matrix shares = share(D.reshape(patches.channels())), atU = arena.matrix(patches.size(), shares.columns());
        for (int k = 0; k < patches.places(); k++) shares.copyTo(patches.place(atU, k));
        patches.fold(atU, 0, back);
        arena.release(mark);
        return back;
    }

    /** Divides the numbers by the size of a window, and returns them. */
    private Matrix share(Matrix numbers) {
        SCALED.run(new float[][] {{1f / patches.places()}}, 0, numbers.reshape(1), numbers.reshape(1));
        return numbers;
    }
}
