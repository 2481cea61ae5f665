package grapevine.charts;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What has been shown in a notebook since its kernel started.
 *
 * <p>The first chart includes plotly.js for the whole notebook. A cell keeps at most one picture of its runs: that of
 * an earlier run shrinks to its last line when the next run ends, as in a loop, and that of the last run when the cell
 * draws its own chart. With still images, that line is a separate output, since front ends hide text behind an image.
 */
final class Session {

    /** Appears when a chart has not changed for ten seconds: a page that was reloaded gets no news of a running cell. */
    private static final String STALE =
            """
            <style>@keyframes grapevine-stale { to { max-height: 3em } }</style>
            <div style="max-height:0;overflow:hidden;font:13px sans-serif;animation:grapevine-stale 0s 10s forwards">
            Nothing new for 10 seconds. Was this page reloaded? Then run any cell: the chart goes on growing below it.</div>
            """;

    private final Outlet outlet;
    private final boolean still;
    private final Map<String, Bundle> ended =
            new LinkedHashMap<>(); // outputs of this cell's runs, and what they shrink to
    private Predicate<Object> shown = drawing -> false;
    private int cell = Outlet.UNKNOWN;
    private String library; // the output that includes plotly.js; null if there is none

    /**
     * Begins with nothing shown.
     *
     * @param still whether to send still images only
     */
    Session(Outlet outlet, boolean still) {
        this.outlet = outlet;
        this.still = still;
    }

    /** Sets which drawings the running cell shows already, in a way of their own. */
    synchronized void leaveOut(Predicate<Object> drawings) {
        shown = drawings;
    }

    /** The forms of a drawing that a cell shows. */
    synchronized Bundle result(Drawable drawing) {
        if (shown.test(drawing)) return Bundle.text("");
        if (!drawing.hasChart()) return Bundle.text(drawing.toString());
        Chart chart = drawing.chart();
        collapse();
        return new Bundle(drawing.toString(), still ? null : page(chart, ""), chart);
    }

    private String page(Chart chart, String output) {
        boolean first = library == null;
        if (first) library = output;
        return DarkTheme.around(Page.part(chart, first));
    }

    /** Shrinks the runs that ended in this cell to their last lines. */
    synchronized void collapse() {
        int now = outlet.cell();
        if (now == cell && now != Outlet.UNKNOWN) {
            ended.forEach(outlet::update);
            if (ended.containsKey(library)) library = null;
        }
        ended.clear();
        cell = now;
    }

    /** A screen for a running experiment: one output, replaced as the run goes on, also by later calls in its cell. */
    Screen screen() {
        return new Output();
    }

    private final class Output implements Screen {
        private final String id = UUID.randomUUID().toString();
        private final int ownCell = outlet.cell();
        private final Set<String> displayed = ConcurrentHashMap.newKeySet();
        private volatile boolean growing;

        @Override
        public Screen continuing(Screen earlier) {
            boolean sameCell = earlier instanceof Output output && output.ownCell == ownCell;
            return sameCell && ownCell != Outlet.UNKNOWN ? earlier : this;
        }

        @Override
        public boolean wantsProgress() {
            return !still;
        }

        @Override
        public void progress(String line, Supplier<Chart> chart) {
            Chart drawn = chart.get();
            forgetEnd();
            if (drawn == null) {
                send(id, Bundle.line(line));
                return;
            }
            if (!growing) collapse();
            growing = true;
            String image = DarkTheme.around(Page.image(drawn, drawn.preview()));
            send(id, new Bundle(line, Bundle.paragraph(line) + STALE + image, null));
        }

        @Override
        public void end(String line, Supplier<Chart> last) {
            Chart chart = last.get();
            synchronized (Session.this) {
                forgetEnd();
                growing = false;
                if (still) send(id + "-line", Bundle.text(line));
                if (chart == null) {
                    if (!still) send(id, Bundle.line(line));
                    return;
                }
                collapse();
                send(
                        id,
                        still
                                ? new Bundle(chart.toString(), null, chart)
                                : new Bundle(line, Bundle.paragraph(line) + page(chart, id), chart));
                ended.put(id, still ? Bundle.text("") : Bundle.line(line));
            }
        }

        /** The chart of an earlier call is about to be replaced, and plotly.js goes with it. */
        private void forgetEnd() {
            synchronized (Session.this) {
                ended.remove(id);
                if (id.equals(library)) library = null;
            }
        }

        private void send(String output, Bundle bundle) {
            if (displayed.add(output)) outlet.display(output, bundle);
            else outlet.update(output, bundle);
        }
    }
}
