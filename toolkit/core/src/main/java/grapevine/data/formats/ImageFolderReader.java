package grapevine.data.formats;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.data.images.ImageEncoding;
import grapevine.data.images.MaskReader;
import grapevine.data.io.Memory;
import grapevine.data.sampling.Copies;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.io.FilenameUtils;

/** Finds image files, and reads those of an {@link ImageListing}. */
public final class ImageFolderReader {
    /** Also kinds that Java cannot decode, so that these are refused and not passed over. */
    private static final Pattern IMAGE =
            Pattern.compile("(?is).*\\.(png|jpe?g|jfif|bmp|gif|tiff?|webp|heic|avif|p[pg]m)");

    private static final Pattern OTHER_IMAGE =
            Pattern.compile("(?is)(.*)\\.(dcm|dicom|nii|heif|jp2|jxl|svg|psd|p[bn]m|tga|exr|cr[23]|nef|arw|dng)");

    private static final int LISTED = 5;
    private static final long PROGRESS_NANOS = 5_000_000_000L;

    private ImageFolderReader() {}

    /** The images in a folder and below it, by name. */
    public static List<Path> images(Path folder) {
        return FileTree.files(folder).stream()
                .filter(file -> IMAGE.matcher(FileTree.name(file)).matches())
                .toList();
    }

    /**
     * An image, or the images in a folder, each of which is to get an answer.
     *
     * @param call as errors name it
     * @throws IllegalArgumentException if there are none, or if one is only there in a format that is not read
     */
    public static List<Path> toPredict(String call, Path place) {
        if (!Files.isDirectory(place)) return List.of(place);
        List<Path> images = images(place);
        require(!images.isEmpty(), call + " needs a folder with images, got none in " + place);
        Set<String> stems = images.stream()
                .map(image -> FilenameUtils.removeExtension(image.toString()))
                .collect(Collectors.toSet());
        for (Path file : FileTree.files(place)) {
            Matcher other = OTHER_IMAGE.matcher(file.toString());
            if (other.matches() && !stems.contains(other.group(1)))
                throw new IllegalArgumentException(call + " needs PNG, JPEG, BMP, GIF or TIFF images, got "
                        + FileTree.below(place, file) + "; save it as one of these, or move it away");
        }
        return images;
    }

    /** How large the images in a folder are: the longest side in a sample of them. */
    public static int longestSide(Path folder) {
        List<Path> images = images(folder);
        return Memory.recall(
                ImageFolderReader.class, List.of(FileTree.state(images)), () -> ImageEncoding.longestSide(images));
    }

    /** The pixels of the listed images, with their labels or masks; for {@code lenient}, see {@link MaskReader}. */
    public static RawExamples read(
            String name, ImageListing files, ImageEncoding encoding, boolean lenient, Consumer<String> notes) {
        float[] pixels = pixels(name, files.images(), encoding);
        byte[] masks = files.masks().isEmpty() ? new byte[0] : masks(name, files, encoding, lenient, notes);
        return new RawExamples(
                encoding.shape(), pixels, new double[0], files.labels(), Copies.ints(files.sites()), masks);
    }

    /** The listed images with their labels, and one number each instead of pixels. */
    public static RawExamples read(ImageListing files, Function<List<Path>, float[]> numbers) {
        float[] features = numbers.apply(files.images());
        return new RawExamples(
                List.of(features.length / files.images().size()),
                features,
                new double[0],
                files.labels(),
                Copies.ints(files.sites()));
    }

    private static byte[] masks(
            String name, ImageListing files, ImageEncoding encoding, boolean lenient, Consumer<String> notes) {
        MaskReader reader = new MaskReader(encoding.height(), encoding.width(), lenient);
        ByteBuffer masks = ByteBuffer.allocate(files.masks().size() * encoding.height() * encoding.width());
        IntConsumer progress = progress(name, files.masks().size(), "masks");
        for (int i = 0; i < files.masks().size(); i++) {
            masks.put(reader.read(files.masks().get(i), files.images().get(i)));
            progress.accept(i + 1);
        }
        if (reader.vanished() > 0)
            notes.accept("the objects of " + reader.vanished() + " of "
                    + files.masks().size() + " masks are smaller than a pixel at " + encoding.width() + " x "
                    + encoding.height() + " pixels" + (lenient ? "" : ", and keep one"));
        return masks.array();
    }

    /** Gets the number of files that have been read, and prints it now and then. */
    private static IntConsumer progress(String name, int files, String noun) {
        long[] told = {System.nanoTime()};
        return done -> {
            if (System.nanoTime() - told[0] <= PROGRESS_NANOS) return;
            Notice.READING_IMAGES.print(name + ": read " + done + " of " + files + " " + noun);
            told[0] = System.nanoTime();
        };
    }

    /** Goes on after a damaged image, so that one error names several. */
    private static float[] pixels(String name, List<Path> images, ImageEncoding encoding) {
        int width = encoding.features();
        RawExamples.requireMemory(name + " at size(" + encoding.width() + ")", images.size(), width);
        float[] features = new float[images.size() * width];
        List<String> errors = new ArrayList<>();
        IntConsumer progress = progress(name, images.size(), "images");
        for (int i = 0; i < images.size() && errors.size() < LISTED; i++) {
            try {
                System.arraycopy(encoding.encode(images.get(i)), 0, features, i * width, width);
            } catch (IllegalArgumentException damaged) {
                errors.add(damaged.getMessage());
            }
            progress.accept(i + 1);
        }
        require(errors.isEmpty(), String.join("\n", errors));
        return features;
    }
}
