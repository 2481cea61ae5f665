"""A private folder on Windows whose path Java can read, for a user whose own folder it cannot; see code_page.py.

It is ProgramData\\grapevine-NUMBER. Every user may create folders there, and Java runs what lies in this one. So it counts
only if it holds a proof that is derived from a key in the user's own folder.
"""

import hashlib
import os
import secrets
import shutil
import sys
import time
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path

CODE_PAGE = "mbcs"  # Python's name for that of the system
PLACES = ("PROGRAMDATA", "PUBLIC", "TEMP")
PAUSES = (0.1, 0.2, 0.5, 1, 2, 4, 8)  # seconds between tries to rename


def can_spell(text: str) -> bool:
    try:
        text.encode(CODE_PAGE)
    except UnicodeEncodeError:
        return False
    return True


def fits(path: str | Path) -> bool:
    """Whether the code page can spell the path, also with its short names and links resolved."""
    return can_spell(str(path)) and can_spell(os.path.realpath(path))


def subfolder(name: str) -> Path:
    """Creates it if need be. Exits if there is no place for it."""
    refusals = []
    for place in filter(None, map(os.environ.get, PLACES)):
        try:
            folder = _own_folder(Path(place)) / name
            folder.mkdir(exist_ok=True)
            return folder
        except OSError as error:
            refusals.append(f"\n    {place}: {error}")
    sys.exit(
        "Java needs a folder whose path has only letters of Windows' code page, got none that can be written; "
        "create one such as C:\\Temp, and let the environment variable TEMP name it" + "".join(refusals)
    )


def make_once(path: Path, make: Callable[[Path], object]) -> None:
    """Makes a file or folder under another name and then renames it, since several kernels may start at the same time."""
    if path.exists():
        return
    new = path.with_name(f"{path.name}.{secrets.token_hex(4)}.part")
    try:
        make(new)
        _rename(new, path)
    except OSError:
        if not path.exists():
            raise
    finally:
        if new.is_dir():
            shutil.rmtree(new, ignore_errors=True)  # what stays is never used, and must not stop the start
        else:
            new.unlink(missing_ok=True)


def copy_missing(files: Iterable[Path], folder: Path) -> None:
    """Copies the files whose names the folder lacks. Those that it has may be in use."""
    for file in files:
        make_once(folder / file.name, partial(shutil.copyfile, file))


def _rename(new: Path, path: Path) -> None:
    """Windows never replaces the path. It also refuses while a virus scanner reads the new files, so that is waited for."""
    for pause in PAUSES:
        try:
            new.rename(path)
            return
        except PermissionError:
            time.sleep(pause)
    new.rename(path)


def _own_folder(place: Path) -> Path:
    if not fits(place):
        raise OSError("it has other letters")
    key = _key()
    number, proof = (hashlib.sha256(purpose + key).hexdigest() for purpose in (b"name", b"proof"))
    folder = place / f"grapevine-{number[:8]}"

    def make(new: Path) -> None:
        from .windows import make_private_folder  # type: ignore[attr-defined]

        make_private_folder(new)
        (new / "owner").write_bytes(proof.encode())

    make_once(folder, make)
    if (folder / "owner").read_bytes() != proof.encode():
        raise OSError(f"{folder.name} belongs to another user")
    return folder


def _key() -> bytes:
    file = Path(os.environ.get("LOCALAPPDATA") or Path.home(), "grapevine", "launch-folder.key")
    file.parent.mkdir(parents=True, exist_ok=True)
    make_once(file, lambda new: new.write_bytes(secrets.token_bytes(32)))
    return file.read_bytes()
