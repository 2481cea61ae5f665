"""Decides which files of a plain folder a notebook gets, since no platform says whose they are."""

from pathlib import Path

from nbformat import NotebookNode

from .layouts import common_wrapper
from .merge import shared_cells
from .notebooks import InputError, grade_id, read_cells
from .workspace import Files, list_files


class PlainFolder:
    """As in a zip, each folder at the top is one student's. What lies outside these folders could be anybody's."""

    def __init__(self, folder: Path, submissions: list[str], assignment: Path | None, cells: list[NotebookNode]) -> None:
        """The submissions are the notebooks and the zips with notebooks, by their names. The cells are the assignment's."""
        self._folder = folder
        self._teacher = assignment.resolve().parent if assignment else None
        self._submissions = set(map(Path, submissions))
        self._private = {name for name in self._submissions if not _is_helper(folder / name, cells)}
        self._homes = {home for submission in self._submissions for home in submission.parents}
        self._depth = common_wrapper(submissions).count("/") + 1 if len(submissions) > 1 else 1
        self._parts = set(map(self._own_part, self._submissions))

    def files(self, notebook: Path) -> Files:
        """Never another submission, the results or the teacher's notebooks."""
        own = self._own_part(notebook)

        def skip(path: Path) -> bool:
            name, real = path.relative_to(self._folder), path.resolve()
            if name == notebook or name in notebook.parents:
                return False
            if own not in name.parents or name in self._private or name == Path("graded") or name.name == ".git":
                return True
            if name in self._homes:
                return len(name.parts) <= self._depth or notebook.parent not in name.parents
            return real == self._teacher or (real.parent == self._teacher and ".ipynb" in real.name.lower())

        return list_files(self._folder, skip)

    def is_unowned(self, name: str) -> bool:
        """Whether a file lies outside the part of every submission."""
        return self._parts.isdisjoint(Path(name).parents)

    def _own_part(self, notebook: Path) -> Path:
        """Without an assignment, the teacher's data have no other place than the folder itself."""
        if self._teacher is None or self._submissions == {Path(notebook.name)}:
            return Path()
        return Path(*notebook.parts[: self._depth])


def _is_helper(path: Path, assignment: list[NotebookNode]) -> bool:
    """Whether a file is a notebook without any cell of an assignment, such as one that a submission runs with %load."""
    try:
        cells = read_cells(path)
    except InputError:  # a zip, or a damaged notebook whose row says so
        return False
    return not any(map(grade_id, cells)) and not shared_cells(assignment, cells)
