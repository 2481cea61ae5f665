// Two algorithms as a user types them. Stored files hold hashes of their code, so this text never changes.
record HeavyBall(double learningRate, double beta) implements Algorithm<HeavyBall.State> {
    record State(NDArray models, NDArray momentum) implements Algorithm.State {}
    public State init(NDArray X0) { return new State(X0, X0.zerosLike()); }
    public State step(State state, Round round) {
        NDArray M = state.momentum().mul(beta).add(round.gradients(state.models()));
        return new State(round.mix(state.models().sub(M.mul(round.scheduled(learningRate)))), M);
    }
}

// This one has a lambda, and uses a method, variables and another record of the notebook.
double shrink = 0.9;
var limits = new double[] {-0.5, 0.5};
record Scaled(double factor) { NDArray of(NDArray A) { return A.mul(factor); } }
NDArray clipped(NDArray G) { return G.clip(limits[0], limits[1]); }
record Shrunk(double learningRate) implements Algorithm<GossipSgd.State> {
    public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
    public GossipSgd.State step(GossipSgd.State state, Round round) {
        UnaryOperator<NDArray> descend = X -> new Scaled(shrink).of(X).sub(clipped(round.gradients(X)).mul(learningRate));
        return init(round.mix(descend.apply(state.models())));
    }
}

var parabolas = Experiment.ring(4).task(Quadratic.of(new double[][] {{1}, {2}, {1}, {3}}, new double[][] {{3}, {-1}, {0}, {2}}));
var typed = new TreeMap<>(Map.of("heavy-ball", parabolas.algorithm(new HeavyBall(0.1, 0.5)), "shrunk", parabolas.algorithm(new Shrunk(0.1))));
var both = Sweep.of(parabolas).algorithm("heavy-ball", e -> typed.get("heavy-ball")).algorithm("shrunk", e -> typed.get("shrunk")).seeds(1);
