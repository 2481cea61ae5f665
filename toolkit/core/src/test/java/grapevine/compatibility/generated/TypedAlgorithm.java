package grapevine.compatibility.generated;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import grapevine.consensus.WeightedMean;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.MessageKind;
import grapevine.core.Messages.Message;
import grapevine.core.Round;
import java.util.List;

/** Algorithms as users of release 0.6.0 typed them: none says what its messages are relative to. */
public record TypedAlgorithm(Form form, boolean separable) implements Algorithm<TypedAlgorithm.State> {
    private static final double RATE = 0.05;

    public enum Form {
        GOSSIP,
        MIX_FIRST,
        OWN_LOOP,
        LONG_LOOP,
        UPDATES,
        SHARES,
        MOMENTUM,
        PIECE,
        NORMALISED,
        PERIODIC,
        INBOX,
        UPLOADS,
        LOSSES
    }

    public record State(NDArray models, NDArray memory) implements Algorithm.State {}

    @Override
    public State init(NDArray X0) {
        return new State(X0, X0.zerosLike());
    }

    @Override
    public boolean stepsItself() {
        return List.of(Form.OWN_LOOP, Form.LONG_LOOP, Form.UPDATES, Form.SHARES, Form.UPLOADS)
                .contains(form);
    }

    @Override
    public State step(State state, Round round) {
        if (form != Form.MOMENTUM) return new State(models(state.models(), round), state.memory());
        NDArray M = state.memory().mul(0.5).add(round.gradients(state.models()));
        NDList mixed = round.messages().mixOrDefend(new NDList(state.models().sub(M.mul(RATE)), M), new WeightedMean());
        return new State(mixed.get(0), mixed.get(1));
    }

    private NDArray models(NDArray X, Round round) {
        Local local = round.local();
        double eta = round.scheduled(RATE);
        return switch (form) {
            case GOSSIP, MOMENTUM -> round.mix(X.sub(round.gradients(X).mul(eta)));
            case MIX_FIRST -> local.descend(round.mix(X), eta);
            case OWN_LOOP -> round.mix(local.descend(X, eta, local.steps()));
            case LONG_LOOP -> round.mix(local.descend(X, eta, 2 * local.steps()));
            case UPDATES -> X.add(round.mix(local.descend(X, eta, local.steps()).sub(X)));
            case SHARES ->
                X.add(round.messages().mix(local.descend(X, eta, local.steps()).sub(X), MessageKind.SHARES));
            case PIECE -> {
                NDArray Y = local.descend(X, eta);
                yield round.mix(Y.get(":, :-2")).concat(Y.get(":, -2:"), 1);
            }
            case NORMALISED -> {
                NDArray G = round.gradients(X);
                yield round.mix(
                        X.sub(G.div(G.square().sum(new int[] {1}, true).sqrt()).mul(eta)));
            }
            case PERIODIC -> {
                NDArray Y = local.descend(X, eta);
                yield local.t() % 3 == 2 ? round.messages().named("model").mix(Y) : Y;
            }
            case INBOX -> inbox(local.descend(X, eta), round);
            case UPLOADS -> uploads(X, local.descend(X, eta, local.steps()), round);
            case LOSSES ->
                round.mix(local.descend(
                        X, eta / (1 + local.losses(X).mean().toArray()[0].doubleValue())));
        };
    }

    private static NDArray inbox(NDArray Y, Round round) {
        NDList next = new NDList();
        for (List<Message> inbox : round.messages().named("model").send((i, j) -> new NDList(Y.get(i)))) {
            NDArray own = Y.get(next.size()), sum = own;
            for (Message one : inbox) sum = sum.add(one.parts().head().sub(own).mul(one.weight()));
            next.add(sum);
        }
        return NDArrays.stack(next);
    }

    private static NDArray uploads(NDArray X, NDArray Y, Round round) {
        var post = round.messages().named("model");
        NDArray x = X.get(0), sum = x;
        post.fromServer(i -> new NDList(x));
        for (Message one : post.toServer(i -> new NDList(Y.get(i))))
            sum = sum.add(one.parts().head().sub(x).mul(one.weight()));
        return X.zerosLike().add(sum);
    }
}
