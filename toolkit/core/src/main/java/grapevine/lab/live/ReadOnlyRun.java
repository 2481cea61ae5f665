package grapevine.lab.live;

import com.google.gson.JsonObject;
import grapevine.checkpoint.Checkpoint;
import grapevine.core.Subject;
import grapevine.graph.Topology;
import grapevine.graph.UniformWeights;
import grapevine.lab.running.ChangedInputs;
import grapevine.lab.running.Runner;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.store.RunIdentity;
import grapevine.lab.store.Saved;
import java.util.List;

/**
 * Opens a saved run whose experiment cannot be made here, since its data or its code are missing or no longer fit its
 * state. Plain averaging on its graph stands in for the experiment, and holds the history and the arrays of the file.
 */
final class ReadOnlyRun {
    private ReadOnlyRun() {}

    /** For a run whose experiment has been refused. */
    static Runner of(Checkpoint saved, RuntimeException refusal) {
        return of(saved, ChangedInputs.missing(saved.file(), refusal.getMessage()));
    }

    static Runner of(Checkpoint saved, ChangedInputs changed) {
        JsonObject json = saved.experiment().getAsJsonObject(), chosen = json.getAsJsonObject("chosen");
        Topology graph = RunFile.READER.graph(chosen.get("topology"));
        Lineage forks = Lineage.read(json.get(RunIdentity.FORKS), saved.round(), before -> {
                    throw new IllegalArgumentException(changed.refusal("an earlier round"));
                })
                .withCorrections(RunFile.corrections(json));
        Subject subject = new Subject(Saved.algorithm(json), List.of(graph.name()), false, forks.changes(), "");
        Setup standIn = Setup.on(chosen.get("centralized").getAsBoolean() ? Topology.single() : graph);
        standIn = standIn.with(Setup::learning)
                .to(Setup.averaging(standIn.topology()))
                .with(Setup::mixing)
                .to(graph.symmetric() ? null : new UniformWeights())
                .with(Setup::engine)
                .to(json.getAsJsonObject("defaults").get("engine").getAsString());
        Runner run = new Runner(standIn, Lineage.NONE, null, false);
        try {
            run.loop.restoreToRead(Saved.withLastMeasurement(saved), subject);
        } catch (RuntimeException damaged) {
            run.close();
            throw damaged;
        }
        run.freeze(changed, json);
        run.savedCall = forks.isEmpty()
                ? LiveRun.after(Saved.call(json), saved.round())
                : forks.code(Saved.call(json), saved.round());
        return run;
    }
}
