package grapevine.base;

/**
 * A share of a count, as a whole number. In floating point 0.07 * 100 is just above 7, and 0.29 * 100 just below 29, so a
 * product that differs from a whole number only by rounding is that number.
 */
public final class Shares {
    private static final double ROUNDING = 2e-15; // relative; enough for a share that took a few operations

    private Shares() {}

    /** The least whole number that is at least this share of the count. */
    public static int ceil(double share, int count) {
        return (int) ceil(share, (long) count);
    }

    /** The least whole number that is at least this share of a large count. */
    public static long ceil(double share, long count) {
        return (long) Math.ceil(product(share, count));
    }

    /** The greatest whole number that is at most this share of the count. */
    public static int floor(double share, int count) {
        return (int) Math.floor(product(share, count));
    }

    private static double product(double share, long count) {
        double product = share * count, whole = Math.rint(product);
        return Math.abs(product - whole) <= ROUNDING * whole ? whole : product;
    }
}
