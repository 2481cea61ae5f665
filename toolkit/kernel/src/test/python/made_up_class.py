"""Thirty made-up students with untidy submissions for the assignment of docs/how-to/teaching.md, as Moodle and Canvas pack them.

It also reads the files to upload by the rules of the platforms' importers. It needs only Python's own library.
"""

import copy
import csv
import io
import json
import re
import zipfile
from pathlib import Path
from typing import NamedTuple

GUIDE = Path(__file__).resolve().parents[5] / "docs/how-to/teaching.md"
RIGHT = """double[] average(double[] x) { int n = x.length; var y = new double[n];
    for (int i = 0; i < n; i++) y[i] = (x[(i + n - 1) % n] + x[i] + x[(i + 1) % n]) / 3; return y; }"""
HARD_CODED = "double[] average(double[] x) { return new double[] {1, 1, 0, 1}; }"  # passes the open test, for 1 point
WRONG = "double[] average(double[] x) { return x; }"
PLOT = 'Experiment.ring(8).consensusOnly().run(30).chart("consensusDistance")'
PDF = b"%PDF-1.4 my solution"


def guide_blocks(language):
    return re.findall(rf"```{language}\n(.*?)```", GUIDE.read_text("utf-8"), re.DOTALL)


def zipped(files):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def work(released, **answers):
    """The released notebook, filled in. An answer of None stays as it was released."""
    notebook = copy.deepcopy(released)
    answers = {"average": RIGHT, "plot": PLOT, "reason": "It falls by a constant factor.", **answers}
    for cell in notebook["cells"]:
        cell["source"] = answers.get(cell["metadata"]["nbgrader"]["grade_id"]) or cell["source"]
    return json.dumps(notebook, ensure_ascii=False).encode()


class Student(NamedTuple):
    name: str
    files: dict
    points: float | None  # from the tests, of 3
    note: str = ""  # a part of the notes; empty if there are none
    marks: dict = {"plot": 1, "reason": 1.5}  # what the teacher gives by hand

    @property
    def total(self):
        return None if self.points is None else self.points + sum(self.marks.values())


