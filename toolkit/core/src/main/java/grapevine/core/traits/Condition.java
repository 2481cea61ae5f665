package grapevine.core.traits;

/** A setting that can void a {@link Guarantee}. An attack is none, since it is chosen to do harm. */
public enum Condition {
    /** Messages between clients are dropped or damaged. */
    DROPS,
    /** Messages arrive twice, and are added twice. */
    DUPLICATES,
    REORDERING,
    STALENESS,
    /** Staleness, if clients give their neighbours different total weights. */
    UNEVEN_STALENESS,
    DELAY,
    /** Any compression, also of a server's answers. */
    COMPRESSION,
    /**
     * Compression whose error does not fade, as it does with error feedback on a graph. The error does not add up
     * either, so in training on data, the noise of mini-batches hides that of a fine compression.
     */
    ROUNDING,
    /** Compression whose messages build on earlier ones, without a server. */
    ERROR_FEEDBACK,
    /** The same if the copies lag far behind. That keeps a method's fixed point, but can make it unstable. */
    COARSE_ERROR_FEEDBACK,
    /** Biased compression without memory whose error can be as large as the message. It grows if clients feed it back. */
    LARGE_COMPRESSION_ERROR,
    /** Compression on a graph under which a client counts its own message differently than its neighbours do. */
    OWN_ROW_UNCOMPRESSED,
    /** Uploads to a server are dropped. */
    LOST_UPLOADS,
    /** Churn, without a server. */
    CHURN,
    /** A trace that keeps some clients away more than others, without a server. */
    UNEVEN_CHURN,
    CHURN_WITH_DELAY,
    REORDERING_WITH_DELAY,
    CHURN_WITH_STALENESS,
    PARTITIONS,
    CRASHES,
    /** Any crash without a server, also one before the first round. */
    GOSSIP_CRASHES,
    CHANGING_GRAPH,
    PAIRS,
    /** A trigger, if the exchanges that it saves would take time. */
    TIMED_TRIGGER,
    TRIGGER,
    /** Without a server, the columns of W do not sum to 1. */
    UNEVEN_WEIGHTS,
    /** Computing or sending takes virtual time, in which clients miss the rings of their clocks. */
    DURATIONS,
    LOCAL_STEPS,
    /** Local steps in pairwise exchanges or on a changing graph. */
    LOCAL_STEPS_ON_CHANGING_LINKS,
    /** Not all clients get the same mean. */
    SPARSE_GRAPH,
    DIFFERENT_STARTS,
    EQUAL_STARTS,
    /** The model is one array of numbers. */
    NO_LAYERS,
    /** A server hears only some clients in a round. */
    PARTIAL_PARTICIPATION,
    /** A consensus operator other than the weighted mean. */
    DEFENCE
}
