package grapevine.simulation.internal.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.Quoted;
import grapevine.core.internal.messages.SendsNothing;
import grapevine.simulation.internal.AlgorithmUsage;
import grapevine.simulation.internal.AlgorithmUsage.Doubt;
import grapevine.simulation.internal.AlgorithmUsage.Sent;
import grapevine.simulation.internal.network.ObservedReferences.Assumption;
import grapevine.simulation.internal.network.ObservedReferences.Guess;
import grapevine.simulation.internal.plan.Route;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Notes what an algorithm uses in its real rounds, from which a run tells which options had no effect. */
public final class UsageRecorder {
    private static final int MOST_GUESSES = 10; // names may be new in every round
    private static final int MOST_NAMES = 100;

    private final RunPlan plan;
    private final boolean shipped, silent;
    private final long modelWidth;
    private final Map<Call, Sent> messages = new LinkedHashMap<>();
    private final Map<Part, Verdict> guesses = new LinkedHashMap<>();
    private boolean ended, scheduled, weighted, everyRound = true;
    private int perRound, calls; // the latter in this step
    private boolean declaredModels, undeclared, otherModels; // other than one whole model in a step
    private int models; // parts of this step that may hold some
    private final Set<String> names = new HashSet<>(), always = new HashSet<>(); // sent in this step, and in all rounds
    private final Set<String> sinceLastExchange = new HashSet<>(); // the names that have declared that reference
    private final Set<Doubt> doubts = EnumSet.noneOf(Doubt.class);
    private int declaredInStep; // whole models with that reference
    private int withoutKinds; // arrays of this step
    private boolean stepsAfter;
    private boolean usedSteps, trained, serverChanged, serverRead; // by an algorithm in phases
    private boolean mayHaveSentModels; // that clients have computed by hand
    private final Map<String, Boolean> read = new LinkedHashMap<>(); // by the words for a message
    private final Set<String> assumptions = new LinkedHashSet<>();
    private int changes;

    /** All on which the description of a message depends. */
    private record Call(
            List<MessageKind> kinds, boolean dense, Optional<Class<?>> operator, boolean inbox, boolean compressed) {}

    private record Part(MessageId id, int part) {}

    private record Verdict(boolean model, boolean matters, boolean varies) {}

    /** @param modelWidth the number of weights that clients share */
    public UsageRecorder(RunPlan plan, long modelWidth) {
        this.plan = plan;
        this.modelWidth = modelWidth;
        shipped = plan.shipped();
        silent = plan.algorithm() instanceof SendsNothing;
    }

    public void beginStep() {
        calls = 0;
        models = 0;
        withoutKinds = 0;
        declaredInStep = 0;
        names.clear();
    }

    /** The last step was that of a round or exchange that has succeeded. */
    public void endRound() {
        if (!ended || calls > perRound || (everyRound && calls == 0)) changes++;
        if (ended) always.retainAll(names);
        else always.addAll(names);
        if (!always.containsAll(sinceLastExchange)) doubt(Doubt.RARE);
        ended = true;
        everyRound &= calls > 0;
        perRound = Math.max(perRound, calls);
    }

    /** The step has mixed its models, and has then gone on to train them. */
    public void steppedAfterMixing() {
        stepsAfter = !shipped; // those say so by their promises
        if (!sinceLastExchange.isEmpty()) doubt(Doubt.STEPS_AFTER);
    }

    private void doubt(Doubt doubt) {
        if (doubts.add(doubt)) changes++;
    }

    public void scheduled() {
        if (!scheduled) changes++;
        scheduled = true;
    }

    /** A client has taken or asked for its local steps, or has computed what the training options act on. */
    public void worked(boolean steps, boolean gradients) {
        if ((steps && !usedSteps) || (gradients && !trained)) changes++;
        usedSteps |= steps;
        trained |= gradients;
    }

