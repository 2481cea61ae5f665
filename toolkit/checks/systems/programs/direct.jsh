// Trains each network directly, on one thread and on the general path, and prints how they compare.
Block ordinary() {
    var convolution = ai.djl.nn.convolutional.Conv2d.builder().setFilters(3).setKernelShape(new Shape(5, 5));
    return new SequentialBlock().addAll(convolution.build(), Activation.geluBlock(),
            ai.djl.nn.pooling.Pool.avgPool2dBlock(new Shape(2, 2)), Activation.tanhBlock(), Models.softmax(10));
}
double[][] trained(Experiment experiment, String property, String value) {
    System.setProperty(property, value);
    try (var run = experiment.run(2)) {
        System.out.println("\n" + property + "=" + value + ": " + run.gradientPath().split(",")[0]);
        return run.models();
    } finally {
        System.clearProperty(property);
    }
}
var ring = Experiment.ring(3).data(new Digits(48, 10, 0)).batch(8).gossipSgd(0.01);
var withOrdinary = ring.model(() -> ordinary());
for (var experiment : List.of(ring.model("mlp(64)"), ring.model("patchResNet"), withOrdinary)) {
    double[][] direct = trained(experiment, "grapevine.threads", "2");
    boolean equal = Arrays.deepEquals(direct, trained(experiment, "grapevine.threads", "1"));
    double[][] general = trained(experiment, "grapevine.deviceNeutral", "true");
    double apart = IntStream.range(0, direct[0].length).mapToDouble(k -> Math.abs(direct[0][k] - general[0][k])).max().orElseThrow();
    System.out.println("equal bits: " + equal + ", near the engine: " + (apart < 1e-5));
}
