package grapevine.base;

import java.util.function.BooleanSupplier;

/**
 * Every kind of note or warning that the toolkit prints. Both go to {@code System.err}, so that a program's output stays its
 * own. Jupyter paints that stream red, so in a notebook the notes go to {@code System.out}. A warning says that something is
 * probably wrong.
 */
public enum Notice {
    // Progress and confirmations.

    /** Reading a large file, computing features, or waiting for another process. */
    PROGRESS(Level.NOTE),
    /** What is fetched, from where, and why it waits or uses a cache. */
    DOWNLOAD(Level.NOTE),
    /** Where a stopping rule has ended a run. */
    STOPPED(Level.NOTE),
    /** A number comes from a sample or from coarse measurements. */
    APPROXIMATE(Level.NOTE),
    /** What tuning adds to an epsilon, or why that is infinite. */
    PRIVACY_COST(Level.NOTE),
    /** What an option does here, or what a fork cannot carry over. */
    OPTION_EFFECT(Level.NOTE),
    /** How a sweep has chosen its rates, or finds the round of a target. */
    TUNING(Level.NOTE),
    /** Files that are not read. */
    LEFT_OUT(Level.NOTE),
    /** Which checkpoint a run goes on from, and what happens to the others. */
    CHECKPOINT(Level.NOTE),
    /** A file that would have been replaced is kept under another name. */
    KEPT_COPY(Level.NOTE),
    /** Stored runs are outdated, unchecked, or computed again. */
    REUSE(Level.NOTE),
    /** A file was written under other rules or versions than today's. */
    OLD_FILE(Level.NOTE),
    /** A picture was repeated with its own numbers. */
    REPEATED(Level.NOTE),
    /** What a playground has done, or cannot do here. */
    PLAYGROUND(Level.NOTE),
    /** What a plan reveals, and what a real peer does. */
    PEER(Level.NOTE),

    // The settings will not do what their user expects.

    /** Options that are ignored, void a guarantee or work against each other; the package {@code lab.warnings} finds them. */
    OPTIONS(Level.WARNING),
    /** A later call, factor or tuning replaces a choice. */
    REPLACED_SETTING(Level.WARNING),
    /** The model does not suit the algorithm or the task. */
    UNSUITED_MODEL(Level.WARNING),
    /** Epsilon or delta promise less than they seem to. */
    WEAK_PRIVACY(Level.WARNING),
    /** A user's name is also that of a column. */
    NAME_CLASH(Level.WARNING),
    /** Contenders have different data or budgets. */
    UNFAIR_CLAIM(Level.WARNING),
    /** A sweep has tuned by a guess, by another metric, or for a target that no run has reached. */
    DOUBTFUL_TUNING(Level.WARNING),
    /** A site's data or a plan's settings do not fit each other. */
    PEER_SETTING(Level.WARNING),

    // A run has not gone as planned.

    /** It has diverged, failed, or learned nothing. */
    FAILED_TRAINING(Level.WARNING),
    /** Nobody can work any more, or a rule has not been met. */
    NO_PROGRESS(Level.WARNING),
    /** A table or a mean lacks some runs. */
    MISSING_RUNS(Level.WARNING),
    /** A notebook's check has failed unseen. */
    FAILED_CHECK(Level.WARNING),
    /** A real peer has missed rounds, or ends. */
    PEER_FAULT(Level.WARNING),

    // Files and machines.

    /** Code, data or a model differ from those with which a file was written. */
    CHANGED_INPUT(Level.WARNING),
    /** A picture was repeated with other numbers. */
    OTHER_NUMBERS(Level.WARNING),
    /** Something cannot be written, read back or deleted. */
    NOT_SAVED(Level.WARNING),
    /** A figure lacks something, or is not as it was asked for. */
    FIGURE(Level.WARNING),
    /** Memory, an engine, a device or a lock is not as a run needs it. */
    MACHINE(Level.WARNING),
    /** A command ends with an error. */
    COMMAND(Level.WARNING);

    private enum Level {
        NOTE,
        WARNING
    }

    private static volatile BooleanSupplier inNotebook = () -> false;
    private final Level level;

    Notice(Level level) {
        this.level = level;
    }

    /** Sets how to find out whether a notebook shows what is printed. */
    public static void inNotebookIf(BooleanSupplier condition) {
        inNotebook = condition;
    }

    public void print(String line) {
        write(line + System.lineSeparator());
    }

    /** Prints a text without ending its line, as for progress that is overwritten. */
    public void write(String text) {
        if (level == Level.NOTE && inNotebook.getAsBoolean()) System.out.print(text);
        else System.err.print(text);
    }
}
