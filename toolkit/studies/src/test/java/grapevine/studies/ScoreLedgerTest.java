package grapevine.studies;

import static grapevine.studies.ReliableRagTest.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.Xquad.Question;
import grapevine.studies.internal.rag.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScoreLedgerTest {
    private static final PollutedSources FACTS = PollutedSources.madeUp(6, 1);
    private static final List<Question> FIRST = FACTS.questions().subList(0, 3),
            LAST = FACTS.questions().subList(3, 6);

    @TempDir
    Path folder;

    private DecentralizedRag rag;
    private ScoreLedger ledger;
    private Path file;

    @BeforeEach
    void save() {
        rag = DecentralizedRag.of(FACTS.documents(0)).sample(4).keyFile(folder.resolve("key.pem"));
        file = folder.resolve("scores.jsonl");
        ledger = learned(rag.start(0), FIRST).save(file);
    }

    private static ScoreLedger learned(RagService service, List<Question> questions) {
        service.learn(questions);
        assertEquals(service.scores(), service.ledger().scores());
        return service.ledger();
    }

    private Path edited(Consumer<List<String>> change) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        change.accept(lines);
        return Files.write(folder.resolve("edited"), lines);
    }

    private void detected(String part, Consumer<List<String>> change) throws IOException {
        Path edited = edited(change);
        refused(part, () -> ScoreLedger.open(edited, ledger.publicKey()));
    }

    @Test
    void aSavedLedgerOpensAlsoWithTheLineEndsOfWindows() throws IOException {
        RagService service = rag.start(0);
        service.learn("Is \"room\"\n101 \u2028 in Malmö 😀?", "no");
        Files.delete(file);
        service.ledger().save(file);
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
        assertEquals(
                service.ledger().entries(),
                ScoreLedger.open(file, ledger.publicKey(), service.ledger().head())
                        .entries());
    }

    @Test
    void aChangedRemovedMovedOrRepeatedEntryIsNamed() throws IOException {
        detected(
                "entry 2 needs the signature",
                lines -> lines.set(2, lines.get(2).replace("\"reliability\":", "\"reliability\":1")));
        detected("entry 1 needs the hash of the entry before", lines -> lines.remove(1));
        detected("entry 0 needs the hash of the entry before", lines -> lines.remove(0));
        detected("entry 2 needs the hash of the entry before", lines -> Collections.swap(lines, 2, 3));
        detected("entry 4 needs the hash of the entry before", lines -> lines.add(lines.get(3)));
        detected(
                "entry 3 needs a hash, an entry and a signature",
                lines -> lines.set(3, lines.get(3).substring(0, 99)));
        detected("needs the entries of a ledger, got none", List::clear);
    }

    @Test
    void savingLosesNoEntryOfTheFile() throws IOException {
        String before = Files.readString(file), needs = "save(file) needs a new file or a beginning of this ledger";
        refused(needs, () -> rag.start(0).ledger().save(file));
        refused(needs, () -> learned(rag.start(0), LAST).save(file));
        refused(needs, () -> ledger.save(folder.resolve("key.pem")));
        ledger.save(file);
        assertEquals(before, Files.readString(file));
    }

    @Test
    void aChainOfAnotherKeyIsRefused() throws IOException {
        Files.delete(file);
        ScoreLedger forged = learned(rag.keyFile(folder.resolve("other.pem")).start(0), FIRST)
                .save(file);
        assertEquals(ledger.entries(), forged.entries());
        refused("entry 0 needs the signature of this public key", () -> ScoreLedger.open(file, ledger.publicKey()));
        refused("entry 0 needs the signature of this public key", () -> rag.resume(file, 0));
    }

    @Test
    void anEndThatWasCutOffOrSignedAnewShowsOnlyWithTheHead() throws IOException {
        Path cut = edited(lines -> lines.remove(3));
        assertEquals(3, ScoreLedger.open(cut, ledger.publicKey()).entries().size());
        refused("cut off or written anew", () -> ScoreLedger.open(cut, ledger.publicKey(), ledger.head()));
        learned(rag.resume(cut, 0), LAST).save(cut);
        refused("cut off or written anew", () -> ScoreLedger.open(cut, ledger.publicKey(), ledger.head()));
    }

    @Test
    void anyChangedBitIsRefused() throws IOException {
        Random random = new Random(0);
        byte[] intact = Files.readAllBytes(edited(lines -> lines.subList(2, 4).clear()));
        for (int trial = 0; trial < 16; trial++) {
            byte[] bytes = intact.clone();
            int at = random.nextInt(bytes.length - 2); // before the last line end
            bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(8)));
            Files.write(file, bytes);
            assertThrows(
                    IllegalArgumentException.class, () -> ScoreLedger.open(file, ledger.publicKey()), "byte " + at);
        }
    }

    @Test
    void aResumedServiceWritesTheLedgerOfAnUninterruptedOne() {
        ScoreLedger resumed = learned(rag.keyFile(folder.resolve("key.pem")).resume(file, 0), LAST)
                .save(file);
        assertEquals(learned(rag.start(0), FACTS.questions()).head(), resumed.head());
        assertEquals(
                7,
                ScoreLedger.open(file, ledger.publicKey(), ledger.head())
                        .entries()
                        .size());
        RagService joined = DecentralizedRag.of(Map.of("new", List.of("Words.")))
                .keyFile(folder.resolve("key.pem"))
                .resume(file, 0);
        assertEquals(7, joined.ledger().histories().size());
    }

    /** Test 2 of RFC 8032, whose message is the letter r. */
    @Test
    void signaturesAreThoseOfTheStandard() {
        assertTrue(SigningKey.verifies(
                "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c",
                "r",
                "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
                        + "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"));
    }

    @Test
    void otherKeysAreRefused() {
        refused("needs a private Ed25519 key", () -> rag.keyFile(file));
        refused("needs a public key of 64 hexadecimal digits", () -> ScoreLedger.open(file, "abc"));
        refused("entry 0 needs the signature", () -> ScoreLedger.open(file, "f".repeat(64)));
        refused("call keyFile(file)", () -> DecentralizedRag.of(FACTS.documents(0))
                .resume(file, 0));
    }

    @Test
    void servicesThatStartTogetherShareTheKeyInTheirNewFile() {
        for (int k = 0; k < 10; k++) {
            Path key = folder.resolve(k + ".pem");
            CompletableFuture<String> other =
                    CompletableFuture.supplyAsync(() -> SigningKey.of(key).publicKey());
            assertEquals(SigningKey.of(key).publicKey(), other.join());
        }
    }
}
