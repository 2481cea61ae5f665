package grapevine.lab.trials;

import grapevine.lab.live.LiveRun;
import java.util.function.ToDoubleFunction;

/** Calls the functions of a user's contenders. Their types belong to the front door, which passes this along with them. */
public interface OwnFunctions {
    /** Null if the trial returns none. */
    Scoring.Score trial(Object trial, double value, long seed, boolean heldOut);

    double measure(ToDoubleFunction<?> measure, LiveRun run);
}
