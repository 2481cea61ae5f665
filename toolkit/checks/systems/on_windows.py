"""The checks of .ci/windows. To add one, write a method test_NAME; it starts in an empty folder below the user's own."""

import json
import os
import re
import shutil
import socket
import struct
import sys
import unittest
import zlib
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from importlib import import_module
from xml.etree import ElementTree

import wine
from harness import PROGRAMS, ROOT, check_direct_networks, emptied, main, on_linux

sys.path.append(str(ROOT / "toolkit/kernel/src/test/python"))
made_up = import_module("made_up_class")

EXCHANGE = (PROGRAMS / "exchange.jsh").read_text("utf-8")
TWO_CLIENTS = 'var two = Experiment.complete(2).data(new Csv(Path.of("my.csv"), "label")).model("softmax");\n'


class User(unittest.TestCase):
    """What has to work for every user."""

    user: str
    course: str  # the name of a folder, in the user's language
    platform: type  # from which the user downloads a class

    def setUp(self) -> None:
        self.windows = wine.started(type(self).__name__, self.user)
        self.folder = emptied(self.windows.home / self.course / self._testMethodName)
        self.windows_folder = "\\".join([self.windows.windows_home, self.course, self._testMethodName])
        shutil.copy(ROOT / "notebooks/my.csv", self.folder)

    def grapevine(self, *arguments: str, status: int = 0, **variables: str) -> str:
        return self.windows.run("grapevine.exe", *arguments, folder=self.folder, status=status, **variables)

    def python(self, program: str, *arguments: str, **variables: str) -> str:
        shutil.copy(PROGRAMS / program, self.folder)
        return self.windows.run("python.exe", program, *arguments, folder=self.folder, status=0, **variables)

    def java(self, code: str, status: int = 0, **variables: str) -> str:
        """Runs statements with grapevine exec, by the script's whole path."""
        (self.folder / "script.jsh").write_text(code, "utf-8")
        return self.grapevine("exec", rf"{self.windows_folder}\script.jsh", status=status, **variables)

    def cells(self, *cells: str) -> list[dict[str, str]]:
        """The status and the text of each cell."""
        (self.folder / "cells.json").write_text(json.dumps(cells), "utf-8")
        self.python("cells.py", "cells.json", "answers.json")
        return json.loads((self.folder / "answers.json").read_text("utf-8"))

    def without_java(self) -> dict[str, str]:
        """The variables of a new Windows. conda's folders are not on the PATH, since they have Microsoft's C++ runtime."""
        return {"JAVA_HOME": "", "WINEPATH": rf"{self.windows.windows_home}\venv\Scripts", "XDG_CACHE_HOME": self.windows_folder}

    def with_fetched_jdk(self) -> dict[str, str]:
        """Puts the JDK into the cache as release 0.6.0 left it, and returns the variables of a new Windows."""
        cache = self.folder / f"grapevine/jdk/{wine.JDK}-win-64"
        shutil.copytree(wine.BUILD / "conda/Library", cache / "env/Library", copy_function=os.link)
        (cache / "complete").touch()
        return self.without_java() | {"GRAPEVINE_OFFLINE": "1"}

    def test_java_runs_in_the_users_folder_with_the_western_code_page(self) -> None:
        said = self.java("""
            for (var name : List.of("os.name", "sun.jnu.encoding", "user.home", "user.dir"))
                System.out.println(System.getProperty(name));
            Engines.available()""")
        expected = ["Windows 10", "Cp1252", self.windows.windows_home, self.windows_folder, "[Java, MXNet, PyTorch]"]
        self.assertEqual(expected, said.splitlines()[-5:])  # the first start also fetches PyTorch

    def test_quick_start_gives_the_numbers_of_linux_and_no_warning(self) -> None:
        self.grapevine("notebooks")
        self.assertRegex(self.grapevine("run"), r"\Aok +\d+ s  quickstart.ipynb .*\n\Z")
        cells = json.loads((self.folder / "build/notebooks/quickstart.ipynb").read_text("utf-8"))["cells"]
        outputs = [output for cell in cells for output in cell.get("outputs", [])]
        self.assertEqual([], [output for output in outputs if output.get("name") == "stderr"])
        texts = "".join("".join(output.get("text") or output["data"].get("text/plain", "")) for output in outputs)
        self.assertRegex(texts, r"\n +50 +\| +325696000 +\| +0\.580\d* ")  # round, bytes, accuracy
        self.assertIn("its spectral gap is 0.1953", texts)
        self.assertIn("equal: true", texts)
        self.assertIn("equal: true", (self.folder / "build/notebooks/quickstart.html").read_text("utf-8"))

    def test_lab_fetches_a_jdk_once_and_its_kernel_trains(self) -> None:
        trusted = "-Djavax.net.ssl.trustStore=Z:" + str(wine.BUILD / "conda/Library/lib/jvm/lib/security/cacerts")
        without_java = self.without_java()
        without_java["JAVA_TOOL_OPTIONS"] = f'{self.windows.environment["JAVA_TOOL_OPTIONS"]} "{trusted}"'
        code = "Experiment.ring(8).dirichlet(0.1).klAdam().run(2).rounds() * 1111111"
        for fetches in True, False:
            said = self.python("lab_cell.py", code, GRAPEVINE_OFFLINE=str(not fetches), CONDA_CHANNEL_ALIAS=wine.mirror(), **without_java)
            self.assertEqual(fetches, "fetching OpenJDK" in said, said)
            self.assertRegex(said, "(?s)/lab/tree/quickstart.ipynb.*2222222")

    def test_a_jdk_that_was_fetched_earlier_gets_the_cpp_runtime_for_both_engines(self) -> None:
        variables = self.with_fetched_jdk()
        (java,) = self.folder.glob("grapevine/jdk/*/env/Library/lib/jvm/bin/java.exe")
        refused = self.windows.run(str(java), "-version", folder=self.folder, status=53, WINEDEBUG="-all,err+module", **variables)
        self.assertRegex(refused, "VCRUNTIME140.dll .* not found")
        code = TWO_CLIENTS + '"rounds: " + two.engine("PyTorch").run(2).rounds() + two.engine("MXNet").run(3).rounds()'
        self.assertIn("rounds: 23", self.java(code, status=0, **variables))

    def test_doctor_passes_and_names_a_missing_cpp_runtime(self) -> None:
        self.java("1")  # fetches PyTorch
        self.assertRegex(self.grapevine("doctor"), r"(?s)\nok +fast path .*\nok +kernel .*Nothing failed")
        said = self.grapevine("doctor", status=1, WINEPATH=self.without_java()["WINEPATH"])
        self.assertRegex(said, r"FAILED Java .*0xC0000135\n +remedy: install Microsoft's")

    def test_direct_networks_give_the_weights_of_the_general_path(self) -> None:
        check_direct_networks(self, self.java)

    def test_figures_are_saved_as_png_pdf_and_svg(self) -> None:
        title = f"{self.course}: ε ≤ 0.1"
        self.java(f"""
            var chart = Experiment.ring(8).consensusOnly().run(20).chart().title("{title}");
            for (var kind : List.of("png", "pdf", "svg")) chart.save("{self.course}." + kind);
            var image = javax.imageio.ImageIO.read(new File("{self.course}.png"));
            int[] pixels = image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
            long coloured = Arrays.stream(pixels).filter(p -> Math.abs((p & 255) - (p >> 16 & 255)) > 50).count();
            Files.writeString(Path.of("coloured.txt"), "" + coloured);""")
        png, pdf, svg = ((self.folder / f"{self.course}.{kind}").read_bytes() for kind in ("png", "pdf", "svg"))
        self.assertGreater(min(struct.unpack(">II", png[16:24])), 200)
        self.assertGreater(int((self.folder / "coloured.txt").read_text()), 300)  # the curve
        self.assertIn(title, "".join(ElementTree.fromstring(svg).itertext()))
        self.assertRegex(pdf, rb"(?s)\A%PDF-.*%%EOF\s*\Z")
        streams = re.findall(rb"(?s)/FlateDecode.*?stream\r?\n(.*?)endstream", pdf)
        content = pdf + b"".join(zlib.decompressobj().decompress(stream) for stream in streams)
        for part in b"/FontFile", b" Tf", b"03B5":  # a font inside, text in it, and the title's epsilon
            self.assertTrue(part in content, part)

    def test_interrupts_end_a_run_and_a_loop_and_keep_the_variables(self) -> None:
        started, run, loop, after, completed = self.cells(
            TWO_CLIENTS + "var run = two.run(1); long turns = 0;",
            'System.out.println("interrupt me"); run.run(1_000_000_000);',
            'System.out.println("interrupt me"); while (true) turns++;',
            'int before = run.rounds(); System.out.println("kept: " + (turns > 0 && before > 1 && run.run(1).rounds() == before + 1));',
            "QuasiGlobalMom\t",
        )
        self.assertEqual("ok", started["status"], started)
        self.assertRegex(run["text"], "(?i)interrupted")
        self.assertRegex(loop["text"], "(?i)interrupted")
        self.assertIn("kept: true", after["text"])
        self.assertIn("QuasiGlobalMomentum", completed["text"])

    def test_grade_takes_a_class_from_its_download_to_the_files_to_upload(self) -> None:
        shutil.copytree(ROOT / "docs/homework", self.folder, dirs_exist_ok=True)
        emptied(self.folder / "source/averaging")
        (self.folder / "averaging.py").write_text(made_up.guide_blocks("python")[0], "utf-8")
        for command in ["averaging.py"], ["-m", "nbgrader", "generate_assignment", "averaging"]:
            self.windows.run("python.exe", *command, folder=self.folder)
        everybody = made_up.students(json.loads((self.folder / "release/averaging/averaging.ipynb").read_bytes()))
        few = {number: everybody[number] for number in (101, 103, 104, 105, 117, 129, 131)}
        arguments = made_up.download(self.folder, self.platform, few)
        self.assertNotIn("warning", self.grapevine("grade", *arguments, "--timeout", "600").lower())
        made_up.check_points(self.folder, few)
        made_up.enter_marks(self.folder, few)
        self.assertIn("cannot be replaced; if a program such as Excel has it open", self.python("while_open.py", *arguments))
        self.assertIn("results reused: 5,", self.grapevine("grade", *arguments))
        made_up.check_upload(self.folder, self.platform, few)

    def test_job_does_a_run_by_the_printed_command(self) -> None:
        sweep = (
            TWO_CLIENTS + 'var sweep = Sweep.of(two).algorithm("SGD", e -> e.gossipSgd()).seeds(0);\n'
            'System.out.println("done: " + sweep.on(Cluster.file(Path.of("sweep.jobs"))).run(3).done());'
        )
        said = self.java(sweep)
        self.assertIn("done: 0", said)
        command = said.partition("in the Command Prompt:\n")[2].partition("\n")[0].strip()
        self.assertIn("grapevine.exe", command, said)
        self.python("shell.py", command)
        self.assertIn("done: 1", self.java(sweep))

    def test_peers_on_this_machine_match_their_simulation(self) -> None:
        said = self.java(TWO_CLIENTS + "Check.near(Peers.onThisMachine(two).run(5).models(), two.run(5).models(), 1e-5)")
        self.assertIn("Right", said)

    def test_peer_command_trains_two_sites(self) -> None:
        files = {site: rf"{self.windows_folder}\{site}.key" for site in "ab"}
        keys = [re.findall("[0-9a-f]{64}", self.grapevine("peer", "--new-key", file))[0] for file in files.values()]
        with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
            ports = [free.getsockname()[1] for free in (one, other)]
        sites = "".join(f'.site("{site}", "127.0.0.1:{port}", "{key}", 50)' for site, port, key in zip(files, ports, keys, strict=True))
        self.java(TWO_CLIENTS + f'Peers.plan(two, 5){sites}.requireAllSites().timeout(300).save(Path.of("study.plan"));')

        def join(site: str) -> str:
            return self.grapevine("peer", "study.plan", "--key", files[site], "--data", "my.csv", "--out", site)

        with ThreadPoolExecutor() as both:
            for said in both.map(join, files):
                self.assertIn("round 5", said)

    def test_mxnet_continues_a_run_to_the_weights_of_linux(self) -> None:
        go_on = 'System.out.println("\\nweights " + Arrays.toString(Run.resume(Path.of("a.run")).run(4).models()[0]));'
        both = on_linux(self.folder, TWO_CLIENTS + 'two.engine("MXNet").run(1).save("a.run");' + go_on), self.java(go_on)
        expected, got = (json.loads(re.findall("weights (.*)", said)[0]) for said in both)
        self.assertEqual(len(expected), len(got))
        self.assertLess(max(abs(a - b) for a, b in zip(expected, got, strict=True)), 1e-4)

    def test_java_and_its_children_end_with_their_launcher(self) -> None:
        (self.folder / "Sleep.java").write_text(
            "class Sleep { public static void main(String[] none) throws Exception { Thread.sleep(600_000); } }"
        )
        (self.folder / "sleep.jsh").write_text(r"""
            var child = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "Sleep.java").start();
            var self = ProcessHandle.current();
            System.out.println("processes " + self.parent().get().pid() + " " + self.pid() + " " + child.pid());
            Thread.sleep(600_000);""")
        self.assertEqual("0 of 2 survive\n", self.python("kill_launcher.py", "sleep.jsh"))


