"""Puts graded notebooks into a course folder, where nbgrader's form shows them, and exchanges marks with that form.

The form gets the students of a zip if the assignment lies in a course folder and has been generated. Their ids there
are like moodle-101. Extra credit from the form is part of the total.
"""

import re
import shutil
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import nbformat
from nbformat import NotebookNode
from nbgrader import api
from nbgrader.coursedir import CourseDirectory
from sqlalchemy.exc import OperationalError
from traitlets.config import Config, PyFileConfigLoader

from .archives import safe_name
from .graded_folder import digest, write_whole
from .notebooks import InputError, grade_id, is_manual, notebook_bytes, read_cells
from .runs import work_digest
from .versions import Row


@dataclass
class FormEntry:
    """What the teacher has entered for one student."""

    id: str = ""  # another one if the submission, or the whole gradebook, was made anew
    most: dict[str, float] = field(default_factory=dict)  # the points of each cell that the form can mark
    marks: dict[str, float] = field(default_factory=dict)
    unresolved: list[str] = field(default_factory=list)  # the marks at which the form asks for a second look
    comments: dict[str, str] = field(default_factory=dict)
    extra: float = 0.0  # extra credit, less a penalty for being late


def find_form(assignment: Path) -> Form | None:
    """The form of an assignment that lies in the source folder of a course and has been generated; otherwise None."""
    assignment = assignment.absolute()
    root = next((folder for folder in list(assignment.parents)[1:4] if (folder / "nbgrader_config.py").is_file()), None)
    if root is None:
        return None
    config = Config({"CourseDirectory": {"root": str(root)}})
    config.merge(PyFileConfigLoader("nbgrader_config.py", str(root)).load_config())
    course = CourseDirectory(config=config)
    source = Path(course.format_path(course.source_directory, ".", assignment.parent.name))
    is_file = course.db_url.startswith("sqlite:///")
    if source.resolve() != assignment.parent.resolve() or (is_file and not Path(course.db_url[len("sqlite:///") :]).exists()):
        return None
    form = Form(course, assignment)
    return form if form.most() else None


