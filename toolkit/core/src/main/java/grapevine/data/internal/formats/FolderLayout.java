package grapevine.data.internal.formats;

import static grapevine.core.Records.require;

import grapevine.core.Quoted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where the training and test images of each site lie.
 *
 * @param sites the names of the clients; empty if there are none
 * @param test empty if a fifth of the others is for testing
 */
public record FolderLayout(List<String> sites, List<Place> train, List<Place> test) {
    static final int NO_SITE = -1;
    static final List<String> TEST_NAMES = List.of("test", "testing", "val", "valid", "validation");

    /** A folder with a folder per class, or with the images that have masks. */
    public record Place(Path folder, int site) {}

    /** The folder for training, and that for testing or null. */
    private record Parts(Path train, Path test) {}

    /**
     * Finds train and test folders, above or below the sites.
     *
     * @param test the user's own test folder; null: none
     * @param classes whether the images lie in folders of classes
     */
    public static FolderLayout of(Path folder, Path test, boolean bySite, boolean classes) {
        require(Files.isDirectory(folder), "ImageFolder needs a folder, got none at " + folder);
        require(test == null || Files.isDirectory(test), "test(folder) needs a folder, got none at " + test);
        Parts found = parts(folder, classes, bySite);
        Path tested = test == null ? found.test() : test;
        if (bySite) return bySite(found.train(), tested, classes);
        return new FolderLayout(List.of(), List.of(new Place(found.train(), NO_SITE)), shared(tested));
    }

    private static List<Place> shared(Path test) {
        return test == null ? List.of() : List.of(new Place(test, NO_SITE));
    }

    /** @param testAlone whether a test folder counts without a train folder beside it */
    private static Parts parts(Path folder, boolean classes, boolean testAlone) {
        Predicate<Path> isPart = part -> !classes || hasFolders(part); // else it shows trains
        Optional<Path> train = FileTree.subfolder(folder, "train", "training").filter(isPart);
        Path test = TEST_NAMES.stream()
                .flatMap(name -> FileTree.subfolder(folder, name).stream())
                .filter(isPart)
                .findFirst()
                .orElse(null);
        if (train.isPresent()) return new Parts(train.get(), test);
        require(
                FileTree.subfolder(folder, "train").isEmpty()
                        || FileTree.subfolder(folder, "test", "val").isEmpty(),
                "ImageFolder needs a folder per class, got none in " + folder.resolve("train"));
        return new Parts(folder, testAlone || !classes ? test : null);
    }

    private static FolderLayout bySite(Path folder, Path test, boolean classes) {
        List<String> sites = new ArrayList<>();
        List<Place> training = new ArrayList<>(), testing = new ArrayList<>();
        for (Path site : withImages(folder, classes)) {
            if (isTestName(site) || (test != null && same(site, test))) continue;
            Parts own = parts(site, classes, true);
            training.add(new Place(own.train(), sites.size()));
            if (own.test() != null) testing.add(new Place(own.test(), sites.size()));
            sites.add(name(site));
        }
        require(
                sites.size() >= 2,
                "clients(true) needs a folder per site, as in " + FileTree.name(folder) + "/site/"
                        + (classes ? "class/" : "") + "1.png, and at least 2 of them, got "
                        + (sites.isEmpty() ? "none" : "only " + sites.get(0)) + " in " + folder + "; leave it out");
        return new FolderLayout(sites, training, test == null ? testing : testPlaces(test, sites, classes));
    }

    /** A test folder has a folder per site, or images for all sites. */
    private static List<Place> testPlaces(Path test, List<String> sites, boolean classes) {
        List<Path> found = withImages(test, classes);
        if (found.isEmpty() || (!classes && found.stream().noneMatch(site -> sites.contains(name(site)))))
            return shared(test);
        for (Path site : found)
            require(
                    sites.contains(name(site)),
                    FileTree.name(test) + " needs the sites of the training images, "
                            + Quoted.of(String.join(", ", sites)) + ", got " + name(site)
                            + "; rename that folder, or move it away");
        return found.stream()
                .map(site -> new Place(site, sites.indexOf(name(site))))
                .toList();
    }

    /** The folders in this one that have images, which must lie in folders of their own if they have classes. */
    private static List<Path> withImages(Path folder, boolean classes) {
        return FileTree.children(folder).stream()
                .filter(Files::isDirectory)
                .filter(site -> ImageFolderReader.images(site).stream()
                        .anyMatch(image -> !classes || !site.equals(image.getParent())))
                .toList();
    }

    static boolean isTestName(Path folder) {
        return TEST_NAMES.stream().anyMatch(FileTree.name(folder)::equalsIgnoreCase);
    }

    static boolean hasFolders(Path folder) {
        return FileTree.children(folder).stream().anyMatch(Files::isDirectory);
    }

    static boolean same(Path one, Path other) {
        return FileTree.absolute(one).equals(FileTree.absolute(other));
    }

    /** The name of a site or class. macOS splits accents off. */
    static String name(Path folder) {
        return Normalizer.normalize(FileTree.name(folder), Normalizer.Form.NFC);
    }

    /** The places for training and, if there are any, those for testing. */
    public List<List<Place>> parts() {
        return test.isEmpty() ? List.of(train) : List.of(train, test);
    }

    /** The folders of all places. */
    public List<Path> folders() {
        return Stream.concat(train.stream(), test.stream()).map(Place::folder).toList();
    }

    /** Whether a file or folder within a training place belongs to a test place, or is a site's unused one. */
    boolean isHeldOut(Place place, Path inner) {
        if (!train.contains(place)) return false;
        Path top = place.folder().resolve(place.folder().relativize(inner).getName(0));
        return (isTestName(top) && Files.isDirectory(top))
                || test.stream()
                        .anyMatch(other -> FileTree.absolute(inner).startsWith(FileTree.absolute(other.folder())));
    }
}
