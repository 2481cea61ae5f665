package grapevine.data;

import static grapevine.core.Records.require;

import grapevine.data.internal.formats.FileTree;
import grapevine.data.internal.formats.ImageFolderReader;
import grapevine.data.internal.formats.RawExamples;
import grapevine.data.internal.images.ImageEncoding;
import grapevine.data.internal.io.Memory;
import grapevine.internal.stored.Added;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A folder of images per class, such as {@code pets/cat/1.jpg}, or {@code pets/train/cat/1.jpg} beside {@code pets/test}.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new ImageFolder(Path.of("pets")).size(64)).model("convNet")
 * }</pre>
 *
 * <p>Images are turned upright, put on white, stretched to a square and scaled to [0, 1]. The classes are the sorted
 * names of the folders. Without a test folder, a random fifth of each class is for testing. A folder that has changed is
 * read again.
 *
 * <p>Unless you choose a size, images have 32 x 32 pixels, and pretrained and exported models read them at their own size.
 *
 * @param folder with a folder per class, or with {@code train} and {@code test} or {@code val}
 * @param test another folder with a folder per class, for testing; null: none
 * @param size the side of the square in pixels
 * @param gray whether images have one channel instead of three
 * @param seed of the split, if there is no test folder
 * @param thumbnails whether the size 32 was chosen, and so holds for all models; false for other sizes
 */
public record ImageFolder(Path folder, Path test, int size, boolean gray, long seed, @Added("false") boolean thumbnails)
        implements Source {
    private static final int DEFAULT_SIZE = 32;

    /**
     * Checks the values; the images are read by {@link #load}.
     *
     * @throws IllegalArgumentException without a folder, or with a size outside 1 .. 4096
     */
    public ImageFolder {
        require(folder != null, "ImageFolder(folder) needs a folder, got null");
        require(
                size >= 1 && size <= ImageEncoding.LONGEST,
                "size(pixels) needs 1 to " + ImageEncoding.LONGEST + " pixels, got " + size);
        thumbnails &= size == DEFAULT_SIZE;
    }

    /** With a size that holds for all models. */
    public ImageFolder(Path folder, Path test, int size, boolean gray, long seed) {
        this(folder, test, size, gray, seed, true);
    }

    /** In colour, at 32 x 32 pixels or the size of a pretrained model. */
    public ImageFolder(Path folder) {
        this(folder, null, DEFAULT_SIZE, false, 0, false);
    }

    /** Tests on this folder, which has a folder per class, too. */
    public ImageFolder test(Path test) {
        return new ImageFolder(folder, test, size, gray, seed, thumbnails);
    }

    /** Resizes all images to a square of this side. */
    public ImageFolder size(int pixels) {
        return new ImageFolder(folder, test, pixels, gray, seed, true);
    }

    /** With true, pretrained models get 32 x 32 pixels too, as after {@code size(32)}; with false, no size is chosen. */
    public ImageFolder thumbnails(boolean thumbnails) {
        return new ImageFolder(folder, test, DEFAULT_SIZE, gray, seed, thumbnails);
    }

    /** Gives images one channel instead of three. */
    public ImageFolder gray(boolean gray) {
        return new ImageFolder(folder, test, size, gray, seed, thumbnails);
    }

    /** Draws another fifth for testing. */
    public ImageFolder seed(long seed) {
        return new ImageFolder(folder, test, size, gray, seed, thumbnails);
    }

    @Override
    public Dataset load() {
        List<String> states = parts(note -> {}).stream().map(FileTree::state).toList();
        return Memory.recall(List.of(thumbnails ? thumbnails(false) : this, states), () -> read(this::pixels));
    }

    /** For the toolkit's own use: the same examples, with one number for each file instead of its pixels. */
    public Dataset load(Function<List<Path>, float[]> numbers) {
        return read((part, notes) -> ImageFolderReader.read(part, List.of(1), numbers, notes));
    }

    private List<Path> parts(Consumer<String> notes) {
        List<Path> found = ImageFolderReader.parts(folder, test == null ? notes : note -> {});
        return test == null ? found : List.of(found.get(0), test);
    }

    private RawExamples pixels(Path part, Consumer<String> notes) {
        RawExamples examples = ImageFolderReader.read(part, new ImageEncoding(gray ? 1 : 3, size, size), notes);
        if (size == DEFAULT_SIZE && ImageFolderReader.longestSide(part) > size)
            notes.accept("images are shrunk to 32 x 32 pixels here; size(pixels) keeps more of them");
        return examples;
    }

    private Dataset read(BiFunction<Path, Consumer<String>, RawExamples> reader) {
        DatasetBuilder builder = new DatasetBuilder(FileTree.name(folder), Target.CLASSES, seed);
        List<Path> parts = parts(builder::note);
        builder.stratify();
        Dataset data = builder.build(
                parts.stream().map(part -> reader.apply(part, builder::note)).toList());
        if (parts.size() == 2) DatasetBuilder.requireTrained(data, parts.get(1));
        return Notes.print(data);
    }
}
