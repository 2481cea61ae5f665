"""Grades as lines for the terminal and as rows of points.csv."""

from dataclasses import dataclass, field

# The columns that are not a cell's. The first five have their places for good.
COLUMNS = ("submission", "points", "of", "by hand", "notes", "student", "id", "total", "revision")
MOST_NAMES = 5


@dataclass
class Grade:
    """The result of one submission."""

    submission: str
    of: float | None  # the most that tests can give
    tests: dict[str, float] | None = None  # None if it was not graded, which is not the same as no points
    by_hand: float | None = None  # points left to mark by hand
    notes: list[str] = field(default_factory=list)
    failed: bool = False  # it could be read but not graded, for example because the kernel did not start
    student: str = ""
    id: str = ""  # on the platform
    most: dict[str, float] = field(default_factory=dict)  # for each cell with points
    answers: dict[str, float | None] = field(default_factory=dict)  # the cells to mark by hand: 0 if they are missing
    marks: dict[str, float] = field(default_factory=dict)  # the teacher's, which count instead of the others
    extra: float = 0.0  # from nbgrader's form
    outdated: list[str] = field(default_factory=list)  # cells that were marked for other work, or out of other points
    remarks: list[str] = field(default_factory=list)  # notes about the teacher's marks
    is_group: bool = False

    @property
    def test_names(self) -> list[str]:
        return list(self.tests or (name for name in self.most if name not in self.answers))

    def score(self, cell: str) -> float | None:
        return self.marks.get(cell, (self.tests or {}).get(cell, self.answers.get(cell)))

    def _sum(self, cells: list[str]) -> float | None:
        scores = [score for score in map(self.score, cells) if score is not None]
        is_whole = len(scores) == len(cells) and (self.tests is not None or self.marks)
        return round(sum(scores, 0.0), 10) if is_whole else None

    @property
    def points(self) -> float | None:
        """The points of the tests."""
        return self._sum(self.test_names)

    @property
    def total(self) -> float | None:
        """All points; None until every cell has its mark, and while one is outdated."""
        points = self._sum([*self.test_names, *self.answers])
        return None if points is None or self.outdated else round(points + self.extra, 10)

    def set_marks(self, marks: dict[str, float]) -> None:
        self.marks = {name: points for name, points in marks.items() if name in self.most}
        if self.tests is not None:
            self.by_hand = round(sum((self.most[name] for name in self.answers if self.score(name) is None), 0.0), 10)

    def __str__(self) -> str:
        score = "    no mark" if self.points is None else f"{self.points:5g} of {self.of:g}"
        remarks = ([f"{self.by_hand:g} more to mark by hand"] if self.by_hand else []) + self.notes + self.remarks
        return printable(f"{score}  {self.student or self.submission}" + (f"  ({'; '.join(remarks)})" if remarks else ""))


def printable(text: str) -> str:
    return "".join(letter if letter.isprintable() else ascii(letter)[1:-1] for letter in text)


def listed(names: list[str], most: int = MOST_NAMES, between: str = ", ") -> str:
    return between.join(names[:most]) + (f" and {len(names) - most:,} more" if len(names) > most else "")


def students(grades: list[Grade]) -> str:
    """With their numbers, since names may be equal."""
    return with_semicolons(
        [f"{g.student} ({'group ' if g.is_group else ''}{g.id})" if g.id else g.student or g.submission for g in grades]
    )


def with_semicolons(names: list[str]) -> str:
    """For the names of students, which may have commas."""
    return listed(names, 2 * MOST_NAMES, "; ")


def title(cell: str) -> str:
    """The title of a cell's column."""
    return f"{cell} (cell)" if cell in COLUMNS else cell


def table_rows(grades: list[Grade], tests: list[str]) -> list[dict[str, object]]:
    """A row for each grade, with a column for these tests and any others in the grades."""
    tests = list(dict.fromkeys([*tests, *(name for grade in grades for name in grade.test_names)]))
    answers = list(dict.fromkeys(name for grade in grades for name in grade.answers))
    return [
        {
            "submission": grade.submission,
            "points": grade.points,
            "of": grade.of,
            **{title(name): grade.score(name) for name in tests},
            "by hand": grade.by_hand,
            "notes": "; ".join(grade.notes + grade.remarks),
            "student": grade.student,
            "id": grade.id,
            **{title(name): grade.score(name) for name in answers},
            "total": grade.total,
        }
        for grade in grades
    ]
