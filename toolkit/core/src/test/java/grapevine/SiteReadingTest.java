package grapevine;

import static grapevine.RecordedSite.SIZES;
import static grapevine.RecordedSite.planOf;
import static grapevine.RecordedSite.study;
import static grapevine.RecordedSite.table;
import static grapevine.RecordedSite.with;
import static grapevine.RecordedSite.write;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.Csv;
import grapevine.data.tables.loading.ReadRows;
import grapevine.data.tables.loading.ReaderRules;
import grapevine.lab.migration.OldReaders;
import grapevine.lab.peers.PeerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Under privacy, no row of a site's file decides in silence how the others are read. */
class SiteReadingTest {
    @TempDir
    Path folder;

    private static List<String> rows(String separator, IntFunction<String> cell) {
        return table(
                String.join(separator, "x", "age", "outcome"),
                60,
                k -> String.join(
                        separator, cell.apply(k), Integer.toString(20 + k * 7 % 31), k % 2 == 0 ? "ill" : "well"));
    }

    private Csv sample(IntFunction<String> cell) {
        return new Csv(write(folder, rows(",", cell)), "outcome").keep("x");
    }

    private PeerSetup plan(IntFunction<String> cell) {
        return planOf(study(sample(cell)), folder);
    }

    private void assertCovered(PeerSetup plan, List<String> rows) {
        assertEquals(
                List.of(),
                plan.atSite(0, SIZES, write(folder, rows), null, null, false, ReaderRules.USUAL)
                        .notCovered());
    }

    private void assertNotCovered(String what, PeerSetup plan, List<String> rows) {
        String told = plan.atSite(0, SIZES, write(folder, rows), null, null, false, ReaderRules.USUAL)
                .notCovered()
                .toString();
        assertTrue(told.contains("Epsilon does not cover " + what), told);
    }

    /** A checkpoint of 0.4.0 still goes on with such a file. */
    private static void assertRefused(String what, PeerSetup plan, Path file) {
        String message = assertThrows(
                        IllegalArgumentException.class,
                        () -> plan.atSite(0, SIZES, file, null, null, false, ReaderRules.USUAL))
                .getMessage();
        assertTrue(message.contains("one row can decide " + what + "; "), message);
        assertTrue(plan.atSite(0, SIZES, file, null, null, true, OldReaders.OF_FIRST_SITES)
                .notCovered()
                .get(0)
                .contains(what));
    }

    @Test
    void oneRowCannotChangeTheDecimalMark() {
        IntFunction<String> points = k -> "1." + (500 + k * 37 % 400);
        PeerSetup plan = plan(points);
        assertCovered(plan, rows(",", points));
        assertCovered(plan, rows(";", points));
        assertCovered(plan, rows(";", k -> points.apply(k).replace('.', ',')));
        assertCovered(plan, rows("\t", k -> k < 2 ? "1,5" : points.apply(k).replace('.', ',')));
        Path odd = write(folder, with(rows(";", points), 9, "1,5;30;ill"));
        assertRefused("the decimal mark of x", plan, odd);
        assertRefused("the decimal mark of x", plan, write(folder, with(rows(";", points), 9, "2;30,5;ill")));
        assertRefused("the decimal mark of x", planOf(study(sample(points).rescale("x", 2)), folder), odd);
        assertRefused(
                "the decimal mark of x", planOf(study(new Csv(write(folder, rows(",", points)), "x")), folder), odd);
        PeerSetup plain = planOf(Experiment.complete(2).data(sample(points)), folder);
        assertTrue(assertThrows(
                        IllegalArgumentException.class,
                        () -> plain.atSite(0, SIZES, odd, null, null, false, ReaderRules.USUAL))
                .getMessage()
                .contains("rescale(\"x\", 0.001) on the plan's table"));
    }

