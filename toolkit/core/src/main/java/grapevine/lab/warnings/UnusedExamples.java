package grapevine.lab.warnings;

import grapevine.base.Notice;
import grapevine.lab.code.Text;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Says how many training examples a split gives to no client. That may be intended, so it is a note. */
public final class UnusedExamples {
    private UnusedExamples() {}

    /** Prints each note once. */
    public static void print(Stream<Setup> setups) {
        setups.flatMap(setup -> note(setup).stream()).distinct().forEach(Notice.OPTION_EFFECT::print);
    }

    private static Optional<String> note(Setup setup) {
        if (!(setup.learning() instanceof FromData from)) return Optional.empty();
        int all, used;
        try {
            all = from.source().forSeed(setup.seed()).load().train().size();
            used = from.usedExamples(setup.topology().clients(), setup.centralized(), setup.streams());
        } catch (RuntimeException refused) {
            return Optional.empty(); // the run of this seed reports why, and a sweep goes on with the others
        }
        if (used >= all) return Optional.empty();
        return Optional.of(String.format(
                Locale.ROOT,
                "With seed %d, %s leaves %,d of the %,d training examples unused.",
                setup.seed(),
                Text.of(from.partition()),
                all - used,
                all));
    }
}
