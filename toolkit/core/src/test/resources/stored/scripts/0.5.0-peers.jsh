// As in StoredPeersTest: take turns with it, and fail if another program has a port of the plans.
var turn = new java.net.ServerSocket(27710, 1, java.net.InetAddress.getLoopbackAddress());
for (int port : List.of(27711, 27712)) new java.net.ServerSocket(port, 1, java.net.InetAddress.getLoopbackAddress()).close();

// Does what Peer.run does, but stops both sites after exactly this round, which no public call can.
// Neither acknowledges that round's message, so both keep it.
Path stopAfter(int rounds, String name, Path folder) throws Exception {
    Files.createDirectories(folder);
    var file = PlanFile.read(out.resolve(name + ".plan"));
    var contacts = file.contents().sites().stream().map(PlanFile.Site::contact).toList();
    var stopped = new CyclicBarrier(2);
    together(i -> () -> {
        Path table = name.equals("code") ? null : out.resolve(sites.get(i) + ".csv");
        var choices = Records.with(Records.with(LocalSite.Choices.DEFAULT, "table", table), "acceptsCode", true);
        var local = new LocalSite(file, KeyPair.read(key(out, i)), i, key(folder, i), choices);
        boolean listens = local.site().address() != null;
        try (var loop = local.open(local.load());
                var transport = new CurveTransport(local.keys(), listens ? LocalSite.LOOPBACK : null, listens ? contacts.get(i).port() : 0, file.contents().terms().limit(), loop.tally())) {
            loop.run(transport, contacts, new Neighbourhood.Waiting(PeerLoop.PATIENCE, false, missing -> {}), round -> { if (round == rounds) throw new CancellationException(); });
            Thread.interrupted();
            return stopped.await(60, TimeUnit.SECONDS);
        }
    });
    return folder;
}
void copy(Path from, String glob, String state) throws Exception {
    try (var files = Files.newDirectoryStream(from, glob)) {
        for (Path file : files) Files.copy(file, Files.createDirectories(out.resolve(state)).resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
}
void saveModel(String name, TrainedModel model) {
    model.save(out.resolve(name + ".safetensors"));
    noted.put(name + ".safetensors", model.predict(out.resolve("sample.csv")).numbers());
    noted.put(name + ".epsilon", model.epsilon().orElseThrow());
}

Path required = Peers.plan(fruit.klAdam(0.05), 12).timeout(300).site("north", "127.0.0.1:27711", publicKeys.get(0), 24)
    .outboundSite("south", publicKeys.get(1), 24).requireAllSites().save(out.resolve("required.plan"));
noted.put("required.plan", PlanFile.read(required).fingerprint());
for (String name : List.of("table", "private", "code", "required")) {
    goOn(name, "new");
    stopAfter(6, name, out.resolve(name + "-stopped"));
    goOn(name, "stopped");
}
copy(scratch.resolve("private-stopped"), "*.{checkpoint,outbox,ledger}", "private-finished");
goOn("private", "finished");

// What a kill after round 9 leaves: the checkpoints of round 6, and the ledgers of 9 private gradients.
copy(out.resolve("private-stopped"), "*", "private-killed");
stopAfter(9, "private", out.resolve("private-killed"));
copy(out.resolve("private-stopped"), "*.{checkpoint,outbox}", "private-killed");
goOn("private", "killed");

// The ledgers alone, as after the sites have deleted their checkpoints. Those of a plan without DpSgd are among them.
for (String name : List.of("private", "table")) copy(out.resolve(name + "-stopped"), "*.ledger", "private-deleted");
saveModel("north", goOn("private", "deleted").get(0).model());
saveModel("all-peers", Peers.onThisMachine(fruit.trainWith(new DpSgd(1, 1.1))).run(3).model());

// South is a round behind, and can go on only with the message that north has kept.
copy(out.resolve("required-stopped"), "north-*", "required-behind");
copy(stopAfter(5, "required", scratch.resolve("five")), "south-*", "required-behind");
goOn("required", "behind");

// South has skipped three rounds to catch up, which the checkpoints at the end record.
copy(out.resolve("table-stopped"), "north-*", "table-apart");
copy(stopAfter(3, "table", scratch.resolve("three")), "south-*", "table-apart");
goOn("table", "apart");
PathUtils.deleteDirectory(out.resolve("table-apart"));
noted.remove("table-apart");
copy(scratch.resolve("table-apart"), "*.{checkpoint,outbox,ledger}", "table-skipped");
goOn("table", "skipped");
end();

// Plans that began under 0.4.0 and went on to round 9 here. They keep its test rows, and its counts of gradients.
noted.clear();
PathUtils.deleteDirectory(scratch);
scratch = Files.createTempDirectory("peers");
begin(release + "/upgraded");
copy(stored.resolve("7711a0ec"), "{*.csv,*.key,table.plan,private.plan}", "");
for (String name : List.of("table", "private")) {
    copy(stored.resolve("7711a0ec/" + name + "-stopped"), "*", name + "-stopped");
    stopAfter(9, name, out.resolve(name + "-stopped"));
    goOn(name, "stopped");
}
PathUtils.deleteDirectory(scratch);
turn.close();
end();
