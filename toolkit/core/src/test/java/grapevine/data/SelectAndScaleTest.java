package grapevine.data;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Run;
import grapevine.inference.TrainedModel;
import grapevine.privacy.DpSgd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tech.tablesaw.api.Table;

/** Choosing the columns of a table, and scaling each site by its own training rows. */
class SelectAndScaleTest {
    /** The doses for training have the mean 2 and the deviation 1 at east, and 30 and 10 at west. */
    private static final String SITES =
            """
            site,remark,dose,sex,fold,label
            east,,1,f,train,no
            east,see 2,3,m,train,yes
            west,7,20,f,train,no
            west,,40,m,train,yes
            east,?,4,f,test,yes
            west,,25,m,test,no
            """;

    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private Csv sites(String text) throws IOException {
        return new Csv(Files.writeString(Files.createTempDirectory(folder, "in").resolve("sites.csv"), text), "label")
                .clients("site")
                .splitBy("fold");
    }

    private Csv scaled(String text) throws IOException {
        return sites(text).select("dose").scaleBySite(true);
    }

    @Test
    void selectingColumnsIsLeavingOutTheOthers() throws IOException {
        Csv table = sites(SITES);
        String expected = table.leaveOut("remark").load().checksum();
        assertEquals(expected, table.select("sex", "dose").load().checksum());
        assertEquals(
                expected,
                table.select("label", "site", "Dose").select("sex").load().checksum());
        assertEquals(
                expected,
                new TableSource(Table.read().csv(table.file().toFile()), "label")
                        .clients("site")
                        .splitBy("fold")
                        .select("dose", "sex")
                        .load()
                        .checksum());
        assertEquals(List.of(), table.select("dose").load().notes());
    }

    @Test
    void filesOfSitesNeedOnlyTheSelectedColumns() throws IOException {
        write("sites/east.csv", "dose,ward,label\n1,a,no\n2,b,yes\n4,,no\n");
        write("sites/west.csv", "label,doctor,dose\nno,x,5\nyes,y,7\nyes,z,9\n");
        Dataset data = new Csv(folder.resolve("sites"), "label").select("dose").load();
        assertEquals(List.of("dose"), data.metadata().encoding().columnNames());
    }

    @Test
    void aWrongSelectionIsRefusedAndManyProblemsNameTheCall() throws IOException {
        Csv table = sites(SITES);
        refused("select(columns) needs names of columns, got none", () -> table.select(new String[0]));
        refused("select(columns) needs columns that are not left out, got dose", () -> table.select("dose")
                .leaveOut("dose"));
        assertTrue(assertThrows(IllegalArgumentException.class, table.select("dosis")::load)
                .getMessage()
                .contains("needs the column dosis"));
        Csv gaps = new Csv(
                write(
                        "gaps.csv",
                        "a,b,c,d,e,f,g,h,i,j,label\n"
                                + ("1.5,".repeat(10) + "no\n" + "NA,".repeat(10) + "yes\n").repeat(3)),
                "label");
        assertTrue(assertThrows(IllegalArgumentException.class, gaps::load)
                .getMessage()
                .endsWith("\nif you need only some columns, name them with select(columns)"));
    }

    @Test
    void eachSiteIsScaledByItsOwnTrainingRows() throws IOException {
        Dataset data = scaled(SITES).load();
        assertArrayEquals(new float[] {-1, 1, -1, 1}, data.train().features());
        assertArrayEquals(new float[] {2, -0.5f}, data.test().features());
        assertArrayEquals(
                new float[] {2, 1, 0, -0.5f, 0, 1},
                scaled(SITES).select("sex").load().test().features());
    }

