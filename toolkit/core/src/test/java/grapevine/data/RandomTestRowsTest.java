package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.base.ArrayMath;
import grapevine.fixtures.NpzFiles;
import grapevine.lab.migration.OldReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Test and validation rows resemble their table, and only records that were entered twice stay together. */
class RandomTestRowsTest {
    private static final String COARSE = "site,age,smoker,sex,label", FINE = "site,dose,weight,label";

    @TempDir
    Path folder;

    private Csv table(String header, List<String> rows) throws IOException {
        Path file = Files.createTempFile(folder, "rows", ".csv");
        Files.write(file, Stream.concat(Stream.of(header), rows.stream()).toList());
        return new Csv(file, "label").clients("site");
    }

    /** People at sites of unequal sizes, with a number of up to 40 values and two answers, one of them rare. */
    private static List<String> people(Random random) {
        List<String> rows = new ArrayList<>();
        int sites = 1 + random.nextInt(20), ages = 2 + random.nextInt(39);
        double rare = 0.05 + 0.3 * random.nextDouble();
        for (int site = 0; site < sites; site++)
            for (int left = site == 0 ? 300 : 2 + (int) Math.pow(100, random.nextDouble()); left > 0; left--) {
                boolean smoker = random.nextDouble() < rare, ill = random.nextDouble() < (smoker ? 0.6 : 0.05);
                int age = (random.nextInt(ages) + random.nextInt(ages)) / 2;
                rows.add("s" + site + "," + age + "," + (smoker ? "yes" : "no") + ","
                        + (random.nextBoolean() ? "f" : "m") + "," + (ill ? "ill" : "well"));
            }
        return rows;
    }

    private static List<String> measurements(int count, Random random) {
        return IntStream.range(0, count)
                .mapToObj(k -> "s" + k % 4 + "," + random.nextGaussian() + "," + random.nextGaussian() + ","
                        + (random.nextBoolean() ? "ill" : "well"))
                .collect(Collectors.toList());
    }

    private static List<String> features(Samples samples) {
        int width = samples.width();
        return IntStream.range(0, samples.size())
                .mapToObj(i -> Arrays.toString(Arrays.copyOfRange(samples.features(), i * width, (i + 1) * width)))
                .toList();
    }

    private static <T> Map<T, Long> counts(Stream<T> values) {
        return values.collect(Collectors.groupingBy(value -> value, Collectors.counting()));
    }

    /**
     * How many standard errors the test rows are from the table, in their share of class 0 and in that of rows with common
     * features. In a plain random sample within each site, both have mean 0 and about variance 1.
     */
    private static double[] errors(Samples train, Samples test) {
        List<String> rows =
                Stream.concat(features(test).stream(), features(train).stream()).toList();
        Map<String, Long> counts = counts(rows.stream());
        double usual = rows.stream().mapToLong(counts::get).average().orElseThrow();
        int[] labels = IntStream.concat(Arrays.stream(test.labels()), Arrays.stream(train.labels()))
                .toArray();
        return Stream.<IntPredicate>of(i -> labels[i] == 0, i -> counts.get(rows.get(i)) > usual)
                .mapToDouble(has -> {
                    double n = test.size(), all = rows.size();
                    double p = IntStream.range(0, rows.size()).filter(has).count() / all;
                    double found = IntStream.range(0, test.size()).filter(has).count() / n;
                    return (found - p) / Math.sqrt(p * (1 - p) / n * (all - n) / (all - 1));
                })
                .toArray();
    }

    /** The bounds are 3.5 standard errors of the mean, and of the mean square, of so many standard normal numbers. */
    private static void assertLikePlainSamples(List<double[]> errors) {
        for (int k : new int[] {0, 1}) {
            double[] z = errors.stream().mapToDouble(both -> both[k]).toArray();
            double mean = Arrays.stream(z).average().orElseThrow(),
                    square = Arrays.stream(z).map(one -> one * one).average().orElseThrow();
            assertEquals(0, mean, 3.5 / Math.sqrt(z.length), "bias of share " + k);
            assertEquals(1, square, 3.5 * Math.sqrt(2.0 / z.length), "variance of share " + k);
        }
    }

    private static void assertFifths(Dataset data) {
        int[] train = ArrayMath.counts(data.train().subjects()),
                test = Arrays.copyOf(ArrayMath.counts(data.test().subjects()), train.length);
        assertArrayEquals(
                IntStream.range(0, train.length)
                        .map(site -> (train[site] + test[site]) / 5)
                        .toArray(),
                test);
    }

    private static void assertApart(Dataset data) {
        assertTrue(Collections.disjoint(Set.copyOf(features(data.train())), features(data.test())));
    }

