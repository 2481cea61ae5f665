"""Starts kernels as Colab and `jupyter run` do, and prints what was seen: transports.py JAVA CLASSPATH"""
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import zmq
from jupyter_client import KernelManager

from effort import PATIENCE, QUICK_START

JAVA, CLASSPATH = sys.argv[1:3]
MAIN = [JAVA, *QUICK_START, "-XX:+UseSerialGC", "--add-opens=jdk.jshell/jdk.jshell=ALL-UNNAMED",
        "-cp", os.pathsep.join(map(os.path.abspath, CLASSPATH.split(os.pathsep))), "grapevine.kernel.Main"]
LAUNCHER = f"import os, sys, grapevine_kernel.ipc as ipc; os.execv({JAVA!r}, {MAIN!r} + ipc.relayed(sys.argv[1:]))"


def show(name, **seen):
    print(json.dumps({"name": name, **seen}, default=str), flush=True)


def install(folder):
    spec = folder / "kernels" / "relayed"
    spec.mkdir(parents=True)
    (folder / "tmp").mkdir()
    environment = {"PYTHONPATH": str(Path(__file__).resolve().parents[2] / "wheel"), "TMPDIR": str(folder / "tmp")}
    (spec / "kernel.json").write_text(json.dumps({
        "argv": [sys.executable, "-c", LAUNCHER, "{connection_file}"], "env": environment,
        "display_name": "relayed", "language": "java", "interrupt_mode": "message"}))
    os.environ.update(JUPYTER_PATH=str(folder), JUPYTER_RUNTIME_DIR=str(folder))


def run(client, name, code, on_output=lambda: None, **options):
    outputs = []

    def keep(message):
        if message["msg_type"] in ("stream", "execute_result"):
            outputs.append(message["content"])
            on_output()

    reply = client.execute_interactive(code, output_hook=keep, timeout=PATIENCE, **options)
    show(name, reply=reply["content"], outputs=outputs)


def over_ipc(folder):
    manager = KernelManager(kernel_name="relayed", transport="ipc", ip=str(folder / "socket"))
    manager.start_kernel()
    client = manager.client()
    client.start_channels(hb=False)
    try:
        client.wait_for_ready(timeout=PATIENCE)
        run(client, "value", "6 * 7", allow_stdin=False)
        run(client, "input", "System.out.print(new java.util.Scanner(System.in).nextLine());",
            allow_stdin=True, stdin_hook=lambda _: client.input("typed"))
        run(client, "interrupt", 'System.out.println("looping"); while (true) {}', manager.interrupt_kernel)
        with manager.connect_hb() as heart:
            heart.send(b"beat")
            show("heartbeat", beating=bool(heart.poll(1000 * PATIENCE, zmq.POLLIN)) and heart.recv() == b"beat")
        manager.restart_kernel(now=True)
        client.wait_for_ready(timeout=PATIENCE)
        run(client, "restarted", "6 * 8", allow_stdin=False)
        show("shutdown", reply=client.shutdown(reply=True, timeout=PATIENCE)["content"])
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)
    end = time.time() + PATIENCE
    while os.listdir(folder / "tmp") and time.time() < end:
        time.sleep(0.05)
    show("relays", files=os.listdir(folder / "tmp"))


def without_relay(folder):
    file = folder / "ipc.json"
    file.write_text(json.dumps({"transport": "ipc", "ip": "socket", "key": "", "signature_scheme": "hmac-sha256"}))
    for name, path in (("no relay", file), ("no file", folder / "none.json")):
        ended = subprocess.run([*MAIN, path], capture_output=True, text=True, timeout=PATIENCE)
        show(name, status=ended.returncode, error=ended.stderr)


def jupyter_run(folder):
    script = folder / "script.jsh"
    script.write_text('System.out.println("sum " + (1 + 2));')
    patient = f"import jupyter_client.runapp as app; app.OUTPUT_TIMEOUT = {PATIENCE}; app.main()"
    ended = subprocess.run([sys.executable, "-c", patient, "--kernel=relayed", script],
                           stdout=subprocess.PIPE, stdin=subprocess.DEVNULL, text=True, timeout=PATIENCE)
    show("jupyter run", status=ended.returncode, printed=ended.stdout)


with tempfile.TemporaryDirectory() as temporary:
    for step in (install, over_ipc, jupyter_run, without_relay):
        step(Path(temporary))
