// Wrote the files in this folder: release 07a7cf10's `lab exec`, started in toolkit/pretrained.
Path here = Path.of("src/test/resources/stored/07a7cf10"), resources = Path.of("src/test/resources");
var numbers = new java.util.TreeMap<String, double[]>();
for (int k = 0; k < 10; k++) {
    var image = new java.awt.image.BufferedImage(64, 64, java.awt.image.BufferedImage.TYPE_INT_RGB);
    for (int p = 0; p < 64 * 64; p++) image.setRGB(p % 64, p / 64, (k < 5 ? p : p / 64) % 2 * 0xFFFF00 + 20 * k);
    Path folder = Files.createDirectories(here.resolve(k < 5 ? "photos/columns" : "photos/rows"));
    javax.imageio.ImageIO.write(image, "png", folder.resolve(k + ".png").toFile());
}
Run keep(String name, Experiment experiment) {
    Run run = experiment.run(1).save(here.resolve(name + ".run"));
    numbers.put(name, new double[] {run.value("loss"), run.run(1).value("loss")});
    return run;
}
var two = Experiment.complete(2).batch(2).gossipSgd(0.01);
var photos = new ImageFolder(here.resolve("photos"));
Path photo = here.resolve("photos/rows/7.png");

var features = new Features(photos, PretrainedModel.of(resources.resolve("encoders/resnet-basic")));
var head = keep("features", two.data(features).model("softmax")).model();
head.save(here.resolve("features.safetensors"));
numbers.put("features.safetensors", head.predict(features.encode(photo)).probabilities()[0]);
Sweep.of(two.data(features).model("softmax")).seeds(0).algorithm("sgd", e -> e).saveTo(here.resolve("sweep.json")).run(1);

var resNet = new PretrainedResNet(PretrainedModel.of(resources.resolve("fine-tuning/resnet"))).frozenStages(4);
var tuned = keep("resnet", two.data(photos).model(resNet).gossipSgd(20)).model();
tuned.save(here.resolve("resnet.safetensors"));
numbers.put("resnet.safetensors", tuned.predict(photo).probabilities()[0]);

keep("sigmoid", two.data(new Polyps(8, 4, 16, 0)).model(new Exported(resources.resolve("exported/sigmoid-mask.pt2"))));

var texts = new Csv(here.resolve("texts.csv"), "class").texts("text");
keep("cased", two.data(new Features(texts, PretrainedModel.of(here.resolve("cased")))).model("softmax"));

var lora = new Lora(PretrainedModel.of(resources.resolve("language/tied"))).rank(2).alpha(3).layers(2).context(4);
keep("adapters", two.data(texts).model(lora).startFrom(here.resolve("peft/adapter_model.safetensors")));
Files.writeString(here.resolve("numbers.json"), new com.google.gson.Gson().toJson(numbers) + "\n");
