"""Unpacks zip files within limits. The names in a zip never become paths on the disk: its files get numbers."""

import re
import shutil
import stat
import unicodedata
import zipfile
import zlib
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from uuid import uuid4

from .notebooks import InputError

UTF_8_NAME, ENCRYPTED = 0x800, 0x1  # flags of an entry
# Python's other methods expand a block in memory whatever size the entry declares.
METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
DAMAGE = (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, ValueError)
LONGEST_NAME = 60  # Windows allows 260 characters for a whole path
DEVICE = re.compile(r"(?:con|prn|aux|nul|com\d|lpt\d) *(?:\.|$)", re.IGNORECASE)


@dataclass
class Limit:
    """How much may be unpacked, and how much has been."""

    files: int
    megabytes: int
    whose: str
    used_files: int = 0
    used_bytes: int = 0

    def take(self, sizes: list[int]) -> None:
        """Counts files of these sizes. Raises InputError, and counts none, if they do not fit."""
        if self.used_files + len(sizes) > self.files:
            raise InputError(f"past the limit of {self.files:,} files for {self.whose}")
        if self.used_bytes + sum(sizes) > self.megabytes * 1e6:
            raise InputError(f"past the limit of {self.megabytes:,} MB for {self.whose}")
        self.used_files += len(sizes)
        self.used_bytes += sum(sizes)


def open_zip(path: Path) -> zipfile.ZipFile:
    try:
        return zipfile.ZipFile(path)
    except (*DAMAGE, OSError) as error:
        raise InputError("not a zip file, or cut off") from error


def entry_name(entry: zipfile.ZipInfo) -> str:
    """The name with / between its parts. macOS writes UTF-8 without saying so, and PowerShell writes backslashes."""
    name = entry.filename
    if not entry.flag_bits & UTF_8_NAME:
        try:
            name = name.encode("cp437").decode("utf-8")
        except UnicodeError:
            name = entry.filename  # it really is in the old code page, or came from a field for Unicode
    return unicodedata.normalize("NFC", name).replace("\\", "/")


def extract(archive: zipfile.ZipFile, entry: zipfile.ZipInfo, folder: Path) -> Path:
    """Writes one entry into the folder, with no more bytes than it declares. Raises InputError if it cannot be read."""
    if entry.flag_bits & ENCRYPTED:
        raise InputError("it needs a password")
    if stat.S_ISLNK(entry.external_attr >> 16):
        raise InputError("it is a link")
    if entry.compress_type not in METHODS:
        raise InputError("it is compressed with another method than Deflate")
    if entry.header_offset < 0:
        raise InputError("it is damaged")
    target = folder / uuid4().hex
    try:
        with archive.open(entry) as source, target.open("wb") as copy:
            shutil.copyfileobj(source, copy)
    except DAMAGE as error:
        raise InputError("it is damaged") from error
    return target


def safe_name(text: str) -> str:
    """A name that every system accepts for a file, and that leads to no other folder."""
    name = "".join(letter if letter.isprintable() and letter not in '<>:"/\\|?*' else "_" for letter in text)
    if len(name) > LONGEST_NAME:
        name = f"{name[: LONGEST_NAME - 16]}_{name[-15:]}"
    name = name.rstrip(". ") or "_"
    return f"_{name}" if DEVICE.match(name) else name


class UniquePaths:
    """Gives relative paths that are safe, and differ even where a system ignores case."""

    def __init__(self, reserved: Iterable[str] = ()) -> None:
        self._taken = {name.casefold() for name in reserved}
        self._folders: dict[tuple[str, ...], Path] = {(): Path()}

    def new(self, parts: Iterable[str]) -> Path:
        """A path that has not been given before. Files whose names begin with the same parts share their folder."""
        *folders, name = [part for part in parts if part not in ("", ".")] or ["_"]
        for depth in range(1, len(folders) + 1):
            if tuple(folders[:depth]) not in self._folders:
                parent = self._folders[tuple(folders[: depth - 1])]
                self._folders[tuple(folders[:depth])] = self._free(parent / safe_name(folders[depth - 1]))
        return self._free(self._folders[tuple(folders)] / safe_name(name))

    def _free(self, wanted: Path) -> Path:
        path, number = wanted, 1
        while path.as_posix().casefold() in self._taken:
            number += 1
            path = wanted.with_name(f"{wanted.stem}-{number}{wanted.suffix}")
        self._taken.add(path.as_posix().casefold())
        return path
