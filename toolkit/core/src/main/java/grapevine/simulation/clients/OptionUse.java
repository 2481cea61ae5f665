package grapevine.simulation.clients;

import grapevine.core.GradientTransform;
import grapevine.core.LocalOptimizer;
import grapevine.core.TrainingOption;
import grapevine.simulation.plan.TrainingSettings;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where the options that change a gradient have acted in a round. Nobody knows which gradient a step was given, so an
 * option that may have acted twice, or never, is named and not refused.
 */
final class OptionUse {
    final Set<TrainingOption> inGradients = new LinkedHashSet<>(), inGivenSteps = new LinkedHashSet<>();
    final Set<TrainingOption> anywhere = new LinkedHashSet<>();
    boolean stepped; // with a given gradient

    /** The options that change a gradient. */
    static List<TrainingOption> of(TrainingSettings options) {
        return options.trainWith().stream()
                .filter(option -> option instanceof GradientTransform || option instanceof LocalOptimizer)
                .toList();
    }

    /** Adds what another party has done. */
    void add(OptionUse other) {
        inGradients.addAll(other.inGradients);
        inGivenSteps.addAll(other.inGivenSteps);
        anywhere.addAll(other.anywhere);
    }

    /** Sentences without their subject and their full stop, for the server's use and that of all clients. */
    static List<String> doubts(TrainingSettings experiment, OptionUse clients, OptionUse server) {
        List<String> doubts = new ArrayList<>();
        for (TrainingOption option : clients.inGradients)
            if (Stream.concat(clients.inGivenSteps.stream(), server.inGivenSteps.stream())
                    .anyMatch(option.getClass()::isInstance))
                doubts.add("has applied " + option.getClass().getSimpleName() + " both in gradient() and in step;"
                        + " unless it should act twice, take rawGradient()");
        for (TrainingOption option : of(experiment))
            if (server.stepped && !clients.anywhere.contains(option) && !server.anywhere.contains(option))
                doubts.add("has taken a step without " + option.getClass().getSimpleName()
                        + ", since a server has no options by itself; call step on server.model().with(new "
                        + option.getClass().getSimpleName() + "(...))");
        return doubts;
    }
}
