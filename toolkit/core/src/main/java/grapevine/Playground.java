package grapevine;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.base.files.FileNames;
import grapevine.charts.Chart;
import grapevine.charts.Drawable;
import grapevine.charts.play.PlayScreen;
import grapevine.charts.play.Playable.Setting;
import grapevine.charts.render.Paper;
import grapevine.lab.live.LiveRun;
import grapevine.lab.playground.PlaySession;
import grapevine.lab.playground.PlayedRun;
import grapevine.lab.setup.Arguments;
import grapevine.lab.setup.Setup;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;

/**
 * An experiment to play with. In a notebook it shows the clients beside a growing curve, with controls that change the
 * run while it trains, and below them the code that repeats what was played.
 *
 * <pre>{@code
 *   var playground = Experiment.ring(8).data("spirals").play();
 *   Run played = playground.run();       // in a later cell: what was played, to chart, save or continue
 * }</pre>
 *
 * <p>Code can play too: {@code playground.step(100).choose("attack", "SignFlip").step(50)}. A change of the graph, the
 * learning rate, the network, the attack or the defence is a {@linkplain Run#fork fork}. Another algorithm or label skew
 * starts a new curve. A click on a client shows its round, as {@link Run#inspect} does. Scripts, and notebooks that a program runs, get a still picture.
 *
 * <p>Beyond about 16 clients, there is no room for their pictures, and beyond 2,000, only the first
 * 2,000 are drawn. A still picture has 200 rounds, or as many as take two seconds, which are done
 * on a copy. If the experiment holds something that cannot be printed, the code begins with
 * {@code yourExperiment}.
 */
public final class Playground implements AutoCloseable, Drawable {
    private final PlaySession session;
    private final PlayScreen screen;

    Playground(Setup experiment) {
        Setup own = experiment.unsaved();
        session = new PlaySession(new PlayedRun(LiveRun.of(own).announced(), own));
        screen = PlayScreen.open(this, session, () -> new PlaySession(new PlayedRun(LiveRun.of(own), own)));
    }

    /**
     * What was played since the last reset or new curve, as a run that goes on by itself. The playground stays as it is.
     *
     * @throws IllegalStateException if the playground is closed, or its cell has run again
     */
    public Run run() {
        return Run.of(session.run()).fork(e -> e);
    }

    /** The lines of Java that repeat what was played, bit for bit: {@code played} is the last curve. */
    public String code() {
        return session.code();
    }

    /**
     * Plays this many rounds, >= 0.
     *
     * @throws IllegalStateException if the run diverges; the playground is then back before its last change
     */
    public Playground step(int rounds) {
        require(rounds >= 0, "step(rounds) needs rounds >= 0, got " + rounds);
        session.advance(rounds, Long.MAX_VALUE);
        if (session.failure().isEmpty()) return Thread.currentThread().isInterrupted() ? this : refreshed();
        screen.refresh();
        throw new IllegalStateException(session.message(), session.failure().get());
    }

    /**
     * Sets a control to one of its options, both as the playground writes them: {@code choose("graph", "star")}, {@code
     * choose("learning rate", 0.3)}.
     *
     * @throws IllegalArgumentException if there is no such control or option, or the run cannot go on with it
     */
    public Playground choose(String control, Object option) {
        List<String> names = session.settings().stream().map(Setting::name).toList();
        require(
                names.contains(Arguments.required("choose", control)),
                "choose(control, option) needs one of the controls " + String.join(", ", names) + ", got " + control);
        Setting setting = session.settings().get(names.indexOf(control));
        require(setting.index() >= 0, "choose(control, option) needs a control that applies now, got " + control);
        int index = setting.labels().indexOf(label(Arguments.required("choose", option)));
        require(
                index >= 0,
                "choose(control, option) needs one of " + String.join(", ", setting.labels()) + " for " + control
                        + ", got " + option);
        session.choose(control, index);
        refreshed();
        if (session.failure().isPresent())
            throw new IllegalArgumentException(
                    session.message(), session.failure().get());
        session.message().lines().forEach(Notice.PLAYGROUND_ANSWER::print);
        return this;
    }

    private static String label(Object option) {
        return option instanceof Number number && Double.isFinite(number.doubleValue())
                ? new BigDecimal(number.toString()).stripTrailingZeros().toPlainString()
                : option.toString();
    }

    /** Goes back to round 0 with the controls as they are, and removes the earlier curves. */
    public Playground reset() {
        session.reset();
        return refreshed();
    }

    PlaySession session() {
        return session;
    }

    private Playground refreshed() {
        screen.refresh();
        return this;
    }

    /** The chart of the {@link #run()}, for a figure. */
    @Override
    public Chart chart() {
        return Run.of(session.run()).chart();
    }

    @Override
    public boolean hasChart() {
        return session.isOpen();
    }

    /**
     * Writes the playground's picture as it is now, completely or not at all.
     *
     * @param file a name that ends in {@code .png}
     * @return the file
     */
    public Path save(Path file) {
        require(
                Arguments.required("save", file).toString().endsWith(".png"),
                "save(file) needs a name that ends in .png, got " + file
                        + "; chart().save(file) writes the curve as PDF or SVG");
        return Paper.save("save(file) needs", file, session.frame().png());
    }

    /** As {@link #save(Path)}, by the file's name: {@code save("playground.png")}. */
    public Path save(String file) {
        return save(FileNames.path("save(file)", file));
    }

    /** Removes the controls and frees the memory, as running its cell again does. Runs that it has given stay. */
    @Override
    public void close() {
        screen.close();
        session.close();
    }

    /** The {@link #code()}. */
    @Override
    public String toString() {
        return code();
    }
}
