"""The files that the linters read. They are found without git, so that a source archive will do."""

import os
from pathlib import Path

from tools import HERE

EXEMPT = HERE / "exempt.txt"
GENERATED = {"build", "target", "__pycache__"}
OWN_HIDDEN_FOLDERS = {".ci", ".github"}


def new_files(root: Path, exempt: Path = EXEMPT) -> list[Path]:
    """The files that the list does not name, relative to the root.

    A file that kept its name and moved within its source folder is not new.
    """
    old = {Path(line) for line in exempt.read_text("utf-8").splitlines() if not line.startswith("#")}
    now = _files(root)
    moved = {_identity(path) for path in old - now}
    return sorted(path for path in now - old if _identity(path) not in moved)


def _files(root: Path) -> set[Path]:
    files: set[Path] = set()
    for folder, folders, names in os.walk(root):
        folders[:] = [name for name in folders if _has_sources(Path(folder, name))]
        files.update(Path(folder, name).relative_to(root) for name in names if Path(folder, name).is_file())
    return files


def _has_sources(folder: Path) -> bool:
    hidden = folder.name.startswith(".") and folder.name not in OWN_HIDDEN_FOLDERS
    environment = (folder / "pyvenv.cfg").exists() or (folder / "conda-meta").exists()
    return not (hidden or environment or folder.name in GENERATED)


def _identity(path: Path) -> tuple[str, ...]:
    """What a move to another package leaves as it is: toolkit/MODULE/src/KIND, and the name."""
    return (*path.parent.parts[:4], path.name)
