package grapevine.lab.playground;

import grapevine.lab.setup.Setup;
import grapevine.simulation.Simulation;
import java.util.function.Consumer;

/**
 * A run as a playground uses it: nothing is printed or charted.
 *
 * @param <R> the run that users get
 */
public interface PlayedRun<R> {
    Setup setup();

    Simulation<?> simulation();

    /** Does one round, unless the thread is interrupted. */
    void step();

    /** A new run of other settings, at round 0. */
    PlayedRun<R> restart(Setup setup, Consumer<String> notes);

    /** A new run that goes on from this round with other settings. */
    PlayedRun<R> fork(Setup setup, Consumer<String> notes);

    /** The card of a client in the last round, as HTML; it does not repeat the run. */
    String inspect(int client);

    /** The expression that makes this run. */
    String code();

    /** The run itself, which stays the playground's. */
    R run();

    void close();
}
