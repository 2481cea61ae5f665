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
import grapevine.data.internal.formats.FileTree;
import grapevine.data.internal.images.ImageEncoding;
import grapevine.data.internal.io.Memory;
import grapevine.data.internal.io.Reading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * GB. Each example has one feature, which names its file. Copies of a file share it, and so stay on one side of a split.
 */
public final class PhotoFiles {
    private static final float STEP = 0x1p-24f; // between the features of two files, which are exact and below 1

    private final List<Path> files = new ArrayList<>();
    private final List<String> checksums = new ArrayList<>();
    private final Map<String, Integer> byChecksum = new HashMap<>();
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
        float[] numbers = new float[images.size()];
        for (int k = 0; k < numbers.length; k++) numbers[k] = STEP * number(images.get(k));
        return numbers;
    }

    private int number(Path image) {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("interrupted");
        try {
            return byChecksum.computeIfAbsent(new DigestUtils("SHA-256").digestAsHex(image.toFile()), checksum -> {
                files.add(image);
                checksums.add(checksum);
                return files.size() - 1;
            });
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
        List<Integer> numbers = IntStream.range(0, examples.size())
                .mapToObj(k -> (int) (examples.features()[k] / STEP))
                .toList();
        return Inputs.files(
                numbers.stream().map(files::get).toList(),
                numbers.stream().map(checksums::get).toList(),
                encoding,
                size);
    }
}
