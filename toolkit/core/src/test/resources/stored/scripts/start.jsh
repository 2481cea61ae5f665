// The start of every script; ../README.md says how to run them.
Path stored = Path.of("src/test/resources/stored");
Path data(String name) { return stored.resolve("data").resolve(name); }
Path out;

void begin(String release) throws Exception {
    out = Files.createDirectory(stored.resolve(release));
}

// What the release computed or read, by the name of a file; end() writes it, and removes the locks.
var noted = new TreeMap<String, Object>();
void end() throws Exception {
    Files.writeString(out.resolve("noted.json"), new com.google.gson.GsonBuilder().serializeSpecialFloatingPointValues().create().toJson(noted) + "\n");
    try (var files = Files.walk(out)) {
        for (Path lock : files.toList()) if (lock.toString().endsWith(".lock")) Files.delete(lock);
    }
}

// Twelve small images of noise, in two classes.
Path drawPhotos(Path folder) throws Exception {
    var random = new Random(2);
    for (int k = 0; k < 12; k++) {
        var image = new java.awt.image.BufferedImage(6, 5, java.awt.image.BufferedImage.TYPE_INT_RGB);
        for (int p = 0; p < 30; p++) image.setRGB(p % 6, p / 6, random.nextInt(1 << 24) & (k % 2 == 0 ? 0xff7f7f : 0x7f7fff));
        javax.imageio.ImageIO.write(image, "png", Files.createDirectories(folder.resolve(k % 2 == 0 ? "red" : "blue")).resolve(k + ".png").toFile());
    }
    return folder;
}

// Saves round 6, and notes its models and what this release computes for round 12.
void save(String name, Experiment experiment) throws Exception {
    try (Run run = experiment.run(6)) {
        run.save(out.resolve(name + ".run"));
        var expected = new LinkedHashMap<String, Object>();
        expected.put("name", name);
        expected.put("models", Arrays.deepHashCode(run.models()));
        expected.put("later", run.run(6).history().last());
        String line = new com.google.gson.GsonBuilder().serializeSpecialFloatingPointValues().create().toJson(expected);
        Files.writeString(out.resolve("expected.jsonl"), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
