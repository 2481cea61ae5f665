"""The numbered lessons export as slides that fit the size which the notebooks' index names.

reveal.js is not part of the project, so heights are estimated, in pixels of nbconvert's template.
"""

from __future__ import annotations

import base64
import math
import re
import shutil
import struct
import sys
import tempfile
import unittest
from pathlib import Path

import nbformat
from nbconvert import SlidesExporter
from nbformat import NotebookNode

from effort import PATIENCE, load_tests  # noqa: F401

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "wheel"))
from grapevine_kernel.runner import Runner  # noqa: E402

NOTEBOOKS = Path(__file__).resolve().parents[5] / "notebooks"
LESSONS = sorted(NOTEBOOKS.glob("course/[0-9]*.ipynb"))
WIDTH, HEIGHT = 1600, 1000
TEXT_LINE, CODE_LINE, TABLE_ROW, TITLE, HEADING, MARGIN = 32, 25, 45, 260, 90, 20
FORMULA = 140  # twice its height, since it is typeset after the slide was centred
CARD_LINE = 21
TEXT_COLUMNS, CODE_COLUMNS = 130, 125


def slide_type(cell: NotebookNode) -> str | None:
    return cell.metadata.get("slideshow", {}).get("slide_type")


def lines(text: str, columns: int) -> int:
    return sum(max(1, math.ceil(len(line) / columns)) for line in text.splitlines())


def paragraph_height(text: str) -> int:
    if text.startswith("#"):
        return TITLE if text.startswith("# ") else HEADING
    if text.startswith("$$"):
        return FORMULA
    if text.startswith("|"):
        return TABLE_ROW * text.count("\n")
    without_markup = re.sub(r"\]\(.*?\)|\\[a-zA-Z]+|</?\w+>|[$*`{}]", "", text)
    return TEXT_LINE * lines(without_markup.strip(), TEXT_COLUMNS)


def output_height(output: NotebookNode) -> int:
    data = output.get("data", {})
    if "image/png" in data:
        across, down = struct.unpack(">II", base64.b64decode(data["image/png"])[16:24])
        return down * output.metadata.get("image/png", {}).get("width", across) // across + 3 * MARGIN
    if "grapevine-card" in data.get("text/html", ""):
        return 5 * MARGIN + CARD_LINE * len(data["text/plain"].replace("\n\n", "\n").splitlines())
    return MARGIN + CODE_LINE * lines(output.get("text") or data.get("text/plain", ""), CODE_COLUMNS)


def height(cell: NotebookNode) -> int:
    """A folded explanation counts twice, since it opens downwards from a slide that is already centred."""
    if cell.cell_type == "markdown":
        first, *rest = (paragraph_height(text) + MARGIN for text in cell.source.split("\n\n") if text != "</details>")
        return first + sum(rest) * (2 if cell.source.startswith("<details>") else 1)
    return 2 * MARGIN + CODE_LINE * len(cell.source.splitlines()) + sum(map(output_height, cell.outputs))


def slides(lesson: Path) -> list[list[NotebookNode]]:
    found: list[list[NotebookNode]] = []
    for cell in nbformat.read(lesson, 4).cells:
        if slide_type(cell) == "slide" or not found:
            found.append([])
        if slide_type(cell) != "skip":
            found[-1].append(cell)
    return found


class Slides(unittest.TestCase):
    def test_every_cell_has_a_slide_type(self) -> None:
        for lesson in LESSONS:
            for cell in nbformat.read(lesson, 4).cells:
                self.assertIn(slide_type(cell), ("slide", "fragment", "-", "skip"), (lesson.name, cell.source))

    def test_every_slide_fits_the_size_in_the_index(self) -> None:
        index = (NOTEBOOKS / "README.md").read_text("utf-8")
        self.assertIn(f"reveal_width={WIDTH} --SlidesExporter.reveal_height={HEIGHT}", index)
        for lesson in LESSONS:
            for cells in slides(lesson):
                with self.subTest(lesson=lesson.name, slide=cells[0].source[:60]):
                    self.assertLessEqual(sum(map(height, cells)), HEIGHT, 'give one of its cells the type "slide"')

    def test_a_question_appears_before_its_result(self) -> None:
        for lesson in LESSONS:
            cells = nbformat.read(lesson, 4).cells
            for question, result in zip(cells, cells[1:]):
                if "**Before you run" in question.source:
                    self.assertIn(slide_type(result), ("slide", "fragment"), (lesson.name, question.source))

    def test_a_lesson_keeps_its_slides_when_it_runs_in_place(self) -> None:
        original = NOTEBOOKS / "course/1-averaging.ipynb"
        with tempfile.TemporaryDirectory() as scratch:
            lesson = Path(shutil.copy(original, scratch))
            self.assertTrue(Runner(lesson.parent, lesson.parent / "out", "grapevine", PATIENCE, False, True).run(lesson))
            before, after = nbformat.read(original, 4), nbformat.read(lesson, 4)
        self.assertEqual([*map(slide_type, before.cells)], [*map(slide_type, after.cells)])
        page, _ = SlidesExporter().from_notebook_node(after)
        self.assertEqual(len(slides(original)), len(re.findall(r"<section\s*>\s*<section", page)))


if __name__ == "__main__":
    unittest.main()
