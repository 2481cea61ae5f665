package grapevine.lab.store;

import com.google.gson.JsonObject;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.History;
import grapevine.lab.setup.Setup;
import grapevine.simulation.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@link FirstRounds} of each call of a run with a user's code, by which a later run checks its checkpoints. */
final class CheckpointProbes {
    private static final String NAME = "firstRounds";
    private static final int MOST = 101; // the first call, and as many as may have kept checkpoints

    private final Setup setup;
    private final Simulation<?> loop;
    private List<FirstRounds> taken = new ArrayList<>();
    private int due = -1; // the round

    CheckpointProbes(Setup setup, Simulation<?> loop) {
        this.setup = setup;
        this.loop = loop;
    }

    /** A call begins. One that continues the run is observed after one round, so that a loop of calls repeats few. */
    void begin() {
        due = loop.round() == 0 ? FirstRounds.roundOf(setup) : loop.round() + 1;
    }

    void afterRound() {
        if (loop.round() != due) return;
        if (taken.size() == MOST) taken.remove(1);
        taken.add(FirstRounds.of(loop.latest(), setup));
    }

    void writeTo(JsonObject saved) {
        if (!taken.isEmpty()) saved.add(NAME, RunResult.GSON.toJsonTree(taken));
    }

    /** The run goes on from a saved one. */
    void adopt(JsonObject saved) {
        taken = new ArrayList<>(in(saved));
    }

    static List<FirstRounds> in(JsonObject saved) {
        return saved.has(NAME) ? List.of(RunResult.GSON.fromJson(saved.get(NAME), FirstRounds[].class)) : List.of();
    }

    /** The first numbers of a checkpoint after the present round; empty if checking them would repeat all its rounds. */
    Optional<FirstRounds> next(Checkpoint saved) {
        Stream<FirstRounds> measured = saved.history().isEmpty()
                ? Stream.empty()
                : Stream.of(FirstRounds.after(loop.round(), new History(saved.history())));
        return Stream.concat(in(saved.experiment().getAsJsonObject()).stream(), measured)
                .filter(first -> first.round() > loop.round() && first.round() < saved.round())
                .min(Comparator.comparingInt(FirstRounds::round));
    }
}
