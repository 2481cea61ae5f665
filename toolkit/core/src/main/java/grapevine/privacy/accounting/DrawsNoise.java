package grapevine.privacy.accounting;

import grapevine.core.Consensus;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** An operator whose noise may have to stay secret, for which the 64 bits of a seed are too few. */
public interface DrawsNoise {
    /** A copy for one exchange, which takes its noise from the beginning of this stream. */
    Consensus drawingFrom(Supplier<RandomGenerator> stream);
}
