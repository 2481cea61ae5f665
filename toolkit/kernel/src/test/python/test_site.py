"""The builder of ./lab site, on a small project. lab_commands.py builds the real site, with ./lab test --long."""

import base64
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

import nbformat
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output

from offline import follow, offline_browser

ROOT = Path(__file__).resolve().parents[5]
BUILDER = ROOT / "toolkit/site"
sys.path.insert(0, str(BUILDER))
from link_check import dead_links  # noqa: E402
from navigation import SiteError, entries  # noqa: E402
from pages import Pages  # noqa: E402

PICTURE = (ROOT / "docs/images/sweeps.png").read_bytes()
INDEX = """# Manual
## Guides
| page | topic |
|---|---|
| [A guide](guide.md) | see the [front page](../README.md) |
## Gallery
| page | topic |
|---|---|
| [All notebooks](../notebooks) | |
"""
GUIDE = """# Guide
Clients gossip in a [lesson](../notebooks/lesson.ipynb#Step-1:-mix), with a [source](../code/Ring.java) in a [folder](../code).

![a chart](images/chart.png)

## 2. What's next

```csv
a,b
```
"""
FILES = {
    "pom.xml": "<project><version>9.8.7</version></project>",
    "README.md": "# Front\nOn to the [next step](docs/guide.md#2-whats-next).",
    "docs/README.md": INDEX,
    "docs/guide.md": GUIDE,
    "code/Ring.java": "package graphs; /** A ring. */ public class Ring { /** Mixes. */ public void gossip(int n) {} }",
    "code/package-info.java": "/** Who sends to whom. */ package graphs;",
}


class SiteTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="my site ")).resolve()
        self.addCleanup(shutil.rmtree, self.folder)
        self.root, self.site = self.folder / "project", self.folder / "site"
        for name, text in FILES.items():
            self.write(name, text)
        self.write("docs/images/chart.png", "").write_bytes(PICTURE)
        chart = new_output("display_data", {"image/png": base64.b64encode(PICTURE).decode(), "text/plain": "a chart"})
        cells = [
            new_markdown_cell("# Why mix?\n\nTo agree.\n\n## Step 1: mix"),
            new_code_cell("never.run();", outputs=[new_output("stream", text="1 < 2"), chart]),
            new_code_cell("guess();", outputs=[new_output("stream", text="42")], metadata={"jupyter": {"outputs_hidden": True}}),
        ]
        self.write("notebooks/lesson.ipynb", nbformat.writes(new_notebook(cells=cells)))

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, "utf-8")
        return self.root / name

    def build(self):
        parts = self.folder / "parts"
        javadoc = Path(os.environ["JAVA_HOME"], "bin/javadoc") if os.environ.get("JAVA_HOME") else "javadoc"
        subprocess.run([javadoc, "-d", parts / "apidocs", *self.root.glob("code/*.java")], check=True, capture_output=True)
        with zipfile.ZipFile(parts / "mathjax.jar", "w") as jar:  # these pages have no formulas
            for name in "tex-svg-full.js", "LICENSE":
                jar.writestr(f"mathjax/{name}", "")
        return subprocess.run([sys.executable, BUILDER / "build.py", self.root, parts, self.site], capture_output=True, text=True)

    def refusal(self):
        with self.assertRaises(SiteError) as refused:
            Pages(self.root, self.folder / "source", self.site, "").write()
        return refused.exception.args

    def test_a_reader_follows_links_and_searches_without_a_server(self):
        done = self.build()
        self.assertEqual(0, done.returncode, done.stderr)
        with offline_browser(self, self.site) as page:
            page.goto((self.site / "index.html").as_uri())
            self.assertEqual(["Guides", "Gallery", "API"], page.locator(".sidebar-tree .caption").all_text_contents())
            self.assertIn("9.8.7", page.title())
            follow(page.get_by_text("next step"))
            self.assertIn("What's next", page.locator("section:has(> :target)").inner_text())
            follow(page.locator("article").get_by_text("folder"))
            follow(page.get_by_text("Ring.java"))
            self.assertIn("public class Ring", page.locator("article pre").inner_text())
            follow(page.get_by_text("All notebooks"))
            follow(page.locator(".card:has(img)", has_text="To agree."))
            self.assertEqual(["1 < 2"], page.locator(".output pre:visible").all_inner_texts())
            page.wait_for_function("document.querySelector('.output img').naturalWidth")
            page.get_by_placeholder("Search").fill("gossip")
            page.keyboard.press("Enter")
            self.assertIn("Clients gossip in a lesson", page.locator("#search-results .context").inner_text())
            follow(page.get_by_text("Ring.gossip(int)"))
            self.assertIn("Mixes.", page.locator(":target").inner_text())
        self.assertIn("Who sends to whom.", (self.site / "docs/api.html").read_text("utf-8"))

    def test_the_search_leads_to_the_section_that_has_the_words_together(self):
        self.write("docs/guide.md", GUIDE + "## Restarts & `List<Run>`\nResume a run after a crash.\n")
        self.write("README.md", "# Front\nA crash is rare.\n## Holidays\nWe resume in May.")
        done = self.build()
        self.assertEqual(0, done.returncode, done.stderr)
        with offline_browser(self, self.site) as page:
            page.goto((self.site / "search.html").as_uri() + "?q=resume+crash")
            page.get_by_text("found 2 pages").wait_for()
            self.assertIn("> Restarts & List<Run>", page.locator("#search-results li a").first.inner_text())
            follow(page.locator("#search-results li a").first)
            self.assertIn("Resume a run after a crash.", page.locator("section:target").inner_text())

    def test_code_needs_no_scrolling_sideways_on_any_screen(self):
        self.write("docs/guide.md", GUIDE + f"```java\n{'ring.run(1); ' * 20}\n{'ring.seed(1)' * 20}\n```")
        done = self.build()
        self.assertEqual(0, done.returncode, done.stderr)
        with offline_browser(self, self.site) as page:
            page.goto((self.site / "docs/guide.html").as_uri())
            for width in 400, 1280, 1920:
                page.set_viewport_size({"width": width, "height": 800})
                hidden = page.locator("html, article pre").evaluate_all("all => all.map(box => box.scrollWidth - box.clientWidth)")
                self.assertEqual([0, 0, 0], hidden, width)

    def test_a_dead_anchor_fails_the_build_and_leaves_the_earlier_site(self):
        self.write("README.md", "# Front\n[gone](docs/guide.md#gone)")
        self.site.mkdir()
        (self.site / "index.html").write_text("earlier")
        done = self.build()
        self.assertEqual(1, done.returncode)
        self.assertIn("index.html: docs/guide.html#gone (no such anchor)", done.stderr)
        self.assertEqual("earlier", (self.site / "index.html").read_text())

    def test_links_to_missing_files_and_out_of_the_project_are_named(self):
        self.write("docs/guide.md", "[a](none.md) ![b](images/none.png) [c](../..) `[d](code.md)`")
        self.assertEqual(("docs/guide.md: ../..", "docs/guide.md: images/none.png", "docs/guide.md: none.md"), self.refusal()[1:])

    def test_a_page_or_a_folder_of_notebooks_that_the_index_lacks_is_named(self):
        self.write("docs/new.md", "# New")
        self.write("docs/reference/new.md", "# New")
        self.write("notebooks/more/new.ipynb", "")
        self.write("notebooks/.ipynb_checkpoints/lesson.ipynb", "")
        self.assertEqual(("docs/new.md", "docs/reference/new.md", "notebooks/more/new.ipynb"), self.refusal()[1:])

    def test_a_page_that_the_index_has_twice_is_named(self):
        self.write("docs/README.md", INDEX + "| [Again](guide.md) | |")
        self.assertEqual(("docs/guide.md",), self.refusal()[1:])

    def test_built_pages_may_link_to_other_sites_but_load_nothing_from_them(self):
        links = '<a href="https://a.invalid"></a><a href="#here" id="here"></a><a href="../pom.xml"></a><a href="no.html"></a>'
        page = self.write("built/a.html", links + '<img src="data:,"><script src="https://b.invalid/b.js"></script>')
        self.assertEqual(
            ["a.html: ../pom.xml (no such file)", "a.html: no.html (no such file)", "a.html: https://b.invalid/b.js (needs a network)"],
            dead_links(page.parent),
        )

    def test_the_real_index_has_its_parts_and_every_page_and_links_lead_to_files(self):
        parts = ["Guide", "How-to", "Reference", "Results", "Gallery", "For maintainers"]
        self.assertEqual(parts, list(dict.fromkeys(entry.part for entry in entries(ROOT))))
        Pages(ROOT, self.folder / "source", self.site, "").write()


if __name__ == "__main__":
    unittest.main(verbosity=2)
