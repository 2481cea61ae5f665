// Trains each network directly, on one thread and on the general path, and prints how they compare.
java.util.function.BiFunction<Experiment, String, double[][]> trained = (experiment, setting) -> {
    String[] property = setting.split("=");
    System.setProperty(property[0], property[1]);
    try (var run = experiment.run(2)) {
        System.out.println("\n" + setting + ": " + run.gradientPath().split(",")[0]);
        return run.models();
    } finally {
        System.clearProperty(property[0]);
    }
};
var ring = Experiment.ring(3).data(new grapevine.data.Digits(48, 10, 0)).batch(8).gossipSgd(0.01);
var ordinary = ring.model(() -> new ai.djl.nn.SequentialBlock().addAll(
        ai.djl.nn.convolutional.Conv2d.builder().setFilters(3).setKernelShape(new ai.djl.ndarray.types.Shape(5, 5)).build(),
        ai.djl.nn.Activation.geluBlock(),
        ai.djl.nn.pooling.Pool.avgPool2dBlock(new ai.djl.ndarray.types.Shape(2, 2)),
        ai.djl.nn.Activation.tanhBlock(),
        grapevine.tasks.Models.softmax(10)));
for (var experiment : java.util.List.of(ring.model("mlp(64)"), ring.model("patchResNet"), ordinary)) {
    double[][] direct = trained.apply(experiment, "grapevine.threads=2");
    boolean equal = java.util.Arrays.deepEquals(direct, trained.apply(experiment, "grapevine.threads=1"));
    double[] general = trained.apply(experiment, "grapevine.deviceNeutral=true")[0];
    double apart = 0;
    for (int k = 0; k < general.length; k++) apart = Math.max(apart, Math.abs(direct[0][k] - general[k]));
    System.out.println("equal bits: " + equal + ", near the engine: " + (apart < 1e-5));
}
