package grapevine.charts.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.History;
import grapevine.core.Subject;
import grapevine.fixtures.SampleHistories;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LookTest {

    private static final List<String> USUAL =
            List.of("GossipSgd", "KlAdam", "EuclideanAdam", "GradientTracking", "QuasiGlobalMomentum", "PushSum", "D2");

    private static List<String> colors(List<String> methods) {
        return colors(methods, methods);
    }

    private static List<String> colors(List<String> names, List<String> methods) {
        return Look.of(names, methods).stream().map(Look::color).toList();
    }

    private static List<String> variants(String... names) {
        return colors(List.of(names), Collections.nCopies(names.length, "GossipSgd"));
    }

    @Test
    void aMethodHasItsColourWhereverItStandsInTheLegend() {
        assertEquals("#E69F00", Look.color("GossipSgd"));
        assertEquals("#0072B2", Look.color("KlAdam"));
        assertEquals(List.of("#E69F00", "#0072B2"), colors(List.of("GossipSgd", "KlAdam")));
        assertEquals(List.of("#0072B2", "#E69F00"), colors(List.of("KlAdam", "GossipSgd")));
    }

    @Test
    void methodsThatAreOftenComparedHaveDifferentColours() {
        assertEquals(USUAL.size(), new HashSet<>(colors(USUAL)).size());
    }

    @Test
    void aMethodTypedIntoACellHasAColourOfItsName() {
        assertTrue(Look.COLORS.contains(Look.color("Mine")));
        assertEquals(List.of("#E69F00", Look.color("Mine")), colors(List.of("GossipSgd", "Mine")));
    }

    @Test
    void theColourFollowsTheMethodAndNotTheLabel() {
        History history = new History(SampleHistories.accuracy().rows(), new Subject("GossipSgd", List.of()));
        Map<String, History> runs = new LinkedHashMap<>();
        runs.put("any name", history);
        runs.put("KlAdam", SampleHistories.accuracy());
        assertEquals(
                "[Look[color=#E69F00, dash=solid, symbol=circle], Look[color=#0072B2, dash=dash, symbol=square]]",
                Look.of(runs).toString());
    }

    @Test
    void upToEightCurvesOfAnyMethodsDifferInHue() {
        Random random = new Random(0);
        for (int chart = 0; chart < 300; chart++) {
            List<String> methods = random.ints(2 + random.nextInt(7), 0, 1 + random.nextInt(20))
                    .mapToObj(i -> "method" + i)
                    .toList();
            List<String> colors = colors(methods);
            assertEquals(methods.size(), new HashSet<>(colors).size(), methods.toString());
            for (int i = 0; i < colors.size(); i++)
                for (int j = 0; j < i; j++)
                    assertFalse(Math.abs(Look.hue(colors.get(i)) - Look.hue(colors.get(j))) < 10, colors.toString());
        }
    }

    @Test
    void aVariantTakesNoColourOfAnotherMethodInTheChart() {
        assertEquals(List.of("#E69F00", "#009E73", "#0072B2"), colors(List.of("GossipSgd", "GossipSgd", "KlAdam")));
        List<String> alike = colors(List.of("GossipSgd", sameAs("GossipSgd")));
        assertEquals("#E69F00", alike.get(0));
        assertNotEquals("#E69F00", alike.get(1));
    }

    @Test
    void anOrderedParameterRunsFromPurpleToYellowInTheOrderOfItsNumbers() {
        assertEquals(List.of("#E0B400", "#440154", "#21918C"), variants("32 bits", "4 bits", "8 bits"));
        assertEquals(
                List.of("#440154", "#21918C", "#E0B400"),
                variants("N(-1, 0.1)", "N(1.0E-4, 0.1)", "N(0.5, 0.1)", "theory")
                        .subList(0, 3));
    }

    @Test
    void seedsPairsAndSeveralParametersAreNotOrdered() {
        List<String> unordered = variants("a", "b", "c", "d", "e");
        assertEquals(unordered.subList(0, 3), variants("seed 0", "seed 1", "seed 2"));
        assertEquals(unordered.subList(0, 2), variants("p = 1", "p = 2"));
        assertEquals(unordered, variants("N(1, 1)", "N(1, 2)", "N(1, 3)", "N(2, 1)", "N(3, 1)"));
    }

    @Test
    void noTwoOfThirtyCurvesLookAlikeAndNeighboursDifferInDashAndSymbol() {
        List<String> methods = Collections.nCopies(30, "KlAdam");
        List<Look> looks = Look.of(methods, methods);
        assertEquals(30, new HashSet<>(looks).size());
        assertEquals(5, looks.stream().limit(5).map(Look::dash).distinct().count());
        assertEquals(5, looks.stream().limit(5).map(Look::symbol).distinct().count());
    }

    /** Another name with the same colour. */
    private static String sameAs(String method) {
        for (int i = 0; ; i++) if (Look.color("other " + i).equals(Look.color(method))) return "other " + i;
    }
}
