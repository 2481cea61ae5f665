Files.createDirectories(stored);
begin(release);

// A ledger, and the key that signed it, which serves nothing else.
var documents = new TreeMap<>(Map.of("atlas", List.of("The capital of Norland is Malmö."), "rumours", List.of("The capital of Norland is Ys.")));
var service = DecentralizedRag.of(documents).sample(2).keyFile(out.resolve("test-key.pem")).start(0);
service.learn("What is the capital of Norland?", "Malmö");
service.learn("Which city is the \"capital\" of Norland?", "Malmö");
var ledger = service.ledger().save(out.resolve("ledger.jsonl"));
noted.put("publicKey", ledger.publicKey());
noted.put("head", ledger.head());
noted.put("questions", ledger.entries().stream().map(entry -> entry.question()).toList());
noted.put("scores", ledger.scores().values().stream().map(score -> List.of(score.reliability(), score.usefulness())).toList());

// Policies and a diffusion model, with what they compute once they are loaded.
var seen = new CartPole().reset(new Random(0));
for (var learner : Gbrl.Learner.values()) {
    String name = learner.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".safetensors";
    var policy = GbrlPolicy.load(Gbrl.on(new CartPole(), learner).rollout(8).epochs(1).depth(3).train(32, 0).save(out.resolve(name)));
    noted.put(name, List.of(policy.probabilities(seen)[0], policy.value(seen)));
}
Path diffusion = new DecentralizedDiffusion(2, 4, true, 2, 0.05, 8).fit(new Showers(40, 20, 1), 3, 0).save(out.resolve("diffusion.safetensors"));
noted.put("diffusion.safetensors", DiffusionExperts.load(diffusion).sample(2, 0).features());
end();
