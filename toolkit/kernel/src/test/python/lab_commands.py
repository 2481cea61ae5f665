"""The commands of ./lab, as a user types them in another folder: lab_commands.py [TEST ...]

The costly ones run with ./lab test --long. homework.py tests `grade`, and toolkit/checks/test tests `test`.
"""

import base64
import json
import os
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
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import nbformat

from effort import PATIENCE, load_tests, long, quick_java  # noqa: F401
from offline import follow, offline_browser

ROOT = Path(__file__).resolve().parents[5]
BUILD = ROOT / "build"
CHECKS = 'for (int i = 1; i < 3; i++) Check.same(i, 2);\nCheck.same(3, 4).about("x");\nCheck.same(5, 6)'
SETTINGS = """String.join(",", System.getenv("GRAPEVINE_DATASETS"), System.getenv("DJL_CACHE_DIR"),
    System.getProperty("jna.tmpdir"), System.getProperty("chosen.jdk"))"""
SESSION = """record Averaging() implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> { me.model().train(0.1); me.sendToNeighbors("x", me.model().weights()); });
        all.clients(me -> me.model().set(me.inbox("x").weightedMean()));
    }
}
Experiment.ring(4).dirichlet(0.1).compare(new KlAdam(), new Averaging()).run(3).chart().save("chart.pdf");
Experiment.ring(4).model("lenet").run(1).chart().save("chart.png");
Sweep.of(Experiment.ring(4).algorithm(new Averaging())).seeds(0).saveTo("sweep.json").run(1).table("loss");"""
FIRST_STEPS = """var plain = List.of("gossip SGD", "SGP", "GT", "QGM");
for (String name : Stream.concat(plain.stream(), Stream.of("Euclidean-Adam", "KL", "averaged v")).toList()) {
    double rate = Math.max(sharedRate, Arrays.stream(plain.contains(name) ? sgdRates : adamRates).max().orElseThrow());
    var pair = ring.topology(Topology.complete(2)).data(new Digits(64, 4, 0)).batch(4).evaluateEvery(2);
    var rows = seven(Sweep.of(pair)).where("algorithm", name).rates(rate).seeds(0).run(2).average(name).rows();
    double before = rows.get(0).mean("loss"), after = rows.get(rows.size() - 1).mean("loss");
    System.out.println(network + ", " + name + " at " + rate + ": loss from " + before + " to " + after);
    if (!(after < 1.5 * before)) throw new IllegalStateException("the loss explodes");
}"""


class LabCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="my notebooks "))
        self.addCleanup(shutil.rmtree, self.folder)
        self.environment = {**os.environ, **quick_java(), "JUPYTER_DATA_DIR": str(self.folder / "jupyter"), "JUPYTER_PATH": ""}

    def call(self, *command, status=0, typed=""):
        done = subprocess.run(command, cwd=self.folder, env=self.environment, input=typed, text=True, capture_output=True)
        self.assertEqual(status, done.returncode, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def lab(self, *arguments, **options):
        return self.call(ROOT / "lab", *arguments, **options)

    def notebook(self, name, *cells):
        nbformat.write(nbformat.v4.new_notebook(cells=list(map(nbformat.v4.new_code_cell, cells))), self.folder / name)
        return name

    def copy_of_the_project(self):
        """For commands that build or change their project, while other tests use this one."""
        copy = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, copy)
        shutil.copytree(ROOT, copy, ignore=shutil.ignore_patterns("build", "target", ".git"), dirs_exist_ok=True)
        return copy

    def assert_failed_checks_are_shown_once(self, text):
        self.assertEqual(["1", "3", "5"], sorted(re.findall(r"Not yet: [^.]*yours is (\d)", text)), text)

    def assert_checks_belong_to_their_cells(self, failing, passing):
        self.assert_failed_checks_are_shown_once(str(failing.outputs))
        self.assertNotIn("Not yet", str(passing.outputs))

    def assert_installed_kernel_computes(self, settings=""):
        name = self.notebook("links.ipynb", f'System.out.println(Topology.ring(21).links() + " links " + {SETTINGS});')
        options = ["--execute", "--ExecutePreprocessor.kernel_name=grapevine", "--to=markdown", "--stdout"]
        self.assertIn(f"42 links {settings}", self.call(sys.executable, "-m", "nbconvert", *options, name))


