"""From a platform's download to the files to upload. A stand-in replaces the kernel; homework.py uses the real one."""

import contextlib
import copy
import functools
import io
import json
import os
import random
import re
import shutil
import stat
import sys
import tempfile
import unittest
import warnings
import zipfile
from pathlib import Path
from unittest import mock

import nbformat
from nbformat.v4 import new_code_cell, new_markdown_cell, new_output
from nbformat.warnings import DuplicateCellId
from nbgrader import api
from nbgrader.preprocessors import Execute
from nbgrader.utils import compute_checksum

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "wheel"))

import made_up_class as made_up
from effort import LONG, load_tests, long  # noqa: F401
from grapevine_kernel.grading import students, workspace
from grapevine_kernel.grading.__main__ import main
from grapevine_kernel.grading.archives import UniquePaths
from grapevine_kernel.grading.graded_folder import graded_folder
from grapevine_kernel.grading.layouts import platform_origins
from grapevine_kernel.grading.notebooks import grade_id, read_assignment
from grapevine_kernel.grading.pictures import attach_pictures, limit_pictures
from made_up_class import HARD_CODED, RIGHT, WRONG, Canvas, Moodle, Student, read_table, table, work, zipped

ASSIGNMENT, POINTS = "source/averaging/averaging.ipynb", Path("download-graded/points.csv")
STORED = Path(__file__).resolve().parents[1] / "resources/stored"
api.get_alembic_version = functools.cache(api.get_alembic_version)  # it starts a process for each new gradebook


class Course(unittest.TestCase):
    """A folder with the guide's assignment."""

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.addCleanup(os.chdir, Path.cwd())
        self.folder = Path(scratch.name, "course")
        (self.folder / ASSIGNMENT).parent.mkdir(parents=True)
        os.chdir(self.folder)
        exec(made_up.guide_blocks("python")[0], {})
        self.released = json.loads(nbformat.writes(nbformat.v4.new_notebook(cells=read_assignment(Path(ASSIGNMENT)))))
        self.executed, self.before_a_run = [], lambda: None
        kernel = mock.patch.object(Execute, "preprocess", lambda *arguments: self.execute(*arguments))
        kernel.start()
        self.addCleanup(kernel.stop)

    def execute(self, executor, notebook, resources, _):
        """Knows what Java would make of the answers that these tests use."""
        self.before_a_run()
        cells = {grade_id(cell): cell for cell in notebook.cells}
        answer = cells["average"].source
        self.executed.append(answer)
        is_right = "/ 3" in answer or ("/ parts" in answer and Path(resources["metadata"]["path"], "n.txt").exists())
        for number, cell in enumerate((cell for cell in notebook.cells if cell.cell_type == "code"), 1):
            cell.execution_count = number
        for test, passes in ("four-clients", is_right or answer == HARD_CODED), ("five-clients", is_right):
            cells[test].outputs = [new_output("execute_result", {"text/plain": str(passes).lower()})]
        if answer.endswith("x }"):
            cells["average"].outputs = [new_output("error", ename="CompileError", evalue="';' expected", traceback=[])]
        if "// slow" in answer and executor.timeout < 100:
            cells["five-clients"].outputs = [new_output("error", ename="CellTimeoutError", evalue="", traceback=[])]
        if ".chart(" in cells["plot"].source:
            cells["plot"].outputs = [new_output("display_data", {"image/png": "AAAA"})]
        executor.finished = len(notebook.cells)

    def hand_in(self, *answers, platform=Moodle):
        """Students 1, 2 and so on, each with an answer, or with files."""
        files = [a if isinstance(a, dict) else {"a.ipynb": work(self.released, average=a)} for a in answers]
        self.everybody = {n: Student(f"Zoë {'ABCDEFG'[n - 1]}", own, None) for n, own in enumerate(files, 1)}
        self.arguments = made_up.download(self.folder, platform, self.everybody)

    def grade(self, *options, status=0, arguments=None):
        self.executed.clear()
        with contextlib.redirect_stdout(io.StringIO()) as said, contextlib.redirect_stderr(said):
            self.assertEqual(status, main([*(arguments or self.arguments), *options]), said.getvalue())
        return said.getvalue()

    def column(self, name, path=POINTS):
        return [row[name] for row in read_table(path)]

    def enter(self, index, rows=None, **cells):
        rows = copy.deepcopy(rows) if rows else read_table(POINTS)
        rows[index].update(cells)
        header = list(rows[index])
        POINTS.write_bytes(table([header, *([row.get(name, "") for name in header] for row in rows)]))

    def edit_assignment(self, old, new):
        text = Path(ASSIGNMENT).read_text("utf-8")
        self.assertIn(old, text)
        Path(ASSIGNMENT).write_text(text.replace(old, new), "utf-8")

    def generate(self):
        """What `nbgrader generate_assignment` leaves for the form."""
        Path("nbgrader_config.py").write_text("c = get_config()\n")
        with self.book() as book:
            book.add_assignment("averaging")
            book.add_notebook("averaging", "averaging")
            for name, points in ("four-clients", 1), ("five-clients", 2), ("plot", 1), ("reason", 2):
                book.add_grade_cell(name, "averaging", "averaging", max_score=points, cell_type="code")
            book.add_solution_cell("reason", "averaging", "averaging")

    def book(self):
        return api.Gradebook(f"sqlite:///{self.folder}/gradebook.db")

    def in_form(self, cell, student, **values):
        with self.book() as book:
            grade = book.find_grade(cell, "averaging", "averaging", f"moodle-{student}")
            for name, value in values.items():
                setattr(grade, name, value)
                grade.needs_manual_grade = grade.manual_score is None and grade.auto_score is None  # as the form does
            book.db.commit()
            return grade.auto_score, grade.manual_score, grade.needs_manual_grade


