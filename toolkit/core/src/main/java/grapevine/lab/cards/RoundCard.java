package grapevine.lab.cards;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import grapevine.charts.card.CardCell;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.CardTable;
import grapevine.core.Batch;
import grapevine.core.text.NumberText;
import grapevine.lab.code.Text;
import grapevine.lab.running.Runner;
import grapevine.simulation.Simulation;
import grapevine.simulation.network.DefenceInput;
import grapevine.simulation.network.MessageLog;
import grapevine.simulation.network.RoundLog;
import grapevine.simulation.plan.RunPlan;
import grapevine.simulation.state.Rows;
import grapevine.tasks.models.ModelTask;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The card of one client in the last round. It reads the run's log, and so knows nothing of the algorithm. */
public final class RoundCard {

    private static final int NUMBERS = 4, SENT = 12, MERGES = 4;

    private final Simulation<?> loop;
    private final RunPlan plan;
    private final MessageLog log;
    private final int client;

    private RoundCard(Simulation<?> loop, int client) {
        this.loop = loop;
        this.client = client;
        plan = loop.plan();
        log = loop.lastRound();
    }

    /**
     * The card of a run's client, from a simulation that has logged the last round, if there is one.
     *
     * @param defenceFirst whether it begins with what a defence kept, instead of ending with it
     */
    public static CardPart of(Runner run, Optional<Simulation<?>> logged, int client, boolean defenceFirst) {
        Simulation<?> loop = logged.orElse(run.loop);
        Optional<RoundCard> round = logged.map(any -> new RoundCard(loop, client));
        CardPart recall = CardPart.column(List.of(RecallSection.of(loop, run.dataset, client)));
        CardPart steps = round.map(RoundCard::sections)
                .orElse(CardPart.note("Its steps and messages are shown after the next round."));
        CardPart defences = round.map(RoundCard::defences).orElse(CardPart.NONE);
        return CardPart.card(
                "Client " + client + (attackers(loop).test(client) ? ", an attacker," : "")
                        + (logged.isPresent() ? " in round " + loop.round() : " before round " + (loop.round() + 1))
                        + attack(loop.plan()),
                CardPart.column(defenceFirst ? List.of(defences, recall, steps) : List.of(recall, steps, defences)));
    }

    private static String attack(RunPlan plan) {
        return plan.attackers() == null
                ? ""
                : ", with " + NumberText.count(plan.attackers().clients(), "attacker") + ": "
                        + Text.of(plan.attackers().attack()).replaceFirst("^new ", "");
    }

    private static IntPredicate attackers(Simulation<?> loop) {
        RunPlan plan = loop.plan();
        if (plan.attackers() == null || !plan.attackers().activeIn(Math.max(0, loop.round() - 1)))
            return client -> false;
        return plan.attackers().among(plan.clients(), plan.streams())::get;
    }

    private CardPart sections() {
        Map<String, double[]> state = state();
        double[] after = Objects.requireNonNull(state.remove("models"));
        Optional<double[]> before = log.details().start(client),
                at = log.details().firstGradientAt(client),
                gradient = at.flatMap(this::gradient);
        int[] shown =
                VectorColumns.largest(after.length, NUMBERS, k -> gradient.isPresent() ? gradient.get()[k] : after[k]);
        VectorColumns columns =
                new VectorColumns(after.length, IntStream.of(shown).boxed().toList());
        CardTable table = columns.table("");
        BiConsumer<String, double[]> add = (name, vector) -> table.row(columns.row(vector, CardCell.words(name)));
        before.ifPresent(model -> add.accept("model before the round", model));
        if (gradient.isPresent() && !Arrays.equals(at.get(), before.orElse(null)))
            add.accept("model at its first gradient", at.get());
        gradient.ifPresent(slopes -> add.accept("gradient of its loss there", slopes));
        List<RoundLog.Sent> sent = log.details().sentBy(client);
        String verb = attackers(loop).test(client) ? "before the attack: " : "sent: ";
        for (int call : CardTable.ends(sent.size(), SENT))
            if (call == CardTable.GAP) table.row(CardCell.GAP);
            else
                for (int part = 0, parts = sent.get(call).parts().size(); part < parts; part++)
                    add.accept(
                            verb + InboxSection.name(sent.get(call).name(), call, part, parts),
                            sent.get(call).parts().get(part));
        add.accept("model after the round", after);
        before.ifPresent(model -> add.accept(
                "change of the model",
                IntStream.range(0, after.length)
                        .mapToDouble(k -> after[k] - model[k])
                        .toArray()));
        state.forEach((name, vector) -> add.accept("state: " + name, vector));
        CardPart work = CardPart.note(work());
        CardPart which = CardPart.note("Of all numbers, those with the largest "
                + (gradient.isPresent() ? "gradient" : "size") + " are shown.");
        List<CardPart> computed = columns.isSample()
                ? List.of(work, CardPart.column(List.of(table.part(), which)).folded("Its arrays in numbers"))
                : List.of(table.part(), work);
        return CardPart.column(List.of(
                CardPart.section("What it computed", CardPart.column(computed)),
                InboxSection.of(loop, client, columns)));
    }

