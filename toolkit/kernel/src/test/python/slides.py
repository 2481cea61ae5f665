"""Exported pages and slides, in a browser without a network. LAB_BROWSER names its program."""

import base64
import io
import os
import re
import shutil
import sys
import tempfile
import unittest
from contextlib import redirect_stderr, redirect_stdout
from itertools import pairwise
from pathlib import Path

import nbformat
from nbconvert import SlidesExporter
from nbformat import NotebookNode
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output
from playwright.sync_api import sync_playwright

from effort import LONG, PATIENCE, load_tests, long  # noqa: F401

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "wheel"))
from grapevine_kernel import cli  # noqa: E402
from grapevine_kernel.runner import Runner  # noqa: E402

NOTEBOOKS = Path(__file__).resolve().parents[5] / "notebooks"
LESSONS = sorted(NOTEBOOKS.glob("course/[0-9]*.ipynb"))
SLIDES = """[...document.querySelectorAll('.slide')].map(slide => {
  slide.style.display = 'flex';
  const main = slide.querySelector('main'), picture = slide.querySelector('.picture img');
  const found = {
    text: slide.textContent.slice(0, -slide.querySelector('footer').textContent.length),
    body: main.textContent.trim(),
    overflows: [main, ...slide.querySelectorAll('.block')].some(part => part.scrollWidth > part.clientWidth + 1)
      || main.scrollHeight > main.clientHeight + 1,
    onlyWords: !slide.querySelector('h1, h2, h3, h4, img, table, pre, mjx-container[display]'),
    filled: picture && Math.max(picture.width / 1280, picture.height / 720),
    type: Math.min(100, ...[...main.querySelectorAll('p, li, pre')].map(part => parseFloat(getComputedStyle(part).fontSize)))};
  slide.style.display = '';
  return found;
})"""
RAW_TEX = """[...document.querySelectorAll('.jp-RenderedMarkdown, .block:not(.markup) p')].filter(
  part => part.textContent.includes('$') || part.querySelector('[data-mjx-error]')).map(part => part.textContent)"""


def slide_type(cell: NotebookNode) -> str | None:
    return cell.metadata.get("slideshow", {}).get("slide_type")


def text(source: str, kind: str = "-") -> NotebookNode:
    return new_markdown_cell(source, metadata={"slideshow": {"slide_type": kind}})


def shows(data: dict[str, str], code: str = "call()") -> NotebookNode:
    return new_code_cell(code, outputs=[new_output("display_data", data)])


