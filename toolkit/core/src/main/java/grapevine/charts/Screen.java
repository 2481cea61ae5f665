package grapevine.charts;

import java.util.function.Supplier;

/** Shows the progress of one run. Its chart is drawn only if somebody can see it. */
interface Screen {

    /** Shows nothing. */
    Screen NONE = new Screen() {
        @Override
        public boolean wantsProgress() {
            return false;
        }

        @Override
        public void progress(String line, Supplier<Chart> chart) {}

        @Override
        public void end(String line, Supplier<Chart> chart) {}
    };

    /** The screen for a call that continues a run: the earlier call's, if its line can still be replaced. */
    default Screen continuing(Screen earlier) {
        return this;
    }

    /** Whether anything is shown before the end. */
    boolean wantsProgress();

    /** Shows how far the run is. */
    void progress(String line, Supplier<Chart> chart);

    /** Shows how it ended. */
    void end(String line, Supplier<Chart> chart);
}