class Form:
    """One notebook of one assignment in nbgrader's gradebook."""

    def __init__(self, course: CourseDirectory, assignment: Path) -> None:
        self._course, self._path = course, assignment
        self.assignment, self._notebook = assignment.parent.name, assignment.stem
        self._gradebook: api.Gradebook | None = None

    @contextmanager
    def _book(self) -> Iterator[api.Gradebook]:
        """Each use sees what the form has saved meanwhile. The Gradebook stays, since it keeps its compiled queries."""
        try:
            self._gradebook = self._gradebook or api.Gradebook(self._course.db_url, self._course.course_id or "default_course")
            with self._gradebook as book:
                yield book
        except OperationalError as error:
            raise InputError(f"nbgrader's gradebook cannot be used: {error.orig}") from error

    def most(self) -> dict[str, float]:
        """The points of the cells when the assignment was last generated; empty if it never was."""
        with self._book() as book:
            try:
                notebook = book.find_notebook(self._notebook, self.assignment)
            except api.MissingEntry:
                return {}
            return {cell.name: cell.max_score for cell in (*notebook.grade_cells, *notebook.task_cells)}

    def add(self, row: Row) -> None:
        """Does what `nbgrader autograde` does after it has run a notebook. Marks and comments by hand stay."""
        student, counted = student_id(row.student.key), row.results[0]
        self._write_files(row, student)
        with self._book() as book:
            person = book.update_or_create_student(student)
            if person.last_name is None:
                person.first_name, person.last_name = _split_name(row.grade.student)
            book.db.commit()
            with book.db.no_autoflush:  # or SQLAlchemy warns about the order in which nbgrader makes its objects
                book.update_or_create_submission(self.assignment, student)
            scores = {**row.grade.answers, **(row.grade.tests or {})}
            for grade in book.find_submission_notebook(self._notebook, self.assignment, student).grades:
                grade.auto_score = scores.get(grade.name)
                if grade.manual_score is None:
                    grade.needs_manual_grade = grade.auto_score is None
            book.db.commit()
        notebook = nbformat.from_dict(counted.notebook)
        schemes = {grade_id(cell): cell.source for cell in read_cells(self._path) if is_manual(cell) and _is_task(cell)}
        for cell in notebook.cells:
            cell.source = schemes.get(grade_id(cell), cell.source)
        _replace(self._folder(self._course.autograded_directory, student) / self._path.name, notebook_bytes(notebook))

    def _write_files(self, row: Row, student: str) -> None:
        """The notebook that counts, under the name that nbgrader needs, and the files beside it."""
        counted, folder = row.results[0].upload, self._folder(self._course.submitted_directory, student)
        cells = next(cells for upload, cells in row.versions if upload is counted)
        handed_in = nbformat.v4.new_notebook(metadata=row.results[0].notebook.metadata)
        handed_in.cells = [NotebookNode({**cell, "id": name}) for cell, name in zip(cells, _cell_ids(cells), strict=True)]
        _replace(folder / self._path.name, notebook_bytes(handed_in))
        for upload in row.student.uploads:
            is_data = not (upload.is_notebook or upload.is_opened) and upload.place.name != "timestamp.txt"
            if upload.path and is_data and counted.place.parent in upload.place.parents:
                target = folder / upload.place.relative_to(counted.place.parent)
                target.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(upload.path, target)

    def _folder(self, step: str, student: str) -> Path:
        return Path(self._course.format_path(step, student, self.assignment))

    def entries(self) -> dict[str, FormEntry]:
        """By the student's id in the gradebook."""
        entries: dict[str, FormEntry] = defaultdict(FormEntry)
        with self._book() as book:
            for submission in book.notebook_submissions(self._notebook, self.assignment):
                entry = entries[submission.assignment.student_id]
                entry.id, entry.most = submission.id, {grade.name: grade.max_score for grade in submission.grades}
                entry.marks = {grade.name: grade.manual_score for grade in submission.grades if grade.manual_score is not None}
                entry.unresolved = [grade.name for grade in submission.grades if grade.name in entry.marks and grade.needs_manual_grade]
                entry.comments = {note.name: note.manual_comment for note in submission.comments if note.manual_comment}
                entry.extra = sum(grade.extra_credit or 0 for grade in submission.grades) - (submission.late_submission_penalty or 0)
        return dict(entries)

    def work(self, student: str) -> str | None:
        """A digest of the notebook that the form's marks are for."""
        path = self._folder(self._course.submitted_directory, student) / self._path.name
        return work_digest(read_cells(path)) if path.exists() else None

    def set_marks(self, student: str, marks: dict[str, float | None], unresolved: list[str]) -> None:
        with self._book() as book:
            for cell, points in marks.items():
                grade = book.find_grade(cell, self._notebook, self.assignment, student)
                grade.manual_score = points
                grade.needs_manual_grade = cell in unresolved or (grade.auto_score is None and points is None)
            book.db.commit()


def student_id(key: str) -> str:
    """nbgrader uses an id in patterns for file names, and in addresses."""
    plain = re.sub(r"[^a-z0-9-]", "_", safe_name(key))
    return key if plain == key else f"{re.sub(r'[^A-Za-z0-9-]', '_', safe_name(key))}-{digest(key)[:6]}"


def _split_name(name: str) -> tuple[str, str]:
    """The form lists a student as "last, first", and only if it has both."""
    name = name.replace("<", "").replace(">", "")
    last, comma, first = name.partition(", ")
    if not comma:
        first, _, last = name.rpartition(" ")
    return first, last


def _is_task(cell: NotebookNode) -> bool:
    return bool(cell.metadata.nbgrader.get("task"))


def _cell_ids(cells: list[NotebookNode]) -> list[str]:
    """The cells' own ids, by which they are recognised without their metadata, if these are valid and differ."""
    ids: dict[str, None] = {}
    for index, cell in enumerate(cells):
        own = cell.get("id")
        is_valid = isinstance(own, str) and re.fullmatch(r"[\w-]{1,64}", own, re.ASCII) and own not in ids
        ids[str(own) if is_valid else f"cell-{digest(index)[:16]}"] = None
    return list(ids)


def _replace(path: Path, content: bytes) -> None:
    if path.exists():
        if path.read_bytes() == content:
            return
        path.chmod(0o644)  # nbgrader makes its notebooks read-only, which Windows takes seriously
    write_whole(path, content)
