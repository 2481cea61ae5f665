package grapevine.simulation.rounds;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import grapevine.core.Consensus;
import grapevine.core.MessageReference;
import grapevine.core.Messages.Message;
import grapevine.core.NamedMessage;
import grapevine.simulation.network.ChosenLinks;
import grapevine.simulation.network.MessageMeanings;
import grapevine.simulation.network.MessageRules;
import grapevine.simulation.network.UsageRecorder;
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
        return once().mix(A);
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
        MessageRules rules = once().addressing(view.placed(view.spec));
        ChosenLinks links = new ChosenLinks(
                push, choice, (i, j) -> checked(i, message.apply(i, j), rules, MessageMeanings.Use.READ));
        rules.plan().requireNeighbours(links.call(), "toServer(upload) and fromServer(answer)");
        view.beginPhase();
        return view.reading.ofInbox(view.spec, view.step.network.send(links, rules, view.step.scope));
    }

    @Override
    public List<Message> toServer(IntFunction<NDList> upload) {
        MessageRules rules = withServer("toServer", once().addressing(view.placed(view.spec)));
        view.beginPhase();
        return view.reading.ofInbox(
                view.spec,
                view.step.network.toServer(
                        row -> checked(row, upload.apply(row), rules, MessageMeanings.Use.READ),
                        rules,
                        view.step.scope));
    }

    @Override
    public List<List<Message>> fromServer(IntFunction<NDList> answer) {
        view.requireFirstUse(true);
        MessageRules rules = withServer("fromServer", view.addressing(view.spec));
        return view.step.network.fromServer(
                row -> rules.plan().compressesAnswers()
                        ? checked(row, answer.apply(row), rules, MessageMeanings.Use.ANSWER)
                        : answer.apply(row),
                rules,
                view.step.scope);
    }

    private NDList checked(int row, NDList parts, MessageRules rules, MessageMeanings.Use use) {
        return view.checked(UsageRecorder.words(view.spec.name()), row, parts, rules, use);
    }

    private static MessageRules withServer(String call, MessageRules rules) {
        if (!rules.plan().hasOwnServer()) throw rules.plan().serverRefusal(call);
        return rules;
    }
}
