"""The folder in which a notebook runs: copies of the teacher's files and the student's, so that it changes neither."""

import errno
import os
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

# Files and folders, by the relative path under which a notebook finds them. A folder comes before its contents.
Files = dict[Path, Path]
# What editors and archivers leave behind.
LITTER = frozenset({".ipynb_checkpoints", "__MACOSX", "__pycache__"})
SAVED = ".saved"  # in a folder of results
NESTING = "1/2/3/4"  # a path like ../../result.txt stays inside what is deleted after the run
PATIENCE = 3.0  # seconds for a kernel that has just ended to let go of its folder


def supplementary_files(assignment: Path, submissions: frozenset[Path] = frozenset()) -> Files:
    """What lies beside an assignment, without submissions, results, notebooks, their backups, and folders like .git."""

    def is_private(path: Path) -> bool:
        is_notebook = ".ipynb" in f"{path.name} {path.resolve().name}".lower()
        is_hidden = path.is_dir() and (path.name.startswith(".") or os.path.exists(path / SAVED))
        return is_notebook or is_hidden or path.resolve() in submissions

    return list_files(assignment.parent, is_private)


def list_files(folder: Path, skip: Callable[[Path], bool]) -> Files:
    """Follows links, but not back into a folder that holds them."""

    def below(parent: Path, visited: set[Path]) -> Iterator[Path]:
        for path in sorted(parent.iterdir()):
            if path.name in LITTER or not os.access(path, os.R_OK) or path.resolve() in visited or skip(path):
                continue
            if path.is_dir():
                yield path
                yield from below(path, {*visited, path.resolve()})
            elif path.is_file():
                yield path

    return {path.relative_to(folder): path for path in below(folder, {folder.resolve(), *folder.resolve().parents})}


def overlay(lower: Files, upper: Files, at: Path) -> Files:
    """Puts the upper files into the folder `at` among the lower ones. Where both have a name, the upper file counts."""
    placed = {at / name: path for name, path in upper.items()}
    plain = {name for name, path in placed.items() if not path.is_dir()}
    return {name: path for name, path in lower.items() if plain.isdisjoint(name.parents)} | placed


class Workspace:
    """Makes a temporary folder for each run."""

    def __init__(self, root: Path) -> None:
        self._root = root

    @contextmanager
    def folder(self, files: Files) -> Iterator[Path]:
        """A folder with these files and no others. Raises OSError if they cannot be copied."""
        self._check_space(files)
        private = self.scratch()
        folder = private / NESTING
        try:
            folder.mkdir(parents=True)
            for name, path in files.items():
                target = folder / name
                if not path.is_dir():
                    target.parent.mkdir(parents=True, exist_ok=True)
                    shutil.copy2(path, target)
                else:
                    target.mkdir(parents=True, exist_ok=True)
            yield folder
        finally:
            _remove(private)  # what is still in use goes with the root

    def scratch(self) -> Path:
        """An empty folder that lasts as long as the workspace."""
        return Path(tempfile.mkdtemp(dir=self._root))

    def _check_space(self, files: Files) -> None:
        size, free = sum(path.stat().st_size for path in files.values() if not path.is_dir()), shutil.disk_usage(self._root).free
        if size > free:
            raise OSError(
                errno.ENOSPC,
                f"copies of the files beside the notebooks need {size:,} bytes in {self._root.parent}, which has {free:,};"
                " move unneeded files away, or set TMPDIR",
            )


@contextmanager
def temporary_workspace() -> Iterator[Workspace]:
    """A folder that cannot be deleted afterwards, as on Windows while a program uses it, gets a warning and no error."""
    root = Path(tempfile.mkdtemp(prefix="grapevine-grade-"))
    try:
        yield Workspace(root)
    finally:
        deadline = time.monotonic() + PATIENCE
        while (error := _remove(root)) and time.monotonic() < deadline:
            time.sleep(PATIENCE / 10)
        if error:
            print(f"warning: the temporary folder {root} could not be deleted: {error}", file=sys.stderr)


def _remove(path: Path) -> OSError | None:
    """Deletes a file or a folder, and returns the error if something is left."""
    try:
        if path.is_symlink():
            path.unlink()
        elif path.is_dir():
            path.chmod(0o700)
            errors = [error for child in list(path.iterdir()) if (error := _remove(child))]
            if errors:
                return errors[0]
            path.rmdir()
        elif path.exists():
            if os.name == "nt" and not os.access(path, os.W_OK):  # Windows does not delete read-only files
                path.chmod(0o600)
            path.unlink()
    except OSError as error:
        return error
    return None
