package grapevine.lab.migration;

import com.google.gson.JsonObject;
import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.Bristle;
import grapevine.algorithms.D2;
import grapevine.algorithms.Dadao;
import grapevine.algorithms.Extra;
import grapevine.algorithms.FedGela;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.FederatedActiveLearning;
import grapevine.algorithms.Kafal;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.algorithms.RelaySum;
import grapevine.algorithms.SybilWall;
import grapevine.core.ClassWeighting;
import grapevine.core.ClientAlgorithm;
import grapevine.core.LocalOptimizer;
import grapevine.core.LocalParameters;
import grapevine.graph.SamplingProtocol;
import grapevine.graph.files.DrawsOnline;
import grapevine.lab.formats.Corrections;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import grapevine.metrics.TrainingLoss;
import grapevine.schedules.Curriculum;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.cost.Durations;
import grapevine.simulation.cost.LinkSpeeds;
import grapevine.simulation.plan.RunPlan;
import grapevine.training.ClassWeights;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A rule of the simulator that a release has corrected. Nothing follows it any more: it only gives the note for a stored
 * experiment whose numbers it may have changed.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
enum CorrectedRule {
    MESSAGES_WITHOUT_KINDS(
            3,
            "Channel.legacy",
            "every message was compressed and delayed as if it were a model",
            setup -> compresses(setup) || (isLate(setup) && is(setup, PushSum.class))),
    WHOLE_UPLOADS(
            4,
            "Channel.legacyUploads",
            "a server got compressed models instead of compressed updates",
            setup -> compresses(setup) && (setup.served() || is(setup, ParallelSgd.class))),
    PULL_AFTER_MOMENTUM(
            4,
            "FedProx.legacy",
            "FedProx's pull bypassed the momentum",
            setup -> is(setup, FedProx.class) && trainsWith(setup, LocalOptimizer.class)),
    RELAYS_AS_ROWS(
            5,
            "trials",
            "relayed messages were kept in another form, so any that were in transit do not arrive",
            setup -> isLate(setup) && (isOwn(setup) || is(setup, RelaySum.class, SybilWall.class))),
    OFFLINE_PARTICIPANTS(
            5,
            "Availability.legacy",
            "a server drew offline clients too",
            setup -> setup.changing() instanceof DrawsOnline
                    && (setup.availability().trace() != null
                            || !setup.availability().crash().isEmpty())),
    JOIN_BY_POSITION(
            5, "Availability.legacy", "sites were joined by position instead of by name", PositionalJoin::differs),
    STEPS_ON_TRIAL(
            5,
            "trials",
            "the messages of your own algorithm were judged by trial steps, and it got other random numbers",
            CorrectedRule::isOwn),
    HALF_BYTES_AT_SERVER(
            6,
            "halfBytesAtServer",
            "uploads and downloads took half the time of their bytes",
            CorrectedRule::hasOneBandwidthAtServer),
    MODELS_AS_UPDATES(
            6,
            "modelsAsUpdates",
            "an undeclared model could be taken for an update",
            setup -> isOwn(setup) && (compresses(setup) || setup.attack() != null || setup.consensus() != null)),
    SHARED_BUFFERS(
            6,
            "sharedBuffers",
            "optimizers of one class shared their buffers",
            setup -> is(setup, ClientAlgorithm.class)),
    LAYERS_AS_DECLARED(
            6,
            "layersAsDeclared",
            "the last layer was the one that was declared last",
            setup -> is(setup, ClientAlgorithm.class) || namesLayersOfOwnModel(setup)),
    MOMENTUM_IN_EVERY_STEP(
            6,
            "momentumInEveryStep",
            "each local step changed the momentum",
            setup -> is(setup, QuasiGlobalMomentum.class) && setup.hasLocalSteps()),
    CORRECTION_IN_EVERY_STEP(
            6,
            "correctionInEveryStep",
            "each local step repeated the whole correction of an exchange",
            setup -> is(setup, D2.class, Extra.class, AdomPlus.class) && setup.hasLocalSteps()),
    ATTACKS_SEE_DROPPED_UPLOADS(
            6,
            "attacksSeeDroppedUploads",
            "an attack also saw the uploads that were dropped",
            setup -> dropsUploads(setup) && setup.attack() != null),
    TRAINING_LOSS_WITHOUT_PREDICT(
            6,
            "trainingLossWithoutPredict",
            "trainingLoss ignored the algorithm's predict",
            setup -> ClientRun.hasOwnPrediction(setup.algorithm())
                    && setup.observation().metric().stream().anyMatch(TrainingLoss.class::isInstance)),
    ABSENCES_BY_EVENT(
            6,
            "absencesByEvent",
            "clients at work in an asynchronous run could count as absent",
            setup -> setup.timing().clocks() != null
                    && !setup.availability().full()
                    && (isOwn(setup) || is(setup, Dadao.class))),
    EVERY_CLASS_IN_SAMPLE(
            6,
            "everyClassInSample",
            "the test sample had an example of each class, however rare",
            setup -> setup.observation().evaluateOn() != null),
    DROPS_ERASE_STATE(
            7,
            "dropsEraseState",
            "a client whose upload was dropped lost its own training",
            setup -> dropsUploads(setup)),
    POOLED_STATISTICS(
            7,
            "pooledStatistics",
            "batch normalisation used the statistics of all clients' examples",
            CorrectedRule::mayNormaliseBatches),
    POOLED_CLASS_COUNTS(
            7,
            "pooledClassCounts",
            "class weights counted the examples of all clients",
            setup -> setup.training().trainWith().stream()
                    .anyMatch(option -> option instanceof ClassWeights given
                            ? given.weights().isEmpty()
                            : option instanceof ClassWeighting)),
    POOLED_TEACHER(
            7,
            "pooledTeacher",
            "a curriculum's teacher learned from the examples of all clients",
            setup -> setup.training().schedule() instanceof Curriculum),
    UNSENT_SCORING_MODEL(
            7,
            "unsentScoringModel",
            "clients chose examples to label with a model that they had not received",
            setup -> is(setup, FederatedActiveLearning.class)),
    UNSENT_IN_PROTOCOL(
            7,
            "unsentInProtocol",
            "a protocol's clients used means and server state that had not reached them",
            setup -> setup.graphs() instanceof SamplingProtocol),
    NO_OVERLAP(
            6,
            "noOverlap",
            "no client computed or sent more while a message travelled",
            setup -> is(setup, ClientAlgorithm.class) && setup.messagesTakeTime()),
    UNCOUNTED_MESSAGES(
            7,
            "",
            "what had to be sent again, acknowledged or sent in vain was not counted",
            setup -> (setup.channel().remembers()
                            && (!setup.channel().reliable()
                                    || (!setup.served()
                                            && (setup.changing() != null
                                                    || setup.timing().clocks() != null
                                                    || !setup.availability().full()))))
                    || (setup.served() && setup.availability().churn() > 0)
                    || isOwn(setup)),
    ONE_FATE_PER_ROUND(
            7,
            "",
            "all messages of a round shared the faults of their link, and push-sum knew the counters of dropped shares",
            setup -> !setup.channel().reliable()),
    ATTACKS_ON_WHAT_IS_SENT(
            7,
            "",
            "an attack at a server forged models or updates, whichever the algorithm sent",
            setup -> setup.served() && setup.attack() != null),
    UNSHARED_REFERENCES(
            7,
            "",
            "compression could build on models that only one end had",
            setup -> setup.channel().compressAnswers() != null
                    || (compresses(setup) && (setup.served() || is(setup, RelaySum.class, SybilWall.class)))),
    UNSENT_START(
            7,
            "",
            "the server began with client 0's model",
            setup -> setup.served() && setup.training().differentStarts()),
    PREDICTED_EXCHANGES(
            7,
            "predictedExchanges",
            "an exchange of a shipped algorithm was computed when it ended, and its duration was predicted",
            setup -> !isOwn(setup)
                    && setup.timing().clocks() != null
                    && Durations.chosen(setup.timing(), setup.channel())),
    SEEDED_NOISE(
            7,
            "",
            "the noise of a private run followed from its seed, so others could recompute it",
            Setup::hasSecretNoise);

