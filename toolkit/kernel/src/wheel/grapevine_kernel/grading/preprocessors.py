"""Steps for nbgrader's pipelines. The grade command uses the same code, so that both give the same points."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any, ClassVar

from nbclient.exceptions import DeadKernelError
from nbformat import NotebookNode
from nbgrader.coursedir import CourseDirectory
from nbgrader.preprocessors import Execute, NbGraderPreprocessor
from nbgrader.utils import determine_grade

from ..ports import reserve_ports
from .marks import compile_errors, no_points, settle_test, take_failed_checks
from .merge import INCOMPLETE, NO_ANSWER, merge
from .notebooks import InputError, grade_id, is_test, new_notebook, read_cells, without_hidden_tests
from .solution import SolutionReport, solution_cells, summarize

Resources = dict[str, Any]

# Charts are lines of text, the kernel reports failed checks, and students cannot replace the classes that tests use.
ENVIRONMENT = {
    "GRAPEVINE_CHARTS": "none",
    "GRAPEVINE_GRADING": "1",
    "GRAPEVINE_RESERVED": "java.lang grapevine grapevine.teaching",
}


def run_solution(assignment: Path, execute: ExecuteSubmission) -> SolutionReport:
    """Grades the teacher's own notebook, in its folder."""
    try:
        notebook = new_notebook(solution_cells(read_cells(assignment)))
        notebook, resources = execute.preprocess(notebook, {"metadata": {"path": str(assignment.parent)}})
    except (InputError, RuntimeError, OSError) as error:  # the submissions may run all the same
        return SolutionReport([], f"the solution in {assignment} could not be run: {error}")
    return summarize(assignment.name, notebook.cells, resources["notes"])


class CheckSolution(NbGraderPreprocessor):
    """Warns if the teacher's solution misses a point. Each notebook is run once, however many students there are."""

    checked: ClassVar[set[Path]] = set()

    def preprocess(self, nb: NotebookNode, resources: Resources) -> tuple[NotebookNode, Resources]:
        source = _course_notebook(self.config, "source_directory", resources)
        if source not in self.checked:
            self.checked.add(source)
            report = run_solution(source, ExecuteSubmission(config=self.config))
            (self.log.warning if report.is_warning else self.log.info)("%s", report.text)
        return nb, resources


def _course_notebook(config: Any, step: str, resources: Resources) -> Path:
    course, names = CourseDirectory(config=config), resources["nbgrader"]
    return Path(course.format_path(getattr(course, step), ".", names["assignment"]), names["notebook"] + ".ipynb")


class MergeSubmission(NbGraderPreprocessor):
    """Merges a submission into the released notebook. nbgrader's OverwriteCells then adds the hidden tests.

    Before the first submission, it checks the teacher's solution.
    """

    def preprocess(self, nb: NotebookNode, resources: Resources) -> tuple[NotebookNode, Resources]:
        CheckSolution(parent=self).preprocess(nb, resources)
        merged = merge(read_cells(_course_notebook(self.config, "release_directory", resources)), nb.cells)
        for note in merged.notes:
            self.log.warning("%s: %s", resources["nbgrader"]["student"], note)
        return new_notebook(merged.cells), resources


class ExecuteSubmission(Execute):
    """Runs a notebook, and changes the outputs of its tests so that nbgrader reads the right points from them.

    What the teacher should know is put into resources["notes"], and into nbgrader's log.
    """

    def create_kernel_manager(self) -> Any:
        manager = super().create_kernel_manager()
        manager.cache_ports = False
        for channel, port in reserve_ports().items():
            setattr(manager, channel, port)
        return manager

    def setup_kernel(self, **options: Any) -> Any:
        return super().setup_kernel(env={**ENVIRONMENT, **os.environ}, **options)

    def preprocess(self, nb: NotebookNode, resources: Any = None, km: Any = None) -> tuple[NotebookNode, Resources]:
        notes = resources["notes"] = []
        self.finished = 0
        try:
            super().preprocess(nb, resources, km)
        except DeadKernelError:
            notes.append(f"the kernel ended in cell {self.finished + 1}")
        notes += compile_errors(nb.cells)
        for index, cell in enumerate(nb.cells):
            failed = take_failed_checks(cell, nb.cells)
            outputs = cell.get("outputs", [])
            if any(output.get("ename") == "CellTimeoutError" for output in outputs):
                notes.append(f"timed out: {grade_id(cell) or f'cell {index + 1}'}")
            if is_test(cell):
                settle_test(cell, failed, finished=index < self.finished)
                if cell.metadata.get(INCOMPLETE) and determine_grade(cell)[0]:
                    notes.append(f"passes although an answer is missing: {grade_id(cell)}")
                if cell.metadata.get(NO_ANSWER):
                    cell.outputs = [no_points("There is no answer to test.")]
        if "nbgrader" in resources:
            for note in notes:
                self.log.warning("%s: %s", resources["nbgrader"]["student"], note)
        return nb, resources

    def preprocess_cell(self, cell: NotebookNode, resources: Any, index: int) -> tuple[NotebookNode, Resources]:
        super().preprocess_cell(cell, resources, index)
        self.finished = index + 1
        return cell, resources


class HideTests(NbGraderPreprocessor):
    """Removes hidden tests, which may hold a solution, and the tracebacks that quote them. What they print stays."""

    def preprocess_cell(self, cell: NotebookNode, resources: Resources, index: int) -> tuple[NotebookNode, Resources]:
        visible = without_hidden_tests(cell) if is_test(cell) else cell.source
        if visible != cell.source:
            cell.source = f"{visible}\n// Hidden tests ran here.".lstrip()
            for output in cell.outputs:
                if output.output_type == "error":
                    output.evalue = output.evalue.partition("\n")[0]
                    output.traceback = [f"{output.ename}: {output.evalue}"]
        return cell, resources
