package grapevine.data;

import static grapevine.base.Records.require;

import grapevine.base.stored.Added;
import grapevine.base.stored.Transient;
import grapevine.data.formats.FileTree;
import grapevine.data.formats.LeafReader;
import grapevine.data.formats.LeftOutFiles;
import grapevine.data.formats.RawExamples;
import grapevine.data.images.ImageEncoding;
import grapevine.data.io.Memory;
import grapevine.data.privacy.RowWise;
import grapevine.data.tables.Labels;
import grapevine.data.tables.loading.ReaderRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A federated data set in the JSON of the LEAF benchmark, such as FEMNIST. Each of its users is a client.
 *
 * <pre>{@code
 *   Experiment.ring(8).data(new Leaf(Path.of("femnist/data")).users(8))
 * }</pre>
 *
 * <p>Features stay as they are. Without test files, a random fifth of each user's examples is for testing. Files that
 * have changed are read again.
 *
 * <p>Caldas et al., <a href="https://github.com/TalwalkarLab/leaf">LEAF: A Benchmark for Federated Settings</a>.
 *
 * <p>Users become clients in the order of {@code user_data}, and each is tested on the test examples of all chosen
 * users. Labels that are whole numbers below 1,000 are classes by default. 784 features are an image of 28 x 28 pixels.
 * A text of fixed length becomes ASCII codes, for a model with an embedding, and other letters are refused.
 * Files or folders called test, or else val, are for testing. Files may be compressed as {@code .gz}.
 *
 * @param path a JSON file, a folder of them, or a folder with such folders {@code train} and {@code test}
 * @param test another file or folder, for testing; null: none
 * @param users how many users are read, the first in the files; 0: all
 * @param images the folder of the images that the files name, as in CelebA; null: none
 * @param target what the labels mean
 * @param seed of the split, if there are no test files
 * @param imageSize the side of the square to which these images are resized; 0: 84, or the size of a pretrained model
 * @param rules set by Grapevine when it opens a stored run whose data it would now read otherwise
 */
public record Leaf(
        Path path,
        Path test,
        int users,
        Path images,
        Target target,
        long seed,
        @Added("0") int imageSize,
        @Transient ReaderRules rules)
        implements Source, RowWise {

    /**
     * Checks the values; the files are read by {@link #load}.
     *
     * @throws IllegalArgumentException without a path or target, or with a negative number of users
     */
    public Leaf {
        rules = ReaderRules.orUsual(rules);
        require(path != null, "Leaf(path) needs a file or folder, got null");
        require(users >= 0, "users(count) needs count >= 1, or 0 for all, got " + users);
        require(target != null, "target(target) needs a target, got null");
        require(
                imageSize >= 0 && imageSize <= ImageEncoding.LONGEST,
                "imageSize(pixels) needs 1 to " + ImageEncoding.LONGEST + " pixels, or 0 for the default, got "
                        + imageSize);
    }

    /** With all users. */
    public Leaf(Path path) {
        this(path, null, 0, null, Target.AUTO, 0, 0, null);
    }

    /** Tests on this file, or folder of files. */
    public Leaf test(Path test) {
        return new Leaf(path, test, users, images, target, seed, imageSize, rules);
    }

    /** Reads only the first users. */
    public Leaf users(int count) {
        return new Leaf(path, test, count, images, target, seed, imageSize, rules);
    }

    /** Reads the images that the files name from this folder, at 84 x 84 pixels or the size of a pretrained model. */
    public Leaf images(Path folder) {
        return new Leaf(path, test, users, folder, target, seed, imageSize, rules);
    }

    /** Resizes these images to a square of this side, for all models. */
    public Leaf imageSize(int pixels) {
        return new Leaf(path, test, users, images, target, seed, pixels, rules);
    }

    /** Says whether the labels are classes or numbers to predict. */
    public Leaf target(Target target) {
        return new Leaf(path, test, users, images, target, seed, imageSize, rules);
    }

    /** Draws another fifth for testing. */
    public Leaf seed(long seed) {
        return new Leaf(path, test, users, images, target, seed, imageSize, rules);
    }

    @Override
    public Partition partition() {
        return new ByClient();
    }

    @Override
    public Dataset load() {
        List<List<Path>> found = LeafReader.files(path, rules.lenient());
        List<List<Path>> files = test == null ? found : List.of(found.get(0), LeafReader.jsonFiles(test));
        return Memory.recall(
                List.of(
                        this,
                        files.stream().map(FileTree::state).toList(),
                        images == null ? "" : FileTree.state(images)),
                () -> read(files));
    }

    private Dataset read(List<List<Path>> files) {
        String name = FileTree.name(path);
        List<String> notes = new ArrayList<>();
        int most = users == 0 ? Integer.MAX_VALUE : users;
        LeafReader training = new LeafReader(name, images, imageSize, rules.lenient(), notes::add);
        training.read(files.get(0), user -> true, most);
        List<String> clients = training.users();
        require(
                clients.size() >= users,
                "users(count) needs at most the " + clients.size() + " users of " + name + ", got " + users);
        List<RawExamples> parts = new ArrayList<>(List.of(training.examples(clients)));
        if (files.size() == 2) {
            LeafReader testing = new LeafReader(name, images, imageSize, rules.lenient(), notes::add);
            if (users > 0) testing.read(files.get(1), Set.copyOf(clients)::contains, most);
            if (testing.users().isEmpty()) testing.read(files.get(1), user -> true, most); // LEAF can split by user
            parts.add(testing.examples(clients));
        }
        // A few writers of FEMNIST leave such gaps among its 62 classes that the labels look like measurements.
        boolean whole =
                Arrays.stream(parts.get(0).numbers()).allMatch(y -> y == Math.rint(y) && y < Labels.MAX_CLASSES);
        DatasetBuilder builder =
                new DatasetBuilder(this, name, target == Target.AUTO && whole ? Target.CLASSES : target, seed, rules);
        notes.forEach(builder::note);
        new LeftOutFiles(List.of(path), files.stream().flatMap(List::stream).toList())
                .note()
                .ifPresent(builder::note);
        return builder.build(parts).clients(clients);
    }
}
