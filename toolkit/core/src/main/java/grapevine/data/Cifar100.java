package grapevine.data;

import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Reading;
import grapevine.data.io.Remote;
import grapevine.data.io.TimeBudget;
import grapevine.data.privacy.PublicData;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * CIFAR-100: 50,000 + 10,000 colour photographs, (3, 32, 32) in [0, 1], of 100 things in 20 groups.
 *
 * <p>If the folder has only the first 10,000 training records ({@code train.first-10000.bin}), those are used, and the
 * data set's name says so: "CIFAR-100 (10,000 of 50,000 training images)".
 *
 * <p>Krizhevsky: Learning Multiple Layers of Features from Tiny Images, 2009. No terms are stated. Files: those of the
 * binary version in {@code cifar-100/cifar-100-binary/}, original or gzip'ed.
 *
 * @param coarse whether the label is the group (20 classes) instead of the thing (100 classes)
 */
public record Cifar100(boolean coarse) implements Source, PublicData {

    private static final String FOLDER = "cifar-100/cifar-100-binary/";
    private static final String FIRST = "train.first-10000.bin";
    private static final Remote REMOTE = new Remote(
            "CIFAR-100",
            "none stated; cite Krizhevsky 2009",
            "MD5:03b5dce01913d631647c71ecec9e9cb8",
            200,
            "https://www.cs.toronto.edu/~kriz/cifar-100-binary.tar.gz");
    private static final Map<String, String> TRAIN_FILES =
            Map.of("f31298fc616915fa142368359df1c4ca2ae984d6915ca468b998a5ec6aeebf29", "train.bin");
    private static final Map<String, String> TEST_FILES =
            Map.of("d8b1e6b7b3bee4020055f0699b111f60b1af1e262aeb93a0b659061746f8224a", "test.bin");
    static final CifarMirror MIRROR = new CifarMirror(
            FOLDER,
            "uoft-cs/cifar100/resolve/aadb3af77e9048adbea6b47c21a81e47dd092ae5/cifar100",
            List.of("coarse_label", "fine_label"),
            Map.of(
                    "coarse_label",
                    "14e28b5b70e3d8a29704b0d9f8c5985cca5f3c3d08ea043dcc87a036df37a2b3",
                    "fine_label",
                    "ba1221b025783b34d1f1dfa9e19b076dec5fd43b895d78aeb23083ef12168235"),
            List.of(
                    new CifarMirror.Split("train", 50_000, TRAIN_FILES),
                    new CifarMirror.Split("test", 10_000, TEST_FILES)));

    /** With the 100 fine classes. */
    public Cifar100() {
        this(false);
    }

    @Override
    public String licence() {
        return REMOTE.terms();
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, DataFolder.path()), this::read);
    }

    private Dataset read() {
        String names = (coarse ? "coarse" : "fine") + "_label_names.txt";
        String[] files = {FOLDER + "train.bin", FOLDER + FIRST};
        MIRROR.provide(REMOTE, TimeBudget.USUAL, () -> DataFolder.find(files).isPresent());
        Path train = DataFolder.require(files);
        boolean all = !train.getFileName().toString().startsWith(FIRST);
        List<String> classes = Reading.lines(DataFolder.require(FOLDER + names));
        CifarRecords format = new CifarRecords(2, coarse ? 0 : 1);
        return new Dataset(
                all ? "CIFAR-100" : "CIFAR-100 (10,000 of 50,000 training images)",
                CifarRecords.SHAPE,
                classes,
                format.read(List.of(train)),
                format.read(List.of(DataFolder.require(FOLDER + "test.bin"))));
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return examples <= 10_000 && DataFolder.find(FOLDER + "train.bin").isEmpty()
                ? MIRROR.deviations(Stream.of(FIRST), 10_000)
                : MIRROR.deviations(Stream.of("train.bin"), 50_000);
    }
}
