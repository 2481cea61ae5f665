package grapevine.data.sampling;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopiesTest {

    private static List<int[]> together(int wanted, float... rows) {
        return Copies.together(
                IntStream.range(0, rows.length).toArray(), i -> (int) rows[i], i -> 0, new int[] {wanted});
    }

    @Test
    void differentRowsKeepTheirOrder() {
        List<int[]> parts = together(2, 5, 3, 4, 1);
        assertArrayEquals(new int[] {0, 1}, parts.get(0));
        assertArrayEquals(new int[] {2, 3}, parts.get(1));
    }

    @Test
    void copiesAreOnOneSide() {
        // 7 is there three times, too often for two places; then come 8 and 9
        List<int[]> parts = together(2, 7, 8, 7, 9, 7, 6);
        assertArrayEquals(new int[] {1, 3}, parts.get(0));
        assertArrayEquals(new int[] {0, 2, 4, 5}, parts.get(1));
    }

    @Test
    void oneRowAtLeastIsDrawnWhereThereAreTwo() {
        assertArrayEquals(new int[] {2, 3}, together(1, 7, 7, 8, 8, 7).get(0));
        assertEquals(0, together(1, 7, 7, 7).get(0).length);
    }
}
