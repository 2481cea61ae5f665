package grapevine.attacks;

import ai.djl.ndarray.NDArray;
import grapevine.core.Attack;
import grapevine.data.Dataset;
import grapevine.data.Poisoning;
import grapevine.data.Samples;
import grapevine.data.privacy.RowWise;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Attackers follow the algorithm, but train on flipped labels.
 *
 * <pre>
 *   y' = C - 1 - y                                                               (1)
 * </pre>
 *
 * <p>The metric {@code attackSuccess} is the share of test examples that a model assigns to class y'.
 *
 * <p>Fang, Cao, Jia, Gong, <a href="https://arxiv.org/abs/1911.11815">Local Model Poisoning Attacks to Byzantine-Robust
 * Federated Learning</a>, USENIX Security 2020.
 */
public record LabelFlip() implements Attack, Poisoning, RowWise {

    @Override
    public NDArray forge(NDArray own, NDArray honest, RandomGenerator random) {
        return own;
    }

    @Override
    public Dataset poison(Dataset data, int... positions) {
        int[] labels = data.train().labels().clone();
        for (int k : positions) labels[k] = data.classes().size() - 1 - labels[k]; // (1)
        Samples poisoned = data.train().labelled(labels);
        return new Dataset(data.name(), data.shape(), data.classes(), poisoned, data.test());
    }

    @Override
    public Samples wanted(Dataset data) {
        int[] labels = IntStream.of(data.test().labels())
                .map(y -> data.classes().size() - 1 - y)
                .toArray();
        return data.test().labelled(labels);
    }
}
