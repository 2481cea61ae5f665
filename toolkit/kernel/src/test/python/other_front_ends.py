"""Outputs in Notebook 7, and in an imitation of a front end with a frame for each cell. They are part of jupyterlab.py."""

from effort import long

CELLS = (
    'var run = Experiment.ring(4).consensusOnly().run(5); run.chart("consensusDistance")',
    'run.film("value")',
    'import tech.tablesaw.plotly.api.*;\ninteract(Control.menu("bars", List.of(2, 3)), n -> Histogram.create("of " + n, new double[] {1, n}))',
    "var playground = Experiment.ring(8).consensusOnly().play();",
)

# Shows a cell's outputs in a new frame, without Jupyter's elements, styles and variables. Its live widgets move there.
FRAME = """async ([index, storage]) => {
  const cell = window.jupyterapp.shell.currentWidget.content.widgets[index], frame = document.createElement('iframe');
  document.getElementById('cell' + index)?.remove();
  frame.id = 'cell' + index;
  frame.style = `position:fixed;z-index:9999;border:0;width:50%;height:50%;left:${index % 2 * 50}%;top:${(index >> 1) * 50}%`;
  frame.srcdoc = '<style>html { background: white } .grapevine-row { display: flex }</style><main></main>';
  await new Promise(loaded => { frame.onload = loaded; document.body.append(frame); });
  if (!storage) Object.defineProperty(frame.contentWindow, 'sessionStorage', {get() { throw new Error('refused'); }});
  const page = frame.contentDocument;
  page.body.prepend(...cell.node.querySelectorAll('.grapevine-controls'));
  const html = ({data}) => data['text/html'] ?? (data['image/png'] ? `<img src="data:image/png;base64,${data['image/png']}">` : '');
  const show = () => page.querySelector('main').replaceChildren(
    page.createRange().createContextualFragment(cell.model.outputs.toJSON().map(html).join('')));
  cell.model.outputs.changed.connect(show);
  show();
}"""

DARK = {
    "colab": "html => { html.setAttribute('theme', 'dark'); html.style = 'background:#383838;color:#eee' }",
    "vscode": """html => { html.removeAttribute('theme'); html.lastChild.className = 'vscode-dark';
        html.style = '--vscode-editor-background:#1f1f1f;--jp-layout-color0:white;background:#1f1f1f;color:#eee' }""",
}


class OtherFrontEndTests:
    def use_outputs(self, chart, film, menu, playground, turn):
        """Each appears once, and answers."""
        chart.locator("svg.main-svg").first.wait_for()
        film.locator(".updatemenu-button", has_text="play").click()
        film.locator(".slider-label", has_text="round 5").wait_for()
        menu.get_by_label("bars", exact=True).select_option(str(4 - turn))
        menu.locator(".gtitle", has_text=f"of {4 - turn}").wait_for()
        playground.get_by_role("button", name="Play", exact=True).click()
        playground.locator(".grapevine-code").filter(has_not_text=".run(0)").wait_for()
        playground.get_by_role("button", name="Pause", exact=True).click()
        playground.get_by_role("button", name="Reset", exact=True).click()
        playground.locator(".grapevine-code", has_text=".run(0)").wait_for()
        for cell in chart, film, menu, playground:
            self.assertEqual(1, cell.locator(":is(img, .js-plotly-plot, .grapevine-animation [role=img]):visible").count())
        self.assertEqual([0, 1], [cell.locator("pre:visible").count() for cell in (menu, playground)])

    @long
    def test_without_jupyterlabs_page_outputs_appear_once_and_stay_live(self):
        """By its name it is the last, since it needs a page and a kernel of its own."""
        self.end_kernel()
        self.addCleanup(self.end_kernel)
        self.addCleanup(self.page.set_viewport_size, self.page.viewport_size)
        self.page.set_viewport_size({"width": 2000, "height": 1300})
        self.open_cells(*CELLS, app="notebooks")
        self.run_cells(4)
        self.use_outputs(*self.page.locator(".jp-OutputArea").all()[:4], turn=1)
        self.picture("notebook-7")
        self.assertEqual([True, False, False, False], [len(str(self.saved_outputs(i))) > 400_000 for i in range(4)])

        frames = [self.page.frame_locator(f"#cell{index}") for index in range(4)]
        self.page.evaluate("window.grapevineLibrary?.channel.close()")  # or the page would answer the frames
        self.page.evaluate(FRAME, [1, True])  # the output with plotly.js is gone
        frames[1].locator("svg.main-svg").first.wait_for()
        for index in 1, 0, 2, 3:  # without storage, both before and after that output
            self.page.evaluate(FRAME, [index, False])
        self.use_outputs(*frames, turn=2)
        for name, of_chart, of_playground in ("colab", 0x38, 0x38), ("vscode", 0x1F, 0xFF):
            for frame in frames:
                frame.locator("html").evaluate(DARK[name])
            self.picture(f"frames-{name}")
            for frame, part, grey in (frames[0], ".main-svg", of_chart), (frames[3], ".grapevine-animation svg", of_playground):
                corner, white = self.shades(frame.locator(part).first.bounding_box())
                self.assertEqual([grey] * 3, corner, name)
                self.assertTrue(0 < white < 1, "the text has to stand out")
