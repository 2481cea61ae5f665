"""Grades a class: a platform's download, or a folder of notebooks."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from .feedback import ReturnedNotebooks
from .gradebook import Form, find_form
from .graded_folder import GradedFolder, graded_folder
from .notebooks import InputError, is_released, read_assignment, read_cells
from .points_table import NAME, OUTDATED, PointsTable, has_marks, listed_students
from .ranking import write_ranking
from .report import Grade, listed, students
from .roster import add_roster
from .runs import Request, Result, Runs, new_grade
from .solution import SolutionReport
from .students import Collection, collect
from .upload import write_upload
from .versions import Row, new_row, settle
from .worksheets import read_worksheet
from .workspace import temporary_workspace

ENDING = "-graded"  # of the folder of results beside a zip
MOST_FILES = 20  # that a line names


@dataclass
class Outcome:
    """The grades of a class, and what else the teacher should read."""

    grades: list[Grade]
    lines: list[str] = field(default_factory=list)


# Gets a grade, how many rows are done, how many there are, and how many have still to be run.
Progress = Callable[[Grade, int, int, int], None]


def grade_folder(
    folder: Path,
    assignment: Path | None = None,
    timeout: int = 60,
    progress: Callable[[Grade], None] = lambda _: None,
    on_solution: Callable[[SolutionReport], None] = lambda _: None,
) -> list[Grade]:
    """The grades of grade_class, for a folder or a zip file."""
    return grade_class(Request(folder, assignment, timeout), lambda grade, *_: progress(grade), on_solution).grades


def grade_class(request: Request, progress: Progress, on_solution: Callable[[SolutionReport], None]) -> Outcome:
    """Runs each notebook in a kernel of its own, and writes the results into FOLDER/graded, or DOWNLOAD-graded for a zip.

    The assignment's own solution runs first. The table is written after each student.
    Raises InputError before anything is written if an argument cannot be used.
    """
    source, assignment = request.source, request.assignment
    if request.timeout < 0:
        raise InputError(f"--timeout needs whole seconds, got '{request.timeout}'")
    if request.worksheet and not assignment:
        raise InputError("--worksheet needs your ASSIGNMENT.ipynb too")
    if request.column and not request.worksheet:
        raise InputError("--column needs --worksheet too")
    names = {assignment.stem, assignment.absolute().parent.name} if assignment and read_assignment(assignment) else set()
    sheet = read_worksheet(request.worksheet, request.column, names) if request.worksheet else None
    with temporary_workspace() as workspace:
        found = collect(source, [path for path in (assignment, request.worksheet) if path], workspace.scratch())
        if not found.students:
            raise InputError(f"grade needs a {'folder' if source.is_dir() else 'zip file'} with notebooks, got '{source}'")
        if assignment and any(student.owner for student in found.students) and is_released(read_cells(assignment)):
            raise InputError(f"grade needs the assignment with your solution, but {assignment} is the students' version")
        roster = add_roster(found, sheet) if sheet else {}
        target = source / "graded" if source.is_dir() else source.with_name(source.stem + ENDING)
        if not target.exists() and not source.is_dir():
            _check_earlier_downloads(target, assignment, found)
        with graded_folder(target) as folder:
            _check_assignment(folder, assignment)
            grader = _Grader(request, found, folder, Runs(request, found.students, folder, workspace))
            grader.grade(progress, on_solution)
            lines = grader.summary() + write_upload(folder, grader.rows, found.platform, sheet, roster, grader.table.comments)
            if folder.kept:
                copies = listed([str(path) for path in folder.kept])
                lines.append(f"warning: files that may hold changes of yours were replaced, and kept as {copies}")
            return Outcome([row.grade for row in grader.rows], lines)


def _name(assignment: Path | None) -> str:
    return "/".join(assignment.resolve().parts[-2:]) if assignment else ""


def _check_assignment(folder: GradedFolder, assignment: Path | None) -> None:
    """Canvas gives every download the same name, and the marks of one assignment must not pass for those of the next."""
    before = folder.state("assignment").get("name", _name(assignment))
    if before != _name(assignment) and has_marks(folder):
        raise InputError(
            f"{folder.path} holds your marks for {before or 'another assignment'};"
            " to grade another one, rename that folder or the download"
        )
    folder.state("assignment")["name"] = _name(assignment)


def _check_earlier_downloads(target: Path, assignment: Path | None, found: Collection) -> None:
    """A browser gives a second download another name, and its results would start without the teacher's marks."""
    for other in map(GradedFolder, sorted(target.parent.glob(f"*{ENDING}"))):
        is_same = other.state("assignment").get("name") == _name(assignment)
        if is_same and has_marks(other) and listed_students(other) & {student.key for student in found.students}:
            raise InputError(
                f"{other.path} holds your marks for these students; to go on with them, name the download"
                f" '{other.path.name[: -len(ENDING)]}.zip', or move that folder away"
            )