class WhatIsHandedIn(Course):
    def test_thirty_untidy_students_get_their_known_marks_on_each_platform(self):
        for platform in Moodle, Canvas:
            with self.subTest(platform.__name__):
                everybody = made_up.students(self.released)
                self.arguments = made_up.download(self.folder, platform, everybody)
                self.assertIn("26 of 31 students graded", self.grade())
                made_up.check_points(self.folder, everybody)
                self.assertEqual([125], list(platform.imported_marks("download-graded/upload/marks.csv")))
                made_up.enter_marks(self.folder, everybody)
                self.assertNotIn("warning", self.grade())
                self.assertEqual([], self.executed)
                made_up.check_upload(self.folder, platform, everybody)
                self.assertEqual(["course"], os.listdir(self.folder.parent))
                self.assertTrue(POINTS.read_bytes().startswith(b"\xef\xbb\xbfsubmission,points,of,four-clients,five-clients,by hand,notes,"))
                shutil.rmtree("download-graded")

    def test_the_platforms_other_layouts_are_recognised(self):
        for name, expected in {
            "Ann Lee_7_assignsubmission_file_/hw/a.ipynb": ("Moodle", "7", "Ann Lee", "hw/a.ipynb"),
            "Ann Lee_7_assignsubmission_file_a_1.ipynb": ("Moodle", "7", "Ann Lee", "a_1.ipynb"),
            "Ann Lee_7_assignsubmission_onlinetext/onlinetext.html": ("Moodle", "7", "Ann Lee", "onlinetext.html"),
            "week 1/Ann Lee_7_assignsubmission_file/B_8_assignsubmission_file/a": ("Moodle", "7", "Ann Lee", "B_8_assignsubmission_file/a"),
            "leeann_7_80_9_10_a.ipynb": ("Canvas", "7", "leeann", "9_10_a.ipynb"),
            "week 1/lee_ann_late_7_80_a.ipynb": ("Canvas", "7", "lee_ann", "a.ipynb"),
            "leeann_LATE_7_text.html": ("Canvas", "7", "leeann", "text.html"),
            "LATE_anon_x7Yz2_80_a.ipynb": ("Canvas", "anon_x7Yz2", "", "a.ipynb"),
            "anon_12345_80_a.ipynb": ("Canvas", "anon_12345", "", "a.ipynb"),
        }.items():
            with self.subTest(name):
                origin = platform_origins([name])[name]
                self.assertEqual(expected, (*origin.owner, origin.file))

    def test_names_with_dates_or_numbers_are_not_taken_for_canvas(self):
        for names in (
            ["ada_2026_10_a.ipynb", "bob_2026_11_a.ipynb"],
            ["hw_1_2026_ada.ipynb", "hw_1_2026_bob.ipynb"],
            [f"hw_1_{number}_x.ipynb" for number in range(101, 105)],
            ["ada_1_2_a.ipynb", "bob.ipynb"],
            ["ada/hw_1_2_a.ipynb", "bob/hw_3_4_a.ipynb"],
        ):
            self.assertEqual({}, platform_origins(names), names)

    def test_another_zip_has_a_row_for_each_folder_or_file_at_its_top(self):
        right, wrong = work(self.released), work(self.released, average=WRONG)
        files = {"all/ada/1.ipynb": wrong, "all/ada/2.ipynb": right, "all/bob.json": right, "all/cy/a.pdf": "", "all/dee/": ""}
        Path("download.zip").write_bytes(zipped(files))
        self.grade(arguments=["download.zip", ASSIGNMENT])
        notes = ["2 versions: 2.ipynb counts, not 1.ipynb (0)", "", "no notebook, only: a.pdf", "nothing in the download"]
        self.assertEqual([["ada", "bob.json", "cy", "dee"], ["3.0", "3.0", "", ""], notes], list(map(self.column, ("student", "points", "notes"))))

    def test_an_unpacked_download_gives_the_same_rows_and_a_stray_file_gets_its_own(self):
        self.hand_in(RIGHT, {"hw.zip": zipped({"a.ipynb": work(self.released, average=HARD_CODED)})})
        shutil.unpack_archive("download.zip", "in")
        Path("in/by mail.ipynb").write_bytes(work(self.released))
        self.grade(arguments=["in", ASSIGNMENT])
        found = [self.column(name, "in/graded/points.csv") for name in ("id", "points", "notes")]
        self.assertEqual([["1", "2", ""], ["3.0", "1.0", "3.0"], ["", "", "its name does not say whose it is"]], found)

    def test_a_plain_folder_has_a_row_for_each_notebook_and_names_the_other_files(self):
        right = work(self.released)
        Path("in/ada").mkdir(parents=True)
        for name, content in {"ada/1.ipynb": right, "ada/1.json": right, "b.zip": zipped({"b.ipynb": right}), "c.pdf": b"", "d.json": b"{}"}.items():
            Path("in", name).write_bytes(content)
        self.assertIn("files that are no notebooks: c.pdf, d.json\n", self.grade(arguments=["in", ASSIGNMENT]))
        self.assertEqual(["ada/1.ipynb", "ada/1.json", "b.zip/b.ipynb"], self.column("submission", "in/graded/points.csv"))
        self.assertEqual(["1.ipynb", "1.json.ipynb"], sorted(os.listdir("in/graded/ada")))

    def test_a_plain_folder_or_zip_gives_the_feedback_of_a_platforms_download(self):
        files = {"ada/a.ipynb": work(self.released, average=HARD_CODED), "bob/a.ipynb": work(self.released)}
        self.hand_in({"a.ipynb": files["ada/a.ipynb"]})
        Path("plain.zip").write_bytes(zipped(files))
        shutil.unpack_archive("plain.zip", "in")
        returned = []
        for source, results in ("download.zip", "download-graded"), ("plain.zip", "plain-graded"), ("in", "in/graded"):
            self.grade(arguments=[source, ASSIGNMENT])
            points = Path(results, "points.csv")
            rows = read_table(points)
            rows[0].update(plot="1", reason="1.5")
            points.write_bytes(table([list(rows[0]), *(list(row.values()) for row in rows)]))
            self.assertIn("feedback for 1 to", self.grade(arguments=[source, ASSIGNMENT]))
            with zipfile.ZipFile(Path(results, "upload/feedback.zip")) as feedback:
                (name,) = feedback.namelist()
                returned.append([cell.source for cell in nbformat.reads(feedback.read(name).decode(), 4).cells])
        self.assertEqual(("ada/a.ipynb", [returned[0]] * 3), (name, returned))
        self.assertIn("**Your mark: 3.5 of 6 points.**", returned[0][0])
        self.assertEqual(2, len(self.column("total", points)), "the feedback is no submission")

    def test_a_blank_answer_earns_nothing_if_cells_were_only_added_to_other_questions(self):
        notebook = json.loads(work(self.released, reason=None))
        notebook["cells"].insert(0, new_markdown_cell("By Zoë"))
        self.hand_in({"a.ipynb": json.dumps(notebook).encode()})
        self.grade()
        self.assertEqual([["0.0"], ["1.0"]], [self.column("reason"), self.column("by hand")])

    def test_among_equal_versions_the_fuller_answer_counts_and_only_five_run(self):
        texts = [None, "Short.", "A longer reason."]
        self.hand_in(
            {f"{n}.ipynb": work(self.released, reason=text, average=RIGHT + " " * 40 * (3 - n) + "//") for n, text in enumerate(texts)},
            {f"{n}.ipynb": work(self.released, reason="x" * n) for n in range(1, 8)},
        )
        self.grade()
        first, second = self.column("notes")
        self.assertEqual("3 versions: 2.ipynb counts, not 1.ipynb (3), 0.ipynb (3)", first)
        self.assertRegex(second, "^5 versions: 7.ipynb counts.*; not run, past 5 versions: 1.ipynb, 2.ipynb$")

    def test_an_answer_in_the_wrong_place_is_kept_and_left_to_mark(self):
        in_question, in_comment = (json.loads(work(self.released, reason=None)) for _ in range(2))
        in_question["cells"][4]["source"] = "".join(in_question["cells"][4]["source"]) + "\nIt halves."
        in_comment["cells"].append(new_code_cell("// It halves."))
        self.hand_in(*({"a.ipynb": json.dumps(notebook).encode()} for notebook in (in_question, in_comment)))
        self.grade()
        self.assertEqual([["", ""], ["3.0", "3.0"]], [self.column("reason"), self.column("by hand")])
        self.assertIn("It halves.", Path("download-graded/Zoë A_1/a.ipynb").read_text("utf-8"))

    def test_no_odd_value_in_a_notebook_stops_the_class(self):
        odd = [None, 7, "", "\ud800", [], [1], ["\ud800"], {}, {"a": 1}, {"a.png": {"image/png": None}}, "cell-0"]
        self.generate()
        for seed in range(40 if LONG else 2):
            chance, notebooks = random.Random(seed), [json.loads(work(self.released, reason=None)) for _ in range(7)]
            for cell in (cell for notebook in notebooks for cell in notebook["cells"]):
                field = chance.choice(["id", "attachments", "metadata", "outputs", "grade_id", "points", "checksum", "source"])
                value = chance.choice(odd if field != "source" or chance.random() < 0.1 else ["\ud800", ""])
                (cell["metadata"]["nbgrader"] if field in ("grade_id", "points", "checksum") else cell)[field] = value
            self.hand_in(*({"a.ipynb": json.dumps(notebook).encode()} for notebook in notebooks))
            with self.subTest(seed=seed), warnings.catch_warnings(), mock.patch.object(nbformat, "get_logger") as log:
                warnings.simplefilter("error", DuplicateCellId)
                self.grade()
                self.assertEqual((7, []), (len(self.column("id")), log.mock_calls))

    def test_a_student_whose_files_cannot_be_written_is_named_and_the_others_are_graded(self):
        self.generate()
        self.hand_in(RIGHT, HARD_CODED)
        Path("submitted").mkdir()
        Path("submitted/moodle-1").touch()
        self.grade(status=1)
        self.assertEqual([["3.0", "1.0"], ["not written", ""]], [self.column("points"), [n[:11] for n in self.column("notes")]])


