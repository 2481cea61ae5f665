"""Every exercise of the course says "Not yet" to at least three plausible wrong answers, and "Right." to its solution.

LAB_LESSONS names the lessons to run, such as 1-averaging; by default all.
"""
import json
import os
import pathlib
import re
import shutil
import sys
import tempfile
import unittest
from itertools import pairwise
from unittest import mock

import nbformat
from nbclient import NotebookClient

from effort import PATIENCE, load_tests, long  # noqa: F401

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "wheel"))
from grapevine_kernel.runner import Runner  # noqa: E402

COURSE = pathlib.Path(__file__).resolve().parents[5] / "notebooks/course"

PASS_ON = "for (int i = 0; i < x.length; i++) next[(i + 1) % x.length] = x[i];"
IN_PLACE = PASS_ON + " System.arraycopy(next, 0, x, 0, x.length);"
TOO_FEW = "next = Arrays.copyOf(x, x.length - 1);"
ROUND_IN_PLACE = "A.divi(h).round().mul(h)"
METROPOLIS = "w[i][j] = 1.0 / (1 + Math.max(graph.degree(i), graph.degree(j)))"
NOISE = ".mul(Math.sqrt(2 * a))"
HALF_WIDTH = "2.776 * Math.sqrt(squares / (d.length - 1) / d.length)"
TRACK = "round.mix(state.Y()).add(G).sub(state.G());\n        return new State(round.mix(X.sub(Y.mul(eta)))"
ALL_JOBS = "int k = 0; k < jobs.size(); k++) answered.accept(k, Cluster.answer(jobs.get(k)))"

