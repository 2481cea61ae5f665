package grapevine.charts.latex;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.Experiment;
import grapevine.Sweep;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatexTextTest {
    private static List<String> table(String name) {
        return Sweep.of(Experiment.ring(3).consensusOnly())
                .algorithm(name, e -> e)
                .run(1)
                .latex()
                .lines()
                .toList();
    }

    @Test
    void greekLettersAndMathematicalSignsBecomeCommands() {
        assertEquals(
                "$\\Delta$$_t$ $\\approx$ 10$^-$$^3$ \\\\", table("Δₜ ≈ 10⁻³").get(6));
        String alphabet = "ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩαβγδεζηθικλμνξοπρςστυφχψω";
        assertTrue(String.join("", table(alphabet)).chars().allMatch(c -> c < 128));
    }

    @Test
    void hyphensStayHyphensAndAccentsJoinTheirLetters() {
        assertEquals(
                "-{}-fast é \\\\",
                table("--fast\0e" + Character.toString(0x301)).get(6));
    }

    @Test
    void aTableSaysWhatItsOtherLettersNeed() {
        assertEquals(
                "% needs XeLaTeX or LuaLaTeX, \\usepackage{fontspec} and a font that has 葡 萄",
                table("葡萄 葡").get(1));
        assertEquals("% needs \\usepackage[T1]{fontenc} for ą", table("Śląsk").get(1));
    }
}
