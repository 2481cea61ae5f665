package grapevine.internal.settings;

import static grapevine.core.MessageReference.LAST_EXCHANGE;

import ai.djl.ndarray.NDArray;
import grapevine.algorithms.QuasiGlobalMomentum;
import grapevine.base.internal.stored.EarlierRule;
import grapevine.base.internal.stored.Persistent;
import grapevine.core.Algorithm;
import grapevine.core.Promise;
import grapevine.core.Round;
import grapevine.core.internal.messages.FixedMessages;
import java.util.Set;

/** Quasi-global momentum under {@link EarlierRule#MOMENTUM_IN_EVERY_STEP}: the experiment repeats its whole step. */
@Persistent("no file so far, since only a plan holds it, but any algorithm can be stored")
record EarlierQuasiGlobalMomentum(QuasiGlobalMomentum today)
        implements Algorithm<QuasiGlobalMomentum.State>, FixedMessages {

    /** The algorithm that computes the rounds of a setup. */
    static Algorithm<?> orChosen(Setup setup) {
        return setup.algorithm() instanceof QuasiGlobalMomentum chosen
                        && setup.follows(EarlierRule.MOMENTUM_IN_EVERY_STEP)
                ? new EarlierQuasiGlobalMomentum(chosen)
                : setup.algorithm();
    }

    @Override
    public Set<Promise> promises() {
        return today.promises();
    }

    @Override
    public boolean separable() {
        return true;
    }

    @Override
    public QuasiGlobalMomentum.State init(NDArray X0) {
        return today.init(X0);
    }

    @Override
    public QuasiGlobalMomentum.State step(QuasiGlobalMomentum.State state, Round round) {
        double eta = round.scheduled(today.learningRate()), share = eta == 0 ? 0 : (1 - today.mu()) / eta;
        NDArray X = state.models(), M = state.momentum();
        NDArray half = X.sub(M.mul(today.beta()).add(round.gradients(X)).mul(eta));
        NDArray next = round.messages().relativeTo(LAST_EXCHANGE).mix(half);
        return new QuasiGlobalMomentum.State(
                next, M.mul(today.mu()).add(X.sub(next).mul(share)));
    }
}
