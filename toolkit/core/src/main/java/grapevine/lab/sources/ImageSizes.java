package grapevine.lab.sources;

import grapevine.data.ImageFolder;
import grapevine.data.Leaf;
import grapevine.data.Source;
import grapevine.data.formats.ImageFolderReader;
import grapevine.data.formats.LeafReader;
import grapevine.data.privacy.Protection;
import java.nio.file.Files;
import java.nio.file.Path;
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
     *
     */
    private record Resizing(Path folder, int size, boolean chosen, IntFunction<Source> at) {
        static Optional<Resizing> of(Source source) {
            if (source instanceof ImageFolder images) {
                boolean chosen = !images.equals(images.thumbnails(false));
                return Optional.of(new Resizing(images.folder(), images.size(), chosen, images::size));
            }
            if (!(source instanceof Leaf leaf) || leaf.images() == null) return Optional.empty();
            boolean chosen = leaf.imageSize() > 0;
            int size = chosen ? leaf.imageSize() : LeafReader.IMAGE_SIZE;
            return Optional.of(new Resizing(leaf.images(), size, chosen, leaf::imageSize));
        }
    }

    /**
     * For a model that resizes its inputs to this size. Images are read at that size, or at their own if they are
     * smaller and the run is not private. A size that the user chose stays.
     */
    public static Source upTo(Source data, int size) {
        return NestedSources.map(data, source -> Resizing.of(source)
                .filter(images -> !images.chosen() && images.size() < size && Files.isDirectory(images.folder()))
                .flatMap(images -> Optional.of(
                                Protection.within(source).isPresent()
                                        ? size
                                        : Math.min(size, ImageFolderReader.longestSide(images.folder())))
                        .filter(side -> side > images.size())
                        .map(images.at()::apply))
                .orElse(source));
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
