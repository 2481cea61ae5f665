"""One round with the sample homework: released, submitted, graded by ./lab grade and by nbgrader, returned.

The tests take a few students, and with LAB_LONG=yes the whole class.
homework.py HOMEWORK COPIES     times the grading of that many right submissions instead; the folder is copied
"""
import csv
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from functools import partial
from unittest import mock

import nbformat
from bs4 import BeautifulSoup
from nbgrader.api import Gradebook

import made_up_class as made_up
import submissions
from effort import LONG, PATIENCE, load_tests, long, quick_java  # noqa: F401

ROOT = pathlib.Path(__file__).resolve().parents[5]
SAMPLE = ROOT / "toolkit/kernel/src/test/resources/homework/gossip.ipynb"  # shorter than the course's assignments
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
    with open(graded / "points.csv", encoding="utf-8-sig") as file:
        rows = {row["submission"].split("/")[0]: row for row in csv.DictReader(file)}
    assert rows.keys() == students.keys()
    for name, student in students.items():
        row = rows[name]
        assert list(row)[:8] == ["submission", "points", "of", *submissions.TESTS, "by hand", "notes"]
        numbers = [float(cell) if cell else None for cell in list(row.values())[1:7]]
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
    shutil.copy(SAMPLE, path)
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

    @long
    def test_nbgrader_gives_the_same_points_and_warns_after_a_test_has_changed(self):
        grade_with_nbgrader(self.folder, self.students)
        change_a_test(self.folder, "no-cells")


class Guide(unittest.TestCase):
    """The assignment of docs/how-to/teaching.md, from a platform's download to the files to upload."""

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = shutil.copytree(ROOT / "docs/homework", pathlib.Path(scratch.name) / "course")
        (self.folder / "source/averaging").mkdir()
        self.call(sys.executable, "-c", made_up.guide_blocks("python")[0])
        self.call(sys.executable, "-m", "nbgrader", "generate_assignment", "averaging")
        self.released = json.loads((self.folder / "release/averaging/averaging.ipynb").read_bytes())

    def call(self, *command):
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(0, done.returncode, done.stdout + done.stderr)
        return done

    def grade(self, arguments):
        done = self.call(ROOT / "lab", "grade", *arguments)
        self.assertEqual("", done.stderr)
        return done.stdout

    def whole_class(self, platform):
        everybody = made_up.students(self.released)
        arguments = made_up.download(self.folder, platform, everybody)
        heed_ctrl_c = partial(signal.signal, signal.SIGINT, signal.SIG_DFL)  # a job in the background ignores it
        command = [ROOT / "lab", "grade", *arguments]
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.PIPE, text=True, preexec_fn=heed_ctrl_c) as first:
            next(line for line in first.stdout if line.startswith("[ 2/31]"))
            time.sleep(4)  # until the next student's kernel is at work
            first.send_signal(signal.SIGINT)
            self.assertEqual(130, first.wait(PATIENCE))
        self.assertIn("results reused: ", self.grade(arguments))
        made_up.check_points(self.folder, everybody)
        made_up.enter_marks(self.folder, everybody)
        self.assertIn("results reused: 26,", self.grade(arguments))
        made_up.check_upload(self.folder, platform, everybody)
        return everybody

    @long
    def test_the_trial_is_graded_as_the_page_says(self):
        self.call(sys.executable, "-c", made_up.guide_blocks("python")[1])
        (command,) = [block for block in made_up.guide_blocks("sh") if block.startswith("grapevine grade")]
        self.assertEqual(made_up.guide_blocks("text"), [self.grade(command.split()[2:])])

    @long
    def test_a_class_from_canvas_gets_its_known_marks_although_it_is_interrupted(self):
        self.whole_class(made_up.Canvas)

    @long
    def test_a_class_from_moodle_gets_its_known_marks_and_the_same_from_nbgraders_own_commands(self):
        everybody = self.whole_class(made_up.Moodle)
        for number in 102, 117:  # a hard-coded answer in a zip, and an answer with a data file
            self.call(sys.executable, "-m", "nbgrader", "autograde", "averaging", "--force", f"--student=moodle-{number}")
        self.call(sys.executable, "-m", "nbgrader", "generate_feedback", "averaging")
        self.call(sys.executable, "-m", "nbgrader", "export")
        exported = {row["student_id"]: float(row["score"]) for row in made_up.read_table(self.folder / "grades.csv")}
        self.assertEqual({f"moodle-{n}": student.total for n, student in everybody.items() if student.total is not None}, exported)
        for number in 101, 102:
            page = (self.folder / f"feedback/moodle-{number}/averaging/averaging.html").read_text("utf-8")
            self.assertEqual(1, page.count("data:image/png"))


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
