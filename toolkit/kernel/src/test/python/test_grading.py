"""Tests of the grader's parts. Those of GradeFolderTest need the kernel "grapevine"."""

import contextlib
import copy
import csv
import io
import json
import os
import random
import shutil
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import nbformat
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output
from nbgrader.preprocessors import Execute
from nbgrader.utils import compute_checksum, determine_grade
from nbgrader.validator import Validator

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "wheel"))

from effort import LONG, quick_java
from grapevine_kernel.grading.__main__ import main
from grapevine_kernel.grading.grader import grade_folder
from grapevine_kernel.grading.helpers import declarations
from grapevine_kernel.grading.merge import NO_ANSWER, merge
from grapevine_kernel.grading.notebooks import InputError, grade_id, is_test, read_assignment, read_cells
from grapevine_kernel.grading.preprocessors import ENVIRONMENT, ExecuteSubmission
from grapevine_kernel.grading.solution import SolutionReport
from grapevine_kernel.grading.workspace import temporary_workspace
from submissions import STUB, Submission

SAMPLE = Path(__file__).resolve().parents[1] / "resources/homework/gossip.ipynb"


def without_the_solutions_run(test):
    """Saves a kernel in the default run, for a test that is not about the teacher's solution."""
    not_run = mock.patch("grapevine_kernel.grading.runs.run_solution", lambda *_: SolutionReport([], "not run"))
    return test if LONG else not_run(test)


def labelled(name, source, **flags):
    return new_code_cell(source, metadata={"nbgrader": {"grade_id": name, **flags}})


def graded(name, source, points=2):
    return labelled(name, source, grade=True, points=points)


class MergeTest(unittest.TestCase):
    def setUp(self):
        self.assignment = read_assignment(SAMPLE)
        self.released = new_notebook(cells=self.assignment)
        self.work = Submission(self.released)

    def order(self):
        return [grade_id(cell) or cell.source for cell in merge(self.assignment, self.work.cells).cells]

    def test_any_damage_keeps_the_teachers_tests_and_the_students_work(self):
        before = copy.deepcopy(self.assignment)
        tests = [(cell.source, cell.metadata.nbgrader) for cell in before if is_test(cell)]
        for seed in range(150):
            chance, cells = random.Random(seed), Submission(self.released).cells
            for step in range(chance.randrange(10)):
                cell = cells.pop(chance.randrange(len(cells)))
                twin = nbformat.from_dict({**cell, "id": f"twin-{step}"})
                bare = nbformat.from_dict({**twin, "metadata": chance.choice([{}, {"nbgrader": None}])})
                for new in chance.choice([[], [cell], [cell, twin], [bare], [cell, new_code_cell(f"int x{step};")]]):
                    cells.insert(chance.randint(0, len(cells)), new)
            merged = merge(self.assignment, cells).cells
            with self.subTest(seed=seed):
                self.assertEqual(tests, [(cell.source, cell.metadata.nbgrader) for cell in merged if is_test(cell)])
                self.assertEqual(list(map(grade_id, before)), list(filter(None, map(grade_id, merged))))
                self.assertLessEqual({cell.source for cell in cells}, {cell.source for cell in merged})
        self.assertEqual(before, self.assignment)

    def test_an_added_cell_runs_after_a_restored_setup_and_before_a_restored_test(self):
        self.work.add("gossip", "a").add("gossip-laws", "b").delete("setup", "gossip-question", "gossip-laws")
        self.assertEqual(["setup", "gossip-question", "a", "gossip", "b", "gossip-laws"], self.order()[1:7])

    def test_an_added_cell_moves_back_with_its_answer(self):
        cells = self.work.add("gossip", "a").cells
        cells += [cells.pop(3), cells.pop(3)]
        self.assertEqual(["a", "gossip"], self.order()[3:5])

    def test_a_filled_copy_counts_instead_of_the_stub(self):
        self.work.copy_to_end("budget").cell("budget").source = self.assignment[7].source
        merged = merge(self.assignment, self.work.cells)
        self.assertEqual(([], 11), (merged.notes, len(merged.cells)))
        self.assertIn("var graph", merged.cells[7].source)

    def test_a_stub_of_another_course_is_a_missing_answer(self):
        cell = self.work.cell("explain")
        cell.source = "Ihre Antwort"
        cell.metadata.nbgrader.checksum = compute_checksum(cell)
        self.assertEqual(["missing answer: explain"], merge(self.assignment, self.work.cells).notes)

    def test_a_cell_that_the_teacher_changed_is_not_blamed_on_the_student(self):
        released = graded("q", "Check.same(f(), 5)")
        released.metadata.nbgrader.checksum = compute_checksum(released)
        corrected = [graded("q", "Check.same(f(), 4)", points=3)]
        merged = merge(corrected, [released])
        self.assertEqual(([], corrected[0].source), (merged.notes, merged.cells[0].source))
        released.source = "true"
        self.assertEqual(["changed cell restored: q"], merge(corrected, [released]).notes)

    def test_a_text_below_its_stub_is_left_to_mark_by_hand(self):
        merged = merge(self.assignment, [*self.assignment, new_markdown_cell("Their data differ.")])
        self.assertFalse(merged.cells[-2].metadata[NO_ANSWER])
        self.assertIn("Their data differ.", merged.cells[-1].source)

    def test_comments_and_a_deleted_stub_are_no_answer(self):
        for text in ("// no idea", "/* no\nidea */", "", f"// {STUB}", f"{STUB} // later"):
            with self.subTest(text):
                merged = merge(self.assignment, Submission(self.released, gossip=text).cells)
                self.assertEqual(["missing answer: gossip"], merged.notes)

    def test_a_changed_string_is_an_answer_and_so_is_a_comment_that_is_marked_by_hand(self):
        by_hand = labelled("b", STUB, solution=True, grade=True, points=1)
        assignment = [labelled("a", 's = "//";', solution=True), by_hand]
        self.assertEqual([], merge(assignment, [labelled("a", 's = "// x";'), labelled("b", "// O(n)")]).notes)


