"""One round with the sample homework: released, submitted, graded by ./lab grade and by nbgrader, returned.

homework.py HOMEWORK [--long | COPIES]     its folder, which is copied; --long takes the whole class instead of a few
                                           students; with a number, that many right submissions are timed instead
"""
import csv
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

import nbformat
from bs4 import BeautifulSoup
from nbgrader.api import Gradebook

import submissions

LAB = pathlib.Path(__file__).resolve().parents[5] / "lab"
FEW = ("added-cell", "cut-off", "debugging", "four-clients", "no-cells")
SECRETS = ("NDArray G =", "Topology graph =", "Each client steps along", "Gossip(0.07)", "CosineDecay")


def nbgrader(folder, *arguments, status=0, outdated=False):
    done = subprocess.run([sys.executable, "-m", "nbgrader", *arguments], cwd=folder, stderr=subprocess.PIPE, text=True)
    print(done.stderr, file=sys.stderr)
    assert done.returncode == status, arguments
    checks = int(arguments[0] in ("generate_assignment", "autograde") and not outdated)
    assert ("generate_assignment gossip --force" in done.stderr) == outdated, arguments
    assert "cannot be converted" not in done.stderr and "Attribute 'checksum'" not in done.stderr, arguments
    assert done.stderr.count("the solution in gossip.ipynb earns all 6 points") == checks, arguments
    return done.stderr


def timeout(students):
    return 30 if "endless" in students else 600


def check_returned(name, student, text):
    assert not [secret for secret in SECRETS if secret in text], name
    assert student.feedback in text, name


def grade_with_lab(folder, students):
    command = [LAB, "grade", "--timeout", str(timeout(students)), "submitted", "source/gossip/gossip.ipynb"]
    subprocess.run(command, cwd=folder, check=True)
    graded = folder / "submitted" / "graded"
    with open(graded / "points.csv", encoding="utf-8") as file:
        rows = {row["submission"].split("/")[0]: row for row in csv.DictReader(file)}
    assert rows.keys() == students.keys()
    for name, student in students.items():
        row = rows[name]
        assert list(row) == ["submission", "points", "of", *submissions.TESTS, "by hand", "notes"]
        numbers = [float(cell) if cell else None for cell in list(row.values())[1:-1]]
        assert student.note in row["notes"] and bool(student.note) == bool(row["notes"]), row
        if student.points:
            assert numbers == [sum(student.points), 6, *student.points, student.by_hand], row
            returned = nbformat.read(graded / row["submission"], 4)
            nbformat.validate(returned)
            check_returned(name, student, str(returned))
        else:
            assert numbers == [None, 6, None, None, None, None], row


def grade_with_nbgrader(folder, students):
    readable = {name: student for name, student in students.items() if student.points}
    nbgrader(folder, "autograde", "gossip", f"--ExecutePreprocessor.timeout={timeout(students)}",
             status=int(readable != students))
    nbgrader(folder, "generate_feedback", "gossip")
    with Gradebook(f"sqlite:///{folder}/gradebook.db", "decentralized") as book:
        for name, student in readable.items():
            grades = {grade.name: grade for grade in book.find_submission_notebook("gossip", "gossip", name).grades}
            found = tuple(grades[test].auto_score for test in submissions.TESTS)
            assert found == student.points, (name, found)
            assert grades["explain"].needs_manual_grade == bool(student.by_hand), name
            page = (folder / "feedback" / name / "gossip" / "gossip.html").read_text("utf-8")
            assert len(page) < 500_000 and "image/png" not in page, name
            check_returned(name, student, BeautifulSoup(page, "html.parser").get_text())


def change_a_test(folder, student):
    """nbgrader goes on with the tests in its gradebook, and the teacher has to be told."""
    path = folder / "source" / "gossip" / "gossip.ipynb"
    path.write_text(path.read_text("utf-8").replace("Gossip(0.07)", "Gossip(0.08)"), "utf-8")
    log = nbgrader(folder, "autograde", "gossip", "--force", "--student", student, outdated=True)
    assert "has changed since it was generated: gossip-hidden." in log


def main(homework, size=""):
    with tempfile.TemporaryDirectory() as scratch:
        folder = pathlib.Path(scratch) / "course"
        shutil.copytree(homework, folder)
        nbgrader(folder, "generate_assignment", "gossip")
        source, released = (nbformat.read(folder / step / "gossip" / "gossip.ipynb", 4) for step in ("source", "release"))
        assert all(secret in str(source) and secret not in str(released) for secret in SECRETS)
        students = submissions.students(released)
        if not size:
            students = {name: students[name] for name in FEW}
        elif size != "--long":
            students = {f"student{i}": students["right"] for i in range(int(size))}
        for name, student in students.items():
            path = folder / "submitted" / name / "gossip" / "gossip.ipynb"
            path.parent.mkdir(parents=True)
            path.write_text(str(student.file), "utf-8")
        for grade in (grade_with_lab, grade_with_nbgrader):
            start = time.monotonic()
            grade(folder, students)
            print(f"{grade.__name__}: {len(students)} submissions in {time.monotonic() - start:.0f} s", flush=True)
        change_a_test(folder, "no-cells" if "no-cells" in students else "student0")


main(*sys.argv[1:])
