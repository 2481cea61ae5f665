"""Runs generated experiments on the last release and on this build, and fails on a difference that has no name.

Usage: comparison.py [EXPERIMENTS]. .ci/release empties CORRECTIONS and REWORDED.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from check import SKIPPED
from release import LAST_RELEASE, Release
from tools import HERE, SHORT_JVM, Unavailable, jdk, libraries

EXPERIMENTS = 1800
UNEXPLAINED = "not explained"


@dataclass(frozen=True)
class Case:
    """One experiment, as GeneratedRuns wrote it down on the release and on this build."""

    before: dict[str, Any]
    now: dict[str, Any]

    def has(self, *patterns: str) -> bool:
        """Whether each pattern matches one of the experiment's traits."""
        return all(any(re.fullmatch(pattern, trait) for trait in self.now["traits"]) for pattern in patterns)

    def changes_only(self, *parts: str) -> bool:
        before, now = self.before["result"], self.now["result"]
        return all(before.get(part) == now.get(part) for part in {*before, *now} - set(parts))

    def calls(self, pattern: str) -> bool:
        return re.search(pattern, self.now.get("call", "")) is not None

    def says(self, words: str) -> bool:
        return any(words in line for line in self.now["warnings"])


# What may change a result, and thereby its warnings. The changelog tells users of each.
CORRECTIONS: dict[str, Callable[[Case], bool]] = {
    "exchanges are computed when they begin": lambda case: case.has("shipped", "pairs", "timed"),
    "active learning scores with the model that it has received": lambda case: case.calls("FederatedActiveLearning"),
}
# Patterns, and what replaces them in both warnings before these are compared.
REWORDED: dict[str, str] = {
    r".*(had no effect|not set the number of steps), since \S+ has called (neither me\.steps|none of local).*": "",
}


def verdict(case: Case) -> str:
    """The name of a correction, "equal" or UNEXPLAINED. A run that the release has saved goes on as it would have."""
    before, now = case.before["result"], case.now["result"]
    refused = "refusal" in now
    if not refused and "refusal" not in before and case.now.get("resumed", before) != before:
        return UNEXPLAINED
    if before != now:
        return next((name for name, explains in CORRECTIONS.items() if explains(case)), UNEXPLAINED)
    return "equal" if refused or _warnings(case.before) == _warnings(case.now) else UNEXPLAINED


def _warnings(outcome: dict[str, Any]) -> set[str]:
    lines: list[str] = outcome["warnings"]
    for pattern, replacement in REWORDED.items():
        lines = [re.sub(pattern, replacement, line) for line in lines]
    return set(lines) - {""}


def report(cases: list[Case]) -> bool:
    """Prints how many cases each verdict has, and those that are not explained."""
    for name, count in Counter(verdict(case) for case in cases).most_common():
        print(f"{count:6} {name}")
    unexplained = [case for case in cases if verdict(case) == UNEXPLAINED]
    for case in unexplained:
        print(f"\nseed {case.now['seed']}: {case.now.get('call')}")
        for name, outcome in (("before", case.before), ("now", case.now)):
            print(f"  {name}: { {part: outcome.get(part) for part in ('result', 'resumed', 'warnings')} }")
    return not unexplained


def _outcomes(root: Path, classes: Path, folder: Path, count: int) -> list[dict[str, Any]]:
    core, output = root / "toolkit/core", folder / "outcomes.jsonl"
    class_path = os.pathsep.join([str(classes), str(core / "target/test-classes"), libraries(core)])
    program = "grapevine.compatibility.generated.GeneratedRuns"
    command = [jdk("java"), *SHORT_JVM, "-cp", class_path, program, str(output), str(folder), "0", str(count - 1)]
    subprocess.run(command, stdout=subprocess.DEVNULL, check=True)
    return [json.loads(line) for line in output.read_text(encoding="utf-8").splitlines()]


def compare(root: Path, count: int) -> int:
    """The exit status."""
    try:
        release = Release(root, LAST_RELEASE).build()
    except Unavailable as reason:
        print(f"it {reason}")
        return SKIPPED
    with tempfile.TemporaryDirectory() as folder:
        before, now = (_outcomes(root, tree / "toolkit/core/target/classes", Path(folder), count) for tree in (release, root))
    return 0 if report([Case(*pair) for pair in zip(before, now)]) else 1


if __name__ == "__main__":
    sys.exit(compare(HERE.parents[1], int(sys.argv[1]) if sys.argv[1:] else EXPERIMENTS))
