package grapevine.combinations;

import grapevine.Run;
import grapevine.fixtures.StandardError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The first rounds of a case.
 *
 * @param warnings those about its settings
 * @param outcome null if it was refused before it had sent a message or for an unused choice, with a message that says what it needs
 */
record Trial(List<String> warnings, Outcome outcome) {

    private static final int REMEMBERED = 50; // the checks of one seed share their trials
    private static final Map<Case, Trial> RECENT = new HashMap<>();

    static Trial of(Case c) {
        if (RECENT.size() > REMEMBERED) RECENT.clear();
        return RECENT.computeIfAbsent(c, Trial::run);
    }

    boolean refused() {
        return outcome == null;
    }

    private static Trial run(Case c) {
        Run[] run = {null};
        try {
            List<String> warnings = StandardError.warningsOf(() -> {
                run[0] = c.experiment().run(0);
                run[0].run(c.rounds());
            });
            // Notes on the results, such as accuracy at chance level, are not warnings about the settings.
            return new Trial(
                    warnings.stream()
                            .filter(line -> line.startsWith("warning: "))
                            .toList(),
                    Outcome.of(run[0]));
        } catch (IllegalArgumentException e) {
            boolean early = run[0] == null
                    || run[0].rounds() == 0
                    || run[0].history().last().messages() == 0
                    || String.valueOf(e.getMessage()).matches(".*; (leave out one of the two|choose the gamma 1)");
            if (early && String.valueOf(e.getMessage()).matches("(?s).* needs? .*, got .*"))
                return new Trial(List.of(), null);
            throw e;
        } finally {
            if (run[0] != null) run[0].close();
        }
    }
}
