package grapevine.channel;

import static grapevine.base.Records.require;

import java.util.random.RandomGenerator;

/**
 * The same duration every time.
 *
 * @param time the duration, > 0
 */
public record ConstantTime(double time) implements Times {
    public ConstantTime {
        require(time > 0 && Double.isFinite(time), "ConstantTime(time) needs a finite time > 0, got " + time);
    }

    @Override
    public double draw(RandomGenerator random, int... who) {
        return time;
    }
}
