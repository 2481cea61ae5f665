"""Fills in Moodle's grading worksheet and Canvas's gradebook file, as the importers in their source code read them."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass, field
from pathlib import Path

from .layouts import CANVAS, MOODLE, Owner
from .notebooks import InputError
from .spreadsheets import escape_formula, number, read_rows

PARTICIPANT = re.compile(r"\s*[^0-9]+([0-9]+)\s*")  # "Participant 101", in any language
CANVAS_COLUMN = re.compile(r"(.*) \([0-9]+\)", re.S)  # an assignment's title and number
CANVAS_PERSON = ("SIS User ID", "SIS Login ID", "Integration ID", "Root Account", "Section")


@dataclass
class Worksheet:
    """A table with a row for each student of the course. Its rows may begin with some that are no student's."""

    platform: str
    rows: list[list[str]]  # with the header
    column: int  # for the mark
    most: str  # the platform's points for the assignment, as it writes them
    students: dict[str, tuple[str, list[str]]] = field(default_factory=dict)  # name and row, by id

    def add_student(self, identifier: str, name: str, row: list[str], path: Path) -> None:
        if identifier in self.students:
            raise InputError(f"--worksheet needs one row for each student, but {path} has two with the number {identifier}")
        self.students[identifier] = name.strip(), row

    def row_of(self, owner: Owner) -> list[str] | None:
        """Moodle numbers groups like students, so its names must agree as well."""
        name, row = self.students.get(owner.id, ("", None)) if owner.platform == self.platform else ("", None)
        is_legible = bool(_words(name)) and "?" not in name
        if row and self.platform == MOODLE and is_legible and not _is_same_name(owner.name, name, row[0]):
            return None
        return row

    def scales(self, of: float) -> bool:
        """Whether the platform has other points for the assignment. Canvas allows it to have none."""
        most = number(self.most)
        return bool(most and of and round(most - of, 9))

    def mark(self, points: float, of: float) -> str:
        """Points on the platform's scale. Moodle ignores a mark above its maximum, so it gets that."""
        most = number(self.most) or 0.0
        scaled = max(0.0, points * most / of if self.scales(of) else points)
        text = f"{min(scaled, most) if self.platform == MOODLE else scaled:.2f}"
        return text.replace(".", ",") if "," in self.most else text

    def as_text(self) -> list[list[object]]:
        """Moodle reads its last column, the teacher's comment, back, and writes a dash for a date that is missing."""
        exempt = {self.column, len(self.rows[0]) - 1}
        return [
            [cell if index in exempt or cell == "-" or cell.startswith("'") else escape_formula(cell) for index, cell in enumerate(row)]
            for row in self.rows
        ]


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
    sheet = Worksheet(MOODLE, rows, index, students[0][index + 1])
    has_names = header[1] == "Full name" if header[0] == "Identifier" else index > 2  # anonymous submissions have none
    for row in students:
        sheet.add_student(PARTICIPANT.sub(r"\1", row[0]), row[1] if has_names else "", row, path)
    return sheet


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
    sheet = Worksheet(CANVAS, [row for row in rows if any(row)], len(kept) - 1, possible)
    for row in rows[1:]:
        if re.fullmatch("[0-9]+", row[1].strip()):
            sheet.add_student(row[1].strip(), row[0], row, path)
        elif row[1].strip():
            raise InputError(f"--worksheet needs Canvas's numbers in the column ID, got '{row[1]}'; export {path} again")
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


def _words(name: str) -> list[str]:
    return re.findall(r"[^\W\d_]+", unicodedata.normalize("NFC", name).casefold())


def _is_same_name(in_zip: str, name: str, identifier: str) -> bool:
    """Moodle may order a name's parts in another way, and takes signs out of it for a file's name."""
    has_word = not {*_words(in_zip)}.isdisjoint([*_words(name), *_words(identifier)])
    return has_word or sorted("".join(_words(in_zip))) == sorted("".join(_words(name)))