class Unpacking(Course):
    def test_what_is_past_a_students_limit_is_named_and_the_notebook_is_graded(self):
        right, deep = work(self.released), b""
        for name in "e.txt", "d.zip", "c.zip", "b.zip":
            deep = zipped({name: deep})
        many, large = zipped(dict.fromkeys(map(str, range(30)), "")), bytes(1_100_000)
        others = [{"many.zip": many}, {"bomb.zip": zipped({"zeros": large})}, {"0.mp4": large}, {"a.zip": deep}]
        self.hand_in(*({"z.ipynb": right, **files} for files in others))
        with mock.patch.object(students, "STUDENT_LIMIT", (20, 1)):
            self.grade()
        self.assertEqual(["3.0"] * 4, self.column("points"))
        self.assertEqual(
            [
                "not unpacked: many.zip (past the limit of 20 files for a student)",
                "not unpacked: bomb.zip (past the limit of 1 MB for a student)",
                "not unpacked: 0.mp4 (past the limit of 1 MB for a student)",
                "not unpacked: a.zip/b.zip/c.zip/d.zip (past the limit of 3 zip files inside each other)",
            ],
            self.column("notes"),
        )

    def test_a_download_that_is_too_large_or_no_zip_is_refused_before_anything_is_written(self):
        self.hand_in(RIGHT, {"zeros": bytes(1_100_000)})
        with mock.patch.object(students, "CLASS_LIMIT", (20, 1)):
            self.assertIn("past the limit of 1 MB for a class", self.grade(status=1))
        Path("download.zip").write_bytes(Path("download.zip").read_bytes()[:-30])
        self.assertIn("not a zip file, or cut off", self.grade(status=1))
        self.assertEqual(["download.zip", "source", "worksheet.csv"], sorted(os.listdir()))

    def test_links_passwords_other_methods_and_false_sizes_are_named(self):
        def packed(**fields):
            buffer = io.BytesIO()
            with zipfile.ZipFile(buffer, "w") as archive:
                archive.writestr("a.ipynb", work(self.released))
                for name, value in fields.items():
                    setattr(archive.getinfo("a.ipynb"), name, value)
            return {"z.zip": buffer.getvalue()}

        self.hand_in(packed(external_attr=stat.S_IFLNK << 16), packed(flag_bits=1), packed(compress_type=12), packed(file_size=9))
        self.grade()
        reasons = "it is a link", "it needs a password", "it is compressed with another method than Deflate", "it is damaged"
        self.assertEqual([f"not unpacked: z.zip/a.ipynb ({reason})" for reason in reasons], self.column("notes"))

    def test_a_name_in_utf_8_without_its_flag_is_read_rightly(self):
        content = zipped({"ZoXX_1_assignsubmission_file/a.ipynb": work(self.released)})
        Path("download.zip").write_bytes(content.replace(b"ZoXX", "Zoë".encode()))
        self.grade(arguments=["download.zip", ASSIGNMENT])
        self.assertEqual(["Zoë"], self.column("student"))

    def test_any_names_give_different_paths_inside_the_folder_that_windows_accepts(self):
        pieces = ["..", ".", "", "a", "A", "a.", "a ", "C:", "nul", "COM1.txt", "x" * 300, "\0", "a*", "a-2", "é"]
        for seed in range(200):
            chance, paths = random.Random(seed), UniquePaths()
            found = [paths.new(chance.choices(pieces, k=chance.randint(1, 3))) for _ in range(12)]
            files, folders = [str(path).lower() for path in found], {str(up).lower() for path in found for up in path.parents}
            self.assertTrue(len(set(files)) == 12 and folders.isdisjoint(files), seed)
            for part in (part for path in found for part in path.parts):
                self.assertRegex(part, r"(?i)^(?!nul$|com1\.)[^:*\0/\\]{0,70}[^. :*\0]$", seed)

    def test_any_damage_to_a_students_zip_leaves_the_student_a_row(self):
        whole = zipped({"hw/a.ipynb": work(self.released), "b.zip": zipped({"n.txt": "3"})})
        for seed in range(3000 if LONG else 100):
            chance, damaged = random.Random(seed), bytearray(whole)
            for _ in range(chance.randint(1, 4)):
                damaged[-chance.randint(1, chance.choice([130, len(whole)]))] = chance.choice([0, 255, chance.randrange(256)])
            self.hand_in({"z.zip": bytes(damaged)})
            with self.subTest(seed=seed), workspace.temporary_workspace() as space:
                (student,) = students.collect(Path("download.zip"), [], space.scratch()).students
                self.assertEqual("z.zip", student.uploads[0].label)


class PrivateCopies(Course):
    """Each answer prints the files in and above its folder, and spoils them. It fails if it finds another's result."""

    def setUp(self):
        super().setUp()
        temporary = mock.patch.object(tempfile, "tempdir", str(self.folder.parent))  # so that answers spoil only this test's files
        temporary.start()
        self.addCleanup(temporary.stop)

    def execute(self, executor, notebook, resources, manager):
        super().execute(executor, notebook, resources, manager)
        cells, here = {grade_id(cell): cell for cell in notebook.cells}, Path(resources["metadata"]["path"]).resolve()
        files = [path for path in here.parent.rglob("*") if path.is_file()]
        self.seen.append(sorted(path.name for path in files))
        text = " ".join(path.read_text("latin-1") for path in files)
        cells["average"].outputs = [new_output("stream", text=" ".join(re.findall(r"of-\w+", text)))]
        if "a result" in text:
            cells["four-clients"].outputs = [new_output("execute_result", {"text/plain": "false"})]
        for path in (*(path for path in files if path.suffix == ".txt"), here / "result.txt", here.parent / "result.txt"):
            path.write_text("a result")

    def lay_out(self, folder, files):
        self.seen = []
        for name, content in files.items():
            Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, name).write_bytes(content)

    def test_a_class_gets_the_same_marks_in_any_order_and_a_second_time(self):
        layouts = ["{n}-{file}", "{n}/{file}", "all/{n}-{file}", "all/{n}/hw/{file}", "S_{n}_assignsubmission_file/{file}", "s_{n}_{n}{size}_{file}"]
        everybody = [("ada", RIGHT, "3.0"), ("bob", HARD_CODED, "1.0"), ("cy", WRONG, "0.0")]
        for seed in range(len(layouts) * (20 if LONG else 2)):
            chance, layout, folder = random.Random(seed), layouts[seed % len(layouts)], Path(f"class{seed}")
            order, files = chance.sample(everybody, len(everybody)), {}
            for n, (name, answer, _) in enumerate(order, 1):
                own = {"a.ipynb": work(self.released, average=answer, reason=f"of-{name}"), "own.txt.bak": f"of-{name}".encode(), "n.txt": b"3"}
                files.update({layout.format(n=n, file=file, size=len(file)): content for file, content in own.items()})
            if seed == len(layouts):
                Path("source/averaging/given.txt").write_text("for all")
            self.lay_out(folder, files)
            for options in (), chance.choice([(), ("--force",)]):
                with self.subTest(seed=seed, options=options):
                    self.grade(*options, arguments=[str(folder), ASSIGNMENT])
                    self.assertEqual([points for *_, points in order], self.column("points", folder / "graded/points.csv"))
                    returned = [set(re.findall(r"of-(\w+)", path.read_text("utf-8"))) for path in sorted(folder.glob("graded/**/*.ipynb"))]
                    self.assertEqual([{name} for name, *_ in order], returned)
                    left = [path for path in folder.rglob("*") if path.is_file() and "graded" not in path.parts]
                    self.assertEqual(files, {path.relative_to(folder).as_posix(): path.read_bytes() for path in left})
        self.assertEqual([], list(Path().rglob("result.txt")))

    def test_a_notebook_gets_the_files_of_its_own_folder_and_those_of_nobody_are_named(self):
        right, helper = work(self.released), nbformat.writes(nbformat.v4.new_notebook(cells=[new_code_cell("int n;")])).encode()
        self.lay_out("in", {"a/hw/1.ipynb": right, "a/hw/2.ipynb": right, "a/hw/lib.ipynb": helper, "a/n.txt": b"", "b.ipynb": right, "c/c.pdf": b"", "x.txt": b""})
        self.assertRegex(self.grade(arguments=["in", ASSIGNMENT]), "warning: no notebook gets these files[^;]*; put a student's file into a folder.*: c/c.pdf, x.txt\n")
        own = ["lib.ipynb", "n.txt"]
        self.assertEqual([[], ["1.ipynb", *own], ["2.ipynb", *own], own, ["b.ipynb"]], self.seen)

    def test_loose_files_reach_a_single_notebook_and_count_as_the_teachers_beside_the_assignment_or_without_one(self):
        self.edit_assignment("# Averaging on a ring", "Read x.txt.")
        right = work(self.released)
        for folder, others, assignment in (
            ("single", {}, [ASSIGNMENT]),
            ("without", {"b.json": right}, []),
            ("beside", {"b.json": right, "c.zip": zipped({"c.ipynb": right}), "hw.ipynb": Path(ASSIGNMENT).read_bytes()}, ["beside/hw.ipynb"]),
        ):
            with self.subTest(folder):
                self.lay_out(folder, {"a.ipynb": right, "x.txt": b"", **others})
                self.assertNotIn("warning", self.grade(arguments=[folder, *assignment]))
                self.assertEqual(["a.ipynb", "x.txt"], self.seen[len(assignment)])


