package grapevine.simulation.network;

import grapevine.checkpoint.parts.SavedNetwork.StoreKey;
import grapevine.checkpoint.parts.SavedNetwork.Use;

/**
 * The identity of a message from round to round.
 *
 * @param name empty if it has none
 * @param call its position among the unnamed messages of an exchange; 0 if it has a name
 * @param number gives each message its own random numbers
 */
public record MessageId(String name, int call, long number) {
    public static final String UNNAMED = "";
    public static final int ALL = -1;

    public MessageId(String name, int call) {
        this(
                name,
                call,
                name.isEmpty()
                        ? call
                        : name.chars().asLongStream().reduce(1, (hash, next) -> hash * 0x100000001B3L + next));
    }

    boolean named() {
        return !name.isEmpty();
    }

    /** The identity with the random numbers of the position that the sender declares, if it does. */
    MessageId as(MessageSpec spec) {
        return spec.position().isPresent()
                ? new MessageId(name, call, spec.position().getAsInt())
                : this;
    }

    StoreKey key(Use use, int one, int other) {
        return new StoreKey(use, name, call, one, other);
    }
}
