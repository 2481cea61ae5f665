"""The files that go back to Moodle or Canvas. They hold only the students whose marks are complete."""

from __future__ import annotations

from .feedback import feedback_zip
from .graded_folder import GradedFolder
from .layouts import CANVAS, Owner
from .notebooks import InputError
from .report import students
from .spreadsheets import number, to_bytes
from .students import Collection, Student
from .versions import Row
from .worksheets import Worksheet

MARKS, FEEDBACK = "upload/marks.csv", "upload/feedback.zip"


def add_roster(found: Collection, sheet: Worksheet) -> None:
    """Gives a row to those who handed nothing in, and full names to Canvas's students."""
    if found.platform != sheet.platform:
        raise InputError(f"--worksheet got a file of {sheet.platform}, but the submissions do not have {sheet.platform}'s names")
    matched = set()
    for student in found.students:
        if student.owner and sheet.row_of(student.owner):
            matched.add(student.owner.id)
            if sheet.platform == CANVAS:
                student.owner = student.owner._replace(name=sheet.students[student.owner.id][0])
        else:
            student.notes.append("not in the worksheet")
    if not matched:
        raise InputError(
            "--worksheet has none of these students. Is it that of another assignment?"
            " Groups in Moodle and anonymous grading in Canvas cannot be filled in"
        )
    taken = {student.key for student in found.students}
    for identifier, (name, row) in sheet.students.items():
        if identifier not in matched:
            owner = Owner(sheet.platform, identifier, name or row[0])
            found.students.append(Student(f"{owner.key}-{owner.name}" if owner.key in taken else owner.key, owner))


def write_upload(
    folder: GradedFolder, rows: list[Row], sheet: Worksheet | None, comments: dict[str, dict[str, str]]
) -> list[str]:
    """Returns lines for the teacher."""
    if sheet:
        lines, complete = _fill(folder, rows, sheet)
    else:
        lines = ["--worksheet FILE.csv also fills in the platform's table of marks"]
        lines += [f"{folder.path / MARKS} was removed, since it could be out of date"] if (folder.path / MARKS).exists() else []
        complete = [row for row in rows if row.grade.total is not None]
    folder.write(MARKS, to_bytes(sheet.as_text()) if sheet else None)
    returned = [row for row in complete if row.returned and row.student.owner and row.student.owner.platform]
    folder.write(FEEDBACK, feedback_zip(returned, folder.path, comments, sheet) if returned else None)
    return [f"feedback for {len(returned)} to upload: {folder.path / FEEDBACK}", *lines] if returned else lines


def _fill(folder: GradedFolder, rows: list[Row], sheet: Worksheet) -> tuple[list[str], list[Row]]:
    """Returns lines and the rows filled in. A mark that is on the platform already is replaced only if it came from here."""
    filled: list[Row] = []
    kept, missing, waiting = list[Row](), list[Row](), list[Row]()
    of = max(sum(row.grade.most.values()) for row in rows)
    for row in rows:
        cells, total = sheet.row_of(row.student.owner) if row.student.owner else None, row.grade.total
        if cells is None or total is None:
            (missing if cells is None else waiting).append(row)
            continue
        mark, earlier = sheet.mark(total, of), folder.state("uploaded").setdefault(row.student.key, [])
        earlier += [number(mark)] if number(mark) not in earlier else []
        if cells[sheet.column].strip() and number(cells[sheet.column]) not in earlier:
            kept.append(row)
        else:
            cells[sheet.column] = mark
            filled.append(row)
    scale = f", scaled from {of:g} to {number(sheet.most):g} points" if sheet.scales(of) else ""
    lines = [f"marks for {len(filled)} of {len(sheet.students)} to upload{scale}: {folder.path / MARKS}"]
    for why, some in (
        ("without a complete mark, so left as they are", waiting),
        ("warning: not in the worksheet", missing),
        ("warning: the worksheet has another mark already, so they get neither mark nor feedback until you empty it there", kept),
    ):
        lines += [f"{why}: {students([row.grade for row in some])}"] if some else []
    return lines, filled
