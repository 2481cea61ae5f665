package grapevine.lab.migration;

import grapevine.algorithms.Bristle;
import grapevine.algorithms.Cbo;
import grapevine.algorithms.CurriculumFedAvg;
import grapevine.algorithms.FedAmd;
import grapevine.algorithms.FedAvg;
import grapevine.algorithms.FedGela;
import grapevine.algorithms.FedZo;
import grapevine.algorithms.Fzoos;
import grapevine.algorithms.GossipLangevin;
import grapevine.algorithms.JustOneByte;
import grapevine.algorithms.Kafal;
import grapevine.algorithms.SybilWall;
import grapevine.attacks.GaussianNoise;
import grapevine.base.Records;
import grapevine.base.Shares;
import grapevine.channel.LogNormalTime;
import grapevine.channel.Quantized;
import grapevine.channel.RandomK;
import grapevine.channel.TopK;
import grapevine.core.Consensus;
import grapevine.core.GradientPrivacy;
import grapevine.core.LocalParameters;
import grapevine.core.Promise;
import grapevine.core.evaluation.TestSample;
import grapevine.data.HeldOut;
import grapevine.data.ImageFolder;
import grapevine.data.KvasirSeg;
import grapevine.data.Npz;
import grapevine.data.Polyps;
import grapevine.graph.EasyClientsFirst;
import grapevine.graph.SamplingProtocol;
import grapevine.graph.Topology;
import grapevine.lab.code.CellCode;
import grapevine.lab.code.CodeHash;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Given;
import grapevine.lab.setup.OwnBlocks;
import grapevine.lab.setup.OwnTask;
import grapevine.lab.setup.Setup;
import grapevine.metrics.PosteriorPredictive;
import grapevine.privacy.accounting.NoisyAggregation;
import grapevine.schedules.Curriculum;
import grapevine.simulation.cost.LinkSpeeds;
import grapevine.simulation.plan.RunPlan;
import grapevine.tasks.models.TextEncoder;
import grapevine.training.Muon;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a {@link CorrectedRule} asks of an experiment. No answer loads data, since published runs need none. */
final class RuleConcerns {
    private static final int COUNTS = 1000; // that are tried with a share

    private RuleConcerns() {}

    /** A setting and all its parts. */
    static Stream<Object> within(Object value) {
        if (value instanceof Optional<?> perhaps) return perhaps.stream().flatMap(RuleConcerns::within);
        if (value instanceof List<?> list) return list.stream().flatMap(RuleConcerns::within);
        if (!(value instanceof Record made) || made instanceof Given || made instanceof Topology)
            return Stream.ofNullable(value);
        return Stream.concat(
                Stream.of(made), Records.components(made).values().stream().flatMap(RuleConcerns::within));
    }

    static boolean has(Setup setup, Class<?>... types) {
        return within(setup).anyMatch(part -> Stream.of(types).anyMatch(type -> type.isInstance(part)));
    }

    static boolean is(Setup setup, Class<?>... algorithms) {
        return Stream.of(algorithms).anyMatch(type -> type.isInstance(setup.algorithm()));
    }

    static boolean isOwn(Setup setup) {
        return !RunPlan.isShipped(setup.algorithm());
    }

    static boolean isShipped(Object part) {
        return part instanceof Record && CodeHash.isToolkit(part.getClass());
    }

    static boolean roundsOrHasOwnCode(Setup setup) {
        return has(setup, Quantized.class)
                || within(setup)
                        .map(Object::getClass)
                        .anyMatch(type -> type.getClassLoader() != null && !CodeHash.isToolkit(type));
    }

    static boolean mayShareOwnMerge(Setup setup) {
        Consensus operator = setup.consensus();
        long n = setup.topology().clients();
        return operator != null
                && !CodeHash.isToolkit(operator.getClass())
                && operator.promises().contains(Promise.OWN_LIKE_OTHERS)
                && !setup.served()
                && (setup.graphs() != null || setup.topology().links() == n * (n - 1));
    }

    static boolean mayPull(Setup setup) {
        return mayCall(setup, "core/NamedMessage.pull");
    }

    /** Only the code of cells is searched for a call. */
    private static boolean mayCall(Setup setup, String method) {
        return !CodeHash.isFromCell(setup.algorithm())
                || CellCode.mayCall(setup.algorithm().getClass(), "grapevine/" + method);
    }

    /** Whether the rounds draw normal numbers. Some algorithms make their other random choices from these. */
    static boolean drawsNormals(Setup setup) {
        return has(setup, Cbo.class, FedZo.class, Fzoos.class, GossipLangevin.class, JustOneByte.class)
                || has(setup, Bristle.class, CurriculumFedAvg.class, FedAmd.class, SybilWall.class)
                || has(setup, GaussianNoise.class, LogNormalTime.class, PosteriorPredictive.class)
                || has(setup, GradientPrivacy.class, NoisyAggregation.class)
                || names(setup, "vae")
                || (isOwn(setup) && (mayCall(setup, "core/Local.gaussian") || mayCall(setup, "core/Party.gaussian")));
    }

