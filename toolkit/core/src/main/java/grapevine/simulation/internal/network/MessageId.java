package grapevine.simulation.internal.network;

import grapevine.checkpoint.internal.SavedNetwork.StoreKey;
import grapevine.checkpoint.internal.SavedNetwork.Use;

/**
 * The identity of a message from round to round.
 *
 * @param name empty if it has none
 * @param call its position among the unnamed messages of an exchange; 0 if it has a name
 */
public record MessageId(String name, int call) {
    public static final String UNNAMED = "";
    public static final int ALL = -1;

    boolean named() {
        return !name.isEmpty();
    }

    /** Gives each message its own random numbers. */
    long number() {
        return named() ? name.chars().asLongStream().reduce(1, (hash, next) -> hash * 0x100000001B3L + next) : call;
    }

    StoreKey key(Use use, int one, int other) {
        return new StoreKey(use, name, call, one, other);
    }
}
