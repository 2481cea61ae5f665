package grapevine.data.internal.coupling;

/**
 * A step through which one row of the user's data can change more than one training example.
 *
 * @param step as a warning names it
 * @param remedy how to do without it
 */
public record Coupling(Kind kind, String step, String remedy) {
    /** A table's encoding is fitted on the rows of all clients. */
    public static final Coupling TABLE = new Coupling(
            Kind.SHARED,
            "the table's means, deviations and categories",
            "encode the rows with public numbers, and pass a Dataset");

    /** A single target is standardised over the rows of all clients. */
    public static final Coupling TARGET_SCALE = new Coupling(
            Kind.SHARED, "the scale of the target", "scale it by public numbers, and pass Dataset.numeric(...)");

    /** A row is part of several windows. */
    public static final Coupling WINDOWS =
            new Coupling(Kind.WITHIN_CLIENT, "overlapping windows", "protect whole clients with DpFedAvg");

    private static final String TEST_SPLIT = "the test split";

    /** How far a row reaches. */
    public enum Kind {
        /** It decides which examples the clients have. With public data, this only sets the experiment up. */
        SELECTION,
        /** It enters examples of any client. */
        SHARED,
        /** It changes only examples of its own client. */
        WITHIN_CLIENT
    }

    /** Test rows that are chosen by their positions or their number. */
    public static Coupling testSplit(String remedy) {
        return new Coupling(Kind.SELECTION, TEST_SPLIT, remedy);
    }

    public boolean isTestSplit() {
        return step.equals(TEST_SPLIT);
    }

    /** An optional step that chooses examples by their positions. */
    public static Coupling byPosition(String call) {
        return new Coupling(Kind.SELECTION, call + ", which chooses by position", "leave it out");
    }
}
