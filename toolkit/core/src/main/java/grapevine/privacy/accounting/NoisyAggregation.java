package grapevine.privacy.accounting;

/**
 * An algorithm whose server clips each participant's update to a norm C and adds Gaussian noise to their sum, once per
 * round, and whose clients keep nothing between rounds.
 */
public interface NoisyAggregation {

    /** The standard deviation of the noise, in units of C. */
    double noiseMultiplier();

    /** The delta at which epsilon is given. */
    double delta();
}