# For each exercise of a lesson: a part of its solution, and what students might write instead.
NEAR_MISSES = {
    "0-java": [
        ("value = 7.5", "value = 9.5", "value = 8", "value = 7", "value = 10"),
        (
            PASS_ON,
            PASS_ON.replace("next[(i + 1) % x.length] = x[i]", "next[i] = x[(i + 1) % x.length]"),
            PASS_ON.replace("= x[i]", "= next[i]"),
            "for (int i = 0; i < 4; i++) next[(i + 1) % 4] = x[i];",
            IN_PLACE,
            TOO_FEW,
        ),
        ("new int[] {1}, true).sqrt()", "new int[] {0}, true).sqrt()", "new int[] {1}).sqrt()", "new int[] {1}, true)", ").sqrt()"),
    ],
    "1-averaging": [
        ("2.0 / 9", "1.0 / 9", "1.0 / 3", "2.0 / 3"),
        ("100.0 * 9 / (9 + 8 * 2)", "100.0 / 9", "100.0 * 8 / (8 + 8)", "100.0 * 9 / (9 + 8)"),
        (
            METROPOLIS,
            METROPOLIS.replace("1.0", "1"),
            METROPOLIS.replace("max", "min"),
            "w[i][j] = 1.0 / (1 + graph.degree(i))",
            "if (j > i) w[i][j] = w[j][i] = 1.0 / (1 + graph.degree(i))",
            "w[i][j] = 1.0 / (1 + graph.degree(Math.max(i, j)))",
            "w[i][j] = 1.0 / (1 + IntStream.range(0, w.length).map(graph::degree).max().getAsInt())",
            "w[i][j] = 0.25",
        ),
    ],
    "2-graphs": [
        ("Math.log(1000) * 1000 * 1000", "Math.log10(1000) * 1000 * 1000", "1000.0 * 1000", "Math.log(1000) * 1000"),
        ("int c = 5", "int c = 7", "int c = 9", "int c = 13"),
        (
            "Math.abs(mix(W, x)[0] / x[0])",
            "1 - Math.abs(mix(W, x)[0] / x[0])",
            "Math.pow(Math.abs(x[0]), 0.01)",
            "Math.abs(x[0] / mix(W, x)[0])",
            "mix(W, x)[0] / x[0]",
        ),
    ],
    "3-gossip-sgd": [
        ("{7, 11}", "{5, 9}", "{3, 7}", "{11, 7}"),
        ("steps = 10", "steps = 9", "steps = 75", "steps = 150"),
        (
            "round.mix(X).sub(G.mul(round.scheduled(learningRate)))",
            "round.mix(X.sub(G.mul(round.scheduled(learningRate))))",
            "round.mix(X).sub(round.gradients(round.mix(X)).mul(round.scheduled(learningRate)))",
            "round.mix(X).sub(G).mul(round.scheduled(learningRate))",
            "round.mix(X).sub(G.mul(round.scheduled(0.1)))",
        ),
    ],
    "4-different-data": [
        ("15 - 4.0 / 8", "15 + 4.0 / 8", "15", "15 - 4"),
        ("Topology.hypercube(3)", "Topology.complete(8)", "Topology.tree(8, 2)", "Topology.star(8)"),
        (
            TRACK,
            TRACK.replace("round.mix(state.Y())", "state.Y()"),
            TRACK.replace("round.mix(state.Y()).add(G).sub(state.G())", "round.mix(G)"),
            TRACK.replace("round.mix(state.Y()).add(G).sub(state.G())", "round.mix(state.Y().add(G).sub(state.G()))"),
            TRACK.replace("eta", "learningRate"),
            TRACK.replace("X.sub(Y.mul(eta))", "X.sub(state.Y().mul(eta))"),
            TRACK.replace("round.mix(X.sub(Y.mul(eta)))", "round.mix(X).sub(Y.mul(eta))"),
        ),
    ],
    "5-what-to-average": [
        ("{5 / 55.0, 2 / 55.0}", "{5 / 55.0, 1 / 55.0}", "{0.5, 0.36}", "{5 / 55.0, Math.sqrt(2 / 55.0)}"),
        (
            "X.sub(next).mul(0.1 / eta)",
            "X.sub(next).mul(0.1)",
            "X.sub(next)",
            "X.sub(next).mul(0.1 / learningRate)",
            "next.sub(X).mul(0.1 / eta)",
            "round.gradients(X).mul(0.1)",
        ),
        ("best = four[3]", "best = four[0]", "best = four[1]", "best = four[2]"),
    ],
    "6-messages": [
        ("w = 0.125", "w = 0.25", "w = 1 / 8", "w = 0.5"),
        (
            "new LazyWeights(new LazyWeights(new MetropolisWeights()))",
            "new LazyWeights(new UniformWeights())",
            "new LazyWeights(new MetropolisWeights())",
            "new MetropolisWeights()",
        ),
        (
            "A.div(h).round().mul(h)",
            "A.div(h).floor().mul(h)",
            "A.mul(h).round().div(h)",
            "A.mul(2).round().div(2)",
            "A.div(0.4).round().mul(0.4)",
            ROUND_IN_PLACE,
            "A.div(h).add(0.5).trunc().mul(h)",
        ),
    ],
    "7-byzantine": [
        ("{0, 0, 0, 0, 1}", "{0, 1, 1, 1, 1}", "{1, 1, 1, 1, 1}", "{0, 0, 0, 100, 100}"),
        ("new NearestNeighbours(2)", "new TrimmedMean(2)", "new TrimmedMean(1)", "new CoordinateMedian()"),
        (
            "honest.mean(new int[] {0}, true).neg()",
            "honest.mean(new int[] {0}, true)",
            "own.mean(new int[] {0}, true).neg()",
            "honest.sum(new int[] {0}, true).neg()",
            "honest.mean().neg()",
        ),
    ],
    "8-samples": [
        ("0.1 * (1 - 1 / (1.01 * 1.01))", "0.1 * (1 - 1 / 1.01)", "0.05 * (1 - 1 / (1.01 * 1.01))", "0.1 * (1.01 * 1.01 - 1)"),
        ("[many / 10]", "[many * 9 / 10]", "[many / 20]", "[many / 2]"),
        (
            NOISE,
            ".mul(Math.sqrt(a))",
            ".mul(2 * a)",
            ".mul(2 * Math.sqrt(a))",
            ".mul(Math.sqrt(2 * 0.01))",
            ".add(1)" + NOISE,
            NOISE + "; noise = round.mix(noise)",
        ),
    ],
    "9-privacy": [
        ("Math.sqrt(100 / (50 / 100.0 + 50 / 900.0))", "100 / (50 / 10.0 + 50 / 30.0)", "Math.sqrt((100 + 900) / 2.0)", "20"),
        ("DpSgd.noiseFor(2, 0.128, 100)", "DpSgd.noiseFor(2.2, 0.128, 100)", "DpSgd.noiseFor(2, 0.016, 100)", "100"),
        (
            "3 * secondMessage - firstMessage - own",
            "3 * secondMessage - firstMessage",
            "3 * firstMessage - secondMessage - own",
            "2 * secondMessage - own",
        ),
    ],
    "10-federated": [
        ("4 * 10 / (12 + 4.0)", "8", "10 / (12 + 1.0)", "12 * 4 * 10 / (1 + 12 * 4.0)"),
        ("rate = 0.002", "rate = 0.01", "rate = 0.0005", "rate = 0.2"),
        (
            "(a * b + lambda * x) / (a + lambda)",
            "(b + lambda * x) / (1 + lambda)",
            "(a * b + lambda * x) / (1 + a * lambda)",
            "(a * x + lambda * b) / (a + lambda)",
            "(a * b + 2 * lambda * x) / (a + 2 * lambda)",
        ),
    ],
    "11-fair-comparison": [
        ("0.4 * 4 / (5 * (2 - 0.4))", "0.4 * 2 / (5 * (2 - 0.4))", "0.4 * 4 / (5 * 2)", "0.4 * 0.4 * 4 / 5"),
        ("rate = 0.04", "rate = 0.02", "rate = 0.1", "rate = 0.01"),
        (
            HALF_WIDTH,
            HALF_WIDTH.replace("squares", "DoubleStream.of(d).map(a -> Math.pow(a - d[2], 2)).sum()"),
            "2.776 * Math.sqrt(squares / d.length / d.length)",
            "2.776 * Math.sqrt(squares / (d.length - 1))",
            "1.96 * Math.sqrt(squares / (d.length - 1) / d.length)",
        ),
    ],
    "large": [
        ("3 * 2 * 5", "3 * 2 * 4", "3 * 2 * (4 + 5)", "3 * 2 * 4 * 5"),
        ("count = 7", "count = 6", "count = 8", "count = 4"),
        (
            ALL_JOBS,
            ALL_JOBS.replace("k = 0", "k = 1"),
            ALL_JOBS.replace("jobs.size()", "jobs.size() - 1"),
            ALL_JOBS.replace("answered.accept(k, Cluster.answer(jobs.get(k)))", "Cluster.answer(jobs.get(k))"),
        ),
    ],
}
# What these mistakes are told.
FEEDBACK = {
    IN_PLACE: "Not yet: x was changed",
    TOO_FEW: "Not yet: 9 numbers are expected, and you have 7.",
    ROUND_IN_PLACE: "Not yet: A was changed",
}
# Right answers in another style, by the part of the solution that they replace.
ALSO_RIGHT = {
    METROPOLIS: "if (j > i) w[j][i] = " + METROPOLIS,
    "A.div(h).round().mul(h)": "A.div(h).addi(0.5).floor().muli(h)",
    NOISE: NOISE + ".neg()",
    HALF_WIDTH: HALF_WIDTH.replace("2.776", "2.78"),
}

