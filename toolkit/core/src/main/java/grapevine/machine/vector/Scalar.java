package grapevine.machine.vector;

/**
 * A number that is the same for a whole row of a {@link Loop}: a constant, or an argument with a number for each row.
 *
 * @param argument its place among the loop's scalar arguments; -1 for a constant
 * @param constant 0 for an argument
 */
public record Scalar(int argument, float constant) {
    /** The constant 1. */
    public static final Scalar ONE = of(1);

    /** A constant. */
    public static Scalar of(float constant) {
        return new Scalar(-1, constant);
    }

    /** The argument at this place. */
    public static Scalar argument(int place) {
        return new Scalar(place, 0);
    }

    /** Its value in a row. */
    float value(float[][] arguments, int row) {
        return argument < 0 ? constant : arguments[argument][row];
    }
}
