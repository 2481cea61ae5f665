"""The course's assignments, filled in as students get them, earn the points that they deserve."""

import csv
import re
import shutil
import subprocess
import tempfile
import unittest
from itertools import zip_longest
from pathlib import Path

import nbformat

from assignment_answers import FIRST_IDEA, MISTAKES, OTHER_SOLUTIONS, TRICKS
from effort import PATIENCE, load_tests, long  # noqa: F401
from submissions import STUB
from test_student_copy import ROOT, SOURCE, notebooks_command

SOLUTION = re.compile(r"BEGIN SOLUTION\n(.*?)/// END SOLUTION", re.DOTALL)
SEED = "long seed() { return 1; }"
RESOURCES = Path(__file__).resolve().parents[1] / "resources"
MATRIX_TRICKS = {name: (RESOURCES / f"homework/{name}-entry.jsh").read_text("utf-8") for name in ("silent", "overload")}


def cells(name):
    return nbformat.read(SOURCE / name / f"{name}.ipynb", 4).cells


def solution(name):
    return [code for cell in cells(name) if cell.id != "plot" for code in SOLUTION.findall(cell.source)]


def by_question(name):
    """The mistakes for each question that has tests."""
    labels = (cell.metadata.nbgrader for cell in cells(name))
    questions = dict.fromkeys(label.grade_id.rpartition("-")[0] for label in labels if label.grade and not label.solution)
    return {question: [mistake for mistake in MISTAKES[name].values() if mistake.question == question] for question in questions}


def with_mistakes(code, mistakes):
    for mistake in mistakes:
        code = code.replace(mistake.right, mistake.wrong)
    return code


def filled(released, answers):
    """A list fills the gaps, and a text replaces the whole cell of the first one."""
    notebook = nbformat.read(released, 4)
    for answer in [answers] if isinstance(answers, str) else answers:
        cell = next(cell for cell in notebook.cells if cell.cell_type == "code" and STUB in cell.source)
        cell.source = answer if isinstance(answers, str) else cell.source.replace(STUB, answer, 1)
    return notebook


class Sources(unittest.TestCase):
    def test_each_has_one_seed_another_solution_and_three_mistakes_for_each_question(self):
        for name in (folder.name for folder in SOURCE.iterdir()):
            self.assertEqual(1, sum(cell.source.count(SEED) for cell in cells(name)), name)
            self.assertEqual(len(solution(name)), len(OTHER_SOLUTIONS[name]), name)
            for question, mistakes in by_question(name).items():
                self.assertGreaterEqual(len(mistakes), 3, (name, question))
            for mistake in MISTAKES[name].values():
                self.assertEqual(1, "".join(solution(name)).count(mistake.right), mistake)

    def test_the_cells_the_headings_and_the_marking_schemes_agree_on_the_points(self):
        for name in MISTAKES:
            self.assertEqual(30, sum(cell.metadata.nbgrader.get("points", 0) for cell in cells(name)), name)
            headings = [points for cell in cells(name) for points in re.findall(r"^## .*\((\d+) points\)", cell.source)]
            self.assertEqual(30, sum(map(int, headings)), name)
            for cell in cells(name):
                if cell.cell_type == "markdown" and cell.metadata.nbgrader.solution:
                    self.assertEqual(cell.metadata.nbgrader.points, cell.source.count("*(1 point"), (name, cell.id))


