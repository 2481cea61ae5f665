package grapevine.lab.playground;

import grapevine.core.arrays.NotFinite;
import grapevine.lab.cards.RoundCard;
import grapevine.lab.experiments.ChoiceCheck;
import grapevine.lab.experiments.ExperimentSettings;
import grapevine.lab.live.LiveRun;
import grapevine.lab.setup.ForkText;
import grapevine.lab.setup.Lineage;
import grapevine.lab.setup.Setup;
import grapevine.lab.warnings.WarningLog;
import grapevine.simulation.Simulation;
import java.util.List;
import java.util.function.Consumer;

/**
 * The run that a playground shows.
 *
 * @param own the experiment that the user has typed
 */
public record PlayedRun(LiveRun run, Setup own) {
    Setup setup() {
        return run.experiment.setup();
    }

    Simulation<?> simulation() {
        return run.simulation();
    }

    /** A client's card without repeating the run, which logs its rounds from now on. */
    String inspect(int client) {
        return run.read(runner -> {
            runner.loop.logMessages();
            return RoundCard.of(runner, runner.loop.received(client).map(any -> runner.loop), client, true)
                    .html();
        });
    }

    /** A new run, which tells the notes of its options. */
    PlayedRun restart(Setup setup, Consumer<String> notes) {
        ChoiceCheck.ofGroup(List.of(ExperimentSettings.of(setup)), 0); // or its code would be refused
        WarningLog log = new WarningLog(line -> notes.accept(line.replaceFirst("^warning: ", "")), notes);
        return new PlayedRun(LiveRun.of(setup).warningTo(log.after(run.optionWarnings())), own);
    }

    PlayedRun fork(Setup setup, Consumer<String> notes) {
        return new PlayedRun(run.fork(any -> ExperimentSettings.of(setup), notes, notes), own);
    }

    /**
     * This run, if a copy can do its next round: only a round shows that some settings do not go together. Otherwise it
     * is closed, and the round's error is thrown.
     */
    PlayedRun tried() {
        try (LiveRun copy = run.fork(same -> same, note -> {}, warning -> {})) {
            copy.stepUnnoticed();
            return this;
        } catch (NotFinite diverges) {
            return this; // that is something to watch
        } catch (RuntimeException | Error refused) {
            close();
            throw refused;
        }
    }

    /** The calls that make it. */
    String code() {
        Lineage lineage = run.runner.lineage;
        Setup first =
                lineage.isEmpty() ? setup() : lineage.forks().get(0).before().get();
        String start = PlayCode.isWritable(own)
                ? lineage.firstCall(run.experiment)
                : PlayCode.VARIABLE + new ForkText(own, first).calls().orElse("");
        return start + lineage.calls(run.rounds(), "\n    ");
    }

    void close() {
        run.close();
    }
}
