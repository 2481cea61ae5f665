"""Fills in Moodle's grading worksheet and Canvas's gradebook file, as the importers in their source code read them.

A mark is the total, scaled to the platform's points and rounded to two decimals. Moodle takes no mark above its
maximum, so extra credit ends there. Canvas's other assignments and Moodle's comments are left out, so that an upload
cannot bring old ones back. Canvas's export does not say which marks a closed grading period has locked.
"""

import re
from dataclasses import dataclass, field
from decimal import ROUND_HALF_UP, Decimal
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from .layouts import CANVAS, MOODLE
from .notebooks import InputError
from .spreadsheets import escape_formula, number, read_rows

PARTICIPANT = re.compile(r"\s*[^0-9]+([0-9]+)\s*")  # "Participant 101", in any language
CANVAS_COLUMN = re.compile(r"(.*) \([0-9]+\)", re.S)  # an assignment's title and number
CANVAS_PERSON = ("SIS User ID", "SIS Login ID", "Integration ID", "Root Account", "Section")
DRAFT, LATE, LOCKED = "draft", "late", "mark locked"  # notes
DECIMALS = 2  # of the marks that are uploaded, and of Canvas's export


class Participant(NamedTuple):
    """A student in the worksheet."""

    id: str
    name: str  # empty if submissions are anonymous
    row: list[str]
    notes: tuple[str, ...] = ()

    def __str__(self) -> str:
        return f"{self.name} ({self.id})" if self.name else self.row[0]


@dataclass
class Worksheet:
    """A table with a row for each student of the course."""

    platform: str
    header: list[str]
    column: int  # for the mark
    most: str  # the platform's points for the assignment, as it writes them
    width: int  # so many columns are uploaded
    preamble: list[list[str]] = field(default_factory=list)  # the rows that are no student's
    students: dict[str, Participant] = field(default_factory=dict)  # by id

    @property
    def is_english(self) -> bool:
        """Canvas does not translate its titles."""
        return self.platform == CANVAS or (self.header[0], self.header[self.column]) == ("Identifier", "Grade")

    def add_student(self, person: Participant, path: Path) -> None:
        if person.id in self.students:
            raise InputError(f"--worksheet needs one row for each student, but {path} has two with the number {person.id}")
        self.students[person.id] = person

    def has_mark(self, person: Participant) -> bool:
        return bool(person.row[self.column].strip())

    def shows(self, person: Participant, mark: float) -> bool:
        """Whether the row holds what the platform exports for this mark."""
        rounded = Decimal(str(mark)).quantize(Decimal(10) ** -self._decimals, ROUND_HALF_UP)
        return number(person.row[self.column]) == float(rounded)

    @cached_property
    def _decimals(self) -> int:
        """Moodle writes the maximum and all marks with the course's decimals, but a spreadsheet drops their last zeros."""
        cells = [self.most, *(person.row[self.column] for person in self.students.values())]
        longest = max(len(cell.strip().replace(",", ".").partition(".")[2]) for cell in cells)
        return min(longest, DECIMALS) if self.platform == MOODLE else DECIMALS

    def scales(self, of: float) -> bool:
        """Whether the platform has other points for the assignment. Canvas allows it to have none."""
        most = number(self.most)
        return bool(most and of and round(most - of, 9))

    def mark(self, points: float, of: float) -> str:
        """Points on the platform's scale. Moodle ignores a mark above its maximum, so it gets that."""
        most = number(self.most) or 0.0
        scaled = max(0.0, points * most / of if self.scales(of) else points)
        text = f"{min(scaled, most) if self.platform == MOODLE else scaled:.{DECIMALS}f}"
        return text.replace(".", ",") if "," in self.most else text

    def filled(self, marks: dict[str, str]) -> list[list[object]]:
        """Only the students with these ids, since Canvas saves every cell that differs from its own, even an empty one."""
        rows = [(row, row[self.column]) for row in (self.header, *self.preamble)]
        rows += [(person.row, marks[person.id]) for person in self.students.values() if person.id in marks]
        return [[mark if index == self.column else _as_text(row[index]) for index in range(self.width)] for row, mark in rows]


def _as_text(cell: str) -> object:
    """Moodle writes a dash for a date that is missing."""
    return cell if cell == "-" or cell.startswith("'") else escape_formula(cell)


def read_worksheet(path: Path, column: str | None, names: set[str]) -> Worksheet:
    """The names are those of the assignment, by which its column in Canvas is found if none is given."""
    if not path.is_file():
        raise InputError(f"--worksheet needs a CSV file, but there is no '{path}'")
    rows = [row for row in read_rows(path) if any(cell.strip() for cell in row)]
    if rows:
        rows[0] = [name.strip() for name in rows[0]]
    if len(rows) > 1 and (rows[0][:2] == ["Student", "ID"] or rows[0][:3] == ["LastName", "FirstName", "ID"]):
        return _canvas(path, rows, column, names)
    if len(rows) > 1 and len(rows[0]) > 3 and all(PARTICIPANT.fullmatch(row[0]) for row in rows[1:]):
        return _moodle(path, rows, column)
    raise InputError(
        f"--worksheet needs Moodle's grading worksheet, whose rows begin like 'Participant 101', or Canvas's export of the"
        f" gradebook, whose first columns are Student and ID; {path} is neither"
    )


