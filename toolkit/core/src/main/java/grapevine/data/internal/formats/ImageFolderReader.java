package grapevine.data.internal.formats;

import static grapevine.core.Records.require;

import grapevine.data.internal.images.ImageEncoding;
import grapevine.data.internal.io.Memory;
import grapevine.internal.notes.UserNotes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a folder that has a subfolder of images per class. */
public final class ImageFolderReader {
    /** Also kinds that Java cannot decode, so that these are refused and not passed over. */
    private static final Pattern IMAGE =
            Pattern.compile("(?is).*\\.(png|jpe?g|jfif|bmp|gif|tiff?|webp|heic|avif|p[pg]m)");

    private static final int LISTED = 5;
    private static final long PROGRESS_NANOS = 5_000_000_000L;

    private ImageFolderReader() {}

    /** The folder for training and, if there is one, that for testing. */
    public static List<Path> parts(Path folder, Consumer<String> notes) {
        require(Files.isDirectory(folder), "ImageFolder needs a folder, got none at " + folder);
        Optional<Path> train = FileTree.subfolder(folder, "train", "training")
                .filter(ImageFolderReader::hasFolders); // else it shows trains
        Optional<Path> test = Stream.of("test", "testing", "val", "valid", "validation")
                .flatMap(name -> FileTree.subfolder(folder, name).stream())
                .filter(ImageFolderReader::hasFolders)
                .findFirst();
        if (train.isEmpty()) {
            require(
                    FileTree.subfolder(folder, "train").isEmpty()
                            || FileTree.subfolder(folder, "test", "val").isEmpty(),
                    "ImageFolder needs a folder per class, got none in " + folder.resolve("train"));
            return List.of(folder);
        }
        List<Path> parts = Stream.concat(train.stream(), test.stream()).toList();
        for (Path other : FileTree.children(folder))
            if (Files.isDirectory(other) && !parts.contains(other))
                notes.accept("the folder " + FileTree.name(other) + " is not used; test(folder) tests on it");
        return parts;
    }

    /** The images in a folder and below it, by name. */
    public static List<Path> images(Path folder) {
        return FileTree.files(folder).stream()
                .filter(file -> IMAGE.matcher(FileTree.name(file)).matches())
                .toList();
    }

    /** How large the images in a folder are: the longest side in a sample of them. */
    public static int longestSide(Path folder) {
        List<Path> images = images(folder);
        return Memory.recall(
                ImageFolderReader.class, List.of(FileTree.state(images)), () -> ImageEncoding.longestSide(images));
    }

    private static boolean hasFolders(Path folder) {
        return FileTree.children(folder).stream().anyMatch(Files::isDirectory);
    }

    /** The images by class and name, with the names of their folders as labels. */
    public static RawExamples read(Path folder, ImageEncoding encoding, Consumer<String> notes) {
        return read(folder, encoding.shape(), images -> pixels(FileTree.name(folder), images, encoding), notes);
    }

    /** The same with other features than the pixels. */
    public static RawExamples read(
            Path folder, List<Integer> shape, Function<List<Path>, float[]> features, Consumer<String> notes) {
        List<Path> images = new ArrayList<>(), others = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        for (Path child : FileTree.children(folder)) {
            boolean isClass = Files.isDirectory(child);
            for (Path file : FileTree.files(child))
                (isClass && IMAGE.matcher(FileTree.name(file)).matches() ? images : others).add(file);
            int count = images.size() - labels.size();
            String label = Normalizer.normalize(FileTree.name(child), Normalizer.Form.NFC); // macOS splits accents off
            labels.addAll(Collections.nCopies(count, label));
            if (isClass && count == 0) notes.accept("the folder " + label + " has no images and is left out");
            else if (isClass && hasFolders(child))
                notes.accept("images in folders below " + label + " belong to the class " + label);
        }
        require(!images.isEmpty(), "ImageFolder needs a folder of images per class, got none in " + folder);
        if (!others.isEmpty())
            notes.accept("files that are not images of a class are left out: " + others.size() + ", such as "
                    + folder.relativize(others.get(0)));
        return new RawExamples(shape, features.apply(images), new double[0], labels, new int[0]);
    }

    /** Goes on after a damaged image, so that one error names several. */
    private static float[] pixels(String name, List<Path> images, ImageEncoding encoding) {
        int width = encoding.features();
        RawExamples.requireMemory(name + " at size(" + encoding.width() + ")", images.size(), width);
        float[] features = new float[images.size() * width];
        List<String> errors = new ArrayList<>();
        long told = System.nanoTime();
        for (int i = 0; i < images.size() && errors.size() < LISTED; i++) {
            try {
                System.arraycopy(encoding.encode(images.get(i)), 0, features, i * width, width);
            } catch (IllegalArgumentException damaged) {
                errors.add(damaged.getMessage());
            }
            if (System.nanoTime() - told > PROGRESS_NANOS) {
                UserNotes.print(name + ": read " + (i + 1) + " of " + images.size() + " images");
                told = System.nanoTime();
            }
        }
        require(errors.isEmpty(), String.join("\n", errors));
        return features;
    }
}
