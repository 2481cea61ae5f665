package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.Change;
import grapevine.base.files.FileNames;
import grapevine.base.stored.Added;
import grapevine.base.stored.Transient;
import grapevine.data.formats.FileTree;
import grapevine.data.formats.FolderLayout;
import grapevine.data.formats.ImageFolderReader;
import grapevine.data.formats.ImageListing;
import grapevine.data.formats.MaskPairs;
import grapevine.data.formats.RawExamples;
import grapevine.data.images.ImageEncoding;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.UntestedSites;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A folder of images per class, such as {@code pets/cat/1.jpg}, perhaps one for each site; or images with masks.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new ImageFolder(Path.of("pets")).size(64)).model("convNet")
 *   Experiment.ring(3).data(new ImageFolder(Path.of("clinics")).clients(true))
 *   Experiment.ring(8).data(new ImageFolder(Path.of("images")).masks(Path.of("masks")))
 * }</pre>
 *
 * <p>Images are turned upright, put on white, stretched to a square and scaled to [0, 1]. The classes are the sorted
 * names of the folders. Without a test folder, a random fifth of each class at each site is for testing. A folder that has changed is
 * read again.
 *
 * <p>Unless you choose a size, images have 32 x 32 pixels, and pretrained and exported models read them at their own size.
 *
 * <p>PNG, JPEG, BMP, GIF and TIFF are read, with up to 64 million pixels and 256 MB. TIFF in CIELAB or with 32 bits per
 * channel is not. Images are resized by area averaging. Hidden files are ignored, {@code load().notes()} names other
 * files that are left out, and a damaged image is refused.
 *
 * @param folder with a folder per class, or with {@code train} and {@code test} or {@code val}
 * @param test another folder with a folder per class, for testing; null: none
 * @param size the side of the square in pixels
 * @param gray whether images have one channel instead of three
 * @param seed of the split, if there is no test folder
 * @param thumbnails whether the size 32 was chosen, and so holds for all models; false for other sizes
 * @param clients whether a folder per site lies above the classes; each site is a client
 * @param masks the folder with a mask for each image; null: the images have classes
 * @param testMasks the folder with the masks of {@code test}; null: they lie with the others
 * @param exactClasses whether each folder is a class as it is named, whatever the names suggest
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record ImageFolder(
        Path folder,
        Path test,
        int size,
        boolean gray,
        long seed,
        @Added("false") boolean thumbnails,
        @Added("false") boolean clients,
        @Added Path masks,
        @Added Path testMasks,
        @Added("false") boolean exactClasses,
        @Transient ReaderRules rules)
        implements Source, RowWise {
    private static final int DEFAULT_SIZE = 32;

    /**
     * Checks the values; the images are read by {@link #load}.
     *
     * @throws IllegalArgumentException without a folder, or with a size outside 1 .. 4096
     */
    public ImageFolder {
        rules = ReaderRules.orUsual(rules);
        require(folder != null, "ImageFolder(folder) needs a folder, got null");
        require(
                size >= 1 && size <= ImageEncoding.LONGEST,
                "size(pixels) needs 1 to " + ImageEncoding.LONGEST + " pixels, got " + size);
        thumbnails &= size == DEFAULT_SIZE;
    }

    /** In colour, at 32 x 32 pixels or the size of a pretrained model. */
    public ImageFolder(Path folder) {
        this(folder, null, DEFAULT_SIZE, false, 0, false, false, null, null, false, null);
    }

    /** As {@link #ImageFolder(Path)}, by the folder's name: {@code new ImageFolder("pets")}. */
    public ImageFolder(String folder) {
        this(FileNames.path("ImageFolder(folder)", folder));
    }

    /** Tests on this folder, which is laid out like the training folder. */
    public ImageFolder test(Path test) {
        return Change.of(this, ImageFolder::test).to(test);
    }

    /**
     * As {@link #test(Path)}, by the folder's name: {@code test("new-pets")}.
     *
     * @param more further parts of the name, as in {@code Path.of}; they keep {@code test(null)} unambiguous
     */
    public ImageFolder test(String test, String... more) {
        return test(FileNames.path("test(test)", test, more));
    }

    /** Resizes all images to a square of this side. */
    public ImageFolder size(int pixels) {
        return new ImageFolder(folder, test, pixels, gray, seed, true, clients, masks, testMasks, exactClasses, rules);
    }

    /** With true, pretrained models get 32 x 32 pixels too, as after {@code size(32)}; with false, no size is chosen. */
    public ImageFolder thumbnails(boolean thumbnails) {
        return new ImageFolder(
                folder, test, DEFAULT_SIZE, gray, seed, thumbnails, clients, masks, testMasks, exactClasses, rules);
    }

    /** Gives images one channel instead of three. */
    public ImageFolder gray(boolean gray) {
        return Change.of(this, ImageFolder::gray).to(gray);
    }

    /** Draws another fifth for testing. */
    public ImageFolder seed(long seed) {
        return Change.of(this, ImageFolder::seed).to(seed);
    }

    /**
     * With true, reads {@code folder/site/class/1.jpg}, and each site is a client with its own test images. {@code train}
     * and {@code test} may lie above or below the sites.
     *
     * <p>A site may lack some classes. Without a test folder, at least one of a class's two images is for testing. With
     * {@code test(folder)}, images at {@code folder/site/class} belong to that site. Those at {@code folder/class}
     * belong to no site, so {@code OwnTestScores} is then refused.
     *
     * <p>Folders of different sites whose names differ only in case, accents, separators or leading zeros are one class.
     * Other names that are nearly the same are refused, and so are two words for yes or for no, and sites that number
     * their classes beside others that name them; see {@link #exactClasses(boolean)}.
     */
    public ImageFolder clients(boolean clients) {
        return Change.of(this, ImageFolder::clients).to(clients);
    }

    /**
     * With true, each folder is a class exactly as it is named. You need this only if a folder is refused because its
     * names suggest something else: sites, masks, test images, or two spellings of one class.
     */
    public ImageFolder exactClasses(boolean exactClasses) {
        return Change.of(this, ImageFolder::exactClasses).to(exactClasses);
    }

    /**
     * Gives each image the mask of its name in this folder instead of a class: {@code 7.png} or {@code 7_mask.png} for
     * {@code 7.jpg}. The object is 1 or 255, and the background 0. This may be the folder of the images, if the masks
     * have such names or lie in folders called {@code masks}.
     *
     * <p>Words such as {@code _mask}, {@code _segmentation}, {@code _gt} or {@code img_} at either end of a name are
     * ignored. The background may also be transparent, and the object may have any one colour in all files. Soft edges
     * are thresholded at half. A mask has the size of its upright image. After resizing, a pixel belongs to the object
     * if the object covers half of it, and an object that would vanish keeps one pixel.
     *
     * <p>An image without a mask, a mask without an image, and masks with several classes are refused. For partitions
     * by label, an image's class is the size of its object: {@code empty}, {@code small}, {@code medium} or {@code
     * large}.
     */
    public ImageFolder masks(Path masks) {
        return Change.of(this, ImageFolder::masks).to(masks);
    }

    /**
     * As {@link #masks(Path)}, by the folder's name: {@code masks("masks")}.
     *
     * @param more further parts of the name, as in {@code Path.of}; they keep {@code masks(null)} unambiguous
     */
    public ImageFolder masks(String masks, String... more) {
        return masks(FileNames.path("masks(masks)", masks, more));
    }

    /** Takes the masks of {@link #test(Path)} from this folder. */
    public ImageFolder testMasks(Path testMasks) {
        return Change.of(this, ImageFolder::testMasks).to(testMasks);
    }

    /**
     * As {@link #testMasks(Path)}, by the folder's name: {@code testMasks("test-masks")}.
     *
     * @param more further parts of the name, as in {@code Path.of}; they keep {@code testMasks(null)} unambiguous
     */
    public ImageFolder testMasks(String testMasks, String... more) {
        return testMasks(FileNames.path("testMasks(testMasks)", testMasks, more));
    }

    @Override
    public Partition partition() {
        return clients ? new ByClient() : new Iid();
    }

    @Override
    public Dataset load() {
        List<String> states = Stream.concat(layout().folders().stream(), Stream.of(masks, testMasks))
                .filter(part -> part != null && Files.isDirectory(part))
                .map(FileTree::state)
                .toList();
        return Memory.recall(List.of(thumbnails ? thumbnails(false) : this, states), () -> read(this::pixels));
    }

    /** For the toolkit's own use: the same examples, with a few numbers for each file instead of its pixels. */
    public Dataset load(Function<List<Path>, float[]> numbers) {
        require(masks == null, "load(numbers) needs images with classes, got masks");
        return read((part, notes) -> ImageFolderReader.read(part, numbers));
    }

    private FolderLayout layout() {
        require(
                testMasks == null || (test != null && masks != null),
                "testMasks(folder) needs test(folder) and masks(folder), got no " + (test == null ? "test" : "masks")
                        + "(folder)");
        return FolderLayout.of(
                MaskPairs.imagesIn(folder, masks), test, clients, masks == null, exactClasses || rules.lenient());
    }

    private RawExamples pixels(ImageListing part, Consumer<String> notes) {
        ImageEncoding encoding = new ImageEncoding(gray ? 1 : 3, size, size);
        RawExamples examples = ImageFolderReader.read(FileTree.name(folder), part, encoding, rules.lenient(), notes);
        if (size == DEFAULT_SIZE && ImageEncoding.longestSide(part.images()) > size)
            notes.accept("images are shrunk to 32 x 32 pixels here; size(pixels) keeps more of them");
        return examples;
    }

    private Dataset read(BiFunction<ImageListing, Consumer<String>, RawExamples> reader) {
        DatasetBuilder builder = new DatasetBuilder(this, FileTree.name(folder), Target.CLASSES, seed, rules);
        FolderLayout layout = layout();
        builder.stratify();
        Dataset data =
                builder.build(ImageListing.of(
                                new ImageListing.Folders(folder, test, masks, testMasks),
                                layout,
                                rules.lenient(),
                                builder::note)
                        .stream()
                        .map(part -> reader.apply(part, builder::note))
                        .toList());
        if (masks == null && !layout.test().isEmpty())
            DatasetBuilder.requireTrained(
                    data, layout.test().size() == 1 ? layout.test().get(0).folder() : folder);
        return clients ? withSites(data, layout.sites()) : data;
    }

    private static Dataset withSites(Dataset data, List<String> sites) {
        int[] tested = data.test().subjects();
        List<String> notes = new ArrayList<>(data.notes());
        if (tested.length == 0)
            notes.add("the test images belong to no site; for OwnTestScores, give the test folder a folder per site");
        UntestedSites.note(sites, tested).ifPresent(notes::add);
        return data.clients(sites).notes(notes);
    }
}
