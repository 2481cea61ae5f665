package grapevine.data.formats;

import static grapevine.base.Records.require;

import com.google.gson.stream.JsonReader;
import grapevine.base.Quoted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Reads some or all users of LEAF's JSON files, either those for training or those for testing. */
public final class LeafReader {
    /** The side of the images in LEAF's own models for CelebA. */
    public static final int IMAGE_SIZE = 84;

    private static final String EXPECTED = "LEAF's JSON, {\"user_data\": {user: {\"x\": [...], \"y\": [...]}}}";

    private final String name;
    private final Consumer<String> notes;
    private final LeafFeatures features;
    private final Map<String, Integer> users = new LinkedHashMap<>();
    private final List<Double> numbers = new ArrayList<>();
    private final List<String> words = new ArrayList<>();

    /** A reader for the data set of this name, with the folder of its images or null, and their size or 0. */
    public LeafReader(String name, Path images, int imageSize, boolean lenient, Consumer<String> notes) {
        this.name = name;
        this.notes = notes;
        features = new LeafFeatures(name, images, imageSize == 0 ? IMAGE_SIZE : imageSize, lenient, notes);
    }

    /**
     * The files for training and, if there are any, those for testing.
     *
     * @param lenient whether only a folder called test marks these, as a stored run may need
     */
    public static List<List<Path>> files(Path path, boolean lenient) {
        Optional<Path> train = FileTree.subfolder(path, "train");
        List<String> names = lenient ? List.of("test") : FolderLayout.TEST_NAMES;
        Optional<Path> test = train.flatMap(any -> FileTree.subfolder(path, names.toArray(String[]::new)));
        List<Path> all = jsonFiles(train.orElse(path));
        if (test.isPresent()) return List.of(all, jsonFiles(test.get()));
        List<Path> tests = marked(all, "test(ing)?"), validation = marked(all, "val(id(ation)?)?");
        List<Path> rest = all.stream()
                .filter(file -> !tests.contains(file) && !validation.contains(file))
                .toList();
        if (lenient || rest.isEmpty() || rest.size() == all.size()) return List.of(all);
        return List.of(rest, tests.isEmpty() ? validation : tests);
    }

    private static List<Path> marked(List<Path> files, String word) {
        return files.stream()
                .filter(file -> FileTree.name(file).matches("(?i)(.*[ _.-])?" + word + "[ _.-].*"))
                .toList();
    }

    /** A file itself, or the JSON files of a folder. */
    public static List<Path> jsonFiles(Path path) {
        if (!Files.isDirectory(path)) return List.of(path);
        List<Path> files = FileTree.children(path).stream()
                .filter(file -> FileTree.name(file).matches("(?i).*\\.json(\\.gz)?"))
                .toList();
        require(
                !files.isEmpty(),
                "Leaf(path) needs .json files, or folders train and test with them, got none in " + path);
        return files;
    }

    /** Reads the first users that are wanted, at most so many. */
    public void read(List<Path> files, Predicate<String> wanted, int most) {
        for (Path file : files)
            if (users.size() < most)
                JsonFile.read(
                        file, EXPECTED, json -> readFile(file, json, user -> users.size() < most && wanted.test(user)));
    }

    private void readFile(Path file, JsonReader json, Predicate<String> wanted) throws IOException {
        boolean found = false;
        json.beginObject();
        while (json.hasNext()) {
            if (!json.nextName().equals("user_data")) {
                json.skipValue();
                continue;
            }
            found = true;
            json.beginObject();
            while (json.hasNext()) {
                String user = json.nextName();
                if (wanted.test(user)) readUser(file, user, json);
                else json.skipValue();
            }
            json.endObject();
        }
        json.endObject();
        require(found, file.getFileName() + " needs " + EXPECTED + ", got no user_data");
    }

    private void readUser(Path file, String user, JsonReader json) throws IOException {
        require(
                !users.containsKey(user),
                name + " needs each user once, got " + Quoted.of(user) + " again in " + file.getFileName()
                        + "; for a file of test examples use new Leaf(train).test(file)");
        int before = features.size();
        json.beginObject();
        while (json.hasNext())
            switch (json.nextName()) {
                case "x" -> forEach(json, features::add);
                case "y" -> forEach(json, this::readLabel);
                default -> json.skipValue();
            }
        json.endObject();
        int examples = features.size() - before, labels = numbers.size() + words.size() - before;
        require(
                examples == labels,
                file.getFileName() + " needs a y for every x, got " + labels + " for " + examples + " of user "
                        + Quoted.of(user));
        if (examples > 0) users.put(user, examples);
        else notes.accept("users without examples in " + file.getFileName() + " are left out");
    }

    private static void forEach(JsonReader json, JsonFile.Content element) throws IOException {
        json.beginArray();
        while (json.hasNext()) element.read(json);
        json.endArray();
    }

    private void readLabel(JsonReader json) throws IOException {
        switch (json.peek()) {
            case STRING -> words.add(json.nextString());
            case BOOLEAN -> words.add(Boolean.toString(json.nextBoolean()));
            default -> numbers.add(json.nextDouble());
        }
    }

    /** The users that were read, in the order of the files. */
    public List<String> users() {
        return List.copyOf(users.keySet());
    }

    /** What was read; each example knows its client if all users are among these clients. Call it once. */
    public RawExamples examples(List<String> clients) {
        require(!users.isEmpty(), name + " needs users with examples, got none");
        require(numbers.isEmpty() || words.isEmpty(), name + " needs numbers or strings as y, got both");
        Map<String, Integer> positions = new HashMap<>();
        for (String client : clients) positions.put(client, positions.size());
        IntStream.Builder owners = IntStream.builder();
        if (positions.keySet().containsAll(users.keySet()))
            users.forEach((user, count) ->
                    Collections.nCopies(count, positions.get(user)).forEach(owners::add));
        return features.drain(
                numbers.stream().mapToDouble(Double::doubleValue).toArray(),
                words,
                owners.build().toArray());
    }
}