    @Test
    @Tag("slow")
    void coarseTablesWithUnequalSitesAreTestedLikeAPlainRandomFifth() throws IOException {
        List<double[]> tested = new ArrayList<>(), validated = new ArrayList<>();
        for (int seed = 0; seed < 40; seed++) {
            Csv table = table(COARSE, people(new Random(seed)));
            Dataset data = table.load(), held = new HeldOut(table, 0.2, seed).load();
            assertFifths(data);
            assertFalse(data.notes().toString().contains("copies"), "" + data.notes());
            tested.add(errors(data.train(), data.test()));
            validated.add(errors(held.train(), held.test()));
        }
        assertLikePlainSamples(tested);
        assertLikePlainSamples(validated);
    }

    /** Some people had no costs at all, and are well. All others have their own measurements. */
    @Test
    @Tag("slow")
    void oneVeryCommonRowAmongMeasurementsIsTestedLikeAPlainRandomFifth() throws IOException {
        List<double[]> tested = new ArrayList<>();
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            List<String> rows = measurements(300, random);
            for (int k = 20 + random.nextInt(400); k > 0; k--) rows.add("s" + k % 4 + ",0,0,well");
            Collections.shuffle(rows, random);
            Dataset data = table(FINE, rows).load();
            assertFifths(data);
            tested.add(errors(data.train(), data.test()));
        }
        assertLikePlainSamples(tested);
    }

    @Test
    void recordsOfWhichManyWereRepeatedOftenStayOnOneSide() throws IOException {
        List<String> rows = measurements(200, new Random(0)), rare = List.copyOf(rows.subList(0, 12));
        for (int k = 0; k < 20; k++) rows.addAll(rare);
        Dataset data = table(FINE, rows).load();
        assertApart(data);
        assertTrue(
                data.metadata().notes().toString().contains("rows that occur up to 21 times are taken for copies"),
                "" + data.metadata().notes());
    }

    @Test
    void aNoteSaysThatOneVeryCommonRowIsTakenForDifferentCases() throws IOException {
        List<String> rows = measurements(200, new Random(0));
        rows.addAll(Collections.nCopies(50, "s0,0,0,well"));
        List<String> notes = table(FINE, rows).load().metadata().notes();
        assertTrue(
                notes.size() == 1 && notes.get(0).startsWith("a row that occurs 50 times is taken for different cases"),
                "" + notes);
    }

    /** Three answers as one-hot columns, then ten questions that most people skip. */
    @Test
    @Tag("slow")
    void arraysWhoseColumnsDependOnEachOtherAreTestedLikeAPlainRandomFifth() {
        List<double[]> errors = new ArrayList<>();
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            double[] x = new double[500 * 22], y = new double[500];
            for (int i = 0; i < 500; i++) {
                for (int answer = 0; answer < 3; answer++)
                    x[22 * i + 4 * answer + random.nextInt(1 + random.nextInt(4))] = 1;
                y[i] = random.nextDouble() < 0.3 ? 1 : 0;
                for (int c = 12; c < 22; c++) x[22 * i + c] = y[i] * (1 + random.nextInt(3));
            }
            Dataset data = new NpzFiles(folder)
                    .write(500, List.of(22), k -> x[k], List.of(), k -> y[k])
                    .load();
            assertEquals(100, data.test().size());
            errors.add(errors(data.train(), data.test()));
        }
        assertLikePlainSamples(errors);
    }

    @Test
    void peopleWhoAgreeByChanceAreOnBothSidesAsOftenAsInAPlainSplit() throws IOException {
        Dataset data = table(COARSE, people(new Random(3))).load();
        Set<String> trained = Set.copyOf(features(data.train()));
        Map<String, Long> counts =
                counts(Stream.concat(features(data.train()).stream(), features(data.test()).stream()));
        // A test row has no equal training row if all others of its kind are tested too.
        double expected = counts.values().stream()
                .mapToDouble(count -> count * Math.pow(0.2, count))
                .sum();
        long unseen = features(data.test()).stream()
                .filter(row -> !trained.contains(row))
                .count();
        assertEquals(expected, (double) unseen, 3 * Math.sqrt(expected) + 1);
    }

    @Test
    @Tag("slow")
    void measurementsThatWereEnteredAgainStayOnOneSideAndAreTestedAsOftenAsOthers() throws IOException {
        int copiesTested = 0, tables = 20;
        for (int seed = 0; seed < tables; seed++) {
            List<String> rows = measurements(300, new Random(seed));
            for (int k = 0; k < 60; k++) {
                String row = rows.get(k);
                rows.add(row);
                rows.add(k % 2 == 0 ? "s" + (k + 1) % 4 + row.substring(2) : row.replace("ill", "well"));
            }
            Csv table = table(FINE, rows);
            Dataset data = table.load();
            assertApart(data);
            assertApart(new HeldOut(table, 0.2, 0).load());
            assertEquals(84, data.test().size(), 4);
            copiesTested +=
                    Collections.frequency(counts(features(data.test()).stream()).values(), 3L);
        }
        assertEquals(0.2, copiesTested / (60.0 * tables), 3 * Math.sqrt(0.2 * 0.8 / (60 * tables)));
    }

    @Test
    void aMeasuredTargetIdentifiesARecordWithCoarseFeatures() throws IOException {
        Random random = new Random(0);
        List<String> rows = people(random).stream()
                .map(row -> row.replaceAll("\\w+$", "" + random.nextGaussian()))
                .collect(Collectors.toList());
        rows.addAll(List.copyOf(rows.subList(0, 100)));
        Dataset data = table(COARSE, rows).load();
        assertTrue(Collections.disjoint(
                Arrays.stream(data.train().firstTargets()).boxed().toList(),
                Arrays.stream(data.test().firstTargets()).boxed().toList()));
    }

    private static void assertTestedInPairs(Samples test) {
        List<String> features = features(test);
        assertTrue(counts(IntStream.range(0, test.size())
                        .mapToObj(i -> List.of(features.get(i), test.labels()[i], test.subjects()[i])))
                .values()
                .stream()
                .allMatch(count -> count % 2 == 0));
    }

    @Test
    void aCoarseTableThatWasJoinedWithItselfKeepsEachPersonOnOneSide() throws IOException {
        List<String> rows = people(new Random(1));
        rows.addAll(List.copyOf(rows));
        Csv table = table(COARSE, rows);
        Dataset data = table.load();
        assertTestedInPairs(data.test());
        assertTestedInPairs(new HeldOut(table, 0.2, 0).load().test());
        for (double error : errors(data.train(), data.test())) assertEquals(0, error, 3 * Math.sqrt(2));
    }

    /** Only the 100 people of the town "b" are entered twice, so that no count gives them away. */
    @Test
    void anIdThatIsLeftOutTellsWhichCoarseRowsAreOnePerson() throws IOException {
        Random random = new Random(0);
        List<String> rows = new ArrayList<>();
        for (int id = 0; id < 300; id++)
            rows.addAll(Collections.nCopies(
                    id < 100 ? 2 : 1,
                    "s,p" + id + "," + (id < 100 ? "b," : "a,") + random.nextInt(10) + "," + random.nextInt(2)));
        Collections.shuffle(rows, random);
        Dataset data = table("site,patient,town,age,label", rows)
                .leaveOut("patient")
                .holdOutRandom(true)
                .load();
        Samples test = data.test();
        int town = data.metadata().encoding().featureNames().indexOf("town=b");
        assertTestedInPairs(test.at(IntStream.range(0, test.size())
                .filter(i -> test.features()[i * test.width() + town] == 1)
                .toArray()));
        assertFifths(data);
    }

    @Test
    void copiedMeasurementsStayTogetherThoughTheirIdsDiffer() throws IOException {
        List<String> rows = measurements(100, new Random(0));
        rows.addAll(List.copyOf(rows.subList(0, 50)));
        for (int k = 0; k < rows.size(); k++) rows.set(k, "r" + k + "," + rows.get(k));
        assertApart(table("id," + FINE, rows).leaveOut("id").load());
    }

    @Test
    void rowsThatAllDifferAreSplitAsInEarlierReleases() throws IOException {
        Random random = new Random(0);
        for (Source source : List.of(
                table(FINE, measurements(103, random)),
                new HeldOut(new NpzFiles(folder).write(57, List.of(2), k -> k % 101, List.of(), k -> k % 2), 0.3, 1)))
            assertEquals(
                    OldReaders.equalRowsTogether(source).load().checksum(),
                    source.load().checksum());
    }

    /** Four in five examples are equal, and were never held out, since they did not fit. */
    @Test
    void validationRowsHaveTheirShareOfACommonRow() {
        float[] x = new float[2000];
        int[] y = new int[1000];
        for (int i = 0; i < 200; i++) {
            x[2 * i] = i % 7;
            x[2 * i + 1] = i % 3;
            y[i] = 1;
        }
        Dataset data = new Dataset("common", List.of(2), List.of("a", "b"), new Samples(x, y), new Samples(x, y));
        long trained = Experiment.complete(2).data(data).validation(0.2).partition().stream()
                .flatMapToInt(Arrays::stream)
                .filter(i -> y[i] == 0)
                .count();
        assertEquals(640, (double) trained, 15); // three standard errors
    }
}
