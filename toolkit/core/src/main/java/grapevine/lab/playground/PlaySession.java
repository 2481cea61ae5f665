package grapevine.lab.playground;

import grapevine.base.Change;
import grapevine.base.files.FileLabels;
import grapevine.charts.play.ClientLayout;
import grapevine.charts.play.PlayFrame;
import grapevine.charts.play.Playable;
import grapevine.charts.play.Playable.Setting;
import grapevine.charts.play.PlayedCurve;
import grapevine.core.Task;
import grapevine.core.arrays.NotFinite;
import grapevine.core.evaluation.TestSample;
import grapevine.core.measures.MetricTable;
import grapevine.lab.live.LiveRun;
import grapevine.lab.playground.PlayControls.Control;
import grapevine.lab.playground.PlayControls.Effect;
import grapevine.lab.playground.PlayControls.Option;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.tasks.Agreement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The state of a playground: the run that plays, the run as it was before the last change, and the earlier curves.
 *
 * <p>Every change is a fork, so the run's own lineage is the code that repeats it. Changes in the same round make one
 * fork. After a failed round the models are of no use, so the playground goes back to before the last change.
 */
public final class PlaySession implements Playable {
    private static final String CURVE = "curve";
    private static final int LOGGED = 100_000; // numbers of all models, up to which a click finds its round logged
    private static final int EARLIER = 3; // curves that stay in the chart

    private final Setup own;
    private final PlayCode ownCode;
    private final List<Control> controls;
    private final List<String> metrics;
    private final List<String> clients;
    private final List<Earlier> earlier = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private PlayedRun run;
    private PlayedRun beforeChange; // null: there was none since the start, or it was taken back
    private Setup first; // of the run, at round 0
    private PlayNetwork network, networkBeforeChange;
    private PlayedCurve curve;
    private int number; // of the curve
    private String metric;
    private int client = -1; // whose round is shown
    private RuntimeException failure; // of the last choice or rounds
    private boolean failedInRound; // its message stays while the playground goes on
    private String lastCode; // null until it is closed

    private record Earlier(PlayFrame.Curve curve, String code) {}

    public PlaySession(PlayedRun start) {
        own = start.setup();
        ownCode = new PlayCode(own);
        controls = PlayControls.of(own);
        Set<String> measured = start.simulation().latest().values().keySet();
        metrics = measured.stream()
                .filter(name -> !TestSample.usedIn(Set.of(name)))
                .toList();
        metric =
                start.simulation().task() instanceof Agreement ? "consensusDistance" : MetricTable.mainMetric(measured);
        clients = Stream.concat(
                        Stream.of("none"),
                        IntStream.range(0, Math.min(own.graph().clients(), ClientLayout.MOST))
                                .mapToObj(Integer::toString))
                .toList();
        begin(start, view(start, null));
    }

    /** The view of a new run, which is closed if it cannot be drawn. */
    private PlayNetwork view(PlayedRun next, PlayNetwork continued) {
        try {
            PlayNetwork view = new PlayNetwork(next.setup(), next.simulation(), continued);
            view.state(metric);
            Task task = next.simulation().task();
            if (client >= 0 || (long) task.clients() * task.layout().size() <= LOGGED)
                next.simulation().logMessages();
            return view;
        } catch (RuntimeException | Error refused) {
            next.close();
            throw refused;
        }
    }

    private void begin(PlayedRun start, PlayNetwork view) {
        closeRuns();
        run = start;
        first = start.setup();
        network = view;
        curve = new PlayedCurve();
        curve.add(start.simulation().latest());
    }

    @Override
    public synchronized List<Setting> settings() {
        Stream<Setting> changes = controls.stream()
                .map(control -> new Setting(
                        control.name(),
                        control.row(),
                        control.ordered(),
                        control.labels(),
                        control.index(run.setup())));
        return Stream.concat(
                        changes,
                        Stream.of(
                                new Setting(CURVE, 0, false, metrics, metrics.indexOf(metric)),
                                new Setting(CLIENT, 0, false, clients, client + 1)))
                .toList();
    }

    @Override
    public synchronized void choose(String name, int index) {
        beginAction();
        if (name.equals(CURVE)) metric = metrics.get(index);
        if (name.equals(CLIENT)) client = index - 1;
        for (Control control : controls)
            if (control.name().equals(name) && control.index(run.setup()) != index) attempt(control, index);
    }

