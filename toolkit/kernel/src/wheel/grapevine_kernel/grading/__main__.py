"""The command line: python -m grapevine_kernel.grading DOWNLOAD.zip|FOLDER [ASSIGNMENT.ipynb] [OPTION ...]"""

import sys
import time
from collections.abc import Sequence
from pathlib import Path

from ..arguments import Parser
from .grader import grade_class
from .notebooks import InputError
from .report import Grade, printable
from .runs import Request
from .solution import SolutionReport

ESTIMATE_EVERY = 10  # students


class _Printer:
    """Prints a line for each student, and now and then how long the rest will take."""

    def __init__(self) -> None:
        self._start = time.monotonic()
        self._at_first: int | None = None  # how many were left to run when the clock was started

    def solution(self, report: SolutionReport) -> None:
        if report.is_warning:
            print(f"warning: {report.text}", file=sys.stderr, flush=True)
        else:
            print(report.text, flush=True)

    def student(self, grade: Grade, done: int, rows: int, left: int) -> None:
        print(f"[{done:{len(str(rows))}}/{rows}] {grade}", flush=True)
        if self._at_first is None:
            self._start, self._at_first = time.monotonic(), left
        elif done % ESTIMATE_EVERY == 0 and left < self._at_first:
            minutes = (time.monotonic() - self._start) / (self._at_first - left) * left / 60
            if minutes >= 1.5:
                print(f"about {minutes:.0f} minutes are left", flush=True)


def main(arguments: Sequence[str] | None = None, command: str = "grade") -> int:
    """Returns the exit status: 1 for wrong arguments or marks, or if a readable notebook could not be graded."""
    parser = Parser(command, "Runs a class's notebooks, and writes points.csv, graded notebooks and the files to upload.")
    parser.add_argument("source", type=Path, metavar="DOWNLOAD.zip|FOLDER", help="the submissions")
    parser.add_argument("assignment", type=Path, nargs="?", metavar="ASSIGNMENT.ipynb", help="your notebook with the tests")
    parser.add_argument("--worksheet", type=Path, metavar="FILE.csv", help="Moodle's grading worksheet or Canvas's gradebook")
    parser.add_argument("--column", metavar="TITLE", help="the worksheet's column to fill in, if it has several")
    parser.add_argument("--force", action="store_true", help="also runs the notebooks that have not changed")
    parser.add_timeout(60)
    request, printer = Request(**vars(parser.parse_intermixed_args(arguments))), _Printer()
    if request.assignment is None:
        print("grade: without ASSIGNMENT.ipynb, students can change their tests and points", file=sys.stderr)
    try:
        outcome = grade_class(request, printer.student, printer.solution)
    except (InputError, OSError) as error:
        print(printable(str(error)), file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        again = "the same command without --force" if request.force else "the same command"
        print(f"\ngrade: interrupted. The finished marks are saved, and {again} goes on from there.", file=sys.stderr)
        raise
    for line in outcome.lines:
        print(printable(line), file=sys.stderr if line.startswith("warning:") else sys.stdout, flush=True)
    return int(any(grade.failed for grade in outcome.grades))


if __name__ == "__main__":
    sys.exit(main())
