"""Takes steps in their order, except for those that are done."""

import fcntl
import os
import re
import textwrap
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import takewhile

from .outputs import code_of, outputs_of
from .record import PASSED, UNFINISHED, Record
from .repository import Repository, Stop


@dataclass(frozen=True)
class Step:
    """A step is done while the files that it reads and writes are as it left them. One that reads none always runs."""

    name: str
    action: Callable[[], None]
    reads: Sequence[str] = ()
    writes: Sequence[str] = ()
    message: str = ""  # of the commit of what it writes
    part: Callable[[bytes], str] = code_of  # what it reads of a notebook
    pause: Callable[[], str] | None = None  # what a person has to do after it
    always_commits: bool = False


class Progress:
    """The steps of one release. A name also stands for those that go on with a colon or a slash."""

    def __init__(self, repository: Repository, version: str, steps: Sequence[Step], skip: Sequence[str], only: Sequence[str]) -> None:
        self.repository, self.steps, self.record = repository, steps, Record(repository, version)
        self.skipped = self._named("--skip", skip)
        if only:
            chosen = self._named("--only", only)
            if chosen <= self.skipped:
                raise Stop("--only and --skip leave no step to take")
            self.steps = [*takewhile(lambda step: not step.reads, steps), *(step for step in steps if step.name in chosen)]

    def lines(self) -> list[str]:
        self.record.read()
        return [f"{self._state(step):8} {step.name}" for step in self.steps]

    def take_steps(self, again: Sequence[str]) -> None:
        repeated = self._named("--again", again)
        if both := sorted(repeated & self.skipped):
            raise Stop(f"--again and --skip both name {_some(both)}; leave out one of them")
        with self._alone():
            self.record.read()
            for step in self.steps:
                if step.name in repeated:
                    self._note(step, UNFINISHED)
            self.record.save()
            left_out: list[str] = []
            for step in self.steps:
                self._require_clean()
                state = self._state(step)
                print(f"release: {step.name}" + (f" is {state}" if state in ("done", "skipped") else ""), flush=True)
                if state == "skipped":
                    left_out.append(step.name)
                elif state != "done":
                    self._take(step, left_out)

    def hand_over(self) -> str:
        """A step that asks something of a person is left out, so that it also asks whoever goes on."""
        with self._alone():
            self.record.read()
            committed = self.record.hand_over({step.name for step in self.steps if not step.pause})
        return "release: committed the record of the steps" if committed else "release: there is nothing to hand over"

    def _named(self, option: str, names: Sequence[str]) -> set[str]:
        found: set[str] = set()
        for name in names:
            steps = {step.name for step in self.steps if step.reads and re.match(f"{re.escape(name)}($|[:/])", step.name)}
            if not steps:
                raise Stop(f"{option} needs a step of this call that does not always run, got {name}; --list shows them")
            found |= steps
        return found

    def _take(self, step: Step, left_out: Sequence[str]) -> None:
        note = textwrap.fill(f"Left out before this step: {', '.join(left_out)}.", 72, break_on_hyphens=False)
        message = f"{step.message}\n\n{note}" if left_out else step.message
        self._note(step, UNFINISHED)
        self.record.save()
        try:
            self._act(step)
            if changed := self.repository.commit(message, *step.writes):
                print(f"release: committed {_some(changed)}", flush=True)
            if step.always_commits:
                self.repository.mark(message)
            self._note(step, PASSED)
        finally:
            self.record.leftovers[step.name] = self.repository.changes(*step.writes)
            self.record.save()
        if step.pause:
            raise Stop(step.pause())

    def _act(self, step: Step) -> None:
        before = self.repository.fingerprint(step.reads, step.part)
        step.action()
        edited = set(self.repository.changed(*step.reads)) - {*self.repository.changed(*step.writes), *self._known_changes()}
        if edited or self.repository.fingerprint(step.reads, step.part) != before:
            raise Stop(f"{_some(sorted(edited)) or 'a commit'} changed what the step {step.name} reads while it ran, so it has to run again")

    def _note(self, step: Step, outcome: str) -> None:
        if step.reads:
            self.record.note(step.name, self._fingerprint(step), outcome)

    def _fingerprint(self, step: Step) -> str:
        return self.repository.fingerprint(step.reads, step.part) + self.repository.fingerprint(step.writes, outputs_of)

    def _state(self, step: Step) -> str:
        if not step.reads:
            return "always"
        passed = self.record.passed(step.name)
        if passed and self._fingerprint(step) in passed:
            return "done"
        return "skipped" if step.name in self.skipped else "outdated" if passed else "to do"

    def _known_changes(self) -> set[str]:
        """The files that a step has left unfinished, and nobody has edited since. It commits them when it is taken again."""
        leftovers = self.record.leftovers
        pending = (step.name for step in self.steps if leftovers.get(step.name) and self._state(step) not in ("done", "skipped"))
        left = {change for step in pending for change in leftovers[step].items()}
        return {name for name, content in self.repository.changes(".").items() if (name, content) in left}

    def _require_clean(self) -> None:
        if others := sorted(set(self.repository.changed(".")) - self._known_changes()):
            raise Stop(f"needs a clean checkout, got changes in {_some(others)}; commit those that are yours, and restore any that a killed step has left")

    @contextmanager
    def _alone(self) -> Iterator[None]:
        folder = self.repository.root / "build/release"
        folder.mkdir(parents=True, exist_ok=True)
        with (folder / "lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError as busy:
                raise Stop("another release, or a command of one that was killed, is running in this folder; wait for its end") from busy
            os.set_inheritable(lock.fileno(), True)
            yield


def _some(names: Sequence[str]) -> str:
    return ", ".join(names[:5]) + (f" and {len(names) - 5} more" if len(names) > 5 else "")
