// A run whose trainingLoss ignored its algorithm's predict.
record Undecided(double learningRate) implements ClientAlgorithm {
    public void round(Federation all) { all.clients(me -> me.model().train(learningRate)); }
    public NDArray predict(Client me, NDArray inputs) { return me.model().apply(inputs).zerosLike(); }
}
Experiment.ring(3).data(new Digits(30, 10, 0)).model("softmax").algorithm(new Undecided(0.1)).metric(new TrainingLoss())
        .run(2).save(Path.of("src/test/resources/stored/0.7.0/rules/predict.run"));
