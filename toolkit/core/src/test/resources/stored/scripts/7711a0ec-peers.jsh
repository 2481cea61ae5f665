import grapevine.internal.peers.PeerSetup;
import grapevine.metrics.ClientScores;
import grapevine.peers.internal.run.*;
import grapevine.peers.internal.wire.*;
import grapevine.simulation.Plan;
import java.util.concurrent.*;
import org.apache.commons.io.file.PathUtils;
Files.createDirectories(stored);
begin("7711a0ec");

// Made-up tables, and throwaway keys that serve nothing else.
var sites = List.of("north", "south");
var random = new Random(1);
for (String name : List.of("sample", "north", "south"))
    Files.writeString(out.resolve(name + ".csv"), "sugar,soil,ripe\n" + random.doubles(30, 10, 30)
        .mapToObj(sugar -> String.format(Locale.ROOT, "%.2f,%s,%s\n", sugar, random.nextBoolean() ? "clay" : "sand", sugar > 20 ? "yes" : "no")).collect(Collectors.joining()));
Path key(Path folder, int site) { return folder.resolve(sites.get(site) + "-test.key"); }
var publicKeys = List.of(Peers.newKey(key(out, 0)), Peers.newKey(key(out, 1)));
noted.put("publicKeys", publicKeys);

void plan(String name, Experiment experiment) {
    var plan = Peers.plan(experiment, 12).timeout(300);
    for (int i = 0; i < 2; i++) {
        String address = "127.0.0.1:" + (27711 + i);
        plan = name.equals("code") ? plan.site(sites.get(i), address, publicKeys.get(i)) : plan.site(sites.get(i), address, publicKeys.get(i), 24);
    }
    noted.put(name + ".plan", PlanFile.read(plan.save(out.resolve(name + ".plan"))).fingerprint());
}
Peer join(String plan, Path folder, int site) {
    Peer peer = Peers.join(out.resolve(plan + ".plan"), key(folder, site));
    return plan.equals("code") ? peer.acceptCode() : peer.data(out.resolve(sites.get(site) + ".csv"));
}
<T> List<T> together(IntFunction<Callable<T>> site) throws Exception {
    var threads = Executors.newFixedThreadPool(2);
    try {
        var done = threads.invokeAll(List.of(site.apply(0), site.apply(1)));
        return List.of(done.get(0).get(), done.get(1).get());
    } finally {
        threads.shutdown();
    }
}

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

// Lets both sites go on from copies of a folder's files, and notes how they end.
Path scratch = Files.createTempDirectory("peers");
List<PeerRun> goOn(String plan, String state) throws Exception {
    String name = plan + "-" + state;
    Path folder = Files.createDirectory(scratch.resolve(name));
    if (!state.equals("new")) PathUtils.copyDirectory(out.resolve(name), folder);
    for (int i = 0; i < 2; i++) Files.copy(key(out, i), key(folder, i));
    List<PeerRun> runs = together(i -> join(plan, folder, i)::run);
    for (int i = 0; i < 2; i++) Files.delete(key(folder, i));
    noted.put(name, runs.stream().map(run -> new TreeMap<>(Map.of("model", run.models()[0], "history", run.history().rows()))).toList());
    return runs;
}

var fruit = Experiment.complete(2).data(new Csv(out.resolve("sample.csv"), "ripe")).model("softmax").batch(4).engine("PyTorch").evaluateEvery(3);
plan("table", fruit.klAdam(0.05));
plan("private", fruit.trainWith(new DpSgd(1, 1.1)));
plan("code", fruit.data(new Showers(40, 20, 1)).algorithm(new Shrunk(0.1)));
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
