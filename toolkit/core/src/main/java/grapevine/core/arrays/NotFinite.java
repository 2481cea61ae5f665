package grapevine.core.arrays;

/** Thrown when a client's numbers are no longer finite. The run is kept as it was one round earlier. */
public final class NotFinite extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** The message names the client, the round and possible causes. */
    public NotFinite(String message) {
        super(message);
    }
}
