package grapevine.combinations;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.algorithms.Dadao;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.LocalOnly;
import grapevine.fixtures.StandardError;
import grapevine.fixtures.TestSize;
import grapevine.graph.Topology;
import grapevine.privacy.DpFedAvg;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crosses every shipped algorithm with graphs, servers, faults, compression, attacks and defences. The system properties
 * {@code grapevine.firstSeed} and {@code grapevine.seeds} choose other cases.
 */
class CombinationsTest {

    private static final long FIRST = Long.getLong("grapevine.firstSeed", 0);
    private static final int SEEDS =
            Integer.getInteger("grapevine.seeds", TestSize.LONG ? 3000 : 2 * CaseGenerator.SHIPPED.size());
    private static final int SEEDS_OF_TWINS = Integer.getInteger("grapevine.seeds", TestSize.LONG ? SEEDS : SEEDS / 2);
    private static final int MOST_DRAWS = 2000, NEUTRAL_VALUES = 3;

    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();

    @Test
    void theScanFindsAlgorithmsInAllPackages() {
        assertTrue(CaseGenerator.SHIPPED.stream()
                .map(Object::getClass)
                .toList()
                .containsAll(List.of(GossipSgd.class, LocalOnly.class, Dadao.class, DpFedAvg.class)));
    }

    @Test
    void theLargeNetworkHasEnoughNumbersToBeFused() {
        Case large = new Case(Topology.ring(Problem.CLIENTS), Problem.LARGE_NETWORK, new GossipSgd(), List.of(), 0);
        assertTrue(Problem.CLIENTS * Trial.of(large).outcome().models()[0].length >= 50_000);
    }

    @Test
    @Tag("slow")
    void aCombinationIsRightOrWarnsOrIsRefused(@TempDir Path folder) {
        LongStream.range(FIRST, FIRST + SEEDS)
                .forEach(seed -> StandardError.linesOf(() -> checkSeed(seed, folder.resolve("run"))));
        counts.forEach((verdict, count) -> System.out.println(count + "\t" + verdict));
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
        for (String verdict :
                List.of("answer: exact", "effect: has one", "neutral: same", "renumbered: same", "ordinary: silent"))
            assertTrue(SEEDS < 50 || counts.getOrDefault(verdict, 0) > SEEDS / 6, "too few cases end with " + verdict);
    }

    @Test
    @Tag("slow")
    void equalAlgorithmsStayEqualUnderFaultsDefencesAndAttacksOnUpdates(@TempDir Path folder) {
        LongStream.range(FIRST, FIRST + SEEDS_OF_TWINS)
                .forEach(seed -> StandardError.linesOf(() -> {
                    Case drawn = EqualAlgorithms.drawn(seed);
                    check(seed, "equal", drawn, EqualAlgorithms::check);
                    check(seed, "interrupted", drawn, c -> Invariances.interrupted(c, folder.resolve("run")));
                }));
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
    }

    @Test
    @Tag("slow")
    void algorithmsWrittenClientByClientEqualTheShippedOnes(@TempDir Path folder) {
        LongStream.range(FIRST, FIRST + SEEDS_OF_TWINS)
                .forEach(seed -> StandardError.linesOf(() -> {
                    Case drawn = ClientForms.drawn(seed);
                    if (check(seed, "equal", drawn, ClientForms::check).equals("same"))
                        check(
                                seed,
                                "interrupted",
                                drawn,
                                c -> Invariances.interrupted(ClientForms.twin(c), folder.resolve("run")));
                }));
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
    }

    /** Refused cases are drawn again, so that each seed checks one that runs. */
    private void checkSeed(long seed, Path file) {
        CaseGenerator generator = new CaseGenerator(seed);
        Case drawn = Stream.generate(generator::next)
                .limit(MOST_DRAWS)
                .filter(draft -> check(seed, "drawn", draft, c -> Trial.of(c).refused() ? "refused" : "runs")
                        .equals("runs"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "no case runs with " + generator.next().algorithm()));
        if (check(seed, "interrupted", drawn, c -> Invariances.interrupted(c, file))
                .equals("failed")) return;
        check(seed, "answer", drawn, KnownAnswers::check);
        check(seed, "ordinary", drawn, OptionChecks::ordinary);
        check(seed, "renumbered", drawn, Invariances::renumbered);
        for (Option option : drawn.options()) check(seed, "effect", drawn, c -> OptionChecks.effect(c, option));
        new SplittableRandom(~seed)
                .ints(0, Invariances.NEUTRAL.size())
                .distinct()
                .limit(NEUTRAL_VALUES)
                .mapToObj(Invariances.NEUTRAL::get)
                .forEach(option -> check(seed, "neutral", drawn, c -> Invariances.neutral(c, option)));
    }

    /** Counts and returns the verdict of a check. A failure is noted with the shortest case that fails alike. */
    private String check(long seed, String name, Case drawn, Function<Case, String> check) {
        String verdict = "failed";
        try {
            verdict = check.apply(drawn);
        } catch (AssertionError | RuntimeException first) {
            Case shortest = drawn.shortest(
                    c -> failure(c, check).filter(first.getClass()::isInstance).isPresent());
            failures.add("seed " + seed + ", " + name + ": "
                    + failure(shortest, check).orElse(first) + "\n    " + shortest.code());
        }
        counts.merge(name + ": " + verdict, 1, Integer::sum);
        return verdict;
    }

    private static Optional<Throwable> failure(Case c, Function<Case, String> check) {
        try {
            if (!Trial.of(c).refused()) assertNotNull(check.apply(c));
            return Optional.empty();
        } catch (AssertionError | RuntimeException failure) {
            return Optional.of(failure);
        }
    }
}
