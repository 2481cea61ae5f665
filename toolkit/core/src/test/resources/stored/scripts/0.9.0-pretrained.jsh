// What was new in 0.9.0: the features of texts that are longer than the model reads at once, whole or truncated.
System.setProperty("grapevine.features", out.resolve("features").toString());
Path letters = Files.write(Files.createDirectory(out.resolve("inputs")).resolve("letters.csv"), Stream.concat(Stream.of("text,intent"),
    IntStream.range(0, 20).mapToObj(k -> "a ".repeat(10 + k) + (k % 2 == 0 ? "my card is lost,card" : "top up money,pay"))).toList());
var whole = new Features(new Csv(letters, "intent").texts("text"), PretrainedModel.of(stored.resolve("07a7cf10/inputs/bert")));
var two = Experiment.complete(2).model("softmax").batch(4).engine("PyTorch").gossipSgd(0.1);
save("whole-texts", two.data(whole));
save("truncated-texts", two.data(whole.truncated(true)));
