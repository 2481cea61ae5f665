Files.createDirectories(stored);
begin("07a7cf10");
System.setProperty("grapevine.features", out.resolve("features").toString());

// Copies of the tests' tiny models, which the files name by their checksums, and made-up data.
Path inputs = Files.createDirectory(out.resolve("inputs")), resources = stored.getParent();
PretrainedModel copied(String model) throws Exception {
    Path to = inputs.resolve(Path.of(model).getFileName());
    org.apache.commons.io.file.PathUtils.copyDirectory(resources.resolve(model), Files.createDirectory(to));
    return PretrainedModel.of(to);
}
var bert = copied("encoders/bert");
var resNet = copied("fine-tuning/resnet");
var lora = new Lora(copied("language/tied")).rank(2).alpha(3).context(8).layers(2);
var exported = new Exported(Files.copy(resources.resolve("exported/cnn.pt2"), inputs.resolve("cnn.pt2")));
var photos = new ImageFolder(drawPhotos(inputs.resolve("photos")));
String rows = IntStream.range(0, 20).mapToObj(k -> (k % 2 == 0 ? "my card is lost " : "top up money ") + (char) ('a' + k / 2) + (k % 2 == 0 ? ",card\n" : ",pay\n")).collect(Collectors.joining());
var questions = new Features(new Csv(Files.writeString(inputs.resolve("questions.csv"), "text,intent\n" + rows), "intent").texts("text"), bert);
Path texts = Files.createDirectory(inputs.resolve("texts"));
Files.writeString(texts.resolve("one.txt"), "the quick brown fox\n".repeat(20));
Files.writeString(texts.resolve("two.txt"), "a lazy dog sleeps\n".repeat(20));
var digits = new Digits(16, 4, 0);

var two = Experiment.complete(2).batch(4).engine("PyTorch").gossipSgd(0.1);
save("text-features", two.data(questions).model("softmax"));
save("image-features", two.data(new Features(photos, resNet)).model("softmax"));
save("res-net", two.data(photos).model(new PretrainedResNet(resNet).frozenStages(3)));
save("exported", two.data(digits).model(exported));
save("lora", two.data(new TextFiles(texts)).model(lora));
two.data(questions).model("softmax").run(12).chart().save(out.resolve("text-features.svg"));

TrainedModel saveModel(String name) {
    TrainedModel model = Run.resume(out.resolve(name + ".run")).model();
    model.save(out.resolve(name + ".safetensors"));
    return model;
}
noted.put("text-features.safetensors", saveModel("text-features").predict(questions.encode("my card", "top up")).numbers());
noted.put("res-net.safetensors", saveModel("res-net").predict(photos.folder()).numbers());
noted.put("exported.safetensors", saveModel("exported").predict(digits.load().test()).numbers());
noted.put("lora.safetensors", saveModel("lora").generate("the ", 8));
try (var files = Files.list(out.resolve("features"))) {
    for (Path file : files.toList()) if (file.toString().endsWith(".lock")) Files.delete(file);
}
end();
