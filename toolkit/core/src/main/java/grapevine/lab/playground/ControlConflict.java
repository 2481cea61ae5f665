package grapevine.lab.playground;

import grapevine.lab.playground.PlayControls.Control;
import grapevine.lab.playground.PlayControls.Option;
import grapevine.lab.setup.Setup;
import grapevine.lab.warnings.OptionWarnings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the controls that stand in the way of a refused choice, by trying the choice with their plainest options.
 *
 * @param start the settings before the choice, as a new run would have them
 */
record ControlConflict(PlayedRun run, Setup start, Option choice) {

    /** The conflict in a sentence; empty if no other control would help. */
    Optional<String> words(List<Control> controls, Control chosen) {
        List<Control> others = controls.stream()
                .filter(other -> !other.equals(chosen))
                .filter(other -> other.plainest()
                        .filter(plain -> !plain.holds().test(start))
                        .isPresent())
                .toList();
        if (!worksWithPlain(others)) return Optional.empty();
        List<Control> needed = others;
        for (Control other : others) {
            List<Control> fewer =
                    needed.stream().filter(one -> !one.equals(other)).toList();
            if (worksWithPlain(fewer)) needed = fewer;
        }
        if (needed.isEmpty()) return Optional.empty();
        return Optional.of(choice.label() + " does not work with " + listed(needed, other -> other.label(start))
                + ". It works with " + listed(needed, other -> plain(other).label()) + ".");
    }

    private boolean worksWithPlain(List<Control> controls) {
        try {
            Setup setup = start;
            for (Control control : controls) setup = plain(control).change().apply(setup, 0);
            run.restart(choice.change().apply(setup, 0), note -> {}).tried().close();
            return true;
        } catch (RuntimeException refused) {
            return false;
        }
    }

    private static Option plain(Control control) {
        return control.plainest().orElseThrow();
    }

    private static String listed(List<Control> controls, Function<Control, String> label) {
        return OptionWarnings.listed(controls.stream()
                .map(control -> control.name() + " \"" + label.apply(control) + "\"")
                .toList());
    }
}
