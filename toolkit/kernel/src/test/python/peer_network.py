"""Real peers in network namespaces of this test's own, with a cut link and a killed peer: peer_network.py

It runs with ./lab test --long, on Linux. The namespaces have no route to anything but each other.
"""

import contextlib
import csv
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from effort import PATIENCE, load_tests, long  # noqa: F401

ROOT = Path(__file__).resolve().parents[5]
SITES = ["north", "south", "east"]
ROUNDS = 600

# Each round takes 50 ms, so that the faults fall into the run; the algorithm leaves its round in a file for the test.
PLAN = """
record Slow() implements Algorithm<GossipSgd.State> {
    public GossipSgd.State init(NDArray X0) { return new GossipSgd.State(X0); }
    public GossipSgd.State step(GossipSgd.State s, Round round) {
        try {
            Thread.sleep(50);
            Files.writeString(Path.of("round"), round.local().t() + "\\n");
        } catch (InterruptedException | IOException e) { throw new IllegalStateException(e); }
        return new GossipSgd.State(round.mix(s.models().sub(round.gradients(s.models()).mul(0.2))));
    }
}
var three = Experiment.complete(3).data(new Digits(900, 300, 0)).shards(2).model("softmax").algorithm(new Slow());
Peers.plan(three, %d)%s.timeout(1).save(Path.of("study.plan"));
"""


def can_make_namespaces():
    tools = all(map(shutil.which, ["unshare", "nsenter", "ip", "ss"]))
    return tools and subprocess.run(["unshare", "--map-root-user", "--net", "true"], capture_output=True).returncode == 0


@long
@unittest.skipUnless(can_make_namespaces(), "it needs Linux with unshare, nsenter, iproute2 and user namespaces")
class PeersInNamespaces(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.hub = self.holder("unshare", "--map-root-user", "--net")
        self.ip(self.hub, "link add name hub type bridge", "link set hub up")
        self.machines = {site: self.holder(*self.within(self.hub), "unshare", "--net") for site in SITES}
        for number, (site, machine) in enumerate(self.machines.items(), 1):
            self.ip(
                self.hub,
                f"link add name {site} type veth peer name wire netns {machine.pid}",
                f"link set {site} master hub up",
            )
            self.ip(machine, f"address add 192.0.2.{number}/24 dev wire", "link set wire up", "link set lo up")

    def start(self, command, **options):
        process = subprocess.Popen(command, start_new_session=True, text=True, **options)
        self.addCleanup(self.kill, process)
        return process

    @staticmethod
    def kill(process):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.communicate()

    def holder(self, *command):
        """A process that keeps new namespaces alive."""
        process = self.start([*command, "sh", "-c", "echo ready; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.assertEqual("ready\n", process.stdout.readline())
        return process

    @staticmethod
    def within(holder):
        return ["nsenter", f"--target={holder.pid}", "--user", "--net", "--preserve-credentials"]

    def ip(self, holder, *commands):
        for command in commands:
            subprocess.run([*self.within(holder), "ip", *command.split()], check=True)

    def lab(self, *arguments, typed=""):
        return subprocess.run([ROOT / "lab", *arguments], cwd=self.folder, input=typed, text=True, stdout=subprocess.PIPE, check=True).stdout

    def peer(self, site, *options):
        command = [ROOT / "lab", "peer", "../study.plan", "--key", "site.key", "--accept-code", *options]
        with (self.folder / site / "log").open("a") as log:
            return self.start([*self.within(self.machines[site]), *command], cwd=self.folder / site, stdout=log, stderr=log)

    def log(self, site):
        return (self.folder / site / "log").read_text()

    def round(self, site):
        file = self.folder / site / "round"
        return int(file.read_text() or 0) if file.exists() else 0

    def until(self, holds):
        end = time.monotonic() + PATIENCE
        while not holds():
            self.assertLess(time.monotonic(), end, "\n".join(self.log(site) for site in SITES if (self.folder / site / "log").exists()))
            time.sleep(0.05)

    def counts(self, site):
        names, _, numbers = re.findall(r"^ *(peer .*)\n(-+)\n(.*)", self.log(site), re.MULTILINE)[-1]
        return dict(zip(*([cell.strip() for cell in row.split("|")] for row in (names, numbers)), strict=False))

    def test_three_machines_learn_through_a_cut_link_and_a_killed_peer(self):
        keys = [self.lab("peer", "--new-key", f"{site}/site.key").strip() for site in SITES]
        sites = "".join(f'.site("{site}", "192.0.2.{number}:7001", "{key}")' for number, (site, key) in enumerate(zip(SITES, keys, strict=True), 1))
        self.lab("exec", "-", typed=PLAN % (ROUNDS, sites))

        shy = self.peer("north")
        self.until(lambda: "Waiting for" in self.log("north"))
        listening = subprocess.run([*self.within(self.machines["north"]), "ss", "-Hltn"], capture_output=True, text=True, check=True)
        self.assertRegex(listening.stdout, r"\A[^\n]*127\.0\.0\.1]?:7001[^\n]*\n\Z", "it listens on loopback unless told otherwise")
        self.kill(shy)

        peers = {site: self.peer(site, "--listen", "0.0.0.0") for site in SITES}
        self.until(lambda: self.round("north") > 20)
        self.ip(self.hub, "link set east down")
        cut = self.round("north")
        self.until(lambda: self.round("north") > cut + 30)
        self.ip(self.hub, "link set east up")
        self.until(lambda: self.round("north") > cut + 130)
        self.kill(peers["south"])
        killed = self.round("north")
        self.until(lambda: self.round("north") > killed + 30)
        peers["south"] = self.peer("south", "--listen", "0.0.0.0")
        for site, peer in peers.items():
            self.assertEqual(1, peer.wait(PATIENCE), self.log(site))
            for missed in "east", "south":
                self.assertRegex(self.log(site), rf"north missed {missed} in \d+ rounds .* for \d+\.\d seconds")

        self.assertRegex(self.log("south"), r"It goes on from round [1-9]")
        last = []
        for site in SITES:
            # East waits while it is cut off, so it misses only south's messages.
            self.assertTrue(25 <= int(self.counts(site)["missed"]) < ROUNDS, self.log(site))
            with (self.folder / site / f"{site}-history.csv").open() as history:
                last.append(list(csv.DictReader(history))[-1])
        self.assertEqual({str(ROUNDS)}, {row["round"] for row in last})
        losses = [float(row["loss"]) for row in last]
        self.assertLess(max(losses) - min(losses), 1e-4, "on a complete graph, peers that have joined again agree")
        self.assertGreater(float(last[0]["accuracy"]), 0.6, "alone, a peer knows at most four digits")


if __name__ == "__main__":
    unittest.main(verbosity=2)
