package grapevine.simulation.internal.plan;

import grapevine.core.Compression;

/** The rules for messages in which releases differ. The defaults are today's. */
public interface ChannelRules {
    /** Whether the declared kinds apply. Otherwise every part is a model. */
    default boolean readsKinds() {
        return true;
    }

    /** Whether merges take CHOCO's step, and a server centres a defence on the uploads as they arrive. */
    default boolean correctsMerges() {
        return true;
    }

    /** Whether an uploaded model is compressed as its difference from its reference. */
    default boolean compressesUpdates() {
        return true;
    }

    /** Whether integers and a server's answers are counted as if they were compressed. */
    default boolean countsAllAsCompressed() {
        return false;
    }

    /** Whether the neighbours' copy of a client's message stays as it is while the client sends nothing. */
    default boolean keepsUnsentCopies() {
        return true;
    }

    /** What compresses if the user has chosen this. */
    default Compression compressor(Compression chosen) {
        return chosen;
    }
}
