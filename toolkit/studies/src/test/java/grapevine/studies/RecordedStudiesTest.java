package grapevine.studies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import grapevine.core.History;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The studies on their built-in problems give the recorded numbers, which are not those of their start. */
@Tag("slow")
class RecordedStudiesTest {
    private static final double CLOSE = 0.02; // of the recorded number

    static Stream<Arguments> studies() {
        return Stream.of(
                arguments(new FewShotClustering(), 4, "accuracy", 0.572),
                arguments(new Web3Recommend(), 10, "attackersSong", 0.00791),
                arguments(new DirectionalAttacks(), 40, "gain", 2.484),
                arguments(new OptimisticMirrorDescent(), 1000, "regret", -932.6),
                arguments(new DecentralizedDiffusion(), 15, "energyDistance", 0.2251),
                arguments(new KnexaFl(), 40, "regret", 3.718),
                arguments(new AlfLb(), 200, "served", 0.592),
                arguments(new Sapo(), 200, "reward", 1221.5),
                arguments(new ReliableRag(), 60, "accuracy", 1.0),
                arguments(new GRank(), 800, "distance", 2.799),
                arguments(new MetaInf(), 12, "extraTime", 0.7945),
                arguments(new Gbrl(), 5, "reward", 0.899));
    }

    /** Those whose measurements cost much, with more steps. */
    static Stream<Arguments> longer() {
        return Stream.of(
                arguments(new Web3Recommend(), 100, "attackersSong", 0.00441),
                arguments(new DecentralizedDiffusion(), 400, "energyDistance", 0.0496),
                arguments(new ReliableRag(), 500, "accuracy", 1.0),
                arguments(new MetaInf(), 36, "extraTime", 0.1443));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("longer")
    void aLongerRunGivesItsRecordedNumber(Study study, int steps, String metric, double recorded) {
        aStudyGivesItsRecordedNumber(study, steps, metric, recorded);
    }

    @ParameterizedTest
    @MethodSource("studies")
    void aStudyGivesItsRecordedNumber(Study study, int steps, String metric, double recorded) {
        History history = study.run(steps, 0);
        double start = history.rows().get(0).mean(metric), tolerance = CLOSE * Math.abs(recorded);
        assertEquals(recorded, history.last().mean(metric), tolerance, "from " + start);
        assertTrue(!(Math.abs(start - recorded) <= tolerance), "it began at " + start);
    }
}
