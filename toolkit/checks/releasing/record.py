"""Remembers how steps have ended: in build/release, and for other clones in the messages of commits."""

import json
import re
from collections.abc import Collection
from datetime import datetime, UTC
from typing import NamedTuple

from .repository import Repository, Stop

PASSED, UNFINISHED = "passed", "unfinished"


class Attempt(NamedTuple):
    """Attempts sort by their time."""

    time: str
    outcome: str
    fingerprint: str  # of the step's files
    step: str


class Record:
    """The attempts of this checkout, and those that any clone has handed over."""

    def __init__(self, repository: Repository, version: str) -> None:
        self.repository, self.file = repository, f"build/release/{version}.json"
        self.subject = f"Record the progress of release {version}"
        self.own: dict[tuple[str, str], Attempt] = {}
        self.handed_over: set[Attempt] = set()
        self.leftovers: dict[str, dict[str, str]] = {}  # the changes of steps that have stopped

    def passed(self, step: str) -> set[str]:
        """The fingerprints with which the latest attempt at this step has passed."""
        latest = {attempt.fingerprint: attempt.outcome for attempt in sorted({*self.handed_over, *self.own.values()}) if attempt.step == step}
        return {fingerprint for fingerprint, outcome in latest.items() if outcome == PASSED}

    def note(self, step: str, fingerprint: str, outcome: str) -> None:
        self.own[step, fingerprint] = Attempt(datetime.now(UTC).isoformat(timespec="milliseconds"), outcome, fingerprint, step)

    def hand_over(self, steps: Collection[str]) -> bool:
        """Writes the new attempts at these steps into an empty commit, and returns whether there were any."""
        new = sorted(attempt for attempt in self.own.values() if attempt.step in steps and attempt not in self.handed_over)
        if new:
            lines = "\n".join(map(" ".join, new))
            self.repository.commit_nothing(f"{self.subject}\n\n.ci/release reads these lines, so that another clone can go on.\n\n{lines}")
        return bool(new)

    def read(self) -> None:
        messages = self.repository.git("log", "--format=%b", "--fixed-strings", f"--grep={self.subject}")
        self.handed_over = set(map(Attempt._make, re.findall(rf"(?m)^(\S+) ({PASSED}|{UNFINISHED}) (\w+) (.+)$", messages)))
        if (self.repository.root / self.file).exists():
            try:
                saved = json.loads(self.repository.read(self.file))
                self.own = {(attempt.step, attempt.fingerprint): attempt for attempt in map(Attempt._make, saved["attempts"])}
                self.leftovers = saved["leftovers"]
            except (ValueError, KeyError, TypeError) as damaged:
                raise Stop(f"{self.file} cannot be read; delete it to take its steps again") from damaged

    def save(self) -> None:
        leftovers = {step: changes for step, changes in self.leftovers.items() if changes}
        self.repository.write(self.file, json.dumps({"attempts": [*self.own.values()], "leftovers": leftovers}, indent=1) + "\n")
