// What was new in 0.9.0: plans of format 3, and their checkpoints of format 6. The tables and throwaway keys are those of 0.7.0.
import grapevine.peers.internal.run.*;
import grapevine.peers.internal.wire.*;
import java.util.concurrent.*;
import org.apache.commons.io.file.PathUtils;
var sites = List.of("north", "south");
for (String name : List.of("sample.csv", "north.csv", "south.csv", "north-test.key", "south-test.key"))
    Files.write(out.resolve(name), Files.readAllBytes(stored.resolve("0.7.0").resolve(name)));
Path key(Path folder, int site) { return folder.resolve(sites.get(site) + "-test.key"); }
Path table(String plan, int site) { return plan.equals("code") ? null : out.resolve(sites.get(site) + ".csv"); }
var publicKeys = List.of(Peers.newKey(key(out, 0)), Peers.newKey(key(out, 1)));
noted.put("publicKeys", publicKeys);

// As in StoredPeersTest: take turns with it, and fail if another program has a port of the plans.
var turn = new java.net.ServerSocket(27710, 1, java.net.InetAddress.getLoopbackAddress());
for (int port : List.of(27711, 27712)) new java.net.ServerSocket(port, 1, java.net.InetAddress.getLoopbackAddress()).close();

<T> List<T> together(IntFunction<Callable<T>> site) throws Exception {
    try (var threads = Executors.newFixedThreadPool(2)) {
        var done = threads.invokeAll(List.of(site.apply(0), site.apply(1)));
        return List.of(done.get(0).get(), done.get(1).get());
    }
}

// Does what Peer.run does, but stops both sites after round 6, which no public call can.
void stop(String name, PlanFile file, Path folder) throws Exception {
    var contacts = file.contents().sites().stream().map(PlanFile.Site::contact).toList();
    var stopped = new CyclicBarrier(2);
    together(i -> () -> {
        var choices = new LocalSite.Choices(table(name, i), null, null, LocalSite.LOOPBACK, true, PeerLoop.PATIENCE, Double.POSITIVE_INFINITY);
        var local = new LocalSite(file, KeyPair.read(key(out, i)), i, key(folder, i), choices);
        try (var loop = local.open(local.load());
                var transport = new CurveTransport(local.keys(), LocalSite.LOOPBACK, contacts.get(i).port(), file.contents().terms().limit(), loop.tally())) {
            loop.run(transport, contacts, new Neighbourhood.Waiting(PeerLoop.PATIENCE, false, missing -> {}), round -> { if (round == 6) throw new CancellationException(); });
            Thread.interrupted();
            return stopped.await(60, TimeUnit.SECONDS);
        }
    });
}

// Saves a plan and its stopped sites, lets them go on from copies of their files, and notes how they end.
Path scratch = Files.createTempDirectory("peers");
List<PeerRun> write(String name, Experiment experiment) throws Exception {
    var plan = Peers.plan(experiment, 12).timeout(300);
    for (int i = 0; i < 2; i++) {
        String address = "127.0.0.1:" + (27711 + i);
        plan = name.equals("code") ? plan.site(sites.get(i), address, publicKeys.get(i)) : plan.site(sites.get(i), address, publicKeys.get(i), 24);
    }
    Path path = plan.save(out.resolve(name + ".plan")), stopped = Files.createDirectory(out.resolve(name + "-stopped")), copy = scratch.resolve(name);
    noted.put(name + ".plan", PlanFile.read(path).fingerprint());
    stop(name, PlanFile.read(path), stopped);
    PathUtils.copyDirectory(stopped, copy);
    for (int i = 0; i < 2; i++) Files.copy(key(out, i), key(copy, i));
    List<PeerRun> runs = together(i -> (name.equals("code") ? Peers.join(path, key(copy, i)).acceptCode() : Peers.join(path, key(copy, i)).data(table(name, i)))::run);
    noted.put(name + "-stopped", runs.stream().map(run -> new TreeMap<>(Map.of("model", run.models()[0], "history", run.history().rows()))).toList());
    return runs;
}

record Halving(int every) implements Schedule { public double factor(int round) { return 1.0 / (1 << round / every); } }
var fruit = Experiment.complete(2).data(new Csv(out.resolve("sample.csv"), "ripe")).model("softmax").batch(4).engine("PyTorch").evaluateEvery(3);
write("table", fruit.klAdam(0.05));
write("code", fruit.data(new Showers(40, 20, 1)).schedule(new Halving(4)));
var north = write("private", fruit.trainWith(new DpSgd(1, 1.1))).get(0).model();
north.save(out.resolve("north.safetensors"));
noted.put("north.safetensors", north.predict(out.resolve("sample.csv")).numbers());
PathUtils.deleteDirectory(scratch);
turn.close();
