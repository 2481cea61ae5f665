package grapevine.simulation.internal.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.channel.Channel;
import grapevine.checkpoint.internal.SavedNetwork.Kept;
import grapevine.core.Layout;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.Messages.Message;
import grapevine.core.Quoted;
import grapevine.core.internal.MixedArchitectures;
import grapevine.machine.internal.fusion.SparseRows;
import grapevine.machine.internal.rows.RowCopies;
import grapevine.simulation.internal.cost.Transfer;
import grapevine.simulation.internal.local.LocalStep;
import grapevine.simulation.internal.network.DeclaredEnvelopes;
import grapevine.simulation.internal.network.DeclaredEnvelopes.Draft;
import grapevine.simulation.internal.network.Exchange;
import grapevine.simulation.internal.network.MessageLayouts;
import grapevine.simulation.internal.network.MessageRules;
import grapevine.simulation.internal.network.MessageSpec;
import grapevine.simulation.internal.network.Network;
import grapevine.simulation.internal.network.UsageRecorder;
import grapevine.simulation.internal.plan.RunPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Sends all messages that clients have left under one name in one phase, as one call of the pipeline. */
final class PipelineCall {
    private final MessageRouter router;
    private final ClientRun run;
    private final RunPlan plan;
    private final LocalStep step;
    private final Network network;
    private final Map<Integer, Map<Integer, OutgoingMessage>> sent; // by sender and receiver
    private final List<OutgoingMessage> all;
    private final Map<Integer, Supplier<NDList>> encoded = new HashMap<>(); // the compressed messages, by their senders
    private List<List<Message>> inboxes = List.of(); // of a mix, once a client reads single messages

    PipelineCall(MessageRouter router, Map<Integer, Map<Integer, OutgoingMessage>> sent) {
        this.router = router;
        run = router.run;
        step = router.step;
        network = router.network;
        this.sent = sent;
        plan = run.plan;
        all = sent.values().stream().flatMap(own -> own.values().stream()).toList();
        for (OutgoingMessage one : all) {
            if (!one.kinds().equals(kinds()) || (one.receiver == OutgoingMessage.TO_SERVER) != toServer())
                throw new IllegalArgumentException("round " + (step.t + 1) + ": the messages \"" + Quoted.of(one.name)
                        + "\" need the same kinds and direction, got different ones from " + all.get(0).sender + " and "
                        + one.sender + "; use two names");
            for (int part = 0; step.search != null && part < one.parts.size(); part++)
                step.search.sent(
                        router.row(one.sender.id), one.parts.get(part), one.isModel(part) ? "model" : "message");
        }
    }

    List<MessageKind> kinds() {
        return all.get(0).kinds();
    }

    boolean toServer() {
        return all.get(0).receiver == OutgoingMessage.TO_SERVER;
    }

    /** Whether each of so many clients sends all its neighbours arrays of the same shapes, which a mix can average. */
    boolean isAlike(int clients) {
        OutgoingMessage first = all.get(0);
        return all.size() == clients
                && (kinds().isEmpty() || !kinds().stream().allMatch(MessageKind.COUNTER::equals))
                && all.stream()
                        .allMatch(one -> one.receiver == OutgoingMessage.TO_ALL
                                && Arrays.equals(one.parts.getShapes(), first.parts.getShapes())
                                && one.parts.stream()
                                        .allMatch(part -> part.getDataType() == run.type && !part.isEmpty())
                                && !one.clashesWith(first));
    }

    /** Finds the undeclared parts that are models, if anything asks for that now. A fork may ask later. */
    void findModels(MessageSpec named, boolean now) {
        if (all.stream().noneMatch(one -> IntStream.range(0, one.parts.size()).anyMatch(one::isUndeclared))) return;
        network.usage().mayHaveSentModels();
        if (now)
            new ComputedModels(run, (Exchange) network, named.of(kinds().toArray(MessageKind[]::new)), all)
                    .mark(step.scope);
    }

