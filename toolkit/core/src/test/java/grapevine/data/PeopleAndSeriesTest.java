package grapevine.data;

import static grapevine.data.CsvCasesTest.refusal;
import static grapevine.data.SiteTablesTest.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.lab.code.Text;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without an option, no person and no stretch of a series is both trained on and tested on. */
class PeopleAndSeriesTest {
    @TempDir
    Path folder;

    /** Ten rows for each of 30 people. The first feature is the person's number and a half, so that it can be read back. */
    private Csv people(String column, IntFunction<String> id, boolean shuffled) throws IOException {
        List<String> rows = new ArrayList<>(IntStream.range(0, 300)
                .mapToObj(i -> id.apply(i / 10) + "," + i / 10 + ".5," + i * 37 % 301 + ".25,"
                        + (i / 10 % 2 == 0 ? "ill" : "well"))
                .toList());
        if (shuffled) Collections.shuffle(rows, new Random(0));
        return new Csv(write(folder.resolve("people.csv"), column + ",x,y,label", 300, rows::get), "label");
    }

    private static List<Integer> owners(Dataset data, Samples samples) {
        var encoding = data.metadata().encoding();
        var scaling =
                encoding.columns().get(encoding.columnNames().indexOf("x")).scaling();
        int at = encoding.featureNames().indexOf("x");
        return IntStream.range(0, samples.size())
                .mapToObj(i -> (int) scaling.restore(samples.features()[i * samples.width() + at]))
                .toList();
    }

    private static void assertApart(Dataset data) {
        assertTrue(Collections.disjoint(owners(data, data.train()), owners(data, data.test())), "" + data.notes());
    }

    @Test
    void oneOwnersRowsStayOnOneSideUnderAnyUsualNameAndInAnyOrder() throws IOException {
        for (String name :
                List.of("patient_id", "Subject", "id", "userName", "MRN", "patient_nbr", "Patientennummer", "tree_id"))
            for (IntFunction<String> id : List.<IntFunction<String>>of(
                    k -> "P" + k,
                    k -> "" + (k + 101),
                    k -> k + ".0",
                    k -> Integer.toHexString(k * 0x1234567 + 0xabcdef)))
                for (boolean shuffled : List.of(false, true)) {
                    Dataset data = people(name, id, shuffled).read();
                    assertApart(data);
                    assertEquals(
                            List.of(240, 2),
                            List.of(data.train().size(), data.train().width()),
                            name);
                }
    }

    @Test
    void codesUnderAnUnknownNameAreGroupsAndPlainNumbersAreRefused() throws IOException {
        for (boolean shuffled : List.of(false, true))
            assertApart(people("vp", k -> "vp" + k, shuffled).read());
        Csv numbered = people("vp", k -> "" + (k + 101), false);
        assertTrue(refusal(numbered)
                .endsWith("call holdOutGroups(\"vp\") to test on new ones, or else holdOutRandom(true)"));
        assertApart(numbered.holdOutGroups("vp").read());
        assertEquals(3, numbered.holdOutRandom(true).read().train().width());
    }

    @Test
    void anIdThatMostRowsHaveIsTrainedOn() throws IOException {
        Path file = people("patient", k -> k < 24 ? "unknown" : "P" + k, true).file();
        for (int seed = 0; seed < 20; seed++)
            assertEquals(10, new Csv(file, "label", seed).read().test().size());
    }

    @Test
    void aFewCategoriesAreNoPeople() throws IOException {
        assertEquals(
                5,
                people("subject", k -> List.of("art", "maths", "music").get(k % 3), true)
                        .read()
                        .train()
                        .width());
        assertEquals(
                3, people("region_id", k -> "" + k % 5, true).read().train().width());
    }

    @Test
    void noiseThatIsConstantForEachPatientScoresLikeAGuess() throws IOException {
        Random random = new Random(0);
        double[][] patients = IntStream.range(0, 100)
                .mapToObj(p ->
                        DoubleStream.generate(random::nextGaussian).limit(120).toArray())
                .toArray(double[][]::new);
        String header = IntStream.range(0, 120)
                .mapToObj(k -> "f" + k + ",")
                .collect(Collectors.joining("", "patient,", "label"));
        Csv table = new Csv(
                write(folder.resolve("noise.csv"), header, 500, i -> DoubleStream.of(patients[i / 5])
                        .mapToObj(v -> v + 0.05 * random.nextGaussian() + ",")
                        .collect(Collectors.joining("", "P" + i / 5 + ",", "" + i / 5 % 2))),
                "label");
        Experiment two = Experiment.complete(2).model("softmax").validation(0.25);
        try (Run honest = two.data(table).run(150);
                Run flattered = two.data(table.holdOutRandom(true)).run(150)) {
            for (String score : List.of("accuracy", "validationAccuracy")) {
                assertEquals(0.5, honest.value(score), 0.25, score); // 20 patients, with a standard error of 0.11
                assertTrue(flattered.value(score) > 0.85, score);
            }
        }
    }

    @Test
    void validationExamplesAreWholePeopleAlsoAmongFewOfTheRows() throws IOException {
        Csv table = people("patient", k -> "P" + k, true);
        for (Source source : List.of(
                table,
                new Few(table, 100, 0),
                new FirstExamples(table, 95, 10),
                new HeldOut(new Few(table, 200, 1), 0.1, 0))) assertApart(new HeldOut(source, 0.25, 0).load());
    }

