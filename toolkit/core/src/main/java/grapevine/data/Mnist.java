package grapevine.data;

import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.privacy.PublicData;
import java.util.List;

/**
 * MNIST: 60,000 + 10,000 handwritten digits, (1, 28, 28) in [0, 1].
 *
 * <p>LeCun, Bottou, Bengio, Haffner: Gradient-Based Learning Applied to Document Recognition, Proceedings of the IEEE,
 * 1998. No terms are stated. Files: the four {@code idx} files in {@code mnist/}, original or gzip'ed.
 */
public record Mnist() implements Source, PublicData {
    private static final Idx FILES = new Idx(
            "MNIST",
            "mnist",
            "none stated; cite LeCun et al. 1998",
            List.of(
                    "f68b3c2dcbeaaa9fbdd348bbdeb94873",
                    "d53e105ee54ea40749a09fcbcd1e9432",
                    "9fb629c4189551a2d022fa330f9573f3",
                    "ec29112dd5afa0611ce80d1b7f02629c"),
            "https://ossci-datasets.s3.amazonaws.com/mnist/",
            "http://yann.lecun.com/exdb/mnist/");

    @Override
    public String licence() {
        return FILES.terms();
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, DataFolder.path()), () -> FILES.load(Digits.CLASSES));
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return FILES.deviations();
    }
}