    private String work() {
        if (!log.details().tookPart(client))
            return plan.mixing().timeline().selects()
                    ? "It had finished no work when the round ended."
                    : "It took no part in this round." + (plan.served() ? " Its model is the server's." : "");
        List<int[]> batches = log.batchesOf(client);
        if (batches.isEmpty()) return "It took no gradient on a mini-batch of its own.";
        return "It took " + NumberText.count(batches.size(), "gradient")
                + (plan.task().samples(client) == 1
                        ? ""
                        : " on "
                                + NumberText.count(
                                        batches.stream()
                                                .mapToLong(batch -> batch.length)
                                                .sum(),
                                        "example"))
                + ".";
    }

    /** The client's row of each array of the state, and what an algorithm in phases has it remember. */
    private Map<String, double[]> state() {
        return loop.state(parts -> {
            Map<String, double[]> rows = new LinkedHashMap<>();
            parts.forEach((name, value) -> {
                if (value instanceof NDArray A && !A.isScalar() && !A.isEmpty() && A.size(0) == plan.clients())
                    rows.put(name, Rows.doubles(A.get(Rows.at(client))));
            });
            NDManager scope = ((NDArray) Objects.requireNonNull(parts.get("models"))).getManager();
            loop.memory(new int[] {client}, scope).byClient().forEach((name, kept) -> {
                double[] row = Rows.doubles(kept.get());
                if (!DoubleStream.of(row).allMatch(Double::isNaN)) rows.putIfAbsent(name, row);
            });
            return rows;
        });
    }

    /** The task's gradient on the client's first mini-batch. Fast steps keep no gradients, so it is computed again. */
    private Optional<double[]> gradient(double[] model) {
        if (plan.training().loss() != null || !log.details().tookPart(client)) return Optional.empty();
        return log.firstBatch(client).flatMap(all -> {
            int row = IntStream.of(all.clients()).boxed().toList().indexOf(client);
            if (all.samples()[row].length == 0) return Optional.empty(); // a private batch may be empty
            boolean alone = plan.task() instanceof ModelTask; // a user's task may count on getting all its rows
            Batch batch = !alone
                    ? all
                    : new Batch(
                            new int[] {client},
                            new int[][] {all.samples()[row]},
                            new long[] {all.seeds()[row]},
                            all.augmentations(),
                            all.classWeights());
            return Optional.of(loop.read(now -> {
                NDManager scope = now.models().getManager();
                NDArray X = scope.create(model, new Shape(1, model.length))
                        .toType(now.models().getDataType(), false)
                        .repeat(0, batch.clients().length);
                NDArray G = plan.task().gradients(X, batch);
                G.attach(scope);
                return Rows.doubles(G.get(Rows.at(alone ? 0 : row)));
            }));
        });
    }

    private CardPart defences() {
        if (plan.consensus() == null) return CardPart.NONE;
        String name = (plan.served() ? "the server's " : "")
                + Text.name(plan.consensus().getClass());
        List<DefenceInput> merges = log.details().defendedAt(client);
        return CardPart.column(IntStream.of(CardTable.ends(merges.size(), MERGES))
                .mapToObj(k -> k == CardTable.GAP
                        ? CardPart.note("…")
                        : DefenceSection.of(
                                merges.get(k),
                                "What " + name + " kept" + which(merges, k),
                                attackers(loop),
                                log.details().start(client),
                                plan.engine()))
                .toList());
    }

    private static String which(List<DefenceInput> merges, int position) {
        String name = merges.get(position).name();
        return !name.isEmpty()
                ? " of " + name
                : merges.size() > 1 ? " in merge " + (position + 1) + " of " + merges.size() : "";
    }
}