@long
class Grading(unittest.TestCase):
    def grade(self, name, seed, answers, sources=SOURCE):
        """Releases the assignment with a seed, and grades a class. Returns each student's lost points and feedback."""
        folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, folder)
        source = shutil.copytree(sources / name, folder / "source" / name) / f"{name}.ipynb"
        source.write_text(source.read_text("utf-8").replace(SEED, SEED.replace("1", str(seed))), "utf-8")
        self.assertEqual(0, notebooks_command("--students", folder / "students", "--assignments", folder / "source")[0])
        (folder / "class").mkdir()
        for student, code in answers.items():
            nbformat.write(filled(folder / "students/assignments" / name / source.name, code), folder / f"class/{student}.ipynb")
        command = [ROOT / "lab", "grade", "--timeout", str(PATIENCE), "class", source]
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True)
        self.assertEqual(0, done.returncode, done.stderr)
        self.assertIn(f"the solution in {source.name} earns all", done.stdout, done.stderr)
        results, self.ranking = {}, folder / "class/graded/ranking.csv"
        with (folder / "class/graded/points.csv").open(encoding="utf-8-sig") as table:
            for row in csv.DictReader(table):
                self.assertNotIn("changed cell", row["notes"])
                lost = {test: points - float(row[test]) for test, points in self.points(name).items() if float(row[test]) != points}
                returned = nbformat.read(folder / "class/graded" / row["submission"], 4)
                results[Path(row["submission"]).stem] = lost, str([cell.get("outputs") for cell in returned.cells])
        return results

    def points(self, name):
        labels = (cell.metadata.nbgrader for cell in cells(name))
        return {label.grade_id: label.points for label in labels if label.grade and not label.solution}

    def check(self, name):
        """The grader runs the solution itself, so both right answers are tried with the shipped seed and with another."""
        # To save kernels, a student makes one mistake in each question.
        students = {f"student-{k}": [*filter(None, made)] for k, made in enumerate(zip_longest(*by_question(name).values()))}
        answers = {student: [with_mistakes(code, made) for code in solution(name)] for student, made in students.items()}
        other = {"other": OTHER_SOLUTIONS[name]}
        results = self.grade(name, 1, {**answers, **other, "empty": []})
        results["other seed"] = self.grade(name, 4711, other)["other"]
        expected = {student: {test: lost for m in made for test, lost in m.lost.items()} for student, made in students.items()}
        for student, lost in (expected | {"other": {}, "other seed": {}, "empty": self.points(name)}).items():
            with self.subTest(student):
                self.assertEqual(lost, *results[student])
                for mistake in students.get(student, []):
                    self.assertIn(mistake.feedback, results[student][1])

    def test_the_assignment_on_graphs_gives_the_expected_points(self):
        self.check("graphs")

    def test_the_assignment_on_gossip_gives_the_expected_points(self):
        self.check("gossip")

    def test_the_assignment_on_federated_learning_gives_the_expected_points(self):
        self.check("federated")

    def test_the_assignment_on_compression_gives_the_expected_points(self):
        self.check("compression")

    def test_the_assignment_on_attacks_gives_the_expected_points(self):
        self.check("attacks")

    def test_the_challenge_gives_the_expected_points_and_none_for_a_broken_rule(self):
        self.check("challenge")

    def test_a_trick_earns_nothing_in_the_challenge_and_a_first_idea_earns_two_thirds(self) -> None:
        tricks = TRICKS | {name: (code, "the matrix form") for name, code in MATRIX_TRICKS.items()}
        results = self.grade("challenge", 918273645, {"first": FIRST_IDEA} | {name: code for name, (code, _) in tricks.items()})
        for name, (_, feedback) in tricks.items():
            with self.subTest(name):
                self.assertEqual({"entry-test": 18}, *results[name])
                self.assertIn(feedback, results[name][1])
        self.assertEqual({"entry-test": 6}, *results["first"])
        self.assertNotIn("918273645", str(results))
        with self.ranking.open(encoding="utf-8-sig") as table:
            first, *others = (row for row in csv.DictReader(table) if row["rank"])
        self.assertEqual(("first.ipynb", 40 * 16 * (7850 + 4)), (first["submission"], int(first["bytes"])))
        self.assertEqual([("0", 0.1)] * 2, [(row["bytes"], round(float(row["score"]), 1)) for row in others])  # they guess

    def test_the_challenge_of_release_0_6_0_is_graded_as_then_but_refuses_an_entry_that_sends_nothing(self) -> None:
        answers = MATRIX_TRICKS | {"too-much": "Algorithm<?> entry() { return new GossipSgd(1); }"}
        sources = Path(shutil.copytree(RESOURCES / "stored/0.6.0", Path(self.enterContext(tempfile.TemporaryDirectory())) / "stored"))
        source, alone = sources / "challenge/challenge.ipynb", "new LocalOnly())"
        source.write_text(source.read_text("utf-8").replace(alone, alone + ".channel(new Channel())"), "utf-8")  # the changelog's step
        results = self.grade("challenge", 1, answers, sources)
        lost = {"entry-test": 18}
        self.assertEqual({"silent": lost, "overload": {}, "too-much": lost}, {name: r[0] for name, r in results.items()})
        self.assertFalse(self.ranking.exists())


if __name__ == "__main__":
    unittest.main()
