package grapevine.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TableTest {
    private static final double NONE = Double.NaN;

    private static Row timed(String method, double milliseconds) {
        return Row.of(method, Map.of("clients", "8", "d", "100", "engine", "PyTorch"), milliseconds, 0.5, 300);
    }

    private static List<CSVRecord> csv(Row... rows) throws IOException {
        StringBuilder written = new StringBuilder();
        new Table(List.of(rows)).csv(written);
        return CSVParser.parse(
                        written.toString(),
                        CSVFormat.DEFAULT
                                .builder()
                                .setHeader()
                                .setSkipHeaderRecord(true)
                                .get())
                .getRecords();
    }

    @Test
    void aRowNamesItsWorkloadAndCountsItsRounds() {
        Row row = timed("consensus", 20);
        assertEquals("consensus d=100", row.workload());
        assertEquals(50, row.roundsPerSecond(), 1e-9);
        assertEquals(NONE, row.gigabytesPerSecond());
    }

    @Test
    void mixingReadsAndWritesAllNumbersOnce() {
        // 64 clients, 1,000,000 floats of 4 bytes, there and back: 512 MB in 100 ms
        Row row = Row.of("mix", Map.of("clients", "64", "d", "1000000", "engine", "Java"), 100, 1, NONE);
        assertEquals("mix d=1000000", row.workload());
        assertEquals(5.12, row.gigabytesPerSecond(), 1e-9);
    }

    @Test
    void mixingIsGivenAsAPartOfTheFastestCopying() throws IOException {
        Row mix = Row.of("mix", Map.of("clients", "64", "d", "1000000", "engine", "Java"), 100, 1, NONE);
        Row alone = Row.of("copy", Map.of("threads", "1"), 64, 1, NONE); // 512 MB in 64 ms: 8 GB/s
        Row together = Row.of("copy", Map.of("threads", "2"), 50, 1, NONE); // 10.24 GB/s
        CSVRecord first = csv(mix, alone, together).get(0);
        assertEquals(0.5, Double.parseDouble(first.get("ratio")), 1e-9);
        assertEquals("copying's GB/s", first.get("to"));
    }

    @Test
    @Tag("slow")
    void theGrowthOfARoundIsTheSlopeBetweenLogarithms() {
        // fewer clients do not count; then ten times as many take 100 times as long
        Growth growth =
                new Growth(Stream.of(new double[] {1000, 1}, new double[] {10_000, 2}, new double[] {100_000, 200})
                        .map(each -> Row.of(
                                "consensus",
                                Map.of("clients", "" + (int) each[0], "d", "10", "engine", "Java"),
                                each[1],
                                0.1,
                                NONE))
                        .toList());
        assertEquals(2, growth.exponent(), 1e-9);
        assertEquals(
                "From 10,000 clients on, a round takes time ~ clients^2.00",
                growth.chart().title());
        assertEquals(NONE, new Growth(List.of(timed("mix", 20))).exponent());
    }

    @Test
    void withoutWhatItCouldBeHeldAgainstARowHasNoRatio() throws IOException {
        assertEquals("", csv(timed("mix", 20)).get(0).get("to"));
        assertEquals("", csv(timed("mix", 20)).get(0).get("ratio"));
    }

    @Test
    void columnsStandBelowEachOtherWithThreeDigits() {
        Row meeting = Row.of("meeting", Map.of("clients", "20", "engine", "Java"), 0.0051234, 0.00002, NONE);
        String[] lines =
                new Table(List.of(timed("mix", 1234.56), meeting)).text().split("\n");
        int end = lines[0].indexOf("ms per round") + "ms per round".length();
        assertTrue(lines[1].substring(0, end).endsWith("  1235"), lines[1]);
        assertTrue(lines[2].substring(0, end).endsWith("  0.00512"), lines[2]);
        assertTrue(lines[2].endsWith(" 195183"), lines[2]);
    }
}
