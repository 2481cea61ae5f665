package grapevine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Contender.Outcome;
import grapevine.Judgement.Role;
import grapevine.algorithms.LocalOnly;
import grapevine.data.Csv;
import grapevine.data.Digits;
import grapevine.lab.clusters.JobFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Claims whose runs come from a cluster or from a published file. */
class ClaimElsewhereTest {
    private static final Experiment RING =
            Experiment.ring(3).data(new Digits(90, 60, 0)).model("softmax").batch(5);

    @TempDir
    private Path folder;

    private record Guess(double score) implements Contender.Trial {
        @Override
        public Outcome run(double none, long seed, boolean heldOut) {
            if (score < 0) throw new IllegalStateException("no guess");
            return new Outcome(score + 0.001 * (double) seed, Double.NaN);
        }
    }

    /** Does the jobs here in reverse order, and notes how many came at once. */
    private record Backwards(List<Integer> waves) implements Cluster {
        Backwards() {
            this(new ArrayList<>());
        }

        @Override
        public void run(Supplier<List<byte[]>> ready, BiConsumer<Integer, String> answered) {
            for (List<byte[]> jobs = ready.get(); !jobs.isEmpty(); jobs = ready.get()) {
                waves.add(jobs.size());
                for (int k = jobs.size() - 1; k >= 0; k--) answered.accept(k, Cluster.answer(jobs.get(k)));
            }
        }
    }

    private static Claim claim(Experiment ring) {
        return Claim.that("gossip helps")
                .system(Contender.of("gossip", ring.gossipSgd(), 3))
                .rival(Contender.of("alone", ring.algorithm(new LocalOnly()), 3))
                .control(Contender.of("Adam", ring.euclideanAdam(), 3))
                .floor(Contender.of("guess", "0.1", new Guess(0.1)))
                .rates(0.1, 0.3)
                .seeds(1, 2)
                .tunedOn(8, 9);
    }

    @Test
    @Tag("slow")
    void aClusterGivesTheSameJudgementAndGetsAllReadyRunsAtOnce() {
        Backwards cluster = new Backwards();
        assertEquals(
                Insides.of(claim(RING).run()).data,
                Insides.of(claim(RING).on(cluster).run()).data);
        assertEquals(3 * 2 * 2 + 1, cluster.waves.get(0)); // contenders, rates, seeds; the floor's first seed
        assertEquals(3 * 2 + 1, cluster.waves.get(cluster.waves.size() - 1));
        assertEquals(
                claim(RING).pilot().printAll(), claim(RING).on(cluster).pilot().printAll());
    }

    @Test
    void aJobFileIsWorkedOffBetweenCalls() throws IOException {
        Path jobs = folder.resolve("claim.jobs");
        Claim here = claim(RING).untuned(), there = here.on(Cluster.file(jobs));
        for (int wave = 0; wave < 2; wave++) {
            assertEquals(
                    "the claim has " + 4 * wave
                            + " runs, and waits for 4 more on the cluster; run it again when they are done",
                    assertThrows(IllegalStateException.class, there::run).getMessage());
            for (int n = 0; n < 4; n++) assertNull(JobFile.work(jobs, n, Cluster::answer));
        }
        assertEquals(Insides.of(here.run()).data, Insides.of(there.run()).data);
    }

    @Test
    void aLambdaIsRefusedAndAFailureOnTheClusterIsThrown() {
        Claim claim = claim(RING).untuned().on(new Backwards());
        assertEquals(
                "on(cluster) needs experiments of records, which can be sent, got a lambda; write it as record Name(...)"
                        + " implements Trial",
                assertThrows(
                                IllegalArgumentException.class,
                                claim.floor(Contender.of("l", "l", (value, seed, heldOut) -> new Outcome(0, 0)))::run)
                        .getMessage());
        assertEquals(
                "no guess",
                assertThrows(RuntimeException.class, claim.floor(Contender.of("none", "none", new Guess(-1)))::run)
                        .getMessage());
    }

    @Test
    @Tag("slow")
    void onlyTheRunsThatAPublishedClaimLacksAreComputed() throws IOException {
        Path file = folder.resolve("runs.csv");
        Judgement first = claim(RING).run().publish(file);
        byte[] published = Files.readAllBytes(file);
        Backwards cluster = new Backwards();
        Claim again = claim(RING).reuse(file).on(cluster);
        assertEquals(Insides.of(first).data, Insides.of(again.run()).data);
        assertEquals(List.of(), cluster.waves);
        Judgement more = again.seeds(1, 2, 3).run();
        assertEquals(List.of(4), cluster.waves);
        assertArrayEquals(claim(RING).seeds(1, 2, 3).run().values(Role.SYSTEM), more.values(Role.SYSTEM));
        assertArrayEquals(published, Files.readAllBytes(file));
    }

    @Test
    @Tag("slow")
    void aPublishedClaimIsTheSameFileWhicheverRunsWereReused() throws IOException {
        Path partly = folder.resolve("partly.csv"), wholly = folder.resolve("wholly.csv");
        Claim saved = claim(RING).untuned().saveTo(folder.resolve("runs.json"));
        saved.system(Contender.of("gossip", RING.gossipSgd(), 2)).run();
        saved.run().publish(partly);
        saved.run().publish(wholly);
        assertEquals(Files.readAllLines(partly), Files.readAllLines(wholly));
        assertTrue(Files.readString(partly).contains(",cost,value"));
    }

    @Test
    void aDivergedRunStaysDivergedWhenItIsReused() {
        Path file = folder.resolve("runs.csv");
        Claim claim = claim(RING).untuned().floor(Contender.of("NaN", "NaN", new Guess(Double.NaN)));
        claim.run().publish(file);
        Backwards cluster = new Backwards();
        assertEquals("diverged", claim.reuse(file).on(cluster).run().table().getString(3, 3));
        assertEquals(List.of(), cluster.waves);
    }

    @Test
    void publishedRunsOfOtherDataAreComputedAgain() throws IOException {
        Path file = folder.resolve("runs.csv"), table = folder.resolve("table.csv");
        Files.writeString(table, rows(60));
        claim(RING.data(new Csv(table, "label"))).untuned().run().publish(file);
        int before = StoredResults.table(file).rowCount();
        Files.writeString(table, rows(70));
        Claim changed = claim(RING.data(new Csv(table, "label"))).untuned();
        assertArrayEquals(
                changed.run().values(Judgement.Role.SYSTEM),
                changed.reuse(file).run().publish(file).values(Judgement.Role.SYSTEM));
        assertEquals(2 * before - 2, StoredResults.table(file).rowCount(), "the floor has no data, and two seeds");
    }

    private static String rows(int count) {
        return IntStream.range(0, count)
                .mapToObj(k -> Math.sin(k) + "," + (k % 2 == 0 ? "a" : "b"))
                .collect(Collectors.joining("\n", "x,label\n", "\n"));
    }

    @Test
    void aJudgementFromAFileHasNoRunsToPublish() {
        Path saved = folder.resolve("judged.json"), file = folder.resolve("runs.csv");
        claim(RING).untuned().run().save(saved);
        assertThrows(IllegalStateException.class, () -> Judgement.from(saved).publish(file));
        assertFalse(Files.exists(file));
    }
}
