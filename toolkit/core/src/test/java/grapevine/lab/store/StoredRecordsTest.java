package grapevine.lab.store;

import static grapevine.fixtures.StoredFiles.FORMAT_4;
import static grapevine.fixtures.StoredFiles.file;
import static grapevine.fixtures.StoredFiles.later;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.base.Records;
import grapevine.base.stored.Added;
import grapevine.base.stored.StoredComponents;
import grapevine.fixtures.ForgedRuns;
import grapevine.fixtures.Refusals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records that files hold change only in ways that keep those files readable. */
class StoredRecordsTest {
    private record Grown(
            int size, @Added("2") long seed, @Added("[]") List<String> names, @Added Optional<Path> test) {}

    @Test
    void anAddedComponentIsStoredOnlyWhereItDiffersFromItsDefault() {
        Grown usual = new Grown(1, 2, List.of(), Optional.empty());
        Grown other = new Grown(1, 3, List.of("x"), Optional.of(Path.of("x").toAbsolutePath()));
        assertEquals(Map.of("size", 1), StoredComponents.withoutDefaults(Grown.class, Records.components(usual)));
        assertArrayEquals(new Object[] {usual, other}, Parcel.unpack(Parcel.pack(usual, other)));
    }

    @Test
    void aComponentOfALaterVersionIsRefusedByName(@TempDir Path folder) throws IOException {
        Path saved = Files.copy(file(FORMAT_4, "shards.run"), folder.resolve("later.run"));
        Path later = ForgedRuns.replaced(saved, "\"perClient\":2", "\"perClient\":2,\"shuffled\":true");
        Refusals.assertOnlyOpens(
                "needs an experiment that this version knows, got Shards.shuffled as its partition", later);
    }
}
