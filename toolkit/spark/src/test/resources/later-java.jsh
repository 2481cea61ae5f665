// Cells for Java 25. Pulled has new syntax, but needs nothing that Java 17 lacks. Newer needs Java 21.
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
double kind(Object value) { return switch (value) { case Double d when d > 0 -> d; default -> 1; }; }
record Newer() implements Schedule {
    public double factor(int round) { return kind(List.of(0.5, 2.0).getFirst()); }
}
var ring = Experiment.ring(4).data(new Digits(120, 40, 0)).model("softmax");
var own = Sweep.of(ring).algorithm("own", e -> e.algorithm(new Pulled(0.1, new Strength(Pull.STRONG, 1)))).seeds(0, 1, 2, 3);
var newer = Sweep.of(ring).algorithm("newer", e -> e.schedule(new Newer())).seeds(0, 1);
String numbers(Results results) { return results.tidy().removeColumns("seconds").printAll(); }
