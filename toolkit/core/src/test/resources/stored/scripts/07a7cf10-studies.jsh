Files.createDirectories(stored);
begin("07a7cf10");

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
end();
