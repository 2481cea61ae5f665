"""Reads and writes CSV files that pass through a spreadsheet."""

import codecs
import csv
import io
import re
from collections.abc import Iterable
from pathlib import Path

from .notebooks import InputError

FORMULA = re.compile(r"['\s]*[=+\-@]")
NUMBER = re.compile(r"[+-]?(?:[0-9]+(?:[.,][0-9]*)?|[.,][0-9]+)")
LARGEST_FILE = 50_000_000


def read_rows(path: Path) -> list[list[str]]:
    """The rows of a table, all of one length, whichever separator and encoding a spreadsheet has saved it with."""
    if path.stat().st_size > LARGEST_FILE:
        raise InputError(f"{path} has more than {LARGEST_FILE // 1_000_000} MB")
    content = path.read_bytes()
    if content.startswith((b"PK\3\4", b"\xd0\xcf\x11\xe0")):
        raise InputError(f"{path} is a workbook; save it as CSV")
    text = re.sub(r"\Asep=.\r?\n", "", _decode(content))
    first = next((line for line in re.sub(r'"[^"]*"', "", text[:100_000]).splitlines() if line.strip()), "")
    csv.field_size_limit(LARGEST_FILE)  # Moodle's worksheet holds texts that students typed, with their pictures
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=max(",;\t", key=first.count), strict=True)
    try:
        rows = list(reader)
    except csv.Error as error:
        raise InputError(f"{path}, line {reader.line_num}, is not CSV: {error}") from error
    width = max(map(len, rows), default=0)
    return [row + [""] * (width - len(row)) for row in rows]


def _decode(content: bytes) -> str:
    if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return content.decode("utf-16", errors="replace")
    try:
        return content.decode("utf-8-sig")
    except UnicodeDecodeError:  # Excel's plain CSV. Rows are told apart by numbers, so a wrong letter costs no mark.
        return content.decode("cp1252", errors="replace")


def number(text: str) -> float | None:
    """The number in a cell, with a decimal point or comma; None if it holds something else."""
    return float(text.strip().replace(",", ".")) if NUMBER.fullmatch(text.strip()) else None


def to_bytes(rows: Iterable[Iterable[object]]) -> bytes:
    """UTF-8 with the byte order mark by which Excel recognises it."""
    text = io.StringIO(newline="")
    csv.writer(text).writerows(rows)
    return text.getvalue().encode("utf-8-sig", errors="backslashreplace")


def escape_formula(value: object) -> object:
    """An apostrophe keeps spreadsheets from taking a text for a formula."""
    return f"'{value}" if isinstance(value, str) and FORMULA.match(value) else value
