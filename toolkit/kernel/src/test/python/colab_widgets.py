"""The controls as the kernel sends them in Colab, drawn by ipywidgets 7 in the classic notebook."""

import os
import pathlib
import secrets
import subprocess
import sys
import tempfile
import time
import unittest

import nbformat
from jupyter_server.serverapp import list_running_servers
from playwright.sync_api import sync_playwright

from effort import PATIENCE

PACKAGES = "nbclassic==1.3.1", "widgetsnbextension==3.6.10", "ipython_genutils==0.2.0", "nest_asyncio==1.6.0"
CELLS = (
    'interact(Control.slider("n", List.of(2, 3)), Control.toggle("twice"), (n, twice) -> "got " + (twice ? 2 * n : n))',
    "var playground = Experiment.ring(8).consensusOnly().play();",
)
VERSIONS = """async () => (await Promise.all(Object.values(Jupyter.WidgetManager._managers[0]._models)))
  .map(model => model.get('_model_module_version'))"""


class ColabWidgets(unittest.TestCase):
    def serve(self):
        """The address of a notebook with the cells."""
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        folder, token = pathlib.Path(scratch.name), secrets.token_hex()
        subprocess.run([sys.executable, "-m", "pip", "install", "-q", "--no-deps", "--target", folder, *PACKAGES], check=True)
        cells, kernel = [*map(nbformat.v4.new_code_cell, CELLS)], {"name": "grapevine", "display_name": "Grapevine (Java)"}
        nbformat.write(nbformat.v4.new_notebook(cells=cells, metadata={"kernelspec": kernel}), folder / "a.ipynb")
        server = subprocess.Popen(
            [sys.executable, "-m", "nbclassic", "--no-browser", "--allow-root", "--ip=127.0.0.1", f"--IdentityProvider.token={token}"],
            env=dict(os.environ, COLAB_RELEASE_TAG="imitated", JUPYTER_RUNTIME_DIR=str(folder),
                     JUPYTER_CONFIG_PATH=str(folder / "etc/jupyter"),
                     JUPYTER_PATH=f"{folder / 'share/jupyter'}{os.pathsep}{os.environ['JUPYTER_PATH']}"),
            cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(server.wait)
        self.addCleanup(server.terminate)
        end = time.monotonic() + PATIENCE
        while not (running := list(list_running_servers(str(folder)))):
            self.assertTrue(server.poll() is None and time.monotonic() < end, "the server did not start")
            time.sleep(0.2)
        return f"{running[0]['url']}nbclassic/notebooks/a.ipynb?token={token}"

    def test_all_kinds_of_controls_work_in_the_version_of_ipywidgets_7(self):
        address = self.serve()
        with sync_playwright() as playwright:
            page = playwright.chromium.launch(executable_path=os.environ["LAB_BROWSER"], args=["--disable-gpu"]).new_page()
            page.set_default_timeout(1000 * PATIENCE)
            page.goto(address)
            page.wait_for_function("window.Jupyter?.notebook?.kernel?.info_reply?.status && Jupyter.WidgetManager?._managers[0] && true")
            page.wait_for_timeout(10_000)  # the page loses widgets that open while it still asks for earlier ones
            page.evaluate("Jupyter.notebook.execute_all_cells()")
            page.get_by_role("button", name="Play", exact=True).click()
            self.assertEqual({"1.5.0"}, set(page.evaluate(VERSIONS)))
            page.get_by_label("attack", exact=True).select_option("SignFlip")
            page.locator("path", has_text="Inspect client 3").click()
            page.locator(".grapevine-card", has_text="SignFlip").wait_for()
            page.get_by_role("button", name="Pause", exact=True).click()
            page.locator(".ui-slider-handle").first.press("ArrowRight")  # version 8 has another slider
            page.get_by_text("got 3").wait_for()
            page.get_by_label("twice").check()
            page.get_by_text("got 6").wait_for()


if __name__ == "__main__":
    unittest.main()
