package grapevine.base;

import java.util.function.BooleanSupplier;

/**
 * Every note or warning that the toolkit prints, each with the reason why it cannot be repaired or refused instead. Both go to
 * {@code System.err}, so that a program's output stays its own. Jupyter paints that stream red, so in a notebook the notes go
 * to {@code System.out}. A warning says that something is probably wrong.
 */
public enum Notice {
    // Progress and confirmations, which report no fault.

    /** Progress: a large table takes long to read. */
    READING_TABLE(Level.NOTE),
    /** Progress: many images take long to read. */
    READING_IMAGES(Level.NOTE),
    /** Progress: a pretrained model takes long for all examples. */
    COMPUTING_FEATURES(Level.NOTE),
    /** Progress of a download, with the terms that its user accepts. */
    FETCHING(Level.NOTE),
    /** Progress: another process holds the file. */
    WAITING_FOR_PROCESS(Level.NOTE),
    /** Where a stopping rule has ended a run, which is what its user asked. */
    STOPPED(Level.NOTE),
    /** What a playground would show below its controls, if a program plays it. */
    PLAYGROUND_ANSWER(Level.NOTE),
    /** The number that the sites compare to know that they have the same plan. */
    PLAN_FINGERPRINT(Level.NOTE),
    /** With which examples, port and neighbours a site starts. */
    SITE_STARTS(Level.NOTE),
    /** A site has done its plan before, so nothing is left to train. */
    SITE_HAS_FINISHED(Level.NOTE),
    /** What a plan costs a site, which its owner has to know before it starts. */
    SITE_EPSILON(Level.NOTE),
    /** The user has interrupted a command. */
    COMMAND_STOPPED(Level.WARNING),
    /** The error with which a command ends, since it has no caller to throw it to. */
    COMMAND_FAILED(Level.WARNING),

    // Training that the chosen settings do not allow. Users study these.

    /** A run has diverged, failed or learned nothing; only other settings help. */
    FAILED_TRAINING(Level.WARNING),
    /** A stopping rule was not met within the rounds that it allows. */
    RULE_NOT_MET(Level.WARNING),
    /** The trace has nobody online any more, and what follows it is unknown. */
    TRACE_ENDS(Level.WARNING),
    /** The chosen faults have left a protocol without an aggregator. */
    NO_AGGREGATOR(Level.WARNING),
    /** A notebook's check has failed unseen; the answer is the student's. */
    FAILED_CHECK(Level.WARNING),

    // Privacy that only the owner of the data can weigh.

    /** Epsilon is right, but the chosen delta is large for so many examples or clients. */
    LARGE_DELTA(Level.WARNING),
    /** What tuning adds to an epsilon, which a bare number cannot say. */
    PRIVACY_COST(Level.NOTE),
    /** A stored run has already done rounds that its epsilon does not cover. */
    OLD_EPSILON(Level.WARNING),
    /** What a real peer's epsilon or its limit does not cover; its owner decides whether to take part. */
    NOT_COVERED(Level.WARNING),
    /** What a plan reveals of its sample, without which sites cannot encode their rows alike. */
    PLAN_REVEALS(Level.NOTE),
    /** Few rows of the sample have a category; only its owner knows whether it names a person. */
    RARE_WORDS(Level.WARNING),

    // A user's models and files, whose purpose we cannot know.

    /** Layers were exported in evaluation mode, which may be meant, and which the file fixes. */
    EVALUATION_MODE(Level.WARNING),
    /** Exported parameters get no gradient or only a part, as in PyTorch. */
    IDLE_PARAMETERS(Level.WARNING),
    /** A model has as many classes as tokens, so its output's shape cannot show their order. */
    TOKENS_OR_CLASSES(Level.WARNING),
    /** A folder of documents also has files that are not text. */
    UNREAD_FILES(Level.NOTE),
    /** A site has far more or fewer rows than planned, and cannot change the others' plan. */
    SITE_SIZE(Level.WARNING),

    // Figures.

    /** Texts do not fit the chosen size. */
    CROWDED_FIGURE(Level.WARNING),
    /** The font lacks a character. */
    MISSING_GLYPHS(Level.WARNING),
    /** A range lies far above the numbers, which may be meant. */
    RANGE_UNIT(Level.WARNING),

    // Machines and networks that we do not control.

    /** The memory may not suffice, but the need is only an estimate. */
    LOW_MEMORY(Level.WARNING),
    /** The file system has no locks. */
    NO_LOCK(Level.WARNING),
    /** TensorBoard's folder has become unwritable, which must not end the run. */
    EVENTS_NOT_WRITTEN(Level.WARNING),
    /** The cache is unwritable, which costs only time. */
    FEATURES_NOT_KEPT(Level.WARNING),
    /** Only JupyterLab can show the controls of a playground. */
    NO_CONTROLS(Level.NOTE),
    /** A source of a download is slow or fails, so another is tried. */
    OTHER_SOURCE(Level.NOTE),
    /** A server asks us to wait. */
    SERVER_BUSY(Level.NOTE),
    /** The hub does not answer, so the cached model is taken. */
    HUB_UNREACHABLE(Level.NOTE),
    /** The hub refuses the user's token, which a public model does not need. */
    TOKEN_REFUSED(Level.NOTE),
    /** An engine for Spark's workers cannot be fetched; jobs on others still run. */
    WORKERS_LACK_ENGINE(Level.WARNING),
    /** A site listens on loopback, which is right only behind a tunnel that we cannot see. */
    SITE_ON_LOOPBACK(Level.WARNING),
    /** Another site does not answer. */
    WAITING_FOR_SITE(Level.NOTE),
    /** A site cannot go on without its neighbours, or within its limit of epsilon. */
    SITE_STOPS(Level.WARNING),
    /** Real peers have missed rounds, which are past. */
    MISSED_ROUNDS(Level.WARNING),
    /** A peer's process has died, and goes on from its checkpoint. */
    PEER_RESTARTS(Level.NOTE),

    // Settings.

    /** Options that are ignored, void a guarantee or work against each other; the package {@code lab.warnings} finds them. */
    OPTIONS(Level.WARNING),
    /** What an option does here, or what a fork cannot carry over. */
    OPTION_EFFECT(Level.NOTE),
    /** A later call, factor or tuning replaces a choice. */
    REPLACED_SETTING(Level.WARNING),
    /** The model does not suit the algorithm or the task. */
    UNSUITED_MODEL(Level.WARNING),
    /** A user's name is also that of a column. */
    NAME_CLASH(Level.WARNING),
    /** How a sweep has chosen its rates, or finds the round of a target. */
    TUNING(Level.NOTE),
    /** A sweep has tuned by a guess, by another metric, or for a target that no run has reached. */
    DOUBTFUL_TUNING(Level.WARNING),
    /** Contenders have different data or budgets. */
    UNFAIR_CLAIM(Level.WARNING),

    // Stored results.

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
    /** Code, data or a model differ from those with which a file was written. */
    CHANGED_INPUT(Level.WARNING),
    /** A picture was repeated with other numbers. */
    OTHER_NUMBERS(Level.WARNING),
    /** Something cannot be written, read back or deleted. */
    NOT_SAVED(Level.WARNING);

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