class _Grader:
    def __init__(self, request: Request, found: Collection, folder: GradedFolder, runs: Runs) -> None:
        self._request, self._found, self._folder, self._runs = request, found, folder, runs
        self.rows = [new_row(student, runs.cells) for student in found.students]
        self._blank = new_grade("", runs.cells)
        has_students = any(student.owner for student in found.students)
        self._form: Form | None = find_form(request.assignment) if request.assignment and has_students else None
        self.table = PointsTable(folder, self._form, self._blank.test_names)
        self._returned = ReturnedNotebooks(folder, self.rows)
        self._missed: list[str] = []
        self._ranking: list[str] = []  # what to say about it
        self._reused = 0

    def grade(self, progress: Progress, on_solution: Callable[[SolutionReport], None]) -> None:
        if self._request.force:
            self._folder.forget_results()
        saved = [self._saved_results(row) for row in self.rows]
        waiting = [len(results) < len(row.versions) for row, results in zip(self.rows, saved, strict=True)]
        for row, results, waits in zip(self.rows, saved, waiting, strict=True):
            if results and not waits:
                settle(row, results)
                self._reused += 1
        self.table.update(self.rows)  # a wrong mark is reported before anything runs
        if self._request.assignment:
            solution = self._runs.solution(self._request.assignment)
            self._missed = solution.missed
            on_solution(solution)
        for index, (row, results) in enumerate(zip(self.rows, saved, strict=True)):
            if waiting[index]:
                self._run(row, results)
            self._publish(row)
            if waiting[index]:
                with suppress(InputError):  # the table may be open in Excel; the last update reports what is still wrong
                    self.table.update(self.rows, with_form=False)
            progress(row.grade, index + 1, len(self.rows), sum(waiting[index + 1 :]))
        self.table.update(self.rows)
        self._ranking = write_ranking(self._folder, self.rows, self._runs.cells)

    def _saved_results(self, row: Row) -> list[Result]:
        return [result for version in row.versions if (result := self._runs.saved(row.student, *version))]

    def _run(self, row: Row, saved: list[Result]) -> None:
        known = {result.upload.name: result for result in saved}
        try:
            settle(row, [known.get(upload.name) or self._runs.run(row.student, upload, cells) for upload, cells in row.versions])
        except InputError as error:
            row.set_grade(row.grade, [f"unreadable: {error}"])
        except Exception as error:  # one submission must not stop the class; its row and the exit status report it
            row.set_grade(row.grade, [f"not graded: {type(error).__name__}: {error}"])
            row.grade.failed = True

    def _publish(self, row: Row) -> None:
        grade = row.grade
        lost = [test for test, points in (grade.tests or {}).items() if points < grade.most[test] and test in self._missed]
        grade.notes += [f"the solution misses points too: {test}" for test in lost]
        try:
            self._returned.write(row)
            if self._form and row.results:
                self._form.add(row)
        except (InputError, OSError) as error:  # as for a run, the row and the exit status report it
            grade.notes.append(f"not written: {error}")
            grade.failed = True

    def summary(self) -> list[str]:
        grades = [row.grade for row in self.rows]
        what = "students" if any(row.student.owner for row in self.rows) else "notebooks"
        lines = [f"{sum(grade.tests is not None for grade in grades)} of {len(grades)} {what} graded: {self._folder.path / NAME}"]
        lines += self._ranking
        if self._reused:
            lines.append(f"results reused: {self._reused}, since nothing has changed; --force runs them again")
        lines += self._file_lines()
        if waiting := sum(bool(grade.by_hand) for grade in grades):
            where = f"nbgrader's form or {NAME}" if self._form else NAME
            lines.append(f"left to mark by hand: {waiting}; enter the marks in {where}, and run this command again")
        return lines + [f"warning: {text}" for text in self._warnings(grades)]

    def _file_lines(self) -> Iterator[str]:
        """What became of the files that belong to no submission."""
        runs, given = self._runs, self._runs.given
        remedy = "put a student's file into a folder with that student's notebook"
        if others := runs.without_teachers(self._found.other_files):
            yield f"files that are no notebooks: {listed(others, MOST_FILES)}"
        withheld = given.doubtful if runs.withholds_doubtful else []
        if shared := [name for name in given.loose if name not in withheld]:
            line = f"every notebook gets these files as yours; {remedy}, or move it away: {listed(shared, MOST_FILES)}"
            yield f"warning: {line}" if given.doubtful and not withheld else line
        if withheld:
            yield (
                "warning: these files could be anybody's, so a notebook gets them only if it does worse without them;"
                f" {remedy}, and mention your own in the assignment: {listed(withheld, MOST_FILES)}"
            )
        unowned = runs.unowned(others)
        if damaged := [name for name in unowned if ".ipynb" in Path(name).name.lower()]:
            yield f"warning: named like notebooks, but unreadable, so not graded: {listed(damaged, MOST_FILES)}"
        if rest := [name for name in unowned if name not in damaged and not any(up.name.startswith(".") for up in Path(name).parents)]:
            yield (
                f"warning: no notebook gets these files, since they could be anybody's; {remedy},"
                f" and only data for the whole class beside the assignment: {listed(rest, MOST_FILES)}"
            )

    def _warnings(self, grades: list[Grade]) -> Iterator[str]:
        if self._missed:
            yield f"your own solution misses points, so right answers may lose them too: {listed(self._missed)}"
        if outdated := [grade for grade in grades if grade.outdated]:
            yield f"{OUTDATED}, so without a total until you change these marks, resolve them in the form or delete that note in {NAME}: {students(outdated)}"
        if gone := sorted(set(self.table.marked_students()) - {row.student.key for row in self.rows}):
            yield f"no longer among the submissions, but your marks for them are kept: {listed(gone)}"
        if cells := sorted(self.table.marked_cells() - {cell for grade in grades for cell in grade.most}):
            yield f"your marks for these cells are kept, but the assignment no longer has them: {listed(cells)}"
        if self._form and (most := self._form.most()) != self._blank.most:
            if most.keys() == self._blank.most.keys():
                yield f"nbgrader's form has the old points; run 'nbgrader generate_assignment {self._form.assignment} --force'"
            else:
                yield f"nbgrader's form cannot follow if cells are added, removed or renamed; mark new ones in {NAME}"
