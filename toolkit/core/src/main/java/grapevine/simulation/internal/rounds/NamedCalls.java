package grapevine.simulation.internal.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.MessageReference;
import grapevine.core.Messages.Message;
import grapevine.core.NamedMessage;
import grapevine.simulation.internal.network.ChosenLinks;
import grapevine.simulation.internal.network.MessageRules;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/** The calls of one step under one name. */
record NamedCalls(StepMessages view) implements NamedMessage {
    @Override
    public NamedMessage relativeTo(MessageReference... references) {
        return new NamedCalls(view.relativeTo(references));
    }

    private StepMessages once() {
        view.requireFirstUse(false);
        return view;
    }

    @Override
    public NDArray mix(NDArray A) {
        return view.spec.kinds().isEmpty() ? once().mix(A) : once().average(A, view.spec);
    }

    @Override
    public NDList mixOrDefend(NDList parts, Consensus usual) {
        return once().merge(parts, usual, view.spec);
    }

    @Override
    public NDList mix(NDList parts, Consensus how) {
        return once().mix(parts, how);
    }

    @Override
    public List<List<Message>> received(NDList parts) {
        return once().received(parts);
    }

    @Override
    public List<List<Message>> send(BiFunction<Integer, Integer, NDList> message) {
        return send(view::outNeighbors, message);
    }

    @Override
    public List<List<Message>> send(
            IntFunction<List<Integer>> receivers, BiFunction<Integer, Integer, NDList> message) {
        return between(true, receivers, message);
    }

    @Override
    public List<List<Message>> pull(IntFunction<List<Integer>> senders, BiFunction<Integer, Integer, NDList> message) {
        return between(false, senders, message);
    }

    private List<List<Message>> between(
            boolean push, IntFunction<List<Integer>> choice, BiFunction<Integer, Integer, NDList> message) {
        MessageRules rules = once().addressing(view.spec);
        ChosenLinks links = new ChosenLinks(push, choice, (i, j) -> view.checked(i, message.apply(i, j), rules));
        rules.plan().requireNeighbours(links.call(), "toServer(upload) and fromServer(answer)");
        return view.reading.ofChosen(view.spec, push, view.step.network.send(links, rules, view.step.scope));
    }

    @Override
    public List<Message> toServer(IntFunction<NDList> upload) {
        MessageRules rules = withServer("toServer", once().addressing(view.spec));
        return view.reading.ofInbox(
                view.spec,
                view.step.network.toServer(row -> view.checked(row, upload.apply(row), rules), rules, view.step.scope));
    }

    @Override
    public List<List<Message>> fromServer(IntFunction<NDList> answer) {
        view.requireFirstUse(true);
        return view.step.network.fromServer(
                answer, withServer("fromServer", view.addressing(view.spec)), view.step.scope);
    }

    private static MessageRules withServer(String call, MessageRules rules) {
        if (!rules.plan().hasOwnServer()) throw rules.plan().serverRefusal(call);
        return rules;
    }
}
