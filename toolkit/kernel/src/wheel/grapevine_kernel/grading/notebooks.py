"""Reads submissions and assignments, and tells their cells apart."""

import json
import math
import re
from functools import lru_cache
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import nbformat
from nbformat import NotebookNode
from nbgrader import utils
from nbgrader.preprocessors import ClearHiddenTests, ClearMarkScheme, ClearSolutions

KERNELSPEC = {"name": "grapevine", "display_name": "Grapevine (Java)", "language": "java"}
CODE_STUB = 'throw new UnsupportedOperationException("your code here");'
RANKING = "Ranking: "  # in the output of a test, before a JSON object
NOTEBOOK_START = re.compile(rb'[\x80-\xff]{0,3}\s*\{\s*"(?:cells|metadata|nbformat|nbformat_minor|worksheets)"')


class InputError(ValueError):
    """A file or an argument that cannot be used; the message says why."""


def label(cell: NotebookNode) -> dict[str, Any]:
    """The cell's nbgrader metadata; empty if they are lost or damaged."""
    metadata = cell.get("metadata")
    found = metadata.get("nbgrader") if isinstance(metadata, dict) else None
    return found if isinstance(found, dict) else {}


def grade_id(cell: NotebookNode) -> str:
    return str(label(cell).get("grade_id", ""))


def max_points(cell: NotebookNode) -> float:
    return float(label(cell)["points"])


def is_test(cell: NotebookNode) -> bool:
    return bool(cell.cell_type == "code" and utils.is_grade(cell) and not utils.is_solution(cell))


def is_ranked(cell: NotebookNode) -> bool:
    """Whether a cell is the test of a contest, which prints numbers for ranking.csv."""
    return is_test(cell) and f'"{RANKING}{{' in cell.source


def is_manual(cell: NotebookNode) -> bool:
    """Whether the cell's points are given by hand."""
    return bool(utils.is_task(cell) or (utils.is_grade(cell) and not is_test(cell)))


def clean_cell(cell_type: str, content: NotebookNode, nbgrader: dict[str, Any]) -> NotebookNode:
    """A cell with the text and the attached pictures of another, but without its outputs and metadata."""
    cell = {"cell_type": cell_type, "source": content.source, "metadata": {"nbgrader": nbgrader} if nbgrader else {}}
    if cell_type == "code":
        cell.update(outputs=[], execution_count=None)
    elif content.get("attachments"):
        cell["attachments"] = content.attachments
    result: NotebookNode = nbformat.from_dict(cell)
    return result


def new_notebook(cells: list[NotebookNode]) -> NotebookNode:
    """A notebook for the Java kernel. Its cells get new ids."""
    numbered = [{**cell, "id": f"cell-{index}"} for index, cell in enumerate(cells)]
    notebook: NotebookNode = nbformat.from_dict(
        {"nbformat": 4, "nbformat_minor": 5, "metadata": {"kernelspec": KERNELSPEC}, "cells": numbered}
    )
    return notebook


def read_cells(path: Path) -> list[NotebookNode]:
    """The cells of a notebook, cleaned. Damaged outputs and metadata do no harm; other damage raises InputError."""
    try:
        notebook = nbformat.from_dict(json.loads(path.read_bytes()))
        if "worksheets" in notebook:  # format 3
            notebook = nbformat.read(path, 4)
        if not isinstance(notebook.cells, list):
            raise InputError("its cells are not a list")
        return [_read_cell(cell) for cell in notebook.cells]
    except json.JSONDecodeError as error:
        raise InputError(f"not JSON, or cut off, at line {error.lineno}") from error
    except (AttributeError, TypeError, RecursionError, nbformat.ValidationError) as error:
        raise InputError("JSON, but not a notebook") from error
    except (OSError, ValueError) as error:
        raise InputError(str(error)) from error


def has_notebook_content(path: Path) -> bool:
    """Whether a file is a notebook, whatever its name. Of most other files, only the start is read."""
    try:
        with path.open("rb") as file:
            start = file.read(4096).replace(b"\0", b"")  # as far as ASCII goes, UTF-16 is UTF-8 with zeros
        if not NOTEBOOK_START.match(start):
            return False
        read_cells(path)
    except (InputError, OSError):
        return False
    return True


def _read_cell(stored: NotebookNode) -> NotebookNode:
    if stored.cell_type not in ("code", "markdown", "raw"):
        raise InputError(f"a cell has the type {stored.cell_type!r}")
    stored.source = "".join(stored.source).replace("\r\n", "\n").encode(errors="replace").decode()  # half of an emoji
    stored["attachments"] = _intact_attachments(stored.get("attachments"))
    cell = clean_cell(stored.cell_type, stored, label(stored))
    cell["id"] = stored.get("id")
    return cell


def _intact_attachments(stored: object) -> dict[str, Any]:
    def is_text(content: object) -> bool:
        return isinstance(content, str) or (isinstance(content, list) and all(isinstance(line, str) for line in content))

    files = stored.items() if isinstance(stored, dict) else []
    return {name: forms for name, forms in files if isinstance(forms, dict) and all(map(is_text, forms.values()))}


def notebook_bytes(notebook: NotebookNode) -> bytes:
    return f"{nbformat.writes(notebook)}\n".encode(errors="backslashreplace")


def check_points(cells: list[NotebookNode]) -> None:
    """Raises InputError unless every graded cell has its points and a name of its own."""
    graded = [cell for cell in cells if is_test(cell) or is_manual(cell)]
    names = [grade_id(cell) for cell in graded]
    for name, cell in zip(names, graded, strict=True):
        if not name or names.count(name) > 1:
            raise InputError(f"{names.count(name)} graded cells have the grade_id {name!r}")
        try:
            valid = 0 <= max_points(cell) < math.inf
        except (KeyError, TypeError, ValueError):
            valid = False
        if not valid:
            raise InputError(f"the points of {name} are {label(cell).get('points')!r}")


def without_hidden_tests(cell: NotebookNode) -> str:
    """The text of a cell as students get it."""
    return _released_text(cell.source)


@lru_cache(maxsize=1024)
def _released_text(source: str) -> str:
    cell = NotebookNode(cell_type="code", source=source, metadata=NotebookNode())
    released, _ = ClearHiddenTests(enforce_metadata=False).preprocess_cell(cell, {}, 0)
    return str(released.source)


def is_released(cells: list[NotebookNode]) -> bool:
    """Whether this is the students' version, untouched: each answer has the checksum that nbgrader gave its placeholder."""
    answers = list(filter(utils.is_solution, cells))
    return bool(answers) and all(grade_id(cell) and label(cell).get("checksum") == utils.compute_checksum(cell) for cell in answers)


def read_assignment(path: Path) -> list[NotebookNode]:
    """The teacher's cells with all tests. Solutions are removed here, so that no later step can pass them on."""
    try:
        cells = read_cells(path)
        check_points(cells)
        if not any(is_test(cell) or is_manual(cell) for cell in cells):
            raise InputError("no cell has points")
        steps = [ClearSolutions(code_stub={"java": CODE_STUB}), ClearMarkScheme()]
        for index, cell in enumerate(cells):
            attachments = cell.pop("attachments", {})
            for step in steps:
                step.preprocess_cell(cell, {"language": "java"}, index)
            visible = without_hidden_tests(cell)
            if attachments:
                cell.attachments = {name: file for name, file in attachments.items() if name in unquote(visible)}
    except (InputError, RuntimeError) as error:
        raise InputError(f"grade needs an assignment in nbgrader's format, got {path}: {error}") from error
    return cells