def students(released):
    """By their numbers on the platform."""
    right, one, none = (work(released, average=code) for code in (RIGHT, HARD_CODED, WRONG))
    blank = json.dumps(released).encode()
    lesson = json.dumps({**released, "cells": [{"cell_type": "code", "source": "while (true) {}", "metadata": {}}]}).encode()
    python = json.dumps({**json.loads(right), "metadata": {"kernelspec": {"name": "python3"}}}).encode()
    reads_data = work(released, average='var parts = Integer.parseInt(Files.readString(Path.of("n.txt")));\n' + RIGHT.replace("/ 3", "/ parts"))
    on_a_mac = {"hw/a.ipynb": right, "hw/.DS_Store": "x", "__MACOSX/hw/._a.ipynb": "x", "hw/.ipynb_checkpoints/a.ipynb": none}
    everybody = [
        Student("Łukasz Wójcik", {"averaging (1).ipynb": right}, 3),
        Student("José O'Neill", {"homework.zip": zipped({"homework/averaging.ipynb": one})}, 1),
        Student("Two Versions", {"averaging.ipynb": none, "FINAL [v2].ipynb": right}, 3, "2 versions: FINAL [v2].ipynb counts"),
        Student("Only Paper", {"solution.pdf": PDF}, None, "no notebook, only: solution.pdf"),
        Student("=1+1 Formula", {"averaging.ipynb.json": right}, 3),
        Student("Ada Right", {"averaging.ipynb": right}, 3, marks={"plot": 1, "reason": 2}),
        Student("Ada Right", {"averaging.ipynb": one}, 1),
        Student("学生 王", {"作业.ipynb": python}, 3),
        Student("Zoë Müller", {"averaging.txt": right.decode().encode("utf-16")}, 3),
        Student("No Ending", {"averaging": one}, 1),
        Student("Upper Case", {"AVERAGING.IPYNB": b"\xef\xbb\xbf" + right}, 3),
        Student("Zip In Zip", {"a.zip": zipped({"b.zip": zipped({"c.ipynb": right})})}, 3),
        Student("Zip Renamed", {"averaging.ipynb": zipped({"averaging.ipynb": right})}, 3),
        Student("Mac User", {"hw.zip": zipped(on_a_mac)}, 3),
        Student("Whole Folder", {"c.zip": zipped({"lesson.ipynb": lesson, "hw/a.ipynb": right})}, 3, "other notebooks: c.zip/lesson.ipynb"),
        Student("With Report", {"averaging.ipynb": right, "report.pdf": PDF}, 3, "other files: report.pdf"),
        Student("With Data", {"averaging.ipynb": reads_data, "n.txt": b"3"}, 3, "other files: n.txt"),
        Student("Twice Same", {"a.ipynb": one, "b.ipynb": one}, 1, "copies: b.ipynb"),
        Student("Original Too", {"averaging.ipynb": blank, "mine.ipynb": none}, 0, "2 versions: mine.ipynb counts"),
        Student("Worse Later", {"v1.ipynb": right, "v2.ipynb": one}, 3, "v1.ipynb counts, not v2.ipynb (1)"),
        Student("Cut Off", {"averaging.ipynb": right[:500]}, None, "unreadable: not JSON"),
        Student("One Damaged", {"a.ipynb": b"", "b.ipynb": right}, 3, "unreadable: a.ipynb"),
        Student("Broken Zip", {"hw.zip": zipped({"a.ipynb": right})[:200]}, None, "hw.zip (not a zip file, or cut off)"),
        Student("Rar User", {"hw.rar": b"Rar!\x1a\x07\x00"}, None, "no notebook, only: hw.rar"),
        Student("Left Blank", {"averaging.ipynb": blank}, 0, "missing answer: average", marks={}),
        Student("No Plot", {"averaging.ipynb": work(released, plot=None)}, 3, "missing answer: plot", marks={"reason": 0.5}),
        Student("Typo Maker", {"averaging.ipynb": work(released, average=WRONG.replace(";", ""))}, 0, "compile error: average"),
        Student("Path Climber", {"hw.zip": zipped({"../../outside.ipynb": right})}, 3),
        Student("Windows Packer", {"hw.zip": zipped({"hw\\con.ipynb": one})}, 1),
        Student("Under Score", {"hw_1_2026_final.ipynb": none}, 0, marks={"plot": 0, "reason": 0}),
        Student("Never Came", {}, None, "nothing in the download"),
    ]
    return dict(enumerate(everybody, 101))


def table(rows):
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(rows)
    return text.getvalue().encode("utf-8-sig")


