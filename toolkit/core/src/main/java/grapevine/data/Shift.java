package grapevine.data;

import java.util.List;

/**
 * How data differ by client and round: distribution shift, concept drift and examples that arrive over time. Implement
 * it as a record whose answers depend only on its components and the example.
 *
 * <p>The mean model is tested on each client's version of the test set, and these scores are
 * averaged. An algorithm that counts classes or sums over examples sees a repeated example several
 * times. Pictures, counts of labels, class weights and a curriculum's order come from the data of
 * round 0.
 */
public interface Shift {

    /** The input that the client sees, in training and in tests. */
    default float[] input(Example example) {
        return example.input();
    }

    /** The class that the client sees, in training and in tests. */
    default int label(Example example) {
        return example.label();
    }

    /** The numbers to predict in a regression, in training and in tests. */
    default float[] targets(Example example) {
        return example.targets();
    }

    /** Whether the client has this training example in this round. */
    default boolean arrived(Example example) {
        return true;
    }

    /**
     * A copy of an example of the data set, and who uses it when.
     *
     * @param round counted from 0
     * @param shape of the input; channels, height and width for an image
     * @param rank a random number in [0, 1) that the example keeps for the whole run
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Example(int client, int round, float[] input, List<Integer> shape, int label, float[] targets, double rank) {

        /** The square image, turned anticlockwise by this many right angles. */
        public float[] rotated(int quarterTurns) {
            if (shape.size() != 3 || !shape.get(1).equals(shape.get(2)))
                throw new IllegalArgumentException("rotated(quarterTurns) needs square images, got the shape " + shape);
            int side = shape.get(1);
            float[] image = input.clone();
            for (int turn = 0; turn < Math.floorMod(quarterTurns, 4); turn++) {
                float[] before = image.clone();
                for (int channel = 0; channel < image.length; channel += side * side)
                    for (int y = 0; y < side; y++)
                        for (int x = 0; x < side; x++)
                            image[channel + y * side + x] = before[channel + x * side + side - 1 - y];
            }
            return image;
        }

        @Override
        public String toString() {
            return "Example of shape " + shape + " for client " + client + " in round " + round;
        }
    }
}