    @Test
    void validationExamplesAreWholePeopleOrTheLatestRowsIfTheTestRowsAreGiven() throws IOException {
        Csv people = people("patient_id", k -> "" + (k + 101), true),
                series = series("date", LocalDate.of(2024, 1, 1)::plusDays, i -> Math.sin(i / 9.0));
        assertApart(new HeldOut(people.test(people.file()), 0.25, 0).load());
        Dataset latest = new HeldOut(series.test(series.file()), 0.25, 0).load();
        assertEquals(IntStream.range(150, 200).boxed().toList(), owners(latest, latest.test()));
        assertEquals(
                OldReaders.lenient(people.test(people.file())).load().checksum(),
                people.test(people.file()).load().checksum());
        assertApart(
                new HeldOut(people("patient_id,split", k -> k + (k < 24 ? ",train" : ",test"), true), 0.25, 0).load());
    }

    @Test
    void theTimesOfLoggersAreFoundInTheirUsualForms() throws IOException {
        Map<String, IntFunction<Object>> forms = Map.of(
                "Date,Time",
                i -> "2024-03-0" + (1 + i / 50) + ",10:" + (10 + i % 50),
                "Time (s)",
                i -> i,
                "timestamp_ms",
                i -> 5000 + 20 * i,
                "sold",
                i -> "202403" + (10 + i / 10) + "T0" + i % 10 + "0000",
                "at",
                i -> "Sat Mar 30 0" + i / 50 + ":" + (10 + i % 50) + ":00 2024");
        for (var form : forms.entrySet()) {
            Dataset data = series(form.getKey(), form.getValue(), i -> Math.sin(i / 9.0))
                    .read();
            assertEquals(IntStream.range(160, 200).boxed().toList(), owners(data, data.test()), form.getKey());
        }
    }

    @Test
    void theUsualMarksOfTestRowsAreFollowedAndUnclearOnesRefused() throws IOException {
        for (String[] marks : new String[][] {
            {"Usage", "Training", "PublicTest"},
            {"split", "train", "test_ood"},
            {"train", "T", "F"},
            {"is_training_image", "1", "0"}
        })
            assertEquals(
                    50,
                    series(marks[0], i -> marks[i % 4 == 0 ? 2 : 1], i -> i % 3)
                            .read()
                            .test()
                            .size(),
                    marks[0]);
        Csv valid = series("is_valid", i -> i % 4 == 0, i -> i % 3);
        assertTrue(refusal(valid).contains("call splitBy(\"is_valid\") if it does, or else keep"));
        assertEquals(50, valid.splitBy("is_valid").read().test().size());
        assertEquals(40, series("train", i -> i % 2, i -> i % 3).read().test().size());
    }

    @Test
    void copiesOfATextByDifferentAuthorsStayOnOneSideToo() throws IOException {
        Path file = write(
                folder.resolve("posts.csv"),
                "user_id,text,label",
                200,
                i -> "u" + i / 4 + ",post " + (i % 8 == 4 ? i - 4 : i) + "," + i % 2);
        Texts texts = new Csv(file, "label").texts("text").texts();
        Function<List<Texts.Example>, Set<Integer>> pairs = some -> some.stream()
                .map(post -> Integer.parseInt(post.text().substring(5)) / 8)
                .collect(Collectors.toSet());
        assertTrue(Collections.disjoint(pairs.apply(texts.train()), pairs.apply(texts.test())));
    }

    private Csv series(String column, IntFunction<Object> time, IntFunction<Object> label) throws IOException {
        return new Csv(
                write(
                        folder.resolve("series.csv"),
                        column + ",x,label",
                        200,
                        i -> time.apply(i) + "," + i + ".5," + label.apply(i)),
                "label");
    }

    @Test
    void aSeriesIsTestedOnItsLatestRowsOnlyIfNeighboursAreAlike() throws IOException {
        IntFunction<Object> day = LocalDate.of(2024, 1, 1)::plusDays, wave = i -> Math.sin(i / 9.0);
        Dataset data = series("taken", day, wave).read();
        assertEquals(IntStream.range(160, 200).boxed().toList(), owners(data, data.test()));
        Dataset backwards = series("date", i -> day.apply(-i), wave).read();
        assertEquals(IntStream.range(0, 40).boxed().toList(), owners(backwards, backwards.test()));
        Random random = new Random(0);
        Csv independent = series("date", day, i -> random.nextGaussian());
        assertEquals(
                independent.holdOutRandom(true).read().checksum(),
                independent.read().checksum());
        Csv survival = series("time", i -> i * i * i / 50, wave);
        assertEquals(
                survival.holdOutRandom(true).read().checksum(), survival.read().checksum());
    }

    @Test
    void classesThatWereRecordedInTurnAreEachTestedOnTheirLatestRows() throws IOException {
        Dataset data = series("date", LocalDate.of(2024, 1, 1)::plusDays, i -> i < 100 ? "a" : "b")
                .read();
        assertEquals(IntStream.range(0, 200).filter(i -> i % 100 >= 80).boxed().toList(), owners(data, data.test()));
    }

    @Test
    void aPictureOfAnEarlierReleaseIsRepeatedWithItsOwnTestRows() {
        Path inputs = Path.of("src/test/resources/stored/0217b933/doubts/inputs");
        try (Run repeated = Run.from(inputs.resolve("patients.svg"));
                Run saved = Run.resume(inputs.resolveSibling("patients.run"))) {
            assertEquals(saved.value("loss"), repeated.value("loss"), 1e-6);
        }
    }

    @Test
    void randomTestRowsContradictAnyOtherChoice() {
        Csv random = new Csv("a.csv", "y").holdOutRandom(true);
        assertEquals(
                "a table needs holdOutRandom or holdOutGroups, got both; leave one out",
                assertThrows(IllegalArgumentException.class, () -> random.holdOutGroups("id"))
                        .getMessage());
        assertEquals(
                "new Csv(Path.of(\"a.csv\"), \"y\").asWritten(\"x\").dropRows(\"a\", \"b\").holdOutRandom(true)",
                Text.of(random.asWritten("x").dropRows("a", "b")));
    }
}
