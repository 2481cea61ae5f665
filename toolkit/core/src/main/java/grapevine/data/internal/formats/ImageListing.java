package grapevine.data.internal.formats;

import static grapevine.core.Records.require;

import grapevine.core.Quoted;
import grapevine.data.internal.formats.FolderLayout.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The image files for training or for testing, with the class or the mask and the site of each.
 *
 * @param labels empty if there are masks
 * @param masks empty if there are labels
 * @param sites empty if the images belong to no site
 */
public record ImageListing(List<Path> images, List<String> labels, List<Path> masks, List<Integer> sites) {

    /** The folders that the user has named; all but the first may be null. */
    public record Folders(Path images, Path test, Path masks, Path testMasks) {
        /** Those that are not null. */
        public List<Path> all() {
            return Stream.of(images, test, masks, testMasks)
                    .filter(Objects::nonNull)
                    .toList();
        }
    }

    private static ImageListing empty() {
        return new ImageListing(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** A listing for each part of the layout. What is left out or looks wrong goes to the notes. */
    public static List<ImageListing> of(Folders folders, FolderLayout layout, Consumer<String> notes) {
        List<ImageListing> parts =
                folders.masks() == null ? withClasses(folders, layout, notes) : withMasks(folders, layout);
        List<Path> read = parts.stream()
                .flatMap(part -> Stream.concat(part.images.stream(), part.masks.stream()))
                .toList();
        LeftOutFiles.note(folders.all(), read, notes);
        return parts;
    }

    private void add(Place place, List<Path> some) {
        images.addAll(some);
        if (place.site() != FolderLayout.NO_SITE) sites.addAll(Collections.nCopies(some.size(), place.site()));
    }

    private static List<ImageListing> withClasses(Folders folders, FolderLayout layout, Consumer<String> notes) {
        List<ImageListing> parts = new ArrayList<>();
        Set<String> nested = new TreeSet<>();
        for (List<Place> places : layout.parts()) {
            ImageListing part = empty();
            for (Place place : places) part.addClasses(layout, place, nested);
            require(
                    !part.images.isEmpty(),
                    "ImageFolder needs a folder of images per class, got none in "
                            + places.get(0).folder()
                            + (parts.isEmpty() ? "; if the images have masks, call masks(folder)" : ""));
            parts.add(part);
        }
        Set<String> classes = new TreeSet<>(parts.get(0).labels);
        if (!nested.isEmpty())
            notes.accept("images in folders below " + Quoted.of(String.join(", ", nested))
                    + (nested.size() == 1 ? " belong to that class" : " belong to these classes")
                    + (layout.sites().isEmpty() && nested.size() > 1
                            ? "; if these are sites, clients(true) makes each a client, and its folders the classes"
                            : ""));
        if (classes.size() == 2 && classes.stream().anyMatch(name -> name.matches("(?i)images?|imgs?")))
            classes.stream()
                    .filter(MaskPairs::isMaskFolder)
                    .forEach(name -> notes.accept("warning: the folder " + name + " is read as a class; if it has"
                            + " masks, call masks(folder) with the same folder as ImageFolder(folder)"));
        if (!layout.sites().isEmpty()) ClassSpellings.warn(sitesOfClasses(parts.get(0), layout), notes);
        else if (folders.test() != null
                && FileTree.absolute(folders.test())
                        .startsWith(FileTree.absolute(layout.train().get(0).folder())))
            notes.accept("warning: the test images are trained on, since " + FileTree.name(folders.test())
                    + " lies within the training folder; move it out");
        return parts;
    }

    private void addClasses(FolderLayout layout, Place place, Set<String> nested) {
        for (Path child : FileTree.children(place.folder())) {
            if (!Files.isDirectory(child)) continue;
            if (place.site() != FolderLayout.NO_SITE
                    && FolderLayout.hasFolders(child)
                    && layout.isHeldOut(place, child)) continue;
            List<Path> some = ImageFolderReader.images(child);
            add(place, some);
            labels.addAll(Collections.nCopies(some.size(), FolderLayout.name(child)));
            if (some.stream().anyMatch(image -> !child.equals(image.getParent()))) nested.add(FolderLayout.name(child));
        }
    }

    private static SortedMap<String, Set<String>> sitesOfClasses(ImageListing part, FolderLayout layout) {
        SortedMap<String, Set<String>> sitesOf = new TreeMap<>();
        IntStream.range(0, part.images.size())
                .forEach(i -> sitesOf.computeIfAbsent(part.labels.get(i), name -> new TreeSet<>())
                        .add(layout.sites().get(part.sites.get(i))));
        return sitesOf;
    }

    private static List<ImageListing> withMasks(Folders folders, FolderLayout layout) {
        boolean apart = folders.testMasks() != null;
        MaskPairs training = new MaskPairs(
                apart || folders.test() == null ? List.of(folders.images()) : List.of(folders.images(), folders.test()),
                folders.masks());
        MaskPairs testing = apart ? new MaskPairs(List.of(folders.test()), folders.testMasks()) : training;
        List<ImageListing> parts = new ArrayList<>();
        for (List<Place> places : layout.parts()) {
            MaskPairs pairs = parts.isEmpty() ? training : testing;
            ImageListing part = empty();
            for (Place place : places)
                part.add(
                        place,
                        ImageFolderReader.images(place.folder()).stream()
                                .filter(image -> pairs.isImage(image) && !layout.isHeldOut(place, image))
                                .toList());
            require(
                    !part.images.isEmpty(),
                    "ImageFolder needs images, got none in " + places.get(0).folder());
            part.masks.addAll(pairs.masksOf(part.images));
            parts.add(part);
        }
        return parts;
    }
}