    /** The server of an algorithm in phases has changed its model, or has let clients or tests see something. */
    public void served(boolean changed, boolean read) {
        if ((changed && !serverChanged) || (read && !serverRead)) changes++;
        serverChanged |= changed;
        serverRead |= read;
    }

    /** The participants' share is 1 under all weights if nobody is ever missing. */
    public void readShare() {
        weighted |= !plan.mixing().complete() || !plan.channel().reliable();
    }

    /** The step sends arrays with a row for each client. */
    public void sentRows(NDList parts, MessageRules rules) {
        sent(rules, true, compresses(parts, rules));
        carries(parts, rules, true);
        if (rules.kinds().isEmpty() && rules.merge() != MessageRules.Merge.INBOX && rules.linear())
            mixedWithoutKinds(parts.size());
    }

    /** The step averages so many arrays without saying what they are. Late shares would be treated otherwise. */
    public void mixedWithoutKinds(int arrays) {
        boolean late = plan.channel().staleness() > 0 || plan.channel().reorder() > 0;
        if (shipped || !late || plan.channel().delay() > 0 || plan.consensus() != null) return;
        withoutKinds += arrays;
        if (withoutKinds > 1)
            assumed(
                    "mixes several arrays without their kinds, so late ones were all taken for models. Declare"
                            + " MessageKind.SHARES for one whose sum matters, such as a gradient tracker, and otherwise MessageKind.MODEL");
    }

    /** The step asks for messages to single receivers. Whether any is compressed depends on what they turn out to hold. */
    public void sentEnvelopes(MessageRules rules) {
        sent(rules, false, false);
    }

    /** One of these messages has these parts. */
    public void sentEnvelope(NDList parts, MessageRules rules) {
        if (compresses(parts, rules)) describe(rules, false, true);
    }

    private static boolean compresses(NDList parts, MessageRules rules) {
        return IntStream.range(0, parts.size())
                .anyMatch(part -> parts.get(part) != null && rules.compresses(part, parts.get(part), false));
    }

    private void sent(MessageRules rules, boolean dense, boolean compressed) {
        calls++;
        names.add(rules.spec().name());
        describe(rules, dense, compressed);
    }

    private void describe(MessageRules rules, boolean dense, boolean compressed) {
        boolean inbox = rules.merge() == MessageRules.Merge.INBOX;
        Call call = new Call(rules.kinds(), dense, rules.how().map(Object::getClass), inbox, compressed);
        if (messages.containsKey(call)) return;
        changes++;
        // Messages show their weights, which none of the shipped algorithms looks at.
        weighted |= inbox ? !shipped : rules.how().map(Consensus::usesWeights).orElse(true);
        boolean stepped = dense && IntStream.range(0, rules.kinds().size()).anyMatch(rules::correctsReceived);
        messages.put(
                call,
                inbox
                        ? new Sent(rules.kinds(), false, false, false, compressed, stepped, false)
                        : new Sent(
                                rules.kinds(),
                                true,
                                rules.comparesSameAge() && !rules.keepsPositiveParts(),
                                rules.relative(),
                                compressed,
                                !plan.served()
                                        && (rules.linear() || rules.plan().compressesBetweenClients()),
                                rules.route() == Route.COUNTED_SHARES
                                        || (rules.route() == Route.MODELS
                                                && Route.onlyShares(
                                                        plan.mixing().usual()))));
    }

    /** The step sends models that each bring their own reference. */
    public void declaredModels() {
        declaredModels = true;
    }

    /** Clients send arrays that may turn out to be models, once an option asks. */
    public void mayHaveSentModels() {
        mayHaveSentModels = true;
    }

    /** A message, given in words, was read by some receiver in this round, or by none. */
    public void delivered(String message, boolean wasRead) {
        if (!awaitsReader(message)) return;
        if (!Boolean.valueOf(wasRead).equals(read.put(message, wasRead))) changes++;
    }

