package grapevine.simulation;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import grapevine.core.Algorithm;
import grapevine.core.Consensus;
import grapevine.core.MessageKind;
import grapevine.machine.internal.fusion.Fusion;
import grapevine.simulation.internal.AlgorithmUsage;
import grapevine.simulation.internal.AlgorithmUsage.Sent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Lets an algorithm do rounds without gradients or messages, to see what it declares and asks for. One round is enough
 * unless something is missing that it might do later.
 */
final class Rehearsal {
    private static final int MOST_ROUNDS = 101; // finds what is done in every hundredth
    private final Plan plan;
    private final List<Sent> messages = new ArrayList<>();
    private boolean scheduled, weighted;
    private NDArray models;
    private Map<ModelParts.Part, double[]> firstRows; // null: not asked for
    private int unnamed; // messages of this round
    private boolean addressed, untilAddressed, named, untilNamed;

    Rehearsal(Plan plan) {
        this.plan = plan;
    }

    /** The state must be in a manager that is closed afterwards. */
    <S extends Record & Algorithm.State> AlgorithmUsage of(Execution<S> run, S state, int[] all) {
        int[] clients = plan.algorithm().separable() && all.length > 2 ? new int[] {0, 1} : all;
        NDManager owner = state.models().getManager(), scope = owner.newSubManager();
        S now = rows(state, all.length, clients, scope);
        boolean complete = true, everyRound = true;
        int most = 0;
        try {
            for (int t = 0; t < MOST_ROUNDS && incomplete(t); t++) {
                int before = messages.size();
                models = now.models();
                unnamed = 0;
                now = run.rehearse(now, clients, t, this);
                everyRound &= messages.size() > before;
                most = Math.max(most, messages.size() - before);
                NDManager next = owner.newSubManager();
                Execution.attach(now, next);
                scope.close();
                scope = next;
            }
        } catch (RuntimeException failed) { // the real round reports it, unless it comes from the missing gradients
            complete = false;
        }
        boolean sendsModels = firstRows != null
                || plan.attackers() == null
                || run.modelParts().any();
        return new AlgorithmUsage(
                List.copyOf(messages),
                complete,
                scheduled,
                weighted,
                everyRound,
                complete ? most : Math.max(1, most),
                sendsModels);
    }

    /** The first row of each part that is sent from this state, which has no numbers if its kind is no model's. */
    <S extends Record & Algorithm.State> Map<ModelParts.Part, double[]> firstRows(Execution<S> run, S state) {
        firstRows = new HashMap<>();
        of(run, state, IntStream.range(0, plan.clients()).toArray());
        return firstRows;
    }

    /** No shipped algorithm does, and some take long to rehearse. */
    <S extends Record & Algorithm.State> boolean choosesReceivers(Execution<S> run, int[] all) {
        untilAddressed = !shipped();
        if (untilAddressed) of(run, run.state, all);
        return addressed;
    }

    /** The same for a message with a name, from the rows of these clients. */
    <S extends Record & Algorithm.State> boolean namesMessages(Execution<S> run, S rows, int[] clients) {
        untilNamed = !shipped();
        if (untilNamed) of(run, rows, clients);
        return named;
    }

    void named() {
        named = true;
    }

    void saw(String name, NDList parts, MessageRules rules) {
        MessageId id = new MessageId(name, name.isEmpty() ? unnamed++ : 0);
        for (int part = 0; firstRows != null && part < parts.size(); part++) {
            NDArray A = Fusion.read(parts.get(part));
            firstRows.putIfAbsent(
                    new ModelParts.Part(id, part),
                    rules.mayHoldModels(part, A) ? Rows.doubles(A.get(Rows.at(0))) : new double[0]);
        }
    }

    private boolean incomplete(int rounds) {
        return messages.isEmpty()
                || (untilAddressed && !addressed)
                || (untilNamed && !named)
                || (plan.channel().compress() != null
                        && !shipped()
                        && messages.stream().noneMatch(Sent::compressed))
                || (rounds < 2 && plan.channel().delay() > 0)
                || (!scheduled && !plan.training().schedule().equals(new Training().schedule()));
    }

    private static <S extends Record> S rows(S state, int all, int[] clients, NDManager scope) {
        return Execution.changed(state, (name, value) -> {
            if (!(value instanceof NDArray A)) return value;
            boolean some = clients.length < all && A.getShape().dimension() > 0 && A.size(0) == all;
            return some
                    ? Rows.some(A, clients, scope)
                    : Rows.copies(new NDList(A), scope).head();
        });
    }

    void scheduled() {
        scheduled = true;
    }

    /** The participants' share is 1 under all weights if nobody is ever missing. */
    void weighted() {
        weighted |= !plan.mixing().complete() || plan.channel().drop() > 0;
    }

    void mixed(String name, NDList parts, MessageRules rules) {
        saw(name, parts, rules);
        Consensus how = rules.how();
        weighted |= how == null || how.usesWeights();
        boolean stepped = !plan.served() && (rules.linear() || rules.correctsCompression());
        boolean miscentred = messages.isEmpty()
                && rules.centredByServer()
                && rules.kinds().contains(MessageKind.MODEL)
                && isZero(parts.head())
                && !isZero(models);
        messages.add(new Sent(
                rules.kinds(),
                true,
                rules.comparesSameAge() && !rules.keepsPositiveParts(),
                how != null && how.relative(),
                compressed(parts, rules),
                stepped,
                miscentred,
                rules.route() == MessageRules.Route.COUNTED_SHARES
                        || (rules.route() == MessageRules.Route.MODELS
                                && EarlierRules.undeclaredShares(plan.mixing().usual()))));
    }

    private static boolean isZero(NDArray A) {
        return Rows.doubles(Fusion.read(A).abs().sum())[0] == 0;
    }

    void read(String name, NDList parts, MessageRules rules) {
        saw(name, parts, rules);
        weighted |= mayReadWeights();
        boolean stepped = IntStream.range(0, parts.size()).anyMatch(rules::correctsReceived);
        messages.add(new Sent(rules.kinds(), false, false, false, compressed(parts, rules), stepped, false, false));
    }

    /** Messages show their weights, which none of the shipped algorithms looks at. */
    private boolean mayReadWeights() {
        return !shipped();
    }

    private boolean shipped() {
        return plan.algorithm().getClass().getProtectionDomain() == Algorithm.class.getProtectionDomain();
    }

    void addressed(MessageRules rules) {
        addressed = true;
        relayed(rules);
    }

    void relayed(MessageRules rules) {
        weighted |= mayReadWeights();
        messages.add(new Sent(rules.kinds(), false, false, false, true, false, false, false));
    }

    private static boolean compressed(NDList parts, MessageRules rules) {
        return IntStream.range(0, parts.size()).anyMatch(part -> rules.compresses(part, parts.get(part), false));
    }
}
