"""What the checks on other systems share: Debian's packages, a cache of steps, this machine's Grapevine, and the counts."""

import hashlib
import os
import shutil
import subprocess
import sys
import time
import unittest
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PROGRAMS = Path(__file__).resolve().with_name("programs")
PYTHON = str(ROOT / "build/python/bin/python")  # ./lab sets it up, with pip
PATIENCE = 3600  # seconds for one command, on a slow and busy machine


def call(*command: str | Path, folder: Path = ROOT, environment: Mapping[str, str] = os.environ, status: int = 0) -> str:
    """What the command prints on both streams, without Java's notes on options from the environment."""
    done = subprocess.run(
        command, cwd=folder, env=environment, input=b"", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=PATIENCE
    )
    lines = done.stdout.decode(errors="replace").splitlines()
    said = "".join(f"{line}\n" for line in lines if not line.startswith(("Picked up ", "NOTE: Picked up ")))
    if done.returncode != status:
        raise AssertionError(f"{' '.join(map(str, command))} ended with {done.returncode} instead of {status}:\n{said}")
    return said


def need_debian(program: str, *packages: str) -> None:
    """Installs the packages unless the program is there."""
    if shutil.which(program):
        return
    if not shutil.which("apt-get"):
        sys.exit(f"these checks need {program}, and are written for Debian 12, which has it in {' and '.join(packages)}")
    say(f"installing Debian's {' and '.join(packages)}")
    apt = [*(["sudo"] if os.getuid() else []), "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"]
    call(*apt, "update")
    call(*apt, "install", "-y", "--no-install-recommends", *packages)


def once(stamp: Path, key: str, step: Callable[[], object]) -> None:
    """Does the step unless it was completed with the same key."""
    if stamp.exists() and stamp.read_text("utf-8") == key:
        return
    say(f"setting up {stamp.relative_to(ROOT).with_suffix('')}")
    stamp.unlink(missing_ok=True)
    stamp.parent.mkdir(parents=True, exist_ok=True)
    step()
    stamp.write_text(key, "utf-8")


def checksum(*files: Path) -> str:
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()


def emptied(folder: Path) -> Path:
    if folder.exists():
        shutil.rmtree(folder)
    folder.mkdir(parents=True)
    return folder


@cache
def wheel() -> Path:
    """The wheel of the sources as they are now."""
    say("building the wheel")
    call(ROOT / "lab", "wheel")
    (built,) = ROOT.glob("build/wheel/*-any.whl")
    return built


def on_linux(folder: Path, code: str) -> str:
    """Runs Java statements on this machine, and returns what they print."""
    (folder / "linux.jsh").write_text(code, "utf-8")
    return call(ROOT / "lab", "exec", "linux.jsh", folder=folder, environment={**os.environ, "LC_ALL": "C.UTF-8"})


def say(line: str) -> None:
    print(line, flush=True)


def check_direct_networks(check: unittest.TestCase, run: Callable[[str], str]) -> None:
    said = run((PROGRAMS / "direct.jsh").read_text("utf-8"))
    check.assertEqual(3, said.count("grapevine.threads=2: computed directly\n"), said)
    check.assertNotIn("deviceNeutral=true: computed directly", said)
    check.assertEqual(3, said.count("equal bits: true, near the engine: true\n"), said)


def main(checks: unittest.TestSuite, names: Sequence[str]) -> int:
    """Runs the checks whose names contain one of the words, or all. The last line has the counts."""
    known = {".".join(check.id().split(".")[-2:]).replace(".test_", "."): check for check in _each(checks)}
    if unknown := [name for name in names if not any(name in full for full in known)]:
        asked = unknown[0] in ("-h", "--help")
        say("Give parts of names to run only those checks:" if asked else f"No check has {unknown[0]} in its name:")
        say("\n".join(f"  {name}" for name in known))
        return 0 if asked else 2
    chosen = {full: check for full, check in known.items() if not names or any(name in full for name in names)}
    wheel()
    failed = sum(not _passes(name, check) for name, check in chosen.items())
    say(f"{len(chosen) - failed} passed, {failed} failed")
    return int(failed > 0)


def _each(suite: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    for part in suite:
        yield from _each(part) if isinstance(part, unittest.TestSuite) else [part]


def _passes(name: str, check: unittest.TestCase) -> bool:
    result, start = unittest.TestResult(), time.monotonic()
    check.run(result)
    problems = [text for _, text in result.errors + result.failures + result.skipped]
    say("\n".join([f"{'failed' if problems else 'ok':6} {time.monotonic() - start:5.0f} s  {name}", *problems]))
    return not problems
