package grapevine.data;

import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.privacy.PublicData;
import java.util.List;

/**
 * Fashion-MNIST: 60,000 + 10,000 pieces of clothing, (1, 28, 28) in [0, 1]; harder than {@link Mnist}, same format.
 *
 * <p>Xiao, Rasul, Vollgraf: Fashion-MNIST: a Novel Image Dataset for Benchmarking Machine Learning Algorithms, 2017,
 * <a href="https://arxiv.org/abs/1708.07747">arXiv:1708.07747</a>. MIT licence. Files: the four {@code idx} files in
 * {@code fashion-mnist/}, original or gzip'ed.
 */
public record FashionMnist() implements Source, PublicData {
    private static final List<String> CLASSES = List.of(
            "T-shirt/top", "trouser", "pullover", "dress", "coat", "sandal", "shirt", "sneaker", "bag", "ankle boot");
    private static final Idx FILES = new Idx(
            "Fashion-MNIST",
            "fashion-mnist",
            "MIT licence",
            List.of(
                    "8d4fb7e6c68d591d4c3dfef9ec88bf0d",
                    "25c81989df183df01b3e8a0aad5dffbe",
                    "bef4ecab320f06d8554ea6380940ec79",
                    "bb300cfdad3c16e7a12a480ee83cd310"),
            "http://fashion-mnist.s3-website.eu-central-1.amazonaws.com/");

    @Override
    public String licence() {
        return FILES.terms();
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, DataFolder.path()), () -> FILES.load(CLASSES));
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return FILES.deviations();
    }
}
