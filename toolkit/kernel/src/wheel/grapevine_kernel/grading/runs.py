"""Runs notebooks with the assignment's tests. Each result is saved at once, and reused while nothing has changed."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path
from typing import NamedTuple

import nbformat
from nbformat import NotebookNode
from nbgrader.preprocessors import DeduplicateIds, LimitOutput
from nbgrader.utils import determine_grade, is_solution

from .graded_folder import GradedFolder, digest, file_digest
from .helpers import helper_names
from .merge import NO_ANSWER, MergedSubmission, mark_student_lines, merge
from .notebooks import check_points, grade_id, is_manual, is_test, max_points, new_notebook, read_assignment, read_cells
from .plain_folder import PlainFolder
from .preprocessors import ExecuteSubmission, run_solution
from .report import Grade
from .solution import SolutionReport
from .students import Student, Upload
from .workspace import Files, Workspace, overlay, supplementary_files


class Request(NamedTuple):
    """What the teacher asked for."""

    source: Path  # a zip file or a folder
    assignment: Path | None = None  # without it, the tests are those in the submissions
    timeout: int = 60  # seconds for one cell, 0 for no limit
    worksheet: Path | None = None  # Moodle's grading worksheet, or Canvas's gradebook
    column: str | None = None  # the one to fill in
    force: bool = False  # whether to run notebooks whose results are saved


class Result(NamedTuple):
    """An executed notebook, with its hidden tests."""

    upload: Upload
    notebook: NotebookNode
    notes: list[str]
    work: str  # a digest of what the student wrote


def new_grade(submission: str, cells: list[NotebookNode], executed: bool = False) -> Grade:
    """The points of executed cells; or, for the cells of the assignment, a grade without points."""
    graded = [cell for cell in cells if is_test(cell) or is_manual(cell)]
    grade = Grade(submission, of=None, most={grade_id(cell): max_points(cell) for cell in graded})
    grade.answers = {grade_id(cell): 0.0 if cell.metadata.get(NO_ANSWER) else None for cell in graded if is_manual(cell)}
    if cells or executed:
        grade.of = round(sum(max_points(cell) for cell in graded if is_test(cell)), 10)
    if executed:
        grade.tests = {grade_id(cell): float(determine_grade(cell)[0]) for cell in graded if is_test(cell)}
    grade.set_marks({})
    return grade


class Runs:
    """The notebooks of one class."""

    def __init__(self, request: Request, students: list[Student], saved: GradedFolder, workspace: Workspace) -> None:
        source, assignment = self._source, self._assignment = request.source, request.assignment
        self._saved, self._workspace, self._timeout = saved, workspace, request.timeout
        self.cells = read_assignment(assignment) if assignment else []
        self._digests: dict[tuple[Path, int, int], str] = {}
        handed_in = {source / upload.outer for student in students for upload in student.uploads} if source.is_dir() else set()
        homes = {home for path in handed_in for home in path.parents if source in home.parents}
        apart = frozenset(path.resolve() for path in (*handed_in, *homes, source, saved.path, request.worksheet or source))
        self._given = supplementary_files(assignment, apart) if assignment else {}
        self._plain = PlainFolder(source, [student.key for student in students if student.owner is None], assignment, self.cells)
        self._helpers = helper_names(read_cells(assignment)) if assignment else set()
        self._common = digest([_content(read_cells(assignment)) if assignment else [], self._fingerprint(self._given)])

    def solution(self, assignment: Path) -> SolutionReport:
        """Only a flawless report is reused, since the reason for a flaw may lie outside the notebook."""
        saved = self._saved.result(self._common)
        if saved:
            return SolutionReport(**saved)
        report = run_solution(assignment, self._executor(), self._workspace, self._given)
        if not report.is_warning:
            self._saved.store(self._common, asdict(report))
        return report

    def saved(self, student: Student, upload: Upload, cells: list[NotebookNode]) -> Result | None:
        """The earlier result, unless a cell ran out of time and would now get more."""
        found = self._saved.result(self._key(student, upload, cells))
        if found is None:
            return None
        has_more_time = found["timeout"] > 0 and not 0 < self._timeout <= found["timeout"]
        if has_more_time and any(note.startswith("timed out") for note in found["notes"]):
            return None
        return Result(upload, nbformat.from_dict(found["notebook"]), found["notes"], work_digest(cells))

    def run(self, student: Student, upload: Upload, cells: list[NotebookNode]) -> Result:
        key = self._key(student, upload, cells)
        merged = merge(self.cells, cells) if self._assignment else _as_submitted(cells)
        with self._workspace.folder(overlay(self._own_files(student, upload), self._given, at=upload.place.parent)) as root:
            settings = {"metadata": {"path": str((root / upload.place).parent)}, "helpers": self._helpers}
            notebook, resources = self._executor().preprocess(new_notebook(merged.cells), settings)
            LimitOutput().preprocess(notebook, resources)
            notes = merged.notes + resources["notes"]
            self._saved.store(key, {"notebook": notebook, "notes": notes, "timeout": self._timeout})
        return Result(upload, notebook, notes, work_digest(cells))

    def withheld(self, names: list[str]) -> list[str]:
        """Those files of a plain folder that are neither a student's nor the teacher's."""
        given = {path.resolve() for path in self._given.values()}
        return [name for name in names if self._plain.is_unowned(name) and (self._source / name).resolve() not in given]

    def _executor(self) -> ExecuteSubmission:
        return ExecuteSubmission(timeout=self._timeout, startup_timeout=600, record_timing=False)

    def _own_files(self, student: Student, upload: Upload) -> Files:
        if not _is_in_plain_folder(student, upload):
            return {other.place: other.path for other in student.uploads if other.path}
        return self._plain.files(upload.place)

    def _key(self, student: Student, upload: Upload, cells: list[NotebookNode]) -> str:
        """A zip counts by its files, since its own bytes change whenever it is packed."""
        ignored = {other.place for other in student.uploads if other.is_opened or other.is_notebook}
        files = {name: path for name, path in self._own_files(student, upload).items() if name not in ignored}
        parts = [self._common, student.key, upload.place.as_posix(), _content(cells), self._fingerprint(files)]
        # In a plain folder, release 0.5.0 ran notebooks among the files of other students, so its results must not match.
        return digest([*parts, "private"] if _is_in_plain_folder(student, upload) else parts)

    def _fingerprint(self, files: Files) -> dict[str, str]:
        def remembered(path: Path) -> str:
            state = path, path.stat().st_size, path.stat().st_mtime_ns
            if state not in self._digests:
                self._digests[state] = file_digest(path)
            return self._digests[state]

        plain = {name: path for name, path in files.items() if not path.is_dir() and name.suffix.lower() != ".ipynb"}
        return {name.as_posix(): remembered(path) for name, path in plain.items()}


def work_digest(cells: list[NotebookNode]) -> str:
    """The same for two notebooks that differ only in their outputs, metadata or empty cells."""
    return digest([[cell.source.strip(), cell.get("attachments")] for cell in cells if cell.source.strip()])


def _content(cells: list[NotebookNode]) -> list[object]:
    return [[cell.cell_type, cell.source, cell.metadata, cell.get("attachments")] for cell in cells]


def _is_in_plain_folder(student: Student, upload: Upload) -> bool:
    return student.owner is None and upload.name == upload.outer


def _as_submitted(cells: list[NotebookNode]) -> MergedSubmission:
    """Without an assignment, only copies of a test can be noticed: they count once."""
    cells = [nbformat.from_dict(cell) for cell in cells]  # a copy
    DeduplicateIds().preprocess(NotebookNode(cells=[cell for cell in cells if grade_id(cell)]), {})
    check_points(cells)
    for cell in filter(is_solution, cells):
        mark_student_lines(cell)
    return MergedSubmission(cells)
