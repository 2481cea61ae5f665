package grapevine.core.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"0.123456789012345", "1.6E-4", "8.0", "Infinity", "NaN"})
    void aTypedNumberKeepsAllItsDigits(String typed) {
        assertEquals(typed, NumberText.asTyped(Double.parseDouble(typed)));
    }
}
