package grapevine.lab.warnings;

import grapevine.lab.code.CellCode;
import grapevine.lab.code.Text;
import grapevine.lab.setup.Setup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Names the calls of DJL in a notebook's algorithm, defence or attack that do not give what a user of NumPy expects. */
final class ArrayCallNotes {

    private static final String UNSEEDED =
            "ignores the experiment's seed, so the run cannot be repeated; use the random"
                    + " numbers that the round, the client or the attack is given";
    private static final Map<String, String> SURPRISES = Map.of(
            "median",
            "gives the lower of the two middle values for an even count, and without axes reduces only the last one;"
                    + " for NumPy's median, average the middle rows of X.sort(0)",
            "randomNormal",
            UNSEEDED,
            "randomUniform",
            UNSEEDED,
            "randomInteger",
            UNSEEDED,
            "randomPermutation",
            UNSEEDED);

    private static final ClassValue<List<String>> NOTES = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            CellCode code = new CellCode();
            try {
                code.add(type);
            } catch (IllegalArgumentException kernelHidesItsCode) {
                return List.of();
            }
            return code.arrayCalls.stream()
                    .filter(SURPRISES::containsKey)
                    .map(call -> Text.name(type) + " calls DJL's " + call + ", which " + SURPRISES.get(call) + ".")
                    .toList();
        }
    };

    private ArrayCallNotes() {}

    static Stream<String> of(Setup setup) {
        Object attack = setup.attack() == null ? null : setup.attack().underlying();
        return Stream.of(setup.algorithm(), setup.consensus(), attack)
                .filter(Objects::nonNull)
                .flatMap(value -> NOTES.get(value.getClass()).stream());
    }
}
