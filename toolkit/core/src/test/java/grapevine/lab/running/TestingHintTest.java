package grapevine.lab.running;

import static org.junit.jupiter.api.Assertions.assertEquals;

import grapevine.simulation.Observation;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestingHintTest {
    @Test
    void aLongRunThatMostlyTestsIsToldACallThatItHasNotMade() {
        Observation usual = new Observation(), sampled = new Observation(null, List.of(), null, 1000);
        assertEquals(" · testing takes 90 %: try evaluateOn(1000)", TestingHint.text(18, 2, usual, 10_000));
        assertEquals(" · testing takes 90 %: try evaluateEvery(50)", TestingHint.text(18, 2, usual, 1000));
        assertEquals(" · testing takes 90 %: try evaluateEvery(50)", TestingHint.text(18, 2, sampled, 10_000));
        assertEquals("", TestingHint.text(18, 2, new Observation(5, List.of(), null, 1000), 10_000));
        assertEquals("", TestingHint.text(8, 1, usual, 10_000));
        assertEquals("", TestingHint.text(18, 20, usual, 10_000));
    }
}