    /** All doses for training, with the gap filled by their mean of 6, have the deviation 2. */
    @Test
    void aGapIsTheMeanOfItsSiteAndEqualValuesTakeTheDeviationOfAll() throws IOException {
        Dataset data = scaled(
                        """
                        site,dose,fold,label
                        east,3,train,no
                        east,9,train,yes
                        east,,train,yes
                        west,7,train,no
                        north,5,train,no
                        west,11,test,yes
                        north,,test,no
                        """)
                .fillMissing(true)
                .load();
        float far = (float) (3 / Math.sqrt(6));
        assertArrayEquals(new float[] {-far, far, 0, 0, 0}, data.train().features(), 1e-6f);
        assertArrayEquals(new float[] {2, 0}, data.test().features(), 1e-6f);
    }

    @Test
    void aTestFileIsScaledByTheSiteInItsColumnOrInItsName() throws IOException {
        write("pairs/east_train.csv", "dose,label\n1,no\n3,yes\n");
        write("pairs/west_train.csv", "dose,label\n20,no\n40,yes\n");
        write("pairs/east_test.csv", "dose,label\n4,yes\n");
        write("pairs/west_test.csv", "dose,label\n25,no\n");
        Csv pairs = new Csv(folder.resolve("pairs"), "label").scaleBySite(true);
        assertArrayEquals(new float[] {2, -0.5f}, pairs.load().test().features());
        Csv one = new Csv(
                        write("one.csv", "site,dose,label\neast,1,no\neast,3,yes\nwest,20,no\nwest,40,yes\n"), "label")
                .clients("site")
                .scaleBySite(true);
        assertArrayEquals(
                new float[] {-0.5f, 2},
                one.test(write("test.csv", "site,dose,label\nWest,25,no\neast,4,yes\n"))
                        .load()
                        .test()
                        .features());
        refused(
                "new.csv needs a site of the training rows in each row, since each has its own scaling: east, west, got"
                        + " south in line 2; for other sites, train without scaleBySite(true)",
                one.test(write("new.csv", "site,dose,label\nsouth,25,no\n"))::load);
    }

    @Test
    void rowsWithoutASiteThatHasTrainingRowsAreRefused() throws IOException {
        refused(
                "scaleBySite(true) needs a table that names its sites, got plain.csv; call clients(column)",
                new Csv(write("plain.csv", SITES), "label").select("dose").scaleBySite(true)::load);
        assertTrue(assertThrows(IllegalArgumentException.class, scaled(SITES + "south,,3,f,test,no\n")::load)
                .getMessage()
                .contains("got test rows of south;"));
    }

    @Test
    @Tag("slow")
    void aSavedModelScalesNewRowsByTheirSite() throws IOException {
        Experiment pair = Experiment.complete(2).data(scaled(SITES)).model("softmax");
        Path file = folder.resolve("model.safetensors"), saved = folder.resolve("pair.run");
        try (Run run = pair.run(20)) {
            run.model().save(file);
            run.save(saved);
        }
        try (Run run = Run.resume(saved)) {
            assertEquals(pair.toString(), run.experiment().toString());
        }
        TrainedModel model = TrainedModel.load(file);
        assertEquals(List.of("dose", "site"), model.columns());
        double[][] east = model.predict(Map.of("site", "east", "dose", 3)).probabilities();
        assertNotEquals(
                east[0][1], model.predict(Map.of("site", "west", "dose", 3)).probabilities()[0][1]);
        assertArrayEquals(
                east, model.predict(Map.of("site", "west", "dose", 40)).probabilities());
        assertArrayEquals(east, model.predict(write("west.csv", "dose\n40\n")).probabilities());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> model.predict(Map.of("dose", 3)))
                .getMessage()
                .contains("got no column site and no file of such a name"));
        Experiment pooled = pair.data(sites(SITES).select("dose")).startFrom(file);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> pooled.run(0))
                .getMessage()
                .endsWith("call scaleBySite(true) on the table"));
        try (Run noisy = pair.trainWith(new DpSgd(1, 1)).batch(1).run(1)) {
            assertTrue(Double.isFinite(noisy.value("epsilon")));
        }
    }
}
