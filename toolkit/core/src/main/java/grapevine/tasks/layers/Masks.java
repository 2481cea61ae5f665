package grapevine.tasks.layers;

import grapevine.machine.vector.Arena;
import grapevine.machine.vector.Matrix;
import java.util.SplittableRandom;

/** Draws the masks of dropout for one batch, in the order in which its passes reach the layers. */
public interface Masks {
    /** The factors for the next examples, 0 or 1 / (1 - rate); shape (units, examples), without gaps. */
    Matrix next(DropoutLayer layer, int examples, Arena arena);

    /** Those of Java's generator with this seed. */
    static Masks seeded(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return (layer, examples, arena) -> layer.draw(arena.matrix(layer.units(), examples), random);
    }
}
