"""Remembers which steps have passed: in build/release, and for other clones in the messages of commits."""

from __future__ import annotations

import json
import re

from .repository import Repository, Stop

WITHDRAWN = "withdrawn"  # instead of the fingerprint of a step that was handed over, and then begun again


class Record:
    """What this checkout has noted of a step counts before what was handed over, and a later commit before an earlier one."""

    def __init__(self, repository: Repository, version: str) -> None:
        self.repository, self.file = repository, f"build/release/{version}.json"
        self.subject = f"Record which steps of release {version} have passed"
        self.own: dict[str, str] = {}  # fingerprints, by step
        self.handed_over: dict[str, str] = {}
        self.leftovers: dict[str, dict[str, str]] = {}  # the changes of steps that have stopped

    def fingerprint(self, step: str) -> str | None:
        """That of the files with which the step has passed, if it has."""
        found = (self.handed_over | self.own).get(step)
        return None if found == WITHDRAWN else found

    def add(self, step: str, fingerprint: str) -> None:
        self.own[step] = fingerprint

    def withdraw(self, step: str) -> None:
        self.own.pop(step, None)
        if self.fingerprint(step):
            self.own[step] = WITHDRAWN

    def hand_over(self) -> list[str]:
        """Moves this checkout's notes into an empty commit, and returns their steps."""
        new = {step: found for step, found in self.own.items() if found != self.handed_over.get(step)}
        if new:
            lines = "\n".join(f"{step} = {found}" for step, found in new.items())
            self.repository.commit_nothing(f"{self.subject}\n\n.ci/release reads these fingerprints of the steps' files.\n\n{lines}")
        self.handed_over, self.own = self.handed_over | new, {}
        self.save()
        return list(new)

    def read(self) -> None:
        messages = self.repository.git("log", "--date-order", "--reverse", "--format=%b", "--fixed-strings", f"--grep={self.subject}")
        self.handed_over = dict(re.findall(r"(?m)^(.+) = (\w+)$", messages))
        if (self.repository.root / self.file).exists():
            try:
                saved = json.loads(self.repository.read(self.file))
                self.own, self.leftovers = saved["done"], saved["leftovers"]
            except (ValueError, KeyError, TypeError) as damaged:
                raise Stop(f"{self.file} cannot be read; delete it to take its steps again") from damaged

    def save(self) -> None:
        leftovers = {step: changes for step, changes in self.leftovers.items() if changes}
        self.repository.write(self.file, json.dumps({"done": self.own, "leftovers": leftovers}, indent=1) + "\n")
