package grapevine.data.formats;

import static grapevine.base.Records.require;

import grapevine.data.formats.FolderLayout.Place;
import grapevine.data.tables.Cells;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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

    /**
     * A listing for each part of the layout. What is left out goes to the notes.
     *
     * @param lenient whether a test folder within the training folder is a class too, as a stored run may need
     */
    public static List<ImageListing> of(Folders folders, FolderLayout layout, boolean lenient, Consumer<String> notes) {
        List<ImageListing> parts =
                folders.masks() == null ? withClasses(layout, lenient, notes) : withMasks(folders, layout);
        List<Path> read = parts.stream()
                .flatMap(part -> Stream.concat(part.images.stream(), part.masks.stream()))
                .toList();
        new LeftOutFiles(folders.all(), read).note().ifPresent(notes);
        return parts;
    }

    private void add(Place place, List<Path> some) {
        images.addAll(some);
        if (place.site() != FolderLayout.NO_SITE) sites.addAll(Collections.nCopies(some.size(), place.site()));
    }

    private static List<ImageListing> withClasses(FolderLayout layout, boolean lenient, Consumer<String> notes) {
        List<ImageListing> parts = new ArrayList<>();
        SortedMap<String, Set<String>> nested = new TreeMap<>();
        for (List<Place> places : layout.parts()) {
            ImageListing part = empty();
            for (Place place : places) part.addClasses(layout, place, lenient, nested);
            require(
                    !part.images.isEmpty(),
                    "ImageFolder needs a folder of images per class, got none in "
                            + places.get(0).folder()
                            + (parts.isEmpty() ? "; if the images have masks, call masks(folder)" : ""));
            parts.add(part);
        }
        if (!nested.isEmpty())
            notes.accept("the images in the folders " + Cells.listed(List.copyOf(nested.keySet()))
                    + " belong to the classes above them");
        if (layout.exact()) return parts;
        requireClasses(
                new TreeSet<>(parts.get(0).labels), nested, layout.sites().isEmpty());
        if (layout.sites().isEmpty()) return parts;
        Map<String, String> usual = ClassSpellings.merged(sitesOfClasses(parts.get(0), layout));
        usual.forEach((other, name) ->
                notes.accept("read the class " + other + " as " + name + "; exactClasses(true) overrules"));
        for (ImageListing part : parts) part.labels.replaceAll(name -> usual.getOrDefault(name, name));
        return parts;
    }

    /** Refuses classes that look like images and masks, or that have the same folders, as sites and parts do. */
    private static void requireClasses(Set<String> classes, Map<String, Set<String>> nested, boolean mayBeSites) {
        String needs = "ImageFolder needs a folder per class, got " + Cells.listed(List.copyOf(classes)),
                or = ", or call exactClasses(true) if they are classes";
        require(
                classes.size() != 2
                        || classes.stream().noneMatch(name -> name.matches("(?i)images?|imgs?"))
                        || classes.stream().noneMatch(MaskPairs::isMaskFolder),
                needs + "; call masks(folder) with the same folder if these are images and masks" + or);
        List<String> shared = nested.keySet().stream()
                .filter(name -> nested.get(name).size() > 1)
                .toList();
        boolean parts = shared.stream()
                .anyMatch(FolderLayout.TESTING.asMatchPredicate().or(FolderLayout.VALIDATION.asMatchPredicate()));
        require(
                !parts && (shared.size() < 2 || !mayBeSites),
                needs + ", which have the folders " + Cells.listed(shared) + " in common; "
                        + (parts
                                ? "move the images to train/class and test/class"
                                : "call clients(true) if they are sites")
                        + or);
    }

    /** Adds the classes that have them to the names of the {@code nested} folders with images. */
    private void addClasses(FolderLayout layout, Place place, boolean lenient, Map<String, Set<String>> nested) {
        List<Path> tests = lenient ? List.of() : layout.testsWithin(place);
        for (Path child : FileTree.children(place.folder())) {
            if (!Files.isDirectory(child)) continue;
            if (place.site() == FolderLayout.NO_SITE
                    ? !layout.exact() && FolderLayout.repeatsClasses(child)
                    : FolderLayout.hasFolders(child) && layout.isHeldOut(place, child)) continue;
            List<Path> some = ImageFolderReader.images(child).stream()
                    .filter(image -> tests.stream()
                            .noneMatch(test -> FileTree.absolute(image).startsWith(test)))
                    .toList();
            add(place, some);
            String name = FolderLayout.name(child);
            labels.addAll(Collections.nCopies(some.size(), name));
            for (Path image : some)
                if (!child.equals(image.getParent()))
                    nested.computeIfAbsent(child.relativize(image).getName(0).toString(), first -> new TreeSet<>())
                            .add(name);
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
