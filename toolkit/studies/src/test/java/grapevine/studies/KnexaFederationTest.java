package grapevine.studies;

import static grapevine.studies.SapoSwarmTest.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.Measurement;
import grapevine.core.arrays.NotFinite;
import grapevine.data.Csv;
import grapevine.data.Samples;
import grapevine.data.Showers;
import grapevine.data.Sine;
import grapevine.inference.TrainedModel;
import grapevine.studies.KnexaFederation.Exchange;
import grapevine.studies.KnexaFl.Pairing;
import grapevine.tasks.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnexaFederationTest {
    private static final KnexaFederation SHOWERS =
            new KnexaFederation(new Showers(100, 20, 0)).localSteps(1).distillationSteps(1);

    @TempDir
    Path folder;

    /** Each fruit has a large value in its own column. A farm is written as its fruits; "?" has random labels. */
    private KnexaFederation farms(String... farms) throws IOException {
        SplittableRandom random = new SplittableRandom(0);
        StringBuilder rows = new StringBuilder("a,b,c,d,farm,fruit\n");
        for (int i = 0; i < farms.length; i++)
            for (int k = 0; k < 100; k++) {
                String fruits = farms[i].equals("?") ? "abcd" : farms[i];
                char fruit = fruits.charAt(k % fruits.length());
                for (char column = 'a'; column <= 'd'; column++)
                    rows.append((column == fruit ? 3 : 0) + random.nextDouble()).append(',');
                rows.append(
                        "farm " + i + "," + (farms[i].equals("?") ? fruits.charAt(random.nextInt(4)) : fruit) + "\n");
            }
        Path file = Files.writeString(folder.resolve("fruit.csv"), rows);
        return new KnexaFederation(new Csv(file, "fruit").clients("farm"))
                .learningRate(0.05)
                .localSteps(3)
                .distillationSteps(6);
    }

    @Test
    void aClientLearnsAClassThatItNeverSawFromAnotherKindOfModel() throws IOException {
        var federation = farms("ab", "abcd")
                .clients(1, "softmax")
                .clients(1, () -> Models.mlp(4, 8))
                .pairing(Pairing.MOST_DIFFERENT);
        Map<String, Double> fruit = Map.of("a", 0.5, "b", 0.5, "c", 3.5, "d", 0.5);
        Path file = federation.fit(6, 0).model(0).save(folder.resolve("farm.safetensors"));
        assertEquals(List.of("c"), TrainedModel.load(file).predict(fruit).labels());
        var alone = federation.pairs(0).fit(6, 0);
        assertNotEquals(List.of("c"), alone.model(0).predict(fruit).labels());
        assertEquals(List.of("c"), alone.model(1).predict(fruit).labels());
        assertEquals(0, alone.history().last().bytes());
    }

    /** Random pairs would choose that teacher in a third of the rounds. */
    @Test
    @Tag("slow")
    void theMatchmakerLearnsToAvoidATeacherWithRandomLabels() throws IOException {
        List<Exchange> late = farms("abcd", "abcd", "?")
                .clients(3, "softmax")
                .localSteps(20)
                .fit(16, 0)
                .exchanges()
                .subList(6, 16);
        assertTrue(late.stream().filter(exchange -> exchange.teacher() == 2).count() <= 1, late::toString);
    }

    @Test
    void profilesLogitsAndGainsAreCountedAndTheTableSaysWhoTaughtWhom() {
        Samples open = new Showers(7, 1, 1).load().train();
        var federation = SHOWERS.clients(3, "softmax").transferSet(open);
        var trained = federation.fit(1, 0);
        Measurement last = trained.history().last();
        assertEquals(3 + 4, last.messages());
        assertEquals(4 * (3 * (2 + 2) + 7 * 2 + 3), last.bytes(), "3 profiles, 7 examples of 2 classes, and 3 numbers");
        Exchange only = trained.exchanges().get(0);
        assertEquals(1, trained.table().intColumn("from " + only.teacher()).getInt(only.student()));
        assertEquals(List.of(only), federation.fit(1, 0).exchanges());
        assertNotEquals(List.of(only), federation.fit(1, 1).exchanges());
    }

    @Test
    void whatMakesNoSenseIsRefused() throws IOException {
        var two = SHOWERS.clients(2, "softmax");
        refused("KnexaFederation(data) needs data, got null", () -> new KnexaFederation(null));
        refused("model(name) needs one of softmax", () -> SHOWERS.clients(1, "forest"));
        refused("clients(count, model) needs a count from 1 to 198, got 199", () -> two.clients(199, "softmax"));
        refused("clients(count, model) needs either a name or a block, got null", () -> two.clients(1, (String) null));
        refused("transferShare(share) needs 0 < share < 1, got 1.0", () -> two.transferShare(1));
        refused("alpha(alpha) needs 0 < alpha <= 1, got NaN", () -> two.alpha(Double.NaN));
        refused(
                "transferSet(examples) needs finite features, got NaN",
                () -> two.transferSet(new Samples(new float[] {Float.NaN}, new int[1])));
        refused(
                "transferSet(examples) needs the 10 features",
                () -> two.transferSet(new Samples(new float[3], new int[1])).fit(1, 0));
        refused("fit(rounds, seed) needs at least 2 clients, got 0", () -> SHOWERS.fit(1, 0));
        refused(
                "fit(rounds, seed) needs at least 3 examples for each client, got 2",
                () -> SHOWERS.clients(50, "softmax").fit(1, 0));
        refused(
                "KnexaFederation(data) needs data with classes, got the targets",
                () -> new KnexaFederation(new Sine()).clients(2, "linear").fit(1, 0));
        var named = farms("ab", "bc", "cd").clients(2, "softmax");
        refused("fit(rounds, seed) needs a model for each of the 3 clients", () -> named.fit(1, 0));
        assertThrows(NotFinite.class, () -> two.learningRate(1e300).fit(1, 0));
    }
}
