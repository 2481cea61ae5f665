package grapevine.core.traits;

/** A graph gives a defence too few rows. That is no reason to refuse a run in which only absences cause it. */
public final class TooFewRowsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public TooFewRowsException(String message) {
        super(message);
    }
}
