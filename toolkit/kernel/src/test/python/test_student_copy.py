"""grapevine notebooks --students writes the whole course, and none of its solutions."""

import contextlib
import io
import re
import shutil
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import mistune
import nbformat

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "wheel"))
from grapevine_kernel import cli, launcher  # noqa: E402

ROOT = Path(__file__).resolve().parents[5]
SOURCE = ROOT / "docs/homework/source"
LESSONS = sorted(ROOT.glob("notebooks/course/[0-9]*.ipynb"))
SECRET = re.compile(r"/// BEGIN [A-Z ]+\n(.*?)/// END", re.DOTALL)


def notebooks_command(*arguments):
    """Its status and what it says. The sources have the same folders as the wheel."""
    said = io.StringIO()
    with mock.patch.object(launcher, "HERE", ROOT), contextlib.redirect_stdout(said), contextlib.redirect_stderr(said):
        try:
            return cli.copy_notebooks(mock.Mock(program="grapevine"), list(map(str, arguments))), said.getvalue()
        except SystemExit as stop:
            return 1, f"{said.getvalue()}{stop.code}"


def text(path, kinds=("code", "markdown")):
    if path.suffix == ".md":
        return path.read_text("utf-8")
    return "\n\n".join(cell.source for cell in nbformat.read(path, 4).cells if cell.cell_type in kinds)


class StudentCopy(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.top = Path(tempfile.mkdtemp()).resolve()
        cls.addClassCleanup(shutil.rmtree, cls.top)
        cls.folder = cls.top / "week 1"
        status, said = notebooks_command("--students", cls.folder)
        assert status == 0, said
        cls.pages = [*cls.folder.rglob("*.ipynb"), *cls.folder.rglob("*.md")]

    def test_it_has_all_lessons_and_assignments_without_outputs_or_further_metadata(self):
        found = list(self.folder.rglob("*.ipynb"))
        self.assertCountEqual([path.name for path in [*LESSONS, *SOURCE.glob("*/*.ipynb")]], [path.name for path in found])
        for path in found:
            notebook = nbformat.read(path, 4)
            nbformat.validate(notebook)
            self.assertLessEqual(set(notebook.metadata), {"kernelspec", "language_info"}, path)
            for cell in notebook.cells:
                self.assertLessEqual(set(cell.metadata), {"nbgrader", "deletable", "editable"}, path)
                self.assertFalse(cell.get("outputs"), path)

    def test_no_page_has_a_line_of_a_solution_a_hidden_test_or_a_marking_scheme(self):
        secrets = []
        for path in [*LESSONS, *SOURCE.glob("*/*.ipynb")]:
            for cell in nbformat.read(path, 4).cells:
                secrets += SECRET.findall(cell.source)
                secrets += [line for line in cell.metadata.get("solution", "").splitlines() if line not in cell.source]
                if cell.cell_type == "markdown" and cell.metadata.get("nbgrader", {}).get("solution"):
                    secrets.append(cell.source)
        # Short lines, such as the head of a loop, also stand in other code.
        lines = {line.strip() for secret in secrets for line in secret.splitlines() if len(line.strip()) > 60}
        self.assertGreater(len(lines), 100)
        for page in self.pages:
            content = text(page)
            self.assertEqual([], [line for line in [*lines, "BEGIN SOLUTION", "BEGIN HIDDEN"] if line in content], page)

    def test_the_manual_loses_only_the_examples_that_solve_an_exercise(self):
        answers = {"docs/reference/algorithms.md": ".add(G).sub(", "docs/how-to/own-communication.md": "1 - alpha * graph.degree(i)"}
        for page, answer in answers.items():
            original, copy = text(ROOT / page), text(self.folder / page)
            self.assertEqual((1, 0), (original.count(answer), copy.count(answer)), page)
            self.assertEqual(original.count("```") - 2, copy.count("```"), page)

    def test_every_link_leads_to_a_file_of_the_folder(self):
        targets = {
            (page.parent / link).resolve()
            for page in self.pages
            for link in re.findall(r'(?:href|src)="([^"#:]+)["#]', mistune.html(text(page, ["markdown"])))
        }
        self.assertEqual([], [path for path in targets if not path.exists() or not path.is_relative_to(self.folder)])
        self.assertLessEqual({self.folder / "docs/images/sweeps.png", self.folder / "course/2-graphs.ipynb"}, targets)

    def test_the_index_says_why_some_pages_have_no_link(self):
        self.assertRegex(text(self.folder / "docs/README.md"), r"(?s)without a link are not part of it.*\| Teaching \|")

    def own_source(self, old, new):
        source = Path(tempfile.mkdtemp(dir=self.top))
        path = shutil.copytree(SOURCE / "graphs", source / "graphs") / "graphs.ipynb"
        path.write_text(path.read_text("utf-8").replace(old, new), "utf-8")
        return source

    def test_a_teachers_own_assignments_replace_ours_without_the_files_beside_them(self):
        source = self.own_source("return 1;", "return 77;")
        (source / "graphs/solution.html").write_text("exported")
        self.assertEqual(0, notebooks_command("--students", self.top / "own", "--assignments", source)[0])
        (only,) = self.top.glob("own/assignments/*/*")
        self.assertIn("return 77;", text(only))

    def test_what_cannot_be_used_is_refused_before_anything_is_written(self):
        new = self.top / "new"
        own = ["--students", new, "--assignments"]
        for arguments, message in (
            (["--students", self.folder], "needs a new or empty folder"),
            (["--students", self.folder / "README.md"], "needs a new or empty folder"),
            ([new, "--assignments", SOURCE], "--assignments needs --students"),
            ([*own, SOURCE / "graphs"], "a folder for each assignment"),
            ([*own, self.own_source("END SOLUTION", "")], "nbgrader's format"),
            ([*own, self.own_source("END HIDDEN TESTS", "")], "nbgrader's format"),
        ):
            status, said = notebooks_command(*arguments)
            self.assertEqual(1, status)
            self.assertIn(message, said)
            self.assertFalse(new.exists())


if __name__ == "__main__":
    unittest.main()
