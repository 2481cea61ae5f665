"""A download that makes progress outlasts a cell's time limit in the notebook runner, but not in the grader."""

import sys
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import nbformat

from effort import load_tests, long  # noqa: F401
from lab_commands import LabCase

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "wheel"))
from grapevine_kernel.download_time import DownloadTime  # noqa: E402
from grapevine_kernel.grading.preprocessors import ExecuteSubmission  # noqa: E402

LIMIT = 20  # seconds for a cell
PIECES, PIECE = LIMIT + 5, 100_000  # the server sends one piece a second


class SlowServer(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(PIECES * PIECE))
        self.end_headers()
        if self.path == "/stalled":
            self.rfile.read()  # until the client has gone
            return
        for _ in range(PIECES):
            self.wfile.write(bytes(PIECE))
            time.sleep(1)


class Counting(unittest.TestCase):
    def seconds(self, *printed: str) -> float:
        downloads = DownloadTime()
        for second, text in enumerate(printed):
            downloads.read(text, second)
        return downloads.seconds

    def test_only_the_time_until_the_last_growth_counts(self) -> None:
        self.assertEqual(2, self.seconds(*(f"\ra.gz: {size} MB of 9.0 MB" for size in (0.1, 0.1, 0.2, 0.2, 0.2))))

    def test_libraries_and_lines_in_pieces_count(self) -> None:
        self.assertEqual(2, self.seconds("fetching a.jar: 9000 kB of 80 MB\n", "fetching a.jar: 1", "1 MB of 80 MB\n"))

    def test_downloads_side_by_side_count_once(self) -> None:
        self.assertEqual(1, self.seconds("\ra: 0.1 MB\rb: 0.1 MB", "\ra: 0.2 MB\rb: 0.2 MB"))

    def test_other_output_and_the_time_between_downloads_do_not_count(self) -> None:
        self.assertEqual(0, self.seconds("\ra: 0.1 MB\n", "sent: 1.0 MB\n", "sent: 2.0 MB\n", "\rb: 0.2 MB\n"))


@long
class Limits(LabCase):
    def test_run_waits_for_a_slow_download_but_not_for_a_stalled_one(self) -> None:
        server = ThreadingHTTPServer(("127.0.0.1", 0), SlowServer)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        cells = [
            f"""import grapevine.data.io.*;
            new Download(new Remote("Data", "none", "", 9, "http://127.0.0.1:{server.server_port}/{name}")).to(Path.of("{name}"));"""
            for name in ("slow", "stalled")
        ]
        said = self.lab("run", f"--timeout={LIMIT}", "--output=out", self.notebook("a.ipynb", *cells), status=1)
        self.assertIn("cell 2 of 2: A cell timed out", said)
        self.assertEqual(PIECES * PIECE, (self.folder / "slow").stat().st_size)

    def test_the_grader_ends_a_cell_that_prints_progress(self) -> None:
        code = 'for (int k = 0; k < 600; k++) { System.out.println("\\ra.gz: " + k + ".0 MB"); Thread.sleep(100); }'
        notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(code)])
        ExecuteSubmission(timeout=LIMIT, startup_timeout=600, kernel_name="grapevine").preprocess(notebook, {"helpers": []})
        self.assertIn("CellTimeoutError", [output.get("ename") for output in notebook.cells[0].outputs])


if __name__ == "__main__":
    unittest.main()