DRAWN_BOUND = r'\.(?:reference|and)\("[^"]*bound'

# For each lesson: a bound that its chart draws, and the curve for which its theorem promises that bound.
BOUNDS = {
    "1-averaging": {"bound": "with own number"},
    "2-graphs": {"bound": "symmetric"},
    "3-gossip-sgd": {"bound": "independent noise"},
    "4-different-data": {"bound of gossip SGD": "gossip SGD", "bound of tracking": "tracking"},
    "5-what-to-average": {"bound": "Metropolis weights"},
    "6-messages": {"bound": "up to 255"},
    "7-byzantine": {"bound of the median": "median", "bound for b = 2": "b = 2"},
    "8-samples": {"bound": "exact gradients"},
    "9-privacy": {"bound": "attack", "Grapevine's bound": "attack"},
    "10-federated": {"bound": "both take part"},
    "11-fair-comparison": {"bound": "fixed beforehand"},
}


def code_cells(lesson):
    return [cell for cell in nbformat.read(COURSE / f"{lesson}.ipynb", 4).cells if cell.cell_type == "code"]


def solution(cell):
    return "".join(cell.metadata.solution)


class Lessons(unittest.TestCase):
    def test_the_text_after_each_prediction_begins_folded(self):
        for path in COURSE.glob("*.ipynb"):
            texts = [cell.source for cell in nbformat.read(path, 4).cells if cell.cell_type == "markdown"]
            for question, answer in pairwise(texts):
                self.assertEqual("**Before you run" in question, answer.startswith("<details>"), (path.name, answer))

    def test_each_after_java_proves_its_theorems_and_draws_a_bound(self):
        for path in COURSE.glob("[1-9]*.ipynb"):
            text = "".join(cell.source for cell in nbformat.read(path, 4).cells)
            self.assertTrue(text.count("**Theorem") == text.count("**Proof") > 0, path.name)
            self.assertEqual(len(re.findall(DRAWN_BOUND, text)), len(BOUNDS[path.stem]), path.name)

    def test_no_notebook_or_assignment_draws_with_traces(self):
        paths = [*COURSE.parent.rglob("*.ipynb"), *COURSE.parent.rglob("*.jsh"), *COURSE.parents[1].glob("docs/homework/**/*.ipynb")]
        self.assertEqual([], [path.name for path in paths if "tablesaw.plotly" in path.read_text("utf-8")])

    def test_they_choose_no_scale_and_their_metadata_shorten_code_that_exists(self):
        for path in COURSE.glob("[0-9]*.ipynb"):
            for cell in code_cells(path.stem):
                self.assertNotIn("Scale.", cell.source, path.name)
                for usual, _ in cell.metadata.get("grapevine_quick", []):
                    self.assertIn(usual, cell.source, path.name)

    def test_the_runner_shortens_them_only_at_the_scale_quick_and_never_in_place(self):
        for scale, in_place, rounds in ("quick", False, 2), ("quick", True, 150), ("notebook", False, 150):
            with tempfile.TemporaryDirectory() as scratch, mock.patch.dict(os.environ, GRAPEVINE_SCALE=scale):
                lesson = pathlib.Path(shutil.copy(COURSE / "3-gossip-sgd.ipynb", scratch))
                with mock.patch.object(Runner, "execute", return_value="") as execute:
                    Runner(lesson.parent, lesson.parent / "out", "grapevine", PATIENCE, False, in_place).run(lesson)
                self.assertIn(f"int rounds = {rounds};", execute.call_args.args[0].cells[1].source)


