"""Writes points.csv, and takes over what the teacher has entered there or in nbgrader's form.

The last column of a row, its revision, says what the row held when it was written. So the teacher's changes are known
even if rows were sorted, names were garbled, or the table stayed open in a spreadsheet while the class was graded again.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import asdict
from typing import Any, NamedTuple

from .gradebook import Form, FormEntry, student_id
from .graded_folder import GradedFolder, digest
from .notebooks import InputError
from .report import table_rows, title
from .spreadsheets import escape_formula, number, read_rows, to_bytes
from .versions import Row

NAME = "points.csv"
OUTDATED = "marked before the work or its points changed"
SUMS = ("points", "of", "by hand", "total")


class Change(NamedTuple):
    """A cell that the teacher has changed."""

    student: str
    name: str  # of a cell of the notebook, or of a column that the teacher has added
    value: float | str | None  # a mark, None for a mark that was deleted, or the text in an added column
    basis: list[object] | None = None


def has_marks(folder: GradedFolder) -> bool:
    """Whether the teacher has entered marks, or may have."""
    return any(folder.state("marks").values()) or not folder.is_as_written(NAME)


def listed_students(folder: GradedFolder) -> set[str]:
    return {record["student"] for record in folder.state("revisions").values()}


class PointsTable:
    """The teacher's marks are stored with the results, by student and cell.

    Each has its basis: the digest of the work and the cell's points, as they were when the teacher saw them.
    """

    def __init__(self, folder: GradedFolder, form: Form | None, tests: list[str]) -> None:
        self._folder, self._form, self._tests = folder, form, tests
        self._marks, self._texts, self._bases, self._revisions = map(folder.state, ("marks", "texts", "bases", "revisions"))
        self.comments: dict[str, dict[str, str]] = folder.state("comments")  # from the form, by student and cell
        self._has_foreign_text = False

    def marked_students(self) -> list[str]:
        return [key for key, marks in self._marks.items() if marks]

    def marked_cells(self) -> set[str]:
        return {cell for marks in self._marks.values() for cell in marks}

    def update(self, rows: list[Row], with_form: bool = True) -> None:
        """Gives the grades their marks, and writes the table. Raises InputError, and leaves the table, if a mark is wrong."""
        is_edited = not self._folder.is_as_written(NAME)
        entries = self._take_from_form(rows) if with_form or is_edited else {}
        self._has_foreign_text = False
        for change in list(self._changes()) if is_edited else []:
            if isinstance(change.value, str):
                self._texts.setdefault(change.student, {})[change.name] = change.value
            else:
                self._set_mark(change.student, change.name, change.value, change.basis)
        for row in rows:
            self._apply(row)
            if row.student.key in entries:
                self._give_to_form(row, entries[row.student.key])
        content = self._content(rows)
        self._folder.save()
        self._folder.write(NAME, content, quietly=not self._has_foreign_text)

    def _mark(self, student: str, cell: str) -> float | None:
        points: float | None = self._marks.get(student, {}).get(cell, {}).get("points")
        return points

    def _set_mark(self, student: str, cell: str, points: float | None, basis: list[object] | None) -> None:
        if points is None:
            self._marks.get(student, {}).pop(cell, None)
        else:
            self._marks.setdefault(student, {})[cell] = {"points": points, "basis": basis}

    def _take_from_form(self, rows: list[Row]) -> dict[str, FormEntry]:
        """Takes what has changed in the form since the last exchange, so that a new gradebook deletes nothing."""
        if self._form is None:
            return {}
        found = self._form.entries()
        entries = {row.student.key: found[name] for row in rows if (name := student_id(row.student.key)) in found}
        for student, entry in entries.items():
            last = self._folder.state("form").get(student, {})
            before = FormEntry(**last) if last.get("id") == entry.id else FormEntry()
            resolved = [cell for cell in before.unresolved if cell not in entry.unresolved]
            for cell in (*_changed(before.marks, entry.marks), *resolved):
                if cell in resolved or entry.marks.get(cell) != self._mark(student, cell):
                    basis = self._bases.get(student, {}).get(cell)
                    if basis is None and cell not in entry.unresolved:  # this folder is newer than the mark
                        basis = [self._form.work(student_id(student)), entry.most.get(cell)]
                    self._set_mark(student, cell, entry.marks.get(cell), basis)
            for cell in _changed(before.comments, entry.comments):
                self.comments.setdefault(student, {})[cell] = entry.comments.get(cell, "")
            if before.extra != entry.extra:
                self._folder.state("extra")[student] = entry.extra
            self._folder.state("form")[student] = asdict(entry)
        return entries

    def _give_to_form(self, row: Row, entry: FormEntry) -> None:
        """The form shows an outdated mark as one to resolve."""
        student = row.student.key
        marks = {cell: points for cell in entry.most if (points := self._mark(student, cell)) is not None}
        unresolved = [cell for cell in marks if cell in (entry.unresolved if row.work is None else row.grade.outdated)]
        changed = {*_changed(entry.marks, marks), *({*unresolved} ^ {*entry.unresolved})}
        if changed and self._form:
            self._form.set_marks(student_id(student), {cell: marks.get(cell) for cell in changed}, unresolved)
            self._folder.state("form")[student].update(marks=marks, unresolved=unresolved)

    def _apply(self, row: Row) -> None:
        key, grade, work = row.student.key, row.grade, row.work
        marks, tests = self._marks.get(key, {}), grade.tests or {}
        grade.set_marks({cell: mark["points"] for cell, mark in marks.items()})
        grade.extra = self._folder.state("extra").get(key, 0.0)
        if work is not None:
            self._bases[key] = {cell: [work, most] for cell, most in grade.most.items()}
            grade.outdated = [
                cell
                for cell, most in grade.most.items()
                if cell in marks and (marks[cell]["basis"] != [work, most] or marks[cell]["points"] > most)
            ]
        grade.remarks = [f"your mark counts: {c} (the test gives {tests[c]:g})" for c in grade.marks if c in tests]
        grade.remarks += [f"{OUTDATED}: {', '.join(grade.outdated)}"] if grade.outdated else []
        grade.remarks += [f"{grade.extra:+g} from nbgrader's form"] if grade.extra else []

    def _content(self, rows: list[Row]) -> bytes:
        added = list(dict.fromkeys(column for texts in self._texts.values() for column in texts))
        table: list[list[object]] = []
        for row, shown in zip(rows, table_rows([row.grade for row in rows], self._tests), strict=True):
            key, grade, bases = row.student.key, row.grade, self._bases.get(row.student.key, {})
            texts = {column: self._texts.get(key, {}).get(column, "") for column in added if column not in shown}
            cells = {title(cell): [cell, most, self._mark(key, cell), bases.get(cell)] for cell, most in grade.most.items()}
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
            cells = dict(zip(header, row, strict=False))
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
        lost = [name for name in record["cells"] if name not in cells]
        new = [name for name in cells if name not in shown and name not in record["texts"]]
        if lost and new:
            raise InputError(f"{place} lacks the column '{lost[0]}', and has the new column '{new[0]}'; marks need the old titles")
        is_confirmed = OUTDATED in shown["notes"] and OUTDATED not in cells.get("notes", OUTDATED)
        for column, text in cells.items():
            if column not in shown:
                if text != record["texts"].get(column, ""):
                    yield Change(student, column, text)
            elif column in record["cells"]:
                is_marked = record["cells"][column][2] is not None
                if not _is_same(text, shown[column]) or (is_confirmed and is_marked):
                    yield self._changed_mark(student, text, record["cells"][column], f"{place}: '{column}'")
            elif column in SUMS:
                _check_sum(column, cells, record, place)
            elif _letters(text) != _letters(str(shown[column] or "")):
                self._has_foreign_text |= (column == "notes" and not is_confirmed) or shown[column] is None

    def _changed_mark(self, student: str, text: str, written: list[Any], place: str) -> Change:
        cell, most, before, basis = written
        points, now = number(text), self._mark(student, cell)
        if text.strip() and (points is None or not 0 <= points <= most):
            raise InputError(f"{place} needs a number from 0 to {most:g}, got '{text}'")
        if now not in (before, points):
            other = "has been deleted" if now is None else f"has become {now:g}"
            raise InputError(
                f"{place} is '{text}', but since this table was written, the mark {other} in nbgrader's form or another"
                " copy of the table; make both the same, and change it after this command if you wish"
            )
        return Change(student, cell, points, basis)


def _changed(before: Mapping[str, object], now: Mapping[str, object]) -> list[str]:
    return [name for name in {**before, **now} if before.get(name) != now.get(name)]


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
