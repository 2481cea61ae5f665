package grapevine.lab.store;

import grapevine.lab.keys.StoredKey;

/** A run of a sweep or of a claim, whose result a file may hold. */
public interface StoredRun extends ReuseCheck.Repeatable {
    StoredKey key();

    /** The call that creates it. */
    String call();
}
