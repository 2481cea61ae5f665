package grapevine.data;

import static grapevine.fixtures.Refusals.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import grapevine.fixtures.SmallDataFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeezerTest {
    private static final String EDGES = "deezer-ro/RO_edges.csv", GENRES = "deezer-ro/RO_genres.json";

    @Test
    void friendshipsAreMutualAndGenresKeepTheirNames(@TempDir Path folder) throws IOException {
        try (var files = new SmallDataFiles(folder)) {
            files.write(EDGES, "node_1,node_2\r\n0,7\r\n7,2\r\n");
            files.write(GENRES + ".gz", "{\"7\": [\"Pop\", \"Norte\\u00f1o\"], \"0\": []}");
            assertEquals(Map.of("0", List.of("7"), "7", List.of("0", "2"), "2", List.of("7")), new Deezer().friends());
            assertEquals(Map.of("7", List.of("Pop", "Norteño"), "0", List.of()), new Deezer().likes());
        }
    }

    @Test
    void otherFilesAreRefused(@TempDir Path folder) throws IOException {
        try (var files = new SmallDataFiles(folder)) {
            for (String edges : List.of("", "0,7\n7,2\n", "node_1,node_2\n0,7\n7,")) {
                files.write(EDGES, edges);
                assertTrue(refusal(new Deezer()::friends).contains("RO_edges.csv needs "), edges);
            }
            for (String genres : List.of("", "{\"7\": [\"Pop\"", "{\"7\": null}", "{\"7\": [null]}", "{\"7\": 3}")) {
                files.write(GENRES, genres);
                assertTrue(refusal(new Deezer()::likes).contains("needs a list of genres for each user"), genres);
            }
        }
    }

    @Test
    @Tag("long")
    void theRealFilesHaveThePublishedCounts() {
        assumeTrue(
                DataFolder.find(EDGES).isPresent() && DataFolder.find(GENRES).isPresent(),
                "real data are missing from the folder that GRAPEVINE_DATASETS names: Deezer");
        Map<String, List<String>> friends = new Deezer().friends(), likes = new Deezer().likes();
        assertEquals(41_773, friends.size());
        assertEquals(friends.keySet(), likes.keySet());
        assertEquals(2 * 125_826, friends.values().stream().mapToInt(List::size).sum());
        assertEquals(252_132, likes.values().stream().mapToInt(List::size).sum());
        assertEquals(
                84, likes.values().stream().flatMap(List::stream).distinct().count());
    }
}
