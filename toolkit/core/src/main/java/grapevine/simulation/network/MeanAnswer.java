package grapevine.simulation.network;

import static grapevine.base.Records.require;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.machine.Windows;
import grapevine.machine.fusion.Fusion;
import grapevine.simulation.state.Rows;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The compressed answer of a server to a {@code mix}. Each part is relative to what its uploads are relative to, and is sent in full
 * if the participants do not all have the same reference.
 */
record MeanAnswer(Exchange exchange, DenseRows.Encoded uploads, MessageRules rules) {
    /** The bytes of the answer to each client. Since absent ones get its result too, they pay for it when they come back. */
    IntToLongFunction bytes(NDList parts) {
        require(rules.merge() != MessageRules.Merge.INBOX && !rules.relative(), refusal("each upload, or differences"));
        List<IntToLongFunction> each = IntStream.range(0, parts.size())
                .mapToObj(part -> encoder(part)
                        .withMissed(
                                Rows.window(Fusion.read(parts.get(part)), 0, exchange.now.manager()),
                                !hasCommonReference(part)))
                .toList();
        return client ->
                each.stream().mapToLong(part -> part.applyAsLong(client)).sum();
    }

    /** What the clients get of the server's results, which have a row for each. */
    NDList encoded(NDList results, boolean oneAnswer) {
        NDList sent = uploads.message().parts(), answers = new NDList();
        require(oneAnswer && results.size() == sent.size(), refusal("a result of its own"));
        int first = exchange.contributing().findFirst().orElseThrow();
        for (int part = 0; part < sent.size(); part++) {
            NDArray all = Fusion.read(results.get(part));
            require(Rows.alike(all, sent.get(part)), refusal("arrays of other shapes"));
            Optional<NDArray> x =
                    uploads.references().get(part).rows().map(R -> Rows.window(R, first, all.getManager()));
            answers.add(
                    !hasCommonReference(part)
                            ? all
                            : (x.isPresent()
                                            ? encoder(part).mean(all.get(Rows.at(first)), x.get())
                                            : encoder(part).update(all.get(Rows.at(first)), x))
                                    .repeat(0, all.size(0)));
        }
        return answers;
    }

    private boolean hasCommonReference(int part) {
        PartReference reference = uploads.references().get(part);
        int[] rows = IntStream.range(0, exchange.clients.length)
                .filter(row -> exchange.outcome.present(exchange.clients[row]))
                .toArray();
        return !reference.unknown()
                && (rows.length == 0
                        || reference
                                .rows()
                                .map(R -> Windows.equalRows(Rows.some(R, rows, R.getManager())))
                                .orElse(true));
    }

    private AnswerEncoder encoder(int part) {
        MessageId id = uploads.id();
        return new AnswerEncoder(
                exchange,
                "mean " + id.call() + " " + part + " " + id.name(),
                MessageId.ALL,
                rules.spec().kind(part),
                Optional.ofNullable(rules.spec().layouts().get(part)));
    }

    private String refusal(String got) {
        return "compressAnswers(compression) needs a server that answers all clients with one mean, got "
                + exchange.plan.algorithm().getClass().getSimpleName() + ", in which each gets " + got
                + "; leave out one of the two";
    }
}
