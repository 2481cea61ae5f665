package grapevine.simulation.clients;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import grapevine.base.Quoted;
import grapevine.channel.Channel;
import grapevine.checkpoint.parts.SavedNetwork.Kept;
import grapevine.core.Layout;
import grapevine.core.MessageKind;
import grapevine.core.MessageReference;
import grapevine.core.Messages.Message;
import grapevine.machine.fusion.SparseRows;
import grapevine.machine.rows.RowCopies;
import grapevine.simulation.cost.Transfer;
import grapevine.simulation.local.LocalStep;
import grapevine.simulation.network.DeclaredEnvelopes;
import grapevine.simulation.network.DeclaredEnvelopes.Draft;
import grapevine.simulation.network.Exchange;
import grapevine.simulation.network.MessageLayouts;
import grapevine.simulation.network.MessageMeanings;
import grapevine.simulation.network.MessageRules;
import grapevine.simulation.network.MessageSpec;
import grapevine.simulation.network.Network;
import grapevine.simulation.plan.RunPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    private List<OutgoingMessage> rows = List.of(); // one for each sender, if the messages are the rows of a mix
    private List<RoundClient> silent = List.of(); // the participants that have no neighbours, and send nothing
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
            if (plan.served()) one.keepReferencesOfServer(router::heldByAll);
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

    /** The kinds with those that follow from the arrays, if these agree for all messages. */
    List<MessageKind> completedKinds() {
        List<MessageKind> first = all.get(0).completedKinds();
        return all.stream().allMatch(one -> one.completedKinds().equals(first)) ? first : kinds();
    }

    /** Notes what the messages hold. */
    void describe(MessageMeanings.Use use) {
        all.forEach(one -> one.describe(router.meanings, use));
    }

    List<Shape> shapes() {
        return List.of(all.get(0).parts.getShapes());
    }

    String name() {
        return all.get(0).name;
    }

    boolean toServer() {
        return all.get(0).receiver == OutgoingMessage.TO_SERVER;
    }

    /**
     * Whether each participant sends all its neighbours the same arrays, and all of these have the same shapes, so that a mix
     * can average them. It makes no difference by which call they were sent, but a client divides shares for single ones itself.
     */
    boolean isAlike(List<RoundClient> clients) {
        OutgoingMessage first = all.get(0);
        if (!kinds().isEmpty() && kinds().stream().allMatch(MessageKind.COUNTER::equals)) return false;
        List<OutgoingMessage> own = new ArrayList<>();
        silent = clients.stream().filter(client -> !sent.containsKey(client.id)).toList();
        for (RoundClient client : clients) {
            Map<Integer, OutgoingMessage> byReceiver = sent.getOrDefault(client.id, Map.of());
            boolean toAll = byReceiver.containsKey(OutgoingMessage.TO_ALL);
            if (!toAll
                    && (plan.served()
                            || kinds().contains(MessageKind.SHARES)
                            || !byReceiver.keySet().containsAll(router.neighbors(client.id)))) return false;
            byReceiver.values().stream().findFirst().ifPresent(own::add);
        }
        rows = own;
        return own.stream()
                .allMatch(one -> Arrays.equals(one.parts.getShapes(), first.parts.getShapes())
                        && one.parts.stream().allMatch(part -> part.getDataType() == run.type && !part.isEmpty())
                        && !one.clashesWith(first)
                        && sent.getOrDefault(one.sender.id, Map.of()).values().stream()
                                .allMatch(one::isSameAs));
    }

    /** Sends the messages as the rows of one array for each part. */
    DeliveredMessages mix(MessageSpec named) {
        OutgoingMessage first = all.get(0);
        int count = first.parts.size();
        NDList parts = new NDList(IntStream.range(0, count)
                .mapToObj(part -> matrix(rows(one -> one.parts.get(part), client -> first.ofSilent(part, client))))
                .toList());
        MessageSpec spec = named.of(completedKinds().toArray(MessageKind[]::new))
                .laidOut(
                        MessageLayouts.areRead(plan.channel().compressAnswers())
                                ? first.layouts(plan.channel().compressAnswers())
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
        for (OutgoingMessage one : rows)
            encoded.put(
                    one.sender.id,
                    () -> plan.channel().compress() == null || mixed.sent().isEmpty()
                            ? one.sharedParts()
                            : shaped(
                                    part -> mixed.sent().orElseThrow().get(part).get(router.row(one.sender.id))));

        return new DeliveredMessages(
                kinds(),
                sent,
                client -> inbox(mixed, client),
                Optional.of(new DeliveredMessages.Mix(parts, mixed.rows())),
                defenceOfClients());
    }

    private Map<Integer, Layout> layouts(OutgoingMessage one) {
        return one.layouts(plan.channel().compress());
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
    private List<NDArray> rows(
            Function<OutgoingMessage, NDArray> own, Function<Optional<RoundClient>, NDArray> ofSilent) {
        NDArray[] each = new NDArray[step.clients.length];
        if (rows.size() < each.length) Arrays.fill(each, ofSilent.apply(Optional.empty()));
        for (RoundClient client : silent) each[router.row(client.id)] = ofSilent.apply(Optional.of(client));
        for (OutgoingMessage one : rows) each[router.row(one.sender.id)] = own.apply(one);
        return Arrays.asList(each);
    }

    /** An array that nothing reads only has to say that there is a reference. */
    private MessageReference reference(int part, NDArray matrix) {
        if (rows.stream().allMatch(one -> one.isModel(part))) return MessageReference.LAST_EXCHANGE;
        if (rows.stream().noneMatch(one -> one.hasReference(part) || one.holdsModel(part)))
            return MessageReference.ZERO;
        if (!plan.measuresUpdates() && !plan.defendsAtServer()) return MessageReference.of(matrix);
        Function<OutgoingMessage, Optional<NDArray>> known =
                one -> plan.served() ? one.referenceAtServer(part, router::heldByAll) : one.reference(part);
        if (rows.stream().anyMatch(one -> known.apply(one).isEmpty())) return MessageReference.LAST_EXCHANGE;
        return MessageReference.of(RowCopies.joined(
                rows(
                        one -> known.apply(one).orElseThrow(),
                        client -> rows.get(0).sharedParts().get(part).zerosLike()),
                step.scope));
    }

    private synchronized List<Message> inbox(Network.Mixed mixed, int client) {
        if (inboxes.isEmpty()) inboxes = mixed.inboxes();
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

    /** Sends an envelope over each chosen link that exists in this round; {@code afterRows} if the name was last a mix. */
    DeliveredMessages send(MessageSpec spec, boolean afterRows) {
        List<Draft> drafts = new ArrayList<>();
        sent.forEach((sender, own) -> {
            for (int receiver : router.neighbors(sender))
                Optional.ofNullable(own.get(own.containsKey(receiver) ? receiver : OutgoingMessage.TO_ALL))
                        .ifPresent(one -> drafts.add(new Draft(
                                router.row(sender),
                                router.row(receiver),
                                one.parts,
                                one::reference,
                                one::holdsModel,
                                layouts(one),
                                0)));
        });
        MessageRules rules = noted(spec);
        Collection<Kept> arrived = List.of();
        if (network instanceof Exchange exchange) {
            var envelopes = new DeclaredEnvelopes(exchange, rules, Transfer.Leg.BETWEEN_CLIENTS, drafts, step.scope);
            arrived = (afterRows ? envelopes.afterRows(shapes()) : envelopes)
                    .send()
                    .arrived();
        }
        return new DeliveredMessages(
                all.isEmpty() ? spec.kinds() : kinds(),
                sent,
                byReceiver(arrived),
                Optional.empty(),
                defenceOfClients());
    }

    /** Sends the messages to the server. Those of a centralized run need no network. */
    DeliveredMessages upload(MessageSpec named) {
        MessageRules rules = noted(named.of(completedKinds().toArray(MessageKind[]::new)));
        if (!plan.hasOwnServer()) {
            encoded.put(0, all.get(0)::sharedParts);
            return DeliveredMessages.plain(
                    server -> List.of(new Message(0, all.get(0).sharedParts())));
        }
        Optional<NDArray> residual = plan.compressesAnswers() ? new ServerAnswers(router).residual() : Optional.empty();
        List<Draft> drafts = all.stream()
                .map(one -> new Draft(
                        router.row(one.sender.id),
                        router.row(one.sender.id),
                        shifted(one, one.sharedParts(), residual),
                        part -> one.referenceAtServer(part, router::heldByAll)
                                .map(x -> shift(one, part, residual).map(x::add).orElse(x)),
                        one::holdsModel,
                        layouts(one),
                        0))
                .toList();
        DeclaredEnvelopes envelopes =
                new DeclaredEnvelopes((Exchange) network, rules, Transfer.Leg.TO_SERVER, drafts, step.scope);
        DeclaredEnvelopes.Outcome outcome = envelopes.send();
        outcome.encoded()
                .forEach(one -> encoded.put(
                        step.clients[one.sender()],
                        () -> shifted(
                                Objects.requireNonNull(sent.getOrDefault(step.clients[one.sender()], Map.of())
                                        .get(OutgoingMessage.TO_SERVER)),
                                one.parts(),
                                residual.map(NDArray::neg))));
        return new DeliveredMessages(
                kinds(),
                sent,
                byReceiver(outcome.arrived()),
                Optional.empty(),
                plan.consensus() == null
                        ? Optional.empty()
                        : Optional.of((part, rows, weights, senders) ->
                                envelopes.defendedAtServer(part, rows, weights, senders)));
    }

    /** A server adds a client's update to its own weights, and not to the compressed copy from which the client began. */
    private NDList shifted(OutgoingMessage one, NDList parts, Optional<NDArray> residual) {
        if (residual.isEmpty()) return parts;
        NDList moved = new NDList();
        for (NDArray A : parts)
            moved.add(shift(one, moved.size(), residual)
                    .map(by -> by.reshape(A.getShape()).add(A))
                    .orElse(A));
        return moved;
    }

    private Optional<NDArray> shift(OutgoingMessage one, int part, Optional<NDArray> residual) {
        return residual.flatMap(row -> one.columnsOf(part, row))
                .filter(any -> one.referenceAtServer(part, router::heldByAll).isPresent());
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
        if (all.stream()
                .anyMatch(one -> IntStream.range(0, one.parts.size())
                                .anyMatch(part -> one.holdsModel(part)
                                        && !one.weights
                                                .get(part)
                                                .map(PhaseArrays.WeightsOf::received)
                                                .orElse(false))
                        && toServer())) network.usage().sentWeights();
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