def _moodle(path: Path, rows: list[list[str]], column: str | None) -> Worksheet:
    """Titles are in the teacher's language. The grade stands before the maximum, which is the same number in every row."""
    header, *students = rows

    def precedes_maximum(index: int) -> bool:
        values = {row[index + 1] for row in students}
        marks = [row[index] for row in students if row[index].strip()]
        return len(values) == 1 and bool(number(values.pop())) and None not in map(number, marks)

    if "Scale" in header:
        raise InputError(f"--worksheet needs an assignment that is graded in points, but {path} has a scale")
    found = [index for index in range(1, len(header) - 1) if precedes_maximum(index)]
    index = _choose(path, header, found, column or ("Grade" if "Grade" in header else None), set())
    sheet = Worksheet(MOODLE, header, index, students[0][index + 1], _without_comments(header, students, index))
    has_names = header[1] == "Full name" if header[0] == "Identifier" else index > 2  # anonymous submissions have none
    for row in students:
        name, notes = row[1].strip() if has_names else "", _moodle_notes(dict(zip(header, row, strict=False)))
        sheet.add_student(Participant(PARTICIPANT.sub(r"\1", row[0]), name, row, notes), path)
    return sheet


def _without_comments(header: list[str], students: list[list[str]], grade: int) -> int:
    """The number of columns up to the mark's date, which Moodle needs. It would save the comments after it over newer ones."""
    if "Last modified (grade)" in header[grade:]:
        return header.index("Last modified (grade)", grade) + 1
    dates = [i for i in range(grade + 2, len(header)) if all(re.search(r"\A'?-\Z|\d\d", row[i].strip()) for row in students)]
    return dates[-1] + 1 if dates else len(header)


def _moodle_notes(cells: dict[str, str]) -> tuple[str, ...]:
    """A status is like "Submitted for grading - 3 days late - Graded"."""
    status = [part.strip() for part in cells.get("Status", "").split(" - ")]
    facts = {
        DRAFT: "Draft (not submitted)" in status,
        LATE: any(part.endswith(" late") for part in status),
        LOCKED: cells.get("Grade can be changed", "").strip() == "No",
    }
    return tuple(note for note, holds in facts.items() if holds)


def _canvas(path: Path, rows: list[list[str]], column: str | None, names: set[str]) -> Worksheet:
    """Leaves out the other assignments, so that an upload cannot bring their old marks back."""
    if rows[0][0] == "LastName":
        rows = [["Student", *rows[0][2:]], *([", ".join(filter(None, row[:2])), *row[2:]] for row in rows[1:])]
    header = rows[0]
    index = _choose(path, header, [i for i, name in enumerate(header) if CANVAS_COLUMN.fullmatch(name)], column, names)
    kept = [0, 1, *(i for i, name in enumerate(header) if name in CANVAS_PERSON), index]
    rows = [[row[i] for i in kept] for row in rows]
    possible = next((row[-1] for row in rows if row[0].strip() == "Points Possible"), None)
    if possible is None or (possible.strip() and number(possible) is None):
        raise InputError(f"--worksheet needs the row 'Points Possible' with a number for '{header[index]}', which {path} lacks")
    sheet = Worksheet(CANVAS, rows[0], len(kept) - 1, possible, len(kept))
    for row in rows[1:]:
        if re.fullmatch("[0-9]+", row[1].strip()):
            sheet.add_student(Participant(row[1].strip(), row[0].strip(), row), path)
        elif row[1].strip():
            raise InputError(f"--worksheet needs Canvas's numbers in the column ID, got '{row[1]}'; export {path} again")
        elif any(row) and row[0].strip() in ("", "Points Possible"):  # Canvas would find a student by the name alone
            sheet.preamble.append(row)
    return sheet


def _choose(path: Path, header: list[str], found: list[int], column: str | None, names: set[str]) -> int:
    wanted = {name.strip().casefold() for name in ([column] if column else names)}
    named = [index for index in found if wanted & {header[index].casefold(), CANVAS_COLUMN.sub(r"\1", header[index]).casefold()}]
    chosen = named or ([] if column else found)
    if len(chosen) == 1:
        return chosen[0]
    if not found:
        raise InputError(f"--worksheet needs a column for points, with their maximum, which {path} lacks")
    choices = ", ".join(f"'{header[index]}'" for index in found)
    raise InputError(f"--column needs to say which column of {path} to fill in, one of {choices}" + (f"; got '{column}'" if column else ""))