    /** Whether nobody is known to have read a message, which is given in words. */
    public boolean awaitsReader(String message) {
        return read.containsKey(message) ? !read.getOrDefault(message, false) : read.size() < MOST_NAMES;
    }

    /** The run has assumed something that the algorithm could declare. The sentence lacks its subject and its full stop. */
    public void assumed(String sentence) {
        if (assumptions.size() < MOST_GUESSES && assumptions.add(sentence)) changes++;
    }

    /** Notes which parts of a message may hold models. */
    public void carries(NDList parts, MessageRules rules, boolean dense) {
        for (int part = 0; part < parts.size(); part++) {
            NDArray A = parts.get(part);
            Optional<MessageReference> declared = A == null
                    ? Optional.of(MessageReference.ZERO)
                    : rules.spec().reference(part, A);
            if (declared.isPresent() && declared.get() == MessageReference.ZERO) continue;
            declaredModels |= declared.isPresent();
            undeclared |= declared.isEmpty();
            if (declared.flatMap(MessageReference::array).isPresent()) continue;
            long width = dense ? A.getShape().tail() : A.size();
            boolean piece = width != modelWidth && width != plan.task().layout().size();
            otherModels |= (dense && ++models > 1) || piece;
            if (declared.isEmpty() || shipped) continue;
            sinceLastExchange.add(rules.spec().name());
            if (piece) doubt(Doubt.PIECE);
            else if (dense && ++declaredInStep > 1) doubt(Doubt.REPEATED);
        }
    }

    void guessed(MessageId id, int part, Guess guess) {
        Part key = new Part(id, part);
        boolean model = guess.assumption() != Assumption.NO_MODEL;
        Verdict before = guesses.get(key);
        if (before == null ? guesses.size() == MOST_GUESSES : before.matters && !guess.matters()) return;
        boolean varies = before != null && (before.varies || (before.matters && before.model != model));
        Verdict now = new Verdict(model, guess.matters(), varies);
        if (!now.equals(guesses.put(key, now))) changes++;
    }

    /** Whether the references of its models may be earlier messages, which the state does not hold. */
    public boolean mayNeedEarlierMessages() {
        if (!ended) return true;
        return (declaredModels || undeclared || mayHaveSentModels)
                && (otherModels || !plan.endsWithExchange() || stepsAfter);
    }

    /** A number that grows when something new is noted. */
    public int changes() {
        return changes;
    }

    public boolean hasSent() {
        return !messages.isEmpty();
    }

    /** Whether it has sent an array without saying what that is relative to. */
    public boolean hasUndeclared() {
        return undeclared;
    }

    /** False once the algorithm has shown that it declares its messages. */
    boolean mayGuess() {
        return !shipped && (undeclared || !declaredModels);
    }

    public AlgorithmUsage usage() {
        List<AlgorithmUsage.Guessed> guessed = guesses.entrySet().stream()
                .map(one ->
                        new AlgorithmUsage.Guessed(words(one.getKey()), one.getValue().model, one.getValue().varies))
                .toList();
        boolean sendsModels = declaredModels
                || (undeclared && guessed.isEmpty())
                || guessed.stream().anyMatch(AlgorithmUsage.Guessed::model);
        return new AlgorithmUsage(
                List.copyOf(messages.values()),
                ended,
                silent,
                scheduled,
                weighted,
                everyRound,
                perRound,
                sendsModels,
                guessed,
                List.copyOf(doubts),
                !usedSteps,
                !trained,
                serverChanged && !serverRead,
                read.keySet().stream().filter(this::awaitsReader).toList(),
                List.copyOf(assumptions));
    }

    /** What notes call a message with a name. */
    public static String words(String name) {
        return "the message \"" + Quoted.of(name) + "\"";
    }

    private static String words(Part key) {
        String message = key.id.named() ? words(key.id.name()) : "message " + (key.id.call() + 1);
        return key.part == 0 ? message : "part " + (key.part + 1) + " of " + message;
    }
}
