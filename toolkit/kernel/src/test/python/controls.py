"""The tests of the playground and of interact. They are part of jupyterlab.py, whose page and kernel they share."""
import base64
import json
import pathlib
import re
import statistics
import time

from effort import long

PICTURE = "document.querySelector('.grapevine-animation [role=img]')"
STILL = ".jp-OutputArea [role=img]:has(img[src^='data:image/png'])"
SAYS = f"({PICTURE}?.ariaLabel ?? '')"
ROUND = rf"Number({SAYS}.match(/Round (\d+)/)?.[1])"
ACCURACY = rf"Number({SAYS}.match(/accuracy ([\d.]+)/)?.[1])"
BLOBS = 'var playground = Experiment.ring(8).data("blobs").play();'
NUMBERS = "var playground = Experiment.ring(8).consensusOnly().play();"

# Frames that are drawn in so many seconds.
FRAMES = """async seconds => {
  let frames = 0;
  const counter = new MutationObserver(() => frames++);
  counter.observe(document.querySelector('.grapevine-animation .widget-html-content'), {childList: true});
  await new Promise(done => setTimeout(done, 1000 * seconds));
  counter.disconnect();
  return frames;
}"""

# Milliseconds from a choice in the menu of attacks to the first drawn frame that has so many attackers.
LATENCY = f"""async attackers => {{
  const menu = [...document.querySelectorAll('.grapevine-menu')].find(m => m.firstChild.textContent == 'attack').lastChild;
  const start = performance.now();
  menu.selectedIndex = attackers;
  menu.dispatchEvent(new Event('change', {{bubbles: true}}));
  do await new Promise(requestAnimationFrame); while (!{SAYS}.endsWith(attackers + ' attacking'));
  return performance.now() - start;
}}"""

# Draws the playground's present frame with one and two dots per pixel. No public call has the first resolution.
FRAME_AS_PNG = """var session = Playground.class.getDeclaredMethod("session");
session.setAccessible(true);
var frame = ((grapevine.lab.playground.PlaySession) session.invoke(playground)).frame();
var png = frame.getClass().getDeclaredMethod("png", int.class);
png.setAccessible(true);
for (int dots : List.of(1, 2)) Files.write(Path.of("frame-" + dots + ".png"), (byte[]) png.invoke(frame, dots));"""

# The pixels of the smallest text that is drawn in an output.
SMALLEST = """Math.min(...[...document.querySelectorAll('.jp-OutputArea svg text')].filter(text => text.getBBox().width)
  .map(text => [parseFloat(getComputedStyle(text).fontSize), text.getBoundingClientRect(), text.getBBox()])
  .map(([size, seen, own]) => size * Math.hypot(seen.width, seen.height) / Math.hypot(own.width, own.height)))"""

# As on a busy machine, JupyterLab's widgets look for their models again only when their time for that is over.
LATE_TIMERS = """() => {
  const usual = setTimeout;
  window.setTimeout = (task, ms, ...rest) => usual(task, ms == 100 && new Error().stack.includes('get_model') ? 5000 : ms, ...rest);
}"""

MEGABYTES = """System.gc();
System.out.println((Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) / 1e6 + " "
        + Files.readString(Path.of("/proc/self/status")).replaceAll("(?s).*VmRSS:\\\\s*(\\\\d+).*", "$1e-3"));"""