class AssignmentAmongSubmissions(Course):
    """An answer with the comment "reads PATTERN" needs such files, each with a 7. The tests check every file *.case."""

    def execute(self, executor, notebook, resources, manager):
        super().execute(executor, notebook, resources, manager)
        cells, here = {grade_id(cell): cell for cell in notebook.cells}, Path(resources["metadata"]["path"])
        cells["average"].outputs = [new_output("stream", text=" ".join(f"sees:{path.name}" for path in here.rglob("*")))]
        for name, cell in cells.items():
            for pattern in re.findall(r"reads (\S+)", cell.source):
                if {path.read_bytes() for path in here.glob(pattern)} != {b"7"}:
                    cells["five-clients" if name == "average" else name].outputs = [new_output("error", ename="IOException", evalue="", traceback=[])]
        if any(path.read_bytes() != b"7" or cells["average"].source == HARD_CODED for path in here.glob("*.case")):
            cells["four-clients"].outputs = [new_output("execute_result", {"text/plain": "false"})]

    def reads(self, pattern):
        return work(self.released, average=f"{RIGHT} // reads {pattern}")

    def grade_beside(self, files, solution="factor.txt"):
        """Grades twice, since saved results must give the same rows and warnings."""
        self.edit_assignment("int n = x.length;", f"int n = x.length; /* reads {solution} */")
        for name, content in {"hw.ipynb": Path(ASSIGNMENT).read_bytes(), "factor.txt": b"7", **files}.items():
            Path("in", name).parent.mkdir(parents=True, exist_ok=True)
            Path("in", name).write_bytes(content)
        (said, rows), (again, saved) = ((self.grade(arguments=["in", "in/hw.ipynb"]), read_table("in/graded/points.csv")) for _ in range(2))
        self.assertEqual(([], rows, re.findall("warning.*", said)), (self.executed, saved, re.findall("warning.*", again)))
        return said, [(row["points"], row["notes"]) for row in rows]

    def test_files_that_nobody_needs_are_withheld_and_replace_no_students_own(self):
        files = {"ann.ipynb": work(self.released, average=WRONG), "bob.zip": zipped({"b.ipynb": self.reads("mine.txt"), "mine.txt": "7"})}
        said, rows = self.grade_beside({**files, "cy.zip": zipped({"a.java": ""}), "ring/a.java": b"", "mine.txt": b"3"})
        self.assertEqual([("0.0", ""), ("3.0", "other files: bob.zip/mine.txt")], rows)
        self.assertEqual({"ann.ipynb", "factor.txt"}, set(re.findall(r"sees:([\w.]+)", Path("in/graded/ann.ipynb").read_text("utf-8"))))
        self.assertRegex(said, "\nwarning: .*could be anybody's.*: cy.zip, mine.txt, ring\n")
        self.assertRegex(said, "\nevery notebook gets .*: factor.txt\n")

    def test_a_notebook_that_needs_a_withheld_file_keeps_its_points_and_its_plot(self):
        files = {"a.ipynb": self.reads("extra/*"), "b.ipynb": work(self.released, plot="draw(); // reads extra/*"), "extra/1.txt": b"7"}
        self.assertEqual([("3.0", "ran with files that could be anybody's: extra")] * 2, self.grade_beside(files)[1])

    def test_files_that_the_solution_reads_without_naming_them_are_shared_and_named(self):
        said, rows = self.grade_beside({"a/a.ipynb": self.reads("part*"), "a/part1": b"3", "b.ipynb": self.reads("part*"), "part1": b"7"}, "part*")
        self.assertEqual([("3.0", "replaced by a different file beside the assignment: a/part1"), ("3.0", "")], rows)
        self.assertRegex(said, "warning: every notebook gets .*: factor.txt, part1\n")

    def test_a_test_that_loops_over_files_does_not_pass_for_lack_of_them(self):
        files = {"a.ipynb": work(self.released), "b.ipynb": work(self.released, average=HARD_CODED), "1.case": b"7"}
        self.assertEqual([("3.0", ""), ("0.0", "")], self.grade_beside(files)[1])

    def test_only_a_replaced_file_with_other_content_gets_a_note(self):
        files = {f"{name}/a.ipynb": self.reads("factor.txt") for name in "abc"}
        said, rows = self.grade_beside({**files, "a/factor.txt": b"7", "b/factor.txt": b"3", "c/factor.txt/x": b"7"})
        note = "replaced by a different file beside the assignment: "
        self.assertEqual([("3.0", ""), ("3.0", f"{note}b/factor.txt"), ("3.0", f"{note}c/factor.txt/x")], rows)
        self.assertNotIn("warning", said)

    def test_a_loose_file_that_the_assignment_mentions_costs_nobody_who_has_their_own(self):
        files = {"ann.ipynb": work(self.released), "bob.zip": zipped({"b.ipynb": self.reads("mine.txt"), "mine.txt": "7"}), "mine.txt": b"3"}
        _, (_, bob) = self.grade_beside(files, "factor.txt and hand in mine.txt")
        self.assertEqual("3.0", bob[0])
        self.assertIn("did better with its own file than with the one beside the assignment: bob.zip/mine.txt", bob[1])

    def test_the_teachers_data_reach_an_unpacked_download(self):
        _, rows = self.grade_beside({f"S_{n}_assignsubmission_file/a.ipynb": self.reads("factor.txt") for n in (1, 2)})
        self.assertEqual([("3.0", "")] * 2, rows[:2])

    def test_a_cut_off_notebook_is_called_unreadable_and_the_teachers_data_are_not_listed_with_it(self):
        right = work(self.released)
        said, _ = self.grade_beside({"a.ipynb": right, "b.ipynb": right, "dee.ipynb.txt": right[:-30]})
        self.assertIn("files that are no notebooks: dee.ipynb.txt\n", said)
        self.assertEqual(["named like notebooks, but unreadable, so not graded: dee.ipynb.txt"], re.findall("warning: (.*)", said))


class GradingAgain(Course):
    def test_an_interrupted_class_has_its_finished_marks_and_goes_on(self):
        self.hand_in(RIGHT, HARD_CODED, WRONG)
        self.before_a_run = mock.Mock(side_effect=[None, None, KeyboardInterrupt, None, None])
        self.assertRaises(KeyboardInterrupt, self.grade)
        self.assertEqual([["3.0", "", ""], ["", "not graded yet", "not graded yet"]], [self.column("points"), self.column("notes")])
        self.assertRegex(self.grade(), r"(?s)\[1/3\].*\[2/3\].*\[3/3\].*results reused: 1,")
        self.assertEqual(([HARD_CODED, WRONG], ["3.0", "1.0", "0.0"]), (self.executed, self.column("points")))

    def test_a_notebook_runs_again_if_anything_changes_that_it_depends_on(self):
        slow = work(self.released, average=f"{RIGHT} // slow")
        self.hand_in({"a.ipynb": slow}, {"a.ipynb": work(self.released), "n.txt": b"3"})

        def runs(*options):
            self.grade(*options)
            return len(self.executed)

        self.assertEqual([3, 0, 0, 1, 0, 3], [runs(), runs(), runs("--timeout=9"), runs("--timeout=0"), runs(), runs("--force")])
        self.hand_in({"a.ipynb": slow}, {"a.ipynb": work(self.released), "n.txt": b"4"})
        self.assertEqual(1, runs())
        Path("source/averaging/data.csv").write_text("1")
        self.assertEqual(3, runs())
        self.edit_assignment("1e-9", "1e-8")
        self.assertEqual([3, 0], [runs(), runs()])

    def test_a_folder_or_a_kernel_that_cannot_be_cleaned_up_costs_no_mark(self):
        self.hand_in(RIGHT, HARD_CODED)
        execute = self.execute

        def fails_to_close(*arguments):
            execute(*arguments)
            raise PermissionError("Sharing violation")

        self.execute = fails_to_close
        with mock.patch.object(Path, "rmdir", side_effect=PermissionError("Sharing violation")), self.assertLogs():
            with mock.patch.object(workspace, "PATIENCE", 0), mock.patch.object(tempfile, "tempdir", str(self.folder.parent)):
                self.assertRegex(self.grade(), "warning: the temporary folder .* could not be deleted: Sharing violation")
        self.assertEqual(["3.0", "1.0"], self.column("points"))

    def test_a_table_that_excel_holds_open_is_named_and_no_result_is_lost(self):
        self.hand_in(RIGHT, HARD_CODED)
        replace = Path.replace

        def refuse(path, target):
            if target.name == "points.csv" and self.executed:
                raise PermissionError()
            return replace(path, target)

        with mock.patch.object(Path, "replace", refuse), mock.patch("time.sleep"):
            self.assertIn("points.csv cannot be replaced; if a program such as Excel has it open", self.grade(status=1))
        self.assertNotIn("warning", self.grade())
        self.assertEqual(([], ["3.0", "1.0"]), (self.executed, self.column("points")))

    def test_two_calls_at_once_are_refused(self):
        self.hand_in(RIGHT)
        with graded_folder(POINTS.parent):
            self.assertIn("another call of grade", self.grade(status=1))

    def test_a_comment_typed_into_a_graded_notebook_reaches_the_student_and_is_never_lost(self):
        self.hand_in(RIGHT)
        self.grade()
        path = Path("download-graded/Zoë A_1/a.ipynb")
        path.write_text(path.read_text("utf-8").replace("constant factor.", "constant factor. Well seen!"), "utf-8")
        self.enter(0, plot="1", reason="2")
        self.grade()
        self.assertIn("Well seen!", str(Moodle.imported_feedback("download-graded/upload/feedback.zip", None)))
        self.hand_in(WRONG)
        self.assertRegex(self.grade(), r"warning: files that may hold changes of yours .*a-1\.ipynb")
        self.assertIn("Well seen!", Path("download-graded/earlier/Zoë A_1/a-1.ipynb").read_text("utf-8"))