    /** Sends the messages as the rows of one array for each part. */
    DeliveredMessages mix(MessageSpec named) {
        OutgoingMessage first = all.get(0);
        int count = first.parts.size();
        NDList parts = new NDList(IntStream.range(0, count)
                .mapToObj(part -> matrix(rows(one -> one.parts.get(part), () -> first.ofAbsent(part))))
                .toList());
        boolean weights = kinds().isEmpty() && first.weights.stream().allMatch(Optional::isPresent);
        MessageSpec spec = named.of(
                        (weights ? Collections.nCopies(count, MessageKind.MODEL) : kinds()).toArray(MessageKind[]::new))
                .laidOut(
                        MessageLayouts.areRead(plan.channel().compressAnswers())
                                ? first.layouts(plan.channel().compressAnswers(), network.usage())
                                : layouts(first))
                .relativeTo(IntStream.range(0, count)
                        .mapToObj(part -> reference(part, parts.get(part)))
                        .toArray(MessageReference[]::new));
        MessageRules rules = new MessageRules(
                plan,
                spec,
                count == 1 ? MessageRules.Merge.AVERAGE : MessageRules.Merge.OPERATOR,
                Optional.ofNullable(plan.consensus()));
        rules.check(parts, step.clients.length);
        network.usage().sentRows(parts, rules);
        Network.Mixed mixed = network.mix(parts, rules);
        for (OutgoingMessage one : all)
            encoded.put(
                    one.sender.id,
                    () -> plan.channel().compress() == null || mixed.sent().isEmpty()
                            ? one.sharedParts()
                            : shaped(
                                    part -> mixed.sent().orElseThrow().get(part).get(router.row(one.sender.id))));

        return new DeliveredMessages(
                kinds(), sent, client -> inbox(mixed, client), Optional.of(mixed.rows()), defenceOfClients());
    }

    private Map<Integer, Layout> layouts(OutgoingMessage one) {
        return one.layouts(plan.channel().compress(), network.usage());
    }

    /** The rows as one array without local layers. A plain mix of large models reads them where they are. */
    private NDArray matrix(List<NDArray> rows) {
        boolean plain = plan.channel().equals(new Channel())
                && plan.attackers() == null
                && plan.consensus() == null
                && !router.averagedByServer();
        return plain
                        && step.fusion.records()
                        && !run.localColumns.any()
                        && rows.get(0).getShape().equals(new Shape(step.layout().size()))
                ? SparseRows.viewing(rows, step.scope)
                : run.localColumns.shared(RowCopies.joined(rows, step.scope));
    }

    /** A row for each of the step's clients. The rows of those who sit out reach nobody. */
    private List<NDArray> rows(Function<OutgoingMessage, NDArray> own, Supplier<NDArray> ofAbsent) {
        NDArray[] rows = new NDArray[step.clients.length];
        if (all.size() < rows.length) Arrays.fill(rows, ofAbsent.get());
        for (OutgoingMessage one : all) rows[router.row(one.sender.id)] = own.apply(one);
        return Arrays.asList(rows);
    }

    /** An array that nothing reads only has to say that there is a reference. */
    private MessageReference reference(int part, NDArray rows) {
        if (all.stream().allMatch(one -> one.isModel(part))) return MessageReference.LAST_EXCHANGE;
        if (all.stream().noneMatch(one -> one.hasReference(part))) return MessageReference.ZERO;
        boolean read = plan.measuresUpdates() || plan.defendsAtServer();
        return MessageReference.of(
                read
                        ? RowCopies.joined(
                                rows(
                                        one -> one.reference(part).orElseGet(() -> one.sharedParts()
                                                .get(part)
                                                .zerosLike()),
                                        () -> all.get(0).sharedParts().get(part).zerosLike()),
                                step.scope)
                        : rows);
    }

    private synchronized List<Message> inbox(Network.Mixed mixed, int client) {
        if (inboxes.isEmpty()) {
            inboxes = mixed.inboxes();
            OutgoingMessage first = all.get(0);
            if (plan.channel().compress() != null
                    && kinds().isEmpty()
                    && first.hasGuessedWeights()
                    && !first.weights.contains(Optional.empty()))
                network.usage()
                        .assumed(
                                "does not say of which kind " + UsageRecorder.words(first.name)
                                        + " is. By its numbers, it was taken for a model, so that its receivers get it with the compression's consensus step. If it is one, as(MessageKind.MODEL) declares that");
        }
        return inboxes.get(router.row(client)).stream()
                .map(one -> new Message(step.clients[one.sender()], shaped(one::part), one.weight()))
                .toList();
    }

