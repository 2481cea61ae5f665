"""One round with the sample homework: released, submitted, graded by ./lab grade and by nbgrader, returned.

The tests take a few students, and with LAB_LONG=yes the whole class.
homework.py HOMEWORK COPIES     times the grading of that many right submissions instead; the folder is copied
"""
import csv
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from unittest import mock

import nbformat
from bs4 import BeautifulSoup
from nbgrader.api import Gradebook

import submissions
from effort import LONG, quick_java

ROOT = pathlib.Path(__file__).resolve().parents[5]
FEW = ("cut-off", "no-cells", "untidy")
SECRETS = ("NDArray G =", "Topology graph =", "Each client steps along", "Gossip(0.07)", "CosineDecay", "1/977")


def nbgrader(folder, *arguments, status=0, outdated=False):
    done = subprocess.run([sys.executable, "-m", "nbgrader", *arguments], cwd=folder, capture_output=True, text=True)
    assert done.returncode == status, done.stderr
    checks = int(arguments[0] in ("generate_assignment", "autograde") and not outdated)
    assert ("generate_assignment gossip --force" in done.stderr) == outdated, done.stderr
    assert "cannot be converted" not in done.stderr and "Attribute 'checksum'" not in done.stderr, done.stderr
    assert done.stderr.count("the solution in gossip.ipynb earns all 6 points") == checks, done.stderr
    return done.stderr


def timeout(students):
    return 30 if "endless" in students else 600


def check_returned(name, student, text):
    assert not [secret for secret in SECRETS if secret in text], name
    assert student.feedback in text, name


def grade_with_lab(folder, students):
    command = [ROOT / "lab", "grade", "--timeout", str(timeout(students)), "submitted", "source/gossip/gossip.ipynb"]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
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


def release(homework, folder):
    """Copies the course, and returns the class of students for its released notebook."""
    shutil.copytree(homework, folder, dirs_exist_ok=True)
    path = folder / "source" / "gossip" / "gossip.ipynb"
    begin = "// BEGIN HIDDEN TESTS"
    path.write_text(path.read_text("utf-8").replace(begin, begin + r"\ndouble getsAWarning = 1/977;"), "utf-8")
    nbgrader(folder, "generate_assignment", "gossip")
    source, released = (nbformat.read(folder / step / "gossip" / "gossip.ipynb", 4) for step in ("source", "release"))
    assert all(secret in str(source) and secret not in str(released) for secret in SECRETS)
    return submissions.students(released)


def submit(folder, students):
    for name, student in students.items():
        path = folder / "submitted" / name / "gossip" / "gossip.ipynb"
        path.parent.mkdir(parents=True)
        path.write_text(str(student.file), "utf-8")


class Homework(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        environment = mock.patch.dict(os.environ, quick_java())
        environment.start()
        cls.addClassCleanup(environment.stop)
        cls.released = pathlib.Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.released)
        students = release(ROOT / "docs/homework", cls.released)
        cls.students = students if LONG else {name: students[name] for name in FEW}
        submit(cls.released, cls.students)

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = shutil.copytree(self.released, pathlib.Path(scratch.name) / "course")

    def test_lab_grade_gives_each_student_the_points_and_returns_no_secret(self):
        grade_with_lab(self.folder, self.students)

    def test_nbgrader_gives_the_same_points_and_warns_after_a_test_has_changed(self):
        grade_with_nbgrader(self.folder, self.students)
        change_a_test(self.folder, "no-cells")

    if LONG:

        def test_the_assignment_of_the_manual_is_graded_as_its_page_says(self):
            page = (ROOT / "docs/teaching.md").read_text("utf-8")
            blocks = dict(re.findall(r"```(python|text)\n(.*?)```", page, re.DOTALL))
            shutil.rmtree(self.folder / "submitted")
            (self.folder / "source/averaging").mkdir()
            for command in ["-c", blocks["python"]], ["-m", "nbgrader", "generate_assignment", "averaging"]:
                subprocess.run([sys.executable, *command], cwd=self.folder, check=True)
            for step, student in ("source", "ada"), ("release", "bob"):
                shutil.copytree(self.folder / step / "averaging", self.folder / "submitted" / student / "averaging")
            command = [ROOT / "lab", "grade", "submitted", "source/averaging/averaging.ipynb"]
            self.assertEqual(blocks["text"], subprocess.check_output(command, cwd=self.folder, text=True))


def time_grading(homework, copies):
    with tempfile.TemporaryDirectory() as scratch:
        folder = pathlib.Path(scratch)
        right = release(homework, folder)["right"]
        students = {f"student{i}": right for i in range(copies)}
        submit(folder, students)
        for grade in (grade_with_lab, grade_with_nbgrader):
            start = time.monotonic()
            grade(folder, students)
            print(f"{grade.__name__}: {len(students)} submissions in {time.monotonic() - start:.0f} s", flush=True)


if __name__ == "__main__":
    if len(sys.argv) == 3 and sys.argv[2].isdigit():
        time_grading(sys.argv[1], int(sys.argv[2]))
    else:
        unittest.main()