class Foreign(User):
    """A user whose name the code page cannot spell. Windows turns Ł into L for older programs, and 李 into a question mark."""

    user, course, platform = "Łukasz 李", "Ćwiczenia", made_up.Moodle


class Western(User):
    """A user whose name the code page can spell. Checks for which the name does not matter stand here."""

    user, course, platform = "Zoë Müller", "Übungen", made_up.Canvas

    def test_pips_pytorch_loads_as_for_a_gpu(self) -> None:
        """At the scale quick, as on a machine with NVIDIA's driver, WarmUp does not load PyTorch before the first cell."""
        self.train_on_pips_pytorch((PROGRAMS / "prefer_torch.jsh").read_text("utf-8"), GRAPEVINE_SCALE="quick")

    def test_pips_pytorch_loads_where_a_variable_names_it(self) -> None:
        self.train_on_pips_pytorch("", PYTORCH_LIBRARY_PATH=rf"{self.windows_folder}\torch\lib")

    def train_on_pips_pytorch(self, before: str, **variables: str) -> None:
        shutil.copytree(wine.pip_torch(), self.folder / "torch", copy_function=os.link)
        code = 'System.out.println(two.engine("PyTorch").run(2).rounds() + " rounds on " + ai.djl.pytorch.jni.LibUtils.getLibtorchPath());'
        said = self.java(before + TWO_CLIENTS + code, status=0, **self.with_fetched_jdk(), **variables)
        self.assertIn(rf"2 rounds on {self.windows_folder}\torch\lib", said)

    def test_files_of_linux_are_reused_on_windows(self) -> None:
        self.exchange(lambda code: on_linux(self.folder, code), self.java)

    def test_files_of_windows_are_reused_on_linux(self) -> None:
        self.exchange(self.java, lambda code: on_linux(self.folder, code))

    def exchange(self, here: Callable[[str], str], there: Callable[[str], str]) -> None:
        def sizes(said: str) -> dict[str, float]:
            return {name: float(value) for name, value in re.findall(r"(?m)^(\w+) after 22: (.*)", said)}

        expected = sizes(here(EXCHANGE + "write();"))
        sweep = (self.folder / "sweep.json").read_bytes()
        said = there(EXCHANGE + "resume(); sweep(); repeat();")
        self.assertEqual(["averaging", "first", "sites", "table"], list(sizes(said)))
        for name, size in sizes(said).items():
            self.assertAlmostEqual(1, size / expected[name], delta=1e-5, msg=name)
        self.assertEqual(sweep, (self.folder / "sweep.json").read_bytes(), "the sweep was computed again")
        verdicts = re.findall(r"All \d+ final numbers (equal|agree with) the picture's.*\n(.*)", said)
        self.assertEqual(4, len(verdicts), said)
        self.assertEqual("equal", verdicts[0][0], "averaging on the engine Java repeats bit for bit")
        for verdict, systems in verdicts:
            if verdict != "equal":
                self.assertRegex(systems, r"made on (Linux .*this is Windows|Windows .*this is Linux)")

    def test_a_file_that_is_open_elsewhere_is_retried_and_then_named(self) -> None:
        said = self.java("""
            var run = Experiment.ring(4).consensusOnly().run(2);
            Map<String, Consumer<Path>> writers = Map.of("a.run", run::save, "a.csv", run::csv, "a.pdf", run.chart()::save);
            for (var name : writers.keySet()) {
                var file = Path.of(name);
                Runnable write = () -> writers.get(name).accept(file);
                write.run();
                Files.writeString(file, "old");
                var viewer = new FileInputStream(name);
                try { write.run(); } catch (RuntimeException e) { System.out.println("refused: " + e.getMessage()); }
                System.out.println(name + " kept: " + Files.readString(file));
                var closer = new Thread(() -> {
                    try {
                        while (new File(".").list((folder, other) -> other.endsWith(".part")).length == 0) Thread.sleep(5);
                        Thread.sleep(300);
                        viewer.close();
                    } catch (IOException | InterruptedException e) { throw new IllegalStateException(e); }
                });
                closer.start();
                write.run();
                System.out.println(name + " replaced: " + (Files.size(file) > 3));
            }""")
        for name in "a.run", "a.csv", "a.pdf":
            self.assertRegex(said, rf"refused: (?=.*{name}).*another program.*\n{name} kept: old\n{name} replaced: true\n")
        self.assertEqual([], list(self.folder.glob("*.part")))

    def test_classpath_takes_drives_and_backslashes(self) -> None:
        emptied(self.windows.drive / "jars")
        patterns = {
            "C:/jars/a/a.jar": "C:/jars/a/a.jar",
            "C:/jars/b/b.jar": r"C:\jars\b\*.jar",
            "C:/jars/c/c.jar": r"C:\jars\c\c.jar",
            "lib/d.jar": r"lib\*.jar",
            "more/e.jar": "more/*.jar",
            "own/f.jar": rf'"{self.windows_folder}\own\*.jar"',
        }
        for jar in patterns:
            file = self.windows.drive / jar[3:] if jar.startswith("C:") else self.folder / jar
            (emptied(self.folder / "content") / f"{file.stem}.txt").touch()
            file.parent.mkdir()
            shutil.move(shutil.make_archive(str(file), "zip", self.folder / "content"), file)
        found = '"found: " + Stream.of("abcdef".split("")).filter(name -> loader.getResource(name + ".txt") != null).toList()'
        *added, last = self.cells(
            *(f"%classpath {pattern}" for pattern in patterns.values()),
            f"var loader = new Object() {{}}.getClass().getClassLoader(); {found}",
        )
        self.assertEqual(["ok"] * len(patterns), [cell["status"] for cell in added], added)
        self.assertIn("found: [a, b, c, d, e, f]", last["text"])

    def test_scripts_of_windows_editors_run_or_are_told_the_encoding(self) -> None:
        for encoding, status, expected in [
            ("utf-8-sig", 0, "Zoë: 5 €\n"),
            ("utf-16", 0, "Zoë: 5 €\n"),
            ("cp1252", 2, "whose line 2 is in another encoding, such as Windows-1252; save it as UTF-8"),
        ]:
            (self.folder / "a.jsh").write_bytes('// Notepad\r\nSystem.out.println("Zoë: 5 €");\r\n'.encode(encoding))
            self.assertIn(expected, self.grapevine("exec", "a.jsh", status=status), encoding)

    def test_errors_are_printed_in_utf_8_like_everything_else(self) -> None:
        self.assertIn("ε of Zoë\n", self.java('System.err.println("ε of Zoë");'))

    def test_a_jdk_for_arm_is_told_which_one_to_install(self) -> None:
        options = self.windows.environment["JAVA_TOOL_OPTIONS"] + " -Dos.arch=aarch64"
        code = "System.out.println(Engines.available()); Experiment.ring(8).dirichlet(0.1).klAdam().run(1);"
        said = self.java(code, status=1, JAVA_TOOL_OPTIONS=options)
        self.assertRegex(said, r"(?s)\A\[Java\]\n.*winget install --architecture x64 ")


if __name__ == "__main__":
    users = (unittest.defaultTestLoader.loadTestsFromTestCase(user) for user in (Western, Foreign))
    sys.exit(main(unittest.TestSuite(users), sys.argv[1:]))
