package grapevine.data;

import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Remote;
import grapevine.data.io.TimeBudget;
import grapevine.data.privacy.PublicData;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * CIFAR-10: 50,000 + 10,000 colour photographs of ten things, (3, 32, 32) in [0, 1].
 *
 * <p>If the folder has only some of the five training files, those are used, and the data set's name says so: "CIFAR-10
 * (1 of 5 batches)".
 *
 * <p>Krizhevsky: Learning Multiple Layers of Features from Tiny Images, 2009. No terms are stated. Files: those of the
 * binary version in {@code cifar-10/cifar-10-batches-bin/}, original or gzip'ed.
 */
public record Cifar10() implements Source, PublicData {

    private static final String FOLDER = "cifar-10/cifar-10-batches-bin/";
    private static final int BATCHES = 5;
    private static final List<String> CLASSES =
            List.of("airplane", "automobile", "bird", "cat", "deer", "dog", "frog", "horse", "ship", "truck");
    private static final Remote REMOTE = new Remote(
            "CIFAR-10",
            "none stated; cite Krizhevsky 2009",
            "MD5:c32a1d4ab5d03f1284b67883e8d87530",
            200,
            "https://www.cs.toronto.edu/~kriz/cifar-10-binary.tar.gz");
    private static final Map<String, String> TRAIN_FILES = Map.of(
            "cee916563c9f80d84e3cc88e17fdc0941787f1244f00a67874d45b261883ada5", "data_batch_1.bin",
            "a591ca11fa1708a91ee40f54b3da4784ccd871ecf2137de63f51ada8b3fa57ed", "data_batch_2.bin",
            "bbe8596564c0f86427f876058170b84dac6670ddf06d79402899d93ceea26f67", "data_batch_3.bin",
            "014e562d6e23c72197cc727519169a60359f5eccd8945ad5a09d710285ff4e48", "data_batch_4.bin",
            "755304fc0b379caeae8c14f0dac912fbc7d6cd469eb67a1029a08a39453a9add", "data_batch_5.bin");
    private static final Map<String, String> TEST_FILES =
            Map.of("8e2eb146ae340b09e24670f29cabc6326dba54da8789dab6768acf480273f65b", "test_batch.bin");
    static final CifarMirror MIRROR = new CifarMirror(
            FOLDER,
            "uoft-cs/cifar10/resolve/0b2714987fa478483af9968de7c934580d0bb9a2/plain_text",
            List.of("label"),
            Map.of(),
            List.of(
                    new CifarMirror.Split("train", 10_000, TRAIN_FILES),
                    new CifarMirror.Split("test", 10_000, TEST_FILES)));

    @Override
    public String licence() {
        return REMOTE.terms();
    }

    @Override
    public Dataset load() {
        return Memory.recall(List.of(this, DataFolder.path()), Cifar10::read);
    }

    private static Dataset read() {
        MIRROR.provide(REMOTE, TimeBudget.USUAL, () -> !batches().isEmpty());
        List<Path> batches = batches();
        Path test = DataFolder.require(FOLDER + "test_batch.bin");
        CifarRecords format = new CifarRecords(1, 0);
        String part = batches.size() == BATCHES ? "" : " (" + batches.size() + " of " + BATCHES + " batches)";
        return new Dataset(
                "CIFAR-10" + part, CifarRecords.SHAPE, CLASSES, format.read(batches), format.read(List.of(test)));
    }

    private static List<Path> batches() {
        return IntStream.rangeClosed(1, BATCHES)
                .mapToObj(batch -> DataFolder.find(FOLDER + "data_batch_" + batch + ".bin"))
                .flatMap(Optional::stream)
                .toList();
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        return MIRROR.deviations(TRAIN_FILES.values().stream().sorted().limit((examples - 1) / 10_000 + 1L), 10_000);
    }
}
