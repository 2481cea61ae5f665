"""The release that the generated experiments compare with, read from git's history."""

import fcntl
import subprocess
from dataclasses import dataclass
from pathlib import Path

from tools import HERE, Unavailable, maven

LAST_RELEASE = (HERE / "last-release.txt").read_text(encoding="utf-8").strip()  # see RELEASING.md


@dataclass(frozen=True)
class Release:
    """A commit of the repository whose working tree is `root`."""

    root: Path
    commit: str

    def build(self) -> Path:
        """A folder with the release's sources and jars, which are built at the first call."""
        folder = self.root / "build" / "releases" / self.commit
        if not (folder / "built").exists():
            self._require()
            folder.mkdir(parents=True, exist_ok=True)
            with (folder / "lock").open("w") as lock:
                fcntl.flock(lock, fcntl.LOCK_EX)  # two checks may need it at a time
                if not (folder / "built").exists():
                    self._package(folder)
        return folder

    def _package(self, folder: Path) -> None:
        subprocess.run(["tar", "-xf", "-"], input=self._git("archive", self.commit), cwd=folder, check=True)
        skipped = ["maven.test", "maven.source", "spotless.check", "forbiddenapis", "mdep"]
        maven(folder, "package", "-pl", "!toolkit/benchmarks", *(f"-D{step}.skip=true" for step in skipped))
        (folder / "built").touch()

    def _require(self) -> None:
        if not (self.root / ".git").exists():
            raise Unavailable(f"needs commit {self.commit[:7]}, and a source archive has no history; use a git clone")
        if not self._git("rev-list", "--ignore-missing", "--max-count=1", self.commit):
            raise Unavailable(f"needs commit {self.commit[:7]}, which this clone lacks; run git fetch --unshallow")

    def _git(self, *arguments: str) -> bytes:
        return subprocess.check_output(["git", *arguments], cwd=self.root)
