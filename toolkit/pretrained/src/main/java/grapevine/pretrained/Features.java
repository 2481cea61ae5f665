package grapevine.pretrained;

import static grapevine.base.Records.require;

import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.Transient;
import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.Partition;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.data.Standardised;
import grapevine.data.TextSource;
import grapevine.data.Texts;
import grapevine.data.formats.ImageFolderReader;
import grapevine.data.images.ImageEncoding;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.Metadata;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.inference.models.InputEncoding;
import grapevine.lab.sources.ImageSizes;
import grapevine.pretrained.internal.encoders.FeatureCache;
import grapevine.pretrained.internal.encoders.Inputs;
import grapevine.pretrained.internal.encoders.PhotoFiles;
import grapevine.pretrained.internal.resnet.ImagePreparation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Another source's images or texts as the features of a frozen, pretrained model. The clients then train a small model
 * on these. Classes, targets and clients stay as they are.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new Features(new Cifar100(), "timm/resnet18.a1_in1k"))
 *   Experiment.ring(8).data(new Features(new Banking77(), "sentence-transformers/all-MiniLM-L6-v2"))
 * }</pre>
 *
 * <p>Photos in an {@code ImageFolder} are read at the size at which the model sees them, unless the folder has a size.
 *
 * <p>The features are computed once and kept in {@code grapevine/features} in the user's cache folder, or where {@code
 * GRAPEVINE_FEATURES} says. After an interrupt, the computation goes on where it stopped.
 *
 * <p>Images are resized bilinearly to a square, without a crop, and their features are the means of the last stage's
 * channels. Photos that are smaller than the model's size are read at their own, which is the longest side among up to
 * 256 of them. A smaller size that you chose for the folder stays. The photos of a folder without a
 * size are decoded 32 at a time. Otherwise all pixels must fit into half of Java's heap, at 0.6 MB for a photo of 224
 * pixels. A data set that you have loaded yourself keeps its pixels.
 *
 * <p>Texts are pooled and normalised as the model's files for sentence-transformers say. Without these files, the
 * features are the mean over the tokens. A text with more tokens than the model reads is divided into windows of equal
 * length, whose features are averaged. While the features are on disk, the model is not needed.
 *
 * @param source images with 1 or 3 channels in [0, 1], or a {@link TextSource}
 * @param model a ResNet for images, a BERT or DistilBERT for texts
 * @param imageSize the height and width at which the model sees images; 0: their longer side, but from 96 to 224
 * @param standardised whether each feature gets mean 0 and variance 1 over the training examples of all clients
 * @param truncated whether a long text is cut after the tokens that the model reads at once
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record Features(
        Source source,
        PretrainedModel model,
        int imageSize,
        boolean standardised,
        @Added("false") boolean truncated,
        @Transient ReaderRules rules)
        implements Derived, RowWise {
    private static final int MIN_SIZE = 16, SMALL_IMAGES = 96, LARGE_IMAGES = 224, MAX_SIZE = 512;

    /**
     * Checks the values; the features are computed by {@link #load}.
     *
     * @throws IllegalArgumentException without a source or model, or with an image size outside 16 to 512 or for texts
     */
    public Features {
        rules = ReaderRules.orUsual(rules);
        checked(source);
        require(model != null, "Features(source, model) needs a model, got null");
        require(
                imageSize == 0 || (imageSize >= MIN_SIZE && imageSize <= MAX_SIZE),
                "imageSize(pixels) needs " + MIN_SIZE + " <= pixels <= " + MAX_SIZE + ", got " + imageSize);
        require(imageSize == 0 || !(source instanceof TextSource), "imageSize(pixels) needs images, got texts");
        require(!truncated || source instanceof TextSource, "truncated(true) needs texts, got images");
    }

    /** Standardised features, with the image size that suits the images. */
    public Features(Source source, PretrainedModel model) {
        this(source, model, 0, true, false, null);
    }

    /** The same for a model on the Hugging Face Hub, which {@link PretrainedModel#of(String)} downloads now. */
    public Features(Source source, String name) {
        this(checked(source), PretrainedModel.of(name));
    }

    private static Source checked(Source source) {
        require(source != null, "Features(source, model) needs a source, got null");
        Records.require("Features(source, model)", source, "Source");
        return source;
    }

    /** Resizes images to a square of this side. The time grows with its area. */
    public Features imageSize(int pixels) {
        return new Features(source, model, pixels, standardised, truncated, rules);
    }

    /** With false, the features are exactly the model's. */
    public Features standardised(boolean standardised) {
        return new Features(source, model, imageSize, standardised, truncated, rules);
    }

    /** With true, a long text is cut as sentence-transformers cuts it, which saves time and ignores the rest of it. */
    public Features truncated(boolean truncated) {
        return new Features(source, model, imageSize, standardised, truncated, rules);
    }

    /** Computes the features, or returns them from memory or from the disk. */
    @Override
    public Dataset load() {
        if (!(source instanceof TextSource written)) return ofImages();
        Texts texts = written.texts(); // without counting their words
        return Memory.recall(texts, List.of(this), () -> ofTexts(texts));
    }

    @Override
    public Dataset change(Dataset all) {
        return source instanceof TextSource written ? ofTexts(written.texts()) : ofImages(all);
    }

    @Override
    public Partition partition() {
        return source.partition();
    }

    private Dataset ofTexts(Texts texts) {
        FeatureCache train = cache(texts.name() + " (training)", inputs(texts.trainTexts()));
        FeatureCache test = cache(texts.name() + " (test)", inputs(texts.testTexts()));
        return finished(texts.dataset(train.load(), test.load()), train, test);
    }

    /** Texts that all fit have the same features either way, and so the same key on disk and in a checksum. */
    private Inputs inputs(List<String> texts) {
        return Inputs.texts(
                texts,
                truncated
                        || rules.lenient()
                        || cache("the lengths of texts", Inputs.anyLong(texts)).load("lengths")[0] == 0);
    }

    /** The source, with image files read at the model's size. */
    private Source sized() {
        return ImageSizes.upTo(source, imageSize > 0 ? imageSize : LARGE_IMAGES);
    }

    /** Empty for a source that stays as it is: the checksums in stored runs come from its pixels. */
    private Optional<PhotoFiles> photos(Source sized) {
        return sized.equals(source) ? Optional.empty() : PhotoFiles.of(sized);
    }

    private Dataset ofImages() {
        Source sized = sized();
        PhotoFiles photos = photos(sized).orElse(null);
        if (photos == null) {
            Dataset all = sized.load();
            require(all != null, "Features needs a source that loads a data set, got null");
            return Memory.recall(all.train().features(), List.of(this), () -> ofImages(all));
        }
        int size = size(photos.encoding().shape());
        return Memory.recall(
                photos, List.of(this), () -> ofImages(photos.examples(sized), some -> photos.inputs(some, size)));
    }

    private Dataset ofImages(Dataset all) {
        requireImages(all);
        return ofImages(all, some -> Inputs.images(some.features(), all.shape(), size(all.shape())));
    }

    private Dataset ofImages(Dataset all, Function<Samples, Inputs> inputs) {
        FeatureCache train = cache(all.name() + " (training)", inputs.apply(all.train()));
        FeatureCache test = cache(all.name() + " (test)", inputs.apply(all.test()));
        Samples training = replaced(all.train(), train.load()), testing = replaced(all.test(), test.load());
        Metadata metadata = all.metadata().with(Metadata::featureScales).to(List.of());
        return finished(
                new Dataset(all.name(), List.of(training.width()), all.classes(), training, testing, metadata),
                train,
                test);
    }

    private FeatureCache cache(String name, Inputs inputs) {
        return new FeatureCache(name, model.sha256(), model::open, inputs);
    }

    /** The height and width at which the model sees images of this shape. */
    private int size(List<Integer> shape) {
        int side = Math.max(shape.get(1), shape.get(2));
        return imageSize > 0 ? imageSize : Math.max(SMALL_IMAGES, Math.min(LARGE_IMAGES, side));
    }

    private static Samples replaced(Samples old, float[] features) {
        return new Samples(features, old.labels(), old.masks(), old.targets(), old.subjects());
    }

    /** Notes what the features were computed from, and standardises them. */
    private Dataset finished(Dataset data, FeatureCache train, FeatureCache test) {
        Metadata metadata = data.metadata().with(Metadata::pretrained).to(train.key() + test.key());
        Dataset noted = new Dataset(data.name(), data.shape(), data.classes(), data.train(), data.test(), metadata);
        return standardised ? new Standardised(source).change(noted) : noted;
    }

    private void requireImages(Dataset all) {
        ImagePreparation.require(
                "Features(source, model) needs ",
                all,
                source instanceof Derived
                        ? "for texts, put " + source.getClass().getSimpleName() + "(...) around Features(...)"
                        : "for a column of texts call csv.texts(column)");
    }

    /**
     * The features of new texts, for {@code run.model().predict(features.encode("Where is my card?"))}. They are not
     * standardised; the trained model does that.
     *
     * @throws IllegalArgumentException if the source has images
     */
    public double[][] encode(String... texts) {
        require(
                source instanceof TextSource,
                "encode(texts) needs features of texts, got those of images; call encode(Path.of(...))");
        require(
                texts != null && texts.length > 0 && Arrays.stream(texts).allMatch(Objects::nonNull),
                "encode(texts) needs at least 1 text, got none or null");
        return rows(Inputs.texts(List.of(texts), truncated || rules.lenient()));
    }

    /**
     * The same for an image file, or for all images in a folder in the order of their names. They are resized as the
     * source's images are.
     *
     * @throws IllegalArgumentException if the source has texts, or there is no readable image
     */
    public double[][] encode(Path images) {
        require(
                !(source instanceof TextSource),
                "encode(images) needs features of images, got those of texts; call encode(\"a text\")");
        require(images != null && Files.exists(images), "encode(images) needs a file or folder, got none at " + images);
        List<Path> files = ImageFolderReader.toPredict("encode(images)", images);
        Source sized = sized();
        ImageEncoding encoding = photos(sized).map(PhotoFiles::encoding).orElseGet(() -> encoding(sized));
        return rows(Inputs.files(files, List.of(), encoding, size(encoding.shape()))); // not stored, so no checksums
    }

    private ImageEncoding encoding(Source sized) {
        Dataset all = sized.load();
        requireImages(all);
        InputEncoding input = InputEncoding.of(sized, all, false).get();
        require(
                input.kind() == InputEncoding.Kind.IMAGE && input.scales().isEmpty(),
                "encode(images) needs a source whose pixels are those of image files, got one that changes them");
        return ImageEncoding.of(all.shape());
    }

    private double[][] rows(Inputs inputs) {
        float[] features = cache("new examples", inputs).compute();
        int width = features.length / inputs.count();
        double[][] rows = new double[inputs.count()][width];
        for (int k = 0; k < features.length; k++) rows[k / width][k % width] = features[k];
        return rows;
    }
}
