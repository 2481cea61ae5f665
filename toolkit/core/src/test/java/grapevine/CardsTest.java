package grapevine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.Cards;
import grapevine.core.Engines;
import grapevine.data.Csv;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Samples;
import grapevine.data.Source;
import grapevine.graph.Topology;
import grapevine.inference.TrainedModel;
import grapevine.inference.models.ExampleTable;
import grapevine.inference.models.ModelCard;
import grapevine.lab.setup.Choice;
import grapevine.lab.setup.FromData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What values show of themselves. */
class CardsTest {

    private static final Experiment SMALL = Experiment.ring(4).data(new Digits(200, 50, 0));

    private static CardPart card(Object value) {
        return Cards.of(value).orElseThrow();
    }

    static void assertHas(Object text, String... lines) {
        for (String line : lines)
            assertTrue(text.toString().replaceAll(" +", " ").contains(line), line + " is not in\n" + text);
    }

    @Test
    void anExperimentShowsItsSplitAndSeparatesChosenSettingsFromDefaults() {
        Experiment e = SMALL.dirichlet(0.1).batch(8).seed(3);
        String text = card(e).text();
        assertTrue(text.startsWith(e + "\n"));
        for (int i = 0; i < 4; i++)
            assertHas(text, i + " " + Arrays.toString(e.labels()[i]).replaceAll("[\\[\\],]", ""));
        assertHas(text.substring(0, text.indexOf("Defaults")), "batch 8", "seed 3", "Dirichlet(alpha=0.1)");
        assertHas(text.substring(text.indexOf("Defaults")), "model mlp(64)", "learningRate=0.1", "localSteps 1");
        for (Choice choice : Choice.withDefaults(e.setup())) assertHas(text, choice.axis());
    }

    record Counted(AtomicInteger loads) implements Source {
        @Override
        public Dataset load() {
            loads.incrementAndGet();
            return new Digits(200, 50, 0).load();
        }
    }

    @Test
    void aCardNeverLoadsASource() {
        Counted source = new Counted(new AtomicInteger());
        Experiment
                unloaded =
                        new Experiment(Insides.of(SMALL).choose(FromData::data).to(source)),
                loaded = SMALL.data(source).shards(2);
        int loads = source.loads().get();
        assertHas(card(unloaded).text(), "not in memory");
        assertHas(card(loaded).text(), "200 training examples");
        assertHas(card(Sweep.of(loaded)).text(), "mlp(64)");
        assertEquals(loads, source.loads().get());
    }

    @Test
    void manyClientsMakeASmallCard() {
        Experiment many = Experiment.ring(100_000).consensusOnly();
        assertTrue(card(many).html().length() < 10_000);
        assertHas(card(many.mixing()).text(), "99999 0.3333 0 0 0 0 … 0 0 0 0.3333 0.3333");
        assertHas(card(SMALL.topology(Topology.ring(300))).text(), "300 clients", "needs");
    }

    @Test
    void weightsShowTheGapOfTheRing() {
        assertHas(card(Experiment.ring(8).mixing()).text(), "rows and columns sum to 1", "gap is 0.1953");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Java", "PyTorch"})
    void anArrayShowsItsCornersAndStaysUsable(String engine) {
        try (NDManager manager = Engines.manager(engine)) {
            NDArray A = manager.create(IntStream.range(0, 400).asDoubleStream().toArray(), new Shape(8, 50));
            assertHas(card(A).text(), "(8, 50)", "7 350 351 352 353 354 … 395 396 397 398 399");
            assertHas(card(A.reshape(5, 20, 2, 2)).text(), "[4, 19, :, :]", "1 398 399");
            NDArray row = A.get(1);
            assertHas(card(new NDList(row, A.sum())).text(), "54 … 95", "79,800");
            assertEquals(99, row.toDoubleArray()[49]);
            assertEquals(Optional.empty(), Cards.of(manager.zeros(new Shape(0, 3))));
        }
    }

    @Test
    void decimalPointsStandBelowEachOther() {
        assertEquals(
                List.of("0   0.784", "1   0.7605", "2  12", "3  -1.5E-7"),
                card(new double[][] {{0.784}, {0.7605}, {12}, {-1.5e-7}})
                        .text()
                        .lines()
                        .skip(2)
                        .toList());
        assertEquals(Optional.empty(), Cards.of(new double[][] {{1}, {1, 2}}));
    }

    @Test
    void aModelShowsItsLayersAndThePredictionsThatItMakes(@TempDir Path folder) {
        TrainedModel model = SMALL.run(5).model();
        Dataset data = new Digits(200, 50, 0).load();
        Samples shown = ExampleTable.of(data, data.test(), ModelCard.EXAMPLES).examples();
        assertHas(
                card(model).text(),
                "Linear 64 × 784, 64 50,240",
                "ReLU",
                "predicted " + String.join(" ", model.predict(shown).labels()));
        assertHas(
                card(TrainedModel.load(model.save(folder.resolve("m.safetensors"))))
                        .text(),
                "50,240",
                "no examples");
    }

    @Test
    void theExamplesOfATableHaveTheirOwnUnitsAndTheirWordsStayText(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("t.csv"),
                IntStream.range(0, 30)
                        .mapToObj(k -> "61,<b>," + Math.sin(k) + ",<u>\n0,east," + Math.cos(k) + ",no\n")
                        .collect(Collectors.joining("", "<i>age,ward,dose,y\n", "")));
        Experiment e = Experiment.ring(3).data(new Csv(file, "y"));
        Run run = e.run(1);
        for (Object value : List.of(e, run.model(), run.inspect(0))) {
            assertFalse(card(value).html().matches("(?s).*<[ibu]>.*"));
            assertHas(card(value).html(), "&lt;u&gt;");
        }
        assertTrue(card(e).text().lines().anyMatch(line -> line.matches("<i>age( +(61|0)){5}")), card(e).text());
    }

    @Test
    void aSweepCountsItsRuns() {
        Sweep sweep = Sweep.of(SMALL)
                .vary("alpha", Experiment::dirichlet, 0.1, 1.0)
                .rates(0.01, 0.1, 1)
                .seeds(4, 5);
        assertHas(card(sweep).text(), "vary alpha 2 0.1 · 1", "2 combinations × 2 seeds = 4 runs", "adds 6 runs");
    }

    @Test
    void textsAreShownInsteadOfTheirFeatures(@TempDir Path folder) throws IOException {
        String rows = IntStream.range(0, 20)
                .mapToObj(k -> "the cat number " + k + "," + (k % 2 == 0 ? "a" : "b"))
                .collect(Collectors.joining("\n"));
        Experiment e = Experiment.ring(3)
                .data(new Csv(Files.writeString(folder.resolve("t.csv"), "words,y\n" + rows), "y").texts("words"));
        assertHas(card(e).text(), "text the cat number");
        assertHas(card(e.run(0).model()).text(), "text the cat number");
    }
}
