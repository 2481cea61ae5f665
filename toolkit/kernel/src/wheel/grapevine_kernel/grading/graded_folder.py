"""The folder of results: what a later call reuses, and the files for the teacher, none of whose changes may be lost."""

import hashlib
import json
import os
import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from .notebooks import InputError
from .workspace import SAVED

FORMAT = 1
ATTEMPTS, PAUSE = 5, 0.1  # on Windows, a virus scanner or a backup holds a new file for a moment


def digest(value: object) -> str:
    content = value if isinstance(value, bytes) else json.dumps(value, sort_keys=True).encode()
    return hashlib.sha256(content).hexdigest()


def file_digest(path: Path) -> str:
    state = hashlib.sha256()
    with path.open("rb") as file:
        while block := file.read(1 << 20):
            state.update(block)
    return state.hexdigest()


def write_whole(path: Path, content: bytes) -> None:
    """Writes a file completely or not at all."""
    path.parent.mkdir(parents=True, exist_ok=True)
    partial = path.with_name(f"{os.getpid()}.partial")
    try:
        with partial.open("wb") as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        _move(partial, path)
    finally:
        partial.unlink(missing_ok=True)


def _move(source: Path, target: Path) -> None:
    for attempt in range(1, ATTEMPTS + 1):
        try:
            source.replace(target)
            return
        except PermissionError as error:
            if attempt == ATTEMPTS:
                raise InputError(f"{target} cannot be replaced; if a program such as Excel has it open, close it") from error
            time.sleep(PAUSE)


@contextmanager
def graded_folder(path: Path) -> Iterator[GradedFolder]:
    """The folder, for this process alone. SQLite is a lock that works on every system and ends with its process."""
    (path / SAVED).mkdir(parents=True, exist_ok=True)
    with closing(sqlite3.connect(path / SAVED / "lock", timeout=0)) as lock:
        try:
            lock.execute("BEGIN EXCLUSIVE")
        except sqlite3.OperationalError as error:
            raise InputError(f"another call of grade seems to be writing into {path} ({error}); wait until it ends") from error
        yield GradedFolder(path)


class GradedFolder:
    """Its hidden folder .saved has a file for each result, and state.json for the teacher's marks and what was written."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.kept: list[Path] = []  # copies of files that somebody else had written
        self._state_file = path / SAVED / "state.json"
        self._state: dict[str, Any] = {"format": FORMAT}
        if self._state_file.exists():
            try:
                self._state = json.loads(self._state_file.read_bytes())
                if self._state["format"] != FORMAT:
                    raise ValueError(f"it has the format {self._state['format']}, of a later Grapevine")
            except (ValueError, KeyError, TypeError) as error:
                raise InputError(f"{self._state_file} cannot be read ({error}); rename {path} to start anew") from error

    def state(self, topic: str) -> dict[str, Any]:
        """A part of what save() stores."""
        part: dict[str, Any] = self._state.setdefault(topic, {})
        return part

    def save(self) -> None:
        write_whole(self._state_file, json.dumps(self._state).encode())

    def result(self, key: str) -> dict[str, Any] | None:
        """What was stored under a key. A damaged result is as good as none, since it can be computed again."""
        try:
            found = json.loads(self._result_file(key).read_bytes())
        except (FileNotFoundError, ValueError):
            return None
        return found if isinstance(found, dict) else None

    def store(self, key: str, result: dict[str, Any]) -> None:
        write_whole(self._result_file(key), json.dumps(result).encode())

    def forget_results(self) -> None:
        for path in list(self._state_file.parent.glob("result-*.json")):
            path.unlink()

    def _result_file(self, key: str) -> Path:
        return self._state_file.with_name(f"result-{key[:20]}.json")

    def is_as_written(self, name: str, essence: Callable[[bytes], str] = digest) -> bool:
        """Whether a file is missing, or unchanged in what the essence looks at."""
        path = self.path / name
        return not path.exists() or essence(path.read_bytes()) == self.state("written").get(name)

    def write(self, name: str, content: bytes | None, essence: Callable[[bytes], str] = digest, quietly: bool = False) -> None:
        """Replaces a file, or deletes it if there is no content. If somebody has changed it, a copy goes to `earlier`."""
        path = self.path / name
        if not self.is_as_written(name, essence):
            self._keep_copy(name, quietly)
        if content is None:
            path.unlink(missing_ok=True)
            self.state("written").pop(name, None)
        else:
            if not path.exists() or path.read_bytes() != content:
                write_whole(path, content)
            self.state("written")[name] = essence(content)
        self.save()

    def _keep_copy(self, name: str, quietly: bool) -> None:
        content, wanted = (self.path / name).read_bytes(), self.path / "earlier" / name
        number = 1
        while (copy := wanted.with_name(f"{wanted.stem}-{number}{wanted.suffix}")).exists() and copy.read_bytes() != content:
            number += 1
        write_whole(copy, content)
        if not quietly and copy not in self.kept:
            self.kept.append(copy)
