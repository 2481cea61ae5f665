"""What a reader sees in JupyterLab, in a real browser.

LAB_BROWSER names the browser's program, and LAB_SERVER another Python with JupyterLab. Pictures go into build/notebooks.
The tests share a page and a kernel, except with LAB_LONG=yes.
"""
import base64
import os
import pathlib
import re
import secrets
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request

import nbformat
from playwright.sync_api import sync_playwright

from controls import ControlTests
from effort import LONG, PATIENCE, fewer_rounds, load_tests, long  # noqa: F401
from other_front_ends import OtherFrontEndTests

ROOT = pathlib.Path(__file__).resolve().parents[5]
NOTEBOOKS, PICTURES = ROOT / "notebooks", ROOT / "build/notebooks"
SAMPLE = ("course/2-graphs.ipynb", "own-data.ipynb", "systems/serving.ipynb")
PANEL = "window.jupyterapp.shell.currentWidget"
KERNEL = """async () => {
  await window.jupyterapp.restored;
  const panel = window.jupyterapp.shell.currentWidget;
  await panel.context.ready;
  await panel.sessionContext.ready;
  await panel.sessionContext.session.kernel.info;
}"""
SERIF = ROOT / "toolkit/core/target/classes/grapevine/charts/fonts/LiberationSerif-Regular.ttf"
ADD_SERIF = "async file => { document.fonts.add(await new FontFace('Liberation Serif', `url(data:font/ttf;base64,${file})`).load()); }"
# Replaces the open notebook by another one, with the same kernel.
SWITCH = """async path => {
  const before = window.jupyterapp.shell.currentWidget, id = before.sessionContext.session.kernel.id;
  before.dispose();
  await window.jupyterapp.commands.execute('docmanager:open', {path, kernel: {id}});
}"""
INTERRUPT = "window.jupyterapp.commands.execute('notebook:interrupt-kernel')"
IDLE = "window.jupyterapp.shell.currentWidget.sessionContext.session.kernel.status == 'idle'"
# The hint below a chart that has stopped growing appears after ten seconds, by an animation.
SKIP_THE_WAIT = "document.getAnimations().filter(a => a.animationName == 'grapevine-stale').map(a => a.finish()).length"
DAWDLING = """record Still(NDArray models) implements Algorithm.State {}
record Dawdling() implements Algorithm<Still> {
    public Still init(NDArray X) { return new Still(X); }
    public Still step(Still state, Round round) {
        java.util.concurrent.locks.LockSupport.parkNanos(20_000_000); // leaves the processor to the browser
        return new Still(round.mix(state.models()));
    }
}"""
CHARTS = "[...document.querySelectorAll('.jp-OutputArea .grapevine-chart')]"

# Seconds from Enter to the frames that first show any output, and a chart. Playwright looks only twice a second.
STOPWATCH = """() => {
  const wanted = {output: '.jp-OutputArea-output', chart: '.jp-OutputArea img, .jp-OutputArea .grapevine-chart'};
  let start;
  window.seconds = {};
  addEventListener('keydown', event => start = event.timeStamp, true);
  new MutationObserver(() => Object.keys(wanted).filter(name => document.querySelector(wanted[name])).forEach(name =>
    requestAnimationFrame(() => seconds[name] ??= (performance.now() - start) / 1000)
  )).observe(document.body, {childList: true, subtree: true});
}"""

# The lowest contrast of a piece of text of an error, as WCAG defines it.
CONTRAST = """() => {
  const rgb = color => color.match(/[\\d.]+/g).map(Number);
  const light = color => color.slice(0, 3).map(c => c / 255)
    .map(c => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4)
    .reduce((sum, c, i) => sum + c * [0.2126, 0.7152, 0.0722][i], 0);
  const behind = element => {
    const [r, g, b, opaque = 1] = rgb(getComputedStyle(element).backgroundColor);
    if (opaque === 1) return [r, g, b];
    const below = behind(element.parentElement);
    return [r, g, b].map((c, i) => opaque * c + (1 - opaque) * below[i]);
  };
  const texts = [...document.querySelectorAll('.jp-OutputArea-output pre, .jp-OutputArea-output pre *')];
  return Math.min(...texts.map(element => {
    const [dark, bright] = [light(rgb(getComputedStyle(element).color)), light(behind(element))].sort((a, b) => a - b);
    return (bright + 0.05) / (dark + 0.05);
  }));
}"""

