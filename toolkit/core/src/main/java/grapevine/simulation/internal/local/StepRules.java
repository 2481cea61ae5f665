package grapevine.simulation.internal.local;

/** The rules of local steps in which releases differ. The defaults are today's. */
public interface StepRules {

    /** Whether a loop that is longer than the round's local steps gets mini-batches that no other round has. */
    default boolean drawsFurtherPasses() {
        return true;
    }

    /** Whether absent clients have their true losses, instead of zeros. */
    default boolean computesAbsentLosses() {
        return true;
    }

    /** Whether a loss of the algorithm's own gets the masks of dropout that the task's loss would get. */
    default boolean drawsDropoutAsTask() {
        return true;
    }

    /** Whether noise for a single row is the server's, given whether its numbers could be divided among the clients. */
    default boolean givesServerNoise(boolean fitsClients) {
        return true;
    }
}
