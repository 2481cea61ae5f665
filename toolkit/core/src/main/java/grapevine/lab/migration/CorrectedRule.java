package grapevine.lab.migration;

import static grapevine.lab.migration.RuleConcerns.compresses;
import static grapevine.lab.migration.RuleConcerns.dropsUploads;
import static grapevine.lab.migration.RuleConcerns.has;
import static grapevine.lab.migration.RuleConcerns.hasOwnModel;
import static grapevine.lab.migration.RuleConcerns.hasUnequalActivity;
import static grapevine.lab.migration.RuleConcerns.is;
import static grapevine.lab.migration.RuleConcerns.isLate;
import static grapevine.lab.migration.RuleConcerns.isOwn;
import static grapevine.lab.migration.RuleConcerns.isShipped;
import static grapevine.lab.migration.RuleConcerns.mayPull;
import static grapevine.lab.migration.RuleConcerns.names;
import static grapevine.lab.migration.RuleConcerns.namesLayersOfOwnModel;
import static grapevine.lab.migration.RuleConcerns.trainsWith;

import com.google.gson.JsonObject;
import grapevine.algorithms.AdomPlus;
import grapevine.algorithms.Bristle;
import grapevine.algorithms.D2;
import grapevine.algorithms.Dadao;
import grapevine.algorithms.Dimat;
import grapevine.algorithms.Extra;
import grapevine.algorithms.FedAmd;
import grapevine.algorithms.FedAu;
import grapevine.algorithms.FedFix;
import grapevine.algorithms.FedProx;
import grapevine.algorithms.FedSpeed;
import grapevine.algorithms.FederatedActiveLearning;
import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.GossipSgd;
import grapevine.algorithms.JustOneByte;
import grapevine.algorithms.Kafal;
import grapevine.algorithms.KlAdam;
import grapevine.algorithms.Monna;
import grapevine.algorithms.Ocfl;
import grapevine.algorithms.ParallelSgd;
import grapevine.algorithms.PushSum;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.algorithms.RelaySum;
import grapevine.algorithms.Scaffold;
import grapevine.algorithms.Spes;
import grapevine.algorithms.SpesAdamW;
import grapevine.algorithms.SybilWall;
import grapevine.channel.Channel;
import grapevine.consensus.GeometricMedian;
import grapevine.consensus.Krum;
import grapevine.core.ClassWeighting;
import grapevine.core.ClientAlgorithm;
import grapevine.core.GradientPrivacy;
import grapevine.core.LocalOptimizer;
import grapevine.core.LocalParameters;
import grapevine.data.KvasirSeg;
import grapevine.data.Polyps;
import grapevine.graph.SamplingProtocol;
import grapevine.graph.ServerWeights;
import grapevine.graph.files.DrawsOnline;
import grapevine.lab.formats.Corrections;
import grapevine.lab.setup.Setup;
import grapevine.metrics.PersonalAccuracy;
import grapevine.metrics.TrainingLoss;
import grapevine.privacy.accounting.NoisyAggregation;
import grapevine.schedules.Curriculum;
import grapevine.simulation.clients.ClientRun;
import grapevine.simulation.cost.Durations;
import grapevine.tasks.Experts;
import grapevine.tasks.MoeTransformer;
import grapevine.training.ClassWeights;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A rule of the simulator that a release has corrected. Nothing follows it any more, and the results that it may have
 * changed are not reused. Other rounding is no correction, and the checksum of the data notices other readers.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
