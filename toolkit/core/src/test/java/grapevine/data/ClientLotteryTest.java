package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientLotteryTest {
    @Test
    void aClientOwnsAStretchAsLongAsItsShareTimesItsRoom() {
        double[] logs = {0, Math.log(2), 0};
        double[] uniform = {0, 0.24, 0.26, 0.74, 0.76, 0.99};
        int[] drawn = Arrays.stream(uniform)
                .mapToInt(u -> new ClientLottery(logs, new int[] {2, 2, 2}).draw(u))
                .toArray();
        assertArrayEquals(new int[] {0, 0, 1, 1, 2, 2}, drawn);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1e-300, 1e-4, 0.01, 0.1, 1, 1e300})
    void theTreeDrawsTheClientOfTheScan(double alpha) {
        SplittableRandom random = new SplittableRandom(0);
        for (int clients : new int[] {1, 2, 3, 8, 64, 257}) {
            int[] room = random.ints(clients, 0, 6).toArray();
            ClientLottery lottery = new ClientLottery(Dirichlet.logs(alpha, clients, random), room);
            for (int left = Arrays.stream(room).sum(); left > 0; left--) {
                // with equal shares, such a fraction lies on a border, where rounding decides
                double uniform = left % 2 == 0 ? random.nextDouble() : random.nextInt(left) / (double) left;
                assertEquals(lottery.scan(uniform), lottery.draw(uniform));
            }
            assertArrayEquals(new int[clients], room);
        }
    }
}