class Exported(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        playwright = sync_playwright().start()
        cls.addClassCleanup(playwright.stop)
        cls.browser = playwright.chromium.launch(executable_path=os.environ["LAB_BROWSER"], args=["--disable-gpu"])
        cls.addClassCleanup(cls.browser.close)

    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.page = self.browser.new_page(viewport={"width": 1280, "height": 720}, offline=True)
        self.addCleanup(self.page.close)
        self.page.set_default_timeout(1000 * PATIENCE)
        faults: list[object] = []
        self.page.on("request", lambda request: faults.append(request.url) if request.url.startswith("http") else None)
        self.page.on("pageerror", lambda error: faults.append(error))
        self.addCleanup(self.assertEqual, [], faults)

    def export(self, *arguments: str) -> tuple[int, list[str]]:
        with redirect_stdout(io.StringIO()) as printed, redirect_stderr(printed):
            status = cli.export(cli.Installation("grapevine", list, NOTEBOOKS, self.folder / "notebooks"), arguments)
        return status, printed.getvalue().splitlines()

    def own(self, *cells: NotebookNode) -> Path:
        nbformat.write(new_notebook(cells=list(cells)), self.folder / "own.ipynb")
        return self.folder / "own.ipynb"

    def open(self, notebook: Path, *options: str) -> None:
        status, (page,) = self.export(str(notebook), *options)
        self.assertEqual(0, status)
        self.page.goto(Path(page).as_uri())

    def slides(self, notebook: Path, *options: str) -> list[dict]:
        self.open(notebook, "--slides", *options)
        self.page.wait_for_selector(".slide.shown")
        slides = self.page.evaluate(SLIDES)
        self.assertEqual([], [slide["text"] for slide in slides if slide["overflows"] or slide["type"] < 19])
        return slides

    def visible(self) -> str:
        return " ".join(self.page.inner_text(".slide.shown main").split())

    def test_a_lesson_has_formulas_large_pictures_and_no_slide_of_a_few_words(self) -> None:
        for lesson in LESSONS if LONG else [lesson for lesson in LESSONS if lesson.name[:2] in ("4-", "7-")]:
            with self.subTest(lesson.name):
                slides = self.slides(lesson)
                self.assertEqual([], self.page.evaluate(RAW_TEX))
                self.assertEqual([], [slide["body"] for slide in slides if slide["onlyWords"] and len(slide["body"]) < 120])
                self.assertGreater(min(slide["filled"] for slide in slides if slide["filled"]), 0.7)
                self.assertNotRegex("".join(slide["text"] for slide in slides), "Open the explanation|rounds/s")

    def test_the_page_of_the_quick_start_has_its_formulas_and_fits_a_narrow_window(self) -> None:
        self.page.set_viewport_size({"width": 700, "height": 720})
        self.open(NOTEBOOKS / "quickstart.ipynb")
        self.page.wait_for_selector("mjx-container svg")
        self.assertEqual([], self.page.evaluate(RAW_TEX))
        self.assertLessEqual(self.page.evaluate("Math.max(...[...document.images].map(i => i.getBoundingClientRect().right))"), 700)

    def test_a_page_keeps_an_explanation_folded(self) -> None:
        self.open(self.own(text("<details>\n<summary>Later</summary>\n\nIt is even.\n\n</details>")))
        self.assertEqual((1, False), (self.page.get_by_text("It is even.").count(), self.page.get_by_text("It is even.").is_visible()))

    def test_a_page_keeps_a_collapsed_output_folded(self) -> None:
        result = shows({"text/plain": "It is 42."})
        result.metadata.update(jupyter={"outputs_hidden": True})
        self.open(self.own(result))
        self.assertFalse(self.page.get_by_text("It is 42.").is_visible())
        self.page.get_by_text("Output").click()
        self.assertTrue(self.page.get_by_text("It is 42.").is_visible())

    def test_a_link_leads_to_an_exported_page_or_becomes_text(self) -> None:
        own = self.own(text("[next](more/b%20c.ipynb#End), [absent](other.ipynb), [manual](../a.md) and [web](https://example.org)"))
        (self.folder / "more").mkdir()
        nbformat.write(new_notebook(cells=[text("# End")]), self.folder / "more/b c.ipynb")
        for options, suffix in ((), ".html"), (("--slides",), ".slides.html"):
            _, (first, _) = self.export(str(own), str(self.folder / "more"), *options)
            self.page.goto(Path(first).as_uri())
            links = self.page.evaluate("[...document.querySelectorAll('p a')].map(a => a.getAttribute('href'))")
            self.assertEqual([f"more/b%20c{suffix}#End", "https://example.org"], links)
            self.assertIn("next, absent, manual and web", self.page.text_content("body"))

    @long
    def test_a_question_stands_on_the_slide_of_the_code_that_it_asks_about(self) -> None:
        for lesson in LESSONS:
            slides = [" ".join(slide["body"].split()) for slide in self.slides(lesson)]
            asked = [code for question, code in pairwise(nbformat.read(lesson, 4).cells) if "**Before you run" in question.source]
            for slide, code in zip([slide for slide in slides if "Before you run" in slide], asked, strict=True):
                if slide_type(code) == "fragment":
                    with self.subTest(lesson.name):
                        self.assertIn(" ".join(code.source.split()), slide)

    def test_what_is_too_long_for_a_slide_goes_on_and_loses_nothing(self) -> None:
        def many(pattern: str) -> str:
            return "".join(pattern.format(k) for k in range(40))

        notebook = self.own(
            text("# " + "Long things " * 5),
            text(many("Sentence a{}z goes on for a while. ")),
            text(many("1. b{}z\n")),
            text("| name |\n|---|\n" + many("| c{}z |\n")),
            text("$$" + many("x_{{{}}} + ") + "1$$"),
            shows({"text/plain": many("e{}z <b> $5 and $6\n")}, many("d{}z();\n")),
            shows({"text/html": "<table><tr><th>name</th></tr>" + many("<tr><td>f{}z</td></tr>") + "</table>"}),
        )
        slides = self.slides(notebook)
        self.assertEqual([f"{letter}{k}z" for letter in "abcdef" for k in range(40)], re.findall(r"[a-f]\d+z", "".join(
            slide["body"] for slide in slides)))
        self.assertTrue(all("name" in slide["body"] for slide in slides if re.search(r"[cf]\d+z", slide["body"])))
        self.assertEqual(40, sum(slide["body"].count("<b> $5 and $6") for slide in slides))
        lists = self.page.evaluate("[...document.querySelectorAll('ol')].map(list => [list.start, list.children[0].textContent])")
        self.assertGreater(len(lists), 1)
        self.assertEqual([f"b{start - 1}z" for start, _ in lists], [first for _, first in lists])

    def test_a_wide_table_goes_on_with_its_first_column(self) -> None:
        names = [f"column{k}z" for k in range(24)]
        table = "<table><tr>" + "".join(f"<th>{name}</th>" for name in ["round", *names]) + "</tr><tr>" + "<td>1</td>" * 25 + "</tr></table>"
        self.slides(self.own(shows({"text/html": table})))
        heads = self.page.evaluate("[...document.querySelectorAll('table')].map(t => [...t.rows[0].cells].map(c => c.textContent))")
        self.assertEqual(({"round"}, names), ({head[0] for head in heads}, [name for head in heads for name in head[1:]]))
        self.assertGreater(len(heads), 2)

    def test_keys_show_a_question_then_its_result_and_then_the_explanation(self) -> None:
        result = shows({"text/plain": "42"})
        result.metadata.update(slideshow={"slide_type": "fragment"})
        folded = text("<details>\n<summary>Open this later.</summary>\n\nIt is even.\n\n</details>")
        hidden = [text("skipped", "skip"), text("for the speaker", "notes")]
        self.slides(self.own(text("## One\n\nWhich?", "slide"), result, folded, *hidden, text("## Two\n\nMore.", "slide")), "--no-code")
        seen = [self.visible()]
        for key in "Space", "ArrowRight", "PageDown", "Space", "ArrowLeft", "Home":
            self.page.keyboard.press(key)
            seen.append(self.visible())
        whole = "Which? 42 It is even."
        self.assertEqual(["Which?", "Which? 42", whole, "More.", "More.", whole, "Which?"], seen)
        self.page.keyboard.press("End")
        self.page.reload()
        self.assertEqual("More.", self.visible())

    def test_without_slide_types_headings_divide_and_pictures_are_inside_the_file(self) -> None:
        picture = (NOTEBOOKS.parent / "docs/images/kl-paper.png").read_bytes()
        (self.folder / "mine.png").write_bytes(picture)
        live = shows({"text/html": "<p>the live chart</p>", "image/png": base64.b64encode(picture).decode()})
        notebook = self.own(*map(new_markdown_cell, ["# A\n\na\n\n## B\n\nb", "![mine](mine.png)", "## C\n\nc"]), live)
        slides = self.slides(notebook, "--no-code")
        self.assertEqual(2, sum(bool(slide["filled"]) for slide in slides))
        self.assertEqual("Aa Bb Cc".split(), [words for slide in slides if (words := re.sub(r"[\s¶]", "", slide["text"]))])
        self.assertLess((self.folder / "export/own.slides.html").stat().st_size, 1e6, "it needs no MathJax")

    def test_namesakes_keep_their_folders_and_a_broken_notebook_stops_no_other(self) -> None:
        for name in "a/x.ipynb", "b/x.ipynb":
            (self.folder / name).parent.mkdir()
            nbformat.write(new_notebook(), self.folder / name)
        (self.folder / "a/broken.ipynb").write_text("{")
        status, (broken, *pages) = self.export(str(self.folder))
        self.assertEqual((1, [str(self.folder / "export" / name) for name in ("a/x.html", "b/x.html")]), (status, pages))
        self.assertIn("broken.ipynb cannot be read as a notebook", broken)


class Lessons(unittest.TestCase):
    def test_every_cell_has_a_slide_type(self) -> None:
        for lesson in LESSONS:
            for cell in nbformat.read(lesson, 4).cells:
                self.assertIn(slide_type(cell), ("slide", "fragment", "-", "skip"), (lesson.name, cell.source))

    def test_a_question_appears_before_its_result(self) -> None:
        for lesson in LESSONS:
            cells = nbformat.read(lesson, 4).cells
            for question, result in pairwise(cells):
                if "**Before you run" in question.source:
                    self.assertIn(slide_type(result), ("slide", "fragment"), (lesson.name, question.source))

    @long
    def test_a_lesson_keeps_its_slides_when_it_runs_in_place(self) -> None:
        original = NOTEBOOKS / "course/1-averaging.ipynb"
        with tempfile.TemporaryDirectory() as scratch:
            lesson = Path(shutil.copy(original, scratch))
            self.assertTrue(Runner(lesson.parent, lesson.parent / "out", "grapevine", PATIENCE, False, True).run(lesson))
            before, after = nbformat.read(original, 4), nbformat.read(lesson, 4)
        self.assertEqual([*map(slide_type, before.cells)], [*map(slide_type, after.cells)])
        page, _ = SlidesExporter().from_notebook_node(after)
        self.assertEqual([*map(slide_type, before.cells)].count("slide"), len(re.findall(r"<section\s*>\s*<section", page)))


if __name__ == "__main__":
    unittest.main()
