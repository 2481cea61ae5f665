"""The files that go back: the marks that are new for Moodle or Canvas, and the feedback for complete marks."""

from collections import defaultdict
from collections.abc import Iterator
from enum import Enum

from .feedback import feedback_zip
from .graded_folder import GradedFolder
from .report import students, with_semicolons
from .roster import Roster
from .spreadsheets import number, to_bytes
from .versions import Row
from .worksheets import DRAFT, LATE, LOCKED, Participant, Worksheet

MARKS, FEEDBACK = "upload/marks.csv", "upload/feedback.zip"
OTHER_LANGUAGE = (
    "the worksheet is not in English, so drafts, late work and locked marks are not recognised, and Moodle skips students who"
    " have a mark or feedback already. Switch Moodle to English for the download and the upload; or take a fresh worksheet, and"
    ' tick the upload form\'s box "Allow updating records that have been modified more recently in Moodle than in the spreadsheet"'
)


class Omission(Enum):
    """Why a row is left out of the marks, as the teacher reads it."""

    UNCHANGED = "the worksheet has their mark already"
    INCOMPLETE = "without a complete mark, so left as they are"
    UNMATCHED = "warning: not in the worksheet"
    LOCKED = "warning: their marks are locked or overridden in Moodle, so they are left out"
    OTHER_MARK = "warning: the worksheet has another mark already, so they are left out until you empty it there"


def write_upload(
    folder: GradedFolder, rows: list[Row], platform: str, sheet: Worksheet | None, roster: Roster, comments: dict[str, dict[str, str]]
) -> list[str]:
    """Returns lines for the teacher. The platform is empty for a plain folder or zip."""
    if sheet:
        lines, complete = _write_marks(folder, rows, sheet, roster)
    else:
        lines = ["--worksheet FILE.csv also fills in the platform's table of marks"] if platform else []
        lines += [f"{folder.path / MARKS} was removed, since it could be out of date"] if (folder.path / MARKS).exists() else []
        complete = [row for row in rows if row.grade.total is not None]
        folder.write(MARKS, None)
    for note, text in (LATE, "late, which costs no points"), (DRAFT, "warning: drafts, graded as if they had been submitted"):
        noted = [row.grade for row in rows if row.student.uploads and note in row.student.notes]
        lines += [f"{text}: {students(noted)}"] if noted else []
    returned = [row for row in complete if row.returned and platform == (row.student.owner.platform if row.student.owner else "")]
    lines += _number_clashes(returned, sheet, roster) if sheet else []
    folder.write(FEEDBACK, feedback_zip(returned, folder.path, comments, sheet) if returned else None)
    what = "upload" if platform else "hand out"
    return [f"feedback for {len(returned)} to {what}: {folder.path / FEEDBACK}", *lines] if returned else lines


def _write_marks(folder: GradedFolder, rows: list[Row], sheet: Worksheet, roster: Roster) -> tuple[list[str], list[Row]]:
    """Returns lines, and the rows whose marks the platform has after the upload."""
    marks: dict[str, str] = {}
    complete: dict[str, Row] = {}
    omitted: dict[Omission, list[str]] = defaultdict(list)
    history = folder.state("uploaded by participant")  # the marks that were written for an upload, the oldest first
    of = max(sum(row.grade.most.values()) for row in rows)
    for row in rows:
        key, total = row.student.key, row.grade.total
        if key not in roster or total is None:
            omitted[Omission.INCOMPLETE if key in roster else Omission.UNMATCHED].append(students([row.grade]))
            continue
        mark = sheet.mark(total, of)
        value = float(mark.replace(",", "."))
        for person in roster[key]:
            written = history.get(person.id, folder.state("uploaded").get(key, []))  # release 0.5.0 kept them by submission
            earlier = history[person.id] = _without_superseded(sheet, person, value, written)
            if why := _omission(sheet, person, value, earlier):
                omitted[why].append(str(person))
            else:
                marks[person.id] = mark
                history[person.id] = [*(known for known in earlier if known != value), value]
            if why in (None, Omission.UNCHANGED):
                complete[key] = row
    folder.write(MARKS, to_bytes(sheet.filled(marks)) if marks else None)
    scale = f", scaled from {of:g} to {number(sheet.most):g} points" if sheet.scales(of) else ""
    lines = [f"marks for {len(marks)} of {len(sheet.students)} to upload{scale}: {folder.path / MARKS}" if marks else "no new marks to upload"]
    lines += [f"{why.value}: {with_semicolons(omitted[why])}" for why in Omission if omitted[why]]
    return [*lines, *_advice(sheet, marks)], list(complete.values())


def _without_superseded(sheet: Worksheet, person: Participant, mark: float, written: list[float]) -> list[float]:
    """Forgets the marks before the one on the platform, and all others if it has the present one. Only a teacher brings them back."""
    shown = [known for known in written if sheet.shows(person, known)]
    if sheet.shows(person, mark):
        return shown
    return written[written.index(shown[0]) :] if shown else written


def _omission(sheet: Worksheet, person: Participant, mark: float, earlier: list[float]) -> Omission | None:
    """A mark on the platform is replaced only if it is one of the earlier ones from here. Rounding may hide that it differs."""
    possible = {known for known in (*earlier, mark) if sheet.shows(person, known)}
    if possible == {mark}:
        return Omission.UNCHANGED
    if LOCKED in person.notes:
        return Omission.LOCKED
    return Omission.OTHER_MARK if sheet.has_mark(person) and not possible else None


def _advice(sheet: Worksheet, marks: dict[str, str]) -> Iterator[str]:
    corrected = [person for person in sheet.students.values() if person.id in marks and sheet.has_mark(person)]
    if corrected:
        changes = "; ".join(f"{person} from {person.row[sheet.column].strip()} to {marks[person.id]}" for person in corrected)
        yield f"the upload replaces marks that equal earlier ones from this command; to keep one, delete its row in the worksheet and grade again: {changes}"
    if any(cell.strip() for person in sheet.students.values() for cell in person.row[sheet.width :]):
        yield "the worksheet's comments are not uploaded, so those in Moodle stay as they are"
    if not sheet.is_english:
        yield f"warning: {OTHER_LANGUAGE}" if corrected else OTHER_LANGUAGE


def _number_clashes(returned: list[Row], sheet: Worksheet, roster: Roster) -> Iterator[str]:
    clashes = [
        f"{students([row.grade])} to {person}"
        for row in returned
        if (person := sheet.students.get(row.grade.id)) and person not in roster[row.student.key]
    ]
    if clashes:
        yield (
            "warning: some versions of Moodle give a group's feedback to the participant with the same number; take these groups"
            f" out of feedback.zip, or check after the upload who got their files: {'; '.join(clashes)}"
        )
