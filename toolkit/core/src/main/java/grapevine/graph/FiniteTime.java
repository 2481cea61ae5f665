package grapevine.graph;

import java.util.Locale;

/**
 * The theory of sublinear gossip without learning: when clients agree and, in discrete rounds, how close they get.
 *
 * <pre>
 *   dx_i/dt = gamma sum_j w_ij phi_p(x_j - x_i),    phi_p(z) = sign(z) |z|^(2p-1)              (1)
 *   V       = sum_i (x_i - x_bar)^2,    B_ij = w_ij^(1/p),    L(B) its Laplacian
 *   dV/dt   = -2 gamma sum_links w_ij |x_j - x_i|^(2p) ≤  -2 gamma lambda_2(L(B))^p V^p       (2)
 *   V(t)    = 0 from T* = V(0)^(1-p) / (2 gamma (1-p) lambda_2(L(B))^p) on                     (3)
 * </pre>
 *
 * <p>For p ≤ 1, the sum of p-th powers is at least the p-th power of the sum, and sum_links B_ij (x_j - x_i)^2 >=
 * lambda_2(L(B)) V. This gives (2), and integrating it gives (3). The paper has 4 instead of 2 in both places, so half
 * of T*. That holds on many graphs, but not on all: two clients meet exactly at (3), and with p near 1, V falls like
 * exp(-2 gamma lambda_2 t), not twice as fast. In d dimensions, (3) applies to the coordinate with the largest V, and
 * the total V(0) gives an upper bound.
 *
 * <p>In discrete rounds, x_i(t+1) = x_i(t) + gamma sum_j w_ij phi_p(x_j - x_i). With lambda_n the largest eigenvalue of
 * L(W) and |w| = sum_links w_ij:
 *
 * <pre>
 *   V(t+1) - V(t) ≤  sum_links w_ij (gamma^2 lambda_n |z|^(4p-2) - 2 gamma |z|^(2p))          (4)
 *                 ≤  2 gamma (1-p)/p (|w| a^(2p) - (lambda_2(L(B)) V)^p)                      (5)
 *   a             = (gamma lambda_n / 2)^(1/(2-2p))                                           (6)
 *   V(t)          ≤  |w|^(1/p) a^2 / lambda_2(L(B)) + 2 gamma (1-p)/p |w| a^(2p)  in the end  (7)
 * </pre>
 *
 * <p>(4) is the square of the step, in which ||sum w phi||^2 ≤ lambda_n sum w phi^2. At the difference a, the term of
 * an edge in (4) changes its sign; (5) is the best bound that is linear in |z|^(2p). By (5), V falls whenever it is
 * above the first part of (7); the second part is the most by which V rises in one round. In d dimensions, (7) holds
 * for each coordinate.
 *
 * <p>(1) to (3): Chen, Wang, Carin, Tao, <a href="https://arxiv.org/abs/2111.02949">Finite-Time Consensus Learning for
 * Decentralized Optimization with Nonlinear Gossiping</a>, after Wang, Xiao, <a
 * href="https://doi.org/10.1109/TAC.2010.2041610">Finite-Time Consensus Problems for Networks of Dynamic Agents</a>,
 * IEEE Transactions on Automatic Control 55(4), 2010.
 *
 * @param weights w_ij = w_ji >= 0, shape (n, n), of a connected graph; the diagonal does not matter
 * @param p in [1/2, 1)
 * @param gamma > 0
 */
public record FiniteTime(double[][] weights, double p, double gamma) {

    public FiniteTime {
        weights = Laplacian.symmetric("FiniteTime", weights);
        require(
                p >= 0.5 && p < 1,
                "0.5 <= p < 1, where couplings are sublinear, got %s; new LinearGossip(weights, gamma) is for p = 1",
                p);
        require(gamma > 0 && gamma < Double.POSITIVE_INFINITY, "gamma > 0, got %s", gamma);
        require(
                Laplacian.eigenvalues(weights)[1] > 1e-12,
                "weights that connect the clients, got lambda_2 = 0: the graph has groups without a link between them");
    }

    /** Uses the weights of a mixing matrix. */
    public FiniteTime(MixingMatrix mixing, double p, double gamma) {
        this(Laplacian.of("FiniteTime", mixing), p, gamma);
    }

    /** Uses weight 1 on every link. */
    public FiniteTime(Topology topology, double p, double gamma) {
        this(Laplacian.unit("FiniteTime", topology), p, gamma);
    }

    /** T* of (3): from then on V = 0, for all initial models with this V(0). */
    public double time(double V0) {
        return Math.pow(V0, 1 - p) / (2 * gamma * (1 - p) * Math.pow(connectivity(), p));
    }

    /** T* as the paper has it, half of {@link #time}. */
    public double paperTime(double V0) {
        return time(V0) / 2;
    }

    /** The right side of (2): V falls at least this fast. */
    public double slope(double V) {
        return -2 * gamma * Math.pow(connectivity() * V, p);
    }

    /** lambda_2(L(B)). */
    public double connectivity() {
        double[][] B = new double[weights.length][weights.length];
        for (int i = 0; i < B.length; i++) for (int j = 0; j < B.length; j++) B[i][j] = Math.pow(weights[i][j], 1 / p);
        return Laplacian.eigenvalues(B)[1];
    }

    /** a of (6): two clients that are closer than this may overshoot. */
    public double reach() {
        double[] values = Laplacian.eigenvalues(weights);
        return Math.pow(gamma * values[values.length - 1] / 2, 1 / (2 - 2 * p));
    }

    /** The first part of (7): in discrete rounds, V falls whenever it is above this. */
    public double threshold() {
        return Math.pow(total(), 1 / p) * reach() * reach() / connectivity();
    }

    /** The right side of (7): in discrete rounds, V falls below this and stays there. */
    public double floor() {
        return threshold() + 2 * gamma * (1 - p) / p * total() * Math.pow(reach(), 2 * p);
    }

    /** |w|. */
    private double total() {
        double sum = 0;
        for (int i = 0; i < weights.length; i++) for (int j = 0; j < i; j++) sum += weights[i][j];
        return sum;
    }

    private static void require(boolean holds, String message, Object... values) {
        if (!holds)
            throw new IllegalArgumentException("FiniteTime needs " + String.format(Locale.ROOT, message, values));
    }

    /** The number of clients, p and gamma. */
    @Override
    public String toString() {
        return "FiniteTime for " + weights.length + " clients, p = " + p + ", gamma = " + gamma;
    }
}
