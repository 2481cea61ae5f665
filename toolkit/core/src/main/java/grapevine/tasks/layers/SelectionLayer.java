package grapevine.tasks.layers;

import grapevine.machine.vector.Matrix;

/** Some features that follow each other, such as the last step of a sequence. */
record SelectionLayer(int first, int count) implements Layer {
    @Override
    public Output forward(Matrix input, Pass pass) {
        return new Output(input.rowRange(first, count), D -> {
            Matrix back = pass.arena().matrix(input.rows(), input.columns()).clear();
            D.copyTo(back.rowRange(first, count));
            return back;
        });
    }
}