    /** One client's rows of a mix, in the shapes in which it has sent them. */
    private NDList shaped(IntFunction<NDArray> rows) {
        Shape[] shapes = all.get(0).sharedParts().getShapes();
        return new NDList(IntStream.range(0, shapes.length)
                .mapToObj(part -> rows.apply(part).reshape(shapes[part]))
                .toList());
    }

    private Optional<DeliveredMessages.Defence> defenceOfClients() {
        if (plan.consensus() == null || !(network instanceof Exchange exchange)) return Optional.empty();
        return Optional.of((part, rows, weights, senders) ->
                exchange.defended(all.get(0).name, part, rows, weights, senders, Optional.empty()));
    }

    /** Sends an envelope over each chosen link that exists in this round. */
    DeliveredMessages send(MessageSpec spec, IntFunction<List<Integer>> neighbors) {
        List<Draft> drafts = new ArrayList<>();
        sent.forEach((sender, own) -> {
            for (int receiver : neighbors.apply(sender))
                Optional.ofNullable(own.get(own.containsKey(receiver) ? receiver : OutgoingMessage.TO_ALL))
                        .ifPresent(one -> drafts.add(new Draft(
                                router.row(sender), router.row(receiver), one.parts, one::reference, layouts(one))));
        });
        MessageRules rules = noted(spec);
        Collection<Kept> arrived = network instanceof Exchange exchange
                ? new DeclaredEnvelopes(exchange, rules, Transfer.Leg.BETWEEN_CLIENTS, drafts, step.scope)
                        .send()
                        .arrived()
                : List.of();
        return new DeliveredMessages(spec.kinds(), sent, byReceiver(arrived), Optional.empty(), defenceOfClients());
    }

    /** Sends the messages to the server. Those of a centralized run need no network. */
    DeliveredMessages upload(MessageSpec named) {
        MessageRules rules = noted(named.of(kinds().toArray(MessageKind[]::new)));
        if (!plan.hasOwnServer()) {
            encoded.put(0, all.get(0)::sharedParts);
            return DeliveredMessages.plain(
                    server -> List.of(new Message(0, all.get(0).sharedParts())));
        }
        List<Draft> drafts = all.stream()
                .map(one -> new Draft(
                        router.row(one.sender.id),
                        router.row(one.sender.id),
                        one.sharedParts(),
                        one::reference,
                        layouts(one)))
                .toList();
        DeclaredEnvelopes envelopes =
                new DeclaredEnvelopes((Exchange) network, rules, Transfer.Leg.TO_SERVER, drafts, step.scope);
        DeclaredEnvelopes.Outcome outcome = envelopes.send();
        outcome.encoded().forEach(one -> encoded.put(step.clients[one.sender()], one::parts));
        return new DeliveredMessages(
                kinds(),
                sent,
                byReceiver(outcome.arrived()),
                Optional.empty(),
                plan.consensus() == null
                        ? Optional.empty()
                        : Optional.of((part, rows, weights, senders) ->
                                envelopes.defendedAtServer(part, rows, weights, senders, areOwnModels(part))));
    }

    private boolean areOwnModels(int part) {
        return !MixedArchitectures.in(plan.task())
                && all.stream()
                        .allMatch(one -> part < one.parts.size()
                                && one.isModel(part)
                                && !one.weights.get(part).orElseThrow().received());
    }

    /** A client's message after compression, if it is an upload or a row of a mix. */
    Optional<NDList> encoded(int client) {
        return Optional.ofNullable(encoded.get(client)).map(Supplier::get);
    }

    /** The rules of envelopes, of which the run takes note for its warnings. */
    private MessageRules noted(MessageSpec spec) {
        MessageRules rules = MessageRules.ofInbox(plan, spec);
        network.usage().sentEnvelopes(rules);
        all.forEach(one -> network.usage().sentEnvelope(one.parts, rules));
        if (all.stream().anyMatch(one -> IntStream.range(0, one.parts.size()).anyMatch(one::hasReference)))
            network.usage().declaredModels();
        return rules;
    }

    private static IntFunction<List<Message>> byReceiver(Collection<Kept> arrived) {
        Map<Integer, List<Message>> inboxes = new HashMap<>();
        for (Kept one : arrived)
            inboxes.computeIfAbsent(one.receiver(), first -> new ArrayList<>())
                    .add(new Message(one.sender(), one.parts(), one.weight()));
        return receiver -> inboxes.getOrDefault(receiver, List.of());
    }
}