class Commands(LabCase):
    def test_help_lists_every_command_and_each_has_a_test(self):
        commands = set(re.findall(r"^  ([a-z]+)(?: \| \S+)*\) ", (ROOT / "lab").read_text("utf-8"), re.MULTILINE))
        self.assertEqual(commands, set(re.findall(r"^  \./lab ([a-z]+)", self.lab("help"), re.MULTILINE)))
        tested = {name.split("_")[1] for name in dir(Commands) + dir(CostlyCommands) if name.startswith("test_")}
        self.assertEqual({"grade", "test"}, commands - tested)

    def test_setup_leaves_jupyterlab_and_all_modules_ready(self):
        self.assertIn("takes no options", self.lab("setup", "--all", status=1))
        self.assertEqual("lab: JupyterLab and the whole toolkit are ready\n", self.lab("setup"))

    def test_doctor_tries_the_build_and_the_installed_kernel(self):
        self.lab("install")
        self.assertRegex(self.lab("doctor"), r"(?s)\nok +engine +PyTorch 2.*\nok +kernel [^\n]*my notebooks.*java-25.args.*Nothing failed")
        self.environment["JAVA_HOME"] = str(self.folder)
        self.assertRegex(self.lab("doctor", status=1), r"(?s)FAILED Java .*correct or unset it.*\nok +cache")

    def test_exec_prints_no_warning_of_the_jvm(self):
        done = subprocess.run([ROOT / "lab", "exec", "-"], cwd=self.folder, env=self.environment, input=SESSION, text=True, capture_output=True)
        self.assertEqual((0, ""), (done.returncode, re.sub(r"(?m)^(round \d+/\d+|NOTE: Picked up) .*\n", "", done.stderr)))

    def test_gpu_needs_its_download(self):
        """gpu_download.py tests the download itself."""
        self.environment.update(GRAPEVINE_OFFLINE="1", ENGINE_CACHE_DIR=str(self.folder))
        self.assertRegex(self.lab("gpu", "--cuda", "12.6", status=1), "lab gpu needs (to download PyTorch|an NVIDIA|Linux or Windows)")

    def test_doctor_sets_up_nothing_in_a_new_checkout(self):
        copy = self.copy_of_the_project()
        self.assertRegex(self.call(copy / "lab", "doctor", status=1), r"FAILED toolkit .*run ./lab setup")
        self.assertEqual([], list(copy.glob("build/*")))

    def test_a_mistyped_command_is_refused(self):
        self.assertIn("unknown command 'rnu'", self.lab("rnu", status=1))
        self.assertIn("site takes no options, got --fast", self.lab("site", "--fast", status=1))
        self.assertIn("such as sweeps, got sweps", self.lab("pictures", "sweps", status=1))
        self.assertIn("no such notebook: none.ipynb", self.lab("run", "none.ipynb", status=1))
        self.assertIn("README.md is no notebook", self.lab("run", ROOT / "README.md", status=1))

    def server(self, *options):
        """Starts Jupyter, and returns a function that asks its API."""
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            port, token = free.getsockname()[1], secrets.token_hex()
        command = [ROOT / "lab", *options, "--no-browser", "--ip=127.0.0.1", f"--port={port}", "--log-level=ERROR"]
        log = tempfile.TemporaryFile("w+")
        self.addCleanup(log.close)
        environment = {**self.environment, "JUPYTER_TOKEN": token}
        server = subprocess.Popen(command, cwd=self.folder, env=environment, stdout=log, stderr=log)
        self.addCleanup(server.wait)
        self.addCleanup(server.terminate)

        def ask(resource):
            with urllib.request.urlopen(f"http://127.0.0.1:{port}/api/{resource}?token={token}") as answer:
                return json.load(answer)

        end = time.monotonic() + PATIENCE
        while True:
            try:
                ask("status")
                return ask
            except OSError:
                if server.poll() is not None or time.monotonic() > end:
                    log.seek(0)
                    self.fail(f"Jupyter did not answer:\n{log.read()}")
                time.sleep(0.2)

    def served(self, *options):
        """The names in the folder that Jupyter shows."""
        return [entry["name"] for entry in self.server(*options)("contents")["content"]]

    def choose_settings(self, name):
        """Gives later commands a data folder, a cache and a JDK of their own, and returns what SETTINGS then is."""
        home, jdk = self.folder / name, os.environ.get("JAVA_HOME")
        (home / "bin").mkdir(parents=True)
        for tool in "java", "javac":
            real = shutil.which(tool, path=f"{jdk}/bin" if jdk else None)
            (home / "bin" / tool).write_text(f'#!/bin/sh\nexec "{real}" -Dchosen.jdk={name} "$@"\n')
            (home / "bin" / tool).chmod(0o755)
        (home / "djl").symlink_to(os.environ.get("DJL_CACHE_DIR", BUILD / "djl"))  # no engine is unpacked again
        self.environment.update(GRAPEVINE_DATASETS=str(home / "data"), GRAPEVINE_CACHE=str(home), JAVA_HOME=str(home))
        own_jdk = list(BUILD.glob("java/*")) + list(BUILD.glob("conda/lib/jvm"))  # ./lab prefers it to JAVA_HOME
        return f"{home}/data,{home}/djl,{home}/djl/jna,{'null' if own_jdk else name}"

    @long
    def test_two_jupyters_open_their_own_folders_and_keep_their_own_settings(self):
        (self.folder / "week 1").mkdir()
        self.notebook("week 1/mine.ipynb")
        self.choose_settings("first")
        first = self.server()
        kernels = first("kernelspecs")
        self.choose_settings("second")
        second = self.server("week 1")
        self.choose_settings("third")
        self.lab("exec", "--help")
        self.assertEqual(kernels, first("kernelspecs"))
        for name, ask, notebook in ("first", first, "quickstart.ipynb"), ("second", second, "mine.ipynb"):
            self.assertIn(notebook, [entry["name"] for entry in ask("contents")["content"]])
            for kernel in "grapevine", "java":
                variables = ask(f"kernelspecs/{kernel}")["spec"]["env"]
                self.assertEqual(str(self.folder / name / "data"), variables["GRAPEVINE_DATASETS"])

    @long
    def test_a_running_command_keeps_its_settings_for_its_next_kernels(self):
        expected = self.choose_settings("first")
        unset = "-u GRAPEVINE_DATASETS -u GRAPEVINE_CACHE".split()
        other = json.dumps(["env", *unset, f"JAVA_HOME={os.environ.get('JAVA_HOME', '')}", str(ROOT / "lab"), "exec", "--help"])
        cell = f'System.out.println({SETTINGS} + " status " + new ProcessBuilder({other[1:-1]}).start().waitFor());'
        self.lab("run", "--output=out", self.notebook("a.ipynb", cell), self.notebook("b.ipynb", cell))
        self.assertIn(f"{expected} status 0", (self.folder / "out/b.ipynb").read_text("utf-8"))

    @long
    def test_jupyter_opens_the_folder_that_is_asked_for(self):
        (self.folder / "week 1").mkdir()
        self.notebook("week 1/mine.ipynb")
        self.assertEqual(["mine.ipynb"], self.served("--notebook-dir=week 1"))

    @unittest.skipUnless(shutil.which("git"), "the git program is missing")
    def test_a_checkout_with_the_line_ends_of_windows_starts(self):
        self.call("git", "init", "-q")
        for name in ".gitattributes", "lab":
            shutil.copy(ROOT / name, self.folder)
        self.call("git", "add", ".")
        self.call("git", "-c", "core.autocrlf=true", "checkout-index", "--all", "--prefix=windows/")
        self.assertEqual((ROOT / "lab").read_bytes(), (self.folder / "windows/lab").read_bytes())

    def test_git_bash_is_sent_to_pip(self):
        (self.folder / "uname").write_text("#!/bin/sh\necho MINGW64_NT-10.0\n")
        (self.folder / "uname").chmod(0o755)
        self.environment["PATH"] = f"{self.folder}:{os.environ['PATH']}"
        self.assertIn("pip install .", self.lab("exec", "none.jsh", status=1))

    def test_run_takes_the_options_of_both_releases_and_goes_on_after_a_damaged_file(self):
        (self.folder / "a.ipynb").write_text("{")
        self.notebook("b.ipynb", 'System.getenv("GRAPEVINE_SCALE") + System.getenv("GRAPEVINE_CHARTS")')
        (self.folder / "out").mkdir()
        self.notebook("out/earlier.ipynb", "missing()")
        said = self.lab("run", "--timeout=600", "--scale", "PAPER", "--in-place", "--solved", "--output=out", ".", status=1)
        self.assertRegex(said, r"failed .* a.ipynb .*\n +cannot be read as a notebook.*\nok .* b.ipynb  out/b.html\n\Z")
        self.assertIn("paperstatic", (self.folder / "b.ipynb").read_text("utf-8"))

    def test_run_in_the_tests_fails_at_a_warning_which_a_shown_chart_does_not_get(self):
        self.environment["LAB_STRICT"] = "yes"
        chart = 'var chart = Experiment.ring(3).topologyChart();\nchart.title("shown");\n'
        self.notebook("a.ipynb", chart + 'if (true) chart.title("lost");')
        said = self.lab("run", "--output=out", "a.ipynb", status=1)
        self.assertIn("Warning in cell 1, line 3", said)
        self.assertEqual(1, said.count("Warning in"))

    def test_run_of_a_lesson_fails_at_a_warning_that_its_cell_does_not_teach(self):
        self.environment["LAB_WARNINGS"] = "taught"
        cells = [nbformat.v4.new_code_cell(f'System.err.println("{text}");') for text in ("expected", "surprise")]
        cells[0].metadata["grapevine_warns"] = True
        nbformat.write(nbformat.v4.new_notebook(cells=cells), self.folder / "a.ipynb")
        said = self.lab("run", "--output=out", "a.ipynb", status=1)
        self.assertIn("cell 2 of 2: a warning that the lesson does not teach: surprise", said)

    def test_run_sets_no_time_limit_at_the_scale_paper_unless_one_is_given(self):
        with mock.patch.object(sys, "path", [str(ROOT / "toolkit/kernel/src/wheel"), *sys.path]):
            from grapevine_kernel import cli
        installation = cli.Installation("lab", list, self.folder, self.folder / "out")
        limits = {"--scale notebook": 1800, "--scale paper": 0, "--scale paper --timeout 5": 5, "--timeout 0": 0}
        for options, seconds in limits.items():
            with mock.patch.object(cli, "Runner") as made, mock.patch.dict(os.environ):
                cli.run(installation, [*options.split(), str(self.folder / self.notebook("a.ipynb", "1"))])
            self.assertEqual(seconds, made.call_args.args[3], options)

    def test_a_page_folds_the_code_of_collapsed_cells_and_shows_their_outputs(self):
        with mock.patch.object(sys, "path", [str(ROOT / "toolkit/kernel/src/wheel"), *sys.path]):
            from grapevine_kernel import runner
        helper = nbformat.v4.new_code_cell("helperCall", metadata={"jupyter": {"source_hidden": True}})
        helper.outputs = [nbformat.v4.new_output("stream", text="itsOutput")]
        runner.write_page(nbformat.v4.new_notebook(cells=[helper, nbformat.v4.new_code_cell("mainCall")]), self.folder / "a.html")
        page = (self.folder / "a.html").read_text("utf-8").partition("<body")[2]
        parts = re.findall(r"</?details|helperCall|itsOutput|mainCall", page)
        self.assertEqual(["<details", "helperCall", "</details", "itsOutput", "mainCall"], parts)

    def test_run_ends_its_kernel_when_it_is_terminated(self):
        loop = 'Files.writeString(Path.of("pid"), ProcessHandle.current().pid() + "\\n"); while (true) {}'
        command, pid = [ROOT / "lab", "run", "--output=out", self.notebook("loop.ipynb", loop)], self.folder / "pid"
        with subprocess.Popen(command, cwd=self.folder, env=self.environment, stderr=subprocess.DEVNULL) as run:
            while run.poll() is None and not (pid.exists() and pid.read_text()):
                time.sleep(0.1)
            run.terminate()
        self.assertEqual(143, run.returncode)
        self.assertRaises(ProcessLookupError, os.kill, int(pid.read_text()), 0)

    def test_run_names_the_cell_that_fails_and_keeps_the_outputs_before_it_with_each_failed_check_once(self):
        name = self.notebook("fails.ipynb", CHECKS, "Check.same(7, 7)", '"answer" + 6 * 7', "missing()")
        self.assertIn("cell 4 of 4", self.lab("run", name, status=1))
        self.assertIn("answer42", (BUILD / "notebooks/fails.html").read_text("utf-8"))
        self.assert_checks_belong_to_their_cells(*nbformat.read(BUILD / "notebooks" / name, 4).cells[:2])

    def test_run_works_with_stock_jjava_and_shows_each_failed_check_once(self):
        notebook = nbformat.read(ROOT / "toolkit/kernel/src/test/notebooks/jjava.ipynb", 4)
        sources = [cell.source for cell in notebook.cells if cell.cell_type == "code"]
        name = self.notebook("jjava.ipynb", *sources, CHECKS, "Check.same(7, 7)")
        self.assertRegex(self.lab("run", "--kernel", "java", "--output=out", name), r"ok +\d+ s  java/jjava.ipynb")
        self.assert_checks_belong_to_their_cells(*nbformat.read(self.folder / "out/java" / name, 4).cells[-2:])

    @long
    def test_verify_passes_for_the_papers_without_data(self):
        before = {path: path.read_bytes() for path in ROOT.glob("notebooks/papers/**/*") if path.is_file()}
        self.environment["GRAPEVINE_DATASETS"] = str(self.folder / "data")
        for notebook in sorted(ROOT.glob("notebooks/papers/*.ipynb")):
            if notebook.name == "kl-barycentric-consensus.ipynb":  # all its runs need real data
                self.assertRegex(self.lab("verify", str(notebook), "--minutes", "0.001", status=1), r"\b0 of .* checked, 0 different")
                continue
            said = self.lab("verify", str(notebook), "--minutes", "0.001")
            self.assertRegex(said, r"agrees +\S+\.runs\.csv, .* saved, \S+ now")
            self.assertRegex(said, r"\b3 of .* checked, 0 different\n(?s:.*)\nPassed")
        self.assertEqual(before, {path: path.read_bytes() for path in ROOT.glob("notebooks/papers/**/*") if path.is_file()})
        self.assertEqual([], [path for path in self.folder.glob("data/**/*") if path.is_file()])

    def test_verify_fails_at_an_edited_number_and_if_nothing_was_checked(self):
        # Four clients on a ring send 8 messages in a round.
        (self.folder / "mine.jsh").write_text(
            """var paper = new Reproduction(Path.of("results", "mine"), Scale.chosen());
            var ring = Experiment.ring(4).consensusOnly().engine("Java").evaluateEvery(5);
            paper.run("table-1", Sweep.of(ring).algorithm("gossip", e -> e).seeds(0, 1), 5);""",
            "utf-8",
        )
        self.environment["GRAPEVINE_SCALE"] = "notebook"
        self.lab("exec", "mine.jsh")
        saved = self.folder / "results/mine/table-1.runs.csv"
        saved.write_text(saved.read_text("utf-8").replace(",5,40,", ",5,41,", 1), "utf-8")
        said = self.lab("verify", "mine.jsh", self.notebook("empty.ipynb", "1"), status=1)
        self.assertRegex(said, r"DIFFERS .* gossip, seed 0, whole, in 1 of \d+ numbers:\n +messages in round 5: 41 saved, 40 now")
        self.assertRegex(said, r"agrees .* gossip, seed 1, whole")
        self.assertIn("In all: 2 of 2 saved results checked, 1 different\nFailed: the saved numbers in table-1.runs.csv are", said)

    def test_verify_leaves_out_the_notebooks_that_do_not_fit_into_its_time(self):
        with mock.patch.object(sys, "path", [str(ROOT / "toolkit/kernel/src/wheel"), *sys.path]):
            from grapevine_kernel import verification

        def opened(seconds, seed):
            """Each of five notebooks takes 45 s to read and 15 s for its sample."""
            clock, names = [0.0], []

            def verify(subject, *_):
                clock[0] += 60
                names.append(subject.name)
                return verification.Tally(agreeing=1, sampling=15)

            fake = mock.patch.multiple(verification, _verify=verify, time=mock.Mock(monotonic=lambda: clock[0]))
            with fake, mock.patch("builtins.print") as printed:
                self.assertTrue(verification.verify([Path(name) for name in "abcde"], seconds, seed))
            self.assertEqual(len(names) < 5, f"{5 - len(names)} of 5 paths left out" in str(printed.mock_calls))
            return "".join(names)

        self.assertEqual(["abc", "dea", "abcde", "a"], [opened(200, 0), opened(200, 3), opened(300, 0), opened(1, 0)])

    def test_run_with_an_item_keeps_only_the_cells_that_it_needs(self):
        with mock.patch.object(sys, "path", [str(ROOT / "toolkit/kernel/src/wheel"), *sys.path]):
            from grapevine_kernel import notebook_items, paper_scale
        cells = [
            "var paper = new Reproduction(folder, scale);",
            "int rounds = 5, unused = 6;\nSweep sweepOf(int n) { var inner = n; return null; }",
            'var inner = paper.run("other", sweepOf(1), rounds); // tuned',
            'var tuned = paper.run("tuning", sweepOf(2), rounds);\npaper.figure("Figure 1", tuned.chart());',
            "rounds = 2 * rounds;",
            'paper.table("Table 1", "inner", paper.run("table-1", sweepOf(3).ratesOf(tuned), rounds).table())',
            'paper.figure("Figure 2", inner.chart());',
        ]
        for item, kept in {"table 1": [0, 1, 3, 4, 5], "tuning": [0, 1, 3], "Figure 2": [0, 1, 2, 6]}.items():
            given = list(map(nbformat.v4.new_code_cell, cells))
            chosen = notebook_items.cells_for(given, item)
            self.assertEqual([given[k].id for k in kept], [cell.id for cell in chosen], item)
        with self.assertRaisesRegex(notebook_items.NoSuchItem, "one of Figure 1; Table 1; Figure 2, got 'Table 9'"):
            notebook_items.cells_for(list(map(nbformat.v4.new_code_cell, cells)), "Table 9")
        self.assertEqual(["45 seconds", "90 minutes", "1,200 days"], list(map(paper_scale.duration, [45.2, 5400, 1e8])))

    def test_run_with_an_item_leaves_out_the_sweeps_and_figures_that_share_a_cell_with_what_it_needs(self):
        with mock.patch.object(sys, "path", [str(ROOT / "toolkit/kernel/src/wheel"), *sys.path]):
            from grapevine_kernel import notebook_items
        needed = [
            "record Size(int n) {}",
            "double[] rates = {1,\n    2};",
            'if (rates[0] > 0) {\n    rates[0] = 3; // };\n}\nelse Arrays.fill(rates, "}".length());',
            "Sweep iid(Size size) { return null; }",
        ]
        others = ['var iid = paper.run("other",\n    sweep, 5);', 'paper.figure("Figure 1", iid.chart());', "iid.table()"]
        last = 'paper.figure("Figure 2", paper.run("own", iid(new Size(2)).rates(rates), 5).chart());'
        cells = map(nbformat.v4.new_code_cell, ["\n".join([*needed, *others]), last])
        self.assertEqual(["\n".join(needed), last], [cell.source for cell in notebook_items.cells_for(list(cells), "Figure 2")])

    def test_figures_writes_them_under_their_numbers(self):
        paper = 'var paper = new Reproduction(Path.of("results", "mine"), Scale.chosen());'
        sweep = 'Sweep.of(Experiment.ring(4).consensusOnly()).algorithm("gossip", e -> e).seeds(0)'
        self.notebook(
            "mine.ipynb",
            f'{paper} var results = paper.run("gossip", {sweep}, 3);',
            'paper.figure("Figure S1", results.chart()); paper.table("Table 2", "100 % agree", results.table());',
            f"results.chart().save({json.dumps(str(self.folder / 'chart.pdf'))});",
        )
        self.assertIn("2 figures and tables", self.lab("figures", "mine.ipynb", "--output", "out"))
        self.assertEqual(b"%PDF", (self.folder / "out/mine/figure-s1.pdf").read_bytes()[:4])
        self.assertEqual((self.folder / "chart.pdf").read_bytes(), (self.folder / "out/mine/figure-s1.pdf").read_bytes())
        self.assertIn(r"Table 2: 100 \% agree", (self.folder / "out/mine/table-2.tex").read_text("utf-8"))

    def test_export_writes_slides_without_running_a_cell(self):
        self.notebook("mine.ipynb", "missing()")
        self.assertIn("mine.slides.html", self.lab("export", "--slides", "mine.ipynb", "--output", "out"))
        self.assertIn("missing", (self.folder / "out/mine.slides.html").read_text("utf-8"))

    def test_exec_runs_a_script_and_fails_with_it(self):
        (self.folder / "a.jsh").write_text('System.out.println("answer" + 6 * 7);\nmissing();\n')
        self.assertIn("answer42", self.lab("exec", "a.jsh", status=1))

    def test_exec_prints_one_line_for_a_loop_that_continues_a_run(self):
        script = """
            var a = Experiment.ring(3).consensusOnly().run(1);
            var b = a.fork(e -> e);
            for (int k = 0; k < 2; k++) { a.run(10); b.run(20); System.out.println("inside"); }
            System.out.println("after");
            for (int k = 0; k < 2; k++) { var c = a.experiment().run(2); c.run(2).run(2); }
            var both = Experiment.compare(a.experiment(), a.experiment().seed(1));
            for (int k = 0; k < 3; k++) both.run(3);
            a.run(1);
            { a.run(1); System.exit(0); }
        """
        said = self.call("sh", "-c", '"$0" exec - 2>&1', ROOT / "lab", typed=script)
        expected = "1/1 inside inside 21/21 41/41 after 2/2 6/6 2/2 6/6 9/9 22/22 23/23"
        self.assertEqual(expected.split(), re.findall(r"(?<=round )\S+|inside|after", said), said)

    def test_job_does_a_run_of_a_sweep_and_exec_shows_each_failed_check_once(self):
        sweep = """
            var task = Quadratic.of(new double[][] {{1}, {1}, {1}}, new double[][] {{0}, {1}, {2}});
            var sweep = Sweep.of(Experiment.ring(3).task(task)).algorithm("SGD", e -> e.gossipSgd()).seeds(0);
            System.out.println("done: " + sweep.on(Cluster.file(java.nio.file.Path.of("sweep.jobs"))).run(3).done());
        """
        said = self.lab("exec", "-", typed=sweep + CHECKS)
        self.assert_failed_checks_are_shown_once(said)
        self.assertIn("done: 0", said)
        self.lab("job", "sweep.jobs", "1", status=2)
        printed = re.search(r"This does one:\n(.*/lab'? job .*)", said)[1]
        self.call("sh", "-c", f"mkdir elsewhere && cd elsewhere && {printed}")
        self.assertIn("done: 1", self.lab("exec", "-", typed=sweep))

    @long
    def test_peer_makes_keys_and_runs_a_plan_whose_code_was_accepted(self):
        keys = [re.search("[0-9a-f]{64}", self.lab("peer", "--new-key", f"{site}/site.key"))[0] for site in "ab"]
        with socket.socket() as one, socket.socket() as other:
            for free in one, other:
                free.bind(("127.0.0.1", 0))
            ports = [free.getsockname()[1] for free in (one, other)]
        sites = "".join(f'.site("{site}", "127.0.0.1:{port}", "{key}", 50)' for site, port, key in zip("ab", ports, keys, strict=True))
        table = ROOT / "notebooks/my.csv"
        said = self.lab(
            "exec",
            "-",
            typed=f"""
            double shrink = 0.5;
            record Mine() implements Algorithm<GossipSgd.State> {{
                public GossipSgd.State init(NDArray X0) {{ return new GossipSgd.State(X0); }}
                public GossipSgd.State step(GossipSgd.State s, Round round) {{
                    return new GossipSgd.State(round.mix(s.models().sub(round.gradients(s.models()).mul(shrink))));
                }}
            }}
            var two = Experiment.complete(2).data(new Csv(Path.of({json.dumps(str(table))}), "label")).algorithm(new Mine());
            Check.near(Peers.onThisMachine(two).run(5).models(), two.run(5).models(), 1e-5);
            Peers.plan(two, 30){sites}.timeout(300).save(Path.of("study.plan"));
            """,
        )
        self.assertNotIn("Not yet", said)
        joins = [["peer", "study.plan", "--key", f"{site}/site.key", "--data", str(table), "--out", site] for site in "ab"]
        self.assertIn("holds the code of Mine", self.lab(*joins[0], status=2))
        self.assertIn("--help lists them", self.lab(*joins[0], "--accept", status=2))
        self.assertIn("What leaves this site", self.lab(*joins[0], "--accept-code", "--show"))
        self.assertIn("needs a plan with DpSgd", self.lab(*joins[0], "--accept-code", "--epsilon-limit", "2.5", status=2))
        self.assertIn("has not trained", self.lab(*joins[0], "--accept-code", "--wait", "1", status=1))
        with ThreadPoolExecutor() as pool:
            for said in pool.map(lambda join: self.lab(*join, "--accept-code"), joins):
                self.assertRegex(said, r"after 30 rounds: accuracy (0\.[7-9]|1\.0)")
        self.assertEqual({"a.safetensors", "a-history.csv"}, {file.name for file in (self.folder / "a").glob("a[.-][sh]*")})

    def test_pictures_and_saved_runs_of_own_code_work_once_its_cell_has_run(self):
        cell = """
            double SECRET = 0.5;
            record Lazy(double learningRate) implements Algorithm<GossipSgd.State> {
                public GossipSgd.State init(NDArray X) { return new GossipSgd.State(X); }
                public GossipSgd.State step(GossipSgd.State s, Round r) { return init(r.mix(s.models()).mul(SECRET)); }
            }
        """
        self.lab("exec", "-", typed=cell + """
            var lazy = Experiment.ring(4).consensusOnly().algorithm(new Lazy(0.1));
            lazy.run(2).fork(e -> e.gossipSgd()).run(2).chart().save(Path.of("fork.svg"));
            var run = lazy.run(2);
            var results = Sweep.of(lazy).algorithm("lazy", e -> e).run(2);
            SECRET = 7; // files name the value with which they ran
            run.save(Path.of("lazy.run"));
            results.chart().save(Path.of("sweep.svg"));
        """)
        self.assertNotIn("SECRET", (self.folder / "sweep.svg").read_text("utf-8"))
        repeat = """
            try { Results.from(Path.of("sweep.svg")); } catch (IllegalArgumentException e) { System.out.println(e.getMessage()); }
        """
        resume = """
            try { System.out.println(Run.resume(Path.of("lazy.run")).run(1)); } catch (IllegalStateException e) { System.out.println(e.getMessage()); }
        """
        script = repeat + cell + repeat + 'Run.from(Path.of("fork.svg"));' + resume + "SECRET = 1;" + repeat + resume
        script += cell.replace("mul(SECRET)", "div(SECRET)") + repeat + resume
        said = self.lab("exec", "-", typed=script)
        self.assertIn("Results.from(path) needs the code of Lazy, its algorithm, got none; run the cell", said)
        self.assertEqual(2, said.count("final numbers equal the picture's"), said)
        self.assertEqual(2, said.count("needs the code of Lazy that made the picture, got other code"), said)
        self.assertEqual(1, said.count("new Lazy(0.1)) after 3 rounds"), said)
        self.assertEqual(2, said.count("got other code of Lazy, or other values"), said)

    def test_exec_knows_the_records_of_a_cell_in_the_files_of_a_release(self):
        self.assert_knows_the_records_of("7711a0ec")

    @long
    def test_exec_knows_the_records_of_a_cell_in_the_files_of_later_releases(self):
        for release in "0.5.0", "0.6.0", "0.7.0":
            with self.subTest(release):
                self.assert_knows_the_records_of(release)

    @long
    def test_exec_goes_on_with_the_named_messages_shift_and_loss_of_a_release(self):
        checkpoint = """
            withOwnCode.get("send-stale").checkpointEvery(3, "checkpoint.run").run(9).close();
        """
        corrected = {"mix-pairs", "mix-stale", "pull-stale", "server-inbox"}
        for release in "0.6.0", "0.7.0":
            with self.subTest(release):  # two runs of the sweep now count more bytes in their first round
                said = self.assert_goes_on_with(release, "own-code", ["0.6.0"], "withOwnCode", checkpoint, corrected, computed=2)
                self.assertIn("from before a correction of Grapevine. It is kept", said)

    @long
    def test_exec_goes_on_with_the_client_algorithms_of_a_release(self):
        self.assert_goes_on_with("0.7.0", "by-client", ["0.6.0", "0.7.0"], "byClient")

    def assert_goes_on_with(self, release, folder, cells, experiments, afterwards="", corrected=frozenset(), computed=0):
        """The runs, pictures and sweeps of a map of experiments, which these releases' cells define. Returns what was printed.

        Exactly the corrected experiments end with other numbers than in the release, and each of them says why.
        """
        stored = ROOT / "toolkit/core/src/test/resources/stored"
        shutil.rmtree(self.folder)
        shutil.copytree(stored / release / folder, self.folder)
        self.spare_sweeps_the_corrections()
        script = "".join((stored / f"scripts/{cell}-cell.jsh").read_text("utf-8") for cell in cells) + f"""
            var gson = new com.google.gson.Gson();
            for (String name : {experiments}.keySet())
                for (Run run : List.of(Run.resume(Path.of(name + ".run")).run(6), Run.from(Path.of(name + ".svg"))))
                    System.out.println("ended " + gson.toJson(List.of(name, run.models(), run.history().last())));
            System.out.println("computed " + sweepOf({experiments}).saveTo(Path.of("sweep.json")).run(2).computed());
            System.out.println("computed " + sweepOf({experiments}).reuse(Path.of("published.csv")).run(2).computed());
        """
        said = self.lab("exec", "-", typed=script + afterwards)
        self.assertEqual([str(computed)] * 2, re.findall(r"^computed (\d+)", said, re.MULTILINE), said)
        noted = json.loads((stored / release / "noted.json").read_text("utf-8"))
        later = {run["name"]: run["later"] for run in map(json.loads, (self.folder / "expected.jsonl").read_text("utf-8").splitlines())}
        found = [json.loads(line) for line in re.findall(r"^ended (.*)", said, re.MULTILINE)]
        self.assertEqual(sorted([*later] * 2), [name for name, *_ in found], said)
        differing = set()
        for name, models, last in found:
            counts, values = ("round", "messages", "bytes", "time"), later[name]["values"]
            expected = [*noted[f"{folder}/{name}"], [later[name][count] for count in counts], *values.values()]
            actual = [*models, [last[count] for count in counts], *(last["values"][metric] for metric in values)]
            self.assertEqual(list(map(len, expected)), list(map(len, actual)), name)
            if not all(abs(then - now) <= 1e-5 for rows in zip(expected, actual, strict=True) for then, now in zip(*rows, strict=True)):
                differing.add(name)
                self.assertIn(f"{name}.run goes on under today's rules", said)
        self.assertEqual(corrected, differing)
        return said

    def spare_sweeps_the_corrections(self):
        """Gives their runs a later revision than any correction, so that only their keys decide whether they are found."""
        for file in self.folder / "sweep.json", self.folder / "published.csv":
            file.write_text(re.sub(r'("revision":|,[0-9a-f]{8}[-_][0-9a-f]{4},[^,\n]*,)\d+', r"\g<1>99", file.read_text("utf-8")), "utf-8")

    def assert_knows_the_records_of(self, release):
        stored = ROOT / "toolkit/core/src/test/resources/stored"
        shutil.copytree(stored / release / "cell", self.folder, dirs_exist_ok=True)
        self.spare_sweeps_the_corrections()
        script = (stored / "scripts/cell.jsh").read_text("utf-8") + """
            for (String name : typed.keySet())
                for (Run run : List.of(Run.resume(Path.of(name + ".run")).run(6), Run.from(Path.of(name + ".svg"))))
                    System.out.println("models of " + name + ": " + Arrays.deepToString(run.models()));
            System.out.println("computed " + both.saveTo(Path.of("sweep.json")).run(2).computed());
            System.out.println("computed " + both.reuse(Path.of("published.csv")).run(2).computed());
        """
        said = self.lab("exec", "-", typed=script * 2)  # running the cell again changes nothing
        self.assertEqual(["0"] * 4, re.findall(r"^computed (\d+)", said, re.MULTILINE), said)
        noted, found = json.loads((self.folder / "noted.json").read_text("utf-8")), re.findall(r"models of (\S+): (.*)", said)
        self.assertEqual(8, len(found), said)
        for name, models in found:
            for client, (expected,) in enumerate(noted[name]):
                self.assertAlmostEqual(expected, json.loads(models)[client][0], places=9, msg=name)

    def test_install_gives_jupyter_a_kernel_that_keeps_its_settings(self):
        installed = self.choose_settings("first")
        self.lab("install")
        self.choose_settings("second")
        self.lab("exec", "--help")
        self.assert_installed_kernel_computes(installed)

    def test_uninstall_removes_that_kernel_alone(self):
        kernels = self.folder / "jupyter/kernels"
        (kernels / "other").mkdir(parents=True)
        self.lab("install")
        self.lab("uninstall")
        self.assertEqual(["other"], os.listdir(kernels))
        self.assertIn("not installed", self.lab("uninstall", status=1))