    private void beginAction() {
        requireOpen();
        notes.clear();
        failure = null;
        failedInRound = false;
    }

    private void attempt(Control control, int index) {
        Option option = control.options().get(index);
        try {
            boolean anew = control.effect() == Effect.RESTARTS || round() == 0;
            Setup setup = option.change().apply(anew ? atStart(run.setup()) : run.setup(), anew ? 0 : network.now());
            if (anew) restart(run.restart(setup, notes::add).tried(), false);
            else fork(forked().fork(setup, notes::add).tried());
        } catch (RuntimeException refused) {
            failure = refused;
            Optional<String> conflict = refused instanceof IllegalArgumentException
                    ? new ControlConflict(run, atStart(run.setup()), option).words(controls, control)
                    : Optional.empty();
            notes.clear();
            notes.add(control.name() + " stays " + control.label(run.setup()) + ": " + conflict.orElse(words(refused)));
        }
    }

    /** The same settings, with a network partition that begins at once. */
    private Setup atStart(Setup setup) {
        Setup start = setup;
        for (Control control : controls)
            if (control.name().equals(PlayControls.PARTITION))
                start = control.options().get(control.index(setup)).change().apply(setup, 0);
        return start;
    }

    /** Begins a new curve, beside the old one if that has any rounds. */
    private void restart(PlayedRun start, boolean diverged) {
        PlayNetwork view = view(start, null);
        if (round() > 0) keepCurve(diverged);
        begin(start, view);
    }

    /** Keeps no curve twice. One that has failed makes room before any that has not. */
    private void keepCurve(boolean diverged) {
        String changes = curve.marks().stream()
                .map(mark -> "; from round " + mark.round() + " " + mark.label())
                .collect(Collectors.joining());
        String name = name() + changes + (diverged ? ", failed" : ""), code = FileLabels.withFolders(run::code);
        if (earlier.stream().anyMatch(old -> old.code().equals(code))) return;
        if (earlier.size() == EARLIER)
            earlier.remove(earlier.stream()
                    .filter(old -> old.curve().diverged())
                    .findFirst()
                    .orElse(earlier.getFirst()));
        earlier.add(new Earlier(new PlayFrame.Curve(name, number++, curve, diverged), code));
    }

    /** The run that a change forks from, so that changes in the same round make one fork. */
    private PlayedRun forked() {
        return beforeChange != null && beforeChange.simulation().round() == round() ? beforeChange : run;
    }

    private void fork(PlayedRun next) {
        PlayedRun parent = forked();
        boolean again = !parent.equals(run);
        PlayNetwork view = view(next, network);
        if (!again) networkBeforeChange = network;
        network = view;
        if (again) run.close();
        else if (beforeChange != null) beforeChange.close();
        beforeChange = parent;
        run = next;
        curve.mark(changes(parent.setup(), next.setup(), controls.stream()));
    }

    /** Such as {@code attack: SignFlip}; a control that has just begun to apply is not named. */
    private static String changes(Setup before, Setup after, Stream<Control> among) {
        return among.filter(control -> control.index(before) != control.index(after) && control.index(after) >= 0)
                .filter(control -> control.index(before) >= 0 || control.index(after) > 0)
                .map(control -> control.name() + ": " + control.label(after))
                .collect(Collectors.joining(", "));
    }

