package grapevine.internal.warnings;

import grapevine.core.ClassWeighting;
import grapevine.core.GradientPrivacy;
import grapevine.data.Derived;
import grapevine.data.Drawn;
import grapevine.data.EachSeed;
import grapevine.data.LibSvm;
import grapevine.data.Poisoning;
import grapevine.data.Source;
import grapevine.data.internal.coupling.Coupling;
import grapevine.data.internal.coupling.Coupling.Kind;
import grapevine.data.internal.coupling.DeclaredCouplings;
import grapevine.data.internal.coupling.PublicData;
import grapevine.data.internal.coupling.RowWise;
import grapevine.internal.code.Text;
import grapevine.internal.settings.FromData;
import grapevine.internal.settings.Setup;
import grapevine.privacy.internal.accounting.NoisyAggregation;
import grapevine.training.ClassWeights;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Names the steps from the user's data to the clients' examples that epsilon does not cover. A step that declares
 * nothing counts as not covered.
 *
 * <p>Where a run is silent, adding or removing a row moves the clipped sums of all clients together by at most one
 * clipping norm, and changing one by at most two; {@code PrivateRowsTest} checks that. This assumes that the row leaves
 * alone what counts as public, such as the list of classes. {@code DpFedAvg} warns of the same steps as {@code DpSgd},
 * except those that stay within a client: windows, passages and the test split of {@code TextFiles}.
 */
public final class PrivacyWarning {
    private final Setup setup;
    private final FromData from;
    private final boolean wholeClients;
    private final List<Coupling> found = new ArrayList<>();
    private boolean publicData;

    private PrivacyWarning(Setup setup, FromData from) {
        this.setup = setup;
        this.from = from;
        wholeClients = setup.algorithm() instanceof NoisyAggregation;
    }

    /** One warning, or none if all is covered or no privacy is promised. It loads the data, and starts no simulation. */
    public static List<String> of(Setup setup) {
        Object promise = setup.algorithm() instanceof NoisyAggregation
                ? setup.algorithm()
                : setup.training().trainWith().stream()
                        .filter(GradientPrivacy.class::isInstance)
                        .findFirst()
                        .orElse(null);
        return promise != null && setup.learning() instanceof FromData from
                ? new PrivacyWarning(setup, from).about(promise)
                : List.of();
    }

    private List<String> about(Object promise) {
        addSource(from.data());
        from.encoder()
                .flatMap(model -> DeclaredCouplings.of(model, from.data()))
                .ifPresent(found::addAll);
        addPartition();
        addOptions();
        if (publicData) found.removeIf(one -> one.kind() == Kind.SELECTION);
        if (wholeClients) found.removeIf(one -> one.kind() == Kind.WITHIN_CLIENT);
        if (found.isEmpty()) return List.of();
        return List.of("The epsilon of " + name(promise) + " does not cover "
                + (wholeClients ? "a client's data" : "a row, text or image of the data")
                + " in these steps (see docs/how-to/privacy.md):"
                + found.stream()
                        .distinct()
                        .map(one -> "\n  - " + one.step() + "; " + one.remedy())
                        .collect(Collectors.joining()));
    }

    private void addSource(Source source) {
        if (source instanceof Derived outer) addSource(outer.source());
        else if (source instanceof EachSeed outer) addSource(outer.source());
        if (isPublic(source)) publicData = true;
        else if (!(source instanceof RowWise))
            DeclaredCouplings.of(source)
                    .ifPresentOrElse(
                            found::addAll,
                            () -> addUnchecked(
                                    source, "if it treats each row by itself, pass its load() to data(...)"));
    }

    private static boolean isPublic(Source source) {
        return source instanceof PublicData
                || source instanceof Drawn
                || List.of(LibSvm.a9a(), LibSvm.w8a()).contains(source);
    }

    private void addPartition() {
        if (from.partition() instanceof RowWise) return;
        int examples = from.source().forSeed(setup.seed()).load().train().size();
        boolean poolsAll = setup.centralized() && from.partition().pooled(examples + 1).length > examples;
        if (poolsAll) return;
        String step = "the partition " + name(from.partition());
        String remedy = publicData ? "use new Iid()" : "use data that name their clients, with new ByClient()";
        found.add(
                repeats(examples)
                        ? new Coupling(Kind.SHARED, step + ", which repeats examples", remedy)
                        : new Coupling(Kind.SELECTION, step, remedy));
    }

    /** Whether an example is dealt twice; if whole clients are protected, to two of them. */
    private boolean repeats(int examples) {
        List<int[]> shares = from.shares(setup.topology().clients(), setup.centralized(), setup.streams());
        int[] owner = new int[examples];
        Arrays.fill(owner, -1);
        for (int i = 0; i < shares.size(); i++)
            for (int k : shares.get(i)) {
                if (owner[k] >= 0 && (owner[k] != i || !wholeClients)) return true;
                owner[k] = i;
            }
        return false;
    }

    private void addOptions() {
        if (from.validation() > 0) found.add(Coupling.byPosition("validation(share)"));
        if (from.publicExamples() > 0) found.add(Coupling.byPosition("publicExamples(share)"));
        if (from.corruption() != null) {
            if (!(from.corruption() instanceof RowWise)) addUnchecked(from.corruption(), "leave it out");
            else if (setup.centralized() && !(from.partition() instanceof RowWise))
                found.add(Coupling.byPosition(name(from.corruption()))); // the partition still says which images
        }
        if (publicData) return;
        if (setup.attackers() != null
                && setup.attackers().underlying() instanceof Poisoning attack
                && !(attack instanceof RowWise)) add("the poisoning by " + name(attack), "leave it out");
        if (setup.training().trainWith().stream().anyMatch(PrivacyWarning::mayCountClasses))
            add("class weights from the numbers of examples", "give ClassWeights the weights as numbers");
        if (from.startFrom() != null)
            add("startFrom(weights), if they were trained on these data", "then leave it out");
    }

    /** A run refuses such weights unless its classes happen to be equally large, which one row changes. */
    private static boolean mayCountClasses(Object option) {
        return option instanceof ClassWeights given ? given.weights().isEmpty() : option instanceof ClassWeighting;
    }

    private void addUnchecked(Object step, String remedy) {
        add(name(step) + ", whose code cannot be checked", remedy);
    }

    private void add(String step, String remedy) {
        found.add(new Coupling(Kind.SHARED, step, remedy));
    }

    private static String name(Object value) {
        return Text.name(value.getClass());
    }
}
