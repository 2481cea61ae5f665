package grapevine.channel;

import static grapevine.fixtures.Refusals.refusal;
import static grapevine.fixtures.Refusals.refused;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.fixtures.StandardError;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The layouts in which matrices and traces are published. A slash in a file stands for a line break. */
class NetworkLayoutsTest {
    private static final int SEEDS = Integer.getInteger("grapevine.seeds", 25);

    @TempDir
    Path folder;

    private Path file(String text) {
        return assertDoesNotThrow(
                () -> Files.writeString(folder.resolve("f.csv"), text.replace('/', '\n'), StandardCharsets.ISO_8859_1));
    }

    private static void has(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    /** Asserts the values, and gives the notes. */
    private String matrix(Object values, String text) {
        assertEquals(
                List.of(),
                StandardError.linesOf(() -> assertEquals(
                        plain(values),
                        plain(assertDoesNotThrow(() -> LinkMatrix.read(file(text)), text)
                                .values()),
                        text)));
        return "" + LinkMatrix.readNotes(file(text), null);
    }

    private String trace(Object changes, String text) {
        assertEquals(
                List.of(),
                StandardError.linesOf(() -> assertEquals(
                        plain(changes),
                        plain(assertDoesNotThrow(() -> AvailabilityTrace.read(file(text)), text)
                                .changes()),
                        text)));
        return "" + AvailabilityTrace.readNotes(file(text));
    }

    private static String plain(Object rows) {
        return rows.toString().replaceAll("\\.0\\b", "");
    }

    private String noMatrix(String text) {
        return refusal(() -> LinkMatrix.read(file(text)));
    }

    private String noTrace(String text) {
        return refusal(() -> AvailabilityTrace.read(file(text)));
    }

    private static String join(int n, String between, IntFunction<String> part) {
        return IntStream.range(0, n).mapToObj(part).collect(Collectors.joining(between));
    }

    private static String shuffled(Random random, int n, IntFunction<String> line) {
        List<String> lines =
                new ArrayList<>(IntStream.range(0, n).mapToObj(line).toList());
        Collections.shuffle(lines, random);
        return String.join("/", lines);
    }

    private static String numpy(double value) {
        return String.format(Locale.ROOT, "%.18e", value);
    }

    @Test
    void theSameLinksAreEqualInEveryLayout() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            int n = 3 + random.nextInt(9), m = n * n;
            String p = random.nextBoolean() ? "n" : "";
            double[] v = random.ints(m, -9, 99).mapToDouble(k -> k / 4.0).toArray();
            String truth = "[[" + join(n, "], [", i -> join(n, ", ", j -> "" + Math.max(0, v[i * n + j]))) + "]]";
            IntFunction<String> link = k -> p + k / n + "," + p + k % n + "," + v[k];
            IntFunction<String> row = i -> join(n, ",", j -> "" + v[i * n + j]);
            for (String text : List.of(
                    shuffled(random, m, link),
                    "from,to,rtt (ms)/" + shuffled(random, 2 * m, k -> link.apply(k % m)),
                    ",Source,Target,ms/" + shuffled(random, m, k -> k + "," + link.apply(k)),
                    "ms;dst_id;tier;src_id/" + shuffled(random, m, k -> v[k] + ";" + p + k % n + ";low;" + p + k / n),
                    "# to from ms/"
                            + shuffled(
                                    random,
                                    m,
                                    k -> numpy(k % n) + " " + numpy(Math.floorDiv(k, n)) + " " + numpy(v[k])),
                    join(n, "/", i -> join(n, " ", j -> numpy(v[i * n + j]))),
                    ",name," + join(n, ",", j -> p + j) + "/"
                            + shuffled(random, n, i -> i + "," + p + i + "," + row.apply(i)),
                    "," + join(n, ",", j -> "n" + j + " [ms]") + "/"
                            + shuffled(random, n, i -> "n" + i + "," + row.apply(i)))) matrix(truth, text);
        }
    }

    @Test
    void theSameAvailabilityIsEqualInEveryLayout() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            int n = 2 + random.nextInt(10), steps = 4 + random.nextInt(9), m = n * steps;
            String p = random.nextBoolean() ? "n" : "";
            int[] on = random.ints(m, 0, 2).toArray();
            List<List<Integer>> truth = IntStream.range(0, n)
                    .mapToObj(i -> IntStream.range(0, steps)
                            .filter(t -> on[t * n + i] != (t == 0 ? 0 : on[(t - 1) * n + i]))
                            .boxed()
                            .toList())
                    .toList();
            IntFunction<String> client = i -> join(steps, ",", t -> "" + on[t * n + i]);
            IntFunction<String> step = t -> join(n, ",", i -> "" + on[t * n + i]);
            IntFunction<String> interval = k -> on[k] == 0 ? "," : k / n + "," + (k + n < m ? "" + (k / n + 1) : "");
            for (String text : List.of(
                    "client,start (frames),end (frames)/"
                            + shuffled(random, m, k -> p + k % n + "," + interval.apply(k)),
                    shuffled(
                            random,
                            m,
                            k -> k >= n && on[k] == on[k - n]
                                    ? ""
                                    : k / n + (on[k] == 1 ? ",add,n" : ",remove,n") + k % n),
                    ",node_id,status,time_us/"
                            + shuffled(random, m, k -> k + "," + p + k % n + (on[k] == 1 ? ",UP," : ",DOWN,") + k / n),
                    "# round client online/"
                            + shuffled(random, m, k -> k / n + " " + numpy(k % n) + " " + numpy(on[k])),
                    "device," + join(steps, ",", t -> "" + t) + "/"
                            + shuffled(random, n, i -> p + i + "," + client.apply(i)),
                    "time (h)," + join(n, ",", i -> p + i) + "/"
                            + shuffled(random, steps, t -> t + "," + step.apply(t)),
                    join(n, ",", i -> "n" + i) + "/"
                            + join(steps, "/", step).replace("1", "True").replace("0", "False"),
                    join(steps, ",", t -> "round_" + t) + "/" + join(n, "/", client),
                    shuffled(random, n, i -> "n" + i + "," + client.apply(i)),
                    "client " + join(steps, " ", t -> "" + t) + "/"
                            + join(n, "/", i -> i + " " + join(steps, " ", t -> numpy(on[t * n + i])))))
                trace(truth, text);
        }
    }

    @Test
    void notesGiveTheRulesForAmbiguousLinks() {
        has("a negative number is a gap (1 cell)", matrix("[[0, 4], [0, 0]]", "0,4/-0.5,0"));
        has("their median (1 link)", matrix("[[0, 2], [7, 0]]", "a,b,90/a,b,1/a,b,-1/a,b,2/b,a,7"));
        has("holds for both", matrix("[[0, 5, 7], [5, 0, 6], [7, 6, 0]]", "from,to,ms/0,1,5/1,2,6/2,0,7"));
        has("a gap in the other (1 link)", matrix("[[0, 1, 3], [2, 0, 0], [0, 0, 0]]", "a,b,1/b,a,2/a,c,3"));
        has("may be a matrix or links; for links, add the header", noMatrix("0,1,5/1,2,6/2,0,7"));
        has("call LinkMatrix.read(file, column), and for a matrix", noMatrix("device,cpu,up/0,4,5/1,6,7"));
        matrix("[[0, 5], [7, 0]]", ",source,target/source,0,5/target,7,0");
        matrix("[[0, 4, 5], [6, 0, 7], [8, 9, 0]]", "# sender by receiver/0 4 5/6 0 7/8 9 0");
    }

    @Test
    void notesGiveTheRulesForAmbiguousTraces() {
        has("online from time 0", trace("[[0, 5, 8], [2]]", "8,a,join/5,a,leave/2,b,join"));
        has("offline before its first line", trace("[[8]]", "time,client,online/5,a,0/8,a,1"));
        has("stays as it was", trace("[[1]]", "1,a,join/5,a,join/5,a,leave"));
        has("changes nothing", trace("[[1, 5]]", "1,a,join/2,a,join/5,a,leave"));
        has(
                "until all have ended",
                trace("[[0, 1, 4]]", "a,1,fault_start/a,2,fault_start/a,3,fault_end/a,4,fault_end"));
        has("a line is a time step, from 60 to 120", trace("[[60, 120], [120]]", ",a,b/60,1,0/120,0,1"));
        has("line 1 needs to say which axis is time", noTrace("1,1,0,0/0,1,1,1"));
        has("for intervals, add the header client,from,to", noTrace("0,0,1/1,1,1"));
        has("one unit of time, got days and hours", noTrace("client,start_days,end_hours/a,1,9"));
        has("one unit of time, got d and h", noTrace("client,from,to/,[d],[h]/a,1,9"));
        trace("[[1, 9]]", "client,start_at,end_time/a,1,9");
        trace("[[1, 9]]", "# start to end/a 1 9");
    }

    @Test
    void aColumnIsChosenByItsName() {
        Path devices = file("region,device,compute,Upload (Mbit)/eu,d10,1,2/eu,d9,3,4");
        assertEquals(
                new LinkMatrix(
                        "LinkMatrix.read(\"f.csv\", \"upload\")",
                        List.of("d9", "d10"),
                        List.of(List.of(4.0), List.of(2.0))),
                LinkMatrix.read(devices.toString(), "upload"));
        refused(
                "f.csv needs one column of values, got a table of clients with compute, Upload (Mbit);"
                        + " choose one with LinkMatrix.read(file, column)",
                () -> LinkMatrix.read(devices));
        refused(
                "f.csv needs the name of a column of values, got up; choose among compute, Upload (Mbit)",
                () -> LinkMatrix.read(devices, "up"));
        assertEquals(
                "[[0, 2], [4, 0]]",
                plain(LinkMatrix.read(file("src,dst,min,avg/b,a,3,4/a,b,1,2"), "avg")
                        .values()));
        assertEquals(
                "[[3], [1]]",
                plain(LinkMatrix.read(file("device,to_hub,from_hub/7,1,2/5,3,4"), "to_hub")
                        .values()));
        has("needs a column of clients", refusal(() -> LinkMatrix.read(file("i,j,ms/0,1,5/1,0,6"), "ms")));
    }

    @Test
    void whatNoRuleSettlesIsRefusedWithARemedy() {
        has("line 3 needs 3 cells, got 4; correct", noMatrix("from,to,ms/a,b,1/b,a,1,5"));
        has("add the header from,to,value", noMatrix("0,4,2/4,0,3/2,3,0/6,7,5"));
        has("at most 5000 clients, got 5001; keep fewer", noMatrix(join(5000, "/", i -> i + "," + (i + 1) + ",1")));
        has("name them time, client", noTrace("0,add,1/5,remove,1"));
        has("name them time, client", noTrace("time,client,failed/0,a,1"));
        has("name them time, client", noTrace("time,client,state,duration/0,a,up,5"));
        has("name a column of 1 and 0 online", noTrace("time,client,event/0,a,0/5,a,1"));
        has("line 3 needs an event such as join or leave, got nap", noTrace("0,add,a/0,add,b/5,nap,a"));
        has("got 0 and 1 for a at 5.0", noTrace("time,client,online/5,a,0/5,a,1"));
        has("line 4 needs 0 or 1, got 2 in column 3", noTrace("time,a,b/0,1,0/1,1,1/2,0,2"));
        has("each time step once", noTrace("time,a,b/0,1,0/0,1,1"));
        has("time,a,b or client,0,1", noTrace("1,1,0/0,1,1"));
        has("client,0,1", noTrace("client,from (offline),to (offline)/a,3,5"));
        has("pandas.to_datetime", noTrace("2020-01-01,1,0,1/2020-01-02,0,0,1"));
    }

    @Test
    void pythonsFormatsAreNamedWithTheirConversion() {
        for (String json :
                List.of("[/ {\"time\": 1}]", "[[0, 1],/[1, 0]]", "{\"a\": {\"b\": 1}}", "{\"t\": 1}/{\"t\": 2}"))
            has("got JSON or a printed array; in Python, run pandas.read_json(file)", noTrace(json));
        has("index_label=\"step\"", noTrace("{\"metadata\": {\"gap_seconds\": 9}, \"data\": [0]}"));
        has("own[\"active\"]", noTrace("\u0080\u0003} inactive finish_time"));
        has("got a NumPy array (npy); in Python, run pandas.DataFrame(numpy.load(", noTrace("\u0093NUMPY"));
        has("if you trust it, in Python, run pandas.read_pickle(file)", noMatrix("\u0080\u0003}"));
    }

    @Test
    void whatHasOneSafeReadingIsRead() {
        trace("[[30, 60]]", "time,a/0,0/60,0/30,1");
        has("only a row or only a column has gaps", matrix("[[0, 1, 0], [0, 0, 0], [2, 0, 0]]", ",a,b/a,0,1/c,2,0"));
        has("skipped totals in line 3", matrix("[[1], [2]]", "a,1/b,2/Total,3"));
        has("skipped a footnote in line 3", matrix("[[1], [2]]", "a,1/b,2/```"));
        matrix("[[1], [2]]", "10.1.1.11,1/10.1.11.1,2");
        matrix("[[1], [2]]", "Anna,1/Max,2");
        matrix("[[0, 1200.5], [2.5, 0]]", "Link;;Value/from;to;ms/b;a;2,5/a;b;1.200,5");
        for (String title : List.of("", "Pings of May/", "Pings of May;;/", "Exported;2024-05-01//"))
            for (String units : List.of("", ";;[ms]/", ";;ms/", ";;-/"))
                for (String end : List.of("", "/Total;;4", "//Source: our own pings", "/from;to;rtt"))
                    matrix("[[0, 1.5], [2.5, 0]]", title + "from;to;rtt/" + units + "a;b;1,5/b;a;2,5" + end);
    }

    @Test
    void strayRowsThatWouldBecomeClientsAreRefused() {
        has("line 2 needs a value, got the error #REF!", noTrace("0,add,a/#REF!,remove,a"));
        has("line 1 needs one spelling for each client, got Oslo beside OSLO", noTrace("Oslo,0,1/OSLO,2,"));
        has("Oslo beside **Oslo**", noMatrix("**Oslo**,1/Oslo,2"));
        has("Oslo. beside Oslo", noMatrix("Oslo,1/Oslo.,2"));
        has("line 3 needs the name of a client, got Total", noMatrix("a,1/b,2/Total,4"));
    }
}
