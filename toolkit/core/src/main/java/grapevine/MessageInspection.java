package grapevine;

import grapevine.charts.Live;
import grapevine.core.internal.ReceivedMessage;
import grapevine.simulation.Simulation;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Finds the messages of a run's last round. A run logs them only once it was asked, so the first answer comes from a
 * copy that repeats the run.
 */
final class MessageInspection implements AutoCloseable {
    private final Run run;
    private Run copy; // has logged the run's last round; null: none

    MessageInspection(Run run) {
        this.run = run;
    }

    /** @param call for the error message */
    List<ReceivedMessage> received(String call, int client) {
        run.loop().logMessages();
        if (run.rounds() == 0) return List.of();
        return run.loop().received(client).orElseGet(() -> {
            if (copy == null) copy = repeated(call);
            return copy.loop().received(client).orElseThrow();
        });
    }

    private Run repeated(String call) {
        Live live = Live.start("repeating the run for its messages", run.rounds());
        IntConsumer progress = round -> live.update(round, "", () -> null);
        Run again = Replay.quietly(run.lineage(), run.experiment(), run.rounds() - 1, progress);
        again.loop().logMessages();
        again.run(1, progress);
        live.finish(again.rounds(), "", () -> null);
        boolean whole = again.rounds() == run.rounds();
        if (whole && Arrays.equals(models(again.loop()), models(run.loop()))) return again;
        again.close();
        throw new IllegalStateException(call + " needs to repeat the run, got "
                + (whole ? "other models, as after a change of its code or data" : "an interrupt")
                + "; the run keeps its messages from now on, so call run(1) and ask again");
    }

    private static double[] models(Simulation<?> loop) {
        return loop.state(parts -> RunTables.summary(parts.get("models")));
    }

    /** Frees the copy, which a run that goes on has left behind. */
    @Override
    public void close() {
        if (copy != null) copy.close();
        copy = null;
    }
}
