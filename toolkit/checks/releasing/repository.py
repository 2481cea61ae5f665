"""The checkout in which a release is made: its files, its commits and its commands."""

import hashlib
import os
import shlex
import signal
import subprocess
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .outputs import same_content


class Stop(Exception):
    """The release cannot go on by itself; the message says what to do."""


@dataclass(frozen=True)
class Repository:
    """A working tree of git. Several files are named by git's pathspecs."""

    root: Path

    def git(self, *arguments: str) -> str:
        return self._git(*arguments).decode().strip("\n")

    def head(self) -> str:
        return self.git("rev-parse", "HEAD")

    def read(self, name: str) -> str:
        return (self.root / name).read_bytes().decode()

    def write(self, name: str, text: str) -> None:
        """An interruption leaves the earlier file or the new one."""
        beside = self.root / "build/release/file"
        beside.parent.mkdir(parents=True, exist_ok=True)
        beside.write_bytes(text.encode())
        beside.replace(self.root / name)

    def files(self, *paths: str) -> list[str]:
        """Those that git tracks."""
        return self._entries("ls-files", "-z", "--", *paths)

    def changed(self, *paths: str) -> list[str]:
        """The new, edited and deleted files among these; none without a path."""
        status = self._entries("status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--", *paths) if paths else []
        return [entry[len("XY ") :] for entry in status]

    def changes(self, *paths: str) -> dict[str, str]:
        """The changed files among these, each with a hash of what it holds now."""
        files = {name: self.root / name for name in self.changed(*paths)}
        return {name: hashlib.sha256(file.read_bytes()).hexdigest() if file.is_file() else "" for name, file in files.items()}

    def fingerprint(self, paths: Sequence[str], part: Callable[[bytes], str]) -> str:
        """A hash of the committed files. Of a notebook, only this part counts."""
        digest = hashlib.sha256()
        for entry in self._entries("ls-files", "-z", "--stage", "--", *paths) if paths else []:
            name = entry.partition("\t")[2]
            content = part(self._git("show", f":{name}")) if name.endswith(".ipynb") else entry
            digest.update(f"{name}\0{content}\0".encode())
        return digest.hexdigest()

    def commit(self, message: str, *paths: str) -> list[str]:
        """Commits what has really changed, and returns these files. Those with only new times or versions are restored."""
        changed = self.changed(*paths)
        committed = set(self._entries("ls-tree", "-r", "-z", "--name-only", "HEAD"))
        for name in changed:
            file = self.root / name
            if name in committed and file.is_file() and same_content(name, self._git("show", f"HEAD:{name}"), file.read_bytes()):
                self.git("checkout", "--quiet", "HEAD", "--", f":(literal){name}")
        if changed := self.changed(*paths):
            names = [f":(literal){name}" for name in changed]
            self.git("add", "--all", "--", *names)
            self.git("commit", "--quiet", "--message", message, "--", *names)
        return changed

    def mark(self, message: str) -> None:
        """Makes sure that the last commit has this subject."""
        if self.git("log", "-1", "--format=%s") != message.partition("\n")[0]:
            self.commit_nothing(message)

    def commit_nothing(self, message: str) -> None:
        """Makes an empty commit, whatever is staged."""
        self.git("commit", "--quiet", "--only", "--allow-empty", "--message", message)

    def run(self, *command: str, **variables: str) -> None:
        """Runs a command with its output on the terminal. Raises Stop if it fails, and ends all its processes."""
        print(f"$ {shlex.join(command)}", flush=True)
        try:
            process = subprocess.Popen(  # it inherits the lock of the release, and holds it if this process is killed
                command, cwd=self.root, env=os.environ | variables, stdin=subprocess.DEVNULL, start_new_session=True, close_fds=False
            )
        except OSError as error:
            raise Stop(f"{command[0]} cannot be started: {error.strerror}") from error
        try:
            status = process.wait()
        finally:
            with suppress(ProcessLookupError):  # all have ended
                os.killpg(process.pid, signal.SIGTERM)
            process.wait()
        if status:
            raise Stop(f"{shlex.join(command)} failed; its words are above")

    def _entries(self, *arguments: str) -> list[str]:
        return self._git(*arguments).decode().split("\0")[:-1]

    def _git(self, *arguments: str) -> bytes:
        done = subprocess.run(["git", *arguments], cwd=self.root, capture_output=True, check=False)
        if done.returncode:
            raise Stop(f"git {arguments[0]} failed: {(done.stderr or done.stdout).decode(errors='replace').strip()}")
        return done.stdout


class ReadOnly(Repository):
    """The same for trying an edit."""

    def write(self, name: str, text: str) -> None:
        """Leaves the file as it is."""