    private final int correctedIn;
    private final String oldSwitch;

    /** What happened under the rule, as a clause. */
    final String effect;

    /** Whether it may change a number of an experiment. This errs towards yes. */
    final Predicate<Setup> concerns;

    /**
     * A rule, and how to recognise the files that followed it.
     *
     * @param correctedIn the first revision without the rule, which is at most {@link Corrections#RULES}
     * @param oldSwitch by which later releases up to 0.8.0 kept it
     */
    CorrectedRule(int correctedIn, String oldSwitch, String effect, Predicate<Setup> concerns) {
        this.correctedIn = correctedIn;
        this.oldSwitch = oldSwitch;
        this.effect = effect;
        this.concerns = concerns;
    }

    /** Whether the experiments of an upgraded file followed this rule. */
    boolean heldIn(JsonObject file) {
        if (this == RELAYS_AS_ROWS && Migrations.revision(file) >= 4) return false; // 0.6.0 only read them so
        return Migrations.writer(file) < correctedIn || OldSwitches.had(file, oldSwitch);
    }

    private static boolean is(Setup setup, Class<?>... algorithms) {
        return Stream.of(algorithms).anyMatch(type -> type.isInstance(setup.algorithm()));
    }

    private static boolean isOwn(Setup setup) {
        return !RunPlan.isShipped(setup.algorithm());
    }

    private static boolean trainsWith(Setup setup, Class<?> option) {
        return setup.training().trainWith().stream().anyMatch(option::isInstance);
    }

    private static boolean compresses(Setup setup) {
        return setup.channel().compress() != null;
    }

    private static boolean isLate(Setup setup) {
        return setup.lateness() != null || setup.channel().reorder() > 0;
    }

    private static boolean dropsUploads(Setup setup) {
        return setup.served() && setup.channel().drop() > 0;
    }

    private static boolean hasOneBandwidthAtServer(Setup setup) {
        LinkSpeeds speeds = new LinkSpeeds(setup.channel());
        return setup.served()
                && speeds.limited()
                && !speeds.separate()
                && !(setup.graphs() instanceof SamplingProtocol);
    }

    private static boolean mayNormaliseBatches(Setup setup) {
        return setup.learning() instanceof FromData data
                && (data.model() instanceof FromData.Named
                        ? data.modelName().contains("BatchNorm")
                        : data.model() != null);
    }

    private static boolean namesLayersOfOwnModel(Setup setup) {
        return setup.learning() instanceof FromData data
                && data.model() instanceof FromData.Own
                && (isOwn(setup)
                        || is(setup, Bristle.class, FedGela.class, Kafal.class)
                        || trainsWith(setup, LocalParameters.class));
    }
}
