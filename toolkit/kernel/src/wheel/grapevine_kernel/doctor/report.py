"""Runs the checks, and prints their findings. Nothing else in this package prints, so all text is redacted."""

import os
from collections.abc import Callable, Iterator

from . import java, kernels, machine
from .finding import Finding, failed, reason
from .redaction import redacted


def report(java_command: Callable[[], list[str]], setup: str, register: str) -> bool:
    """Whether nothing failed. The lines setup and register fetch what is missing and register the kernel."""
    checks = {
        "versions": machine.versions(),
        "settings": machine.settings(),
        "GPU": machine.cards(),
        "Java": java.check(java_command, setup),
        "cache": machine.caches(),  # after Java, whose launcher may move the engines' folder
        "kernel": kernels.check(register),
    }
    failures = []
    for topic, check in checks.items():
        for finding in _guarded(topic, check):
            text = finding.text.strip() + (f"\nremedy: {finding.remedy}" if finding.remedy else "")
            print(f"{finding.status:7}{finding.topic:11}" + redacted(text, os.environ).replace("\n", "\n" + " " * 18), flush=True)
            failures += [finding.topic] if finding.status == "FAILED" else []
    print(f"\nFailed: {', '.join(dict.fromkeys(failures))}." if failures else "\nNothing failed.")
    print("Paste all of this into a bug report. Passwords and tokens are hidden, but the names of folders and hosts are not.")
    return not failures


def _guarded(topic: str, check: Iterator[Finding]) -> Iterator[Finding]:
    """On a broken machine, one check must not end the others."""
    try:
        yield from check
    except (Exception, SystemExit) as error:
        yield failed(topic, reason(error), "do what the error says, or else please report it")