class TeachersMarks(Course):
    def setUp(self):
        super().setUp()
        self.generate()
        self.hand_in(RIGHT, HARD_CODED, {"a.pdf": b"text"})
        self.grade()

    def test_the_form_gets_the_results_and_its_marks_and_comments_go_to_the_student(self):
        self.assertEqual([(0, None, False), (None, None, True)], [self.in_form("five-clients", 2), self.in_form("plot", 2)])
        self.assertIn("image/png", Path("autograded/moodle-2/averaging/averaging.ipynb").read_text("utf-8"))
        self.in_form("plot", 2, manual_score=0.5)
        self.in_form("reason", 2, manual_score=2, extra_credit=1)
        with self.book() as book:
            book.find_comment("reason", "averaging", "averaging", "moodle-2").manual_comment = "Clear."
            self.assertEqual(("Zoë", "B"), (book.find_student("moodle-2").first_name, book.find_student("moodle-2").last_name))
            book.db.commit()
        self.grade("--force")
        self.assertEqual((["", "4.5", ""], {2: 75}), (self.column("total"), Moodle.imported_marks("download-graded/upload/marks.csv")))
        self.assertIn("**2 of 2 points.** **Comment:** Clear.", str(Moodle.imported_feedback("download-graded/upload/feedback.zip", None)))
        self.assertEqual((None, 0.5, False), self.in_form("plot", 2))
        os.remove("gradebook.db")
        self.grade()
        feedback = str(Moodle.imported_feedback("download-graded/upload/feedback.zip", None))
        self.assertRegex(feedback, r"4\.5 of 6 points.*On the platform, that is 75\.00 of 100\.00.*Clear\.")

    def test_marks_survive_a_corrected_test_a_new_notebook_and_a_new_gradebook(self):
        self.enter(1, plot="1", reason="0", **{"five-clients": "1.5", "my remark": "talk to her"})
        self.enter(2, plot="1", reason="1", **{"four-clients": "1", "five-clients": "0"})
        self.edit_assignment("1e-9", "1e-8")
        self.grade()
        self.assertIn("your mark counts: five-clients (the test gives 0)", self.column("notes")[1])
        os.remove("gradebook.db")
        self.generate()
        self.hand_in(RIGHT, WRONG, {"a.pdf": b"text"})
        self.grade()
        self.assertEqual([["", "1.0", "1.0"], ["", "talk to her", ""]], [self.column("plot"), self.column("my remark")])
        self.assertIn("marked before the work or its points changed: five-clients, plot, reason", self.column("notes")[1])
        self.assertEqual((0, 1.5, True), self.in_form("five-clients", 2))
        self.enter(1, notes="", **{"five-clients": ""})
        self.grade()
        self.assertEqual(("1.0", (0, None, False)), (self.column("total")[1], self.in_form("five-clients", 2)))

    def test_marks_for_earlier_work_or_other_points_are_not_uploaded_until_they_are_confirmed(self):
        self.enter(0, plot="1", reason="2")
        self.enter(2, **dict.fromkeys(["four-clients", "five-clients", "plot", "reason"], "0"))
        self.grade()
        self.hand_in(RIGHT, HARD_CODED, RIGHT)
        self.assertRegex(self.grade(), r"warning: marked before the work or its points changed, .*: Zoë C \(3\)\n")
        self.assertEqual({1: 100}, Moodle.imported_marks("download-graded/upload/marks.csv"))
        self.edit_assignment('"points": 1,', '"points": 3,')
        self.grade()
        self.assertEqual(["", "", ""], self.column("total"))
        self.enter(0, notes="")
        self.assertNotIn("Zoë A (1)", self.grade())
        self.assertEqual(["8.0", "", ""], self.column("total"))

    def test_the_form_shows_an_outdated_mark_as_unresolved_which_outlasts_the_folder_of_results(self):
        self.enter(1, plot="1", reason="2")
        self.enter(2, **dict.fromkeys(["four-clients", "five-clients", "plot", "reason"], "1"))
        self.grade()
        self.hand_in(RIGHT, RIGHT, {"a.pdf": b"new!"})
        self.grade()
        self.assertEqual((["", "", ""], (None, 1, True)), (self.column("total"), self.in_form("plot", 2)))
        shutil.rmtree("download-graded")
        self.grade()
        self.assertEqual("", self.column("total")[1])
        for cell in "plot", "reason":
            self.in_form(cell, 2, needs_manual_grade=False)  # the button Resolve
        self.grade()
        self.assertEqual("6.0", self.column("total")[1])

    def test_a_mark_above_its_cells_new_points_cannot_be_confirmed(self):
        self.enter(0, plot="1", reason="2")
        self.edit_assignment('"points": 2,', '"points": 1,')
        self.grade()
        self.enter(0, notes="")
        self.assertIn("'reason' needs a number from 0 to 1, got '2.0'", self.grade(status=1))

    def test_a_column_of_marks_with_another_title_is_refused(self):
        self.enter(0, reason="2")
        POINTS.write_bytes(POINTS.read_bytes().replace(b",reason,", b",Reason,"))
        self.assertIn("lacks the column 'reason', and has the new column 'Reason'", self.grade(status=1))

    def test_marks_for_a_renamed_cell_are_named_and_come_back_with_its_name(self):
        self.enter(0, reason="2")
        self.edit_assignment('"reason"', '"cause"')
        said = self.grade()
        self.assertIn("warning: your marks for these cells are kept, but the assignment no longer has them: reason", said)
        self.assertNotIn("generate_assignment", said)  # it would refuse, and delete the release
        self.edit_assignment('"cause"', '"reason"')
        self.grade()
        self.assertEqual("2.0", self.column("reason")[0])

    def test_a_download_under_another_name_does_not_leave_marks_behind(self):
        self.in_form("plot", 1, manual_score=1)
        self.in_form("reason", 1, manual_score=1)
        self.enter(2, plot="1")
        shutil.copy("download.zip", "download (1).zip")
        self.arguments[0] = "download (1).zip"
        self.assertIn("name the download 'download.zip'", self.grade(status=1))
        shutil.rmtree("download-graded")
        self.assertNotIn("warning", self.grade())
        self.assertEqual(["5.0", "", ""], self.column("total", "download (1)-graded/points.csv"))

    def test_the_students_version_is_refused_as_the_assignment(self):
        cells = read_assignment(Path(ASSIGNMENT))
        for cell in cells:
            cell.metadata.nbgrader["checksum"] = compute_checksum(cell)
        nbformat.write(nbformat.v4.new_notebook(cells=cells), ASSIGNMENT)
        self.assertIn("is the students' version", self.grade(status=1))

    def test_a_table_that_excel_has_sorted_and_saved_in_its_own_way_is_read(self):
        rows = read_table(POINTS)
        rows[0].update(plot="0.5", reason="1.25")
        lines = [list(rows[0]), *([cell.removesuffix(".0").replace(".", ",") for cell in row.values()] for row in rows[::-1])]
        for separator, encoding in (";", "cp1252"), ("\t", "utf-16"):
            POINTS.write_bytes("\r\n".join(map(separator.join, [*lines, [""] * 3])).encode(encoding))
            self.assertNotIn("warning", self.grade())
            self.assertEqual([["4.75", "", ""], ["Zoë A", "Zoë B", "Zoë C"]], [self.column("total"), self.column("student")])

    def test_a_table_that_stayed_open_neither_brings_old_points_back_nor_deletes_marks(self):
        stale = read_table(POINTS)
        self.hand_in(RIGHT, RIGHT, {"a.pdf": b"text"})
        self.in_form("plot", 1, manual_score=1)
        self.grade()
        self.enter(0, stale, reason="2")
        self.grade()
        self.assertEqual([["3.0", "3.0", ""], ["6.0", "", ""]], [self.column("points"), self.column("total")])

    def test_a_mark_that_is_entered_while_the_class_is_graded_stays(self):
        self.before_a_run = lambda: len(self.executed) == 2 and self.enter(0, plot="1", reason="2")
        self.grade("--force")
        self.assertEqual(["6.0", "", ""], self.column("total"))

    def test_a_wrong_entry_stops_the_call_and_stays_in_the_table(self):
        rows = read_table(POINTS)
        self.in_form("plot", 2, manual_score=1)
        for cells, message in (
            ({"reason": "good"}, "row 3: 'reason' needs a number from 0 to 2, got 'good'"),
            ({"reason": "15"}, "row 3: 'reason' needs a number from 0 to 2, got '15'"),
            ({"points": "3"}, "row 3: 'points' is computed, but was changed to '3'"),
            ({"by hand": "2"}, "row 3: 'by hand' is computed"),
            ({"total": "5"}, "row 3: 'total' is computed"),
            ({"plot": "0"}, "row 3: 'plot' is '0', but since this table was written, the mark has become 1"),
        ):
            self.enter(1, rows, **cells)
            entered = POINTS.read_bytes()
            self.assertIn(message, self.grade(status=1))
            self.assertEqual(entered, POINTS.read_bytes())
        self.enter(1, rows, plot="1", reason="2", total="4")
        self.grade()
        self.assertEqual("4.0", self.column("total")[1])

    def test_a_table_without_revisions_is_refused_and_that_of_an_earlier_release_is_kept(self):
        old = b"submission,points,of,by hand,notes,mine\r\na.ipynb,3.0,3.0,3.0,,2.5\r\n"
        POINTS.write_bytes(old)
        self.assertIn("has lost its column 'revision'", self.grade(status=1))
        shutil.rmtree("download-graded/.saved")
        self.assertIn("points-1.csv", self.grade())
        self.assertEqual(old, Path("download-graded/earlier/points-1.csv").read_bytes())

    def test_marks_do_not_pass_to_another_assignment_whose_download_has_the_same_name(self):
        self.enter(0, reason="2")
        shutil.copytree("source/averaging", "source/second")
        said = self.grade(status=1, arguments=["download.zip", "source/second/averaging.ipynb"])
        self.assertIn("holds your marks for averaging/averaging.ipynb", said)

    def test_any_order_of_marking_and_grading_ends_with_the_last_marks(self):
        chance, expected, untaken = random.Random(0), {}, {}
        for step in range(200 if LONG else 20):
            student, cell, points = chance.randint(1, 2), chance.choice(["plot", "reason"]), chance.choice([None, 0, 0.5, 1])
            where = untaken.get((student, cell)) or chance.choice(["table", "form", "table", "form", "grade", "hand in"])
            if where == "table":
                self.enter(student - 1, **{cell: "" if points is None else points})
            elif where == "form":
                self.in_form(cell, student, manual_score=points)
            elif where == "hand in":
                self.hand_in(*chance.choices([RIGHT, WRONG], k=2))
            if where in ("table", "form"):
                expected[student, cell], untaken[student, cell] = points, where
            if where == "grade" or step % 10 == 9:
                self.grade()
                untaken.clear()
                for (student, cell), points in expected.items():
                    found = self.column(cell)[student - 1], self.in_form(cell, student)[1]
                    self.assertEqual(("" if points is None else str(float(points)), points), found, step)


