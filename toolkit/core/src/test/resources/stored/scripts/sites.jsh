// Two sites and three plans, for all releases from 0.4.0 on. The script of the release follows.
import grapevine.peers.internal.run.*;
import grapevine.peers.internal.wire.*;
import java.util.concurrent.*;
import org.apache.commons.io.file.PathUtils;
Files.createDirectories(stored);
begin(release);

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
