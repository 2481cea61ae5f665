package grapevine.tasks.layers;

import grapevine.machine.vector.Matrix;
import java.util.function.Function;

/**
 * An embedding: a row of a table for each whole number of an example. It is the first layer of its network.
 *
 * @param table where it begins in the model, shape (size, dimensions)
 * @param fixed a row that is not trained; -1 for none
 * @param refusal the message of the error for a feature that is no row of the table
 */
record LookupLayer(int size, int dimensions, int table, int fixed, Function<Float, String> refusal) implements Layer {
    @Override
    public Output forward(Matrix input, Pass pass) {
        int b = input.columns();
        float[] indices = input.toArray(),
                vectors = new float[indices.length * dimensions],
                row = new float[dimensions];
        for (int k = 0; k < indices.length; k++) {
            if (!(indices[k] >= 0 && indices[k] < size && indices[k] == Math.rint(indices[k])))
                throw new IllegalArgumentException(refusal.apply(indices[k]));
            pass.parameters().read(0, table + ((int) indices[k]) * dimensions, row, 0, dimensions);
            for (int e = 0; e < dimensions; e++) vectors[(k / b * dimensions + e) * b + k % b] = row[e];
        }
        return new Output(pass.arena().matrix(input.rows() * dimensions, b).set(vectors), D -> {
            float[] derivatives = D.toArray();
            for (int k = 0; k < indices.length; k++) {
                if ((int) indices[k] == fixed) continue;
                int start = table + ((int) indices[k]) * dimensions;
                pass.results().read(0, start, row, 0, dimensions);
                for (int e = 0; e < dimensions; e++) row[e] += derivatives[(k / b * dimensions + e) * b + k % b];
                pass.results().write(0, start, row, 0, dimensions);
            }
            return null;
        });
    }
}
