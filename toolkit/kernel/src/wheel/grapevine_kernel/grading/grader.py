"""Grades a folder of notebooks, without a course folder or a gradebook."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

import nbformat
from nbformat import NotebookNode
from nbgrader.preprocessors import DeduplicateIds, LimitOutput
from nbgrader.utils import determine_grade, is_solution

from .helpers import helper_names
from .merge import NO_ANSWER, MergedSubmission, mark_student_lines, merge
from .notebooks import (
    InputError,
    check_points,
    grade_id,
    is_manual,
    is_test,
    max_points,
    new_notebook,
    read_assignment,
    read_cells,
)
from .preprocessors import ExecuteSubmission, HideTests, run_solution
from .report import Grade, write_csv
from .solution import SolutionReport
from .workspace import LITTER, Files, list_files, overlay, supplementary_files, temporary_workspace


def grade_folder(
    folder: Path,
    assignment: Path | None = None,
    timeout: int = 60,
    progress: Callable[[Grade], None] = lambda _: None,
    on_solution: Callable[[SolutionReport], None] = lambda _: None,
) -> list[Grade]:
    """Runs each notebook in a kernel of its own, and writes it and points.csv into folder/graded.

    The assignment's own solution runs first. If files lie beside it, each notebook runs among copies of these and its
    own; otherwise in its own folder. Without an assignment, the tests are those in the submissions.
    The timeout is in seconds for one cell, 0 for none.
    Raises InputError before anything is written if an argument cannot be used.
    """
    if timeout < 0:
        raise InputError(f"--timeout needs whole seconds, got '{timeout}'")
    cells = read_assignment(assignment) if assignment else []
    paths = _find_submissions(folder, assignment)
    if not paths:
        raise InputError(f"grade needs a folder with notebooks, got '{folder}'")
    (folder / "graded").mkdir(exist_ok=True)
    homes = {home.resolve() for path in paths for home in path.parents if folder in home.parents}
    apart = frozenset({*homes, folder.resolve(), (folder / "graded").resolve()})
    given = supplementary_files(assignment, apart) if assignment else {}
    helpers = helper_names(read_cells(assignment)) if assignment else set()
    missed: list[str] = []
    grades = []
    with temporary_workspace() as workspace:
        if assignment:
            solution = run_solution(assignment, _executor(timeout), workspace, given)
            missed = solution.missed
            on_solution(solution)
        for path in paths:
            name = path.relative_to(folder).as_posix()
            of = _test_points(cells) if cells else None
            try:
                root: AbstractContextManager[Path] = nullcontext(folder)
                if assignment and given:
                    own = _own_files(folder, path, assignment, apart)
                    root = workspace.folder(overlay(own, given, at=Path(name).parent))
                grade = _grade(folder, name, cells, helpers, root, timeout)
            except InputError as error:
                grade = Grade(name, of, notes=[f"unreadable: {error}"])
            except Exception as error:  # one submission must not stop the class; its row and the exit status report it
                grade = Grade(name, of, notes=[f"not graded: {type(error).__name__}: {error}"], failed=True)
            if grade.tests is not None:
                lost = [grade_id(c) for c in cells if is_test(c) and grade.tests[grade_id(c)] < max_points(c)]
                grade.notes += [f"the solution misses points too: {test}" for test in lost if test in missed]
            grades.append(grade)
            progress(grade)
    write_csv(grades, [grade_id(cell) for cell in cells if is_test(cell)], folder / "graded" / "points.csv")
    return grades


def _executor(timeout: int) -> ExecuteSubmission:
    return ExecuteSubmission(timeout=timeout, startup_timeout=120, record_timing=False)


def _find_submissions(folder: Path, assignment: Path | None) -> list[Path]:
    return [
        path
        for path in sorted(folder.rglob("*"))
        if path.suffix.lower() == ".ipynb"
        and not path.is_dir()
        and LITTER.isdisjoint(path.relative_to(folder).parts)
        and folder / "graded" not in path.parents
        and not (assignment and path.exists() and path.samefile(assignment))
    ]


def _own_files(folder: Path, submission: Path, assignment: Path, apart: frozenset[Path]) -> Files:
    """The files in the folder of all submissions, without the folders of other students and the teacher's notebooks."""
    home = submission.parent.resolve()
    others = {other for other in apart if other not in (home, *home.parents) and home not in other.parents}
    others.add((folder / "graded").resolve())
    teacher = assignment.resolve().parent

    def skip(path: Path) -> bool:
        real = path.resolve()
        if path.is_dir():
            return real in others or real.name == ".git" or (real == teacher and real not in apart)
        return real.parent == teacher and ".ipynb" in real.name.lower()

    return list_files(folder, skip)


def _test_points(cells: list[NotebookNode]) -> float:
    return round(sum(max_points(cell) for cell in cells if is_test(cell)), 10)


def _as_submitted(cells: list[NotebookNode]) -> MergedSubmission:
    """Without an assignment, only copies of a test can be noticed: they count once."""
    DeduplicateIds().preprocess(NotebookNode(cells=[cell for cell in cells if grade_id(cell)]), {})
    check_points(cells)
    for cell in filter(is_solution, cells):
        mark_student_lines(cell)
    return MergedSubmission(cells)


def _grade(
    folder: Path,
    name: str,
    assignment: list[NotebookNode],
    helpers: set[str],
    root: AbstractContextManager[Path],
    timeout: int,
) -> Grade:
    """The root stands for the folder while the notebook runs."""
    path, target = folder / name, folder / "graded" / name
    target.unlink(missing_ok=True)  # a copy from an earlier grading must not pass for this one
    submitted = read_cells(path)
    merged = merge(assignment, submitted) if assignment else _as_submitted(submitted)
    with root as place:
        settings = {"metadata": {"path": str((place / name).parent)}, "helpers": helpers}
        notebook, resources = _executor(timeout).preprocess(new_notebook(merged.cells), settings)
    LimitOutput().preprocess(notebook, resources)
    cells = notebook.cells
    grade = Grade(
        name,
        of=_test_points(cells),
        tests={grade_id(cell): float(determine_grade(cell)[0]) for cell in cells if is_test(cell)},
        by_hand=sum((max_points(cell) for cell in cells if is_manual(cell) and not cell.metadata.get(NO_ANSWER)), 0.0),
        notes=merged.notes + resources["notes"],
    )
    HideTests().preprocess(notebook, resources)
    target.parent.mkdir(parents=True, exist_ok=True)
    nbformat.write(notebook, target)
    return grade
