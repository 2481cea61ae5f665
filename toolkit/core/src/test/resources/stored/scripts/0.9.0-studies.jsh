// What was new in 0.9.0: a ledger of batches that the sources sign too, with throwaway keys and the sources' copies.
var documents = new TreeMap<>(Map.of("atlas", List.of("The capital of Norland is Malmö."), "rumours", List.of("The capital of Norland is Ys.")));
var service = DecentralizedRag.of(documents).sample(2).batch(2).keyFile(out.resolve("test-key.pem")).start(0);
service.learn("What is the capital of Norland?", "Malmö");
service.learn("Which city is the \"capital\" of Norland?", "Malmö");
var ledger = service.saveCopies(out.resolve("copies")).save(out.resolve("ledger.jsonl"));
noted.put("publicKey", ledger.publicKey());
noted.put("sourceKeys", ledger.sourceKeys());
noted.put("head", ledger.head());
noted.put("questions", ledger.entries().stream().map(entry -> entry.question()).toList());
noted.put("scores", ledger.scores().values().stream().map(score -> List.of(score.reliability(), score.usefulness())).toList());

// Policies with continuous actions, with what they computed before they were saved.
class Aim implements ContinuousEnvironment {
    private double target;
    public int actions() { return 1; }
    public Environment.Observation reset(java.util.random.RandomGenerator random) {
        target = random.nextDouble(-1, 1);
        return new Environment.Observation(new double[] {target}, List.of());
    }
    public Environment.Step step(double[] action) {
        return new Environment.Step(new Environment.Observation(new double[] {target}, List.of()), -Math.abs(action[0] - target), true, false);
    }
}
var seen = new Environment.Observation(new double[] {0.5}, List.of());
for (var learner : List.of(Gbrl.Learner.TREES, Gbrl.Learner.NETWORK)) {
    String name = "continuous-" + learner.name().toLowerCase(Locale.ROOT) + ".safetensors";
    var policy = Gbrl.on(new Aim(), learner).rollout(8).epochs(1).depth(3).train(32, 0);
    policy.save(out.resolve(name));
    noted.put(name, List.of(policy.continuousAction(seen)[0], policy.value(seen)));
}

// A diffusion model with an autoencoder, for images of 2 x 3 pixels.
var random = new Random(1);
float[] pixels = new float[20 * 6];
for (int k = 0; k < pixels.length; k++) pixels[k] = random.nextFloat();
var images = new Samples(pixels, random.ints(20, 0, 2).toArray());
var diffusion = new DecentralizedDiffusion(2, 4, true, 2, 0.05, 8, 3).fit(() -> new Dataset("noise", List.of(1, 2, 3), List.of("a", "b"), images, images), 3, 0);
diffusion.save(out.resolve("encoded-diffusion.safetensors"));
noted.put("encoded-diffusion.safetensors", diffusion.sample(2, 0).features());