class StoredClass(Course):
    """A class that a release graded; toolkit/core/src/test/resources/stored has the script."""

    RELEASE = "0.5.0"

    def setUp(self):
        super().setUp()
        shutil.copytree(STORED / self.RELEASE / "course", self.folder, dirs_exist_ok=True)
        self.arguments = ["download.zip", ASSIGNMENT, "--worksheet", "worksheet.csv"]

    def assert_marks(self, *options):
        self.assertNotIn("warning", self.grade(*options))
        found = {row["id"]: (row["total"], row["remark"]) for row in read_table(POINTS)}
        self.assertEqual({"1": ("5.5", "très bien"), "2": ("1.5", ""), "3": ("5.5", "")}, found)

    def test_its_results_are_reused_with_the_marks_that_were_saved_or_only_entered(self):
        self.assert_marks()
        self.assertEqual([], self.executed)

    def test_its_marks_still_count_when_all_notebooks_run_again(self):
        self.assert_marks("--force")
        self.assertEqual(4, len(self.executed))  # with the solution

    def test_a_mark_that_it_uploaded_can_be_changed(self):
        uploaded = {row["Identifier"]: row for row in read_table("download-graded/upload/marks.csv")}
        rows = [row | uploaded.get(row["Identifier"], {}) for row in read_table("worksheet.csv")]
        Path("worksheet.csv").write_bytes(table([list(rows[0]), *(list(row.values()) for row in rows)]))
        self.enter(self.column("id").index("1"), reason=2)
        self.assertNotIn("warning", self.grade())
        self.assertEqual({1: 6, 3: 5.5}, Moodle.imported_marks("download-graded/upload/marks.csv"))

    def test_its_feedback_loses_what_was_printed_under_hidden_tests_and_keeps_the_teachers_comment(self):
        path = Path("download-graded/Ada A_1/a.ipynb")
        returned = nbformat.read(path, 4)
        returned.cells[3].outputs.append(new_output("stream", text="the input"))
        returned.cells.append(new_markdown_cell("Well seen!"))
        nbformat.write(returned, path)
        with graded_folder(POINTS.parent) as folder:
            folder.state("notebooks")["moodle-1"]["Ada A_1/a.ipynb"] = "the digest with that output"
            folder.save()
        for options in (), ("--force",):
            self.assert_marks(*options)
            feedback = str(Moodle.imported_feedback("download-graded/upload/feedback.zip", None)[1])
            self.assertEqual((True, False), ("Well seen!" in feedback, "the input" in feedback))
        self.hand_in(WRONG)
        self.grade()
        self.assertIn("Well seen!", Path("download-graded/earlier/Ada A_1/a-1.ipynb").read_text("utf-8"))


@long
class StoredClassOfSixthRelease(StoredClass):
    RELEASE = "0.6.0"


@long
class StoredClassOfSeventhRelease(StoredClass):
    RELEASE = "0.7.0"


class StoredGroupsAndFolders(Course):
    RELEASE = "0.6.0"

    def test_a_groups_earlier_mark_is_replaced_only_for_the_member_who_never_had_the_later_one(self):
        shutil.copytree(STORED / self.RELEASE / "groups", self.folder, dirs_exist_ok=True)
        sheet = Path("worksheet.csv")
        sheet.write_bytes(sheet.read_bytes().replace(b"5.00", b"4.00"))
        self.assertRegex(self.grade(arguments=["download.zip", ASSIGNMENT, "--worksheet", sheet.name]), "another mark already.*: Ada A")
        self.assertEqual({2: 5}, Moodle.imported_marks("download-graded/upload/marks.csv"))
        self.assertEqual({"8": "", "3": "excused"}, dict(zip(self.column("id"), self.column("remark"), strict=True)))
        self.assertEqual([], self.executed)

    def test_the_results_of_a_plain_folder_with_a_withheld_file_are_reused(self):
        shutil.copytree(STORED / self.RELEASE / "folder", self.folder, dirs_exist_ok=True)
        points = Path("download/graded/points.csv")
        notes = self.column("notes", points)
        self.grade(arguments=["download", "download/averaging.ipynb"])
        self.assertEqual((["3.0", "3.0"], notes), (self.column("points", points), self.column("notes", points)))
        self.assertEqual([], self.executed)


@long
class StoredGroupsAndFoldersOfSeventhRelease(StoredGroupsAndFolders):
    RELEASE = "0.7.0"


