package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.data.sampling.Bins;
import java.util.List;
import org.junit.jupiter.api.Test;

class BinsTest {

    @Test
    void classesHaveThreeDigitsWhereThoseTellThemApart() {
        assertEquals(List.of("below -0.951", "from -0.951", "from 12.0"), new Bins(-0.95112, 12).names());
    }

    @Test
    void classesOfTargetsThatHardlyDifferHaveNamesThatDo() {
        assertEquals(List.of("below 1000.1", "from 1000.1", "from 1000.2"), new Bins(1000.1, 1000.2).names());
        float next = Math.nextUp(1f);
        assertEquals(3, new Bins(1f, next).names().stream().distinct().count());
    }

    @Test
    void aThirdOfTheMasksIsSmallAThirdMediumAThirdLarge() {
        // 1, 3, 2, 4, 0, 4 of 4 pixels
        byte[] masks = {1, 0, 0, 0, 1, 1, 1, 0, 1, 1, 0, 0, 1, 1, 1, 1, 0, 0, 0, 0, 1, 1, 1, 1};
        double[] shares = new Samples(new float[24], new int[6], masks).coverage();
        assertArrayEquals(
                new int[] {0, 1, 1, 2, 0, 2}, Bins.quantiles(3, shares).labels(shares));
    }
}
