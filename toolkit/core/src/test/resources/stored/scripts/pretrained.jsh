Files.createDirectories(stored);
begin(release);
System.setProperty("grapevine.features", out.resolve("features").toString());

// The tiny models and made-up data of release 0.3.
Path inputs = stored.resolve("07a7cf10/inputs"), texts = inputs.resolve("texts");
var resNet = PretrainedModel.of(inputs.resolve("resnet"));
var lora = new Lora(PretrainedModel.of(inputs.resolve("tied"))).rank(2).alpha(3).context(8).layers(2);
var exported = new Exported(inputs.resolve("cnn.pt2"));
var photos = new ImageFolder(inputs.resolve("photos"));
var questions = new Features(new Csv(inputs.resolve("questions.csv"), "intent").texts("text"), PretrainedModel.of(inputs.resolve("bert")));
var polyps = new Polyps(4, 1, 16, 0);
var digits = new Digits(16, 4, 0);

var two = Experiment.complete(2).batch(4).engine("PyTorch").gossipSgd(0.1);
save("text-features", two.data(questions).model("softmax"));
save("image-features", two.data(new Features(photos, resNet)).model("softmax"));
save("res-net", two.data(photos).model(new PretrainedResNet(resNet).frozenStages(3)));
save("exported", two.data(digits).model(exported));
save("lora", two.data(new TextFiles(texts)).model(lora));
save("segmenter", two.data(polyps).batch(2).model(new PretrainedSegmenter(resNet).size(32).channels(4)));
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
noted.put("segmenter.safetensors", saveModel("segmenter").predict(polyps.load().test()).numbers());
try (var files = Files.list(out.resolve("features"))) {
    for (Path file : files.toList()) if (file.toString().endsWith(".lock")) Files.delete(file);
}
end();
