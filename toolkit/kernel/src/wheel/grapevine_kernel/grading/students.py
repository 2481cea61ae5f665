"""Collects what was handed in, from a zip file or a folder, so that every file belongs to a student or is named.

A platform's download has a row for each student, by the platform's number. Any other zip has one for each folder or
file at its top, and any other folder has one for each notebook and each zip with notebooks. A notebook is recognised by
its content. Checkpoints and the hidden files of macOS and Windows are passed over.

A class may unpack to 50,000 files and 5,000 MB, a student to 2,000 files and 250 MB, and zips may be nested three deep.
What lies past a limit is named and stays packed, as do links, files with a password, and other methods than Deflate.
"""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import NamedTuple
from zipfile import ZipFile, is_zipfile

from .archives import Limit, UniquePaths, entry_name, extract, open_zip, safe_name
from .layouts import Origin, Owner, common_wrapper, plain_origin, platform_origins
from .notebooks import InputError, has_notebook_content
from .worksheets import LATE
from .workspace import LITTER

# Files and megabytes, after unpacking.
STUDENT_LIMIT = 2_000, 250
CLASS_LIMIT = 50_000, 5_000
DEEPEST_ZIP = 3
SYSTEM_FILES = frozenset({".DS_Store", "Thumbs.db", "desktop.ini"})


class Entry(NamedTuple):
    """A file before it is unpacked."""

    name: str
    size: int
    fetch: Callable[[], Path]


@dataclass
class Upload:
    """A file that was handed in, by itself or inside a zip."""

    name: str  # in the download; for a file in an inner zip, as if that were a folder
    label: str  # as the student named it
    outer: str  # the file in the download that is this one, or holds it
    place: Path  # where it lies while one of the student's notebooks runs
    path: Path | None = None  # None if it could not be unpacked
    problem: str = ""
    is_notebook: bool = False
    is_opened: bool = False  # a zip whose files are uploads themselves


@dataclass
class Student:
    """One row of the table."""

    key: str
    owner: Owner | None  # None for a notebook in a plain folder, which may be anybody's
    uploads: list[Upload] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    is_group: bool = False  # only a worksheet tells


@dataclass
class Collection:
    """Everything that was handed in."""

    students: list[Student]
    other_files: list[str] = field(default_factory=list)  # in a plain folder, those that are no notebooks

    @property
    def platform(self) -> str:
        return next((student.owner.platform for student in self.students if student.owner and student.owner.platform), "")


def collect(source: Path, teachers: list[Path], scratch: Path) -> Collection:
    """Unpacks into the scratch folder, and passes over the teacher's files.

    Raises InputError if the source cannot be used, but not for a student's file.
    """
    if source.is_dir():
        return _from_folder(source, teachers, scratch)
    if not source.exists():
        raise InputError(f"grade needs a folder with notebooks, got '{source}'; there is no such folder or zip file")
    try:
        with open_zip(source) as archive:
            entries, limit = _entries(archive, scratch), Limit(*CLASS_LIMIT, "a class")
            limit.take([entry.size for entry in entries if not entry.name.endswith("/")])
            names = [entry.name for entry in entries if not is_litter(entry.name)]
            return _by_student(entries, names, scratch, limit)
    except InputError as error:
        raise InputError(f"grade needs a zip file or a folder with notebooks, got '{source}': {error}") from error


def _entries(archive: ZipFile, scratch: Path) -> list[Entry]:
    return [Entry(entry_name(e), e.file_size, partial(extract, archive, e, scratch)) for e in archive.infolist()]


def is_litter(name: str) -> bool:
    *folders, last = name.split("/")
    return not LITTER.isdisjoint(folders) or last in SYSTEM_FILES or last.startswith("._")


def _from_folder(folder: Path, teachers: list[Path], scratch: Path) -> Collection:
    paths = [
        path
        for path in sorted(folder.rglob("*"))
        if not path.is_dir()
        and folder / "graded" not in path.parents
        and not (path.exists() and any(map(path.samefile, teachers)))
    ]
    entries = [Entry(p.relative_to(folder).as_posix(), p.stat().st_size if p.exists() else 0, partial(Path, p)) for p in paths]
    entries = [entry for entry in entries if not is_litter(entry.name) and ".git" not in entry.name.split("/")]
    names, limit = [entry.name for entry in entries], Limit(*CLASS_LIMIT, "a class")
    if platform_origins(names):
        return _by_student(entries, names, scratch, limit)
    found = Collection([])
    for entry in entries:
        path = entry.fetch()
        if _is_zip(entry.name, path):
            uploads = _Unpacker(scratch, limit).unpack([(entry, path.name)])
        else:
            uploads = [Upload(entry.name, path.name, entry.name, Path(entry.name), path, is_notebook=_is_notebook(entry.name, path))]
        if any(upload.is_notebook for upload in uploads):
            found.students.append(Student(entry.name, None, uploads))
        else:
            found.other_files.append(entry.name)
    return found