@long
class CostlyCommands(LabCase):
    def assert_shows(self, chart, png, *setup):
        """The PNG is the still image of the Drawable that this Java expression gives."""
        self.lab("exec", "-", typed="\n".join([*setup, f'Files.writeString(Path.of("chart.html"), {chart}.chart().html());']))
        still = re.search('data:image/png;base64,([^"]+)', (self.folder / "chart.html").read_text("utf-8"))[1]
        self.assertEqual(base64.b64decode(still), png)

    def test_run_does_the_quick_start_in_stock_jjava(self):
        self.assertRegex(self.lab("run", "--kernel", "java"), r"ok +\d+ s  java/quickstart.ipynb")
        cells = nbformat.read(BUILD / "notebooks/java/quickstart.ipynb", as_version=4).cells
        outputs = [output.get("data", {}) for cell in cells for output in cell.get("outputs", [])]
        self.assertEqual(3, sum("grapevine-card" in data.get("text/html", "") for data in outputs))
        [run] = [data for data in outputs if data.get("text/plain", "").endswith("after 120 rounds")]
        self.assert_shows("Experiment.ring(8).dirichlet(0.1).klAdam().run(120).chart()", base64.b64decode(run["image/png"]))

    def test_wheel_with_engines_has_them_and_names_its_platform(self):
        earlier = BUILD / "wheel/grapevine_kernel-0.0.1-py3-none-linux_x86_64.whl"
        earlier.parent.mkdir(exist_ok=True)
        earlier.touch()
        self.lab("wheel", "--with-engines")
        self.assertFalse(earlier.exists())
        wheel = max(set(BUILD.glob("wheel/*.whl")) - set(BUILD.glob("wheel/*-any.whl")), key=os.path.getmtime)
        self.assertGreaterEqual(wheel.stat().st_mtime, self.folder.stat().st_mtime, "it is from an earlier run")
        self.call(sys.executable, "-m", "pip", "install", "--no-deps", "--target", "site", wheel)
        self.assertTrue(list(self.folder.glob("site/grapevine_kernel/lib/pytorch-native-*")))
        self.environment.update(PYTHONPATH=f"{self.folder}/site", JUPYTER_PATH=f"{self.folder}/site/share/jupyter")
        self.assert_installed_kernel_computes()

    def test_gallery_builds_the_site_and_leads_to_a_picture_of_each_notebook(self):
        self.lab("gallery")
        notebooks = [path for path in ROOT.glob("notebooks/**/*.ipynb") if ".ipynb_checkpoints" not in path.parts]
        with offline_browser(self, BUILD) as page:
            page.goto((BUILD / "gallery/index.html").as_uri())
            page.wait_for_url("**/site/notebooks/index.html")
            shown = page.locator(".card img").evaluate_all("all => all.filter(picture => picture.naturalWidth).length")
            self.assertEqual(len(notebooks), shown)

    def test_site_has_formulas_search_and_the_javadoc_of_all_modules_without_a_network(self):
        self.lab("site")
        site = BUILD / "site"
        self.assertEqual([], list(site.glob("javadoc/**/internal")))
        for name in "Run", "pretrained/Exported", "studies/ClickLog", "kernel/Display", "spark/SparkCluster", "peers/Peers":
            self.assertTrue((site / f"javadoc/grapevine/{name}.html").exists(), name)
        with offline_browser(self, site) as page:
            pages = ["index.html", "docs/*.html", "docs/*/*.html", "notebooks/**/*.html"]
            for file in [file for pattern in pages for file in site.glob(pattern)]:
                page.goto(file.as_uri())
                page.wait_for_function("!document.querySelector('.math:not(:has(mjx-container))')")
                self.assertEqual([], page.locator("[data-mjx-error], [mathcolor=red]").all_text_contents(), file)
            page.goto((site / "search.html").as_uri() + "?q=Run.fork")
            follow(page.locator("#javadoc-results a").first)
            self.assertIn("fork", page.locator(":target h3").inner_text())

    def test_bench_measures_and_writes_a_table(self):
        copy = self.copy_of_the_project()
        self.call(copy / "lab", "bench", "CancellationBenchmark.collatz", "-f", "1", "-wi", "0", "-i", "1", "-r", "100ms")
        self.assertRegex((copy / "build/bench.csv").read_text("utf-8"), r"(?i)collatz.*[1-9]")
        self.call(copy / "lab", "bench", "Notebook", "-p", "row=first")
        self.assertRegex((copy / "build/bench-notebook.csv").read_text("utf-8"), r"first,[0-9.]*[1-9]")

    def test_sample_builds_a_program_that_learns(self):
        said = self.call(self.copy_of_the_project() / "lab", "sample")
        self.assertGreater(float(re.search(r"accuracy (\d\.\d+)", said.replace(",", "."))[1]), 0.8)

    def test_verify_fails_without_saved_results(self):
        self.assertIn("Failed: nothing could be checked", self.lab("verify", self.notebook("empty.ipynb", "1"), status=1))

    def test_verify_passes_for_the_claims_and_fails_at_an_edited_score(self):
        self.assertRegex(self.lab("verify", "systems/results/claims", "--minutes", "1"), r"agrees .*\.json(?s:.*)Passed")
        edited = self.folder / "systems/results/claims/dadao.json"  # its runs do not amplify rounding
        edited.parent.mkdir(parents=True)
        judgement = json.loads((ROOT / "notebooks/systems/results/claims/dadao.json").read_text("utf-8"))
        judgement["sides"][0]["values"] = [1.01 * value for value in judgement["sides"][0]["values"]]
        edited.write_text(json.dumps(judgement), "utf-8")
        self.assertRegex(self.lab("verify", edited, "--minutes", "1", status=1), r"DIFFERS +dadao.json, system")

    def test_run_at_the_scale_paper_counts_its_runs_first_and_can_do_one_item_with_one_seed(self):
        self.notebook(
            "mine.ipynb",
            f'var paper = new Reproduction(Path.of("{secrets.token_hex(8)}"), Scale.chosen());',
            'var sweep = Sweep.of(Experiment.ring(4).model("softmax")).algorithm("SGD", e -> e.gossipSgd());',
            'var tuned = paper.run("tuning", sweep.rates(0.03, 0.1, 0.3), 1_000_000);\npaper.figure("Figure 1", tuned.chart());',
            'paper.figure("Figure 2", paper.run("later", sweep.rates(tuned.rate("SGD")), 2_000_000).chart());',
            'var results = paper.run("short", sweep, 3);\npaper.table("Table 1", "", results.table());\n"runs: " + results.size()',
        )
        said = self.lab("run", "--scale=paper", "--estimate", "--output=out", "mine.ipynb")
        self.assertRegex(said, r"tuning: 6 runs of 1,000,000 rounds, about [\d.,]+ (minutes|hours|days)\n +later: 3 runs")
        self.assertIn("In all: 12 runs to do, and about", said)
        self.assertFalse((self.folder / "out").exists())
        said = self.lab("run", "--scale=paper", "--item=Table 1", "--seeds=1", "--output=out", "mine.ipynb")
        self.assertRegex(said, r"\n  short: 1 run of 3 rounds.*\n  In all: 1 run to do.*\nok ")
        self.assertIn("runs: 1", str(nbformat.read(self.folder / "out/mine.ipynb", 4).cells[-1].outputs))

    def test_figures_of_the_papers_need_no_data_and_change_no_result(self):
        def results():
            return {path: path.read_bytes() for path in ROOT.glob("notebooks/papers/results/*/*")}

        before = results()
        self.environment["GRAPEVINE_DATASETS"] = str(self.folder / "data")
        self.lab("figures", "--output", "out")
        self.assertEqual(before, results())
        self.assertEqual([], [path for path in self.folder.glob("data/**/*") if path.is_file()])
        for name in "kl/table-1.tex", "nonlinear/figure-4.pdf", "nonlinear/table-s2.tex", "langevin/scorecard.tex":
            self.assertTrue((self.folder / "out" / name).exists(), name)
        self.assertIn("figure-4}", (self.folder / "out/nonlinear/all.tex").read_text("utf-8"))
        self.assertIn("theorem-3-1}", (self.folder / "out/nonlinear-controls/all.tex").read_text("utf-8"))

    def test_the_highest_rates_of_the_kl_paper_suit_its_network_at_the_scale_paper(self):
        papers = ROOT / "notebooks/papers"
        shutil.copytree(papers / "helpers", self.folder / "helpers")
        cells = nbformat.read(papers / "kl-barycentric-consensus-controls.ipynb", 4).cells
        code = [cell.source for cell in cells if cell.cell_type == "code"]
        [rates] = [k for k, source in enumerate(code) if "Sweep seven(" in source]
        settings = code[: rates + 1]
        self.environment["GRAPEVINE_SCALE"] = "paper"
        said = self.lab("exec", "-", typed="\n".join([*settings, FIRST_STEPS]))
        self.assertEqual(7, len(re.findall(r"resNet50, .*: loss from", said)), said)

    def test_pictures_draws_a_missing_one_again(self):
        copy = self.copy_of_the_project()
        (copy / "docs/images/sweeps.png").unlink()
        self.environment["GRAPEVINE_PAGES"] = "sweeps"
        self.assertIn("run ./lab pictures sweeps", self.call(copy / "lab", "test", "ReadmeTest#theExamples*", status=1))
        self.call(copy / "lab", "pictures", "sweeps")
        block = (copy / "docs/guide/sweeps.md").read_text("utf-8").split("```")[1].removeprefix("java")
        *setup, chart = block.splitlines()
        self.assert_shows(chart.rstrip(";"), (copy / "docs/images/sweeps.png").read_bytes(), *setup)

    def test_claims_writes_the_committed_page(self):
        copy = self.copy_of_the_project()
        for name in "notebooks/systems/verdicts.md", "notebooks/systems/results/claims/cbo.json":
            (copy / name).unlink()
        self.call(copy / "lab", "claims", "cbo")
        self.assertEqual((ROOT / "notebooks/systems/verdicts.md").read_text("utf-8"), (copy / "notebooks/systems/verdicts.md").read_text("utf-8"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
