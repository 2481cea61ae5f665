package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.json.JsonNode;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.PrintedChart;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ReliabilityTest {
    private static final double NONE = Double.NaN;

    /** Four bins, the first without examples; the second doubts too much, the last too little. */
    private static final Chart CHART = Reliability.of(
            "softmax", new int[] {0, 25, 1, 1200}, new double[] {NONE, 0.4, 0.6, 0.95}, new double[] {NONE, 0.5, 0, 0.9
            });

    private static JsonNode json() throws Exception {
        return ChartJson.parse(CHART.json());
    }

    @Test
    void everyBinWithExamplesIsADisc() throws Exception {
        JsonNode discs = json().at("/data/2");
        assertEquals("[0.4,0.6,0.95]", discs.path("x").toString());
        assertEquals("[0.5,0.0,0.9]", discs.path("y").toString());
        assertEquals("[25,1,1200]", discs.path("customdata").toString());
        assertEquals("markers", discs.path("mode").asText());
        assertTrue(discs.path("hovertemplate").asText().startsWith("%{customdata} examples"));
        assertEquals("skip", json().at("/data/0/hoverinfo").asText());
    }

    @Test
    void discsGrowWithTheirExamples() throws Exception {
        // a quarter of the examples is half as wide a disc, and 12 sqrt(25 / 1200) = 1.7 would be too small to be seen
        assertEquals("[5,5,12]", json().at("/data/2/marker/size").toString());
        Chart chart = Reliability.of("", new int[] {300, 1200}, new double[] {0.4, 0.9}, new double[] {0.4, 1});
        assertEquals("[6,12]", chart.figure().at("/data/2/marker/size").toString());
    }

    @Test
    void inPrintTheCountsCoverNoDiscNoLineAndNoOtherCount() {
        Chart chart = Reliability.of(
                "", new int[] {422, 657, 859, 651, 1215}, new double[] {0.55, 0.65, 0.75, 0.85, 0.96}, new double[] {
                    0.52, 0.64, 0.81, 0.84, 0.95
                });
        for (Size size : List.of(Size.inches(3.3, 3.3), Size.ONE_COLUMN)) {
            PrintedChart printed = PrintedChart.of(chart.size(size));
            List<Rectangle2D> counts = Stream.of("422", "657", "859", "651", "1,215")
                    .map(printed::box)
                    .toList();
            for (Rectangle2D count : counts) {
                assertEquals(1, counts.stream().filter(count::intersects).count());
                for (String color : List.of("#0072B2", "#56B4E9"))
                    for (double x = count.getMinX(); x < count.getMaxX(); x++)
                        for (double y = count.getMinY(); y < count.getMaxY(); y++)
                            assertNotEquals(
                                    Color.decode(color).getRGB(),
                                    printed.image().getRGB((int) (2 * x), (int) (2 * y)));
            }
        }
    }

    @Test
    void linesLeadFromTheDiagonalToTheDiscs() throws Exception {
        JsonNode gaps = json().at("/data/1"), diagonal = json().at("/data/0");
        assertEquals(
                "[0.4,0.4,null,0.6,0.6,null,0.95,0.95,null]", gaps.path("x").toString());
        assertEquals("[0.4,0.5,null,0.6,0.0,null,0.95,0.9,null]", gaps.path("y").toString());
        assertEquals("[0.0,1.0]", diagonal.path("x").toString());
        assertEquals(diagonal.path("x"), diagonal.path("y"));
        assertEquals("dash", diagonal.at("/line/dash").asText());
    }

    @Test
    void theAxesAreNamedAndThePictureIsDrawn() throws Exception {
        assertEquals(
                "confidence (mean of the bin)", json().at("/layout/xaxis/title").asText());
        assertEquals(
                "accuracy (share of the bin)", json().at("/layout/yaxis/title").asText());
        assertEquals("Chart: reliability of softmax", CHART.toString());
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(CHART.png()));
        assertEquals(2 * CHART.width(), image.getWidth());
        boolean blue = false; // the large disc is in the upper right quarter
        for (int x = image.getWidth() / 2; x < image.getWidth(); x++)
            for (int y = 0; y < image.getHeight() / 2; y++) blue |= image.getRGB(x, y) == 0xFF0072B2;
        assertTrue(blue);
    }

    @Test
    void binsThatDoNotFitAreRefused() {
        refused(
                "a reliability diagram needs as many confidences and accuracies as counts, 2, got 1 and 2",
                () -> Reliability.of("", new int[2], new double[1], new double[2]));
        refused(
                "a reliability diagram needs at least 1 example, got none",
                () -> Reliability.of("", new int[2], new double[2], new double[2]));
    }

    private static void refused(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
