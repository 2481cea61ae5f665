"""Finds and starts the programs that the checks use."""

import fcntl
import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

HERE = Path(__file__).resolve().parent
MODULES = ["core", "kernel", "studies", "pretrained", "spark", "peers", "benchmarks"]
FIRST_COMPILER = ["-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m"]
SHORT_JVM = [*FIRST_COMPILER, "-XX:+UseSerialGC"]  # for programs that end before Java's second compiler pays off
MAVEN = [sys.executable, str(HERE.parent / "kernel/src/wheel/maven_monitor.py"), "mvn", "--strict-checksums"]


class Unavailable(Exception):
    """A check cannot run here; the message says what it needs."""


def passes(root: Path, *command: str | Path) -> bool:
    """Runs a checker, and prints its output if it fails."""
    done = subprocess.run(command, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if done.returncode:
        print(done.stdout.decode(errors="replace"), flush=True)
    return done.returncode == 0


def jdk(program: str) -> str:
    home = os.environ.get("JAVA_HOME")
    return str(Path(home, "bin", program)) if home else program


def maven(folder: Path, *arguments: str) -> None:
    """Prints Maven's output only if it fails."""
    command, environment = [*MAVEN, "-q", *arguments], {**os.environ, **maven_environment()}
    done = subprocess.run(command, cwd=folder, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if done.returncode:
        print(done.stdout.decode(errors="replace"), flush=True)
    done.check_returncode()


def reactor(modules: Sequence[str]) -> list[str]:
    """Maven's options for these modules with their tests, and for the modules that they use without."""
    without_tests = [f"-Dskip.{module}.tests=true" for module in MODULES if module not in modules]
    return ["-pl", ",".join(f"toolkit/{module}" for module in modules), "-am", *without_tests]


def maven_environment() -> dict[str, str]:
    return {"MAVEN_OPTS": " ".join([*SHORT_JVM, os.environ.get("MAVEN_OPTS", "")])}


def libraries(module: Path) -> str:
    """The class path of a module's dependencies, as the build of ./lab test wrote it down."""
    return (module / "target" / "classpath").read_text(encoding="utf-8").strip()


def java_tools() -> str:
    """The class path of Error Prone and NullAway, which Maven downloads at the first call."""
    listed = HERE / "target" / "classpath"
    with (HERE / "pom.xml").open() as pom:
        fcntl.flock(pom, fcntl.LOCK_EX)  # two checks may run at a time
        if not listed.exists() or listed.stat().st_mtime < (HERE / "pom.xml").stat().st_mtime:
            maven(HERE, "dependency:build-classpath", f"-Dmdep.outputFile={listed}", "-Dmdep.regenerateFile=true")
    return libraries(HERE)
