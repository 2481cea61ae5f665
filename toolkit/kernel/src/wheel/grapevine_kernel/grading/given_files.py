"""The files beside the assignment. If it lies among the submissions, some of them may be a student's.

A loose file lies at the top of a plain folder, or in a folder there without a notebook. If there is only one notebook
at the top, or no assignment, every notebook outside a zip gets it. If the assignment lies elsewhere, nobody does. If
the assignment lies beside it, everybody gets it provided that a cell mentions its name, or that the solution misses
points while the unmentioned files hold nonsense. Otherwise only a notebook that does better in a second run with these
files gets them, with a note. If a loose file has replaced a student's own and the notebook loses points, it runs again
with its own, and the better run counts.
"""

import re
import unicodedata
from pathlib import Path

from .notebooks import read_cells
from .students import Student, is_litter
from .workspace import Files, supplementary_files

NONSENSE = b"\xff\x00?\n" * 3  # neither text nor numbers


class GivenFiles:
    """Files and folders among the submissions are loose. Those that the assignment does not mention are doubtful."""

    def __init__(self, assignment: Path | None, source: Path, students: list[Student], apart: list[Path]) -> None:
        """The paths apart, such as the results, go to no notebook."""
        self.all: Files = {}
        self.loose: list[str] = []  # names in the assignment's folder
        self.doubtful: list[str] = []
        if assignment is None:
            return
        handed_in = {source / upload.outer for student in filter(_is_submission, students) for upload in student.uploads if source.is_dir()}
        homes = [home.resolve() for path in handed_in for home in path.parents if source in (home, *home.parents)]
        self.all = supplementary_files(assignment, frozenset(path.resolve() for path in (*handed_in, *homes, source, *apart)))
        if homes.count(assignment.parent.resolve()) > 1:
            text = "\n".join(cell.source for cell in read_cells(assignment))
            self.loose = sorted({name.parts[0] for name, path in self.all.items() if path.is_file() and not is_litter(name.as_posix())})
            self.doubtful = [name for name in self.loose if not _mentions(text, assignment.parent / name)]

    def without_doubtful(self) -> Files:
        return {name: path for name, path in self.all.items() if name.parts[0] not in self.doubtful}

    def with_doubtful_corrupted(self, scratch: Path) -> Files:
        """To try whether the solution reads them. If they were only missing, a test that loops over them would pass."""
        nonsense = scratch / "nonsense"
        nonsense.write_bytes(NONSENSE)
        return {name: path if path.is_dir() else nonsense for name, path in self.all.items()} | self.without_doubtful()


def _is_submission(student: Student) -> bool:
    """In an unpacked download, the teacher's data have rows too."""
    return bool(student.owner and student.owner.platform) or any(upload.is_notebook for upload in student.uploads)


def _mentions(text: str, path: Path) -> bool:
    """A folder has to be quoted or begin a path, since a student may be called Max."""
    name, end = re.escape(unicodedata.normalize("NFC", path.name)), r'[/\\"`]' if path.is_dir() else r"(?!\.?[\w-])"
    return bool(re.search(rf"(?<![\w.-]){name}{end}", text))