class NearMisses(unittest.TestCase):
    def test_every_exercise_has_three(self):
        for lesson in sorted(path.stem for path in COURSE.glob("*.ipynb")):
            exercises = [cell for cell in code_cells(lesson) if "solution" in cell.metadata]
            self.assertEqual(len(exercises), len(NEAR_MISSES.get(lesson, [])), lesson)
            for cell, (right, *wrong) in zip(exercises, NEAR_MISSES.get(lesson, []), strict=False):
                self.assertIn(right, solution(cell), lesson)
                self.assertGreaterEqual(len({*wrong} - {right}), 3, lesson)

    def judge(self, lesson, chart):
        """Runs the lesson, in which each exercise and the cells up to its check come once for each answer."""
        cells, misses, sources, verdicts = code_cells(lesson), iter(NEAR_MISSES[lesson]), [], {}
        while cells:
            cell = cells.pop(0)
            if "solution" not in cell.metadata:
                bound = re.search(DRAWN_BOUND, cell.source)
                sources.append(cell.source + (f".save({json.dumps(str(chart))})" if bound else ""))
                continue
            checks = []
            while "Check" not in "".join([cell.source, *checks]):
                checks.append(cells.pop(0).source)
            right, *wrong = next(misses)
            accepted = dict.fromkeys([ALSO_RIGHT.get(right, right), right])
            for answer in (*wrong, *accepted):
                sources += [solution(cell).replace(right, answer, 1), *checks]
                verdicts[len(sources) - 1] = (answer, "Right." if answer in accepted else FEEDBACK.get(answer, "Not yet"))
        notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(source) for source in sources])
        client = NotebookClient(notebook, kernel_name="grapevine", timeout=PATIENCE, resources={"metadata": {"path": COURSE}})
        with mock.patch.dict(os.environ, GRAPEVINE_SCALE="notebook", GRAPEVINE_CHARTS="none"):
            client.execute()
        for index, (answer, verdict) in verdicts.items():
            with self.subTest(lesson=lesson, answer=answer):
                self.assertIn(verdict, notebook.cells[index].outputs[-1].data["text/plain"])

    def assert_below(self, traces, curve, bound):
        points = {trace["name"]: dict(zip(trace["x"], trace["y"], strict=True)) for trace in traces}
        pairs = [(y, points[bound][x]) for x, y in points[curve].items() if y is not None and points[bound][x] is not None]
        self.assertGreater(len(pairs), 2, bound)
        self.assertEqual([], [(y, most) for y, most in pairs if y > most + 1e-12], bound)

    @long
    def test_they_are_rejected_the_solutions_accepted_and_the_bounds_hold(self):
        for lesson in os.environ.get("LAB_LESSONS", "").split() or NEAR_MISSES:
            with self.subTest(lesson), tempfile.TemporaryDirectory() as scratch:
                chart = pathlib.Path(scratch, "chart.json")
                self.judge(lesson, chart)
                for bound, curve in BOUNDS.get(lesson, {}).items():
                    self.assert_below(json.loads(chart.read_text("utf-8"))["data"], curve, bound)


if __name__ == "__main__":
    unittest.main()
