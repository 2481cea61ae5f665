package grapevine.core.measures;

import static grapevine.core.measures.MetricInfo.Direction.HIGHER;
import static grapevine.core.measures.MetricInfo.Direction.LOWER;
import static grapevine.core.measures.MetricInfo.Direction.NEITHER;
import static grapevine.core.measures.MetricInfo.Scale.CUMULATIVE;
import static grapevine.core.measures.MetricInfo.Scale.LINEAR;
import static grapevine.core.measures.MetricInfo.Scale.LOGARITHMIC;
import static grapevine.core.measures.MetricInfo.Scale.SHARE;

import grapevine.core.measures.MetricInfo.Direction;
import grapevine.core.measures.MetricInfo.Scale;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The direction, scale and label of every shipped metric, and which one is a run's main metric. A score's entry also
 * serves its forms with the prefixes {@code meanModel}, {@code validation} and {@code own}.
 */
public final class MetricTable {
    /** By priority. */
    private static final List<String> MAIN = List.of("accuracy", "dice", "macroAuc");

    private static final Map<String, MetricInfo> OF_RUNS = Map.ofEntries(
            // scores
            entry("accuracy", HIGHER, SHARE),
            entry("balancedAccuracy", HIGHER, SHARE, "balanced accuracy"),
            entry("personalAccuracy", HIGHER, SHARE),
            entry("precision", HIGHER, SHARE),
            entry("recall", HIGHER, SHARE),
            entry("f1", HIGHER, SHARE, "F1 score"),
            entry("auc", HIGHER, SHARE, "area under the ROC curve"),
            entry("macroAuc", HIGHER, SHARE, "mean area under the labels' ROC curves"),
            entry("macroF1", HIGHER, SHARE, "macro F1 score"),
            entry("microF1", HIGHER, SHARE, "micro F1 score"),
            entry("dice", HIGHER, SHARE, "Dice score"),
            entry("iou", HIGHER, SHARE, "intersection over union"),
            entry("pixelAccuracy", HIGHER, SHARE, "accuracy per pixel"),
            entry("loss", LOWER, LINEAR),
            entry("trainingLoss", LOWER, LINEAR, "training loss"),
            entry("rmse", LOWER, LINEAR, "root mean squared error"),
            entry("perplexity", LOWER, LINEAR),
            entry("negativeElbo", LOWER, LINEAR, "negative ELBO (nats)"),
            entry("reconstruction", LOWER, LINEAR, "reconstruction error (nats)"),
            entry("divergence", NEITHER, LINEAR, "divergence from N(0, I) (nats)"),
            entry("error", LOWER, LOGARITHMIC),
            entry("value", LOWER, LINEAR),
            // agreement
            entry("consensusDistance", LOWER, LOGARITHMIC, "consensus distance"),
            entry("V", LOWER, LOGARITHMIC, "V, model disagreement"),
            entry("E_t", LOWER, LOGARITHMIC, "consensus error Eₜ"),
            entry("gradientAlignment", HIGHER, LINEAR),
            entry("clientAlignment", HIGHER, LINEAR),
            entry("adjustedRandIndex", HIGHER, LINEAR),
            // attacks and privacy, as the honest clients see them
            entry("attackSuccess", LOWER, SHARE),
            entry("membershipAuc", LOWER, LINEAR, "AUC of membership inference"),
            entry("removedMembershipAuc", LOWER, LINEAR, "AUC of membership inference on removed examples"),
            entry("epsilon", LOWER, CUMULATIVE, "privacy loss ε"),
            entry("maxEpsilon", LOWER, CUMULATIVE, "largest privacy loss ε"),
            // posteriors
            entry("posteriorKl", LOWER, LOGARITHMIC, "KL from the posterior (nats)"),
            entry("averageKl", LOWER, LOGARITHMIC, "KL of the network average from the posterior (nats)"),
            entry("varianceRatio", NEITHER, LINEAR, "variance / posterior variance"),
            entry("averageVarianceRatio", NEITHER, LINEAR, "variance of the network average / posterior variance"),
            entry("predictiveAccuracy", HIGHER, SHARE),
            entry("drawsAccuracy", HIGHER, SHARE),
            entry("networkAccuracy", HIGHER, SHARE),
            entry("predictiveLoss", LOWER, LINEAR),
            entry("pointLoss", LOWER, LINEAR),
            entry("drawsLoss", LOWER, LINEAR),
            entry("networkLoss", LOWER, LINEAR),
            entry("calibrationError", LOWER, LINEAR),
            entry("pointCalibrationError", LOWER, LINEAR),
            entry("drawsCalibrationError", LOWER, LINEAR),
            entry("networkCalibrationError", LOWER, LINEAR),
            entry("predictiveEntropy", NEITHER, LINEAR),
            entry("drawsEntropy", NEITHER, LINEAR),
            entry("drawsEntropyRight", NEITHER, LINEAR),
            entry("drawsEntropyWrong", NEITHER, LINEAR),
            entry("networkEntropy", NEITHER, LINEAR),
            entry("networkEntropyRight", NEITHER, LINEAR),
            entry("networkEntropyWrong", NEITHER, LINEAR),
            entry("mutualInformation", NEITHER, LINEAR),
            entry("drawsMutualInformation", NEITHER, LINEAR),
            entry("networkMutualInformation", NEITHER, LINEAR),
            // costs and counts
            entry("stateBytes", LOWER, LINEAR),
            entry("messagesSent", LOWER, LINEAR, "messages sent"),
            entry("bytesSent", LOWER, LINEAR, "bytes sent"),
            entry("messagesReceived", LOWER, LINEAR, "messages received"),
            entry("bytesReceived", LOWER, LINEAR, "bytes received"),
            entry("busyTime", LOWER, LINEAR, "busy time"),
            entry("maxClientBytes", LOWER, LINEAR),
            entry("averagedModels", NEITHER, LINEAR),
            entry("viewSize", NEITHER, LINEAR),
            entry("uploads", NEITHER, LINEAR),
            entry("missedUploads", LOWER, LINEAR, "missed uploads"),
            entry("ownTestRows", NEITHER, LINEAR));

