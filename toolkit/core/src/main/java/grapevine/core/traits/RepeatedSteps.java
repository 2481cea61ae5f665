package grapevine.core.traits;

/** Tells an algorithm whose step is repeated how often that happens, if it remembers something of each exchange. */
public interface RepeatedSteps {
    /** H, the local steps for each exchange; the most of any client in it. It is 1 outside an experiment. */
    static int of(Object round) {
        return round instanceof RepeatedSteps repeated ? repeated.stepsPerExchange() : 1;
    }

    int stepsPerExchange();
}