def read_table(path):
    with open(path, encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


class Moodle:
    most, options = 100, []
    HEADER = ["Identifier", "Full name", "Email address", "Status", "Grade", "Maximum grade", "Grade can be changed"]
    HEADER += ["Last modified (submission)", "Last modified (grade)", "Feedback comments"]

    @staticmethod
    def files(everybody):
        folders = {n: f"{s.name.replace(chr(39), '')}_{n}_assignsubmission_file" for n, s in everybody.items()}
        return {f"{folders[n]}/{name}": content for n, s in everybody.items() for name, content in s.files.items()}

    @classmethod
    def worksheet(cls, everybody):
        rest = ["", "Submitted for grading", "", "100.00", "Yes", "Monday, 1 June 2026, 9:00 AM", "-", "- seen"]
        return [cls.HEADER, *([f"Participant {number}", student.name, *rest] for number, student in everybody.items())]

    @classmethod
    def imported_marks(cls, path):
        """The importer needs three titles, cuts the word off the identifier, and saves every comment that differs."""
        rows = read_table(path)
        assert all(row["Last modified (grade)"] == "-" and "Feedback comments" not in row for row in rows)
        return {int(row["Identifier"][len("Participant ") :]): float(row["Grade"]) for row in rows}

    @staticmethod
    def imported_feedback(path, _):
        """The importer splits a folder's name into five parts, and passes over hidden files."""
        with zipfile.ZipFile(path) as archive:
            parts = {name: name.split("/")[0].split("_", 4) for name in archive.namelist()}
            assert all(info[2:] == ["assignsubmission", "file", ""] for info in parts.values()), parts
            return {int(info[1]): json.loads(archive.read(name)) for name, info in parts.items() if name.split("/")[1][0] not in ".~"}


class Canvas:
    most, options = 12, ["--column", "Homework 1"]

    @staticmethod
    def sortable(name):
        first, _, last = name.rpartition(" ")
        return f"{last}, {first}"

    @classmethod
    def files(cls, everybody):
        files = {}
        for number, student in everybody.items():
            name = re.sub(r"\W", "", cls.sortable(student.name).lower()) + ("_LATE" if number % 10 == 6 else "")
            for file, content in student.files.items():
                files[f"{name}_{number}_{9000 + len(files)}_{file}"] = content
        return files

    @classmethod
    def worksheet(cls, everybody):
        return [
            ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Quiz (7)", "Homework 1 (8)", "Current Score"],
            ["", "", "", "", "", "", "Manual Posting", ""],
            ["    Points Possible", "", "", "", "", "5.00", "12.00", "(read only)"],
            *([cls.sortable(s.name), n, f"00{n}", f"s{n}", "Monday", "4.00", "", "80.00"] for n, s in everybody.items()),
        ]

    @staticmethod
    def imported_marks(path):
        """The importer wants the columns of the person in this order, and would also save an empty cell or any other assignment."""
        rows = read_table(path)
        assert list(rows[0]) == ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Homework 1 (8)"], rows[0]
        assert [row["Homework 1 (8)"] for row in rows if "Points Possible" in row["Student"]] == ["12.00"]
        return {int(row["ID"]): float(row["Homework 1 (8)"]) for row in rows if row["ID"]}

    @staticmethod
    def imported_feedback(path, downloaded):
        """The importer takes the first two numbers in a name, and shows the file under the name of that upload."""
        found = {}
        with zipfile.ZipFile(path) as archive:
            for name in archive.namelist():
                assert name in downloaded, name
                content = archive.read(name)
                if name.endswith(".zip"):
                    with zipfile.ZipFile(io.BytesIO(content)) as inner:
                        (content,) = map(inner.read, inner.namelist())
                found[int(next(part for part in name.split("_") if part.isdigit()))] = json.loads(content)
        return found


def download(folder, platform, everybody):
    """Writes the platform's two files, and returns the arguments of the guide's command."""
    (folder / "download.zip").write_bytes(zipped(platform.files(everybody)))
    (folder / "worksheet.csv").write_bytes(table(platform.worksheet(everybody)))
    return ["download.zip", "source/averaging/averaging.ipynb", "--worksheet", "worksheet.csv", *platform.options]


def check_points(folder, everybody):
    rows = read_table(folder / "download-graded/points.csv")
    assert sorted(int(row["id"]) for row in rows) == sorted(everybody), rows
    for row in rows:
        student, notes = everybody[int(row["id"])], re.sub("^late(; )?", "", row["notes"])
        assert (float(row["points"]) if row["points"] else None) == student.points, row
        assert student.note in notes and bool(student.note) == bool(notes), row
        assert set(re.findall(r"\w+", student.name)) - {"O", "Neill"} <= set(re.findall(r"\w+", row["student"])), row
        assert not any(cell.startswith(("=", "+", "-", "@")) for cell in row.values()), row


def enter_marks(folder, everybody):
    rows = read_table(folder / "download-graded/points.csv")
    for row in rows:
        row.update(everybody[int(row["id"])].marks if row["points"] else {})
    (folder / "download-graded/points.csv").write_bytes(table([rows[0], *(row.values() for row in rows)]))


def check_upload(folder, platform, everybody):
    totals = {number: student.total for number, student in everybody.items() if student.total is not None}
    marks = platform.imported_marks(folder / "download-graded/upload/marks.csv")
    assert marks == {number: round(total * platform.most / 6, 2) for number, total in totals.items()}, marks
    feedback = platform.imported_feedback(folder / "download-graded/upload/feedback.zip", platform.files(everybody))
    assert feedback.keys() == totals.keys(), feedback.keys()
    for number, notebook in feedback.items():
        assert f"Your mark: {totals[number]:g} of 6 points" in str(notebook["cells"][0]), number
        assert ("image/png" in str(notebook)) == ("plot" in everybody[number].marks), number
        assert "IntStream" not in str(notebook) and "9, 12" not in str(notebook), number