class Worksheets(Course):
    MARKS = Path("download-graded/upload/marks.csv")

    def fill(self, rows, *options, status=0, encode=table):
        """Student 1 gets 4 of 6 points, and student 2 gets 6."""
        if not POINTS.exists():
            self.grade(arguments=self.arguments[:2])
            self.enter(0, plot="0", reason="1")
            self.enter(1, plot="1", reason="2")
        Path("worksheet.csv").write_bytes(encode(rows))
        return self.grade(*options, status=status, arguments=self.arguments[:4])

    def test_moodles_worksheet_is_filled_in_any_language_and_without_names(self):
        self.hand_in(RIGHT, RIGHT)
        german = [["ID", "Vollständiger Name", "Matrikel", "Status", "Bewertung", "Bestwertung", "Onlinetext", "Zuletzt geändert"]]
        german += [[f"Teilnehmer/in{n}", name, f"7{n}", "Abgegeben", "", "10,00", "=HYPERLINK(1)", "-"] for n, name in ((2, "B Zoë"), (1, "A Zoë"))]
        said = self.fill(german, encode=lambda rows: "\r\n".join(map(";".join, rows)).encode("cp1252"))
        self.assertIn("marks for 2 of 2 to upload, scaled from 6 to 10 points", said)
        self.assertEqual([["10,00", "6,67"], ["'=HYPERLINK(1)"] * 2], [self.column(name, self.MARKS) for name in ("Bewertung", "Onlinetext")])
        self.fill([["Identifier", "Department", "Status", "Grade", "Maximum Grade"], *([f"Participant {n}", "Maths", "Submitted", "", "6.00"] for n in (1, 2))])
        self.assertEqual(["4.00", "6.00"], self.column("Grade", self.MARKS))

    def test_a_mark_on_the_platform_stays_unless_it_came_from_here(self):
        self.hand_in(RIGHT, RIGHT)
        rows = Moodle.worksheet(self.everybody)
        self.fill(rows)
        rows[1][4], rows[2][4] = "66.67", "90.00"
        self.enter(0, plot="1")
        self.assertRegex(self.fill(rows), r"warning: the worksheet has another mark already, .*: Zoë B \(2\)\n")
        self.assertEqual({1: 83.33}, Moodle.imported_marks(self.MARKS))
        self.assertEqual([1], list(Moodle.imported_feedback("download-graded/upload/feedback.zip", None)))

    def test_a_replaced_mark_is_named_and_is_the_teachers_once_a_later_one_was_on_the_platform(self):
        self.hand_in(RIGHT, RIGHT)
        rows = Moodle.worksheet(self.everybody)
        self.fill(rows)
        for reason, shown, line in (
            ("0", "66.67", "the upload replaces.*: Zoë A .1. from 66.67 to 50.00"),
            ("0", "66.67", "the upload replaces"),  # not uploaded yet
            ("2", "50.00", "the upload replaces.* from 50.00 to 83.33"),
            ("2", "66.67", "another mark already"),
            ("2", "83.33", "their mark already"),
            ("2", "50.00", "another mark already"),
        ):
            with self.subTest(reason=reason, shown=shown):
                self.enter(0, reason=reason)
                rows[1][4] = shown
                self.assertRegex(self.fill(rows), line)
                self.assertEqual("replaces" in line, 1 in Moodle.imported_marks(self.MARKS))

    def test_a_groups_earlier_mark_is_forgotten_only_for_the_member_who_had_the_later_one(self):
        self.hand_in_groups("Blue_8", "Red_9")
        rows = self.group_rows(["Blue", "Blue", "Red"])
        self.fill(rows)
        self.enter(0, plot="1")
        for rows[1][4], rows[2][4] in ("4.00", "4.00"), ("5.00", "4.00"), ("4.00", "4.00"):
            self.fill(rows)
        self.assertEqual({2: 5, 3: 6}, Moodle.imported_marks(self.MARKS))

    def test_a_group_with_a_students_number_does_not_give_that_student_its_mark(self):
        self.hand_in(RIGHT, RIGHT)
        rows = Moodle.worksheet(self.everybody)
        rows[2][1] = "Somebody Else"
        self.assertIn("warning: not in the worksheet: Zoë B", self.fill(rows))
        self.assertEqual({1: 66.67}, Moodle.imported_marks(self.MARKS))
        self.assertEqual(["4.0", "6.0", ""], self.column("total"))
        self.assertEqual([1], list(Moodle.imported_feedback("download-graded/upload/feedback.zip", None)))
        self.assertIn("marks.csv was removed", self.grade(arguments=self.arguments[:2]))

    def hand_in_groups(self, *folders):
        Path("download.zip").write_bytes(zipped({f"{name}_assignsubmission_file/a.ipynb": work(self.released) for name in folders}))
        self.arguments = ["download.zip", ASSIGNMENT, "--worksheet", "worksheet.csv"]

    def group_rows(self, groups, titles=("Identifier", "Full name", "Status", "Group", "Grade", "Maximum grade", "Last modified (grade)")):
        return [list(titles), *([f"Participant {n}", f"Zoë {'ABCDEFG'[n - 1]}", "Submitted", group, "", "6.00", "-"] for n, group in enumerate(groups, 1))]

    def test_each_member_gets_the_groups_mark_in_any_order_and_language_and_without_names(self):
        self.hand_in_groups("Ramp;D 1_1", "Ramp;D 2_2")
        german, marks = ["ID", "Name", "Status", "Gruppe", "Bewertung", "Bestwertung", "Zuletzt geändert"], {"R&D_1": "4.00", "R&D: 2": "6.00"}
        for seed in range(100 if LONG else 8):
            chance = random.Random(seed)
            groups = chance.sample([*marks, *marks, "R&D 3", "Default group"], 6)
            german[0] = "ID" if seed % 8 < 4 else "Identifier"  # a title without a translation stays English
            header, *rows = self.group_rows(groups, german) if seed % 2 else self.group_rows(groups)
            with self.subTest(seed=seed):
                said = self.fill([row[:1] + row[1 + seed // 2 % 2 :] for row in (header, *chance.sample(rows, 6))])
                clashes = [str(n) for n, group in enumerate(marks, 1) if groups[n - 1] != group]
                self.assertEqual((bool(clashes), clashes), (said.count("warning"), re.findall(r"\(group (.)\) to ", said)))
                expected = {f"Participant {n}": marks[group] for n, group in enumerate(groups, 1) if group in marks}
                self.assertEqual(expected, {row[header[0]]: row[header[4]] for row in read_table(self.MARKS)})
                self.assertEqual([1, 2], list(Moodle.imported_feedback("download-graded/upload/feedback.zip", None)))

    def test_a_member_keeps_another_mark_and_groups_whose_folders_are_named_alike_get_none(self):
        self.hand_in_groups("A B_1", "Red_2")
        rows = self.group_rows(["Red", "Red", "A B", "A_B"])
        rows[2][4] = "1.00"
        self.assertRegex(self.fill(rows), r"not in the worksheet: A B \(group 1\)\n.*another mark already.*: Zoë B \(2\)\n")
        self.assertEqual({1: 6}, Moodle.imported_marks(self.MARKS))

    def test_an_older_moodle_has_a_folder_for_each_member(self):
        self.hand_in_groups("Blue-Zoë B_2", "Red-2_1")
        self.assertIn("warning: not in the worksheet: Red-2 (1)", self.fill(self.group_rows(["Red", "Blue", "Blue"])))
        self.assertEqual({2: 4}, Moodle.imported_marks(self.MARKS))

    def test_drafts_late_work_and_locked_marks_are_named(self):
        self.hand_in(RIGHT, RIGHT, {})
        rows = Moodle.worksheet(self.everybody)
        rows[1][3], rows[2][3] = "Draft (not submitted)", "Submitted for grading - 3 days late - Graded"
        rows[2][6], rows[3][3] = "No", "No submission - Assignment is overdue by: 3 days"
        said = self.fill(rows)
        for line in "warning: drafts.*: Zoë A", "late.*: Zoë B", "warning: their marks are locked.*: Zoë B":
            self.assertRegex(said, rf"\n{line} \(.\)\n")
        self.assertEqual(["draft", "late; mark locked", "nothing in the download"], self.column("notes"))
        self.assertEqual({1: 66.67}, Moodle.imported_marks(self.MARKS))
        self.assertEqual([1], list(Moodle.imported_feedback("download-graded/upload/feedback.zip", None)))

    def test_our_mark_is_recognised_after_moodles_rounding_and_only_a_new_one_is_uploaded(self):
        self.hand_in(RIGHT, RIGHT)
        rows = Moodle.worksheet(self.everybody)
        for reason, most, shown, expected in (
            ("1", "100.00", "", 66.67),
            ("1", "100.0", "66.7", "no new marks"),
            ("1", "100", "67", "no new marks"),
            ("2", "100.00", "67.00", "another mark"),
            ("2", "100.00", "83.30", "another mark"),
            ("0", "100.00", "83.33", "another mark"),  # it was ours, but never in an upload
            ("1.02", "100", "67", 67),  # Moodle holds 66.67
            ("0.75", "100.0", "66.7", 62.5),
            ("2", "100", "63", 83.33),  # PHP rounds a half up
            ("0", "100.00000", "83.33000", 50),
        ):
            with self.subTest(reason=reason, shown=shown):
                if POINTS.exists():
                    self.enter(0, reason=reason)
                rows[1][4:6], rows[2][4:6] = (shown, most), (most, most)
                said = self.fill(rows)
                if isinstance(expected, str):
                    self.assertEqual((True, expected == "another mark", False), (expected in said, "warning" in said, self.MARKS.exists()))
                else:
                    self.assertEqual({1: expected}, Moodle.imported_marks(self.MARKS))

    def test_canvas_gets_no_row_that_could_undo_a_mark_entered_since_the_export(self):
        self.hand_in(RIGHT, RIGHT, RIGHT, {}, platform=Canvas)
        rows = Canvas.worksheet(self.everybody)
        rows[4][6], rows[6][6] = "12.00", "0.00"
        self.fill(rows, *Canvas.options)
        self.assertEqual({1: 8}, Canvas.imported_marks(self.MARKS))

    def test_a_correction_in_another_language_names_moodles_box_and_holds_no_old_comment(self):
        self.hand_in(RIGHT, RIGHT)
        header = ["ID", "Name", "Status", "Bewertung", "Bestwertung", "Geändert (Abgabe)", "Onlinetext", "Geändert (Bewertung)", "Kommentar"]
        rows = [header, *([f"Teilnehmer/in{n}", s.name, "Abgegeben", "", "6,00", "-", "", "-", ""] for n, s in self.everybody.items())]
        self.assertIn("\nthe worksheet is not in English", self.fill(rows))
        rows[1][3], rows[1][7:] = "4,00", ("Dienstag, 3. November 2026, 14:05", "Seite 12")
        self.enter(0, plot="1")
        self.assertRegex(self.fill(rows), "warning: the worksheet is not in English.*Allow updating records")
        self.assertEqual(dict(zip(header[:-1], rows[1], strict=False), Bewertung="5,00"), read_table(self.MARKS)[0])

    def test_canvass_column_is_never_guessed(self):
        self.hand_in(RIGHT, RIGHT, platform=Canvas)
        rows = Canvas.worksheet(self.everybody)
        for options in (), ("--column", "Homework"):
            self.assertIn("one of 'Quiz (7)', 'Homework 1 (8)'", self.fill(rows, *options, status=1))
        rows[0][6], rows[4][6] = "Averaging (8)", "EX"
        self.fill([["LastName", "FirstName", *rows[0][1:]], *([*(row[0].split(", ") + [""])[:2], *row[1:]] for row in rows[1:])])
        self.assertEqual(["Manual Posting", "12.00", "8.00"], self.column("Averaging (8)", self.MARKS))
        self.assertEqual(["A, Zoë", "B, Zoë"], self.column("student"))

    def test_a_worksheet_that_does_not_fit_is_refused_before_anything_runs(self):
        self.hand_in(RIGHT, RIGHT)
        moodle = Moodle.worksheet(self.everybody)
        for message, content in {
            "is neither": table([["name", "mark"], ["Zoë", ""]]),
            "is a workbook": zipped({"xl/workbook.xml": ""}),
            "is not CSV": table(moodle) + b'"Participant 3,',
            "has two with the number 2": table([*moodle, moodle[-1]]),
            "has a scale": table([[cell.replace("Maximum grade", "Scale") for cell in row] for row in moodle]),
            "none of these students": table(Moodle.worksheet({7: self.everybody[1]})),
            "do not have Canvas's names": table([row[:6] for row in Canvas.worksheet(self.everybody)]),
        }.items():
            Path("worksheet.csv").write_bytes(content)
            self.assertIn(message, self.grade(status=1))
            self.assertFalse(POINTS.parent.exists())


class Pictures(unittest.TestCase):
    def test_a_cell_keeps_its_last_twelve_pictures_and_a_test_none(self):
        for metadata, kept in ({}, list(map(str, range(3, 15)))), ({"nbgrader": {"grade": True}}, []):
            outputs = [new_output("display_data", {"image/png": str(number), "text/plain": "Chart"}) for number in range(15)]
            cell = new_code_cell(outputs=outputs, metadata=metadata)
            limit_pictures(cell)
            self.assertEqual(kept, [output.data["image/png"] for output in cell.outputs if "image/png" in output.data])

    def test_a_text_gets_the_picture_files_in_its_folder_and_no_others(self):
        with tempfile.TemporaryDirectory() as scratch:
            Path(scratch, "own").mkdir()
            for name in "own/my plot.png", "own/b.JPG", "other.png":
                Path(scratch, name).write_bytes(b"abc")
            unchanged = f"![](../other.png) ![]({scratch}/other.png) ![](missing.png) ![](attachment:pasted.png)"
            cell = new_markdown_cell(f'![a](my%20plot.png "title") <img width=9 src="b.JPG"> {unchanged}')
            attach_pictures(cell, Path(scratch, "own"))
        self.assertEqual(f'![a](attachment:file-1.png "title") <img width=9 src="data:image/jpeg;base64,YWJj"> {unchanged}', cell.source)
        self.assertEqual({"file-1.png": {"image/png": "YWJj"}}, cell.attachments)


class Ranking(Course):
    TABLE = POINTS.with_name("ranking.csv")

    def execute(self, executor, notebook, resources, _):
        """The test prints what the answer's comment says."""
        super().execute(executor, notebook, resources, _)
        cells = {grade_id(cell): cell for cell in notebook.cells}
        for score in re.findall(r"scores (\S+)", cells["average"].source):
            cells["five-clients"].outputs.insert(-1, new_output("stream", text=f'Ranking: {{"score": {score}, "=bytes": 5026560}}\n'))

    def contest(self, *answers: object) -> str:
        self.edit_assignment("/// END HIDDEN", r'System.out.println(\"Ranking: {}\");\n/// END HIDDEN')
        self.hand_in(*answers)
        return self.grade()

    def test_ties_share_a_rank_and_neither_a_forged_line_nor_a_failed_test_counts(self) -> None:
        right = [f"{RIGHT} // scores {score}" for score in ("0.99 scores -0.5", 0.8, 0.8, "NaN", '"=1"')]
        self.assertIn("3 of 6 ranked", self.contest(*right, f"{WRONG} // scores 0.9"))
        self.assertEqual(list("231456"), self.column("id", self.TABLE))
        self.assertEqual(["1", "1", "3", "", "", ""], self.column("rank", self.TABLE))
        self.assertEqual(["0.8", "0.8", "-0.5", "", "", ""], self.column("score", self.TABLE))
        self.assertEqual("5026560", self.column("'=bytes", self.TABLE)[0])
        self.assertEqual({False}, {"5026560" in path.read_text("utf-8") for path in POINTS.parent.rglob("*.ipynb")})

    def test_a_mark_of_zero_takes_the_rank_away_without_another_run(self) -> None:
        self.contest(f"{RIGHT} // scores 0.9", f"{RIGHT} // scores 0.8")
        self.enter(0, **{"five-clients": "0"})
        self.grade()
        self.assertEqual([], self.executed)
        self.assertEqual([("1", "0.8"), ("", "0.9")], [(row["rank"], row["score"]) for row in read_table(self.TABLE)])

    def test_a_name_stays_text(self) -> None:
        self.contest(RIGHT)
        Path("other.zip").write_bytes(zipped({"=1+1_7_assignsubmission_file/a.ipynb": work(self.released, average=RIGHT)}))
        self.grade(arguments=["other.zip", ASSIGNMENT])
        (row,) = read_table(Path("other-graded/ranking.csv"))
        self.assertEqual(("'=1+1", "'=1+1"), (row["student"], row["submission"][:5]))

    def test_an_answer_cannot_give_another_assignment_a_ranking(self) -> None:
        self.hand_in(f"{RIGHT} // scores 0.9")
        self.assertNotIn("ranked", self.grade())
        self.assertFalse(self.TABLE.exists())


if __name__ == "__main__":
    unittest.main()
