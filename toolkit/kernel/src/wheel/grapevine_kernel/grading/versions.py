"""Decides which of a student's notebooks are run and which one counts, and names every other file."""

import os
from dataclasses import dataclass, field
from functools import cached_property

from nbformat import NotebookNode

from .graded_folder import digest, file_digest
from .merge import shared_cells
from .notebooks import InputError, is_manual, read_cells
from .report import Grade, listed
from .runs import Result, new_grade, work_digest
from .students import Student, Upload

MOST_VERSIONS = 5


@dataclass
class Row:
    """A student with the notebooks to run, and what came of them."""

    student: Student
    grade: Grade
    versions: list[tuple[Upload, list[NotebookNode]]] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)  # about the files
    results: list[Result] = field(default_factory=list)  # the first one counts
    returned: str = ""  # the graded notebook of the one that counts, in the folder of results

    @cached_property
    def _files(self) -> str:
        paths = [upload.path for upload in self.student.uploads if upload.path and os.access(upload.path, os.R_OK) and not upload.is_opened]
        return digest(sorted(map(file_digest, paths)))

    @property
    def work(self) -> str | None:
        """A digest of what is to be marked; None while it is not known which notebook counts."""
        if self.versions:
            return self.results[0].work if self.results else None
        return self._files

    def set_grade(self, grade: Grade, notes: list[str]) -> None:
        owner = self.student.owner
        grade.notes = [*self.student.notes, *notes, *self.notes]
        grade.student, grade.id = (owner.name or owner.id, owner.id) if owner else ("", "")
        grade.is_group = self.student.is_group
        self.grade = grade


def new_row(student: Student, assignment: list[NotebookNode]) -> Row:
    """Reads a student's notebooks. The row has no points yet."""
    outer = list(dict.fromkeys(upload.outer for upload in student.uploads))
    row = Row(student, new_grade(listed(outer), assignment))
    for upload in student.uploads:
        if upload.is_notebook and upload.path:
            try:
                row.versions.append((upload, read_cells(upload.path)))
            except InputError as error:
                row.notes.append(f"unreadable: {error}" if len(student.uploads) == 1 else f"unreadable: {upload.label} ({error})")
    problems = [f"{upload.label} ({upload.problem})" for upload in student.uploads if upload.problem]
    row.notes += [f"not unpacked: {listed(problems)}"] if problems else []
    _leave_versions(row, assignment)
    others = [upload.label for upload in student.uploads if not (upload.is_notebook or upload.is_opened or upload.problem)]
    if others:
        row.notes.append(f"{'other files' if row.versions else 'no notebook, only'}: {listed(others)}")
    row.set_grade(row.grade, ["not graded yet"] if row.versions else [] if student.uploads else ["nothing in the download"])
    return row


def _leave_versions(row: Row, assignment: list[NotebookNode]) -> None:
    """Takes out other notebooks, such as the lessons in a zip of a whole folder, and copies."""
    shared = [shared_cells(assignment, cells) for _, cells in row.versions]
    if row.student.owner and assignment and shared and max(shared) == 0:
        row.notes.append("it has no cell of this assignment")
    kept: dict[str, tuple[Upload, list[NotebookNode]]] = {}
    left_out: dict[str, list[str]] = {"other notebooks": [], "copies": [], f"not run, past {MOST_VERSIONS} versions": []}
    other, copies, surplus = left_out.values()
    for (upload, cells), count in sorted(zip(row.versions, shared, strict=True), key=lambda pair: -_length(pair[0][1])):
        if 2 * count < max(shared):
            other.append(upload.label)
        elif work_digest(cells) in kept:
            copies.append(upload.label)
        elif len(kept) == MOST_VERSIONS:
            surplus.append(upload.label)
        else:
            kept[work_digest(cells)] = upload, cells
    row.versions = list(kept.values())
    row.notes += [f"{why}: {listed(sorted(names))}" for why, names in left_out.items() if names]


def _length(cells: list[NotebookNode]) -> int:
    return sum(len(cell.source) for cell in cells)


def settle(row: Row, results: list[Result]) -> None:
    """The version with the most points from tests counts; then the one with more to mark by hand; then the longer one."""
    graded = [(new_grade(result.upload.name, result.notebook.cells, executed=True), result) for result in results]
    graded.sort(key=lambda pair: (pair[0].points, pair[0].by_hand, _written(pair[1].notebook.cells)), reverse=True)
    (grade, best), *others = graded
    row.results = [result for _, result in graded]
    rest = ", ".join(f"{result.upload.label} ({other.points:g})" for other, result in others)
    row.set_grade(grade, ([f"{len(graded)} versions: {best.upload.label} counts, not {rest}"] if others else []) + best.notes)


def _written(cells: list[NotebookNode]) -> tuple[int, int]:
    return _length([cell for cell in cells if is_manual(cell)]), _length(cells)
