package grapevine.algorithms;

import grapevine.base.Records;

/**
 * A pacing function: the share of its examples that a client uses in each part of a {@linkplain CurriculumFedAvg
 * curriculum}.
 *
 * <pre>
 *   g(p) = start + (1 - start) f(p / end)   while p &lt; end, then 1;    p in [0, 1] is the share of the steps done    (1)
 * </pre>
 *
 * <pre>{@code new Pacing(Pacing.Family.QUADRATIC, 0.2, 0.8)}</pre>
 *
 * <p>Wu, Dyer, Neyshabur, <a href="https://arxiv.org/abs/2012.03107">When Do Curricula Work?</a>, ICLR 2021, where start is
 * b and end is a.
 *
 * @param family f in (1)
 * @param start the share of the examples in the first step, in (0, 1]
 * @param end the share of the steps after which all examples are used, in (0, 1]
 */
public record Pacing(Family family, double start, double end) {

    /** How the share grows, from f(0) = 0 to f(1) = 1. */
    public enum Family {
        /** f(u) = u. */
        LINEAR,
        /** f(u) = u^2. */
        QUADRATIC,
        /** f(u) = sqrt(u). */
        ROOT,
        /** f(u) = (exp(10 u) - 1) / (exp(10) - 1). */
        EXPONENTIAL,
        /** f(u) = 0 until u = 1. */
        STEP
    }

    public Pacing {
        Records.require(family != null, "Pacing(family, start, end) needs a family, got null");
        Records.require(start > 0 && start <= 1, "Pacing(family, start, end) needs 0 < start <= 1, got " + start);
        Records.require(end > 0 && end <= 1, "Pacing(family, start, end) needs 0 < end <= 1, got " + end);
    }

    /** Starts with a fifth of the examples, and uses all after four fifths of the steps. */
    public Pacing(Family family) {
        this(family, 0.2, 0.8);
    }

    /** g(p) in (1), for p >= 0. */
    public double share(double progress) {
        Records.require(progress >= 0, "share(progress) needs progress >= 0, got " + progress);
        double u = progress / end;
        if (u >= 1) return 1;
        double f =
                switch (family) {
                    case LINEAR -> u;
                    case QUADRATIC -> u * u;
                    case ROOT -> Math.sqrt(u);
                    case EXPONENTIAL -> Math.expm1(10 * u) / Math.expm1(10);
                    case STEP -> 0;
                };
        return start + (1 - start) * f; // (1)
    }
}
