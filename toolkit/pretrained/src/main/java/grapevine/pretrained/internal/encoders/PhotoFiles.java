package grapevine.pretrained.internal.encoders;

import grapevine.data.Dataset;
import grapevine.data.Derived;
import grapevine.data.EachSeed;
import grapevine.data.Few;
import grapevine.data.FirstExamples;
import grapevine.data.HeldOut;
import grapevine.data.ImageFolder;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.data.WrongLabels;
import grapevine.data.formats.FileTree;
import grapevine.data.images.ImageEncoding;
import grapevine.data.io.Memory;
import grapevine.data.io.Reading;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The examples of an image folder as files instead of pixels, since ten thousand photos of 224 x 224 pixels would take 6
 * GB. The features of an example are the beginning of its file's checksum. Copies of a file share them, and so stay on one side of a split.
 */
public final class PhotoFiles {
    private static final int DIGITS = 4, WIDTH = 4; // hexadecimal digits in a feature, and features
    private static final float STEP = 0x1p-16f; // so that features are exact and below 1

    private record Photo(Path file, String checksum) {}

    private final Map<FloatBuffer, Photo> byFeatures = new HashMap<>();
    private final ImageEncoding encoding;
    private final Dataset all;

    private PhotoFiles(ImageFolder folder) {
        encoding = new ImageEncoding(folder.gray() ? 1 : 3, folder.size(), folder.size());
        all = folder.load(this::numbers);
    }

    /** The files of a folder, or of the folder from which a source selects; empty for masks and for other sources. */
    public static Optional<PhotoFiles> of(Source source) {
        if (source instanceof EachSeed each) return of(each.source());
        if (selects(source)) return of(((Derived) source).source());
        if (!(source instanceof ImageFolder folder) || folder.masks() != null) return Optional.empty();
        List<String> states = Stream.concat(Stream.of(folder.folder()), Stream.ofNullable(folder.test()))
                .map(FileTree::state)
                .toList();
        return Optional.of(Memory.recall(PhotoFiles.class, List.of(folder, states), () -> new PhotoFiles(folder)));
    }

    private static boolean selects(Source source) {
        return source instanceof Few
                || source instanceof FirstExamples
                || source instanceof HeldOut
                || source instanceof WrongLabels;
    }

    private float[] numbers(List<Path> images) {
        float[] numbers = new float[images.size() * WIDTH];
        for (int k = 0; k < images.size(); k++) {
            String checksum = checksum(images.get(k));
            for (int c = 0; c < WIDTH; c++)
                numbers[k * WIDTH + c] = STEP * Integer.parseInt(checksum, c * DIGITS, (c + 1) * DIGITS, 16);
            byFeatures.putIfAbsent(FloatBuffer.wrap(numbers, k * WIDTH, WIDTH), new Photo(images.get(k), checksum));
        }
        return numbers;
    }

    private static String checksum(Path image) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
        try {
            return new DigestUtils("SHA-256").digestAsHex(image.toFile());
        } catch (IOException e) {
            throw Reading.unreadable(image, e);
        }
    }

    /** How the files become pixels. */
    public ImageEncoding encoding() {
        return encoding;
    }

    /** The examples of the source for which these files were found. */
    public Dataset examples(Source source) {
        return selects(source) && source instanceof Derived selection
                ? selection.change(examples(selection.source()))
                : all;
    }

    /** Some of these examples as the inputs of a model that sees them at this size. */
    public Inputs inputs(Samples examples, int size) {
        List<Photo> photos = IntStream.range(0, examples.size())
                .mapToObj(k -> byFeatures.get(FloatBuffer.wrap(examples.features(), k * WIDTH, WIDTH)))
                .toList();
        return Inputs.files(
                photos.stream().map(Photo::file).toList(),
                photos.stream().map(Photo::checksum).toList(),
                encoding,
                size);
    }
}
