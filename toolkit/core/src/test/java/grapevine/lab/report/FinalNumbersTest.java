package grapevine.lab.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalNumbersTest {
    private static FinalNumbers pair(String metric, double stored, double repeated, Tolerance tolerance) {
        FinalNumbers numbers = new FinalNumbers();
        numbers.add("", Map.of(metric, stored), Map.of(metric, repeated), tolerance);
        return numbers;
    }

    /** Most pairs are measured: on two instruction sets, or with another seed or a rate that is 0.1 % higher. */
    @ParameterizedTest
    @CsvSource({
        "UP_TO_ROUNDING, 32, 50, V, 15.0458, 15.0457981",
        "UP_TO_ROUNDING, 32, 500, loss, 0.63700, 0.63706",
        "UP_TO_ROUNDING, 32, 150, consensusDistance, 7.62e-7, 7.58e-7",
        "UP_TO_ROUNDING, 32, 150, V, 4.64e-12, 0",
        "UP_TO_ROUNDING, 64, 300, consensusDistance, 1.8e-17, 2.4e-17",
        "UP_TO_ROUNDING, 64, 300, E_t, 2.6e-33, 4.6e-33",
        "DIFFERENT, 32, 50, loss, 1.57000, 1.56936",
        "DIFFERENT, 32, 1000000, loss, 1.57, 1.56",
        "DIFFERENT, 32, 50, loss, 1e-9, 2e-9",
        "DIFFERENT, 32, 50, loss, 0, 1e-12",
        "DIFFERENT, 32, 50, V, 1.04e-9, 1.63e-9",
        "DIFFERENT, 64, 80, consensusDistance, 1.69e-8, 2.11e-8",
        "DIFFERENT, 64, 80, V, 2.27e-15, 3.56e-15",
        "DIFFERENT, 32, 50, loss, 1, NaN",
        "DIFFERENT, 32, 50, V, 1, Infinity",
        "DIFFERENT, 32, 50, V, -Infinity, Infinity",
        "EQUAL, 32, 50, loss, NaN, NaN",
        "EQUAL, 32, 50, loss, 0.0, -0.0"
    })
    void roundingIsToldFromDifferences(
            FinalNumbers.Match match, int bits, int rounds, String metric, double stored, double repeated) {
        Tolerance tolerance = bits == 32 ? Tolerance.ofFloat32(rounds, 8) : Tolerance.ofFloat64(8);
        assertEquals(match, pair(metric, stored, repeated, tolerance).match());
    }

    @Test
    void differentNumbersNeverLookEqual() {
        assertEquals(
                List.of(
                        "The repetition differs in 1 of 1 final numbers:",
                        "  V: 15.045800 in the picture, 15.045802 here (+2.0e-06)"),
                pair("V", 15.0458, 15.045802, Tolerance.ofFloat64(8))
                        .verdict()
                        .lines()
                        .toList());
    }
}
