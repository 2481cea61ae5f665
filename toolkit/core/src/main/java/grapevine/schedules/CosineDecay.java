package grapevine.schedules;

import static grapevine.base.Records.require;

import grapevine.core.Schedule;

/**
 * Lowers the learning rate along half a cosine until it reaches 0 at {@code rounds} and stays there.
 *
 * <p>Loshchilov, Hutter, <a href="https://arxiv.org/abs/1608.03983">SGDR</a>, ICLR 2017, equation (5).
 *
 * @param rounds number of rounds until the learning rate is 0, >= 1
 */
public record CosineDecay(int rounds) implements Schedule {
    public CosineDecay {
        require(rounds >= 1, "CosineDecay(rounds) needs rounds >= 1, got " + rounds);
    }

    @Override
    public double factor(int t) {
        return t >= rounds ? 0 : (1 + Math.cos(Math.PI * t / rounds)) / 2;
    }
}
