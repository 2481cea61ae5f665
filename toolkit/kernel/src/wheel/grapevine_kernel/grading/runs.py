"""Runs notebooks with the assignment's tests. Each result is saved at once, and reused while nothing has changed."""

from dataclasses import asdict
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

import nbformat
from nbformat import NotebookNode
from nbgrader.preprocessors import DeduplicateIds, LimitOutput
from nbgrader.utils import determine_grade, is_solution

from .given_files import GivenFiles
from .graded_folder import GradedFolder, digest, file_digest
from .helpers import helper_names
from .marks import stopped_cells
from .merge import NO_ANSWER, MergedSubmission, mark_student_lines, merge
from .notebooks import check_points, grade_id, is_manual, is_test, max_points, new_notebook, read_assignment, read_cells
from .plain_folder import PlainFolder
from .preprocessors import ExecuteSubmission, run_solution
from .report import Grade, listed
from .solution import SolutionReport
from .students import Student, Upload
from .workspace import Files, Workspace, overlay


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
        self.given = GivenFiles(assignment, source, students, [saved.path, request.worksheet or source])
        self._plain = PlainFolder(source, [student.key for student in students if student.owner is None], assignment, self.cells)
        self._helpers = helper_names(read_cells(assignment)) if assignment else set()
        self._common = digest([_content(read_cells(assignment)) if assignment else [], self._fingerprint(self.given.all)])

    def solution(self, assignment: Path) -> SolutionReport:
        """Only a flawless report is reused, since the reason for a flaw may lie outside the notebook."""
        saved = self._saved.result(self._common)
        if saved:
            return SolutionReport(**saved)
        report = run_solution(assignment, self._executor(), self._workspace, self.given.all)
        if not report.is_warning:
            self._saved.store(self._common, asdict(report))
        return report

    @cached_property
    def withholds_doubtful(self) -> bool:
        """Whether there are doubtful files, and the solution earns all points without reading them."""
        if not (self._assignment and self.given.doubtful):
            return False
        key = digest([self._common, self.given.doubtful])
        found = self._saved.result(key)
        if found is None:
            files = self.given.with_doubtful_corrupted(self._workspace.scratch())
            found = asdict(run_solution(self._assignment, self._executor(), self._workspace, files))
            self._saved.store(key, found)
        return not found["is_warning"]

    def saved(self, student: Student, upload: Upload, cells: list[NotebookNode]) -> Result | None:
        """The earlier result, unless a cell ran out of time and would now get more."""
        found = self._saved.result(self._key(student, upload, cells))
        if found is None:
            return None
        has_more_time = found["timeout"] > 0 and not 0 < self._timeout <= found["timeout"]
        if has_more_time and any(note.startswith("timed out") for note in found["notes"]):
            return None
        notes = self._file_notes(student, upload, found.get("withheld", False), found.get("own_first", False)) + found["notes"]
        return Result(upload, nbformat.from_dict(found["notebook"]), notes, work_digest(cells))

    def run(self, student: Student, upload: Upload, cells: list[NotebookNode]) -> Result:
        """Loose files must cost no points. So a notebook with a fault is tried with the withheld ones, and with its own versions."""
        key, withheld = self._key(student, upload, cells), self.withholds_doubtful
        result = self._execute(student, upload, cells, withheld)
        if withheld and any(_faults(result)):
            second = self._execute(student, upload, cells, withheld=False)
            if _faults(second) < _faults(result):
                note = f"ran with files that could be anybody's: {listed(self.given.doubtful)}"
                result, withheld = second._replace(notes=[note, *second.notes]), False
        own_first = False
        if self.given.loose and any(_faults(result)) and self._file_notes(student, upload, withheld):
            with_own = self._execute(student, upload, cells, withheld, own_first=True)
            if _faults(with_own) < _faults(result):
                result, own_first = with_own, True
        files = {"withheld": withheld, "own_first": own_first}
        self._saved.store(key, {"notebook": result.notebook, "notes": result.notes, "timeout": self._timeout, **files})
        return result._replace(notes=self._file_notes(student, upload, withheld, own_first) + result.notes)

    def without_teachers(self, names: list[str]) -> list[str]:
        """Those files of a plain folder that are not known to be the teacher's."""
        given = {path.resolve() for path in self.given.without_doubtful().values()}
        return [name for name in names if (self._source / name).resolve() not in given]

    def unowned(self, names: list[str]) -> list[str]:
        """Those files of a plain folder that are neither a student's nor given with the assignment."""
        given = {path.resolve() for path in self.given.all.values()}
        return [name for name in names if self._plain.is_unowned(name) and (self._source / name).resolve() not in given]

    def _execute(self, student: Student, upload: Upload, cells: list[NotebookNode], withheld: bool, own_first: bool = False) -> Result:
        merged = merge(self.cells, cells) if self._assignment else _as_submitted(cells)
        own = self._own_files(student, upload)
        files = self._with_given(own, upload, withheld)
        if own_first:
            folders = {folder for name in own for folder in name.parents}
            files = overlay({name: path for name, path in files.items() if name not in folders}, own, at=Path())
        with self._workspace.folder(files) as root:
            settings = {"metadata": {"path": str((root / upload.place).parent)}, "helpers": self._helpers}
            notebook, resources = self._executor().preprocess(new_notebook(merged.cells), settings)
            LimitOutput().preprocess(notebook, resources)
        return Result(upload, notebook, merged.notes + resources["notes"], work_digest(cells))

    def _with_given(self, own: Files, upload: Upload, withheld: bool) -> Files:
        return overlay(own, self.given.without_doubtful() if withheld else self.given.all, at=upload.place.parent)

    def _file_notes(self, student: Student, upload: Upload, withheld: bool, own_first: bool = False) -> list[str]:
        own = self._own_files(student, upload)
        used = self._fingerprint(self._with_given(own, upload, withheld))
        labels = {other.place.as_posix(): other.label for other in student.uploads}
        replaced = [labels.get(name, name) for name, content in self._fingerprint(own).items() if used.get(name) != content]
        what = "did better with its own file than with the one" if own_first else "replaced by a different file"
        return [f"{what} beside the assignment: {listed(replaced)}"] if replaced else []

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
        parts = [self._common, student.key, upload.place.as_posix(), _content(cells), self._fingerprint(files), *self.given.doubtful]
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


def _faults(result: Result) -> tuple[float, int]:
    """The points lost, and the number of errors, which also shows in answers that are marked by hand."""
    cells = result.notebook.cells
    return round(sum(max_points(cell) - determine_grade(cell)[0] for cell in cells if is_test(cell)), 10), stopped_cells(cells)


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
