package grapevine.data;

import java.util.stream.IntStream;

/**
 * Draws clients in proportion to their share times their room, which each draw reduces by one.
 *
 * <p>A scan over all clients defines the result, and stored runs rely on its rounding. A tree of sums finds the same client
 * in logarithmic time, unless the random number falls so close to a border that only the scan can tell.
 */
final class ClientLottery {
    private static final double FADED =
            1e-100; // a total at which the tree is scaled anew, long before shares underflow
    private static final int EXP_ERROR = 4096; // in units of the last place, for any logarithm that does not underflow

    private final double[] logs;
    private final int[] room;
    private final int leaves;
    private final double[] sums; // node k has the children 2 k and 2 k + 1
    private double[] shares;

    /**
     * @param logs the logarithms of the shares
     * @param room is changed by the draws
     */
    ClientLottery(double[] logs, int[] room) {
        this.logs = logs;
        this.room = room;
        leaves = 2 * Integer.highestOneBit(room.length);
        sums = new double[2 * leaves];
    }

    /** The client for a random number in [0, 1); some client must have room. */
    int draw(double uniform) {
        if (sums[1] < FADED) scale();
        double rest = uniform * sums[1], error = (4.0 * room.length + EXP_ERROR) * Math.ulp(1.0) * sums[1];
        int node = 1;
        while (node < leaves) {
            node *= 2;
            if (rest >= sums[node]) rest -= sums[node++];
        }
        int client = rest > error && rest < sums[node] - error ? node - leaves : scan(uniform);
        sums[leaves + client] = shares[client] * --room[client];
        for (int k = (leaves + client) / 2; k > 0; k /= 2) sums[k] = sums[2 * k] + sums[2 * k + 1];
        return client;
    }

    private void scale() {
        shares = scaledShares();
        for (int i = 0; i < room.length; i++) sums[leaves + i] = shares[i] * room[i];
        for (int k = leaves - 1; k > 0; k--) sums[k] = sums[2 * k] + sums[2 * k + 1];
    }

    /** The shares of the clients that have room, scaled so that the largest is 1. */
    private double[] scaledShares() {
        double most = IntStream.range(0, room.length)
                .filter(i -> room[i] > 0)
                .mapToDouble(i -> logs[i])
                .max()
                .orElseThrow();
        return IntStream.range(0, room.length)
                .mapToDouble(i -> room[i] > 0 ? Math.exp(logs[i] - most) : 0)
                .toArray();
    }

    /** The definition of {@link #draw}, which leaves the room as it is. */
    int scan(double uniform) {
        double[] now = scaledShares();
        double sum = 0;
        for (int i = 0; i < now.length; i++) sum += now[i] * room[i];
        double rest = uniform * sum;
        int drawn = -1;
        for (int i = 0; i < now.length && (drawn < 0 || rest >= 0); i++)
            if (now[i] > 0) {
                drawn = i;
                rest -= now[i] * room[i];
            }
        return drawn;
    }
}
