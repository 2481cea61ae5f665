"""A front end for the tests: what it sees it prints, one JSON object per line."""
import json
import os
import statistics
import tempfile
import time

from effort import PATIENCE, QUICK_START
from kernel import Kernel


class Driver(Kernel):
    def __init__(self, java, class_path, key=b""):
        """With a key, every message is signed with it."""
        argv = [java, *QUICK_START, "-XX:+UseSerialGC", "-cp", class_path, "grapevine.kernel.Main", "{connection_file}"]
        super().__init__(argv, key=key, quiet=False)

    def published(self, request, strays=None, timeout=PATIENCE):
        """The types of everything published for a request, in order, until the kernel is idle again.

        What other requests show meanwhile goes into the list of strays.
        """
        found = []
        while True:
            message = self.client.get_iopub_msg(timeout=timeout)
            if message["parent_header"].get("msg_id") != request:
                if strays is not None and message["msg_type"] != "status":
                    strays.append(message["msg_type"])
                continue
            found.append(message["content"].get("execution_state", message["msg_type"]))
            if found[-1] == "idle":
                return found

    def send(self, kind, content, channel="shell"):
        """Sends any message and returns its id."""
        message = self.client.session.msg(kind, content)
        getattr(self.client, f"{channel}_channel").send(message)
        return message["header"]["msg_id"]

    def run(self, code, **options):
        reply, outputs, seconds = super().run(code, **options)
        return {"reply": reply, "outputs": outputs, "seconds": seconds}

    def control(self, kind, **content):
        return self.reply(self.send(kind, content, "control"), "control")

    def interrupted(self, code):
        """Interrupts a cell that runs, with another one behind it."""
        request = self.client.execute('{ System.out.println("runs");\n' + code + "}")
        queued = self.client.execute("int neverRun = 1;")
        self.streamed(request)
        self.control("interrupt_request")
        reply = self.reply(request)
        return {"reply": reply, "outputs": self.outputs(request), "queued": self.reply(queued)}

    def behind_a_gate(self, code, meanwhile, before="", **options):
        """Runs a cell whose code waits until meanwhile has returned its requests; returns those after the cell's own."""
        gate = tempfile.NamedTemporaryFile(delete=False)
        gate.close()
        wait = f"while (Files.exists(Path.of({json.dumps(gate.name)}))) Thread.sleep(10);"
        requests = [self.client.execute(f"{before}\n{wait}\n{code}", **options), *meanwhile()]
        os.unlink(gate.name)
        return requests

    def streamed(self, request):
        """Waits for the first text that a request prints."""
        while True:
            message = self.client.get_iopub_msg(timeout=PATIENCE)
            if message["msg_type"] == "stream" and message["parent_header"].get("msg_id") == request:
                return message["content"]["text"]


def undisturbed_seconds(action, pause):
    """The median time of an action, measured again until it is below a pause that the kernel must not make.

    A busy machine only delays that measurement, while a kernel that pauses never gives it.
    """
    end = time.monotonic() + PATIENCE
    while True:
        times = []
        for _ in range(11):
            start = time.monotonic()
            action()
            times.append(time.monotonic() - start)
        if statistics.median(times) < pause or time.monotonic() > end:
            return statistics.median(times)


def show(name, value):
    print(json.dumps({"name": name, **value}), flush=True)