    private static final Map<String, MetricInfo> OF_STUDIES = Map.ofEntries(
            entry("halfAccuracy", HIGHER, SHARE),
            entry("reward", HIGHER, LINEAR),
            entry("return", HIGHER, LINEAR),
            entry("gain", HIGHER, LINEAR),
            entry("reliability", HIGHER, LINEAR),
            entry("usefulness", HIGHER, LINEAR),
            entry("served", HIGHER, LINEAR),
            entry("ownGenre", HIGHER, LINEAR),
            entry("halfRmse", LOWER, LINEAR, "half RMSE"),
            entry("totalLoss", LOWER, LINEAR),
            entry("regret", LOWER, LINEAR),
            entry("distance", LOWER, LINEAR),
            entry("energyDistance", LOWER, LINEAR),
            entry("violation", LOWER, LINEAR),
            entry("extraTime", LOWER, LINEAR),
            entry("attackersSong", LOWER, LINEAR),
            entry("objective", NEITHER, LINEAR));

    private static final Map<String, MetricInfo> OF_EXPERIMENTS = Map.ofEntries(
            entry("spectralGap", NEITHER, LINEAR, "spectral gap"),
            entry("learningRate", NEITHER, LINEAR, "learning rate"));

    private static final Pattern WITHOUT_TEST_SET = Pattern.compile(
            "(validation|own|messages|bytes).*|trainingLoss"
                    + "|consensusDistance|V|E_t|gradientAlignment|clientAlignment|adjustedRandIndex|epsilon|maxEpsilon"
                    + "|stateBytes|busyTime|maxClientBytes|averagedModels|viewSize|uploads|missedUploads|spectralGap|learningRate");
    private static final Set<String> OF_ALL_CLIENTS = Set.of("maxEpsilon", "maxClientBytes");

    private static final Pattern SOUNDS_HIGHER = Pattern.compile("(?i).*(accuracy|dice|iou)|f1|auc|precision|recall");
    private static final Pattern SOUNDS_LOWER = Pattern.compile(
            "(?i).*(loss|error|rmse|perplexity|negativeElbo|reconstruction|distance|Kl|epsilon|membershipAuc)|V|E_t");

    private MetricTable() {}

    private static Map.Entry<String, MetricInfo> entry(String name, Direction direction, Scale scale) {
        return entry(name, direction, scale, spaced(name));
    }

    /** The words of a name in camel case: "attack success" for attackSuccess. */
    public static String spaced(String name) {
        return name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }

