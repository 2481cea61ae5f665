package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.charts.json.JsonNode;
import grapevine.fixtures.ChartJson;
import grapevine.fixtures.SampleHistories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.apache.pdfbox.util.Matrix;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long texts in a chart that is one column wide. */
class OneColumnTest {
    private static final String LONG = "variance of the network average / posterior variance";
    private static final Chart CHART =
            Curves.of(SampleHistories.two(), "accuracy", "rounds").title(LONG).y(y -> y.title(LONG));

    @Test
    void allLettersAreOnThePage(@TempDir Path folder) throws IOException {
        Chart untitled = CHART.title("");
        for (Chart chart : List.of(CHART, Chart.row(untitled, untitled.y(y -> y.title("V"))))) {
            Path file = chart.size(Size.ONE_COLUMN).save(folder.resolve("a.pdf"));
            StringBuilder outside = new StringBuilder(), inside = new StringBuilder();
            try (PDDocument pdf = Loader.loadPDF(file.toFile())) {
                PDRectangle page = pdf.getPage(0).getMediaBox();
                new PDFTextStripper() {
                    @Override
                    protected void processTextPosition(TextPosition letter) {
                        Matrix place = letter.getTextMatrix();
                        boolean on = page.contains(place.getTranslateX(), place.getTranslateY());
                        (on ? inside : outside).append(letter.getUnicode().strip());
                    }
                }.getText(pdf);
            }
            assertEquals("", outside.toString());
            assertTrue(inside.toString().contains(LONG.replace(" ", "")), inside.toString());
        }
    }

    @Test
    void theLiveChartBreaksTitlesForItsLastSizeOnly() throws IOException {
        Chart narrow = CHART.size(Size.ONE_COLUMN);
        JsonNode layout = ChartJson.parse(narrow.json()).path("layout");
        for (String title : List.of("/title/text", "/yaxis/title/text")) {
            assertTrue(layout.at(title).asText().contains("<br>"), title);
            assertEquals(LONG, layout.at(title).asText().replace("<br>", " "));
        }
        JsonNode wide = ChartJson.parse(narrow.size(Size.TWO_COLUMNS).json());
        assertEquals(LONG, wide.at("/layout/title/text").asText());
    }
}
