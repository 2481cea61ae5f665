"""Takes steps in their order, and remembers in build/release which of them are done."""

from __future__ import annotations

import fcntl
import json
import textwrap
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from .repository import Repository, Stop

BEGUN = "begun"


@dataclass(frozen=True)
class Step:
    """A step is done as long as the files that it reads are those with which it passed. Without any, it always runs."""

    name: str
    action: Callable[[], None]
    reads: Sequence[str] = ()
    writes: Sequence[str] = ()
    message: str = ""  # of the commit of what it writes
    pause: Callable[[], str] | None = None  # what a person has to do after it
    optional: bool = True


class Progress:
    """The steps of one release. A skipped name stands for itself and for NAME:ANYTHING."""

    def __init__(self, repository: Repository, version: str, steps: Sequence[Step], skip: Sequence[str]) -> None:
        self.repository, self.steps, self.file = repository, steps, f"build/release/{version}.json"
        self.skipped: set[str] = set()
        for name in skip:
            named = {step.name for step in steps if step.optional and name in (step.name, step.name.partition(":")[0])}
            if not named:
                raise Stop(f"--skip needs a step that can be left out, got {name}; --list shows them")
            self.skipped |= named
        self.marks = self._read()

    def lines(self) -> list[str]:
        return [f"{self._state(step):8} {step.name}{'' if step.optional else ' (cannot be left out)'}" for step in self.steps]

    def take_steps(self) -> None:
        with self._alone():
            self.marks = self._read()
            self._require_clean()
            left_out: list[str] = []
            for step in self.steps:
                state = self._state(step)
                print(f"release: {step.name}" + (f" is {state}" if state in ("done", "skipped") else ""), flush=True)
                if state == "skipped":
                    left_out.append(step.name)
                elif state != "done":
                    self._take(step, left_out)

    def _take(self, step: Step, left_out: Sequence[str]) -> None:
        head = self.repository.head()
        self._mark(step, BEGUN)
        step.action()
        self._require_clean()
        if step.reads and self.repository.head() != head:
            raise Stop(f"a commit was made while the step {step.name} ran, so it has to run again")
        note = "\n\n" + textwrap.fill(f"Left out before this step: {', '.join(left_out)}.", 72, break_on_hyphens=False) if left_out else ""
        if changed := self.repository.commit(step.message + note, *step.writes):
            print(f"release: committed {_some(changed)}", flush=True)
        self._mark(step, self.repository.fingerprint(*step.reads) if step.reads else "")
        if step.pause:
            raise Stop(step.pause())

    def _state(self, step: Step) -> str:
        mark = self.marks.get(step.name)
        if step.reads and mark not in (None, BEGUN) and mark == self.repository.fingerprint(*step.reads):
            return "done"
        if step.name in self.skipped:
            return "skipped"
        if mark == BEGUN:
            return BEGUN
        return "always" if not step.reads else "outdated" if mark else "to do"

    def _require_clean(self) -> None:
        """Only a step that has begun may have left changes, and it commits them when it is taken again."""
        begun = [step for step in self.steps if self.marks.get(step.name) == BEGUN and step.name not in self.skipped]
        own = {name for step in begun for name in self.repository.changed(*step.writes)}
        if others := [name for name in self.repository.changed(".") if name not in own]:
            raise Stop(f"needs a clean checkout, got changes in {_some(others)}; commit or restore them, and go on")

    def _read(self) -> dict[str, str]:
        marks: dict[str, str] = json.loads(self.repository.read(self.file)) if (self.repository.root / self.file).exists() else {}
        return marks

    def _mark(self, step: Step, mark: str) -> None:
        self.marks[step.name] = mark
        self.repository.write(self.file, json.dumps(self.marks, indent=1) + "\n")

    @contextmanager
    def _alone(self) -> Iterator[None]:
        folder = self.repository.root / "build/release"
        folder.mkdir(parents=True, exist_ok=True)
        with (folder / "lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError as busy:
                raise Stop("another release is running in this folder; wait for its end") from busy
            yield


def _some(names: Sequence[str]) -> str:
    return ", ".join(names[:5]) + (f" and {len(names) - 5} more" if len(names) > 5 else "")
