package grapevine.lab.running;

import grapevine.simulation.Observation;
import grapevine.tasks.models.ModelTask;

/** Says in the progress line when testing takes most of the time of a run, or of several that follow each other. */
public final class TestingHint {
    private static final int LONG = 10; // seconds
    private static final int SAMPLE = 1000;

    private Runner current;
    private double earlierTesting, earlierOther;

    /** Counts this run, as well as those before it. */
    public TestingHint including(Runner run) {
        if (current != null && current != run) {
            earlierTesting += current.loop.testingSeconds();
            earlierOther += current.loop.otherSeconds();
        }
        current = run;
        return this;
    }

    /** A further part of the line; usually empty. */
    public String text() {
        if (current == null || !(current.loop.task() instanceof ModelTask task)) return "";
        return text(
                earlierTesting + current.loop.testingSeconds(),
                earlierOther + current.loop.otherSeconds(),
                current.setup.observation(),
                task.testSize());
    }

    /** It names only a call that the user has not made. */
    static String text(double testing, double other, Observation chosen, int testSize) {
        boolean sample = chosen.evaluateOn() == null && testSize >= 2 * SAMPLE;
        if (testing <= other || testing + other <= LONG || (!sample && chosen.evaluateEvery() != null)) return "";
        return " · testing takes " + Math.round(100 * testing / (testing + other)) + " %: try "
                + (sample ? "evaluateOn(" + SAMPLE + ")" : "evaluateEvery(50)");
    }
}
