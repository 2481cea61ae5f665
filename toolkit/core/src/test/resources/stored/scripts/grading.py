"""Grades three made-up students, and marks them as a teacher does: grading.py LAB FOLDER [groups|folder].

It needs only Python's own library. Groups and a plain folder are for releases from 0.6.0 on.
"""

import csv
import json
import subprocess
import sys
import zipfile
from pathlib import Path

lab, course = Path(sys.argv[1]).absolute(), Path(sys.argv[2])
ASSIGNMENT, POINTS = "source/averaging/averaging.ipynb", course / "download-graded/points.csv"
RIGHT = "return IntStream.range(0, x.length).mapToDouble(i -> (x[(i + x.length - 1) % x.length] + x[i] + x[(i + 1) % x.length]) / 3).toArray();"
ANSWERS = {"Ada A": RIGHT, "Bo B": "return x;", "Cy C": RIGHT}


def cell(kind, name, source, answer, points=None):
    label = {"schema_version": 3, "grade_id": name, "solution": answer, "locked": not answer, "grade": points is not None}
    metadata = {"nbgrader": label if points is None else {**label, "points": points}}
    results = {"outputs": [], "execution_count": None} if kind == "code" else {}
    return {"cell_type": kind, "id": name, "source": source, "metadata": metadata, **results}


def notebook(body, plot, reason):
    cells = [
        cell("code", "average", f"double[] average(double[] x) {{\n{body}\n}}", True),
        cell("code", "four-clients", "Check.near(average(new double[] {3, 0, 0, 0}), new double[] {1, 1, 0, 1}, 1e-9)", False, 1),
        cell("code", "five-clients", "Check.near(average(new double[] {0, 3, 6, 9, 12}), new double[] {5, 3, 6, 9, 7}, 1e-9)", False, 2),
        cell("code", "plot", plot, True, 1),
        cell("markdown", "reason", reason, True, 2),
    ]
    kernel = {"name": "grapevine", "display_name": "Grapevine (Java)", "language": "java"}
    return json.dumps({"cells": cells, "metadata": {"kernelspec": kernel}, "nbformat": 4, "nbformat_minor": 5}, indent=1)


def solution(code):
    return f"/// BEGIN SOLUTION\n{code}\n/// END SOLUTION"


def write_table(path, rows):
    with path.open("w", encoding="utf-8-sig", newline="") as file:
        csv.writer(file).writerows(rows)


def enter(student, **cells):
    with POINTS.open(encoding="utf-8-sig", newline="") as file:
        rows = [{**row, "remark": row.get("remark", ""), **(cells if row["id"] == student else {})} for row in csv.DictReader(file)]
    write_table(POINTS, [rows[0], *(row.values() for row in rows)])


def grade():
    subprocess.run([lab, "grade", "download.zip", ASSIGNMENT, "--worksheet", "worksheet.csv"], cwd=course, check=True)


def write_assignment(path):
    path.parent.mkdir(parents=True)
    path.write_text(notebook(solution(RIGHT), solution('"a plot"'), "It shrinks by a factor."), "utf-8")


def hand_in(answers, first_number):
    write_assignment(course / ASSIGNMENT)
    with zipfile.ZipFile(course / "download.zip", "w", zipfile.ZIP_DEFLATED) as download:
        for number, (name, answer) in enumerate(answers.items(), first_number):
            download.writestr(f"{name}_{number}_assignsubmission_file/a.ipynb", notebook(answer, '"my plot"', f"{name} sees it fall."))


def students():
    hand_in(ANSWERS, 1)
    header = ["Identifier", "Full name", "Status", "Grade", "Maximum grade", "Last modified (grade)"]
    write_table(course / "worksheet.csv", [header, *([f"Participant {n}", name, "", "", "6.00", "-"] for n, name in enumerate(ANSWERS, 1))])
    grade()
    enter("1", plot=1, reason=1.5, remark="très bien")
    enter("2", plot=0, reason=1, **{"four-clients": 0.5})
    grade()
    enter("3", plot=0.5, reason=2)  # only the table has these marks


def grade_groups(*shown):
    """With these marks on the platform."""
    header = ["Identifier", "Full name", "Status", "Group", "Grade", "Maximum grade", "Last modified (grade)"]
    members = enumerate(zip(ANSWERS, ["Blue", "Blue", "Red"], shown, strict=False), 1)
    write_table(course / "worksheet.csv", [header, *([f"Participant {n}", name, "", group, mark, "6.00", "-"] for n, (name, group, mark) in members)])
    grade()


def groups():
    """Blue's mark goes from 4 to 5, which reaches only its first member. Red hands nothing in, and its member gets a remark."""
    hand_in({"Blue": RIGHT}, 8)
    grade_groups("", "", "")
    enter("8", plot=0, reason=1)
    enter("3", remark="excused")
    grade_groups("", "", "")
    enter("8", plot=1)
    grade_groups("4.00", "4.00", "")
    grade_groups("5.00", "4.00", "")


def folder():
    """The assignment lies among the submissions, beside a file that could be anybody's."""
    write_assignment(course / "download/averaging.ipynb")
    (course / "download/notes.txt").write_text("anybody's\n", "utf-8")
    for name in "Ada A", "Cy C":
        (course / f"download/{name}.ipynb").write_text(notebook(ANSWERS[name], '"my plot"', f"{name} sees it fall."), "utf-8")
    subprocess.run([lab, "grade", "download", "download/averaging.ipynb"], cwd=course, check=True)


{(): students, ("groups",): groups, ("folder",): folder}[tuple(sys.argv[3:])]()
next(course.glob("**/.saved/lock")).unlink()
