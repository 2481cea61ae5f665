package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.base.Records;
import grapevine.data.images.ImageEncoding;
import grapevine.data.tables.loading.ReaderRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeafTest {
    @TempDir
    Path folder;

    private Leaf file(String name, String users) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return new Leaf(
                Files.writeString(file, ("{'hierarchies': [], 'user_data': {" + users + "}}").replace('\'', '"')));
    }

    @Test
    void usersOfAllFilesAreClientsAndTestExamplesFindThemByName() throws IOException {
        file("train/0.json", "'b': {'x': [[1], [2]], 'y': [0, 1.0]}, 'none': {'x': [], 'y': []}");
        file("train/1.json", "'a': {'y': [1], 'x': [[3]]}");
        file("test/0.json", "'a': {'x': [[4]], 'y': [0]}, 'b': {'x': [[5]], 'y': [1]}");
        Dataset data = new Leaf(folder).load();
        assertEquals(List.of("b", "a"), data.clients());
        assertArrayEquals(new int[] {1, 0}, data.test().subjects());
        assertArrayEquals(
                new int[][] {{1, 1}, {0, 1}},
                Experiment.complete(2).data(new Leaf(folder)).labels());
        assertArrayEquals(
                new float[] {5}, new Leaf(folder).users(1).load().test().features());
        Path strangers = file("other.json", "'c': {'x': [[6]], 'y': [0]}").path();
        assertArrayEquals(
                new float[] {6},
                new Leaf(folder).users(1).test(strangers).load().test().features());
    }

    @Test
    void filesThatAreNamedForTestingAreNotTrainedOn() throws IOException {
        file("all_train_9.json", "'a': {'x': [1, 2, 3, 4, 5], 'y': [0, 1, 0, 1, 0]}");
        file("all_test_9.json", "'b': {'x': [6], 'y': [1]}");
        file("all_val_9.json", "'c': {'x': [7], 'y': [1]}");
        Dataset data = new Leaf(folder).load();
        assertEquals(List.of("a"), data.clients());
        assertArrayEquals(new float[] {6}, data.test().features());
        assertEquals(List.of("left out all_val_9.json"), data.notes());
        ReaderRules stored = Records.with(ReaderRules.USUAL, "lenient", true);
        assertEquals(
                List.of("b", "a", "c"),
                Records.with(new Leaf(folder), "rules", stored).load().clients());
    }

    @Test
    void randomUsersKeepTheirExamplesThroughTheSplit() throws IOException {
        Random random = new Random(0);
        for (int trial = 0; trial < 20; trial++) {
            int[] sizes = random.ints(2 + random.nextInt(5), 5, 30).toArray();
            List<String> users = new ArrayList<>();
            for (int size : sizes)
                users.add("'u" + users.size() + "': {'x': "
                        + IntStream.range(0, size)
                                .mapToObj(k -> List.of(users.size(), k))
                                .toList() + ", 'y': "
                        + IntStream.range(0, size).boxed().toList() + "}");
            Dataset data =
                    file(trial + ".json", String.join(",", users)).seed(trial).load();
            assertEquals(
                    Arrays.stream(sizes).map(size -> size / 5).sum(),
                    data.test().size());
            assertEquals(
                    Arrays.stream(sizes).sum(),
                    data.train().size() + data.test().size());
            for (Samples part : List.of(data.train(), data.test()))
                for (int i = 0; i < part.size(); i++)
                    assertArrayEquals(
                            new float[] {part.subjects()[i], part.labels()[i]},
                            part.at(i).features());
        }
    }

    @Test
    void theFormsOfFemnistShakespeareAndCelebAAreRead() throws IOException {
        Leaf femnist = file(
                "f.json", "'u': {'x': " + Collections.nCopies(2, Collections.nCopies(784, 1.0)) + ", 'y': [3, 61]}");
        assertEquals(List.of(1, 28, 28), femnist.test(femnist.path()).load().shape());
        Leaf play = file("s.json", "'u': {'x': ['To', 'o '], 'y': [' ', 'b']}");
        assertArrayEquals(
                new float[] {'T', 'o', 'o', ' '},
                play.test(play.path()).load().train().features());
        Leaf faces = file("c.json", "'u': {'x': ['turned-1.jpg', 'mode-L.jpg'], 'y': [0, 1]}");
        assertTrue(refusal(faces::load).endsWith("call images(folder)"));
        Path images = Path.of("src/test/resources/formats/images");
        assertArrayEquals(
                new ImageEncoding(3, 84, 84).encode(images.resolve("mode-L.jpg")),
                faces.images(images).test(faces.path()).load().train().at(1).features());
    }

    @Test
    void badFilesAreRefusedWithThePlace() {
        Map.of(
                        "'u': {'x': [[1], [2]], 'y': [0]}",
                        "needs a y for every x, got 1 for 2 of user u",
                        "'u': {'x': [[1], [2, 3]], 'y': [0, 1]}",
                        "empty one at $.user_data.u.x[1]",
                        "'u': {'x': [[NaN]], 'y': [0]}",
                        "something else at $.user_data.u.x[0][0]",
                        "'u': {'x': [['1', 'a tweet']], 'y': [0]}",
                        "got a list of texts",
                        "'u': {'x': [1], 'y': [0]}, 'u': {}",
                        "needs each user once",
                        "'u': {'x': ['да'], 'y': [0]}",
                        "needs the letters of ASCII in x, got да",
                        "'u': {",
                        "the end of the file",
                        "",
                        "needs users with examples")
                .forEach((users, part) -> {
                    String message = refusal(() -> file("bad.json", users).load());
                    assertTrue(message.contains(part), message);
                });
    }
}