class PartsTest(unittest.TestCase):
    def test_only_methods_and_types_at_the_top_level_are_declarations(self):
        code = """// void comment() {}
            char c = '{'; String s = "void string() {}"; var t = \"\"\"
                " void block() {}\"\"\";
            @SuppressWarnings("x") static <T> List<T> a(T[] x) throws IOException { class Inner {} return null; }
            if (c == '"') { f(); } else if (true) { g(); }
            Runnable r = new Runnable() { public void run() {} };
            record B<T>(T x) implements Cloneable { void inner() {} }
            int[] d() { return null; }"""
        self.assertEqual(["a", "B", "d"], [declaration.name for declaration in declarations(code)])

    def test_the_kernel_gets_the_graders_variables_and_those_that_nbconvert_passes(self):
        with mock.patch("nbclient.NotebookClient.setup_kernel") as setup:
            ExecuteSubmission().setup_kernel(env={"JPY_SESSION_NAME": "gossip.ipynb"})  # as from nbconvert 7.18 on
        setup.assert_called_once_with(env={**ENVIRONMENT, "JPY_SESSION_NAME": "gossip.ipynb"})

    def test_a_change_that_keeps_a_files_length_and_time_does_not_reach_the_next_run(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        original = Path(shutil.copy2(SAMPLE, scratch.name))
        with temporary_workspace() as workspace:
            for _ in range(2):
                with workspace.folder({Path("data"): original}) as folder:
                    self.assertEqual(SAMPLE.read_bytes(), (folder / "data").read_bytes())
                    (folder / "data").write_bytes(SAMPLE.read_bytes()[::-1])
                    shutil.copystat(original, folder / "data")


class GradeFolderTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)
        environment = mock.patch.dict(os.environ, quick_java())
        environment.start()
        self.addCleanup(environment.stop)

    def write(self, name, *cells):
        nbformat.write(new_notebook(cells=list(cells)), self.folder / name)
        return self.folder / name

    def rows(self):
        with open(self.folder / "graded/points.csv", encoding="utf-8-sig", newline="") as file:
            rows = list(csv.reader(file))
        return [row[: rows[0].index("notes") + 1] for row in rows]

    def test_only_a_passed_test_earns_points(self):
        points = {
            "1.5": 1.5,
            "7": 2,
            "-1": 0,
            "Double.NaN": 0,
            "1 < 2": 2,
            "1 > 2": 0,
            "int x;": 2,
            "Check.same(1, 1)": 2,
            "Check.same(1, 2)": 0,
            "1 / 0": 0,
            "System.err.println(1);": 2,
            "class Check {}": 0,
            "": 0,
        }
        self.write("a.ipynb", graded("q0", "1.5"), *(graded(f"q{i}", code) for i, code in enumerate(points)))
        (grade,) = grade_folder(self.folder)
        self.assertEqual(points, dict(zip(points, grade.tests.values(), strict=False)))
        self.assertEqual((26, ["exception: q9", "exception: q11"]), (grade.of, [note.split(" (")[0] for note in grade.notes]))

    @without_the_solutions_run
    def test_any_failed_check_counts_and_no_printed_text_does(self):
        wrong, right = "Check.same(1, 2)", "Check.same(80L, 80)"
        points = {
            f"{wrong};\n{right}": 0,
            f"{wrong};\n{right}.points(2)": 0,
            f'{wrong}.about("x");\n{right}.points(1)': 0,
            f"var kept = {wrong};": 0,
            "for (int i = 0; i < 3; i++) Check.same(i, 2);": 0,
            "expect(1);\n2": 0,
            f"IntStream.range(0, 99).parallel().forEach(i -> Check.within(i, 97));\n{right}": 0,
            f"{wrong}.points(2);\n{right}.points(2)": 0,
            f"double lost = {wrong}.points(2);": 0,
            f"System.out.println({wrong});": 0,
            f"{wrong};\nclearOutput();": 0,
            f'System.out.println("x".repeat(2_000_000));\n{wrong};\n2': 0,
            f"Laws.of(new Stuck());\n{right}": 0,
            f'{wrong}.about("x").points(0.5) + {right}.points(1.5)': 1.5,
            "Laws.of(new Stuck()).points(Map.of(Law.STEPS, 2))": 2,
            "Laws.of(new Stuck()).points(Map.of(Law.STEPS, 1, Law.AGREEMENT, 1))": 1,
            "Laws.of(new Stuck()).hold(Law.STEPS)": 2,
            f"{wrong}.right() || {right}.right()": 2,
            "Check.same(noisy(), 3).points(2)": 2,
            "Check.same(noisy(), 4).points(2)": 0,
            "noisy();\n1.5": 1.5,
        }
        helpers = """
            void expect(int x) { Check.same(x, 2); }
            record Still(NDArray models) implements Algorithm.State {}
            record Stuck() implements Algorithm<Still> {
                public Still init(NDArray X) { return new Still(X); }
                public Still step(Still state, Round round) { return new Still(state.models().mul(1)); }
            }"""
        noisy = 'int noisy() { System.err.println("debug"); System.out.println("2.0\\n" + Check.same(5, 6)); return 3; }'
        setup = labelled("setup", helpers)
        tests = [graded(f"q{i}", code) for i, code in enumerate(points)]
        self.write("a.ipynb", labelled("setup", f"// read\n{helpers}"), labelled("answer", noisy))
        answer = labelled("answer", "int noisy() { return 3; }", solution=True)
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", setup, answer, *tests))
        self.assertEqual(points, dict(zip(points, grade.tests.values(), strict=False)))
        returned = {grade_id(cell): str(cell.outputs) for cell in nbformat.read(self.folder / "graded/a.ipynb", 4).cells}
        self.assertIn("line 1. Not yet: 2 is expected, and yours is 1.", returned["q0"])
        self.assertEqual(1, returned["q13"].count("Not yet"))
        self.assertIn("debug", returned["q18"])

    @without_the_solutions_run
    def test_the_toolkits_values_get_warnings_which_cost_nothing_and_quote_no_hidden_test(self):
        copies = ["e.localSteps(5);", "adam.priorVariance(1);", "c.drop(0.1);", "sweep.seeds(1, 2);", 'chart.title("a");', "X.add(1);"]
        effects = ["e.run(1);", "run.run(1);", "run.save(file);", "chart.save(file);", "X.addi(1);", 'check.about("a");']
        values = "Experiment e, KlAdam adam, Channel c, Sweep sweep, Chart chart, NDArray X, Run run, Path file, Check check"
        method = "\n".join([f"void use({values}) throws Exception {{", *copies, *effects, "}"])
        secrets = """double secret = 1/3;
            double waits(double[] secret) { return sum(secret); }
            var lossy = Experiment.ring(3).consensusOnly().channel(c -> c.drop(0.977)).run(1);"""
        hidden = graded("hidden", f"// BEGIN HIDDEN TESTS\n{secrets}\n// END HIDDEN TESTS")
        answer = labelled("answer", "int n = 1;", solution=True)
        self.write("a.ipynb", labelled("answer", "int n = 10^2;"))
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", answer, graded("open", method), hidden))
        self.assertEqual({"open": 2, "hidden": 2}, grade.tests)
        returned = {grade_id(cell): cell.outputs for cell in nbformat.read(self.folder / "graded/a.ipynb", 4).cells}
        self.assertEqual(copies, [output.data["text/plain"].split("\n")[1].strip() for output in returned["open"]])
        self.assertIn("not a power", str(returned["answer"]))
        self.assertNotRegex(str(returned["hidden"]), "secret|977")

    @without_the_solutions_run
    def test_a_students_run_draws_its_picture_and_those_of_the_teacher_draw_none(self):
        run = "Experiment.ring(4).consensusOnly().run(3)"
        given = [labelled("setup", f"var given = {run};", locked=True), graded("before", f"{run}.chart()")]
        answers = [labelled(name, STUB, solution=True, grade=True, points=1) for name in ("run", "chart")]
        self.write("a.ipynb", labelled("run", f"var mine = {run};"), labelled("chart", f"{run}.chart();\nint after;"))
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", *given, *answers, graded("after", f"var last = {run};")))
        returned = nbformat.read(self.folder / "graded/a.ipynb", 4).cells
        self.assertEqual([0, 0, 1, 1, 0], [str(cell.outputs).count("'image/png': 'iVBOR") for cell in returned])
        self.assertEqual(([], [], 4), (returned[0].outputs, returned[-1].outputs, grade.points))

    if LONG:

        def test_a_warning_does_not_fail_nbgraders_own_validation(self):
            test = labelled("q", "double share = 1/3;", grade=True, points=2, solution=False, locked=True)
            validator = Validator(preprocessors=[Execute], ignore_checksums=True)
            validator.config.Execute.kernel_name = "grapevine"
            self.assertEqual({}, validator.validate(str(self.write("a.ipynb", test))))

    @without_the_solutions_run
    def test_submissions_see_the_teachers_files_and_their_own_and_change_neither(self):
        files = {"source/data/x.txt": "teacher", "source/old.ipynb": "{}", "source/.git/HEAD": "", "source/shared.txt": "all"}
        files.update({"in/a/own.txt": "a", "in/a/data/x.txt": "forged", "in/b/own.txt": "b"})
        for name, text in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)
        read = 'Files.readString(Path.of("{}"))'.format
        tests = [
            graded("data", f'Check.same({read("data/x.txt")}, "teacher")'),
            graded("own", 'Check.same(own, "all1")'),
            graded("secret", 'Stream.of("hw.ipynb", "old.ipynb", ".git").noneMatch(n -> Files.exists(Path.of(n)))'),
            graded("write", 'for (var n : List.of("data/x.txt", "own.txt", "new")) Files.writeString(Path.of(n), "");'),
        ]
        assignment = self.write("source/hw.ipynb", labelled("answer", 'var own = "all1";', solution=True), *tests)
        for name in "ab":
            code = f'var own = {read("shared.txt")} + {read("own.txt")}.length();'
            self.write(f"in/{name}/{name}.ipynb", labelled("answer", code))

        def contents():
            return {p: p.read_bytes() for p in self.folder.rglob("*") if p.is_file() and "graded" not in p.parts}

        before = contents()
        grades = grade_folder(self.folder / "in", assignment)
        self.assertEqual([dict.fromkeys(map(grade_id, tests), 2)] * 2, [grade.tests for grade in grades])
        self.assertEqual(before, contents())

    @without_the_solutions_run
    def test_a_hidden_test_returns_its_verdicts_and_nothing_that_the_answer_shows(self):
        answer = """int size(String s) {
            System.out.println("Not yet: " + s); System.err.println("A check failed " + s); display(s);
            System.out.println(Check.same(s, "")); System.out.print(s); return 6; }"""
        verdicts = {
            'Check.same(size("secret"), 6)': (2, ["Right."]),
            'new Check(size("secret") == 7, "count.")': (0, ["NoPoints: Not yet: count."]),
            'new Check(size("secret") == 7, "a\\nb").points(1) + Check.same(1, 1).points(1)': (1, ["Not yet: a\nb\n", "1.0"]),
            'for (int i : List.of(1, 2)) new Check(size("secret") == i, "" + i);': (0, ["Not yet: 1\nNot yet: 2\n", "NoPoints: A check of this test failed."]),
        }
        tests = [graded(f"q{i}", f"// BEGIN HIDDEN TESTS\n{line}\n// END HIDDEN TESTS") for i, line in enumerate(verdicts)]
        self.write("a.ipynb", labelled("answer", answer))
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", labelled("answer", STUB, solution=True), *tests))
        returned = nbformat.read(self.folder / "graded/a.ipynb", 4)
        self.assertNotIn("secret", str(returned))
        shown = [[o.get("text") or "".join(o.get("traceback") or o.data.values()) for o in cell.outputs] for cell in returned.cells[1:]]
        self.assertEqual(list(verdicts.values()), list(zip(grade.tests.values(), shown, strict=True)))

    @without_the_solutions_run
    def test_the_notes_name_the_cause_of_lost_points_and_not_its_effects(self):
        read = 'Files.readString(Path.of("{}")).length()'.format
        answers = {"a": f"{read('above.txt')};\nint a() {{ return 2; }}", "b": f"int b() throws Exception {{ return {read('inside.txt')}; }}"}
        answers.update(c="int c() { return 2; }\nint harmless = 1 / 0;", d=STUB)
        solved = "// BEGIN SOLUTION\nint {}() {{ return 2; }}\n// END SOLUTION".format
        cells = [cell for n in answers for cell in (labelled(n, solved(n), solution=True), graded(f"{n}1", f"{n}()"), graded(f"{n}2", f"{n}()"))]
        self.write("a.ipynb", *(labelled(name, code) for name, code in answers.items()))
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", *cells))
        causes = ["exception: a (NoSuchFileException: above.txt)", "exception: b1 (NoSuchFileException: inside.txt)"]
        self.assertEqual((4, ["missing answer: d", *causes]), (grade.points, grade.notes))

    @without_the_solutions_run
    def test_tests_use_the_teachers_helpers_and_the_students_calls_of_them_do_not_count(self):
        helpers = """void expect(int x) { Check.same(x, 2); }
            class Expect { static void two(int x) { expect(x); } }
            int given() { return 0; }"""
        answer = """int given() { return 2; }
            int tries() { expect(7); Expect.two(8); return 2; }
            void each(java.util.function.IntConsumer action) { action.accept(3); }
            int noisy() { for (int i = 0; i < 3000; i++) System.err.println(i); return 1; }"""
        points = {
            "int x;\nexpect(1);": 0,
            "Expect.two(1);": 0,
            "hidden(1);": 0,
            "expect(tries());": 2,
            "expect(given());": 2,
            "each(x -> expect(x));": 0,
            "each(Expect::two);": 0,
            "each(new java.util.function.IntConsumer() { public void accept(int x) { expect(x); } });": 0,
            "Check.same(noisy(), 9).points(1) + Check.same(noisy(), 1).points(1) + 0 * noisy()": 1,
            "Check.same(1, 1)": 2,
        }
        hidden = "// BEGIN HIDDEN TESTS\nvoid hidden(int secret) { Check.same(secret, 2); }\n// END HIDDEN TESTS"
        given = [labelled("setup", helpers, locked=True), graded("first", hidden, 0)]
        tests = [graded(f"q{i}", code) for i, code in enumerate(points)]
        own = "void expect(int x) {}\nclass Expect { static void two(int x) {} }\nvoid hidden(int x) {}"
        self.write("a.ipynb", *given, labelled("answer", answer), new_code_cell(own))
        solution = labelled("answer", "int given() { return 2; }", solution=True)
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", *given, solution, *tests))
        returned = nbformat.read(self.folder / "graded/a.ipynb", 4)
        cells = {grade_id(cell): cell for cell in returned.cells}
        for code, test in zip(points, tests, strict=True):
            with self.subTest(code):
                self.assertEqual(points[code], grade.tests[grade_id(test)])
        with self.subTest("notes"):
            notes = [note for note in grade.notes if not note.startswith("the solution misses")]
            self.assertEqual([f"helper redefined: {name}" for name in ("expect", "Expect", "hidden")], notes)
            self.assertNotIn("secret", str(returned))
            nbformat.validate(returned)
        with self.subTest("the line of the test"):
            self.assertIn(f"called from cell {cells['q0'].execution_count}, line 2. Not yet", str(cells["q0"].outputs))
        with self.subTest("verdicts in a long output"):
            self.assertRegex(str(cells["q8"].outputs), "Not yet: 9 is expected.*Right")
        with self.subTest("nbgrader's log"):
            log = mock.Mock()
            self.assertEqual(((2, 2), []), (determine_grade(cells["q9"], log), log.mock_calls))
            self.assertIn("Right.", str(cells["q9"].outputs))

    def test_the_solution_runs_first_and_compile_errors_are_noted(self):
        solution = "int twice(int x) {\n### BEGIN SOLUTION\nreturn 2 * x;\n### END SOLUTION\n}"
        tests = [graded("good", "Check.same(twice(1), 2)"), graded("bad", "Check.same(twice(2), 5).points(2)")]
        assignment = self.write("assignment.ipynb", labelled("answer", solution, solution=True), *tests)
        for name, code in {"a": "int twice(int x) { return x + x }", "b": "int twice(int x) { return y; }"}.items():
            self.write(f"{name}.ipynb", labelled("answer", code))
        with contextlib.redirect_stdout(io.StringIO()) as said, contextlib.redirect_stderr(said):
            self.assertEqual(0, main([str(self.folder), str(assignment)]))
        self.assertEqual(
            [
                "warning: the solution in assignment.ipynb earns only 2 of 4 points, so right answers may lose points too",
                "  bad: 0 of 2. Not yet: 5 is expected, and yours is 4.",
            ],
            said.getvalue().splitlines()[:2],
        )
        doubt = "the solution misses points too: bad"
        self.assertEqual(
            [
                f"compile error: answer (';' expected); {doubt}",
                f"compile error: good (twice cannot be used yet: it needs variable y); {doubt}",
            ],
            [row[-1] for row in self.rows()[1:]],
        )

    @without_the_solutions_run
    def test_an_empty_notebook_gets_neither_points_nor_anything_secret(self):
        answer = labelled("answer", "int secret;", solution=True)
        answer.metadata.solution = "secret"
        answer.outputs = [new_output("stream", text="secret")]
        task = new_markdown_cell("Draw it.\nBEGIN MARK SCHEME\nsecret\nEND MARK SCHEME")
        task.metadata.nbgrader = {"grade_id": "task", "task": True, "points": 3}
        task.attachments = {"secret.png": {"image/png": ""}}
        lenient = graded("points", "// BEGIN HIDDEN TESTS\nint secret;\n// END HIDDEN TESTS")
        self.write("=1+1.ipynb")
        grade_folder(self.folder, self.write("assignment.ipynb", answer, lenient, task))
        notes = "missing answer: answer; passes although an answer is missing: points"
        self.assertEqual([["'=1+1.ipynb", "0.0", "2.0", "0.0", "3.0", notes]], self.rows()[1:])
        self.assertNotIn("secret", (self.folder / "graded/=1+1.ipynb").read_text("utf-8"))

    @without_the_solutions_run
    def test_a_missing_answer_earns_nothing_after_other_answers(self):
        names = "a A b B1 B2 c C d e DE".split()  # answers, and their tests in capitals
        cells = [graded(n, "true") if n.isupper() else labelled(n, STUB, solution=True) for n in names]
        a, d = labelled("a", "int a;"), labelled("d", "int d;")
        self.write("a.ipynb", a, *cells[1:6], new_code_cell("int c;"), cells[6], d)
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", *cells))
        self.assertEqual({"A": 2, "B1": 0, "B2": 0, "C": 2, "DE": 2}, grade.tests)
        doubts = [f"passes although an answer is missing: {name}" for name in ("B1", "B2", "C", "DE")]
        self.assertEqual([f"missing answer: {name}" for name in "bce"] + doubts, grade.notes)

    @without_the_solutions_run
    def test_an_error_does_not_quote_a_hidden_test(self):
        unseen = 'System.err.println("secret"); Check.same(1, 2); int after;'
        lines = ['undeclared.equals("secret")', '"secret".length() / 0', unseen]
        tests = [graded(f"q{i}", f"// BEGIN HIDDEN TESTS\n{line}\n// END HIDDEN TESTS") for i, line in enumerate(lines)]
        self.write("a.ipynb")
        (grade,) = grade_folder(self.folder, self.write("assignment.ipynb", *tests))
        returned = (self.folder / "graded/a.ipynb").read_text("utf-8")
        self.assertEqual(0, grade.points)
        self.assertIn("by zero", returned)
        self.assertIn("Not yet: 2 is expected", returned)
        self.assertNotIn("secret", returned)

    @without_the_solutions_run
    def test_an_error_below_a_hidden_test_names_the_students_line(self):
        tests = [graded(name, f"// BEGIN HIDDEN TESTS\n{name}(new int[4711]) == 0\n// END HIDDEN TESTS") for name in ("last", "sum")]
        self.write("a.ipynb", labelled("answer", "int last(int[] x) {\n  return 1 / x[0];\n}\nint sum(int[] all) {\n  return al[0];\n}"))
        grade_folder(self.folder, self.write("assignment.ipynb", labelled("answer", STUB, solution=True), *tests))
        answer, last, total = (cell.outputs for cell in nbformat.read(self.folder / "graded/a.ipynb", 4).cells)
        self.assertRegex(answer[0].text, r"(?s)cell 1, line 5.*return al\[0\];\n {13}\^\^\n.*did you mean all\?")
        self.assertEqual(["ArithmeticException: / by zero", "    at cell 1, line 2: return 1 / x[0];"], last[0].traceback)
        self.assertEqual(["    at cell 1, line 5: return al[0];"], total[0].traceback[1:])
        self.assertNotIn("4711", str([answer, last, total]))

    @without_the_solutions_run
    def test_a_hidden_test_names_the_method_that_did_not_compile_and_its_line(self) -> None:
        test = graded("half", "// BEGIN HIDDEN TESTS\nhalf(4712) == 2356\n// END HIDDEN TESTS")
        other = labelled("other", "int third(int x) { return x / ; }")
        self.write("a.ipynb", other, labelled("answer", "int half(int x) {\n  int y = x / 2\n  return y;\n}"))
        answers = [labelled(name, STUB, solution=True) for name in ("other", "answer")]
        grade_folder(self.folder, self.write("assignment.ipynb", *answers, test))
        self.assertEqual(
            [
                "CompileError: cannot find symbol: method half",
                "a cell with half did not compile: ';' expected",
                "    at cell 2, line 2: int y = x / 2",
            ],
            nbformat.read(self.folder / "graded/a.ipynb", 4).cells[-1].outputs[0].traceback,
        )

    @without_the_solutions_run
    def test_each_unreadable_file_gets_a_row_and_loses_its_earlier_copy(self):
        damaged = [b"", b"\xff\x00\xfe", b"[]", b"null", b"{}", b'{"cells": {}}', b'{"cells": [1]}', b"[" * 100_000]
        for number, content in enumerate(damaged):
            (self.folder / f"{number}.ipynb").write_bytes(content)
        (self.folder / "graded").mkdir()
        earlier = self.write("graded/0.ipynb")
        self.assertEqual(0, main([str(self.folder), "--timeout", "300", str(SAMPLE)]))
        self.assertEqual([("", "unreadable")] * len(damaged), [(row[1], row[-1][:10]) for row in self.rows()[1:]])
        self.assertFalse(earlier.exists())

    def test_a_notebook_is_read_in_the_encodings_of_windows(self):
        path = self.write("a.ipynb", new_code_cell("// Δ\r\n1"))
        text = path.read_text("utf-8")
        for encoding in ("utf-8-sig", "utf-16"):
            path.write_text(text, encoding)
            self.assertEqual("// Δ\n1", read_cells(path)[0].source)

    def test_a_kernel_that_does_not_start_gives_no_mark(self):
        spec = self.folder / "kernels/grapevine/kernel.json"
        spec.parent.mkdir(parents=True)
        spec.write_text(json.dumps({"argv": [sys.executable, "-c", ""], "display_name": "broken", "language": "java"}))
        self.write("a.ipynb", graded("q", "2"))
        with mock.patch.dict(os.environ, JUPYTER_PATH=str(self.folder)), contextlib.redirect_stderr(io.StringIO()) as said:
            self.assertEqual(1, main([str(self.folder)]))
        self.assertEqual(1, said.getvalue().count("without ASSIGNMENT.ipynb, students can change their tests and points"))
        self.assertEqual([("", "not graded")], [(row[1], row[-1][:10]) for row in self.rows()[1:]])

    def test_a_faulty_assignment_is_refused_before_anything_is_written(self):
        self.write("a.ipynb")
        for why, cells in {
            "no cell has points": [],
            "2 graded cells have the grade_id 'q'": [graded("q", "1"), graded("q", "2")],
            "the points of q are 'two'": [graded("q", "1", "two")],
            "non-solution cell": [graded("q", "// BEGIN SOLUTION\n1\n// END SOLUTION")],
            "No end hidden tests": [graded("q", "// BEGIN HIDDEN TESTS")],
        }.items():
            with self.subTest(why), self.assertRaisesRegex(InputError, why):
                grade_folder(self.folder, self.write("assignment.ipynb", *cells))
        self.assertFalse((self.folder / "graded").exists())


if __name__ == "__main__":
    unittest.main(buffer=True)
