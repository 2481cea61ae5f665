"""Tries the JDK, and then trial.jsh in a process of its own, whose crash is a finding too."""

import os
import platform
import re
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

from .. import jdk
from ..code_page import usable_command
from .finding import Finding, ask, failed, reason
from .redaction import JAVA_OPTIONS

STEPS = ("toolkit", "device", "engine", "training", "fast path")  # of trial.jsh
VARIABLES = {
    "GRAPEVINE_OFFLINE": "1",
    "DJL_OFFLINE": "true",
    "JJAVA_STARTUP_SCRIPT": "",  # such scripts may download
    "JJAVA_STARTUP_SCRIPTS_PATH": "",
    "GRAPEVINE_CHARTS": "none",
    "GRAPEVINE_SCALE": "quick",  # otherwise WarmUp loads the engine, and its crash would be blamed on an earlier step
}
NOT_FETCHED = "needs its native library from Maven Central"  # as EngineFetcher.java says
MOST_LINES = 25  # of Java's other output
CPP_RUNTIME = "install Microsoft's newest C++ runtime: winget install Microsoft.VCRedist.2015+.x64"


def check(command: Callable[[], list[str]], setup: str) -> Iterator[Finding]:
    """The command is Java's, up to the main class. The line setup fetches what is missing."""
    found = _jdk(setup)
    yield found
    tried = list(_trial(command, setup)) if found.status == "ok" else []
    yield from tried
    if left := [step for step in STEPS if step not in {finding.topic for finding in tried}]:
        yield Finding("note", "not tried", ", ".join(left))


def _jdk(setup: str) -> Finding:
    installed = jdk.program(os.environ.get("JAVA_HOME") or None)
    if installed and (answer := ask([installed, "-version"])).hung:  # the launcher would wait for ever
        return failed("Java", f"{installed} {answer.fault}\n{answer.output}", "unset Java's options, or let JAVA_HOME name another JDK")
    try:
        java = jdk.find_java(fetched_by=setup).java
    except SystemExit as refusal:
        return _no_jdk(reason(refusal))
    except OSError as error:
        return failed("Java", reason(error), "let JAVA_HOME name a JDK for this system and processor")
    settings = dict(re.findall(r"(?m)^ +(\S+) = (.*)", ask([java, "-XshowSettings:properties", "-version"]).output))
    shown = ("java.runtime.version", "java.vendor", "java.vm.name", "os.arch", "sun.jnu.encoding")
    return Finding("ok", "Java", ", ".join(settings[name] for name in shown if name in settings) + f"\n{java}")


def _no_jdk(refusal: str) -> Finding:
    """The launcher takes a Java that does not start for none. Its own words tell why."""
    java = jdk.program(os.environ.get("JAVA_HOME") or None)
    if not java or not (answer := ask([java, "-version"])).fault:
        return failed("Java", "no usable JDK was found", refusal)
    plain = {name: value for name, value in os.environ.items() if name not in JAVA_OPTIONS}
    if not ask([java, "-version"], environment=plain).fault:
        refusal = "correct or unset " + " and ".join(filter(os.environ.get, JAVA_OPTIONS)) + ", without which it starts"
    elif answer.fault.endswith("0xC0000135"):  # STATUS_DLL_NOT_FOUND
        refusal = CPP_RUNTIME
    return failed("Java", f"{java} {answer.fault}\n{answer.output}", refusal)


def _trial(command: Callable[[], list[str]], setup: str) -> Iterator[Finding]:
    try:
        java, *options = command()
    except (SystemExit, OSError) as refusal:
        yield failed("toolkit", reason(refusal), _remedy("toolkit", "", setup))
        return
    line = [java, "-Dgrapevine.maven.offline=true", *options, "grapevine.kernel.Exec", "-"]
    if sys.platform == "win32":
        line = usable_command(line)
    answer = ask(line, Path(__file__).with_name("trial.jsh").read_bytes(), {**os.environ, **VARIABLES})
    topic, others = STEPS[0], []
    for said in answer.output.splitlines():
        if said.startswith("doctor\t"):
            _, status, topic, *lines = said.split("\t")
            text = "\n".join(lines)
            if status == "FAILED" and NOT_FETCHED in text:  # the rest is about the network, which the trial switches off
                yield failed(topic, "its native library is not fetched yet", _remedy(topic, text, setup))
            elif status != "begun":
                yield Finding(status, topic, text, _remedy(topic, text, setup) if status == "FAILED" else "")
        elif said.strip("# "):
            others.append(said)
    rest = "\n".join(others[:MOST_LINES])
    if answer.fault:
        yield failed(topic, f"Java {answer.fault}\n{rest}", _remedy(topic, rest, setup))
    elif rest:
        yield Finding("note", "Java said", rest)


def _remedy(topic: str, error: str, setup: str) -> str:
    if NOT_FETCHED in error:
        return f"doctor downloads nothing; this fetches the engine:\n    {setup}"
    system = {
        "Windows": f"if a library is not found or crashes, {CPP_RUNTIME}",
        "Darwin": "PyTorch needs macOS 15 and a JDK for aarch64",
    }.get(platform.system(), "PyTorch needs glibc 2.29, and a cache on a disk from which programs may run")
    return {
        "toolkit": "do what the error says; or else unset Java's options and the variables JJAVA_*, or install Grapevine again",
        "device": "do what the error says, or set GRAPEVINE_DEVICE=cpu",
        "engine": "do what the error says; or else unset the variables PYTORCH_*, and delete the folders pytorch and mxnet\n"
        f"in the cache of engines, which the next start unpacks again;\n{system}",
    }.get(topic, "please report this; JDK_JAVA_OPTIONS=-Dgrapevine.deviceNeutral=true trains without the fast path")