def _by_student(entries: list[Entry], names: list[str], scratch: Path, limit: Limit) -> Collection:
    """The names are those of the entries that are no litter."""
    origins, wrapper = platform_origins(names), common_wrapper([name for name in names if not name.endswith("/")])
    owned: dict[Owner, list[tuple[Entry, Origin]]] = defaultdict(list)
    for entry in sorted(entries, key=lambda entry: entry.name):
        is_student = entry.name.startswith(wrapper) and entry.name != wrapper and not (origins and entry.name.endswith("/"))
        if entry.name in origins or (is_student and not is_litter(entry.name)):
            origin = origins.get(entry.name) or plain_origin(entry.name, wrapper)
            owned[origin.owner].append((entry, origin))
    students: list[Student] = []
    for owner, found in owned.items():
        files = [(entry, origin.file) for entry, origin in found if not entry.name.endswith("/")]
        student = Student(owner.key, owner, _Unpacker(scratch, limit).unpack(files))
        if any(other.key == student.key for other in students):  # one of Moodle's groups, with a student's number
            student.key += f"-{owner.name}"
        if any(origin.late for _, origin in found):
            student.notes.append(LATE)
        if origins and not owner.platform:
            student.notes.append("its name does not say whose it is")
        students.append(student)
    return Collection(students)


def _is_zip(name: str, path: Path) -> bool:
    """Not by the content alone, since documents, jars and saved models are zip files too."""
    return name.lower().endswith(".zip") or (name.lower().endswith(".ipynb") and is_zipfile(path))


def _is_notebook(name: str, path: Path) -> bool:
    return name.lower().endswith(".ipynb") or has_notebook_content(path)


class _Unpacker:
    """Unpacks the files of one student."""

    def __init__(self, scratch: Path, whole_class: Limit) -> None:
        self._scratch, self._class, self._own = scratch, whole_class, Limit(*STUDENT_LIMIT, "a student")
        self._places = UniquePaths()
        self._uploads: list[Upload] = []

    def unpack(self, files: list[tuple[Entry, str]]) -> list[Upload]:
        """Takes the small files first, so that a huge one does not crowd the notebook out."""
        for entry, label in sorted(files, key=lambda file: file[0].size):
            self._add(entry, Upload(entry.name, label, entry.name, self._places.new(label.split("/"))), label.split("/"), 0)
        return sorted(self._uploads, key=lambda upload: upload.name)

    def _add(self, entry: Entry, upload: Upload, parts: list[str], depth: int) -> None:
        self._uploads.append(upload)
        try:
            if depth == 0:  # the files of an inner zip have been counted together
                self._own.take([entry.size])
            upload.path = entry.fetch()
            if _is_zip(entry.name, upload.path):
                self._open(upload, upload.path, [*parts[:-1], safe_name(f"{parts[-1]}-files")], depth + 1)
            else:
                upload.is_notebook = _is_notebook(entry.name, upload.path)
        except InputError as error:
            upload.problem = str(error)

    def _open(self, upload: Upload, path: Path, folder: list[str], depth: int) -> None:
        if depth > DEEPEST_ZIP:
            raise InputError(f"past the limit of {DEEPEST_ZIP} zip files inside each other")
        with open_zip(path) as archive:
            entries = [e for e in _entries(archive, self._scratch) if not e.name.endswith("/") and not is_litter(e.name)]
            for limit in self._own, self._class:
                limit.take([entry.size for entry in entries])
            upload.is_opened = bool(entries)
            for entry in entries:
                parts = [*folder, *entry.name.split("/")]
                names = f"{upload.name}/{entry.name}", f"{upload.label}/{entry.name}", upload.outer
                self._add(entry, Upload(*names, self._places.new(parts)), parts, depth)