    @Test
    void oneRowCannotChangeTheOrderOfDayAndMonth() {
        PeerSetup dayFirst = plan(k -> (1 + k % 28) + "/03/2024"), iso = plan(k -> "2024-03-" + (10 + k % 19));
        List<String> open = rows(",", k -> (1 + k % 12) + "/03/2024"), one = with(open, 9, "03/13/2024,30,ill");
        assertCovered(dayFirst, open);
        assertRefused("the order of day and month in x", dayFirst, write(folder, one));
        assertNotCovered("the order of day and month in x", iso, one);
        for (PeerSetup plan : List.of(dayFirst, iso)) assertCovered(plan, with(one, 9, "03/14/2024,30,ill"));
    }

    @Test
    void oneRowCannotChangeTheEncodingOrTheMeaningOfQuotes() throws IOException {
        IntFunction<String> words = k -> k % 3 == 0 ? "süd" : "ost";
        PeerSetup plan = plan(words);
        assertCovered(plan, rows(",", words));
        Path latin = Files.write(folder.resolve("latin.csv"), rows(",", words), ISO_8859_1);
        assertEquals(
                List.of(),
                plan.atSite(0, SIZES, latin, null, null, false, ReaderRules.USUAL)
                        .notCovered());
        Path mixed = Files.writeString(
                write(folder, rows(",", words)), "süd,30,ill\n", ISO_8859_1, StandardOpenOption.APPEND);
        assertTrue(assertThrows(
                        IllegalArgumentException.class,
                        () -> plan.atSite(0, SIZES, mixed, null, null, false, ReaderRules.USUAL))
                .getMessage()
                .contains("line 62 needs text in UTF-8"));
        List<String> quoted = rows("\t", k -> '"' + words.apply(k) + '"');
        assertCovered(plan, quoted);
        assertRefused("the meaning of quotes", plan, write(folder, with(quoted, 9, "\"ost\t30\till")));
        Path joined = write(folder, with(with(rows(",", words), 20, "ost\",30,ill"), 9, "\"ost,30,ill"));
        assertTrue(assertThrows(
                        IllegalArgumentException.class,
                        () -> plan.atSite(0, SIZES, joined, null, null, false, ReaderRules.USUAL))
                .getMessage()
                .contains("quotes that join lines 10 to 22"));
        assertTrue(plan.atSite(0, SIZES, joined, null, null, true, OldReaders.OF_FIRST_SITES)
                .notCovered()
                .get(0)
                .contains("the meaning of quotes"));
    }

    private int examples(Csv sample, List<String> rows) {
        assertCovered(planOf(study(sample), folder), rows);
        return ReadRows.labelled(
                        sample.load().metadata().encoding(),
                        write(folder, rows),
                        List.of("ill", "well"),
                        true,
                        true,
                        false)
                .labels
                .length;
    }

    @Test
    @Tag("slow")
    void whetherARowIsAnExampleDoesNotDependOnItsPlace() {
        Csv plan = sample(k -> k % 3 == 2 ? "average" : "good");
        List<String> good = rows(",", k -> "good");
        assertEquals(60, examples(plan, with(with(good, 61, "Total,2100,60"), 1, "-,[years],-")));
        IntFunction<String> doses = k -> k == 30 ? "(low)" : k % 9 + ".5";
        Csv edited = sample(doses).replace("x", "(low)", "0").fillMissing(true);
        assertEquals(60, examples(edited, with(rows(",", doses), 1, "mg,years,class")));
        for (int place : List.of(61, 60, 2, 1)) {
            assertEquals(61, examples(plan, with(good, place, "average,30,ill")));
            assertEquals(61, examples(edited, with(rows(",", doses), place, "(low),,ill")));
            assertEquals(60, examples(plan, with(good, place, "-,[years],-")));
        }
    }

    @Test
    void aFileWithoutAHeaderMayHaveNoTitle() {
        List<String> rows = rows(",", k -> k % 9 + ".5").subList(1, 61);
        Csv sample = new Csv(write(folder, rows), "outcome").columns("x", "age", "outcome");
        PeerSetup plan = planOf(study(sample.fillMissing(true)), folder);
        assertCovered(plan, rows);
        assertRefused("the choice of rows that are skipped as titles", plan, write(folder, with(rows, 0, ",,ill")));
    }
}
