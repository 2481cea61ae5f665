"""Starts, fills and orphans kernel processes and prints what was seen, one JSON object per line.

Usage: lifecycle.py JAVA CLASSPATH
"""
import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time

from jupyter_client.connect import write_connection_file

from effort import LONG, PATIENCE, QUICK_START
from kernel import Kernel

HEAP = ["-XX:MaxRAMPercentage=40", "-XX:+ExplicitGCInvokesConcurrent", "-XX:MaxHeapFreeRatio=40",
        "-XX:MinHeapSize=32m", "-XX:InitialHeapSize=128m", "-XX:MaxNewSize=48m", "-XX:G1HeapRegionSize=4m",
        "-XX:MaxTenuringThreshold=1", "-XX:GCTimeRatio=1", "-XX:-G1UseAdaptiveIHOP",
        "-XX:InitiatingHeapOccupancyPercent=80"]  # as in lab
ARRAY = "byte[] f{0}() {{ return new byte[100_000_000]; }}\nf{0}()"
HELD = "var all = new ArrayList<Object>(); while (true) all.add(new byte[1000]);"
FILL = "void fill() { var all = new ArrayList<byte[]>(); while (true) all.add(new byte[5_000_000]); }\nfill()"


def show(name, **value):
    print(json.dumps({"name": name, **value}), flush=True)


def reserved_ports():
    """Others ask for free ports, with and without SO_REUSEADDR, while a kernel has not yet opened its own."""
    with Kernel(["true"]) as kernel:
        offered = set()
        for i in range(40_000):  # Linux chooses among some 14,000
            with socket.socket() as other:
                other.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, i % 2)
                other.bind(("127.0.0.1", 0))
                offered.add(other.getsockname()[1])
        show("reserved ports", offered=len(offered & set(kernel.client.ports)))


def starts(argv):
    """Requests are sent before a socket is open, to one kernel after the other, then to several at once."""
    answered = 0
    for count in (1, 1, 4) if LONG else (2,):
        kernels = [Kernel(argv, quiet=False) for _ in range(count)]
        requests = [kernel.client.execute("1 + 1") for kernel in kernels]
        for kernel, request in zip(kernels, requests):
            answered += kernel.reply(request)["status"] == "ok"
            kernel.end()
    show("starts", answered=answered)


def two_front_ends(kernel):
    early = kernel.client.execute("int early = 1;")
    kernel.reply(early)
    late = kernel.client.__class__(connection_file=kernel.file)
    late.load_connection_file()
    late.start_channels(hb=False)
    late.execute("early + 1")
    show("late front end", reply=late.get_shell_msg(timeout=PATIENCE)["content"])
    late.stop_channels()
    show("early front end", reply=kernel.run("early + 2")[0])


def taken_port(argv):
    """Another process has a port that was free when the connection file was written."""
    file, connection = write_connection_file(os.path.join(tempfile.mkdtemp(), "connection.json"))
    with socket.socket() as other:
        other.bind(("127.0.0.1", connection["shell_port"]))
        other.listen()
        process = subprocess.Popen([*argv[:-1], file], stderr=subprocess.PIPE, text=True)
        try:
            error = process.communicate(timeout=PATIENCE)[1]
        finally:
            process.kill()
    show("taken port", status=process.returncode, error=error)


def settings(kernel):
    reply, outputs, _ = kernel.ready().run("1 + 1")
    show("settings", reply=reply, outputs=outputs)


def shrunk(kernel, limit):
    """The kernel's megabytes, as soon as they are below the limit, or when patience ends."""
    end = time.time() + PATIENCE
    while kernel.megabytes() >= limit and time.time() < end:
        time.sleep(0.1)
    return kernel.megabytes()


def memory(argv):
    with Kernel(argv[:1] + HEAP + argv[1:]) as kernel:
        kernel.ready().run("1 + 1")
        for i in range(12):
            kernel.run(ARRAY.format(i))
        show("values", megabytes=kernel.megabytes("VmHWM"))
        for _ in range(12):
            kernel.run("var big = new byte[100_000_000];")
        show("replaced", megabytes=shrunk(kernel, 550))


def exhaustion(kernel):
    full = kernel.run(FILL)[0]
    show("heap", reply=full, megabytes=kernel.megabytes("VmHWM"))
    freed = shrunk(kernel, kernel.megabytes("VmHWM") - 200)
    show("heap after", reply=kernel.run("1 + 1")[0], megabytes=freed)
    show("held", reply=kernel.run(HELD)[0])
    show("let go", reply=kernel.run("all = null;")[0])
    show("stack", reply=kernel.run("int deep(int n) { return deep(n + 1) + 1; }\ndeep(0)")[0])
    show("stack after", reply=kernel.run("1 + 1")[0])


