package grapevine.data;

import grapevine.base.Records;
import grapevine.data.io.Memory;
import grapevine.data.io.PublishedFiles;
import grapevine.data.io.Remote;
import grapevine.data.privacy.PublicData;
import grapevine.data.sampling.Bins;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Kvasir-SEG: 1,000 colonoscopy images, each with a mask of its polyps, (3, side, side) in [0, 1].
 *
 * <p>Images of all sizes are scaled to side x side by averaging pixels, and so are the masks, which are then cut at
 * 1/2. The label of an image is the size of its polyps: small, medium or large, a third of the training images each.
 * 880 images are for training and 120 for testing, as in the authors' split. The archive does not list that split, so
 * here 3 of every 25 images, in order of their names, are for testing.
 *
 * <p>Jha et al.: Kvasir-SEG: A Segmented Polyp Dataset, MMM 2020, <a
 * href="https://arxiv.org/abs/1911.07069">arXiv:1911.07069</a>. For research and education only; other uses need the
 * authors' consent. Files: {@code images/*.jpg} and {@code masks/*.jpg} in {@code kvasir-seg/Kvasir-SEG/}, or the
 * archive {@code kvasir-seg/kvasir-seg.zip}.
 *
 * @param side the height and width to which the images are scaled, from 16 to 512
 */
public record KvasirSeg(int side) implements Source, PublicData {

    private static final String FOLDER = "kvasir-seg/Kvasir-SEG/";
    private static final int OF_EACH = 25, FOR_TESTING = 3;
    private static final Remote REMOTE = new Remote(
            "Kvasir-SEG",
            "research and education only; cite Jha et al. 2020",
            "SHA-256:03b30e21d584e04facf49397a2576738fd626815771afbbf788f74a7153478f7",
            200,
            true, // its server is reported to omit an intermediate certificate
            "https://datasets.simula.no/downloads/kvasir-seg.zip");

    /** 64 x 64 pixels. */
    public KvasirSeg() {
        this(64);
    }

    public KvasirSeg {
        Records.require(side >= 16 && side <= 512, "KvasirSeg(side) needs a side from 16 to 512, got " + side);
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
        // The authors publish no checksum, and other sites pack the same files differently: only a download is checked.
        boolean given = Files.exists(DataFolder.path().resolve("kvasir-seg").resolve(REMOTE.file()));
        Remote remote =
                given ? new Remote(REMOTE.name(), REMOTE.terms(), "", REMOTE.megabytes(), REMOTE.addresses()) : REMOTE;
        DataFolder.unpack("kvasir-seg", remote, Map.of(), () -> DataFolder.has(FOLDER + "images"));
        List<Path> train = new ArrayList<>(), test = new ArrayList<>();
        for (Path image : Picture.list(FOLDER + "images", ".jpg", 2))
            ((train.size() + test.size()) * FOR_TESTING % OF_EACH < FOR_TESTING ? test : train).add(image);
        Samples training = samples(train), testing = samples(test);
        Bins sizes = Bins.quantiles(3, training.coverage());
        return new Dataset(
                "Kvasir-SEG",
                List.of(3, side, side),
                Bins.SIZES,
                training.labelled(sizes.labels(training.coverage())),
                testing.labelled(sizes.labels(testing.coverage())));
    }

    private Samples samples(List<Path> images) {
        int area = side * side;
        float[] pixels = new float[Math.multiplyExact(images.size(), 3 * area)];
        byte[] masks = new byte[images.size() * area];
        for (int i = 0; i < images.size(); i++) {
            Path file = images.get(i)
                    .getParent()
                    .resolveSibling("masks")
                    .resolve(images.get(i).getFileName());
            Picture picture = Picture.read(images.get(i)), mask = Picture.read(file);
            if (!picture.size().equals(mask.size()))
                throw DataFolder.broken(file, "the size of its image, " + picture.size(), mask.size());
            System.arraycopy(picture.colors(side), 0, pixels, i * 3 * area, 3 * area);
            float[] inside = mask.colors(side);
            for (int p = 0; p < area; p++) masks[i * area + p] = (byte) (inside[p] >= 0.5f ? 1 : 0);
        }
        return new Samples(pixels, new int[images.size()], masks);
    }

    @PublishedFiles.Deviations
    List<String> deviations(int examples) {
        int images = DataFolder.has(FOLDER + "images")
                ? Picture.list(FOLDER + "images", ".jpg", 0).size()
                : 0;
        return images == 1000 ? List.of() : List.of("kvasir-seg has " + images + " images instead of 1,000");
    }
}