class ControlTests:
    def press(self, button):
        self.page.get_by_role("button", name=button, exact=True).click()

    def choose(self, menu, option):
        self.page.get_by_label(menu, exact=True).select_option(option)

    def start_playing(self, *cells):
        self.open_cells(*cells)
        self.run_cell(0)
        self.press("Play")
        self.until(f"{ROUND} > 0")

    def pause(self):
        self.press("Pause")
        self.page.get_by_role("button", name="Play", exact=True).wait_for()

    def saved_outputs(self, index=0):
        self.page.evaluate("window.jupyterapp.shell.currentWidget.context.save()")
        notebook = json.loads((self.folder / f"{self._testMethodName}.ipynb").read_text("utf-8"))
        return [output["data"] for output in notebook["cells"][index]["outputs"]]

    def test_a_click_on_a_client_opens_its_round_and_a_second_one_closes_it(self):
        self.start_playing(BLOBS)
        self.choose("defence", "CoordinateMedian")
        client = self.page.locator(".grapevine-controls path", has_text="Inspect client 3")
        card = self.page.locator(".grapevine-controls .grapevine-card")
        client.click()
        card.filter(has_text="What CoordinateMedian kept").wait_for()
        numbers = card.get_by_text("model after the round")
        self.assertFalse(numbers.is_visible())
        self.page.evaluate("document.querySelector('.grapevine-controls summary').scrollIntoView({block: 'center'})")
        line = self.page.evaluate("document.querySelector('.grapevine-controls summary').getBoundingClientRect().toJSON()")
        self.page.mouse.click(line["x"] + 20, line["y"] + line["height"] / 2)  # while each frame replaces it
        self.until(f"{ROUND} > {self.page.evaluate(ROUND)}")
        self.pause()
        self.assertTrue(numbers.is_visible())
        self.assertIn(f"Client 3 in round {self.page.evaluate(ROUND)}\n", card.inner_text())
        self.picture("playground-client")
        client.click()
        card.wait_for(state="detached")

    def test_an_attacker_enters_a_defence_repels_it_and_the_printed_code_repeats_that(self):
        requests = []

        def note(request):
            requests.append(request.url)

        self.page.on("request", note)
        self.addCleanup(self.page.remove_listener, "request", note)
        self.start_playing(BLOBS, "6 * 7", "")
        self.until(f"{ACCURACY} > 0.95")
        self.assertRegex(self.run_cell(1), "42$")  # while it plays
        self.choose("attack", "GaussianNoise")
        self.until(f"{ACCURACY} < 0.7")
        self.choose("defence", "Krum(1)")
        self.page.get_by_role("alert").filter(has_text="defence stays none: Krum").wait_for()
        self.assertEqual("none", self.page.get_by_label("defence", exact=True).input_value())
        self.choose("defence", "CoordinateMedian")
        self.until(f"{ACCURACY} > 0.95 && {PICTURE}.textContent.includes('defence: CoordinateMedian')")
        self.pause()
        self.picture("playground")
        code = self.page.inner_text(".grapevine-code")
        self.assertRegex(code, r"(?s)attack\(1, new GaussianNoise\(\)\).*consensus\(new CoordinateMedian\(\)\)")
        same = self.run_cell(2, code + '\n"same models: " + Arrays.deepEquals(played.models(), playground.run().models())')
        self.assertIn("same models: true", same)
        _, label, still = self.saved_outputs()
        self.assertEqual(code, "".join(label["text/plain"]))
        self.assertEqual(self.page.evaluate(SAYS), "".join(still["text/plain"]))
        self.run_cell(2, FRAME_AS_PNG + '\nplayground.save("paused.png")')
        self.assertEqual((self.folder / "frame-1.png").read_bytes(), base64.b64decode(still["image/png"]))
        self.assertEqual((self.folder / "frame-2.png").read_bytes(), (self.folder / "paused.png").read_bytes())
        self.assertEqual([], [url for url in requests if not url.startswith((self.address, "data:", "blob:"))])

    def test_the_keyboard_plays_and_a_playground_out_of_sight_or_run_again_rests(self):
        self.open_cells(NUMBERS, "var old = playground;" + "\n" * 120, "old.run()")
        self.run_cell(0)
        self.page.get_by_role("button", name="Step", exact=True).press("Enter")
        self.until(f"{ROUND} == 1")
        self.page.get_by_role("slider", name="dropped messages").press("ArrowRight")
        self.page.wait_for_selector(".grapevine-code:has-text('c.drop(0.1)')")
        self.page.get_by_label("attack", exact=True).press("ArrowDown")
        self.page.wait_for_selector(".grapevine-code:has-text('GaussianNoise')")
        self.page.get_by_label("attack", exact=True).press("m")  # elsewhere it turns the cell into Markdown
        self.page.get_by_role("button", name="Play", exact=True).press("Space")
        self.until(f"{ROUND} > 3")
        self.page.locator(".jp-CodeCell").nth(2).evaluate("cell => cell.scrollIntoView()")
        self.assertLessEqual(self.page.evaluate(FRAMES, 1.5), 2, "but for those on their way")
        rested = self.page.evaluate(ROUND)
        self.page.locator(".jp-CodeCell").nth(0).evaluate("cell => cell.scrollIntoView()")
        self.until(f"{ROUND} > {rested + 2}")
        self.run_cell(1)
        self.run_cell(0)
        self.until(f"{ROUND} == 0")
        self.assertIn("a playground needs to be open", self.run_cell(2))

    def test_a_slider_changes_what_is_shown_below_it(self):
        self.open_cells('interact("clients", List.of(4, 6, -1), n -> Experiment.ring(n).gossipSgd().run(n))')
        self.run_cells(1)
        self.page.wait_for_selector("text=ring(4)")
        slider = self.page.get_by_role("slider", name="clients")
        slider.press("ArrowRight")
        self.page.wait_for_selector("text=ring(6)")
        self.assert_live(1)
        self.assertEqual(["6"], re.findall(r"round (\d+)/", self.page.inner_text(".jp-OutputArea")))
        self.assertEqual("clients: 6", "".join(self.saved_outputs()[1]["text/plain"]))
        self.picture("slider")
        self.page.keyboard.press("ArrowRight")
        self.page.wait_for_selector("text=needs at least 3 clients, got -1")
        self.assertNotRegex(self.page.inner_text(".jp-OutputArea"), r"round \d|ring\(6\)")

    @long
    def test_the_manuals_examples_of_interact_draw_their_charts(self):
        page = (pathlib.Path(__file__).resolve().parents[5] / "docs/how-to/notebooks.md").read_text("utf-8")
        blocks = [block for block in re.findall(r"(?s)```java\n(.*?)```", page) if "interact(" in block]
        self.open_cells(*blocks)
        self.run_cells(len(blocks))
        self.assert_live(3)
        self.picture("controls")

    @long
    def test_a_playground_says_when_its_algorithm_is_edited_and_when_its_kernel_ends(self):
        mine = """record Mine() implements Algorithm<Mine.State> {
            record State(NDArray models) implements Algorithm.State {}
            public State init(NDArray X) { return new State(X); }
            public State step(State state, Round round) { return new State(round.mix(state.models()).mul(1)); }
        }"""
        self.open_cells(NUMBERS.replace(".play()", ".algorithm(new Mine()).play()"), mine)
        self.run_cell(1)
        self.run_cell(0)
        self.run_cell(1)  # the same code again is no edit
        self.press("Step")
        self.until(f"{ROUND} == 1")
        self.assertNotIn("changed", self.page.inner_text(".grapevine-controls"))
        self.run_cell(1, mine.replace("mul(1)", "mul(2)"))
        self.press("Step")
        self.page.get_by_role("alert").filter(has_text="Mine changed after play()").wait_for()
        self.page.evaluate("window.jupyterapp.shell.currentWidget.sessionContext.restartKernel()")
        self.page.locator(STILL).wait_for()
        self.assertFalse(self.page.get_by_role("button", name="Step", exact=True).is_visible())
        self.picture("playground-restarted")

    @long
    def test_a_menu_and_a_switch_make_a_new_playground_and_free_the_last(self):
        self.open_cells(
            "var all = new ArrayList<Playground>();\n"
            'interact(Control.menu("data", List.of("blobs", "moons")), Control.toggle("skew"),\n'
            "        (data, skew) -> all.add(Experiment.ring(4).data(data).dirichlet(skew ? 0.1 : 10).play()) ? null : null)",
            "all.stream().map(Playground::hasChart).toList()")
        self.run_cell(0)
        self.choose("data", "moons")
        self.page.wait_for_selector(".grapevine-code:has-text('moons')")  # or the next change would end this call
        self.page.get_by_label("skew", exact=True).press("Space")
        self.page.wait_for_selector(""".grapevine-code:has-text('"moons")).dirichlet(0.1)')""")
        self.press("Step")
        self.until(f"{ROUND} == 1")
        self.assertIn("[false, false, true]", self.run_cell(1))

    @long
    def test_what_is_played_after_a_reload_is_saved_and_without_its_kernel_it_is_a_picture(self):
        self.start_playing(NUMBERS, 'interact("n", List.of(1, 2), n -> { if (n > 1) display(n); return "result " + n; })')
        self.run_cell(1)
        self.pause()
        self.saved_outputs()
        played = self.page.evaluate(ROUND)
        self.page.reload()
        self.choose("attack", "SignFlip")
        self.press("Play")
        self.until(f"{ROUND} > {played}")
        self.pause()
        self.page.get_by_role("slider", name="n", exact=True).press("ArrowRight")
        self.page.wait_for_selector("text=result 2")
        self.assertNotIn("reloaded", self.page.inner_text(".jp-Notebook"))
        self.assertEqual(["n: 2", "2", "result 2"], ["".join(output["text/plain"]) for output in self.saved_outputs(1)[1:]])
        code, picture = self.page.inner_text(".grapevine-code"), self.page.evaluate(SAYS)
        self.assertIn("SignFlip", code)
        self.end_kernel()
        self.page.reload()
        self.assertEqual(picture, self.page.locator(STILL).get_attribute("aria-label"))
        self.assertEqual(code, self.page.inner_text("pre[class$=-saved]"))
        time.sleep(5)  # in which JupyterLab gives up looking for the widgets
        self.assertNotRegex(self.page.inner_text(".jp-Notebook"), "Error displaying|Loading widget")
        self.assertIn("Run this cell", self.page.evaluate("getComputedStyle(document.querySelector('pre[class$=-saved]'), '::before').content"))
        self.addCleanup(self.switch_theme, "JupyterLab Light")
        self.switch_theme("JupyterLab Dark")
        self.picture("playground-saved")
        self.assert_in_theme(".jp-OutputArea [role=img]", "JupyterLab Dark")

    @long
    def test_a_notebook_that_is_closed_and_opened_again_plays_on_and_saves_that(self):
        self.open_cells(NUMBERS)
        self.run_cell(0)
        self.addCleanup(self.page.goto, "about:blank")
        self.addCleanup(self.end_kernel)
        for rounds in range(1, 4):
            if rounds == 2:
                self.page.evaluate(LATE_TIMERS)
            self.press("Step")
            self.until(f"{ROUND} == {rounds}")
            self.page.wait_for_selector(f"{STILL}[aria-label^='Round {rounds}:']", state="attached")
            self.assertIn(f".run({rounds});", "".join(self.saved_outputs()[1]["text/plain"]))
            self.page.evaluate("window.jupyterapp.shell.currentWidget.close()")
            self.page.wait_for_selector(".grapevine-controls", state="detached")
            self.page.evaluate("async path => { await window.jupyterapp.commands.execute('docmanager:open', {path}) }",
                               f"{self._testMethodName}.ipynb")
        self.until(f"{ROUND} == 3")

    @long
    def test_a_newer_value_of_a_slider_ends_the_older_computation(self):
        self.open_cells("""interact("n", List.of(1000000, 5, 1000001, 20, -1, 7), n -> {
            if (n < 0) System.out.println("spinning");
            while (n < 0) {}
            return Experiment.ring(4).data("rings").run(n);
        });
        System.out.println("the cell went on");""", "6 * 7")
        self.page.locator(".jp-CodeCell .cm-content").first.click()
        self.page.keyboard.press("Shift+Enter")
        for seen in "/1,?000,?000", "round 5/5", "/1,?000,?001", "round 20/20", "spinning", "round 7/7":
            self.page.locator(".jp-OutputArea").first.filter(has_text=re.compile(seen)).wait_for()
            if seen != "round 7/7":
                self.page.get_by_role("slider", name="n", exact=True).press("ArrowRight")
        self.assertRegex(self.run_cell(1), "42$")
        shown = self.page.inner_text(".jp-OutputArea")
        self.assertIn("the cell went on", shown)
        self.assertNotRegex(shown, "nterrupted|spinning")

    @long
    def test_in_a_narrow_window_labels_are_readable_and_a_card_shows_all_classes(self):
        self.addCleanup(self.page.set_viewport_size, self.page.viewport_size)
        self.open_cells(BLOBS, "var run = Experiment.ring(8).dirichlet(0.1).run(3); run.inspect(0)",
                        'Chart.row(run.chart("accuracy", "bytes"), run.chart("loss"))')
        self.run_cells(3)
        self.assert_live(1)
        drawn = "document.querySelector('.js-plotly-plot').data.map(trace => trace.y)"
        wide = self.page.evaluate(drawn)
        self.page.set_viewport_size({"width": 900, "height": 1000})
        self.assertTrue(self.page.locator(".jp-FileBrowser").is_visible())
        self.until(f"{SMALLEST} > 9.5 && document.querySelectorAll('.js-plotly-plot').length == 1")
        self.assertEqual(wide, self.page.evaluate(drawn))
        card = self.page.locator(".grapevine-card").bounding_box()
        digits = [image.bounding_box() for image in self.page.locator(".grapevine-card img").all()]
        self.assertEqual([True] * 10, [box["x"] + box["width"] < card["x"] + card["width"] for box in digits])

    @long
    def test_ten_minutes_of_play_leak_no_memory(self):
        """Also prints the frames per second, and how long a change takes to be seen."""
        self.start_playing(BLOBS.replace("blobs", "spirals"), MEGABYTES)
        browser = self.page.context.new_cdp_session(self.page)

        def memory():
            heap, resident = map(float, self.run_cell(1).split())
            browser.send("HeapProfiler.collectGarbage")
            return heap, resident, browser.send("Runtime.getHeapUsage")["usedSize"] / 1e6

        def play(seconds):
            rate = self.page.evaluate(FRAMES, seconds) / seconds
            waits = [self.page.evaluate(LATENCY, attackers) for attackers in (1, 0) * 3]
            print(f"{rate:.1f} frames a second; a change takes {statistics.median(waits):.0f} ms, at most {max(waits):.0f}")

        play(10)
        play(50)
        before = memory()
        for _ in range(10):
            play(60)
        after = memory()
        print("MB of the kernel's heap, of its process and of the page's heap:", before, after)
        for first, last, allowed in zip(before, after, (15, 100, 15), strict=True):  # the run's history has about 1 kB in ten rounds
            self.assertLess(last - first, allowed)
