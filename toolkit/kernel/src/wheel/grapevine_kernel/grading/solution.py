"""The teacher's own solution as a submission: a test that rejects it will reject right answers, too."""

import re
from dataclasses import dataclass

from nbformat import NotebookNode
from nbgrader.utils import determine_grade, is_solution

from .marks import NO_POINTS
from .notebooks import grade_id, is_test, max_points

MARKER = re.compile(r"^.*(?:BEGIN|END) SOLUTION.*$", re.MULTILINE)
# What Check and Laws print about a failure; the reason for a law stands in indented lines.
FAILURE = re.compile(r"(?:Not yet:|^no   |^-    ).*(?:\n {8}.*)*", re.MULTILINE)
MOST_REASONS = 3


@dataclass(frozen=True)
class SolutionReport:
    """How the solution did."""

    missed: list[str]  # the tests in which it misses points
    text: str
    is_warning: bool = True


def solution_cells(cells: list[NotebookNode]) -> list[NotebookNode]:
    """Prepares the cells of an assignment to be run like a submission. The markers of solutions need not be Java."""
    for cell in cells:
        if cell.cell_type == "code" and is_solution(cell):
            cell.source = MARKER.sub("", cell.source)
    return cells


def summarize(name: str, cells: list[NotebookNode], notes: list[str]) -> SolutionReport:
    """Says for each test of the executed solution that misses points why it does."""
    tests = [(cell, float(determine_grade(cell)[0])) for cell in cells if is_test(cell)]
    missed = [(cell, points) for cell, points in tests if round(max_points(cell) - points, 10) > 0]
    earned, most = sum(points for _, points in tests), sum(max_points(cell) for cell, _ in tests)
    if not missed:
        return SolutionReport([], f"the solution in {name} earns all {most:g} points of its tests", is_warning=False)
    lines = [f"the solution in {name} earns only {earned:g} of {most:g} points, so right answers may lose points too"]
    lines += [f"  {grade_id(cell)}: {points:g} of {max_points(cell):g}. {_why(cell, points)}" for cell, points in missed]
    lines += [
        f"  {grade_id(cell) or f'cell {index + 1}'} stopped. {_errors(cell)[0]}"
        for index, cell in enumerate(cells)
        if not is_test(cell) and _errors(cell)
    ]
    lines += [f"  {note}" for note in notes if not note.startswith(("compile error", "exception"))]
    return SolutionReport([grade_id(cell) for cell, _ in missed], "\n".join(lines))


def _errors(cell: NotebookNode) -> list[str]:
    return [
        " ".join((output.evalue if output.ename == NO_POINTS else f"{output.ename}: {output.evalue}").split())
        for output in cell.get("outputs", [])
        if output.output_type == "error"
    ]


def _why(cell: NotebookNode, points: float) -> str:
    printed = "".join(output.get("text", "") for output in cell.outputs)
    reasons = [" ".join(failure.split()) for failure in FAILURE.findall(printed)][:MOST_REASONS] + _errors(cell)
    return " ".join(reasons) or f"Its last line gives {points:g}."
