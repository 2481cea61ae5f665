package grapevine.data.formats;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the training and test images of each site lie.
 *
 * @param sites the names of the clients; empty if there are none
 * @param test empty if a fifth of the others is for testing
 * @param exact whether only the plain names, such as train and test, mark parts, and all other folders are what they seem
 */
public record FolderLayout(List<String> sites, List<Place> train, List<Place> test, boolean exact) {
    static final int NO_SITE = -1;
    static final List<String> TEST_NAMES = List.of("test", "testing", "val", "valid", "validation");

    /** Names such as seg_train, test_set or ValidationData. */
    static final Pattern TRAINING = marked("train(ing)?"),
            TESTING = marked("test(ing)?"),
            VALIDATION = marked("val(id(ation)?)?");

    /** A folder with a folder per class, or with the images that have masks. */
    public record Place(Path folder, int site) {}

    /** The folder for training, and that for testing or null. */
    private record Parts(Path train, Path test) {}

    private static Pattern marked(String word) {
        return Pattern.compile("(?i)(.*[ _.-])?" + word + "([ _-]?(set|data|images))?");
    }

    /**
     * Finds train and test folders, above or below the sites.
     *
     * @param test the user's own test folder; null: none
     * @param classes whether the images lie in folders of classes
     */
    public static FolderLayout of(Path folder, Path test, boolean bySite, boolean classes, boolean exact) {
        require(Files.isDirectory(folder), "ImageFolder needs a folder, got none at " + folder);
        require(test == null || Files.isDirectory(test), "test(folder) needs a folder, got none at " + test);
        Parts found = parts(folder, classes, bySite, exact);
        Path tested = test == null ? found.test() : test;
        if (bySite) return bySite(found.train(), tested, classes, exact);
        return new FolderLayout(List.of(), List.of(new Place(found.train(), NO_SITE)), shared(tested), exact);
    }

    private static List<Place> shared(Path test) {
        return test == null ? List.of() : List.of(new Place(test, NO_SITE));
    }

    /** @param testAlone whether a test folder counts without a train folder beside it */
    private static Parts parts(Path folder, boolean classes, boolean testAlone, boolean exact) {
        Predicate<Path> isPart = part -> !classes || hasFolders(part); // else it shows trains
        Optional<Path> train = FileTree.subfolder(folder, "train", "training").filter(isPart);
        Optional<Path> test = TEST_NAMES.stream()
                .flatMap(name -> FileTree.subfolder(folder, name).stream())
                .filter(isPart)
                .findFirst();
        if (classes && !exact) {
            Optional<Path> training = train.or(() -> only(folder, TRAINING)),
                    testing = test.or(() -> only(folder, TESTING)).or(() -> only(folder, VALIDATION));
            if (training.isPresent() && testing.isPresent()) return new Parts(training.get(), testing.get());
        }
        if (train.isPresent()) return new Parts(train.get(), test.orElse(null));
        require(
                FileTree.subfolder(folder, "train").isEmpty()
                        || FileTree.subfolder(folder, "test", "val").isEmpty(),
                "ImageFolder needs a folder per class, got none in " + folder.resolve("train"));
        return new Parts(
                folder,
                test.filter(part -> testAlone || !classes || (!exact && repeatsClasses(part)))
                        .orElse(null));
    }

    /** The folder of folders with such a name, unless there are several. */
    private static Optional<Path> only(Path folder, Pattern name) {
        List<Path> found = FileTree.children(folder).stream()
                .filter(child -> name.matcher(name(child)).matches() && Files.isDirectory(child) && hasFolders(child))
                .toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** Whether a folder is named like test, and has a folder that is named like a class beside it. */
    static boolean repeatsClasses(Path folder) {
        return isTestName(folder)
                && FileTree.children(folder).stream()
                        .anyMatch(inner -> Files.isDirectory(inner)
                                && !isTestName(inner)
                                && Files.isDirectory(folder.resolveSibling(inner.getFileName())));
    }

    private static FolderLayout bySite(Path folder, Path test, boolean classes, boolean exact) {
        List<String> sites = new ArrayList<>();
        List<Place> training = new ArrayList<>(), testing = new ArrayList<>();
        for (Path site : withImages(folder, classes)) {
            if (isTestName(site) || (test != null && same(site, test))) continue;
            require(
                    exact || !TESTING.matcher(name(site)).matches(),
                    "clients(true) needs a folder per site, got " + name(site) + ", which is named like test images;"
                            + " move it into its site's folder as test, or call exactClasses(true) to train on it");
            Parts own = parts(site, classes, true, exact);
            training.add(new Place(own.train(), sites.size()));
            if (own.test() != null) testing.add(new Place(own.test(), sites.size()));
            sites.add(name(site));
        }
        require(
                sites.size() >= 2,
                "clients(true) needs a folder per site, as in " + FileTree.name(folder) + "/site/"
                        + (classes ? "class/" : "") + "1.png, and at least 2 of them, got "
                        + (sites.isEmpty() ? "none" : "only " + sites.get(0)) + " in " + folder + "; leave it out");
        return new FolderLayout(sites, training, test == null ? testing : testPlaces(test, sites, classes), exact);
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

    /** The test folders that lie within a training place. */
    List<Path> testsWithin(Place place) {
        Path outer = FileTree.absolute(place.folder());
        return test.stream()
                .map(other -> FileTree.absolute(other.folder()))
                .filter(inner -> train.contains(place) && inner.startsWith(outer) && !inner.equals(outer))
                .toList();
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
