"""Runs Maven, shows its downloads, and ends it after a long silence of the repositories: maven_monitor.py mvn [ARGUMENT ...]

Maven's own timeout counts anew for each file, checksum and repository. Only its console mode tells a slow download from a
stalled one, so the arguments have neither -B nor -ntp, and -q is applied here. Maven's output goes to stdout, the progress to stderr.
"""

import os
import queue
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterable, Sequence

TIMEOUT = "GRAPEVINE_MAVEN_TIMEOUT"
LOOK, REPORT = 0.1, 5  # seconds


def limit() -> int:
    """The seconds of silence after which a download is given up."""
    chosen = os.environ.get(TIMEOUT) or "60"
    if not re.fullmatch(r"[1-9][0-9]{0,4}", chosen):
        sys.exit(f"{TIMEOUT} needs 1 to 99999 seconds, got {chosen}; without it, the limit is 60")
    return int(chosen)


class Downloads:
    """What Maven is fetching, according to its output."""

    def __init__(self, seconds: int) -> None:
        self.limit = seconds
        self.unfinished: dict[str, str] = {}  # URLs by file name, which is the same in all repositories
        self.progress = ""
        self.silent = 0.0
        self.reported = time.monotonic()

    def read(self, line: str) -> bool:
        """Whether the line is about a download."""
        if found := re.match(r"Download(ing|ed) from .*?: (\S+/(\S+))", line):
            if found[1] == "ing":
                self.unfinished[found[3]] = re.sub(r"//[^/]*@", "//", found[2])
            else:
                self.unfinished.pop(found[3], None)
                self.progress, self.silent = "", 0
        elif found := re.match(r"Progress \(\d+\)(: .*)", line):
            self.progress, self.silent = found[1], 0
        elif line.startswith("[INFO]"):  # the build goes on; Maven does not say that an optional file was missing
            self.unfinished.clear()
            self.silent = 0
        return found is not None

    def wait(self, seconds: float) -> None:
        """Counts a time without output, and exits if it was too long."""
        if not self.unfinished:
            return
        self.silent += seconds
        name, url = next(reversed(self.unfinished.items()))
        if self.silent >= self.limit:
            sys.exit(
                f"Maven needs repositories that answer, got nothing for {self.limit} s while fetching {url};"
                f" check the network and try again, or allow more seconds with {TIMEOUT}"
            )
        if time.monotonic() - self.reported >= min(REPORT, self.limit / 2):
            self.reported = time.monotonic()
            stalled = f", no answer for {self.silent:.0f} s" if self.silent >= REPORT else ""
            print(f"fetching {name}{self.progress}{stalled}", file=sys.stderr, flush=True)


def call(command: Sequence[str], folder: os.PathLike[str] | None = None) -> int:
    """Maven's exit status."""
    downloads = Downloads(limit())
    # It ends a file that stalls while other files or modules go on.
    timeout = f"-Daether.transport.http.requestTimeout={1000 * (downloads.limit + 10)}"
    maven = subprocess.Popen(
        [*(word for word in command if word != "-q"), "-Dstyle.color=never", timeout],
        cwd=folder,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="latin-1",  # passes any bytes on
    )
    try:
        lines: queue.Queue[str | None] = queue.Queue()
        threading.Thread(target=_collect, args=(maven.stdout, lines), daemon=True).start()
        _follow(maven, lines, downloads, quiet="-q" in command)
        return maven.wait()
    finally:
        maven.terminate()
        maven.wait()


def _collect(output: Iterable[str], lines: queue.Queue[str | None]) -> None:
    for line in output:
        lines.put(re.sub(r"\x1b\[[\d;]*m", "", line).rstrip(" \n"))
    lines.put(None)


def _follow(maven: subprocess.Popen[str], lines: queue.Queue[str | None], downloads: Downloads, quiet: bool) -> None:
    while True:
        ended = maven.poll() is not None  # a process that it started may keep the pipe open
        try:
            line = lines.get(timeout=REPORT if ended else LOOK)
        except queue.Empty:
            if ended:
                return
            downloads.wait(LOOK)
            continue
        if line is None:
            return
        if downloads.read(line):
            downloads.wait(0)
        elif line and not (quiet and line.startswith(("[INFO]", "[WARNING]"))):
            sys.stdout.buffer.write(line.encode("latin-1") + b"\n")
            sys.stdout.buffer.flush()


if __name__ == "__main__":
    for ending in signal.SIGINT, signal.SIGTERM:
        signal.signal(ending, lambda number, _: sys.exit(128 + number))
    sys.exit(call(sys.argv[1:]))