    private static Map.Entry<String, MetricInfo> entry(String name, Direction direction, Scale scale, String label) {
        return Map.entry(name, new MetricInfo(label, direction, scale, true));
    }

    /** A metric's entry. One that has none keeps its name as its label, and its direction is guessed from that. */
    public static MetricInfo of(String metric) {
        return Optional.ofNullable(OF_RUNS.getOrDefault(metric, OF_STUDIES.get(metric)))
                .or(() -> Optional.ofNullable(OF_EXPERIMENTS.get(metric)))
                .or(() -> TargetCost.of(metric).map(target -> target.info(of(target.metric()))))
                .or(() -> ClientStatistic.of(metric)
                        .map(statistic -> statistic.info(of(statistic.metric())))
                        .filter(MetricInfo::declared))
                .or(() -> prefixed(metric, "meanModel", "", " of the mean model"))
                .or(() -> prefixed(metric, "validation", "validation ", "").filter(MetricInfo::declared))
                .or(() -> prefixed(metric, "own", "", " on own test rows").filter(MetricInfo::declared))
                .orElseGet(() -> new MetricInfo(metric, guess(metric), LINEAR, false));
    }

    /** Whether runs or experiments have a metric of this name, or derive it from one. */
    public static boolean isBuiltIn(String metric) {
        return TargetCost.of(metric).isPresent() || (of(metric).declared() && !OF_STUDIES.containsKey(metric));
    }

    /** The distance between models that a value of a metric stands for; NaN if the metric is no such distance. */
    public static double asDistance(String metric, double value, int clients) {
        return switch (metric) {
            case "consensusDistance" -> value;
            case "V", "E_t" -> Math.sqrt(value / clients);
            case "error", "meanModelError" -> Math.sqrt(value);
            default -> Double.NaN;
        };
    }

    /** The entry of the score that follows a prefix, with words before and after its label. */
    private static Optional<MetricInfo> prefixed(String metric, String prefix, String before, String after) {
        int first = prefix.length();
        if (!metric.startsWith(prefix) || metric.length() == first) return Optional.empty();
        MetricInfo score = of(Character.toLowerCase(metric.charAt(first)) + metric.substring(first + 1));
        return Optional.of(
                new MetricInfo(before + score.label() + after, score.direction(), score.scale(), score.declared()));
    }

    private static Direction guess(String metric) {
        if (SOUNDS_HIGHER.matcher(metric).matches()) return HIGHER;
        return SOUNDS_LOWER.matcher(metric).matches() ? LOWER : NEITHER;
    }

    /** The metric that is shown and tuned by default: the measured one of the highest priority, or else the first. */
    public static String mainMetric(Set<String> measured) {
        return Stream.concat(MAIN.stream(), measured.stream())
                .filter(measured::contains)
                .findFirst()
                .orElseThrow();
    }

    /** Whether a metric of a run on data may read the common test set, as any of a user's may. */
    public static boolean readsTestSet(String metric) {
        return !WITHOUT_TEST_SET.matcher(ClientStatistic.base(metric)).matches()
                || !of(metric).declared();
    }

    /** Whether a metric also covers clients that have crashed, since what they spent stays spent. */
    public static boolean coversCrashed(String metric) {
        return OF_ALL_CLIENTS.contains(metric);
    }

    /** The metrics of runs, with the two usual validation scores, in alphabetical order. */
    public static List<String> names() {
        return Stream.concat(OF_RUNS.keySet().stream(), Stream.of("validationAccuracy", "validationLoss"))
                .sorted()
                .toList();
    }

    /** The end of an error that says why a metric does not follow from these; empty if it is simply unknown. */
    public static String obstacle(String metric, Set<String> measured) {
        if (metric == null) return "";
        if (metric.equals("spectralGap")) return "; it needs the same graph in all rounds";
        if (measured.contains(ClientStatistic.base(metric)))
            return "; there is no number for each client. Published runs have only means, unless their sweep says keep(\""
                    + metric + "\")";
        if (TargetCost.of(metric)
                .filter(target -> measured.contains(ClientStatistic.base(target.metric())))
                .isPresent()) return "; it needs the whole curve, which published runs have after publishCurves(path)";
        return metric.matches("(?is)(rounds|bytes|time).*(until|to).*")
                ? "; a target reads \"rounds until accuracy >= 0.8\""
                : "";
    }
}
