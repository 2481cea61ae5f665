"""Decides the points of a test from its result and its checks. Printed text decides nothing.

A test earns 0 after an error, a failed assert, false as its last line, or a failed check or broken law without points.
It also earns 0 if its last line leaves out a failed check with points, so that it would earn everything. Otherwise a
number as the last line gives that many points, from 0 up to the cell's, and any other test earns all.
"""

import math
import re
from typing import Any

from nbformat import NotebookNode
from nbgrader.utils import determine_grade, is_solution

from .merge import NO_ANSWER, STUDENT_LINES, TOKEN
from .notebooks import grade_id, is_manual, is_test, max_points

# What the kernel displays after a cell: for each failed check the calls in cells that led to it, innermost
# first, whether points were computed from it, and its texts.
FAILED_CHECKS = "application/vnd.grapevine.failed-checks+json"
# How a boolean, a Check and Laws print when they fail.
FAILED_RESULT = re.compile(r"\Afalse\Z|\ANot yet: |^no   ", re.MULTILINE)
NO_POINTS = "NoPoints"
LONGEST_REASON = 300  # characters


def no_points(message: str) -> NotebookNode:
    """An output for which nbgrader gives 0."""
    return NotebookNode(output_type="error", ename=NO_POINTS, evalue=message, traceback=[message])


def take_failed_checks(cell: NotebookNode, cells: list[NotebookNode]) -> list[dict[str, Any]]:
    """Removes the kernel's report from a cell, and returns the failed checks that the student's code did not make."""
    reports = [output for output in cell.get("outputs", []) if FAILED_CHECKS in output.get("data", {})]
    if not reports:
        return []
    cell.outputs = [output for output in cell.outputs if output not in reports]
    own = student_lines(cells)
    return [check for report in reports for check in report.data[FAILED_CHECKS] if not _is_own(check["calls"], own)]


def student_lines(cells: list[NotebookNode]) -> dict[str, str]:
    """The lines that the student wrote, by their place as the kernel names it."""
    return {
        f"cell {cell.get('execution_count')}, line {number}": line
        for cell in cells
        for number, line in enumerate(cell.source.split("\n"), 1)
        if number in cell.metadata.get(STUDENT_LINES, [])
    }


def _is_own(calls: list[dict[str, str]], own: dict[str, str]) -> bool:
    """Whether a student's line made a check, itself or by calling a static method of the teacher by its name.

    A callback is the teacher's: a lambda, a method reference or an object that a test passed to the student's code.
    `own` has the lines that the student wrote, by their place.
    """
    for index, call in enumerate(calls):
        if call["place"] in own:
            if index == 0:
                return True
            name = re.escape(calls[index - 1]["method"])
            code = " ".join(filter(None, TOKEN.findall(own[call["place"]])))
            return bool(re.search(rf"(?:^|[^.] |\b[A-Z]\w+ \. ){name} \(|: : {name}\b", code))
    return False


def settle_test(cell: NotebookNode, failed: list[dict[str, Any]], finished: bool) -> None:
    """Rewrites the outputs of a test for nbgrader.

    By itself, nbgrader gives 0 for text on stderr, and full points for no output, NaN, a negative number or any text.
    It stops at too many points, overlooks an error after the result, and warns about a result that is no number.
    """
    points = max_points(cell)
    results = [output for output in cell.outputs if output.output_type == "execute_result"]  # only shown on success
    for index, output in enumerate(cell.outputs):
        if output.output_type == "stream":
            output.name = "stdout"
        elif output.output_type == "execute_result":
            text = output.data["text/plain"] = output.data.get("text/plain") or "(no text)"
            try:
                number = float(text)
            except ValueError:
                shown = NotebookNode(output_type="display_data", data=output.data, metadata=output.metadata)
                cell.outputs[index] = no_points(text) if FAILED_RESULT.search(text) else shown
                results.append(shown)
            else:
                points = 0.0 if math.isnan(number) else min(max(0.0, number), max_points(cell))
                output.data["text/plain"] = str(points)
    if not finished or cell.execution_count is None:
        cell.outputs.insert(0, no_points("This test did not run to its end."))
    # A scored check costs its share of the points; if it cost nothing, its result was dropped.
    fails = any(not check["scored"] or points == max_points(cell) for check in failed)
    has_error = any(output.output_type == "error" for output in cell.outputs)
    if fails and not has_error:
        cell.outputs.append(no_points("A check of this test failed."))
    if fails or has_error:
        cell.outputs = [output for output in cell.outputs if output not in results]


def error_notes(cells: list[NotebookNode]) -> list[str]:
    """Notes on the cells that stopped, in their order, so that a cause comes before its effects. The tests must be settled.

    A test's compile error is left out after another error in its exercise. An exception is named once, if it can have cost points.
    """
    notes: list[str] = []
    named: set[str] = set()
    explained = False  # by an error in this exercise
    last_loss = max((index for index, cell in enumerate(cells) if _loses_points(cell)), default=-1)
    for index, cell in enumerate(cells):
        name, errors = grade_id(cell) or f"cell {index + 1}", _errors(cell)
        if not errors:
            explained &= not (cell.cell_type == "code" and is_solution(cell))
            continue
        kind, message = errors[0].ename, " ".join(errors[0].evalue.split())[:LONGEST_REASON]
        reason = f"{kind}: {message}" if message else kind
        if any(error.ename == "CellTimeoutError" for error in errors):
            notes.append(f"timed out: {name}")
        elif kind in ("CompileError", "Unresolved"):
            if not (is_test(cell) and (explained or cell.metadata.get(NO_ANSWER))):
                notes.append(f"compile error: {name} ({message})")
        elif _is_unanswered(cell) or index > last_loss:
            continue
        elif reason not in named:
            named.add(reason)
            notes.append(f"exception: {name} ({reason})")
        explained = True
    return notes


def stopped_cells(cells: list[NotebookNode]) -> int:
    """How many cells ended with an error."""
    return sum(bool(_errors(cell)) for cell in cells)


def _errors(cell: NotebookNode) -> list[NotebookNode]:
    return [output for output in cell.get("outputs", []) if output.output_type == "error" and output.ename != NO_POINTS]


def _is_unanswered(cell: NotebookNode) -> bool:
    """Such a cell throws the placeholder's exception, and the missing answer has its own note."""
    return bool(cell.metadata.get(NO_ANSWER)) if is_test(cell) else NO_ANSWER in cell.metadata


def _loses_points(cell: NotebookNode) -> bool:
    if _is_unanswered(cell):
        return False
    return bool(determine_grade(cell)[0] < max_points(cell) if is_test(cell) else is_manual(cell) and _errors(cell))