    static boolean trainsWith(Setup setup, Class<?> option) {
        return setup.training().trainWith().stream().anyMatch(option::isInstance);
    }

    static boolean compresses(Setup setup) {
        return setup.channel().compress() != null;
    }

    static boolean isLate(Setup setup) {
        return setup.lateness() != null || setup.channel().reorder() > 0;
    }

    static boolean dropsUploads(Setup setup) {
        return setup.served() && setup.channel().drop() > 0;
    }

    static boolean hasUnequalActivity(Setup setup) {
        boolean regular =
                setup.topology().neighbors().stream().map(List::size).distinct().count() == 1;
        return !regular || setup.graphs() != null || !setup.availability().full();
    }

    static boolean hasOneBandwidthAtServer(Setup setup) {
        LinkSpeeds speeds = new LinkSpeeds(setup.channel());
        return setup.served()
                && speeds.limited()
                && !speeds.separate()
                && !(setup.graphs() instanceof SamplingProtocol);
    }

    /** Whether floating point misses a whole number that is a share of a count. */
    static boolean hasInexactShare(Setup setup) {
        return within(setup).anyMatch(part -> switch (part) {
            case TopK top -> isInexact(top.fraction());
            case RandomK some -> isInexact(some.fraction());
            case HeldOut held -> isInexact(held.share());
            case FromData data -> isInexact(data.validation());
            default -> part instanceof Curriculum || part instanceof EasyClientsFirst;
        });
    }

    private static boolean isInexact(double share) {
        return IntStream.rangeClosed(1, COUNTS).anyMatch(n -> Math.ceil(share * n) != Shares.ceil(share, n));
    }

    /** Whether the name of a model has one of these words. */
    static boolean names(Setup setup, String words) {
        Pattern pattern = Pattern.compile(words, Pattern.CASE_INSENSITIVE);
        return setup.learning() instanceof FromData data
                && within(List.of(Optional.ofNullable(data.model()), Optional.ofNullable(data.startFrom())))
                        .anyMatch(part -> part instanceof String name
                                && pattern.matcher(name).find());
    }

    static boolean hasOwnModel(Setup setup) {
        return setup.learning() instanceof FromData data
                && data.model() != null
                && !(data.model() instanceof FromData.Named);
    }

    /** The blocks of a cell's model are built to find out; others may need a download. */
    static boolean mayNormaliseBatches(Setup setup) {
        if (!(setup.learning() instanceof FromData data && data.model() instanceof FromData.Own own))
            return hasOwnModel(setup) || names(setup, "BatchNorm");
        if (!CodeHash.isFromCell(own.block())) return !(own.block() instanceof TextEncoder);
        return OwnBlocks.normaliseBatches(own);
    }

    static boolean mayUseMuon(Setup setup) {
        return has(setup, Muon.class) || (isOwn(setup) && mayCall(setup, "training/Muon.<init>"));
    }

    /** An own algorithm may make further networks, and data with masks get a U-Net by default. */
    static boolean mayHaveFilters(Setup setup) {
        boolean further = isOwn(setup)
                && Stream.of("Party", "Client", "Server").anyMatch(type -> mayCall(setup, "core/" + type + ".network"));
        if (further || !(setup.learning() instanceof FromData data)) return true;
        if (data.model() == null
                && has(setup, Polyps.class, KvasirSeg.class, ImageFolder.class, Npz.class, Given.class)) return true;
        return hasOwnModel(setup) ? !samplesTestTexts(setup) : names(setup, "net|cnn|conv");
    }

    static boolean samplesTestTexts(Setup setup) {
        return setup.learning() instanceof FromData data
                && data.encoder()
                        .filter(encoder -> encoder.curveExamples() < Integer.MAX_VALUE)
                        .isPresent();
    }

    /** The clients of plain FedAvg all have one model, so their sample has the scores of all. */
    static boolean samplesClients(Setup setup) {
        int tested = setup.learning() instanceof OwnTask own ? own.task().tested() : TestSample.MOST_CLIENTS;
        boolean oneModel = setup.served()
                && is(setup, FedAvg.class)
                && setup.observation().metric().isEmpty()
                && setup.channel().compressAnswers() == null
                && !trainsWith(setup, LocalParameters.class)
                && !(setup.learning() instanceof FromData data && (data.localStatistics() || data.shift() != null));
        return !setup.centralized() && setup.topology().clients() > tested && !oneModel;
    }

    static boolean namesLayersOfOwnModel(Setup setup) {
        return setup.learning() instanceof FromData data
                && data.model() instanceof FromData.Own
                && (isOwn(setup)
                        || is(setup, Bristle.class, FedGela.class, Kafal.class)
                        || trainsWith(setup, LocalParameters.class));
    }
}
