package grapevine.benchmarks;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.algorithms.GossipSgd;
import grapevine.core.Algorithm;
import grapevine.core.Messages.Message;
import grapevine.core.Round;
import grapevine.core.relay.Relaying;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Gossip SGD as a user writes it who reads each message, without a thought for speed.
 *
 * @param call {@code received}, {@code relay} or {@code send}
 */
record InboxAverage(String call) implements Algorithm<GossipSgd.State> {

    @Override
    public GossipSgd.State init(NDArray X) {
        return new GossipSgd.State(X);
    }

    @Override
    public GossipSgd.State step(GossipSgd.State state, Round round) {
        NDArray X = state.models(), Y = X.sub(round.gradients(X).mul(round.scheduled(0.1)));
        BiFunction<Integer, Integer, NDList> model =
                (i, j) -> new NDList(Y.get(i).reshape(1, -1));
        List<List<Message>> inboxes =
                switch (call) {
                    case "received" -> round.messages().received(new NDList(Y));
                    case "relay" -> Relaying.relay(round.messages(), model);
                    default -> round.messages().named("model").send(model);
                };
        NDList rows = new NDList();
        for (int i = 0; i < inboxes.size(); i++) {
            NDArray sum = Y.get(i).reshape(1, -1);
            for (Message message : inboxes.get(i)) sum = sum.add(message.parts().head());
            rows.add(sum.div(inboxes.get(i).size() + 1));
        }
        return new GossipSgd.State(NDArrays.concat(rows));
    }
}
