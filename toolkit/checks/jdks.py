"""Runs a test with another JDK: jdks.py VERSION COMMAND ..., or jdks.py VERSION --quiet, which looks for the JVM's warnings.

A JDK that is not installed comes from conda-forge, into build/jdks.
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

from tools import HERE, installed_jdk, jdk

SUPPORTED = {17: "17.0.18", 21: "21.0.10", 25: "25.0.2"}  # and the releases that are fetched
ROOT = HERE.parents[1]
SESSION = """
record Averaging() implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> { me.model().train(0.1); me.sendToNeighbors("x", me.model().weights()); });
        all.clients(me -> me.model().set(me.inbox("x").weightedMean()));
    }
}
Experiment.ring(4).dirichlet(0.1).compare(new KlAdam(), new Averaging()).run(3).chart().save("chart.pdf");
Experiment.ring(4).model("lenet").run(1).chart().save("chart.png");
Sweep.of(Experiment.ring(4).algorithm(new Averaging())).seeds(0).saveTo("sweep.json").run(1).table("loss");
"""


def others() -> list[int]:
    """The supported versions, without the one that runs the other stages."""
    said = subprocess.run([jdk("javac"), "-version"], capture_output=True, text=True, check=True).stdout
    return [version for version in SUPPORTED if not re.search(rf"javac {version}\b", said)]


def home(version: int) -> Path:
    if found := installed_jdk(version):
        return found
    fetch = [sys.executable, "-m", "grapevine_kernel.jdk_cache", SUPPORTED[version]]
    environment = {**os.environ, "XDG_CACHE_HOME": str(ROOT / "build/jdks")}
    return Path(subprocess.check_output(fetch, cwd=ROOT / "toolkit/kernel/src/wheel", env=environment, text=True).strip())


def warnings(version: int, java: Path) -> str:
    """What a session prints to the error stream besides its progress, with the options that ./lab gives this version."""
    lines = (line.split() for line in (ROOT / "toolkit/kernel/src/lab/java.args").read_text("utf-8").splitlines())
    options = [option for oldest, option in lines if min(SUPPORTED) < int(oldest) <= version]
    folder = ROOT / f"build/jdks/session-{version}"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "sweep.json").unlink(missing_ok=True)
    environment = {name: value for name, value in os.environ.items() if name != "JDK_JAVA_OPTIONS"}  # Java would say so
    command = [str(java), *options, f"@{ROOT / 'build/java.args'}", "grapevine.kernel.Exec", "-"]
    done = subprocess.run(command, input=SESSION, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    said = re.sub(r"(?m)^round \d+/\d+ .*\n", "", done.stderr)
    return said or (f"it ended with the status {done.returncode}" if done.returncode else "")


if __name__ == "__main__":
    chosen, *arguments = sys.argv[1:]
    java_home = home(int(chosen))
    if arguments == ["--quiet"]:
        sys.exit(warnings(int(chosen), java_home / "bin/java") or None)
    os.execvpe(arguments[0], arguments, {**os.environ, "JAVA_HOME": str(java_home)})
