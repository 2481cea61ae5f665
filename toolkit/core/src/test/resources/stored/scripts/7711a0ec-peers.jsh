import grapevine.internal.peers.PeerSetup;
import grapevine.metrics.ClientScores;
import grapevine.simulation.Plan;

// Does what Peer.run does, but interrupts both sites after exactly this round, which no public call can.
Path stopAfter(int rounds, String name, Path folder) throws Exception {
    Files.createDirectories(folder);
    var file = PlanFile.read(out.resolve(name + ".plan"));
    var contacts = file.contents().sites().stream().map(PlanFile.Site::contact).toList();
    var stopped = new CyclicBarrier(2);
    var read = Peer.class.getDeclaredMethod("setup");
    var withData = Peer.class.getDeclaredMethod("withData", read.getReturnType());
    read.setAccessible(true);
    withData.setAccessible(true);
    together(i -> () -> {
        Peer peer = join(name, out, i);
        var setup = (PeerSetup) withData.invoke(peer, read.invoke(peer));
        Plan whole = setup.plan();
        var own = new grapevine.simulation.Observation(whole.observation().evaluateEvery(), List.of(new ClientScores()), null);
        Path checkpoint = folder.resolve(sites.get(i) + "-" + file.fingerprint().substring(0, 8) + ".checkpoint");
        var tally = new Tally();
        try (var loop = new PeerLoop(setup, Records.with(whole, "observation", own), file.contents().terms(), file.id(), i, checkpoint, tally);
                var transport = new CurveTransport(KeyPair.read(key(out, i)), "127.0.0.1", contacts.get(i).port(), file.contents().terms().limit(), tally)) {
            loop.run(transport, contacts, PeerLoop.PATIENCE, (missing, others) -> {}, round -> { if (round == rounds) Thread.currentThread().interrupt(); });
            Thread.interrupted();
            return stopped.await();
        }
    });
    return folder;
}

for (String name : List.of("table", "private", "code")) {
    goOn(name, "new");
    stopAfter(6, name, out.resolve(name + "-stopped"));
    goOn(name, "stopped");
}
PathUtils.copyDirectory(scratch.resolve("private-stopped"), out.resolve("private-finished"));
var model = goOn("private", "finished").get(0).model();
model.save(out.resolve("north.safetensors"));
noted.put("north.safetensors", model.predict(out.resolve("sample.csv")).numbers());

// What a kill after round 9 leaves: the checkpoints of round 6, and the count of 9 private gradients.
PathUtils.copyDirectory(out.resolve("private-stopped"), out.resolve("private-killed"));
stopAfter(9, "private", out.resolve("private-killed"));
try (var checkpoints = Files.newDirectoryStream(out.resolve("private-stopped"), "*.checkpoint")) {
    for (Path file : checkpoints) Files.copy(file, out.resolve("private-killed").resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
}
goOn("private", "killed");

// The counts alone, as after the sites have deleted their checkpoints.
try (var counts = Files.newDirectoryStream(out.resolve("private-stopped"), "*.gradients")) {
    for (Path file : counts) Files.copy(file, Files.createDirectories(out.resolve("private-deleted")).resolve(file.getFileName()));
}
goOn("private", "deleted");
PathUtils.deleteDirectory(scratch);
end();
