package grapevine.simulation.network;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.base.Quoted;
import grapevine.core.Consensus;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.traits.SendsNothing;
import grapevine.simulation.plan.Route;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.AlgorithmUsage;
import grapevine.simulation.state.AlgorithmUsage.Sent;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Notes what an algorithm uses in its real rounds, from which a run tells which options had no effect. */
public final class UsageRecorder {
    private static final int MOST_ASSUMPTIONS = 10; // names may be new in every round
    private static final int MOST_NAMES = 100;

    private final RunPlan plan;
    private final boolean shipped, silent;
    private final long modelWidth;
    private final Map<Call, Sent> messages = new LinkedHashMap<>();
    private boolean ended, scheduled, weighted, everyRound = true;
    private int perRound, calls; // the latter in this step
    private boolean sentModels, otherModels; // other than one whole model in a step
    private int models; // parts of this step that may hold some
    private boolean stepsAfter;
    private boolean usedSteps, trained, serverChanged, serverRead; // by an algorithm in phases
    private final Map<String, Boolean> read = new LinkedHashMap<>(); // by the words for a message
    private final Set<String> assumptions = new LinkedHashSet<>();
    private int changes;
    boolean hasSentModel; // in any round, of an algorithm whose models are attacked

    /** All on which the description of a message depends. */
    private record Call(
            List<MessageKind> kinds, boolean dense, Optional<Class<?>> operator, boolean inbox, boolean compressed) {}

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
    }

    /** The last step was that of a round or exchange that has succeeded. */
    public void endRound() {
        if (!ended || calls > perRound || (everyRound && calls == 0)) changes++;

        ended = true;
        everyRound &= calls > 0;
        perRound = Math.max(perRound, calls);
    }

    /** The step has mixed its models, and has then gone on to train them. */
    public void steppedAfterMixing() {
        stepsAfter = !shipped; // those say so by their promises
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

        describe(rules, dense, compressed);
    }

    private void describe(MessageRules rules, boolean dense, boolean compressed) {
        boolean inbox = rules.merge() == MessageRules.Merge.INBOX;
        Call call = new Call(rules.kinds(), dense, rules.how().map(Object::getClass), inbox, compressed);
        if (messages.containsKey(call)) return;
        changes++;
        // Messages show their weights, which none of the shipped algorithms looks at.
        weighted |= inbox ? !shipped : rules.how().map(Consensus::usesWeights).orElse(true);
        boolean stepped = dense
                ? IntStream.range(0, rules.kinds().size()).anyMatch(rules::correctsReceived)
                : plan.compressesBetweenClients();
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

    /** The step sends models, whose references may be its earlier messages. */
    public void sentWeights() {
        sentModels = true;
        otherModels = true;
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
        if (assumptions.size() < MOST_ASSUMPTIONS && assumptions.add(sentence)) changes++;
    }

    /** Notes which parts of a message may hold models. */
    public void carries(NDList parts, MessageRules rules, boolean dense) {
        for (int part = 0; part < parts.size(); part++) {
            NDArray A = parts.get(part);
            Optional<MessageReference> declared = A == null
                    ? Optional.of(MessageReference.ZERO)
                    : rules.spec().reference(part, A);
            if (declared.isPresent() && declared.get() == MessageReference.ZERO) continue;
            sentModels = true;
            if (declared.flatMap(MessageReference::array).isPresent()) continue;
            long width = dense ? A.getShape().tail() : A.size();
            boolean piece = width != modelWidth && width != plan.task().layout().size();
            otherModels |= (dense && ++models > 1) || piece;
        }
    }

    /** Whether the references of its models may be earlier messages, which the state does not hold. */
    public boolean mayNeedEarlierMessages() {
        if (!ended) return true;
        return sentModels && (otherModels || !plan.endsWithExchange() || stepsAfter);
    }

    /** A number that grows when something new is noted. */
    public int changes() {
        return changes;
    }

    public boolean hasSent() {
        return !messages.isEmpty();
    }

    public AlgorithmUsage usage() {

        return new AlgorithmUsage(
                List.copyOf(messages.values()),
                ended,
                silent,
                scheduled,
                weighted,
                everyRound,
                perRound,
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
}
