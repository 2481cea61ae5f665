package grapevine.core.traits;

/** A task whose training examples may be poisoned in some rounds only. */
public interface TimedPoisoning {
    /** Switches to the poisoned examples, if there are any, or back. */
    void usePoisoned(boolean poisoned);
}
