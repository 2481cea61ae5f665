package grapevine.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.DataType;
import grapevine.consensus.CentredClipping;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.MessageKind;
import grapevine.core.Messages;
import grapevine.core.Messages.Message;
import grapevine.core.Round;
import grapevine.core.relay.Relaying;
import grapevine.graph.MixingMatrix;
import java.util.List;

/**
 * Clients average their numbers, through one of the calls that an algorithm has for that.
 *
 * @param calls that of each round; the last one is repeated
 */
record Averaging(List<Call> calls) implements Algorithm<Averaging.State> {
    static final int WIDTH = 1 << 17; // of a large model

    enum Call {
        NONE,
        MIX,
        IN_PLACE,
        OPERATOR,
        CLIPPED,
        RECEIVED,
        RELAY,
        TWICE,
        WIDE,
        SHARES,
        POSITIVE,
        BALANCED,
        INT8,
        INT32,
        SECOND_PART,
        ZERO_COUNTER,
        PARTICIPANTS,
        NUMBERED,
        PLUS_100_AT_SERVER
    }

    record State(NDArray models) implements Algorithm.State {}

    static Averaging by(Call... calls) {
        return new Averaging(List.of(calls));
    }

    /** Any weights will do. */
    @Override
    public void check(MixingMatrix W) {}

    @Override
    public State init(NDArray X0) {
        return new State(X0);
    }

    @Override
    public State step(State state, Round round) {
        Call call = calls.get(Math.min(round.local().t(), calls.size() - 1));
        return new State(averaged(call, state.models(), round));
    }

    private static NDArray averaged(Call call, NDArray X, Round round) {
        Messages messages = round.messages();
        return switch (call) {
            case NONE -> X.duplicate();
            case MIX -> round.mix(X);
            case IN_PLACE -> messages.mixInPlace(X.duplicate());
            case OPERATOR -> messages.mix(X, new WeightedMean());
            case CLIPPED -> messages.mix(X, new CentredClipping(1e9));
            case RECEIVED -> means(X, messages.received(new NDList(X), MessageKind.MODEL), 0);
            case RELAY ->
                means(
                        X,
                        Relaying.relay(messages, (i, j) -> new NDList(row(X, i).add(100 * j)), MessageKind.MODEL),
                        100);
            case TWICE -> round.mix(round.mix(X));
            case WIDE -> messages.mix(X.repeat(1, WIDTH), MessageKind.MODEL).get(":, 0:1");
            case SHARES -> messages.mix(X, MessageKind.SHARES);
            case POSITIVE -> messages.mix(X, MessageKind.POSITIVE);
            case BALANCED -> messages.balanced(round.mix(X));
            case SECOND_PART ->
                messages.mix(new NDList(X, X), new WeightedMean()).get(1);
            case ZERO_COUNTER ->
                messages.mix(new NDList(X, X.zerosLike()), new WeightedMean(), MessageKind.SHARES, MessageKind.COUNTER)
                        .head();
            case PARTICIPANTS -> round.mix(X.mul(messages.participating()));
            case NUMBERED -> { // in the order in which the messages are made
                int[] made = {0};
                yield means(
                        X,
                        Relaying.relay(
                                messages,
                                (i, j) -> new NDList(row(X, i).zerosLike().add(made[0]++)),
                                MessageKind.VALUES),
                        0);
            }
            case PLUS_100_AT_SERVER -> round.mix(X).add(messages.reachServer() ? 100 : 0);
            case INT8, INT32 ->
                means(X, messages.received(new NDList(X.toType(DataType.valueOf(call.name()), true))), 0);
        };
    }

    /** Client i first subtracts i times the offset, so a message that was meant for another client spoils its mean. */
    private static NDArray means(NDArray X, List<List<Message>> inboxes, int offset) {
        NDList means = new NDList();
        for (int i = 0; i < inboxes.size(); i++) {
            List<Integer> senders = inboxes.get(i).stream().map(Message::sender).toList();
            assertEquals(senders.stream().sorted().toList(), senders, "an inbox is in the order of its senders");
            NDArray sum = row(X, i);
            for (Message message : inboxes.get(i))
                sum = sum.add(
                        message.parts().head().toType(X.getDataType(), true).sub(offset * i));
            means.add(sum.div(inboxes.get(i).size() + 1));
        }
        return NDArrays.concat(means);
    }

    private static NDArray row(NDArray X, int i) {
        return X.get(i + ":" + (i + 1));
    }
}
