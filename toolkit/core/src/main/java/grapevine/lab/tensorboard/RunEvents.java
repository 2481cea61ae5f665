package grapevine.lab.tensorboard;

import grapevine.core.arrays.NotFinite;
import grapevine.lab.running.Runner;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** Does what {@code tensorBoard} asks of a run outside sweeps. Nothing is written until it is told to run. */
public final class RunEvents {
    private final Path root;
    private final Runner run;
    private FolderNames.Word label;
    private EventWriter writer;

    /** Without a root, it writes nothing. */
    public RunEvents(Path root, Runner run) {
        this.root = root;
        this.run = run;
    }

    /** Names its folder, unless it has one already, so that it is told from the others of a comparison. */
    public void label(String label, Collection<String> all) {
        this.label = new FolderNames.Word(label, List.copyOf(all));
    }

    public void afterRound() {
        if (root != null) writer().update(run.loop.round(), run.loop.recorded());
    }

    /** Also writes the last round if no measurement was due. */
    public void afterCall() {
        if (root != null) writer().update(run.loop.round(), run.newest());
    }

    public void failed(Throwable failure) {
        if (root == null || !(failure instanceof NotFinite)) return;
        afterRound();
        writer().diverged();
    }

    private EventWriter writer() {
        if (writer == null) writer = new EventWriter(RunFolder.ofRun(root, label, run.setup, run.data, run.lineage));
        return writer;
    }
}
