package grapevine.studies;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ledger and a key that a release wrote; toolkit/core/src/test/resources/stored has the script. */
class StoredLedgerTest {
    private static final Path FOLDER = Path.of("src/test/resources/stored/07a7cf10"),
            LEDGER = FOLDER.resolve("ledger.jsonl");

    private record Noted(String publicKey, String head, List<String> questions, List<List<Double>> scores) {}

    private static Noted noted() throws IOException {
        return new Gson().fromJson(Files.readString(FOLDER.resolve("noted.json")), Noted.class);
    }

    @Test
    void aLedgerIsVerifiedAndKeepsItsEntries() throws IOException {
        Noted noted = noted();
        ScoreLedger ledger = ScoreLedger.open(LEDGER, noted.publicKey(), noted.head());
        assertEquals(
                noted.questions(),
                ledger.entries().stream().map(ScoreLedger.Entry::question).toList());
        assertEquals(
                noted.scores(),
                ledger.scores().values().stream()
                        .map(score -> List.of(score.reliability(), score.usefulness()))
                        .toList());
    }

    @Test
    void aServiceGoesOnWithTheLedgerAndItsKey(@TempDir Path folder) throws IOException {
        Path file = Files.copy(LEDGER, folder.resolve("ledger.jsonl"));
        RagService service = DecentralizedRag.of(
                        Map.of("atlas", List.of("Its river is the Aa."), "rumours", List.of("It has no river.")))
                .sample(2)
                .keyFile(Files.copy(FOLDER.resolve("test-key.pem"), folder.resolve("key.pem")))
                .resume(file, 0);
        service.learn("What is its river?", "Aa");
        service.ledger().save(file);
        assertEquals(
                4,
                ScoreLedger.open(file, noted().publicKey(), noted().head())
                        .entries()
                        .size());
    }
}
