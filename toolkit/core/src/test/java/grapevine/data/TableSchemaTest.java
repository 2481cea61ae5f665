package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.SiteTablesTest.write;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.inference.TrainedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The units and words of the training rows hold for other sites, test files and new rows. */
class TableSchemaTest {
    @TempDir
    Path folder;

    /** From 50 to 99.5 kg, of which those from 75 kg on are heavy. */
    private Csv weights(String name, String units, double factor) throws IOException {
        return new Csv(
                write(
                        folder.resolve(name),
                        "weight,smoker,label" + units,
                        100,
                        i -> (50 + i * 0.5) * factor + "," + (i % 3 == 0 ? "yes," : "no,")
                                + (i < 50 ? "light" : "heavy")),
                "label");
    }

    private TrainedModel trained(Csv table) {
        try (Run run = Experiment.complete(2).data(table).model("softmax").run(60)) {
            return TrainedModel.load(run.model().save(folder.resolve("model.safetensors")));
        }
    }

    private Csv rows(String text) throws IOException {
        return new Csv(Files.writeString(folder.resolve("new.csv"), text));
    }

    private static String refused(TrainedModel model, Csv rows) {
        return assertThrows(IllegalArgumentException.class, () -> model.predict(rows.file()))
                .getMessage();
    }

    @Test
    void aSavedModelKnowsTheUnitBelowTheHeader() throws IOException {
        TrainedModel model = trained(weights("kg.csv", "\n[kg],,", 1));
        for (String unit : List.of("[lb],", "(lb),", "lb,")) {
            Csv pounds = rows("weight,smoker\n" + unit + "\n120,no\n");
            assertTrue(
                    refused(model, pounds)
                            .startsWith(
                                    "new.csv line 3 needs kg like the training rows in weight, got 120 lb; call predict(new Csv(file).rescale(\"weight\", factor))"));
            assertEquals(
                    List.of("light"),
                    model.predict(pounds.rescale("weight", 0.4536)).labels());
        }
        assertTrue(
                refused(model, rows("weight,smoker\n120 lb,no\n")).contains("needs the unit kg in weight, got 120 lb"));
        for (String same : List.of("[Kg],\n90", "90", "90 kg"))
            assertEquals(
                    List.of("heavy"),
                    model.predict(rows("weight,smoker\n" + same + ",no\n")).labels());
    }

    @Test
    void aUnitStaysWithATableInMemory() throws IOException {
        TrainedModel model = trained(weights("kg.csv", "\n[kg],,", 1));
        var pounds = rows("weight,smoker\n120.5 lb,no\n130 lb,yes\n").table().first(1);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> model.predict(pounds))
                .getMessage()
                .contains("needs kg like the training rows in weight, got 120.5 lb"));
        assertEquals(
                List.of("light"),
                model.predict(new TableSource(pounds).rescale("weight", 0.4536)).labels());
    }

    @Test
    void savedWeightsAreRefusedForOtherWordsOrUnitsUntilTheseAreCorrected() throws IOException {
        Csv kilograms = weights("kg.csv", "\n[kg],,", 1),
                grams = weights("g.csv", "", 1000),
                pounds = weights("lb.csv", "\n[lb],,", 2.2);
        trained(weights("bare.csv", "", 1));
        Function<Csv, Double> start = table -> {
            try (Run run = Experiment.complete(2)
                    .data(table)
                    .startFrom(folder.resolve("model.safetensors"))
                    .run(0)) {
                return run.value("loss");
            }
        };
        double loss = start.apply(kilograms);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> start.apply(grams))
                .getMessage()
                .contains("call rescale(\"weight\", 0.001) on the table"));
        assertTrue(
                assertThrows(IllegalArgumentException.class, () -> start.apply(kilograms.replace("smoker", "yes", "Y")))
                        .getMessage()
                        .contains("replace(\"smoker\", \"Y\", \"yes\")"));
        trained(kilograms);
        assertThrows(IllegalArgumentException.class, () -> start.apply(pounds));
        assertEquals(loss, start.apply(pounds.rescale("weight", 1 / 2.2)), 1e-4);
    }

    @Test
    void sitesAndTestFilesMustAgreeAboutIt() throws IOException {
        Csv east = weights("sites/east.csv", "\n[kg],,", 1), sites = new Csv(folder.resolve("sites"), "label");
        weights("sites/west.csv", "", 1);
        String same = sites.read().checksum();
        Csv west = weights("sites/west.csv", "\n[jin],,", 2);
        assertTrue(
                refusal(sites)
                        .startsWith(
                                "west.csv line 3 needs kg like the other files in weight, got 100.0 jin; call rescale(\"weight\", factor, \"west\")"));
        assertEquals(same, sites.rescale("weight", 0.5, "west").read().checksum());
        assertTrue(refusal(east.test(west.file())).startsWith("west.csv line 3 needs kg like the training rows"));
    }

    @Test
    void poundsAndCodesForGapsAreRecognisedWithoutAStatedUnit() throws IOException {
        Csv kilograms = weights("kg.csv", "", 1), pounds = weights("lb.csv", "", 2.20462);
        TrainedModel model = trained(kilograms);
        assertTrue(refused(model, pounds).contains("rescale(\"weight\", 0.453593)) if the unit differs"));
        assertTrue(
                refusal(kilograms.test(pounds.file())).contains("rescale(\"weight\", 0.453593) if the unit differs"));
        Csv gap = rows("weight,smoker\n60,no\n-999,no\n");
        assertTrue(refused(model, gap).startsWith("new.csv line 3 needs a number like those of the training rows"));
        assertEquals(
                2,
                model.predict(gap.missingIn("weight", "-999").fillMissing(true)).size());
        assertEquals(
                List.of("heavy", "light"),
                model.predict(rows("weight,smoker\n130,no\n35,no\n")).labels());
    }

    @Test
    void anotherWordForACategoryIsRefusedAndANewOneIsShown() throws IOException {
        TrainedModel model = trained(weights("kg.csv", "", 1));
        double[][] expected =
                model.predict(Map.of("weight", 70, "smoker", "yes")).probabilities();
        Csv coded = rows("weight,smoker\n70,1\n");
        assertTrue(refused(model, coded).contains("replace(\"smoker\", \"1\", \"yes\")"));
        assertArrayEquals(
                expected, model.predict(coded.replace("smoker", "1", "yes")).probabilities());
        assertTrue(model.predict(Map.of("weight", 70, "smoker", "former"))
                .toString()
                .endsWith("such as former; its features are 0 there"));
    }

    @Test
    void aCorrectionOfTheTrainingRowsIsMadeOnceIfTheirTableIsPredicted() throws IOException {
        Csv doubled = weights("kg.csv", "", 1).rescale("weight", 2);
        TrainedModel model = trained(doubled);
        assertArrayEquals(
                model.predict(doubled.file()).probabilities(),
                model.predict(doubled).probabilities());
    }
}
