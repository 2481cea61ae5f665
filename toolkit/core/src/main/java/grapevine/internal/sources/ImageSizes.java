package grapevine.internal.sources;

import grapevine.data.ImageFolder;
import grapevine.data.Leaf;
import grapevine.data.Source;
import grapevine.data.internal.coupling.Coupling;
import grapevine.data.internal.formats.FileTree;
import grapevine.data.internal.formats.ImageFolderReader;
import grapevine.data.internal.formats.LeafReader;
import grapevine.data.internal.io.Memory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;

/** Lets sources that shrink image files by default read them at the size that a model needs. */
public final class ImageSizes {
    private ImageSizes() {}

    /**
     * A source that resizes image files.
     *
     * @param chosen whether the user chose the size
     * @param option the method that chooses it
     */
    private record Resizing(Path folder, int size, boolean chosen, String option, IntFunction<Source> at) {
        static Optional<Resizing> of(Source source) {
            if (source instanceof ImageFolder images) {
                boolean chosen = !images.equals(images.thumbnails(false));
                return Optional.of(new Resizing(images.folder(), images.size(), chosen, "size", images::size));
            }
            if (!(source instanceof Leaf leaf) || leaf.images() == null) return Optional.empty();
            boolean chosen = leaf.imageSize() > 0;
            int size = chosen ? leaf.imageSize() : LeafReader.IMAGE_SIZE;
            return Optional.of(new Resizing(leaf.images(), size, chosen, "imageSize", leaf::imageSize));
        }
    }

    /**
     * For a model that resizes its inputs to this size. Images are read at that size, or at their own if they are
     * smaller. A size that the user chose stays, with a note if it loses detail that the model could see.
     */
    public static Source upTo(Source data, int size) {
        return NestedSources.map(data, source -> Resizing.of(source)
                .filter(images -> images.size() < size && Files.isDirectory(images.folder()))
                .flatMap(images -> enlarged(images, Math.min(size, ImageFolderReader.longestSide(images.folder()))))
                .orElse(source));
    }

    /** Unless the user chose a size, one large image makes {@link #upTo} read all others at another one. */
    public static List<Coupling> couplings(Source data) {
        return defaults(data).equals(data)
                ? List.of()
                : List.of(new Coupling(
                        Coupling.Kind.SHARED,
                        "the size of the images, which follows the largest",
                        "call size(pixels) of an ImageFolder, or imageSize(pixels) of a Leaf"));
    }

    private static Optional<Source> enlarged(Resizing images, int size) {
        if (size <= images.size()) return Optional.empty();
        if (!images.chosen()) return Optional.of(images.at().apply(size));
        String note = FileTree.name(images.folder()) + ": warning: " + images.option() + "(" + images.size()
                + ") shrinks the images before the pretrained model sees them; without it, they are read at " + size
                + " x " + size + " pixels";
        Memory.recall(ImageSizes.class, List.of(images.folder(), note), () -> {
            System.err.println(note); // once
            return note;
        });
        return Optional.empty();
    }

    /** For a model that takes only this size. A size that the user chose stays. */
    public static Source exactly(Source data, int size) {
        return unchosen(data, images -> size);
    }

    /** With the default sizes for all models. */
    public static Source defaults(Source data) {
        return unchosen(data, Resizing::size);
    }

    private static Source unchosen(Source data, ToIntFunction<Resizing> size) {
        return NestedSources.map(data, source -> Resizing.of(source)
                .filter(images -> !images.chosen())
                .map(images -> images.at().apply(size.applyAsInt(images)))
                .orElse(source));
    }
}
