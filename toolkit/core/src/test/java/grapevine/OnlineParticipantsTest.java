package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.channel.AvailabilityTrace;
import grapevine.channel.ExponentialTime;
import grapevine.data.Digits;
import grapevine.fixtures.SmallTasks;
import grapevine.fixtures.StoredFiles;
import grapevine.graph.EasyClientsFirst;
import grapevine.graph.GraphSchedule;
import grapevine.graph.Participants;
import grapevine.graph.ServerWeights;
import grapevine.graph.Topology;
import grapevine.metrics.ClientTraffic;
import grapevine.privacy.DpFedAvg;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A server draws among the clients that are online. */
class OnlineParticipantsTest {
    private static final int N = 12;
    private static final Experiment SERVER =
            Experiment.federated(N, 3).consensusOnly().metric(new ClientTraffic());

    private static double[] uploads(Run run) {
        return run.history().last().values().get("messagesSent");
    }

    @Test
    void everyRuleTakesAsManyAsItCanFromThoseOnline() {
        for (int seed = 0; seed < 16; seed++) {
            Random random = new Random(seed);
            double[] numbers = random.doubles(N, 1, 9).toArray();
            List<List<Double>> changes = Stream.generate(
                            () -> random.doubles(3, 0, 40).sorted().boxed().toList())
                    .limit(N)
                    .toList();
            GraphSchedule rule = List.<GraphSchedule>of(
                            new Participants(),
                            new Participants().bySamples(true),
                            new Participants().proportions(numbers),
                            EasyClientsFirst.of(numbers, 0.3, 50))
                    .get(seed % 4);
            try (Run run = SERVER.graphs(rule)
                    .mixing(new ServerWeights())
                    .seed(seed)
                    .availability(a -> a.trace(new AvailabilityTrace("trace", List.of(), changes))
                            .crash(9, 0, 1))
                    .run(0)) {
                for (int round = 0; round < 20; round++) {
                    int t = round;
                    List<Integer> online = IntStream.range(t < 9 ? 0 : 2, N)
                            .filter(i -> changes.get(i).stream()
                                                    .filter(time -> time <= t)
                                                    .count()
                                            % 2
                                    == 1)
                            .boxed()
                            .toList();
                    double[] before = uploads(run), after = uploads(run.run(1));
                    List<Integer> taken = IntStream.range(0, N)
                            .filter(i -> after[i] > before[i])
                            .boxed()
                            .toList();
                    assertEquals(Math.min(3, online.size()), taken.size(), "seed " + seed);
                    assertTrue(online.containsAll(taken), "seed " + seed);
                }
            }
        }
    }

    @Test
    void proportionsHoldAmongThoseOnline() {
        try (Run run = SERVER.topology(Topology.federated(3, 1))
                .graphs(new Participants().proportions(9, 3, 1))
                .availability(a -> a.crash(0, 0))
                .run(1000)) {
            assertArrayEquals(new double[] {0, 750, 250}, uploads(run), 45);
        }
    }

    @Test
    void churnStrikesAfterTheDraw() {
        long[] got = new long[1];
        Experiment learning = SERVER.task(new SmallTasks.Field(SmallTasks.zeros(N), X -> X));
        String notes = StoredFiles.notes(() -> {
            try (Run run = learning.availability(a -> a.churn(0.7))
                    .metric(new ClientTraffic())
                    .run(200)) {
                got[0] = (long) Arrays.stream(run.history().last().values().get("messagesSent"))
                        .sum();
            }
        });
        assertEquals(180, (double) got[0], 35);
        assertEquals("", notes);
    }

    @Test
    void epsilonCountsEachUploadInFullUnlessTheDrawIsUniformAmongAll() {
        Experiment all = Experiment.federated(6, 6)
                .data(new Digits(60, 20, 0))
                .model("softmax")
                .algorithm(new DpFedAvg(0.1, 1, 2))
                .metric(new ClientTraffic())
                .evaluateEvery(1);
        Experiment some = all.topology(Topology.federated(6, 2)).timing(t -> t.compute(new ExponentialTime(1)));
        try (Run always = all.run(8)) {
            for (Experiment experiment : List.of(
                    some.availability(a -> a.crash(0, 0, 1, 2, 3)),
                    some.timing(t -> t.waitFor(1)),
                    some.timing(t -> t.deadline(1)),
                    some.timing(t -> t.buffer(1))))
                try (Run run = experiment.run(8)) {
                    assertArrayEquals(
                            Arrays.stream(uploads(run))
                                    .map(times -> always.history()
                                            .rows()
                                            .get((int) times)
                                            .mean("maxEpsilon"))
                                    .toArray(),
                            run.history().last().values().get("epsilon"));
                }
        }
    }
}
