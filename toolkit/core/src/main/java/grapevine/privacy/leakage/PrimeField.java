package grapevine.privacy.leakage;

import java.math.BigInteger;
import org.apache.commons.math3.fraction.BigFraction;

/** Fractions modulo a prime of 50 bits: arithmetic without rounding, on numbers that do not grow. */
final class PrimeField {
    private static final BigInteger PRIME =
            BigInteger.valueOf(987_654_321_987_654L).nextProbablePrime();
    private static final long P = PRIME.longValueExact();
    private static final double ULPS = 4; // by which a weight may miss the fraction that was meant

    private PrimeField() {}

    static long plus(long a, long b) {
        return a + b >= P ? a + b - P : a + b;
    }

    static long minus(long a, long b) {
        return a < b ? a - b + P : a - b;
    }

    /** The quotient is off by at most 1, so the remainder is right although both products overflow. */
    static long times(long a, long b) {
        long quotient = (long) ((double) a * (double) b / (double) P), rest = a * b - quotient * P;
        return rest < 0 ? rest + P : rest >= P ? rest - P : rest;
    }

    static long inverse(long a) {
        return BigInteger.valueOf(a).modInverse(PRIME).longValueExact();
    }

    /** The simple fraction that a weight >= 0 stands for, such as 1/3 for 0.3333333333333333; by continued fractions. */
    static long of(double weight) {
        BigFraction exact = new BigFraction(weight);
        BigInteger above = exact.getNumerator(), below = exact.getDenominator();
        BigInteger p = BigInteger.ONE, q = BigInteger.ZERO, earlierP = BigInteger.ZERO, earlierQ = BigInteger.ONE;
        do {
            BigInteger[] division = above.divideAndRemainder(below);
            BigInteger nextP = division[0].multiply(p).add(earlierP),
                    nextQ = division[0].multiply(q).add(earlierQ);
            earlierP = p;
            earlierQ = q;
            p = nextP;
            q = nextQ;
            above = below;
            below = division[1];
        } while (below.signum() != 0 && Math.abs(p.doubleValue() / q.doubleValue() - weight) > ULPS * Math.ulp(weight));
        return p.multiply(q.modInverse(PRIME)).mod(PRIME).longValueExact();
    }
}
