"""Lets the kernel serve front ends that use ZeroMQ's ipc transport, such as Colab.

Java's ZeroMQ has no Unix sockets. So the kernel listens on loopback, and a second process passes the messages on
unchanged: the kernel still checks every signature.
"""
import importlib.util
import json
import os
import signal
import sys
import tempfile
import traceback
from typing import Any

from .install_advice import install_command
from .ports import reserve_ports

LAST_MESSAGES_MILLIS = 20
QUEUED_MESSAGES = 100_000


def relayed(arguments: list[str]) -> list[str]:
    """The kernel's arguments; if their connection file asks for ipc, with that of a relay that ends with this process."""
    try:
        with open(arguments[0], encoding="utf-8") as file:
            front = json.load(file)
    except (IndexError, OSError, ValueError):
        return arguments  # the kernel says what is wrong with them
    if not isinstance(front, dict) or front.get("transport") != "ipc":
        return arguments
    if os.name != "posix":
        sys.exit("the kernel needs the transport tcp on Windows, got ipc")
    if not importlib.util.find_spec("zmq"):
        sys.exit(f"the transport ipc needs pyzmq, got none; run {install_command()}")
    back = {**front, "transport": "tcp", "ip": "127.0.0.1", **reserve_ports()}
    descriptor, path = tempfile.mkstemp(prefix="grapevine-", suffix=".json")  # private, since it holds the key
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        json.dump(back, file)
    start_relay(front, back, path)
    return [path, *arguments[1:]]


def start_relay(front: dict[str, Any], back: dict[str, Any], path: str) -> None:
    """Forks, so that Java can take over the process that Jupyter knows. The relay deletes the file when it ends."""
    kernel = os.getpid()
    ended, alive = os.pipe()  # closed by the system however the kernel ends
    if os.fork():
        os.close(ended)
        os.set_inheritable(alive, True)
        return
    try:
        os.close(alive)
        os.setsid()  # Jupyter's signals to the process group are meant for the kernel
        relay(front, back, ended)
    except Exception:
        traceback.print_exc()
        if os.getppid() == kernel:
            os.kill(kernel, signal.SIGTERM)  # nobody could reach it
    finally:
        try:
            os.remove(path)
        finally:
            os._exit(0)


def relay(front: dict[str, Any], back: dict[str, Any], ended: int) -> None:
    """Passes messages both ways until the descriptor is closed and the kernel's last messages are out."""
    import zmq

    context = zmq.Context()
    context.setsockopt(zmq.SNDHWM, QUEUED_MESSAGES)
    context.setsockopt(zmq.RECONNECT_IVL, 10)
    poller = zmq.Poller()
    other = {}
    for channel in ("iopub", "stdin", "shell", "control", "hb"):
        outer = context.socket(zmq.XPUB if channel == "iopub" else zmq.ROUTER)
        inner = context.socket(zmq.XSUB if channel == "iopub" else zmq.DEALER)
        if channel != "iopub":
            inner.identity = b"relay"  # the kernel sends a question on stdin to the identity that it saw on shell
        inner.linger, outer.linger = 0, 10 * LAST_MESSAGES_MILLIS
        outer.bind(f"ipc://{front['ip']}-{front[channel + '_port']}")
        inner.connect(f"tcp://{back['ip']}:{back[channel + '_port']}")
        other[outer], other[inner] = inner, outer
        poller.register(outer, zmq.POLLIN)
        poller.register(inner, zmq.POLLIN)
    poller.register(ended, zmq.POLLIN)
    patience = None
    while ready := poller.poll(patience):
        for source, _ in ready:
            if source in other:
                other[source].send_multipart(source.recv_multipart())
            else:
                patience = LAST_MESSAGES_MILLIS
                for socket in (ended, *(socket for socket in other if socket.type in (zmq.ROUTER, zmq.XPUB))):
                    poller.unregister(socket)
    context.destroy()
