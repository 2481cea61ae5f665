// What was new in 0.6.0. It follows 0.5.0-peers.jsh and 0.6.0-cell.jsh.
turn = new java.net.ServerSocket(27710, 1, java.net.InetAddress.getLoopbackAddress());
for (int port : List.of(27711, 27712)) new java.net.ServerSocket(port, 1, java.net.InetAddress.getLoopbackAddress()).close();
scratch = Files.createTempDirectory("peers");

// A plan with named messages, a loss from a cell and the new options.
noted.clear();
begin(release + "/own-code");
copy(stored.resolve(release), "*.key", "");
plan("code", moons.evaluateEvery(3).algorithm(new NamedMix()).trainWith(new Smoothed(0.2)).pyTorchInitialisation().evaluateOn(5));
goOn("code", "new");
stopAfter(6, "code", out.resolve("code-stopped"));
goOn("code", "stopped");
end();

// Plans that began under 0.5.0 and went on to round 9 here.
noted.clear();
begin(release + "/upgraded-0.5.0");
copy(stored.resolve("0.5.0"), "{*.csv,*.key,table.plan,private.plan}", "");
for (String name : List.of("table", "private")) {
    copy(stored.resolve("0.5.0/" + name + "-stopped"), "*", name + "-stopped");
    stopAfter(9, name, out.resolve(name + "-stopped"));
    goOn(name, "stopped");
}
PathUtils.deleteDirectory(scratch);
turn.close();
end();
