enum Pull { WEAK, STRONG }
record Strength(Pull pull, double scale) {}
double scale = 0.01;
double strength(Object given) {
    if (!(given instanceof Strength(Pull pull, _))) return 0;
    return scale * switch (pull) { case WEAK -> 1; case STRONG -> 5; };
}
record Pulled(double learningRate, Strength how) implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> {
            NDArray start = me.model().weights();
            java.util.function.DoubleUnaryOperator weight = _ -> strength(how);
            me.model().train(learningRate, pass -> pass.loss().add(pass.parameters().sub(start).square().sum().mul(weight.applyAsDouble(0))));
            me.sendToNeighbors("model", me.model().weights());
        });
        all.clients(me -> me.model().set(me.inbox("model").weightedMean()));
    }
}
var ring = Experiment.ring(4).data(new Digits(120, 40, 0)).model("softmax");
var own = Sweep.of(ring).algorithm("own", e -> e.algorithm(new Pulled(0.1, new Strength(Pull.STRONG, 1)))).seeds(0, 1, 2, 3);
String numbers(Results results) { return results.tidy().removeColumns("seconds").printAll(); }
