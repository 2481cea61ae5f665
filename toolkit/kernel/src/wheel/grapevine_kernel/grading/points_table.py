"""Writes points.csv, and takes over what the teacher has entered there or in nbgrader's form.

The last column of a row, its revision, says what the row held when it was written. So the teacher's changes are known
even if rows were sorted, names were garbled, or the table stayed open in a spreadsheet while the class was graded again.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from .gradebook import Form, FormEntry, student_id
from .graded_folder import GradedFolder, digest
from .notebooks import InputError
from .report import table_rows, title
from .spreadsheets import escape_formula, number, read_rows, to_bytes
from .versions import Row

NAME = "points.csv"
SUMS = ("points", "of", "by hand", "total")


class Change(NamedTuple):
    """A cell that the teacher has changed."""

    student: str
    name: str  # of a cell of the notebook, or of a column that the teacher has added
    value: float | str | None  # a mark, None for a mark that was deleted, or the text in an added column


class PointsTable:
    """The teacher's marks are stored with the results, by student and cell, and with a digest of the work they are for."""

    def __init__(self, folder: GradedFolder, form: Form | None, tests: list[str]) -> None:
        self._folder, self._form, self._tests = folder, form, tests
        self._marks, self._texts, self._works, self._revisions = map(folder.state, ("marks", "texts", "works", "revisions"))
        self._has_foreign_text = False
        self.comments: dict[str, dict[str, str]] = {}  # from the form, by student and cell

    def marked_students(self) -> list[str]:
        return [key for key, marks in self._marks.items() if marks]

    def update(self, rows: list[Row], with_form: bool = True) -> None:
        """Gives the grades their marks, and writes the table. Raises InputError, and leaves the table, if a mark is wrong."""
        is_edited = not self._folder.is_as_written(NAME)
        entries = self._take_from_form(rows) if with_form or is_edited else {}
        self._has_foreign_text = False
        for change in list(self._changes()) if is_edited else []:
            if isinstance(change.value, str):
                self._texts.setdefault(change.student, {})[change.name] = change.value
            else:
                self._set_mark(change.student, change.name, change.value)
        self._give_to_form(entries)
        for row in rows:
            self._apply(row, entries.get(row.student.key))
        content = self._content(rows)
        self._folder.save()
        self._folder.write(NAME, content, quietly=not self._has_foreign_text)

    def _mark(self, student: str, cell: str) -> float | None:
        points: float | None = self._marks.get(student, {}).get(cell, {}).get("points")
        return points

    def _set_mark(self, student: str, cell: str, points: float | None) -> None:
        if points is None:
            self._marks.get(student, {}).pop(cell, None)
        elif points != self._mark(student, cell):
            self._marks.setdefault(student, {})[cell] = {"points": points, "work": self._works.get(student)}

    def _take_from_form(self, rows: list[Row]) -> dict[str, FormEntry]:
        """Takes what has changed in the form since the last exchange, so that a new gradebook deletes no mark."""
        found = self._form.entries() if self._form else {}
        entries = {row.student.key: found[name] for row in rows if (name := student_id(row.student.key)) in found}
        for student, entry in entries.items():
            last = self._folder.state("form").get(student, {})
            before = last["marks"] if last.get("id") == entry.id else {}
            for cell in {*before, *entry.marks}:
                if before.get(cell) != entry.marks.get(cell):
                    self._set_mark(student, cell, entry.marks.get(cell))
            self._folder.state("form")[student] = {"id": entry.id, "marks": entry.marks}
            self.comments[student] = entry.comments
        return entries

    def _give_to_form(self, entries: dict[str, FormEntry]) -> None:
        for student, entry in entries.items():
            marks = {cell: self._mark(student, cell) for cell in entry.cells}
            changed = {cell: points for cell, points in marks.items() if points != entry.marks.get(cell)}
            if changed and self._form:
                self._form.set_marks(student_id(student), changed)
                self._folder.state("form")[student]["marks"] = {c: points for c, points in marks.items() if points is not None}

    def _apply(self, row: Row, entry: FormEntry | None) -> None:
        grade, marks = row.grade, self._marks.get(row.student.key, {})
        if row.results:
            self._works[row.student.key] = row.results[0].work
        grade.set_marks({cell: mark["points"] for cell, mark in marks.items()})
        grade.extra = entry.extra if entry else grade.extra
        tests = grade.tests or {}
        grade.remarks = [f"your mark counts: {c} (the test gives {tests[c]:g})" for c in grade.marks if c in tests]
        grade.remarks += [f"your mark is above the cell's points: {c}" for c in grade.marks if grade.marks[c] > grade.most[c]]
        outdated = [cell for cell in grade.marks if row.results and marks[cell]["work"] != row.results[0].work]
        grade.remarks += [f"marked before the notebook changed: {', '.join(outdated)}"] if outdated else []
        grade.remarks += [f"{grade.extra:+g} from nbgrader's form"] if grade.extra else []

    def _content(self, rows: list[Row]) -> bytes:
        added = list(dict.fromkeys(column for texts in self._texts.values() for column in texts))
        table: list[list[object]] = []
        for row, shown in zip(rows, table_rows([row.grade for row in rows], self._tests)):
            key, grade = row.student.key, row.grade
            texts = {column: self._texts.get(key, {}).get(column, "") for column in added if column not in shown}
            cells = {title(cell): [cell, most, self._mark(key, cell)] for cell, most in grade.most.items()}
            record = {"student": key, "shown": shown, "texts": texts, "cells": cells, "tests": list(map(title, grade.test_names))}
            revision = f"r{digest(record)[:10]}"
            self._revisions[revision] = record
            table = table or [[*map(escape_formula, shown), *texts, "revision"]]
            table.append([*map(escape_formula, shown.values()), *texts.values(), revision])
        return to_bytes(table)

    def _changes(self) -> Iterator[Change]:
        path = self._folder.path / NAME
        lines = [(line, row) for line, row in enumerate(read_rows(path), 1) if any(cell.strip() for cell in row)]
        start = next((index for index, (_, row) in enumerate(lines) if "revision" in map(str.strip, row)), None)
        if start is None and self._revisions:
            raise InputError(f"{path} has lost its column 'revision', so its marks cannot be read; undo that, or rename the file")
        self._has_foreign_text = start != 0
        if start is None:
            return
        header = [name.strip() or f"column {index}" for index, name in enumerate(lines[start][1], 1)]
        if len(set(header)) < len(header):
            raise InputError(f"{path} has two columns named '{max(header, key=header.count)}'; rename one")
        seen: dict[tuple[str, str], Change] = {}
        for line, row in lines[start + 1 :]:
            cells = dict(zip(header, row))
            record = self._revisions.get(cells.pop("revision").strip())
            self._has_foreign_text |= record is None
            for change in self._row_changes(cells, record, f"{path}, row {line}") if record else []:
                if seen.setdefault(change[:2], change) != change:
                    raise InputError(f"{path}, row {line}: an earlier row of this student has another '{change.name}'")
                yield change

    def _row_changes(self, cells: dict[str, str], record: dict[str, Any], place: str) -> Iterator[Change]:
        student, shown = record["student"], record["shown"]
        titles = {str(escape_formula(name)): name for name in shown}
        cells = {titles.get(name, name): text for name, text in cells.items()}
        for column, text in cells.items():
            if column not in shown:
                if text != record["texts"].get(column, ""):
                    yield Change(student, column, text)
            elif column in record["cells"]:
                if not _is_same(text, shown[column]):
                    yield self._changed_mark(student, text, record["cells"][column], f"{place}: '{column}'")
            elif column in SUMS:
                _check_sum(column, cells, record, place)
            elif _letters(text) != _letters(str(shown[column] or "")):
                self._has_foreign_text |= column == "notes" or shown[column] is None

    def _changed_mark(self, student: str, text: str, written: list[Any], place: str) -> Change:
        cell, most, before = written
        points, now = number(text), self._mark(student, cell)
        if text.strip() and (points is None or not 0 <= points <= most):
            raise InputError(f"{place} needs a number from 0 to {most:g}, got '{text}'")
        if now not in (before, points):
            other = "has been deleted" if now is None else f"has become {now:g}"
            raise InputError(
                f"{place} is '{text}', but since this table was written, the mark {other} in nbgrader's form or another"
                " copy of the table; make both the same, and change it after this command if you wish"
            )
        return Change(student, cell, points)


def _is_same(text: str, written: float | None) -> bool:
    """A spreadsheet saves fewer digits."""
    found = number(text)
    return not text.strip() if written is None else found is not None and abs(found - written) < 1e-6


def _letters(text: str) -> str:
    """What is left of a text after any change of encoding."""
    return re.sub(r"[^0-9A-Za-z]", "", text)


def _check_sum(column: str, cells: dict[str, str], record: dict[str, Any], place: str) -> None:
    """A teacher may bring a sum up to date, but a mark that is entered there would be lost."""
    parts = {"points": record["tests"], "total": record["cells"]}.get(column, [])
    added = sum((number(cells.get(part, "")) or 0 for part in parts), 0.0)
    text = cells[column]
    if text.strip() and not _is_same(text, record["shown"][column]) and not (parts and _is_same(text, added)):
        raise InputError(
            f"{place}: '{column}' is computed, but was changed to '{text}'; empty that cell, and enter marks in the columns"
            f" {', '.join(record['cells'])}"
        )
