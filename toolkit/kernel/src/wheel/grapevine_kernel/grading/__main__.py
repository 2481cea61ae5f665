"""The command line: python -m grapevine_kernel.grading FOLDER [ASSIGNMENT.ipynb] [--timeout SECONDS]"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from pathlib import Path

from ..arguments import Parser
from .grader import grade_folder
from .notebooks import InputError
from .solution import SolutionReport


def _print_solution(report: SolutionReport) -> None:
    if report.is_warning:
        print(f"warning: {report.text}", file=sys.stderr, flush=True)
    else:
        print(report.text, flush=True)


def main(arguments: Sequence[str] | None = None, command: str = "grade") -> int:
    """Returns the exit status: 1 for wrong arguments, or if a readable notebook could not be graded."""
    parser = Parser(command, "Runs notebooks and writes FOLDER/graded/points.csv.")
    parser.add_argument("folder", type=Path, help="the submissions, in any subfolders")
    parser.add_argument("assignment", type=Path, nargs="?", help="your notebook with the tests")
    parser.add_timeout(60)
    options = parser.parse_intermixed_args(arguments)
    if options.assignment is None:
        print("grade: without ASSIGNMENT.ipynb, students can change their tests and points", file=sys.stderr)
    try:
        grades = grade_folder(
            options.folder, options.assignment, options.timeout, lambda g: print(g, flush=True), _print_solution
        )
    except (InputError, OSError) as error:
        print(error, file=sys.stderr)
        return 1
    graded = sum(grade.points is not None for grade in grades)
    print(f"{graded} of {len(grades)} notebooks graded: {options.folder / 'graded' / 'points.csv'}")
    return int(any(grade.failed for grade in grades))


if __name__ == "__main__":
    sys.exit(main())