def is_refused(port, *sizes):
    """Whether the kernel closes the connection of a stranger who announces frames of these sizes and sends none."""
    with socket.create_connection(("127.0.0.1", port), timeout=PATIENCE) as stranger:
        stranger.sendall(b"\xff" + bytes(8) + b"\x7f\x03\x00" + b"NULL".ljust(20, b"\0") + bytes(32))
        try:
            for size in sizes:
                stranger.sendall(b"\x02" + size.to_bytes(8, "big"))
            while stranger.recv(1000):
                pass
        except ConnectionError:
            return True
        except socket.timeout:
            return False
        return True


def strangers(kernel):
    """Frames of 2 GB are announced on every port, then real front ends go on."""
    client, large = kernel.client, 2_000_000_000
    for channel in ("shell", "control", "stdin", "iopub", "hb"):
        port = getattr(client, f"{channel}_port")
        show(f"stranger on {channel}", refused=is_refused(port, large) and is_refused(port, 2**63 + large, large))
    show("after strangers", reply=kernel.run("1 + 1")[0])
    late = client.__class__(connection_file=kernel.file)
    late.load_connection_file()
    late.start_channels(hb=False)
    late.session.send(late.shell_channel.socket, "kernel_info_request", {}, buffers=[bytes(50_000_000)])
    show("large message", reply=late.get_shell_msg(timeout=PATIENCE)["content"])
    late.stop_channels()


PARENT = """
import os, sys
sys.path.insert(0, sys.argv[1])
from kernel import Kernel
kernel = Kernel(sys.argv[3:])
kernel.reply(kernel.client.execute("1 + 1"))
if sys.argv[2]:
    kernel.client.execute(sys.argv[2], allow_stdin=True)
print(kernel.process.pid, flush=True)
sys.stdin.read()
"""


def alive(pid):
    try:
        with open(f"/proc/{pid}/stat", encoding="ascii") as stat:
            return stat.read().rpartition(")")[2].split()[0] != "Z"  # a zombie has ended
    except FileNotFoundError:
        return False


def orphan(name, argv, code, bury=True, say=show, patience=30):
    """Seconds until the kernel of a killed parent has ended; an unburied parent stays a zombie meanwhile."""
    here = os.path.dirname(os.path.abspath(__file__))
    environment = {key: value for key, value in os.environ.items() if key != "JPY_PARENT_PID"}
    parent = subprocess.Popen([sys.executable, "-c", PARENT, here, code, *argv], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True, env=environment)
    pid = int(parent.stdout.readline())
    time.sleep(1)
    before = alive(pid)
    parent.send_signal(signal.SIGKILL)
    start = time.time()
    if bury:
        parent.wait()
    while alive(pid) and time.time() - start < patience:
        time.sleep(0.1)
    seconds = time.time() - start
    ended = not alive(pid)
    if not ended:
        os.kill(pid, signal.SIGKILL)
    parent.wait()
    say(name, lived=before, ended=ended, seconds=seconds)
    return seconds


def orphans(argv):
    cases = [("orphan of a zombie, in a loop", "while (true) {}", False)]
    if LONG:
        cases += [("orphan", "", True), ("orphan of a zombie", "", False), ("orphan in a loop", "while (true) {}", True),
                  ("orphan at input", "System.in.read()", True)]
    seen = []
    for name, code, bury in cases:
        orphan(name, argv, code, bury, lambda case, **value: seen.append({"case": case, **value}), PATIENCE)
    show("orphans", seen=seen)


def main():
    argv = [sys.argv[1], *QUICK_START, "-cp", sys.argv[2], "grapevine.kernel.Main", "{connection_file}"]
    reserved_ports()
    starts(argv)
    taken_port(argv)
    memory(argv)
    broken = {"JJAVA_TIMEOUT": "soon", "JJAVA_STARTUP_SCRIPTS_PATH": "/none.jsh", "JPY_PARENT_PID": "9" * 30}
    with Kernel([argv[0], "-Xmx600m", *HEAP[1:], *argv[1:]], broken) as kernel:
        for part in settings, two_front_ends, strangers, exhaustion:
            part(kernel)
    orphans(argv)


if __name__ == "__main__":
    main()
