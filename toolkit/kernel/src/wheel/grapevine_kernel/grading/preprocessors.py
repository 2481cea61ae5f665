"""Steps for nbgrader's pipelines. The grade command uses the same code, so that both give the same points."""

import os
from pathlib import Path
from typing import Any, ClassVar

import nbformat
from nbclient.exceptions import DeadKernelError
from nbclient.util import run_sync
from nbformat import NotebookNode
from nbgrader.api import Gradebook
from nbgrader.coursedir import CourseDirectory
from nbgrader.preprocessors import Execute, IncludeHeaderFooter, NbGraderPreprocessor
from nbgrader.utils import compute_checksum, determine_grade, is_locked

from ..ports import reserve_ports
from .helpers import PUBLIC_TEXT, helper_names, restore_helpers
from .marks import error_notes, no_points, settle_test, student_lines, take_failed_checks
from .merge import INCOMPLETE, NO_ANSWER, merge
from .notebooks import InputError, grade_id, is_test, new_notebook, read_cells, without_hidden_tests
from .outputs import hide_output, remember_failures, shorten_output
from .pictures import attach_pictures, limit_pictures
from .solution import SolutionReport, solution_cells, summarize
from .workspace import Files, Workspace, supplementary_files, temporary_workspace

Resources = dict[str, Any]

# Charts are still pictures, the kernel reports failed checks, and students cannot replace the classes that tests use.
ENVIRONMENT = {
    "GRAPEVINE_CHARTS": "static",
    "GRAPEVINE_GRADING": "1",
    "GRAPEVINE_RESERVED": "java.lang grapevine grapevine.teaching",
}


def run_solution(assignment: Path, execute: ExecuteSubmission, workspace: Workspace, files: Files) -> SolutionReport:
    """Grades the teacher's own notebook, among the files that submissions get."""
    try:
        notebook = new_notebook(solution_cells(read_cells(assignment)))
        with workspace.folder(files) as folder:
            notebook, resources = execute.preprocess(notebook, {"metadata": {"path": str(folder)}})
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
            with temporary_workspace() as workspace:
                files = supplementary_files(source) if source.exists() else {}
                report = run_solution(source, ExecuteSubmission(config=self.config), workspace, files)
            (self.log.warning if report.is_warning else self.log.info)("%s", report.text)
        return nb, resources


def _course_notebook(config: Any, step: str, resources: Resources) -> Path:
    course, names = CourseDirectory(config=config), resources["nbgrader"]
    return Path(course.format_path(getattr(course, step), ".", names["assignment"]), names["notebook"] + ".ipynb")


class MergeSubmission(NbGraderPreprocessor):
    """Merges a submission into the released notebook, and adds the hidden tests from the gradebook.

    Before the first submission, it checks the teacher's solution. If the source's tests are not the ones that nbgrader
    grades with, it warns instead, for each submission.
    """

    def preprocess(self, nb: NotebookNode, resources: Resources) -> tuple[NotebookNode, Resources]:
        names = resources["nbgrader"]
        with Gradebook(names["db_url"]) as gradebook:
            stored = gradebook.find_notebook(names["notebook"], names["assignment"]).source_cells
            texts = {cell.name: cell.source for cell in stored if cell.locked}
            checksums = {cell.name: cell.checksum for cell in stored if cell.locked}
        changed = self._changed_in_source(checksums, resources)
        if changed:
            self.log.warning(
                "%s is graded with OLD tests: the source of %s.ipynb has changed since it was generated: %s. "
                "Run 'nbgrader generate_assignment %s --force', then 'nbgrader autograde %s --force'.",
                *(names["student"], names["notebook"], ", ".join(changed), names["assignment"], names["assignment"]),
            )
        else:
            CheckSolution(parent=self).preprocess(nb, resources)
        merged = merge(read_cells(_course_notebook(self.config, "release_directory", resources)), nb.cells)
        for note in merged.notes:
            self.log.warning("%s: %s", names["student"], note)
        for cell in merged.cells:  # OverwriteCells would do this too, but warn that the student changed the cell
            cell.source = texts.get(grade_id(cell), cell.source)
        return new_notebook(merged.cells), resources

    def _changed_in_source(self, generated: dict[str, str], resources: Resources) -> list[str]:
        """The tests and locked cells that were added or removed, or whose text or points differ."""
        path = _course_notebook(self.config, "source_directory", resources)
        if not path.exists():  # CheckSolution reports it
            return []
        source, _ = IncludeHeaderFooter(config=self.config).preprocess(nbformat.read(path, 4), resources)
        now = {grade_id(cell): compute_checksum(cell) for cell in source.cells if grade_id(cell) and is_locked(cell)}
        return [name for name in {**now, **generated} if now.get(name) != generated.get(name)]


