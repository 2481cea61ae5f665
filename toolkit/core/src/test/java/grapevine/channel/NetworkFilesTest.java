package grapevine.channel;

import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.core.RandomStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkFilesTest {
    @TempDir
    Path folder;

    private LinkMatrix matrix(String text) throws IOException {
        return LinkMatrix.read(Files.writeString(folder.resolve("m.csv"), text));
    }

    private AvailabilityTrace trace(String text) throws IOException {
        return AvailabilityTrace.read(Files.writeString(folder.resolve("t.csv"), text));
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static List<Integer> order(int n, boolean shuffled, Random random) {
        List<Integer> order = new ArrayList<>(IntStream.range(0, n).boxed().toList());
        if (shuffled) Collections.shuffle(order, random);
        return order;
    }

    @Test
    void aMatrixIsReadAsItWasWrittenInEveryLayout() throws IOException {
        Random random = new Random(0);
        for (int k = 0; k < Integer.getInteger("grapevine.seeds", 200); k++) {
            int n = 3 + random.nextInt(4);
            boolean header = random.nextBoolean(), left = random.nextBoolean(), symmetric = random.nextBoolean();
            String mark = any(random, ",", ";", "\t", ", "),
                    gap = any(random, "", "0", "NaN", "-", "-1"),
                    prefix = any(random, "site ", "");
            List<List<Double>> values = new ArrayList<>();
            for (int i = 0; i < n; i++) {
                values.add(new ArrayList<>());
                for (int j = 0; j < n; j++) {
                    boolean missing = i == j || (j != i + 1 && random.nextInt(4) == 0);
                    values.get(i)
                            .add(symmetric && j < i ? values.get(j).get(i) : missing ? 0 : random.nextInt(5, 99) / 4.0);
                }
            }
            List<Integer> rows = order(n, (header || left) && !prefix.isEmpty(), random);
            List<Integer> columns = header && left ? order(n, !prefix.isEmpty(), random) : rows;
            List<String> lines = new ArrayList<>();
            if (header)
                lines.add((left ? any(random, "", "from") + mark : "")
                        + String.join(
                                mark, columns.stream().map(j -> prefix + j).toList()));
            for (int i : rows)
                lines.add((left ? prefix + i + mark : "")
                        + String.join(
                                mark,
                                columns.stream()
                                        .map(values.get(i)::get)
                                        .map(v -> v == 0 ? gap : "" + v)
                                        .toList()));
            String text = String.join(any(random, "\n", "\r\n"), lines).replace(".", mark.equals(";") ? "," : ".");
            assertEquals(values, assertDoesNotThrow(() -> matrix(text), text).values(), text);
        }
    }

    @Test
    void twoClientsAreToldFromOneValuePerClient() throws IOException {
        for (String text : List.of(
                "0,5\n7,0",
                ",5\n7,",
                "a,b\n0,5\n7,0",
                "b,a\nb,0,7\na,5,0",
                ",a,b\n0,0,5\n1,7,0",
                "# ms\n 0   5\n 7   0"))
            assertEquals("[[0.0, 5.0], [7.0, 0.0]]", "" + matrix(text).values(), text);
        for (String text : List.of("5\n7\n\n", "ping in ms\n5\n7", "b,7\na,5", "client,ms\n0,5\n1,7", ",0\n0,5\n1,7"))
            assertEquals("[[5.0], [7.0]]", "" + matrix(text).values(), text);
        assertEquals("[[5.0], [0.0], [7.0]]", "" + matrix("5\n\n7").values());
    }

    @Test
    void aDamagedOrAmbiguousMatrixIsRefusedWithItsLine() {
        refused("m.csv line 2 needs 3 values, one for each receiver, got 2", () -> matrix("0,4,2\n4,0\n2,3,0"));
        refused("m.csv line 1 needs a number, got 2ms in column 3", () -> matrix("0,4,2ms\n4,0,3\n2,3,0"));
        refused(
                "m.csv line 1 needs numbers with one decimal mark and no thousands separator, got 1,200 in column 2",
                () -> matrix("0;1,200\n900;0"));
        refused(
                "m.csv line 1 needs a word in its first cell if it holds names, or 0 if it holds values, got nothing",
                () -> matrix(",1,2\n1,,3\n2,3,"));
        refused(
                "m.csv needs a square matrix or one value per client, got the name a twice",
                () -> matrix("a,1\nb,2\na,3"));
    }

    @Test
    void aClientIsOnlineExactlyWithinItsLines() throws IOException {
        Random random = new Random(0);
        for (int k = 0; k < 50; k++) {
            boolean[][] online = new boolean[3][30];
            StringBuilder text = new StringBuilder("sessionEnd,device,start_time\n");
            for (int line : order(9, true, random)) {
                int from = random.nextInt(20), to = random.nextInt(9) == 0 ? 30 : from + random.nextInt(6);
                Arrays.fill(online[line % 3], from, to, true);
                text.append(to == 30 ? "" : "" + 100 * to).append("," + line % 3 + "," + 100 * from + "\n");
            }
            Availability read =
                    new Availability().trace(trace(text.toString()).startAt(300).scale(0.07));
            for (int i = 0; i < 3; i++)
                for (int t = 0; t < 27 * 7; t++)
                    assertEquals(online[i][3 + t / 7], read.there(new RandomStreams(0), i, t), text::toString);
        }
    }

    @Test
    void aTraceWithOtherColumnsOrBackwardTimesIsRefused() {
        String needs =
                "t.csv line 1 needs the columns client, from, to, with a line for each time that a client is online, got ";
        refused(
                needs + "client, start, duration; for durations, in Python, run data = pandas.read_csv(file);"
                        + " data[\"to\"] = data[\"start\"] + data.pop(\"duration\");"
                        + " data.to_csv(\"converted.csv\", index=False)",
                () -> trace("client,start,duration\n0,1,5"));
        refused(
                needs + "client, from, to, state; keep only these columns and lines",
                () -> trace("client,from,to,state\n0,1,5,off"));
        refused(
                needs + "4 cells; for a log, use a header such as time,client,online,"
                        + " and for a 0 or 1 at each step, time,a,b or client,0,1",
                () -> trace("0,1,1,0"));
        refused("t.csv line 2 needs 0 <= from <= to, got from 5 to 2", () -> trace("0,0,\n1,5,2"));
    }
}