    /** The algorithm, the label skew, and how else the curve's start differs from the experiment. */
    private String name() {
        Stream<String> kind = controls.stream()
                .filter(control -> control.effect() == Effect.RESTARTS)
                .map(control -> control.label(first).replace("none", "iid"));
        Setup alike = own.with(Setup::algorithm).to(first.algorithm());
        String others = changes(alike, first, controls.stream().filter(control -> control.effect() == Effect.FORKS));
        return Stream.concat(kind, Stream.of(others))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    @Override
    public synchronized boolean advance(int rounds, long nanos) {
        requireOpen();
        if (failedInRound) beginAction();
        failure = null;
        long start = System.nanoTime();
        try {
            for (int done = 1; done <= rounds; done++) {
                run.run().stepUnnoticed();
                if (Thread.currentThread().isInterrupted()) return false;
                boolean late = System.nanoTime() - start > nanos;
                if (late || done == rounds || run.simulation().recorded().last().round() == round())
                    curve.add(run.simulation().latest());
                if (late) break;
            }
            return true;
        } catch (RuntimeException failed) {
            if (!Thread.currentThread().isInterrupted()) goBack(failed);
            return false;
        }
    }

    private void goBack(RuntimeException failed) {
        beginAction();
        if (failed instanceof NotFinite) curve.add(run.simulation().latest()); // the last finite round
        String change = beforeChange == null ? "" : changes(beforeChange.setup(), run.setup(), controls.stream());
        if (beforeChange == null) restart(run.restart(atStart(run.setup()), notes::add), true);
        else {
            keepCurve(true);
            run.close();
            run = beforeChange;
            beforeChange = null;
            curve = curve.until(round());
            network = networkBeforeChange;
        }
        notes.clear();
        notes.add(words(failed) + "\nThe playground is back at round " + round()
                + (change.isEmpty() ? "" : ", before the change of " + change) + ". Choose again, and play on.");
        failure = failed;
        failedInRound = true;
    }

    /** The toolkit's own errors are sentences; others need their class. */
    private static String words(RuntimeException error) {
        boolean sentence = error instanceof IllegalArgumentException || error instanceof NotFinite;
        return sentence && error.getMessage() != null ? error.getMessage() : error.toString();
    }

    @Override
    public synchronized void reset() {
        beginAction();
        restart(run.restart(atStart(run.setup()), notes::add), false);
        earlier.clear();
        number = 0;
    }

    @Override
    public int roundsPerFrame() {
        int rounds = own.learning() instanceof FromData ? 5 : 1;
        return own.timing().clocks() == null ? rounds : rounds * own.topology().clients() / 2;
    }

    @Override
    public synchronized PlayFrame frame() {
        requireOpen();
        curve.add(run.simulation().latest()); // after an interrupt
        Stream<PlayFrame.Curve> now = Stream.of(new PlayFrame.Curve(name(), number, curve, false));
        List<PlayFrame.Curve> all =
                Stream.concat(earlier.stream().map(Earlier::curve), now).toList();
        return new PlayFrame(
                network.state(metric),
                metric,
                all.stream().map(one -> distinct(one, all)).toList());
    }

    /** Curves that began alike are told apart by their variables in the code. */
    private PlayFrame.Curve distinct(PlayFrame.Curve one, List<PlayFrame.Curve> all) {
        if (all.stream().filter(other -> other.name().equals(one.name())).count() == 1) return one;
        return Change.of(one, PlayFrame.Curve::name).to(variable(one.number()) + ": " + one.name());
    }

    /** Not {@code run}, which most notebooks have already, and which pasted code would replace. */
    private String variable(int ofCurve) {
        return "played" + (ofCurve == number ? "" : ofCurve + 1);
    }

    @Override
    public synchronized String clientCard() {
        return client < 0 ? "" : run.inspect(client);
    }

    @Override
    public synchronized String code() {
        if (lastCode != null) return lastCode;
        StringBuilder code = new StringBuilder(ownCode.preamble());
        for (Earlier old : earlier) code.append("var " + variable(old.curve().number()) + " = " + old.code() + ";\n");
        return code + "var " + variable(number) + " = " + FileLabels.withFolders(run::code) + ";";
    }

    @Override
    public synchronized String message() {
        return Stream.concat(notes.stream(), ownCode.edits().stream())
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /** Why the last choice was refused, or the last rounds have failed. */
    public synchronized Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    public synchronized LiveRun run() {
        requireOpen();
        return run.run();
    }

    synchronized int round() {
        return run.simulation().round();
    }

    public synchronized boolean isOpen() {
        return lastCode == null;
    }

    private void requireOpen() {
        if (!isOpen())
            throw new IllegalStateException("a playground needs to be open, got one that was closed or whose cell has"
                    + " run again; code() still gives the lines that repeat it");
    }

    @Override
    public synchronized void close() {
        lastCode = code();
        closeRuns();
    }

    private void closeRuns() {
        if (run != null) run.close();
        if (beforeChange != null) beforeChange.close();
        beforeChange = null;
    }
}
