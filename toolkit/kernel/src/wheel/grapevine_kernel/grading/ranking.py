"""Writes ranking.csv from the numbers that a test prints, such as a score on hidden seeds.

The highest first number ranks first, and equal ones share a rank. An entry has no rank if the test ended with an error,
or if the teacher's mark for it is 0. Of several versions, the one that counts for the points is ranked. nbgrader's own
commands write no ranking.
"""

import json
import math

from nbformat import NotebookNode

from .graded_folder import GradedFolder
from .notebooks import RANKING, grade_id, is_ranked
from .spreadsheets import escape_formula, to_bytes
from .versions import Row

NAME = "ranking.csv"


def reported_numbers(test: NotebookNode) -> dict[str, float]:
    """An answer can print such a line too, so only the last one counts, and only if the test ran to its end."""
    if any(output.output_type == "error" for output in test.outputs):
        return {}
    _, found, rest = "".join(output.get("text", "") for output in test.outputs).rpartition(RANKING)
    try:
        numbers = json.loads(rest.partition("\n")[0], parse_int=float) if found else None
    except ValueError:  # the row says that it has no numbers
        return {}
    is_valid = isinstance(numbers, dict) and all(isinstance(x, float) and math.isfinite(x) for x in numbers.values())
    return numbers if numbers and is_valid else {}


def write_ranking(folder: GradedFolder, rows: list[Row], assignment: list[NotebookNode]) -> list[str]:
    """Ranks by the first number, the highest first. Returns lines for the teacher."""
    tests = [grade_id(cell) for cell in assignment if is_ranked(cell)]
    if not tests:
        if NAME in folder.state("written"):
            folder.write(NAME, None)
        return []
    test = tests[0]
    numbers = [_numbers(row, test) for row in rows]
    columns = list(dict.fromkeys(name for own in numbers for name in own))
    scores = {k: own[columns[0]] for k, own in enumerate(numbers) if own and columns[0] in own and rows[k].grade.marks.get(test) != 0}
    table: list[list[object]] = [["rank", "submission", "student", "id", *columns, "points", "notes"]]
    for k in sorted(range(len(rows)), key=lambda k: -scores.get(k, -math.inf)):
        grade = rows[k].grade
        rank = 1 + sum(other > scores[k] for other in scores.values()) if k in scores else None
        shown = {name: int(x) if x.is_integer() else x for name, x in numbers[k].items()}
        notes = "; ".join(([] if shown else ["the test gave no numbers"]) + grade.notes + grade.remarks)
        table.append([rank, grade.submission, grade.student, grade.id, *map(shown.get, columns), grade.score(test), notes])
    folder.write(NAME, to_bytes(map(escape_formula, line) for line in table))
    warnings = [f"warning: several tests print a ranking, and only that of {test} counts"] if tests[1:] else []
    return [f"{len(scores)} of {len(rows)} ranked: {folder.path / NAME}", *warnings]


def _numbers(row: Row, test: str) -> dict[str, float]:
    cells = row.results[0].notebook.cells if row.results else []
    return next((reported_numbers(cell) for cell in cells if is_ranked(cell) and grade_id(cell) == test), {})
