package grapevine.studies;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ledger and a key that a release wrote; toolkit/core/src/test/resources/stored has the script. */
class StoredLedgerTest {
    private static Path stored(String release, String name) {
        return Path.of("src/test/resources/stored", release, name);
    }

    private record Noted(
            String publicKey,
            Map<String, String> sourceKeys,
            String head,
            List<String> questions,
            List<List<Double>> scores) {}

    private static Noted noted(String release) throws IOException {
        return new Gson().fromJson(Files.readString(stored(release, "noted.json")), Noted.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"07a7cf10", "7711a0ec", "0.5.0", "0.6.0", "0.7.0", "0.9.0"})
    void aLedgerIsVerifiedAndKeepsItsEntries(String release) throws IOException {
        Noted noted = noted(release);
        ScoreLedger ledger = ScoreLedger.open(stored(release, "ledger.jsonl"), noted.publicKey(), noted.head());
        assertEquals(
                noted.questions(),
                ledger.entries().stream().map(ScoreLedger.Entry::question).toList());
        assertEquals(
                noted.scores(),
                ledger.scores().values().stream()
                        .map(score -> List.of(score.reliability(), score.usefulness()))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"07a7cf10", "7711a0ec", "0.5.0", "0.6.0", "0.7.0", "0.9.0"})
    void aServiceGoesOnWithTheLedgerAndItsKey(String release, @TempDir Path folder) throws IOException {
        Path file = Files.copy(stored(release, "ledger.jsonl"), folder.resolve("ledger.jsonl"));
        Path sourceKeys = stored(release, "test-key.pem.sources");
        if (Files.exists(sourceKeys)) PathUtils.copyDirectory(sourceKeys, folder.resolve("key.pem.sources"));
        RagService service = DecentralizedRag.of(
                        Map.of("atlas", List.of("Its river is the Aa."), "rumours", List.of("It has no river.")))
                .sample(2)
                .keyFile(Files.copy(stored(release, "test-key.pem"), folder.resolve("key.pem")))
                .resume(file, 0);
        service.learn("What is its river?", "Aa");
        service.ledger().save(file);
        assertEquals(
                4,
                ScoreLedger.open(
                                file, noted(release).publicKey(), noted(release).head())
                        .entries()
                        .size());
    }

    @Test
    void theCopiesOfTheSourcesHaveTheirKeysAndBatches() throws IOException {
        Noted noted = noted("0.9.0");
        ScoreLedger ledger = ScoreLedger.open(stored("0.9.0", "copies"), noted.publicKey(), noted.head());
        assertEquals(Set.of("atlas", "rumours"), ledger.sourceKeys().keySet());
        assertEquals(noted.sourceKeys(), ledger.sourceKeys());
        assertEquals(3, ledger.entries().size());
        assertEquals(2, ledger.cost().batches());
    }
}
