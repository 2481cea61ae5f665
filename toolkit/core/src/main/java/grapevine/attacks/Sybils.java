package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.core.Attack;
import grapevine.data.Dataset;
import grapevine.data.Poisoning;
import grapevine.data.Samples;
import grapevine.data.privacy.RowWise;
import java.util.random.RandomGenerator;

/**
 * One attacker with many identities: all of them send what the first one learned in a {@link LabelFlip} attack.
 *
 * <p>A client with several sybils as neighbours can detect them by their similar messages. If every honest client has
 * only one, nobody sees two similar messages, unless clients tell each other what they have seen.
 *
 * <p>Werthenbach, Pouwelse, <a href="https://arxiv.org/abs/2306.15044">Towards Sybil Resilience in Decentralized
 * Learning</a>, 2023.
 */
public record Sybils() implements Attack, Poisoning, RowWise {
    private static final LabelFlip FLIP = new LabelFlip();

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        return own.zerosLike().add(own.get("0:1"));
    }

    @Override
    public Dataset poison(Dataset data, int... positions) {
        return FLIP.poison(data, positions);
    }

    @Override
    public Samples wanted(Dataset data) {
        return FLIP.wanted(data);
    }
}
