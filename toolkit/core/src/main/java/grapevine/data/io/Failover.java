package grapevine.data.io;

import grapevine.base.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Gets the same files from one of several sources. A source that fails or is slow makes way for the next. If none is
 * fast, the slow ones go on without a limit, beginning with the one that had the least time left.
 */
public final class Failover {

    /** Gets the files from one source, and continues an earlier call. */
    public interface Fetch {
        void within(TimeBudget budget) throws IOException;
    }

    private record Attempt(Fetch source, TimeBudget budget, double secondsLeft) {}

    private Failover() {}

    /**
     * Tries the sources until one has given the files of the data set with this name.
     *
     * @throws IOException with the reasons of all sources, or if the thread is interrupted
     */
    public static void fetch(String name, TimeBudget budget, List<Fetch> sources) throws IOException {
        List<Attempt> waiting = new ArrayList<>();
        for (Fetch source : sources) waiting.add(new Attempt(source, budget, 0));
        List<String> failures = new ArrayList<>();
        while (true) {
            Attempt attempt = waiting.remove(0);
            try {
                attempt.source().within(waiting.isEmpty() ? TimeBudget.UNLIMITED : attempt.budget());
                return;
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) throw e;
                if (e instanceof TimeBudget.ExceededException slow) {
                    waiting.add(new Attempt(attempt.source(), TimeBudget.UNLIMITED, slow.secondsLeft));
                    waiting.sort(Comparator.comparingDouble(Attempt::secondsLeft));
                } else failures.add(Reading.reason(e));
                if (waiting.isEmpty()) throw new IOException(String.join(", then ", failures), e);
                Notice.OTHER_SOURCE.print(name + " got " + Reading.reason(e) + "; "
                        + (waiting.get(0).budget().equals(budget)
                                ? "trying another source"
                                : "going on with the fastest source that works"));
            }
        }
    }
}