class ExecuteSubmission(Execute):
    """Runs a notebook, and changes the outputs of its tests so that nbgrader reads the right points from them.

    What the teacher should know is put into resources["notes"], and into nbgrader's log.
    resources["helpers"] names the methods and types that students cannot replace; in a course, the source does.
    """

    def create_kernel_manager(self) -> Any:
        manager = super().create_kernel_manager()
        manager.cache_ports = False
        for channel, port in reserve_ports().items():
            setattr(manager, channel, port)
        return manager

    def setup_kernel(self, **options: Any) -> Any:
        options["env"] = {**options.get("env", os.environ), **ENVIRONMENT}  # nbconvert passes its own from 7.18 on
        return super().setup_kernel(**options)

    def preprocess(self, nb: NotebookNode, resources: Any = None, km: Any = None) -> tuple[NotebookNode, Resources]:
        notes = resources["notes"] = restore_helpers(nb.cells, self._helpers(resources))
        self.finished, self._draws_runs = 0, True
        later: list[str] = []  # notes that follow those on errors
        try:
            super().preprocess(nb, resources, km)
        except DeadKernelError:
            later.append(f"the kernel ended in cell {self.finished + 1}")
        except (KeyboardInterrupt, SystemExit):
            if self.km is not None and self.km.has_kernel:  # nbclient leaves a kernel that is still starting
                run_sync(self.km.shutdown_kernel)(now=True)
            raise
        except (OSError, RuntimeError) as error:
            if not 0 < self.finished == len(nb.cells):
                raise
            self.log.warning("A kernel could not be closed after its last cell, which changes no mark: %s", error)
        for index, cell in enumerate(nb.cells):
            failed = take_failed_checks(cell, nb.cells)
            if is_test(cell):
                if without_hidden_tests(cell) != cell.source and not cell.metadata.get(NO_ANSWER):
                    remember_failures(cell, failed)
                settle_test(cell, failed, finished=index < self.finished)
                if cell.metadata.get(INCOMPLETE) and determine_grade(cell)[0]:
                    later.append(f"passes although an answer is missing: {grade_id(cell)}")
        notes += error_notes(nb.cells) + later
        for cell in nb.cells:
            if is_test(cell) and cell.metadata.get(NO_ANSWER):
                cell.outputs = [no_points("There is no answer to test.")]
            if PUBLIC_TEXT in cell.metadata:
                cell.update(source=cell.metadata.pop(PUBLIC_TEXT), outputs=[])
            if cell.cell_type == "code":
                shorten_output(cell)
                limit_pictures(cell)
            elif not is_locked(cell):
                attach_pictures(cell, Path(resources.get("metadata", {}).get("path") or "."))
        if "nbgrader" in resources:
            for note in notes:
                self.log.warning("%s: %s", resources["nbgrader"]["student"], note)
        return nb, resources

    def _helpers(self, resources: Resources) -> set[str]:
        if "nbgrader" not in resources:
            return set(resources.get("helpers", ()))
        source = _course_notebook(self.config, "source_directory", resources)
        return helper_names(read_cells(source)) if source.exists() else set()

    def preprocess_cell(self, cell: NotebookNode, resources: Any, index: int) -> tuple[NotebookNode, Resources]:
        if cell.cell_type == "code":
            self._draw_runs(not is_locked(cell))
        super().preprocess_cell(cell, resources, index)
        self.finished = index + 1
        return cell, resources

    def _draw_runs(self, wanted: bool) -> None:
        """Runs in the teacher's cells draw nothing: that would cost a test its time, and show what a hidden one does."""
        if wanted != self._draws_runs and self.kc is not None:
            mode = "static" if wanted else "none"
            self.kc.execute(f'System.setProperty("grapevine.charts", "{mode}");', silent=True, stop_on_error=False)
            self._draws_runs = wanted


class HideTests(NbGraderPreprocessor):
    """Removes hidden tests, which may hold a solution, and the output that could give them away."""

    def preprocess(self, nb: NotebookNode, resources: Resources) -> tuple[NotebookNode, Resources]:
        self._own, self._cells = student_lines(nb.cells), nb.cells
        super().preprocess(nb, resources)
        return nb, resources

    def preprocess_cell(self, cell: NotebookNode, resources: Resources, index: int) -> tuple[NotebookNode, Resources]:
        visible = without_hidden_tests(cell) if is_test(cell) else cell.source
        if visible != cell.source:
            cell.source = f"{visible}\n// Hidden tests ran here.".lstrip()
            hide_output(cell, self._own, self._cells[:index])
        return cell, resources
