package grapevine.simulation.internal.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.core.MessageKind;
import grapevine.machine.internal.fusion.LazyCopy;
import grapevine.machine.internal.rows.RowCopies;
import grapevine.simulation.internal.Rows;
import grapevine.simulation.internal.clients.ModelSources.Source;
import grapevine.simulation.internal.network.Exchange;
import grapevine.simulation.internal.network.LocalMove;
import grapevine.simulation.internal.network.MessageSpec;
import grapevine.simulation.internal.network.ObservedReferences;
import grapevine.simulation.internal.network.ObservedReferences.Assumption;
import grapevine.simulation.internal.network.UsageRecorder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds the models among the undeclared arrays that clients send under one name. Each array is set beside its sender's
 * nearest weights, and the exchange judges all of them together, as it does the rows of the matrix form.
 */
record ComputedModels(ClientRun run, Exchange exchange, MessageSpec spec, List<OutgoingMessage> messages) {

    /** One part of one message, with the weights that it may be. */
    private record Row(OutgoingMessage message, Source source, double count) {}

    /** Gives each part that is taken for a model its reference. */
    void mark(NDManager parent) {
        int parts = messages.stream().mapToInt(one -> one.parts.size()).max().orElse(0);
        for (int part = 0; part < parts; part++)
            try (NDManager scope = parent.newSubManager()) {
                mark(part, scope);
            }
    }

    private void mark(int part, NDManager scope) {
        Map<Long, List<Row>> byWidth = new LinkedHashMap<>();
        boolean undeclared = false;
        for (OutgoingMessage one : messages) {
            if (!one.isUndeclared(part)) continue;
            undeclared = true;
            NDArray sent = one.parts.get(part);
            NDArray A = LazyCopy.view(sent, new Shape(1, sent.size()), scope).toType(run.type, false);
            double count = count(one);
            one.sender
                    .sources
                    .nearest(count == 1 || count == 0 ? A : A.div(count), one.networks, scope)
                    .ifPresent(source -> byWidth.computeIfAbsent(source.sent().size(), first -> new ArrayList<>())
                            .add(new Row(one, source, count)));
        }
        if (undeclared && byWidth.isEmpty()) fitsNoNetwork(part);
        for (List<Row> rows : byWidth.values()) {
            Assumption assumption = judged(part, rows, scope);
            if (assumption != Assumption.NO_MODEL)
                rows.forEach(row -> refer(row, part, assumption == Assumption.SCALED_MODEL));
        }
    }

    private void fitsNoNetwork(int part) {
        exchange.guessedNoModel(spec, part);
        if (run.plan.feedsBackErrors())
            exchange.usage()
                    .assumed(
                            "uploads an array in " + UsageRecorder.words(spec.name())
                                    + " that fits none of its networks, and that gets the compression's error feedback as an update does."
                                    + " This distorts prototypes and predictions; compress those with Quantized, or send them in full as(MessageKind.COUNTER)");
    }

    /** How many models the shares of a message add up, as in push-sum. */
    private double count(OutgoingMessage message) {
        if (!spec.countsShares()) return 1;
        NDArray counter = message.parts.get(spec.kinds().indexOf(MessageKind.COUNTER));
        return counter.size() == 1 ? Rows.doubles(counter)[0] : 1;
    }

    private Assumption judged(int part, List<Row> rows, NDManager scope) {
        NDArray X = joined(rows, Source::reference, scope);
        List<LocalMove> moves = new ArrayList<>();
        moves.add(new LocalMove(X, joined(rows, Source::current, scope).sub(X), () -> 1));
        if (rows.stream().noneMatch(row -> row.source.gradients().isEmpty()))
            for (int k : List.of(0, 1))
                moves.add(new LocalMove(X, joined(rows, one -> one.gradients().get(k), scope), () -> Double.NaN));
        return exchange.guessed(spec, part, joined(rows, Source::sent, scope), X, moves);
    }

    private NDArray joined(List<Row> rows, Function<Source, NDArray> array, NDManager scope) {
        return run.localColumns.shared(
                RowCopies.joined(rows.stream().map(Row::source).map(array).toList(), scope));
    }

    private void refer(Row row, int part, boolean scaled) {
        Source source = row.source;
        NDArray sent = row.message.parts.get(part);
        if (source.origin().isPresent() && !scaled && row.count == 1 && sent.getDataType() == run.type) {
            row.message.takeForWeights(part, source.origin().get());
            return;
        }
        NDArray x = scaled ? ObservedReferences.nearestMultiple(source.reference(), source.sent()) : source.reference();
        NDArray reference = x.getManager().zeros(new Shape(1, sent.size()), run.type);
        reference.set(new NDIndex(":, {}:{}", source.offset(), source.offset() + x.size()), x.mul(row.count));
        row.message.takeForModel(part, reference.toType(sent.getDataType(), false));
    }
}
