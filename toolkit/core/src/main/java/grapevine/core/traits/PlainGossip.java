package grapevine.core.traits;

/** An algorithm that without gradients does nothing but exchange its models, once or several times in a round. */
public interface PlainGossip {
    /** The gamma for which an exchange is X + gamma (W - I) X; NaN if it is not linear. */
    default double linearStep() {
        return 1;
    }
}