enum CorrectedRule {
    FIRST_DEFENCES(
            1,
            "",
            "a defence or an algorithm departed from its paper",
            setup -> has(setup, Krum.class, GeometricMedian.class, Experts.class)
                    || is(
                            setup,
                            SybilWall.class,
                            Bristle.class,
                            Spes.class,
                            Ocfl.class,
                            JustOneByte.class,
                            Dimat.class,
                            Kafal.class)
                    || (setup.attack() != null && has(setup, PersonalAccuracy.class))),
    SPOILT_GRADIENTS(
            2,
            "",
            "a garbage collection could spoil a gradient",
            setup -> hasOwnModel(setup)
                    || setup.hasOwnLoss()
                    || names(setup, "uNet|vae")
                    || has(setup, Polyps.class, KvasirSeg.class)),
    UNBOUNDED_STEPS(2, "", "the steps of KlAdam had no bound", setup -> is(setup, KlAdam.class)),
    TIED_UNITS(2, "", "Dimat matched units with equal correlations differently", setup -> is(setup, Dimat.class)),
    UNWEIGHTED_SERVER(
            2,
            "",
            "a server with equal weights still weighted by the clients' sizes",
            setup -> setup.mixing() instanceof ServerWeights weights
                    && !weights.bySamples()
                    && is(setup, Scaffold.class, FedSpeed.class, FedAmd.class, FedAu.class, FedFix.class)),
    NETWORKS_BY_LOOKS(
            3,
            "",
            "dropout drew other masks, and a lambda could be taken for a block that it resembled",
            setup -> hasOwnModel(setup) || names(setup, "convNet|dropoutCnn")),
    CRASHED_CLIENTS_COUNT(3, "", "crashed clients counted in the scores", setup -> !setup.availability()
            .crash()
            .isEmpty()),
    SHARES_AS_MODELS(
            3,
            "",
            "absent clients and late messages were handled alike for models and for shares",
            setup -> !setup.availability().full() || isLate(setup)),
    SERVER_IN_DEFENCE(
            3, "", "a server's defence had another centre", setup -> setup.served() && setup.consensus() != null),
    EQUAL_ACTIVITY(
            3,
            "",
            "GossipLangevin took all clients to be equally active",
            setup -> is(setup, GossipLangevin.class) && hasUnequalActivity(setup)),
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
    ESTIMATED_COSTS(
            4,
            "",
            "virtual time and relayed messages were not counted as they were computed and sent",
            setup -> Durations.chosen(setup.timing(), setup.channel())
                    || is(setup, RelaySum.class, SybilWall.class, FedAmd.class)),
    SHARES_ROUNDED_UP(5, "", "a share of a count could be rounded up wrongly", RuleConcerns::hasInexactShare),
    OTHER_DROPOUT_IN_LOSS(
            5,
            "",
            "a loss of your own got other dropout masks than the task's",
            setup -> setup.hasOwnLoss() && (hasOwnModel(setup) || names(setup, "convNet|dropoutCnn"))),
    METRICS_BY_LENGTH(
            5,
            "",
            "a metric of your own with as many numbers as clients was taken for one number per client",
            setup -> !setup.availability().crash().isEmpty()
                    && setup.observation().metric().stream().anyMatch(metric -> !isShipped(metric))),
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
            RuleConcerns::isOwn),
    HALF_BYTES_AT_SERVER(
            6,
            "halfBytesAtServer",
            "uploads and downloads took half the time of their bytes",
            RuleConcerns::hasOneBandwidthAtServer),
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
            RuleConcerns::mayNormaliseBatches),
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
                    || (isOwn(setup) && (setup.timed() || mayPull(setup)))),
    NAMED_MESSAGES_APART(
            7,
            "",
            "named messages and those to single neighbours met compression, delays and attacks in ways of their own",
            setup -> (isOwn(setup) || is(setup, RelaySum.class, SybilWall.class))
                    && (compresses(setup) || isLate(setup) || setup.attack() != null)),
    DEFENCE_ON_UNSENT_MODELS(
            7,
            "",
            "a server's defence was centred on a model that the server did not have",
            setup -> setup.served()
                    && setup.consensus() != null
                    && (isOwn(setup) || trainsWith(setup, LocalParameters.class))),
    MEAN_EPSILON(
            7,
            "",
            "epsilon was the mean of the clients, and did not count all that a run had revealed",
            setup -> trainsWith(setup, GradientPrivacy.class) || is(setup, NoisyAggregation.class)),
    ONE_FATE_PER_ROUND(
            7,
            "",
            "all messages of a round shared the faults of their link, and push-sum knew the counters of dropped shares",
            setup -> !setup.channel().reliable()
                    && !(is(setup, GossipSgd.class)
                            && !setup.served()
                            && setup.channel().drop(0).reliable())),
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
    SAMPLED_TEST_TEXTS(
            7,
            "",
            "a language model's final scores came from a sample of the test texts",
            RuleConcerns::samplesTestTexts),
    IGNORED_MODEL_FILES(
            7,
            "",
            "a language model's own output layer or rope_scaling could be ignored",
            RuleConcerns::samplesTestTexts),
    MUON_FILTERS(
            7,
            "",
            "Muon trained the first convolution and only 2-d filters (if that changes its matrices, its buffers start at zero)",
            setup -> RuleConcerns.mayUseMuon(setup) && RuleConcerns.mayHaveFilters(setup)),
    EXPERTS_AT_THE_END(
            7,
            "",
            "SPES looked for experts only at a model's end (if that changes its cut, AdamW's moments start at zero)",
            setup -> is(setup, Spes.class, SpesAdamW.class)
                    && (has(setup, MoeTransformer.class) || (hasOwnModel(setup) && !has(setup, Experts.class)))),
    MXNET_OPERATORS(
            7,
            "",
            "MXNet rounded halves away from zero, and had its own rules for whole numbers and NaN",
            setup -> setup.runsOn().equals("MXNet") && RuleConcerns.roundsOrHasOwnCode(setup)),
    BOTH_ROLES_CHARGED(
            7,
            "",
            "each client of FedAmd was charged the gradients and bytes of an anchor and of a miner",
            setup -> is(setup, FedAmd.class)),
    UNSIGNED_HISTORIES(
            7,
            "",
            "attackers could change the histories that they passed on for SybilWall",
            setup -> is(setup, SybilWall.class) && setup.attack() != null),
    ALL_MESSAGES_AWAITED(
            7,
            "",
            "the clients of Monna waited for all messages",
            setup -> is(setup, Monna.class) && setup.messagesTakeTime()),
    CLUSTERS_OF_WHAT_ARRIVED(
            7,
            "",
            "Ocfl formed its clusters without the clients whose messages were dropped",
            setup -> is(setup, Ocfl.class) && !setup.channel().equals(new Channel())),
    ONE_MERGE_FOR_ALL(
            7,
            "",
            "your own operator could get another client's row first on a complete graph",
            RuleConcerns::mayShareOwnMerge),
    SAMPLED_CLIENTS(7, "", "final scores came from a sample of the clients", RuleConcerns::samplesClients),
    NORMALS_OF_EACH_JAVA(7, "", "normal noise depended on the version of Java", RuleConcerns::drawsNormals),
    SEEDED_NOISE(
            7,
            "",
            "the noise of a private run followed from its seed, so others could recompute it",
            Setup::hasSecretNoise);

    /** The first revision without the rule. */
    final int correctedIn;

    private final String oldSwitch;

    /** What happened under the rule, as a clause. */
    final String effect;

    /** Whether it may change a number of an experiment. This errs towards yes. */
    final Predicate<Setup> concerns;

    /**
     * A rule, and how to recognise the files that followed it.
     *
     * @param correctedIn at most {@link Corrections#REVISION}
     * @param oldSwitch by which later releases up to 0.8.0 kept it
     */
    CorrectedRule(int correctedIn, String oldSwitch, String effect, Predicate<Setup> concerns) {
        this.correctedIn = correctedIn;
        this.oldSwitch = oldSwitch;
        this.effect = effect;
        this.concerns = concerns;
    }

    /** The last revision that had a rule which an upgraded file has kept by a switch; that of the file if it has none. */
    static int revisionOfSwitches(JsonObject file) {
        return Stream.of(values())
                .filter(rule -> OldSwitches.had(file, rule.oldSwitch))
                .mapToInt(rule -> rule.correctedIn - 1)
                .reduce(Migrations.revision(file), Math::min);
    }

    /** Whether the experiments of an upgraded file followed this rule. */
    boolean heldIn(JsonObject file) {
        if (this == RELAYS_AS_ROWS && Migrations.revision(file) >= 4) return false; // 0.6.0 only read them so
        return Migrations.writer(file) < correctedIn || OldSwitches.had(file, oldSwitch);
    }
}
