package grapevine.tasks.layers;

import static grapevine.machine.vector.Products.transpose;

import grapevine.machine.vector.Matrix;

/** Transposes the only example of a pass, which is a matrix with this many rows. */
record TransposeLayer(int rows) implements Layer {
    @Override
    public Output forward(Matrix input, Pass pass) {
        int size = input.rows();
        return new Output(
                transpose(input.reshape(rows), pass.arena()).reshape(size),
                D -> transpose(D.reshape(size / rows), pass.arena()).reshape(size));
    }
}
