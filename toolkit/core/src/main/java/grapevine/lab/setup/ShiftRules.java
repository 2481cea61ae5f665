package grapevine.lab.setup;

import static grapevine.base.Records.require;

import grapevine.core.Task;
import grapevine.data.Poisoning;
import grapevine.tasks.Classification;
import grapevine.tasks.Regression;
import grapevine.tasks.models.ShiftedData;

/** Refuses the settings that cannot follow a shift of the data. */
final class ShiftRules {
    private static final String NEEDS = "shift(shift) needs ";

    private ShiftRules() {}

    static void check(Setup setup) {
        if (!(setup.learning() instanceof FromData from) || from.shift() == null) return;
        require(!setup.centralized(), NEEDS + "separate clients, got centralized(); leave out one of the two");
        require(
                from.encoder().isEmpty(),
                NEEDS + "a model that reads the inputs as they are, got one that encodes them beforehand");
        require(
                setup.attack() == null || !(setup.attack().underlying() instanceof Poisoning),
                NEEDS + "attacks on messages, got one that poisons data; let the shift change the attackers' examples");
        require(
                !ShiftedData.hasArrivals(from.shift())
                        || !ForkRules.privacy(setup).contains(true),
                NEEDS + "all examples from the start under differential privacy, got arrived(example);"
                        + " the early ones would be drawn more often than epsilon allows for");
    }

    static void checkOrClose(Task task) {
        try {
            require(
                    task instanceof Classification || task instanceof Regression,
                    NEEDS + "classification or regression, got " + task);
            require(
                    task.statistics().sent() == 0 && !task.statistics().local(),
                    NEEDS + "a model that estimates no statistics, got batch normalisation; use group normalisation");
        } catch (RuntimeException refused) {
            task.close();
            throw refused;
        }
    }
}
