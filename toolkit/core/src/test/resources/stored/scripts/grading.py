"""Grades three made-up students, and marks them as a teacher does: grading.py LAB FOLDER. It needs only Python's own library."""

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


(course / ASSIGNMENT).parent.mkdir(parents=True)
(course / ASSIGNMENT).write_text(notebook(solution(RIGHT), solution('"a plot"'), "It shrinks by a factor."), "utf-8")
with zipfile.ZipFile(course / "download.zip", "w", zipfile.ZIP_DEFLATED) as download:
    for number, (name, answer) in enumerate(ANSWERS.items(), 1):
        download.writestr(f"{name}_{number}_assignsubmission_file/a.ipynb", notebook(answer, '"my plot"', f"{name} sees it fall."))
header = ["Identifier", "Full name", "Status", "Grade", "Maximum grade", "Last modified (grade)"]
write_table(course / "worksheet.csv", [header, *([f"Participant {n}", name, "", "", "6.00", "-"] for n, name in enumerate(ANSWERS, 1))])

grade()
enter("1", plot=1, reason=1.5, remark="très bien")
enter("2", plot=0, reason=1, **{"four-clients": 0.5})
grade()
enter("3", plot=0.5, reason=2)  # only the table has these marks
(course / "download-graded/.saved/lock").unlink()
