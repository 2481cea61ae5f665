package grapevine.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.core.History;
import grapevine.fixtures.SampleHistories;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.dflib.jjava.jupyter.kernel.display.Renderer;
import org.junit.jupiter.api.Test;

class SessionTest {

    private final Map<String, Bundle> outputs = new LinkedHashMap<>();
    private int cell = 1;
    private int updates;

    private final Outlet outlet = new Outlet() {
        @Override
        public void display(String id, Bundle bundle) {
            assertNull(outputs.put(id, bundle), "shown once");
        }

        @Override
        public void update(String id, Bundle bundle) {
            outputs.put(id, bundle);
            updates++;
        }

        @Override
        public int cell() {
            return cell;
        }
    };

    private final Session session = new Session(outlet, false);
    private final Chart chart = SampleHistories.chart(SampleHistories.accuracy());

    private Bundle only() {
        assertEquals(1, outputs.size());
        return outputs.values().iterator().next();
    }

    private static boolean bringsLibrary(Bundle bundle) {
        return bundle.html().length() > 300_000;
    }

    @Test
    void theFirstChartBringsPlotlyForAll() {
        assertTrue(bringsLibrary(session.result(chart)));
        assertFalse(bringsLibrary(session.result(chart)));
    }

    @Test
    void progressWithoutAChartIsALine() {
        Screen screen = session.screen();
        screen.progress("round 1/2", () -> null);
        assertEquals(Bundle.line("round 1/2"), only());
        screen.end("round 2/2", () -> null);
        assertEquals(Bundle.line("round 2/2"), only());
    }

    @Test
    void aRunIsReplacedInPlaceAndEndsWithTheLiveChart() {
        Screen screen = session.screen();
        screen.progress("round 1/2", () -> chart);
        assertTrue(only().html().contains("round 1/2") && only().html().contains("<img"));
        assertTrue(only().html().contains("Was this page reloaded?"), "hidden for ten seconds");
        screen.end("round 2/2", () -> chart);
        assertTrue(only().html().contains("grapevine-chart") && !only().html().contains("reloaded"));
        assertEquals(1, updates);
    }

    @Test
    void aComparisonThatHoldsTheRunShrinksIt() {
        History history = SampleHistories.accuracy();
        session.screen().end("round 2/2", () -> SampleHistories.chart(history));
        session.result(Curves.of(Map.of("mine", history, "other", SampleHistories.accuracy()), "accuracy", "messages"));
        assertEquals(Bundle.line("round 2/2"), only());
    }

    @Test
    void theSamePictureInTheSameCellShrinksTheLiveOne() {
        session.screen().end("round 2/2", () -> chart);
        Bundle result = session.result(chart);
        assertEquals(Bundle.line("round 2/2"), only());
        assertTrue(bringsLibrary(result), "plotly went with the live chart and has to come again");
    }

    @Test
    void theLiveChartStaysWhenAnotherCellShowsTheRun() {
        session.screen().end("round 2/2", () -> chart);
        cell++;
        session.result(chart);
        assertTrue(only().html().contains("grapevine-chart"));
    }

    @Test
    void aChartOfTheCellsOwnShrinksTheLiveOneWhateverItShows() {
        session.screen().end("round 2/2", () -> chart);
        session.result(SampleHistories.chart(SampleHistories.of("accuracy", new double[] {0.5})));
        assertEquals(Bundle.line("round 2/2"), only());
    }

    @Test
    void picturesOfTheCellsOwnShrinkTheLiveChart() {
        Renderer renderer = new Renderer();
        Notebook.register(renderer, session);
        session.screen().end("round 2/2", () -> chart);
        renderer.render(Pictures.none().row("grey", List.of(new float[4]), List.of(1, 2, 2)));
        assertEquals(Bundle.line("round 2/2"), only());
    }

    @Test
    void aLoopOfRunsLeavesTheChartOfItsLastOne() {
        for (int run = 1; run <= 3; run++) {
            String line = "run " + run;
            session.screen().end(line, () -> SampleHistories.chart(SampleHistories.accuracy()));
        }
        List<Bundle> left = List.copyOf(outputs.values());
        assertEquals(List.of(Bundle.line("run 1"), Bundle.line("run 2")), left.subList(0, 2));
        assertTrue(bringsLibrary(left.get(2)), "plotly went with the first chart and has to come again");
    }

    @Test
    void aRunThatGoesOnInItsCellKeepsItsOutputAndPlotly() {
        Screen first = session.screen();
        first.end("round 1/1", () -> chart);
        session.screen().continuing(first).progress("round 2/3", () -> chart);
        session.screen().continuing(first).end("round 3/3", () -> chart);
        assertEquals("round 3/3", only().text());
        assertTrue(bringsLibrary(only()));
        assertEquals(2, updates, "it does not shrink in between");
    }

    @Test
    void aRunThatGoesOnInALaterOrUnknownCellGetsANewOutput() {
        Screen screen = session.screen();
        screen.end("round 1/1", () -> chart);
        for (int next : new int[] {2, Outlet.UNKNOWN, Outlet.UNKNOWN}) {
            cell = next;
            screen = session.screen().continuing(screen);
            screen.end("more", () -> chart);
        }
        assertEquals(4, outputs.size());
    }

    @Test
    void aStillRunThatGoesOnKeepsOneLineAndOnePicture() {
        Session still = new Session(outlet, true);
        Screen first = still.screen();
        first.end("round 1/1", () -> chart);
        still.screen().continuing(first).end("round 2/2", () -> chart);
        assertEquals(
                List.of(Bundle.text("round 2/2"), new Bundle(chart.toString(), null, chart)),
                List.copyOf(outputs.values()));
    }

    @Test
    void theChartOfAnEarlierRunShrinksWhenTheNextOneIsSeenToRun() {
        session.screen().end("run 1", () -> chart);
        session.screen().progress("run 2", () -> chart);
        assertEquals(Bundle.line("run 1"), List.copyOf(outputs.values()).get(0));
    }

    @Test
    void runsInDifferentCellsKeepTheirCharts() {
        session.screen().end("round 2/2", () -> chart);
        cell++;
        session.screen().end("round 2/2", () -> chart);
        outputs.values().forEach(bundle -> assertTrue(bundle.html().contains("grapevine-chart")));
    }

    @Test
    void theLiveChartStaysInAKernelThatDoesNotTellCellsApart() {
        cell = Outlet.UNKNOWN;
        session.screen().end("round 2/2", () -> chart);
        session.result(chart);
        assertTrue(only().html().contains("grapevine-chart"));
    }

    @Test
    void aStillSessionSendsPicturesOnly() {
        Session still = new Session(outlet, true);
        assertFalse(still.screen().wantsProgress());
        still.screen().end("round 2/2", () -> chart);
        outputs.values().forEach(bundle -> assertNull(bundle.html()));
        assertNull(still.result(chart).html());
    }

    @Test
    void aStillRunHasItsLastLineAboveItsPicture() {
        new Session(outlet, true).screen().end("round 2/2", () -> chart);
        assertEquals(
                List.of(Bundle.text("round 2/2"), new Bundle(chart.toString(), null, chart)),
                List.copyOf(outputs.values()));
    }

    @Test
    void aStillRunKeepsItsLastLineWhenItsPictureComesAgain() {
        Session still = new Session(outlet, true);
        still.screen().end("round 2/2", () -> chart);
        still.result(chart);
        assertEquals(List.of(Bundle.text("round 2/2"), Bundle.text("")), List.copyOf(outputs.values()));
    }
}
