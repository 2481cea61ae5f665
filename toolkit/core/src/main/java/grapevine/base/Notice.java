package grapevine.base;

import java.util.function.BooleanSupplier;

/**
 * Every note or warning that the toolkit prints, each with the reason why it cannot be repaired or refused instead. Both go to
 * {@code System.err}, so that a program's output stays its own. Jupyter paints that stream red, so in a notebook the notes go
 * to {@code System.out}. A warning says that something is probably wrong.
 *
 * <p>The kernel and Spark's workers cannot reach this class, and print theirs themselves:
 *
 * <ul>
 *   <li>Integers are divided, which is valid Java and may be meant.
 *   <li>The operator ^ looks like a power, and is valid Java too.
 *   <li>The result of an immutable value's method is discarded, as in a test of its error.
 *   <li>A Unicode escape ends a comment, which JShell and the compiler read differently.
 *   <li>A declaration uses a name that a later cell may define.
 *   <li>A variable holds a value of code that has been defined again.
 *   <li>JShell has reset a variable whose type was defined again.
 *   <li>Another version of a library is loaded already, and cannot be unloaded.
 *   <li>The user has interrupted a control's computation.
 *   <li>A worker cannot delete a temporary file.
 * </ul>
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

    // Settings whose effect users study. A run prints them through its WarningLog.

    /**
     * Warnings about a setting that its user may want to study.
     *
     * <ul>
     *   <li>The chosen fault voids the algorithm's guarantee.
     *   <li>The chosen crash disconnects the graph.
     *   <li>The trace disconnects the graph.
     *   <li>The chosen delay gives the algorithm another rule.
     *   <li>The chosen delay loses messages in rounds without an exchange.
     *   <li>The chosen delay is unstable on the graph.
     *   <li>The chosen compression's error can grow in error feedback.
     *   <li>The chosen compression's error can grow in the models.
     *   <li>The draw has given a defence too many attackers.
     *   <li>The draw has given a defence too few messages.
     *   <li>The draw has left all attackers out.
     *   <li>The trace begins late, which may be meant.
     *   <li>A file has no names, so it can only be joined by position.
     *   <li>The user's data or code make epsilon infinite.
     *   <li>The user's server has sent nothing so far, and may do so later.
     * </ul>
     */
    OPTIONS(Level.WARNING),
    /**
     * Notes on forks and on a user's code, whose purpose we cannot know.
     *
     * <ul>
     *   <li>A fork starts its algorithm anew, since another's state does not fit.
     *   <li>A fork goes on without a state that no longer applies.
     *   <li>A fork lacks earlier messages, since the run cannot be repeated.
     *   <li>Some sites have no test rows.
     *   <li>The code leaves a message unread, which may be a baseline.
     *   <li>The code makes equal optimizers in two places, which may or may not share their buffers.
     *   <li>The code changes an optimizer's settings, which may or may not make a new one.
     *   <li>The code applies an option to a gradient and to a step, which may have got another gradient.
     *   <li>The code's server takes a step without an option, which may act in a later round.
     *   <li>The code calls DJL's median, which differs from NumPy's.
     *   <li>The code calls DJL's random numbers, which no seed reaches.
     * </ul>
     */
    OPTION_EFFECT(Level.NOTE),

    // Sweeps and claims.

    /** Progress: runs are repeated for the round of a target. */
    FINDING_TARGET(Level.NOTE),
    /** Some cells keep their rates, since the other sweep has tuned only the rest. */
    OWN_RATES(Level.NOTE),
    /** No rate has reached the target; only more rounds or an easier target help. */
    TARGET_MISSED(Level.WARNING),
    /** Only the name of a user's score says whether higher is better, and the user may mean otherwise. */
    GUESSED_GOAL(Level.WARNING),
    /** Runs with the user's loss are tuned by the task's score, which is often what is meant. */
    TUNED_BY_TASK(Level.NOTE),
    /** Contenders have different data, which a claim about data needs. */
    OTHER_TEST_DATA(Level.WARNING),
    /** A contender's rounds have ended before its bytes, which only its runs show. */
    UNSPENT_BUDGET(Level.WARNING),
    /** A pilot has found the unequal budget that its claim would refuse. */
    PILOT_OVERSPENDS(Level.WARNING),

    // Stored results.

    /** From which round a run goes on. */
    CHECKPOINT_USED(Level.NOTE),
    /** Why a run begins anew although its experiment has a checkpoint. */
    CHECKPOINT_UNUSED(Level.NOTE),
    /** Why stored runs are computed again. */
    COMPUTED_AGAIN(Level.NOTE),
    /** Where a foreign or damaged file is kept. */
    KEPT_COPY(Level.NOTE),
    /** A picture was repeated with its own numbers. */
    REPEATED(Level.NOTE),
    /** A picture was repeated with other numbers. */
    OTHER_NUMBERS(Level.WARNING),
    /** A stored run has followed a rule that has been corrected since; its past cannot change. */
    TODAYS_RULES(Level.NOTE),
    /** A judgement is older than a correction, and holds no experiments that could be checked. */
    OLD_JUDGEMENT(Level.NOTE),
    /** A stored run's model ends in the wrong outputs, and has to open as it was saved. */
    OLD_OUTPUTS(Level.WARNING),
    /** A stored run's tokenizer has lacked its settings, and has to open as it was saved. */
    OTHER_MODEL_FILES(Level.WARNING),
    /** A stored model was trained on features that are now computed differently. */
    OTHER_FEATURES(Level.WARNING),
    /** No hash covers the user's code, so its results cannot be found again. */
    UNKNOWN_CODE(Level.WARNING),
    /** A cluster keeps giving other numbers than this machine. */
    CLUSTER_DIFFERS(Level.WARNING),
    /** A file has become unwritable during a sweep, which must not lose the results. */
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
