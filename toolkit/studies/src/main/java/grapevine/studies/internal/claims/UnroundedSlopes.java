package grapevine.studies.internal.claims;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.index.NDIndex;
import ai.djl.ndarray.types.Shape;
import grapevine.algorithms.JustOneByte;
import grapevine.base.stored.Persistent;
import grapevine.core.Algorithm;
import grapevine.core.Local;
import grapevine.core.RandomStreams;
import grapevine.core.Round;
import grapevine.core.arrays.RowBuffers;
import grapevine.core.traits.NoAbsentLosses;

/**
 * {@link JustOneByte} without its rounding: the same directions and slopes. Clients average their models, which on a
 * complete graph is the step that they would take after sending the slopes in full.
 */
@Persistent("the saved runs of claims")
record UnroundedSlopes(double learningRate, double distance, int directions, long seed)
        implements Algorithm<UnroundedSlopes.State>, NoAbsentLosses {

    record State(NDArray models) implements Algorithm.State {}

    @Override
    public boolean draws() {
        return true;
    }

    @Override
    public State init(NDArray X0) {
        return new State(X0);
    }

    @Override
    public State step(State state, Round round) {
        Local local = round.local();
        NDArray X = state.models(), G = X.zerosLike();
        long n = X.size(0), d = X.size(1);
        RandomStreams streams = new RandomStreams(seed);
        NDArray Z = RowBuffers.gaussian(
                        X.getManager(),
                        new Shape(n, directions * d),
                        X.getDataType(),
                        i -> streams.of("directions", local.t(), i))
                .reshape(n, directions, d);
        for (int s = 0; s < directions; s++) {
            NDArray z = Z.get(new NDIndex().addAllDim().addIndices(s)), shift = z.mul(distance);
            NDArray slopes =
                    local.losses(X.add(shift)).sub(local.losses(X.sub(shift))).div(2 * distance);
            G = G.add(z.mul(slopes));
        }
        return new State(round.messages()
                .relativeTo(LAST_EXCHANGE)
                .mix(X.sub(G.mul(round.scheduled(learningRate) / directions))));
    }
}