# Of a screenshot: the colour at its corner, and the share of its pixels that are nearly white.
SHADES = """async png => {
  const image = await createImageBitmap(new Blob([Uint8Array.from(png)]));
  const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
  canvas.drawImage(image, 0, 0);
  const rgba = canvas.getImageData(0, 0, image.width, image.height).data, corner = 4 * (2 * image.width + 2);
  let white = 0;
  for (let i = 0; i < rgba.length; i += 4) white += Math.min(rgba[i], rgba[i + 1], rgba[i + 2]) > 180;
  return [[...rgba.slice(corner, corner + 3)], 4 * white / rgba.length];
}"""


class JupyterLab(ControlTests, OtherFrontEndTests, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        shutil.copytree(NOTEBOOKS, cls.folder, dirs_exist_ok=True)
        PICTURES.mkdir(parents=True, exist_ok=True)
        cls.start_server()
        playwright = sync_playwright().start()
        cls.addClassCleanup(playwright.stop)
        browser = playwright.chromium.launch(executable_path=os.environ["LAB_BROWSER"], args=["--disable-gpu"])
        cls.addClassCleanup(browser.close)
        cls.page = browser.new_page(viewport={"width": 1300, "height": 1000})
        cls.page.set_default_timeout(1000 * PATIENCE)

    @classmethod
    def start_server(cls):
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            port = free.getsockname()[1]
        settings = cls.folder / ".settings" / "@jupyterlab" / "notebook-extension"
        settings.mkdir(parents=True)  # cells that are out of sight stay on the page
        (settings / "tracker.jupyterlab-settings").write_text('{"windowingMode": "none"}')
        settings = settings.with_name("completer-extension")
        settings.mkdir()  # JupyterLab drops completions that take more than a second
        (settings / "manager.jupyterlab-settings").write_text(f'{{"providerTimeout": {1000 * PATIENCE}}}')
        cls.address, cls.token = f"http://127.0.0.1:{port}", secrets.token_hex()
        server = subprocess.Popen(
            [os.environ.get("LAB_SERVER", sys.executable), "-m", "jupyterlab", "--no-browser", "--allow-root", "--ip=127.0.0.1", f"--port={port}",
             f"--notebook-dir={cls.folder}", f"--IdentityProvider.token={cls.token}",
             "--LabApp.expose_app_in_browser=True", "--JupyterNotebookApp.expose_app_in_browser=True"],
            env=dict(os.environ, JUPYTERLAB_SETTINGS_DIR=str(cls.folder / ".settings"), GRAPEVINE_SCALE="notebook"),
            stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        cls.addClassCleanup(server.wait)
        cls.addClassCleanup(server.terminate)
        end = time.monotonic() + PATIENCE
        while True:
            try:
                return urllib.request.urlopen(f"{cls.address}/api").close()
            except OSError:
                if server.poll() is not None or time.monotonic() > end:
                    raise
                time.sleep(0.1)

    def until(self, condition, **options):
        """Playwright's own polling, at every frame, keeps a processor busy."""
        return self.page.wait_for_function(condition, polling=100, **options)

    def has_kernel(self):
        return self.page.evaluate("Boolean(window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel)")

    def end_kernel(self):
        if self.has_kernel():
            self.page.evaluate(f"{PANEL}.sessionContext.shutdown()")

    def tearDown(self):
        if LONG or self.has_kernel() and not self.page.evaluate(IDLE):
            self.end_kernel()

    def open(self, name, app="lab/tree"):
        """With the page and the kernel of the last notebook, if that kernel is still there."""
        if self.has_kernel():
            self.page.evaluate(SWITCH, name)
        else:
            self.page.goto(f"{self.address}/{app}/{name}?reset&token={self.token}")
        self.until("path => window.jupyterapp?.shell.currentWidget?.context?.path == path", arg=name)
        self.page.evaluate(KERNEL)

    def open_cells(self, *cells, app="lab/tree"):
        """Opens a new notebook with these cells; those that begin with $ are text."""
        cells = [nbformat.v4.new_markdown_cell(c) if c.startswith("$") else nbformat.v4.new_code_cell(c) for c in cells]
        name = f"{self._testMethodName}.ipynb"
        kernel = {"name": "grapevine", "display_name": "Grapevine (Java)"}
        nbformat.write(nbformat.v4.new_notebook(cells=cells, metadata={"kernelspec": kernel}), self.folder / name)
        self.open(name, app)

    def run_cells(self, count):
        """As a reader does: a click into the first cell, then Shift+Enter."""
        self.page.locator(".jp-CodeCell .cm-content").first.click()
        for _ in range(count):
            self.page.keyboard.press("Shift+Enter")
        self.until(f"!document.querySelector('.jp-Notebook').innerText.includes('[*]') && {IDLE}")

    def assert_live(self, count):
        self.until(f"{CHARTS}.length == {count} && {CHARTS}.every(chart => chart.querySelector('svg.main-svg'))")

    def picture(self, name):
        self.page.screenshot(path=PICTURES / f"{name}.png")

    def switch_theme(self, theme):
        self.page.evaluate("theme => window.jupyterapp.commands.execute('apputils:change-theme', {theme})", theme)
        self.until(f"document.body.dataset.jpThemeName == '{theme}'")
        self.page.wait_for_selector("#jupyterlab-splash", state="detached")

    def shades(self, box):
        return self.page.evaluate(SHADES, list(self.page.screenshot(clip=box)))

    def assert_in_theme(self, chart, theme):
        """The chart has the background of the page; on a dark one, its text is bright."""
        box = self.until(f"document.querySelector('{chart}')?.getBoundingClientRect().toJSON()").json_value()
        white, end = 0, time.monotonic() + PATIENCE
        while not white and time.monotonic() < end:  # between two images of a growing chart, there may be none
            corner, white = self.shades(box)
        self.assertEqual([17] * 3 if "Dark" in theme else [255] * 3, corner)
        self.assertTrue(0 < white < 0.1 if "Dark" in theme else white > 0.7, white)

    def test_decimal_points_line_up_and_the_toolbar_stands_above_the_title(self):
        self.open_cells('Table.create("t", DoubleColumn.create("x", 0.784, 0.7605, -12.5))',
                        "new double[][] {{0.784}, {0.7605}, {-12.5}}", "Experiment.ring(3).topologyChart()")
        self.run_cells(3)
        for table in range(2):
            points = self.page.locator(".jp-OutputArea table").nth(table).locator("td span").all()
            self.assertEqual([".784", ".7605", ".5"], [point.inner_text() for point in points])
            self.assertEqual(1, len({round(point.bounding_box()["x"]) for point in points}))
        self.assert_live(1)
        toolbar, title = (self.page.locator(part).bounding_box() for part in (".modebar", ".gtitle"))
        self.assertLess(toolbar["y"] + toolbar["height"], title["y"])

    def test_opening_a_committed_notebook_changes_nothing_in_it(self):
        everything = [path.relative_to(NOTEBOOKS).as_posix() for path in sorted(NOTEBOOKS.rglob("*.ipynb"))]
        for name in everything if LONG else SAMPLE:
            with self.subTest(name):
                shutil.copy(NOTEBOOKS / name, self.folder / name)  # another test may have run it
                self.open(name)
                self.assertFalse(self.page.evaluate(f"{PANEL}.context.model.dirty"))
                self.page.evaluate(f"{PANEL}.context.save()")
                self.assertEqual((self.folder / name).read_text("utf-8"), (NOTEBOOKS / name).read_text("utf-8"))

    def test_a_beginner_runs_the_quick_start_and_its_charts_are_live(self):
        """By its name it is the first of the default run, so the other tests use its page and its kernel."""
        self.end_kernel()  # only a kernel's first chart brings plotly.js
        notebook = self.folder / "quickstart.ipynb"  # the stage quickstart runs it whole, and LeNet keeps its 100 rounds here
        notebook.write_text(fewer_rounds(notebook.read_text("utf-8"), more_than=100), "utf-8")
        self.open("quickstart.ipynb")
        self.page.wait_for_selector("mjx-container")
        self.page.evaluate("window.jupyterapp.commands.execute('notebook:clear-all-cell-outputs')")
        self.page.evaluate("window.jupyterapp.commands.execute('notebook:run-all-cells')")
        self.until(f"!document.querySelector('.jp-Notebook').innerText.includes('[*]') && {IDLE}")
        self.assertEqual([], self.page.locator(".jp-OutputArea-output[data-mime-type*=error]").all_inner_texts())
        self.assert_live(self.page.evaluate(f"{CHARTS}.length"))
        self.assertNotIn("Java is starting", self.page.inner_text(".jp-Notebook"))
        rows = "[...document.querySelectorAll('.jp-OutputArea tbody tr:not(.grapevine-card *)')].map(row => row.offsetHeight)"
        self.assertEqual(1, len(set(self.page.evaluate(rows))), "a cell of a table was wrapped")
        self.page.evaluate("window.jupyterapp.shell.currentWidget.context.save()")
        self.assertLess((self.folder / "quickstart.ipynb").stat().st_size, 1_500_000)
        scores = re.findall(r"round 100/100 · accuracy ([\d.]+)", self.page.inner_text(".jp-Notebook"))
        self.assertGreater(float(scores[-1]), 0.7, "the first line with LeNet has to learn at its default rate")
        self.picture("quickstart")

    def assert_first_cell_draws(self, idle):
        """Also prints how long a reader waits."""
        self.end_kernel()
        self.open_cells("Experiment.ring(8).dirichlet(0.1).klAdam().run(60)")
        time.sleep(idle)
        self.page.locator(".jp-CodeCell .cm-content").first.click()
        self.page.evaluate(STOPWATCH)
        self.page.keyboard.press("Shift+Enter")
        seconds = self.until("seconds.chart && seconds").json_value()
        print(f"after {idle} s of idling: output after {seconds['output']:.1f} s, a chart after {seconds['chart']:.1f} s")
        self.until(IDLE)
        self.assert_live(1)
        self.assertNotIn("Java is starting", self.page.locator(".jp-OutputArea").first.inner_text())

    @long
    def test_a_chart_comes_from_a_kernel_that_has_just_started(self):
        self.assert_first_cell_draws(idle=0)

    @long
    def test_a_chart_comes_from_a_kernel_that_has_idled(self):
        self.assert_first_cell_draws(idle=5)

    @long
    def test_a_film_plays_to_its_end(self):
        self.open_cells("$x_i$", 'Experiment.ring(4).consensusOnly().run(5).film("value")')
        self.page.wait_for_selector("mjx-container")
        self.run_cells(1)
        self.assert_live(1)
        self.page.locator(".updatemenu-button", has_text="play").click()
        self.page.locator(".slider-label", has_text="round 5").wait_for()
        self.picture("film")
        self.addCleanup(self.page.set_viewport_size, self.page.viewport_size)
        self.page.set_viewport_size({"width": 1200, "height": 1000})  # leaves less than the film's width
        edge = "document.querySelector('{}').getBoundingClientRect().right".format
        self.until(f"{edge('.grapevine-chart')} < 1200 && {edge('.main-svg')} <= {edge('.grapevine-chart')} + 1")
        self.picture("film-narrow")

    def test_a_styled_chart_has_its_formulas_and_minor_ticks_and_fits_a_narrow_page(self):
        self.addCleanup(self.page.set_viewport_size, self.page.viewport_size)
        chart = 'Experiment.ring(4).consensusOnly().run(5).chart("consensusDistance").legend(Legend.RIGHT)'
        self.open_cells(chart + r'.names("a$\\rule{3em}{1ex}$b").y(y -> y.range(1, 10)).style(Style.SERIF.math(true))')
        self.page.evaluate(ADD_SERIF, base64.b64encode(SERIF.read_bytes()).decode())  # a server may have no font like Times
        self.run_cells(1)
        self.assert_live(1)
        self.page.wait_for_selector(".legend path.formula")
        box = "document.querySelector('{}').getBoundingClientRect()".format
        rule, name = (self.page.evaluate(box(part) + ".toJSON()") for part in (".legend path.formula", ".legendtext"))
        self.assertAlmostEqual(3 * 13, rule["width"], delta=1)
        self.assertAlmostEqual(6, rule["left"] - name["left"], delta=2)  # the letters a and b
        self.assertAlmostEqual(6, name["right"] - rule["right"], delta=2)
        self.assertEqual(10, self.page.locator(".overaxes-above path.ticks").count())
        spare = self.page.evaluate(box(".grapevine-chart") + ".width") - 680
        self.page.set_viewport_size({"width": round(self.page.viewport_size["width"] - spare), "height": 1000})
        self.until(f"{box('.grapevine-chart')}.width < 720 && {box('.main-svg')}.right <= {box('.grapevine-chart')}.right + 1")
        self.picture("styled")

    def test_in_a_narrow_window_charts_keep_their_legends_and_then_get_their_size_back(self):
        wide = self.page.viewport_size
        self.addCleanup(self.page.set_viewport_size, wide)
        self.open_cells('var run = Experiment.ring(4).consensusOnly().run(5); var one = run.trajectories("value"); one',
                        "Chart.row(one, one).legend(Legend.RIGHT)", 'run.film("value")')
        self.run_cells(3)
        self.assert_live(3)
        layout = f"{CHARTS}.map(chart => [...chart.querySelectorAll('.main-svg, .legend')].map(part => part.getBoundingClientRect().width))"
        before = self.page.evaluate(f"JSON.stringify({layout})")
        self.page.set_viewport_size({"width": 700, "height": 1000})
        self.until(f"""{CHARTS}.every(chart => chart.scrollWidth <= chart.clientWidth + 1 && chart.clientWidth < 700
            && [...chart.querySelectorAll('.legendtext, .gtitle, .colorbar')].every(
                part => part.getBoundingClientRect().right <= chart.getBoundingClientRect().right + 1))""")
        self.picture("narrow")
        self.page.set_viewport_size({"width": 900, "height": 1000})
        self.until("!document.querySelector('.js-plotly-plot').classList.contains('scaled')")
        dots = self.page.locator(".js-plotly-plot").first.locator(".scatterlayer .point")
        dots.first.hover(force=True)
        self.page.wait_for_selector(".hovertext")
        self.page.set_viewport_size(wide)
        self.until(f"before => JSON.stringify({layout}) == before", arg=before)

    def test_errors_notes_and_charts_are_readable_in_both_themes(self):
        self.addCleanup(self.page.set_viewport_size, self.page.viewport_size)
        self.page.set_viewport_size({"width": 1300, "height": 1700})
        self.open_cells(
            'grapevine.base.Notice.READING_TABLE.print("a note"); Experiment.ring(8).dirichlet(-1)',
            'Experiment.ring(8).consensusOnly().run(5).trajectories("value")',
            f"{DAWDLING} Experiment.ring(8).algorithm(new Dawdling()).run(1_000_000);")
        self.run_cells(1)
        self.assertIn("a note", "".join(self.page.locator("[data-mime-type$=stdout]").all_inner_texts()))
        for _ in range(2):
            self.page.keyboard.press("Shift+Enter")
        self.assert_live(1)
        for theme in "JupyterLab Dark", "JupyterLab Light":
            self.switch_theme(theme)
            with self.subTest(theme):
                self.assertGreater(self.page.evaluate(CONTRAST), 4.5)  # what WCAG asks for
                self.assert_in_theme(".main-svg", theme)
                self.assert_in_theme(".jp-OutputArea-output img", theme)  # the one that grows
                self.picture(f"theme-{theme.split()[1].lower()}")
        self.page.evaluate(INTERRUPT)
        self.until(IDLE)

    def test_charts_and_tables_in_the_middle_of_a_cell_are_shown_once(self):
        self.open_cells("""var run = Experiment.ring(4).consensusOnly().run(2);
            run.run(2);
            run.chart("consensusDistance");
            var table = run.table();
            table.setName("kept");
            run.table();
            run.trajectories("value");
            run.rounds()""")
        self.run_cells(1)
        self.assert_live(2)
        self.assertEqual(1, self.page.locator(".jp-OutputArea-output table").count())

    def run_cell(self, index, code=None):
        """Runs a cell, after typing other code into it; returns its output."""
        cell = self.page.locator(".jp-CodeCell").nth(index)
        count = f"{PANEL}.content.widgets[{index}].model.executionCount"
        before = self.page.evaluate(count) or 0
        cell.locator(".cm-content").click()
        if code:
            self.page.keyboard.press("ControlOrMeta+a")
            self.page.keyboard.insert_text(code)
        self.page.keyboard.press("Control+Enter")
        self.until(f"{count} > {before} && {IDLE}")
        return cell.locator(".jp-OutputArea").inner_text().strip()

    def assert_run_outlives_edits(self, settings, rounds):
        """It ends with the very numbers of a run that was never disturbed."""
        experiment = f"Experiment.ring(8).dirichlet(0.1).klAdam(){settings}"
        self.open_cells(
            "double alpha = 0.1;",
            f"var experiment = {experiment.replace('0.1', 'alpha')};",
            f"var run = experiment.run({rounds});",
            "var table = run.table();",
            f'run.run({rounds}).chart("loss")',
            'run.save(Path.of("edited.run"));\nvar loaded = Run.resume(Path.of("edited.run"));\n'
            f'var fresh = {experiment}.run({2 * rounds});\n'
            '"same: " + Arrays.deepEquals(loaded.models(), fresh.models())')
        self.run_cells(4)
        self.run_cell(1, "var experiment = Experiment.ring(9).dirichlet(alpha).klAdam();")
        self.run_cell(0, "double alpha = 0.5;")
        self.assertIn("got -1", self.run_cell(2, "var run = experiment.run(-1);"))
        self.assertIn("`run` was computed with the earlier `alpha` and `experiment`", self.run_cell(4))
        self.page.locator(".jp-CodeCell").nth(4).locator("svg.main-svg").first.wait_for()
        self.assertRegex(self.run_cell(3), r"^`run` was computed with .*; to update it, run cell \d+ and cell \d+ again\s*$")
        self.picture("edited")
        self.assertIn("same: true", self.run_cell(5))

    def test_a_run_continues_draws_and_saves_after_earlier_cells_are_edited(self):
        self.assert_run_outlives_edits("", 3)

    @long
    def test_lenet_on_mnist_continues_draws_and_saves_after_earlier_cells_are_edited(self):
        if not pathlib.Path(os.environ.get("GRAPEVINE_DATASETS", ""), "mnist").is_dir():
            self.skipTest("GRAPEVINE_DATASETS has no MNIST")
        self.assert_run_outlives_edits('.data("mnist").model("leNet")', 100)

    @long
    def test_tab_offers_the_metrics_of_a_run(self):
        self.open_cells("var run = Experiment.ring(4).consensusOnly().run(1);", 'run.chart("')
        self.run_cells(1)
        self.page.locator(".jp-CodeCell .cm-content").nth(1).click()
        self.page.keyboard.press("End")
        self.page.keyboard.press("Tab")
        offered = self.page.locator(".jp-Completer-item .jp-Completer-match")
        offered.first.wait_for()
        self.assertLessEqual({"value", "consensusDistance"}, set(offered.all_inner_texts()))
        self.assertNotIn("accuracy", offered.all_inner_texts())
        self.page.keyboard.press("Escape")

    def test_tab_offers_values_of_the_expected_type_first(self) -> None:
        expected = {"ring.attack(1, new S": ["ScheduledAttack(", "SignFlip(", "Sybils("],
                    "ring.attack(1, s": ["strong", "new ScheduledAttack(", "new SignFlip("],
                    "ring.attack(1, st": ["strong", "start"]}
        self.open_cells("var ring = Experiment.ring(4); var strong = new SignFlip(); var start = 1;", *expected)
        self.run_cells(1)
        offered = self.page.locator(".jp-Completer:not(.lm-mod-hidden) .jp-Completer-match")
        for cell, first in enumerate(expected.values(), 1):
            self.page.locator(".jp-CodeCell .cm-content").nth(cell).click()
            self.page.keyboard.press("End")
            self.page.keyboard.press("Tab")
            offered.filter(has_text=first[-1]).first.wait_for()
            self.assertEqual(first, offered.all_text_contents()[:len(first)])
            self.page.keyboard.press("Escape")
            offered.first.wait_for(state="detached")

    def test_tab_offers_the_everyday_calls_and_after_a_letter_the_others(self):
        self.open_cells("var experiment = Experiment.ring(4);", "experiment.")
        self.run_cells(1)
        cell, keys = self.page.locator(".jp-CodeCell .cm-content").nth(1), self.page.keyboard
        offered = self.page.locator(".jp-Completer:not(.lm-mod-hidden) .jp-Completer-match")
        cell.click()
        keys.press("End")
        keys.press("Tab")
        listed = (ROOT / "toolkit/core/src/main/resources/META-INF/grapevine/everyday.txt").read_text("utf-8")
        everyday = sorted(re.findall(r"Experiment#(\w+)", listed))
        offered.filter(has_text=everyday[-1]).wait_for(state="attached")
        self.assertEqual(everyday, [text.partition("(")[0] for text in offered.all_text_contents() if "(" in text])
        self.picture("tab")
        keys.type("s")  # the open list is only filtered
        offered.filter(has_text="klAdam").wait_for(state="detached")
        self.assertNotIn("shards(", offered.all_text_contents())
        keys.press("Escape")
        keys.press("Tab")
        offered.filter(has_text="shards(").wait_for()
        keys.press("Escape")
        keys.press("Backspace")
        keys.press("Tab")
        offered.first.wait_for()
        keys.type("imb")  # nothing in the list fits, so it closes
        offered.first.wait_for(state="detached")
        keys.press("Tab")
        offered.filter(has_text="imbalance(").wait_for()
        keys.press("Enter")
        keys.type('0.5).data("fash')
        keys.press("Tab")
        offered.filter(has_text="fashion-mnist").wait_for()
        keys.press("Enter")
        cell.filter(has_text='experiment.imbalance(0.5).data("fashion-mnist').wait_for()

    def test_tab_offers_members_and_shift_tab_explains(self):
        self.open_cells("Experiment.")
        self.page.locator(".jp-CodeCell .cm-content").first.click()
        self.page.keyboard.press("End")
        self.page.keyboard.press("Tab")
        offered = self.page.locator(".jp-Completer-item")
        offered.first.wait_for()
        self.assertNotIn("class", offered.first.inner_text())
        self.assertIn("ring", "".join(offered.all_inner_texts()))
        self.page.keyboard.press("Escape")
        self.page.locator(".jp-CodeCell .cm-content").first.click()
        self.page.keyboard.press("End")
        self.page.keyboard.type("ring")
        self.page.keyboard.press("Shift+Tab")
        self.assertIn("ring", self.page.locator(".jp-Tooltip").inner_text())
        self.page.keyboard.press("Escape")  # or it covers the next test's cell
        self.page.wait_for_selector(".jp-Tooltip", state="detached")

    def test_an_interrupt_ends_the_cell_and_keeps_the_session(self):
        self.open_cells("int kept = 42;", 'System.out.println("loop" + "ing"); while (true) {}', "kept")
        self.page.locator(".jp-CodeCell .cm-content").first.click()
        for _ in range(2):
            self.page.keyboard.press("Shift+Enter")
        # A cell that is only queued shows [*] as well; an interrupt then goes to the cell before it.
        self.until("document.querySelectorAll('.jp-CodeCell')[1].innerText.includes('looping')")
        self.page.evaluate(INTERRUPT)
        self.until("document.querySelectorAll('.jp-CodeCell')[1].innerText.includes('Interrupted')")
        self.page.locator(".jp-CodeCell .cm-content").nth(2).click()
        self.page.keyboard.press("Shift+Enter")
        self.until("document.querySelectorAll('.jp-CodeCell')[2].querySelector('.jp-OutputArea-output')?.innerText.trim() == '42'")

    def test_when_the_page_is_reloaded_the_next_cell_shows_the_chart_of_the_running_one(self):
        """By its name it comes late, since its kernel is of no use to others."""
        self.addCleanup(self.end_kernel)
        self.open_cells(f"{DAWDLING} var run = Experiment.ring(8).algorithm(new Dawdling()).run(1_000_000);", "run")
        self.page.locator(".jp-CodeCell .cm-content").first.click()
        self.page.keyboard.press("Shift+Enter")
        self.page.wait_for_selector(".jp-OutputArea-output img")
        self.until("path => location.pathname.endsWith(path)", arg=f"{self._testMethodName}.ipynb")
        self.page.evaluate("window.jupyterapp.shell.currentWidget.context.save()")
        self.page.reload()
        self.page.wait_for_selector(".jp-OutputArea-output img")
        if not LONG:
            self.until(SKIP_THE_WAIT)
        self.page.get_by_text("Was this page reloaded?").wait_for()
        cells = ".jp-NotebookPanel:not(.lm-mod-hidden) .jp-CodeCell"  # a reload may also restore the tab of an earlier test
        self.page.locator(f"{cells} .cm-content").nth(1).click()
        self.page.keyboard.press("Shift+Enter")
        line = f"document.querySelectorAll('{cells}')[1].querySelector('.jp-RenderedHTMLCommon')?.innerText.match(/round (\\d+)/)?.[1]"
        round = int(self.until(line).json_value())
        self.picture("reloaded")
        self.until(f"Number({line}) > {round}")
        self.page.evaluate(INTERRUPT)


if __name__ == "__main__":
    unittest.main()
