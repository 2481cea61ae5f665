"""Grapevine as pip installs it, used in another folder: pip_commands.py [TEST ...]

./lab test --all tries the package beside the jars of ./lab; the real installations, which build them again, run with --long.
FromGit also runs on Windows and macOS, with no package but pip.
"""

import ast
import csv
import itertools
import json
import os
import random
import re
import runpy
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest
import zipfile
import zlib
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from types import SimpleNamespace

from effort import load_tests, long, quick_java  # noqa: F401

ROOT = Path(__file__).resolve().parents[5]
SOURCES = ROOT / "toolkit/kernel/src/wheel"
README_CELLS = re.findall(r"```java\n(.*?)```", (ROOT / "README.md").read_text("utf-8"), re.DOTALL)
TEN_LINES = """\
var experiment = Experiment.ring(8).dirichlet(0.1).klAdam();
var run = experiment.run(50);
run.run(50);
run.chart("consensusDistance", "bytes");
run.save("ring.run");
var rivals = experiment.compare(new KlAdam(), new EuclideanAdam(), new GossipSgd());
rivals.run(100).table();
Experiment.torus(4, 4).shards(2).model("leNet").engine("MXNet").localSteps(5).run(10);
Experiment.star(6).data(new Csv("my.csv", "label")).model("mlp(64, 32)").seed(7).run(20);
Experiment.ring(8).channel(c -> c.drop(0.1)).schedule(new CosineDecay(500)).euclideanAdam(0.003).run(50);
"""
SWEEP = """
    var sweep = Sweep.of(Experiment.ring(3).data(new Csv(Path.of("my.csv"), "label"))).algorithm("SGD", e -> e.gossipSgd());
    System.out.println("done: " + sweep.seeds(0).on(Cluster.file(Path.of("sweep.jobs"))).run(3).done());
"""
# Python that imitates a Western Windows for the launcher. .ci/windows tries the real calls.
AS_ON_WINDOWS = """if True:
            import os, sys, types
            from grapevine_kernel import cli, jdk, launch_folder, process
            process.sys = jdk.sys = types.SimpleNamespace(platform="win32", exit=sys.exit)
            launch_folder.CODE_PAGE = "cp1252"
            sys.modules["grapevine_kernel.windows"] = types.SimpleNamespace(
                make_private_folder=os.mkdir, end_children_with_this_process=lambda: os.environ.update(IN_JOB="yes"))"""


class Case(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.top = Path(tempfile.mkdtemp(prefix="my grapevine ")).resolve()
        cls.addClassCleanup(shutil.rmtree, cls.top, ignore_errors=os.name == "nt")  # there git's files are read-only
        ours = ("JUPYTER_", "GRAPEVINE_", "DJL_", "PYTHONPATH")
        cls.shared = {name: value for name, value in os.environ.items() if not name.startswith(ours)}
        cls.shared.update(JUPYTER_DATA_DIR=str(cls.top / "jupyter"), XDG_CACHE_HOME=str(cls.top / "cache"))

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(dir=self.top))
        self.environment = dict(self.shared)

    def call(self, *command, status=0, typed=""):
        done = subprocess.run(
            command, cwd=self.folder, env=self.environment, input=typed, capture_output=True, text=True, errors="replace"
        )
        self.assertEqual(status, done.returncode, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def grapevine(self, *arguments, **options):
        return self.call(*self.command, *arguments, **options)

    def notebook(self, name, *sources):
        cells = [{"cell_type": "code", "source": s, "metadata": {}, "outputs": [], "execution_count": None} for s in sources]
        notebook = {"cells": cells, "metadata": {}, "nbformat": 4, "nbformat_minor": 4}
        (self.folder / name).write_text(json.dumps(notebook), "utf-8")
        return name


class PackageCase(Case):
    """The Python package beside the jars that ./lab has built, without the engines' native libraries."""

    command = (sys.executable, "-c", "import sys; from grapevine_kernel.cli import main; sys.exit(main())")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        package = shutil.copytree(SOURCES / "grapevine_kernel", cls.top / "grapevine_kernel")
        shutil.copy(ROOT / "toolkit/kernel/src/lab/java.args", package)
        shutil.copytree(SOURCES / "kernelspec", package / "kernelspec")
        for name in re.findall(r'^"(\w+)" = "grapevine_kernel/\1"', (ROOT / "pyproject.toml").read_text("utf-8"), re.MULTILINE):
            (package / name).symlink_to(ROOT / name)
        (package / "lib").mkdir()
        jars = [*ROOT.glob("build/lib/*.jar")]
        jars += [jar for module in ("core", "pretrained", "kernel") for jar in ROOT.glob(f"toolkit/{module}/target/lib/*")]
        for name, jar in {jar.name: jar for jar in jars if "-native-" not in jar.name}.items():
            (package / "lib" / name).symlink_to(jar)
        engines = "import hatch_build, pathlib, sys; print(*hatch_build.native_libraries(pathlib.Path(sys.argv[1])))"
        (package / "engines.txt").write_bytes(subprocess.check_output([sys.executable, "-c", engines, ROOT], cwd=SOURCES))
        # The launcher finds no engine in this home. Java does not read HOME, so it fetches them from ~/.m2.
        cls.shared.update(PYTHONPATH=str(cls.top), GRAPEVINE_OFFLINE="1", HOME=str(cls.top), **quick_java())
        cls.shared["DJL_CACHE_DIR"] = os.environ.get("DJL_CACHE_DIR", str(ROOT / "build/djl"))

    def python(self, code, **options):
        return self.call(sys.executable, "-c", code, **options)

    def program(self, name, script):
        (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / name).chmod(0o755)
        self.environment["PATH"] = str(self.folder)
        self.environment.pop("JAVA_HOME", None)

    def fake_jdk(self, script, processor="amd64"):
        """Its java tells its version and processor as a real one does, and otherwise runs the script."""
        settings = f"""printf 'Property settings:\\n    os.arch = {processor}\\n\\nopenjdk version "25"\\n' >&2"""
        self.program("javac", "")
        self.program("java", f"""[ "$*" != '-XshowSettings:properties -version' ] || {{ {settings}; exit; }}\n{script}""")


class Package(PackageCase):
    def test_a_script_prints_only_its_own_words_if_maven_keeps_the_engine_in_another_folder(self):
        said = self.grapevine("exec", "-", typed='ai.djl.engine.Engine.getEngine("PyTorch").getEngineName()')
        self.assertEqual(["PyTorch"], [line for line in said.splitlines() if "Picked up JDK_JAVA_OPTIONS" not in line])

    def test_help_lists_every_command(self):
        listed = re.findall(r"^  grapevine ([a-z]+)", self.grapevine(), re.MULTILINE)
        commands = {"lab", "install", "notebooks", "run", "export", "figures", "verify", "exec", "grade", "gpu", "job", "peer", "doctor"}
        self.assertEqual(commands, set(listed))
        for name in listed:
            self.assertIn(f"usage: grapevine {name}", self.grapevine(name, "--help"))

    def test_wrong_arguments_are_refused_in_one_line(self):
        (self.folder / "empty").mkdir()
        (self.folder / "file").touch()
        for arguments, message in {
            "lab file": "Not a directory",
            "lab one two": "needs one folder, .* got two",
            "install here": "unrecognized arguments: here",
            "rnu": "unknown command 'rnu'",
            "run --timeout soon": "--timeout needs whole seconds, got 'soon'",
            "run --scale huge": "--scale needs one of quick, notebook, paper, got 'huge'",
            "run --fast": "unrecognized arguments: --fast",
            "run empty": "no notebooks in empty",
            "figures empty": "no notebooks in empty",
            "verify empty": "no notebook in empty reads saved results",
            "verify --minutes 0": "--minutes needs a number above 0",
            "run --seeds 1": "--item, --seeds and --estimate need --scale paper",
            "exec none.jsh": "no such script: none.jsh",
            "notebooks file": "Not a directory|File exists",
        }.items():
            self.assertRegex(self.grapevine(*arguments.split(), status=1), rf"\Agrapevine.*({message}).*\n\Z")

    def test_lab_fills_only_a_new_folder_and_opens_its_quick_start(self):
        self.fake_jdk("exit 1")
        self.assertIn("first start needs", self.grapevine("lab", status=1))
        self.fake_jdk("")
        self.environment["JUPYTER_CONFIG_DIR"] = str(self.folder)
        for page in "/lab/tree/quickstart.ipynb", "/lab":
            command = [*self.command, "lab", "--no-browser", "week 1", "--port", "28888", "--IdentityProvider.token=ours"]
            with subprocess.Popen(command, cwd=self.folder, env=self.environment, stderr=subprocess.PIPE, text=True) as server:
                said = "".join(itertools.takewhile(lambda line: "Control-C" not in line, server.stderr))
                server.kill()
            self.assertRegex(said, rf"(?s)local directory: [^\n]*/week 1\n.*:28\d\d\d{page}\?token=\.\.\.")
            (self.folder / "week 1/quickstart.ipynb").unlink(missing_ok=True)

    def test_java_does_not_get_a_pytorch_of_another_version_unless_the_user_brings_its_bindings(self):
        self.fake_jdk('echo "Java got <$PYTORCH_LIBRARY_PATH>"')
        lib = self.folder / "torch/lib"
        lib.mkdir(parents=True)
        (lib / "libtorch.so").touch()
        self.environment["PYTORCH_LIBRARY_PATH"] = str(lib)
        self.assertEqual(f"Java got <{lib}>\n", self.grapevine("exec", "-"))  # libtorch without Python tells no version
        version = re.search("<pytorch.version>(.*?)<", (ROOT / "pom.xml").read_text("utf-8"))[1]
        (lib.parent / "version.py").write_text(f"__version__ = '{version}+cu126'\n")
        self.assertEqual(f"Java got <{lib}>\n", self.grapevine("exec", "-"))
        (lib.parent / "version.py").write_text("__version__ = '2.5.1+cu124'\n")
        ignored = f"Java got <>\nWarning: PYTORCH_LIBRARY_PATH needs PyTorch {version}, got PyTorch 2.5.1 in {lib}; unset it."
        ignored += " Runs ignore it.\n"
        self.assertEqual(ignored, self.grapevine("exec", "-"))
        self.assertEqual(ignored, self.call(sys.executable, "-m", "grapevine_kernel"))
        self.environment["PYTORCH_LIBRARY_PATH"] = f"{self.folder}:{lib}/libtorch.so"  # DJL takes lists and files too
        self.assertEqual(ignored, self.grapevine("exec", "-"))
        self.environment.update(PYTORCH_LIBRARY_PATH=str(lib), PYTORCH_VERSION="2.5.1")
        self.assertEqual(f"Java got <{lib}>\n", self.grapevine("exec", "-"))

    def test_java_learns_how_its_user_types_the_command_gpu(self):
        self.fake_jdk('echo "$GRAPEVINE_GPU_COMMAND"')
        start = "from grapevine_kernel import cli, launcher; launcher.own_command = 'uvx grapevine {}'.format; cli.main()"
        self.assertEqual("uvx grapevine gpu\n", self.call(sys.executable, "-c", start, "exec", "-"))

    def test_install_registers_a_kernel_that_starts_without_python_on_the_path(self):
        self.fake_jdk('echo "$*"')
        self.environment.update(JUPYTER_DATA_DIR=str(self.folder), GRAPEVINE_DATASETS="data")
        for _ in range(2):
            self.assertNotIn("Warning", self.grapevine("install"))
        spec = json.loads((self.folder / "kernels/grapevine/kernel.json").read_bytes())
        self.assertIn("grapevine.kernel.Main", self.call(*spec["argv"][:-1]))
        self.assertEqual(str(self.folder / "data"), spec["env"]["GRAPEVINE_DATASETS"])

    def test_run_does_not_load_the_slow_parser_that_jsonschema_can_do_without(self):
        self.environment["PYTHONPROFILEIMPORTTIME"] = "1"
        imported = self.grapevine("run", "none.ipynb", status=1)
        self.assertIn("jsonschema", imported)
        self.assertNotIn("rfc3987_syntax.", imported)

    def test_notebooks_copies_them_and_keeps_what_was_edited(self):
        self.grapevine("notebooks", "week 1")
        (self.folder / "week 1/quickstart.ipynb").write_text("mine")
        (self.folder / "week 1/course/1-averaging.ipynb").unlink()
        self.assertIn("copied 1 files", self.grapevine("notebooks", "week 1"))
        self.assertEqual("mine", (self.folder / "week 1/quickstart.ipynb").read_text())
        self.assertTrue((self.folder / "week 1/my.csv").exists())

    def test_every_link_in_the_copy_leads_to_a_file_of_the_copy(self):
        import mistune  # what nbconvert reads Markdown with

        self.grapevine("notebooks")
        followed, dead = set(), []
        for file in [*self.folder.rglob("*.ipynb"), *self.folder.rglob("*.md")]:
            texts = [file.read_text("utf-8")]
            if file.suffix == ".ipynb":
                texts = ["".join(cell["source"]) for cell in json.loads(texts[0])["cells"] if cell["cell_type"] == "markdown"]
            for link in re.findall(r'(?:href|src)="([^"#:]+)["#]', mistune.html("\n\n".join(texts))):
                target = (file.parent / link).resolve()
                followed.add(target)
                if not target.exists() or self.folder not in [target, *target.parents]:
                    dead.append(f"{file.relative_to(self.folder)}: {link}")
        self.assertEqual([], dead)
        for name in "systems/verdicts.md", "docs/datasets/banking77", "docs/homework", "docs/images/sweeps.png", "course/large.ipynb":
            self.assertIn(self.folder / name, followed)
        for name in "docs/homework/nbgrader_config.py", "docs/homework/source/gossip/gossip.ipynb", "quickstart.ipynb":
            source = ROOT / name if name.startswith("docs") else ROOT / "notebooks" / name
            moved = source.read_bytes().replace(b"](../docs/", b"](docs/").replace(b"](../datasets/", b"](docs/datasets/")
            self.assertEqual(moved, (self.folder / name).read_bytes())
        self.assertIn("(`CHANGELOG.md` in Grapevine's sources)", (self.folder / "docs/reference/upgrading.md").read_text("utf-8"))

    def test_an_engine_is_fetched_at_its_first_use(self):
        shutil.copy(ROOT / "notebooks/my.csv", self.folder)
        script = """
            var table = Experiment.ring(3).data(new Csv(Path.of("my.csv"), "label"));
            for (var name : Engines.available()) if (Engines.learns(name)) table.engine(name).run(2);
            Engines.available()
        """
        expected = "[Java, MXNet, PyTorch]" if os.uname().machine == "x86_64" else "[Java, PyTorch]"
        self.assertIn(expected, self.grapevine("exec", "-", typed=SWEEP + script))
        self.grapevine("job", "sweep.jobs", "0")
        self.assertRegex(next(self.folder.glob("sweep.jobs.answers/*")).read_text("utf-8"), '"accuracy"')

    def test_each_jdk_gets_the_engines_that_are_built_for_it_whatever_pythons_processor_is(self):
        for system, python, java, expected in [
            ("Windows", "AMD64", "amd64", "PyTorch:win-x86_64 MXNet:win-x86_64"),
            ("Windows", "ARM64", "amd64", "PyTorch:win-x86_64 MXNet:win-x86_64"),
            ("Windows", "AMD64", "aarch64", ""),
            ("Darwin", "x86_64", "aarch64", "PyTorch:osx-aarch64"),
            ("Darwin", "arm64", "x86_64", "MXNet:osx-x86_64"),
            ("Linux", "x86_64", "aarch64", "PyTorch:linux-aarch64"),
            ("Linux", "riscv64", "riscv64", ""),
        ]:
            self.fake_jdk("", java)
            said = self.python(f"""if True:
                import platform, grapevine_kernel.launcher as launcher
                platform.system, platform.machine = lambda: {system!r}, lambda: {python!r}
                print(*launcher.java_command())""")
            self.assertEqual(expected, " ".join(map(":".join, re.findall(r"fetch\.(\w+)=\S+:jar:([^:]+)", said))))

    def test_a_missing_jdk_is_named_with_the_command_that_installs_one(self):
        for system, says, got, remedy in [
            ("Darwin", "Unable to locate a Java Runtime.", "none", "brew install"),
            ("Windows", 'java version "1.8.0_401"', "Java 8", "winget install"),
            ("Linux", 'openjdk version "25.0.2"', "a Java without a compiler", "conda install"),
        ]:
            self.program("java", f"echo '{says}' >&2")
            code = f"import platform; platform.system = lambda: {system!r}; import grapevine_kernel.__main__"
            self.assertRegex(self.python(code, status=1), rf"needs a JDK 25 or later, got {got} .*\n +{remedy}")

    def test_apt_is_named_only_where_it_has_a_jdk_that_is_new_enough(self):
        for says, remedy in ("Package: openjdk-25-jdk", "apt-get install openjdk-25-jdk"), ("", "conda install"):
            self.program("apt-cache", f"echo '{says}'")
            self.assertIn(remedy, self.python("import platform; platform.system = lambda: 'Linux'; import grapevine_kernel.__main__", status=1))

    def test_the_build_refuses_an_old_python_before_it_reads_newer_syntax(self):
        self.environment["PYTHONPATH"] = str(SOURCES)
        code = "import sys, hatchling.builders.hooks.plugin.interface; sys.version_info = (3, 14); import hatch_build"
        self.assertRegex(self.python(code, status=1), r"\AGrapevine needs Python 3.15 or later, got Python .*\n\Z")
        for file in "hatch_build.py", "grapevine_kernel/__init__.py":
            ast.parse((SOURCES / file).read_text("utf-8"), feature_version=(3, 8))

    def test_the_build_takes_an_installed_maven_unless_it_is_too_old(self):
        self.environment["PYTHONPATH"] = str(SOURCES)
        for version, taken in ("3.9.16", False), ("3.10.0", True), ("4.0.0", True):
            self.program("mvn", f"echo 'Apache Maven {version} (abc)'")
            self.assertEqual(f"{self.folder / 'mvn' if taken else None}\n", self.python("import maven; print(maven._installed())"))

    def test_run_shows_why_a_kernel_did_not_start(self):
        shutil.copytree(SOURCES / "kernelspec", self.folder / "kernels/grapevine")
        self.environment.update(JUPYTER_PATH=str(self.folder), JAVA_HOME=str(self.folder))
        said = self.grapevine("run", self.notebook("a.ipynb", "1"), status=1)
        self.assertRegex(said, r"before the first cell: .*\n +Grapevine needs a JDK 25 or later, got none in JAVA_HOME")

    def as_on_windows(self, handle_wait, java, status):
        """Starts the launcher with Jupyter's handle 1200, and a script as Java."""
        self.fake_jdk(java)
        self.environment["JPY_PARENT_PID"] = "1200"
        code = f"""{AS_ON_WINDOWS}
            import time
            def wait(handle, timeout):
                print("waits for", handle, flush=True)
                {handle_wait}
            sys.modules["_winapi"] = types.SimpleNamespace(WaitForSingleObject=wait, INFINITE=-1)
            print("launcher", os.getpid(), flush=True)
            import grapevine_kernel.__main__"""
        return self.python(code, status=status)

    def test_on_windows_java_watches_the_launcher_and_gives_it_its_status(self):
        said = self.as_on_windows("time.sleep(600)", 'echo "java watches $JPY_PARENT_PID"; exit 3', status=3)
        self.assertEqual(re.search(r"launcher (\d+)", said)[1], re.search(r"java watches (\d+)", said)[1])

    def test_on_windows_the_launcher_ends_when_jupyters_handle_says_so(self):
        java = "exec >/dev/null 2>&1; while kill -0 $PPID 2>/dev/null; do /bin/sleep 0.1; done; exit 3"
        self.assertIn("waits for 1200", self.as_on_windows("time.sleep(0.2)", java, status=0))

    def as_windows_user(self, name):
        """The user's folder, below which Python finds the package."""
        home = self.folder / name
        for folder in home, self.folder / "ProgramData":
            folder.mkdir()
        (home / "grapevine_kernel").symlink_to(self.top / "grapevine_kernel")
        self.environment.update(dict.fromkeys(["PYTHONPATH", "LOCALAPPDATA", "TMP", "TEMP", "DJL_CACHE_DIR"], str(home)))
        self.environment.update(PROGRAMDATA=str(self.folder / "ProgramData"), LC_ALL="C.UTF-8")
        self.command = [sys.executable, "-c", f"{AS_ON_WINDOWS}\n            sys.exit(cli.main())"]
        return home

    def test_on_windows_every_command_starts_java_in_a_job_and_with_letters_of_the_code_page(self):
        home = self.as_windows_user("Łukasz 李")
        self.fake_jdk('echo "job: $IN_JOB $0 $* $JAVA_HOME $TMP $TEMP $ENGINE_CACHE_DIR"')
        for name in "bin", "lib":
            (home / "jdk" / name).mkdir(parents=True)
        for name, place in {"java": "bin/java", "javac": "bin/javac", "modules": "lib/modules"}.items():
            (self.folder / name).touch()
            (self.folder / name).rename(home / "jdk" / place)
        self.environment["JAVA_HOME"] = str(home / "jdk")
        file = home / "jdk/lib/modules"
        kernel = self.python(f"{AS_ON_WINDOWS}\n            sys.modules['_winapi'] = sys; import grapevine_kernel.__main__")
        for said in kernel, *(self.grapevine(command, file) for command in ("exec", "job", "peer")):
            self.assertRegex(said, r"\Ajob: yes [ -~]*/ProgramData/[ -~]*/djl\n\Z")
        self.assertEqual(1, len(list(self.folder.glob("ProgramData/*/jdk/*"))))

    def test_on_windows_a_jdk_that_was_fetched_and_copied_earlier_gets_the_cpp_runtime(self) -> None:
        self.environment["XDG_CACHE_HOME"] = str(self.as_windows_user("Łukasz"))
        windows = f"{AS_ON_WINDOWS}; import platform; platform.system = lambda: 'Windows'; "
        cache = Path(self.python(windows + "print(jdk.jdk_cache.folder(), end='')"))
        library = cache / "env/Library"
        for name in "bin", "lib/jvm/bin", "lib/jvm/lib":
            (library / name).mkdir(parents=True)
        self.fake_jdk("")
        for name in "java", "javac":
            (self.folder / name).rename(library / "lib/jvm/bin" / name)
        for file in cache / "complete", library / "lib/jvm/lib/modules", library / "bin/zlib.dll":
            file.touch()
        for runtime in [], ["msvcp140.dll", "vcomp140.dll", "vcruntime140.dll", "vcruntime140_1.dll"]:
            for name in runtime:
                (library / "bin" / name).touch()
            java = Path(self.python(windows + "print(jdk.find_java().java, end='')"))
            self.assertIn("ProgramData", java.parts)
            self.assertEqual(["java", "javac", *runtime], sorted(os.listdir(java.parent)))

    def test_on_windows_java_finds_a_script_and_the_toolkit_outside_the_code_page(self):
        script = self.as_windows_user("Łukasz 李") / "1+1 100%.jsh"
        script.write_text("""
            var jars = System.getProperty("java.class.path").split(":");
            var ofChild = new java.net.URLClassLoader(new java.net.URL[] {new File(jars[0]).toURI().toURL()}, null);
            System.out.println("children read " + jars[0] + " and find " + ofChild.loadClass("grapevine.commands.JobCommand"));
            System.out.println("listed: " + Arrays.stream(jars).anyMatch(jar -> jar.endsWith("李/grapevine_kernel/lib/grapevine.jar")));
            """, "utf-8")  # fmt: skip
        said = self.grapevine("exec", script)
        self.assertRegex(said, r"children read [ -~]* and find class grapevine.commands.JobCommand\nlisted: true")
        self.assertIn("Łódź.jobs", self.grapevine("job", "Łódź.jobs", "0", status=2))

    def test_on_windows_nothing_is_moved_for_a_user_within_the_code_page(self):
        home = self.as_windows_user("Zoë")
        self.fake_jdk('echo "$* $TMP"')
        self.assertIn(f".jar grapevine.commands.JobCommand Übung.jobs {home}\n", self.grapevine("job", "Übung.jobs"))
        self.assertIn("EncodedCommand grapevine.commands.JobCommand %C5%81.jobs ", self.grapevine("job", "Ł.jobs"))
        self.assertEqual([], list(self.folder.glob("ProgramData/*")))

    def test_on_windows_a_launch_folder_of_somebody_else_is_not_used(self):
        self.as_windows_user("Łukasz")
        self.fake_jdk('echo "$TMP"')
        self.grapevine("job")
        next(self.folder.glob("ProgramData/*/owner")).write_text("another")
        self.assertRegex(self.grapevine("job", status=1), r"(?s)variable TEMP name it\n.*belongs to another user")
        self.environment["TEMP"] = str(self.folder)
        self.assertEqual(self.folder, Path(self.grapevine("job")).parents[1])

    def test_on_windows_a_new_folder_waits_for_the_virus_scanner_and_yields_to_a_faster_kernel(self):
        self.python("""if True:
            from pathlib import Path
            from unittest import mock
            from grapevine_kernel.launch_folder import make_once
            with mock.patch.object(Path, "rename", autospec=True) as rename:
                def busy_at_first(new, path):
                    rename.side_effect = lambda new, path: new.replace(path)
                    raise PermissionError
                rename.side_effect = busy_at_first
                make_once(Path("scanned"), Path.mkdir)
            make_once(Path("raced"), lambda new: [(new / "mine").mkdir(parents=True), Path("raced/theirs").mkdir(parents=True)])""")
        self.assertEqual(["raced", "scanned", "theirs"], sorted(path.name for path in self.folder.rglob("*")))

    def test_maven_is_refused_if_its_checksum_is_wrong(self):
        class Mirror(BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response_only(200)
                self.end_headers()
                self.wfile.write(b"not Maven")

        with HTTPServer(("127.0.0.1", 0), Mirror) as server:
            threading.Thread(target=server.handle_request, daemon=True).start()
            self.environment.update(MVNW_REPOURL=f"http://127.0.0.1:{server.server_port}", no_proxy="127.0.0.1")
            self.assertIn("wrong checksum", self.call(sys.executable, SOURCES / "maven.py", "maven", status=1))
        self.assertFalse((self.folder / "maven").exists())


class Installed(Case):
    programs = ("java", "javac", "git")

    @classmethod
    def install(cls, *requirements):
        """Into a new environment, with neither a shell nor Maven on the PATH."""
        if os.name == "nt":
            path = [folder for folder in os.get_exec_path() if not shutil.which("mvn", path=folder)]
        else:
            path = [cls.top / "bin"]
            path[0].mkdir()
            for name in filter(shutil.which, cls.programs):
                (path[0] / name).symlink_to(shutil.which(name))
        cls.shared["PATH"] = os.pathsep.join(map(str, path))
        subprocess.run([sys.executable, "-m", "venv", cls.top / "venv"], check=True)
        scripts = cls.top / "venv" / ("Scripts" if os.name == "nt" else "bin")
        subprocess.run([scripts / "python", "-m", "pip", "install", "-q", "--no-compile", *requirements], env=cls.shared, check=True)
        cls.command = [scripts / "grapevine"]

    def run_ten_lines(self):
        """Each in a cell, and then the README. MXNet's line is left out where that engine does not run."""
        self.grapevine("notebooks")
        lines = TEN_LINES.splitlines()
        self.assertEqual(10, len(lines))
        if os.name != "nt" and os.uname().machine != "x86_64":
            lines = [line for line in lines if "MXNet" not in line]
        on_csv = next(line for line in lines if "my.csv" in line).replace(";", ".run(2);")
        self.grapevine("run", self.notebook("ten.ipynb", *lines, on_csv))
        self.grapevine("run", self.notebook("readme.ipynb", *README_CELLS))
        self.assertTrue((self.folder / "ring.run").exists())
        self.assertIn("round 100", (self.folder / "build/notebooks/ten.html").read_text("utf-8"))


class WheelSize(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.wheel_size = SimpleNamespace(**runpy.run_path(str(SOURCES / "wheel_size.py")))

    @long
    def test_a_repacked_jar_has_the_same_files_and_takes_half_the_room_in_a_wheel(self):
        jar = next(ROOT.glob("toolkit/core/target/lib/fastutil-*.jar"))
        copy = self.wheel_size.repacked(jar, self.folder)
        with zipfile.ZipFile(jar) as before, zipfile.ZipFile(copy) as after:
            sums = [{entry.filename: entry.CRC for entry in files.infolist()} for files in (before, after)]
            self.assertEqual(*sums)
            self.assertIn("META-INF/MANIFEST.MF", after.namelist()[:2])
        self.assertLess(len(zlib.compress(copy.read_bytes(), 1)), jar.stat().st_size / 2)

    def test_a_wheel_above_the_limit_ends_the_build_and_is_removed(self):
        wheel = self.folder / "a.whl"
        with zipfile.ZipFile(wheel, "w") as files:
            files.writestr("lib/small.jar", bytes(2**20))
            files.writestr("lib/large.jar", bytes(2**21))
        self.wheel_size.check(wheel, wheel.stat().st_size)
        with self.assertRaises(SystemExit) as ended:
            self.wheel_size.check(wheel, 2**21)
        said = "The wheel needs at most 2 MiB for PyPI, got 3.0; its largest files are large.jar (2.0), small.jar (1.0)"
        self.assertEqual(said, ended.exception.code)
        self.assertFalse(wheel.exists())


@long
class FromCheckout(Installed):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.install(ROOT, "papermill", "jupytext")

    def tool(self, name, *arguments, **options):
        return self.call(self.command[0].with_name(name), *arguments, **options)

    def test_the_readme_runs_outside_the_checkout(self):
        self.run_ten_lines()

    def test_papermill_sets_parameters_and_the_exported_scripts_print_the_same(self):
        parts, draw = [*'"\\\n\r\t\0\x1a\x85\u2028é😀7', "u0022", "*/", "//", '"""', "\n%who", "\n// %%\n"], random.Random(0)
        texts = ["".join(draw.choices(parts, k=6)) for _ in range(100)]
        values = {"rate": 1, "seed": 2**40, "on": True, "rates": [1, 0.5], "sizes": {"a": 2}, "none": None, "texts": texts}
        values |= {"step": 0.1, "decay": 1e-8, "alphas": [1, 2], "seeds": [3], "shares": {"b": 1}}
        (self.folder / "values.yaml").write_text(json.dumps(values).replace(r"\ud83d\ude00", r"\U0001f600"))
        (self.folder / "more.jsh").write_text('System.out.println("loaded");')
        cells = [
            'double rate = 0.1; long kept = 1, seed = 0; var on = false; // a switch\nvar rates = List.of(0.1); String none = ";";\n'
            "Map<String, Integer> sizes; List<String> texts; float step = 1; var decay = 1e-3f; var alphas = List.of(0.5);\n"
            "List<Long> seeds; Map<String, Double> shares;",
            "List.of(step, decay, alphas, seeds, shares).toString()",
            "rate / 2",
            "-seed",
            "%%markdown\nA note\n\nin two parts",
            '// %load none.jsh\n%load more.jsh\n\n"""\n// %%\n\n// %who\n// In[1]:""".length()',
            '"" + on + rates + sizes + none + HexFormat.of().formatHex(String.join("|", texts).getBytes("UTF-8"))',
        ]
        file = self.folder / self.notebook("a.ipynb", *cells)
        notebook = json.loads(file.read_bytes())
        notebook["metadata"] = json.loads((ROOT / "notebooks/quickstart.ipynb").read_bytes())["metadata"]
        notebook["cells"][0]["metadata"]["tags"] = ["parameters"]
        notebook["cells"].append({"cell_type": "markdown", "source": "%load C:\\users", "metadata": {}})
        notebook["cells"].append({"cell_type": "raw", "source": "no Java", "metadata": {}})
        file.write_text(json.dumps(notebook))
        numbers = "[0.1, 1.0E-8, [1.0, 2.0], [3], {b=1.0}]"
        last = "true[1.0, 0.5]{a=2}null" + "|".join(texts).encode().hex()
        self.assertNotIn("unknown", self.tool("papermill", file, "b.ipynb", "-f", "values.yaml"))
        self.assertIn(last, (self.folder / "b.ipynb").read_text("utf-8"))
        self.assertIn("name of a Java variable", self.tool("papermill", file, "c.ipynb", "-p", "f(); on", "1", status=1))
        self.tool("jupyter-nbconvert", "--to", "script", "b.ipynb")
        for style in "percent", "light":
            self.tool("jupytext", "--to", f"java:{style}", "-o", f"{style}.java", "b.ipynb")
        for script in "b.jsh", "percent.java", "light.java":
            said = re.sub(".*Picked up .*\n", "", self.grapevine("exec", script))
            self.assertEqual(f"{numbers}\n0.5\n-{2**40}\nA note\n\nin two parts\nloaded\n24\n{last}\n", said, script)


@long
class WithoutJava(FromCheckout):
    programs = ("git",)

    @classmethod
    def install(cls, *requirements):
        cls.shared.pop("JAVA_HOME", None)
        super().install(*requirements)


class Doctor(PackageCase):
    def doctor(self, **variables: str) -> str:
        """The report of a machine on which something fails."""
        self.environment.update(variables)
        said = self.grapevine("doctor", status=1)
        for failure in re.findall(r"(?m)^FAILED.*(?:\n {18}.*)*", said):
            self.assertIn("remedy: ", failure)
        self.assertIn("\nFailed: ", said)
        return said

    def test_a_device_that_fails_leaves_the_engine_to_be_tried_on_the_cpu(self) -> None:
        said = self.doctor(GRAPEVINE_DEVICE="gpu:999", JJAVA_STARTUP_SCRIPT="System.exit(7);")
        self.assertRegex(said, r"(?s)FAILED device .*gpu:999.*\nok +engine +PyTorch 2.*\nok +training .*fast path.*\nFailed: device\.")

    def test_a_missing_engine_is_not_downloaded(self) -> None:
        asked = []

        class Repository(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                asked.append(self.path)
                self.send_error(404)

        server = HTTPServer(("127.0.0.1", 0), Repository)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        mirror = f"<id>ours</id><mirrorOf>*</mirrorOf><url>http://127.0.0.1:{server.server_port}</url>"
        (self.folder / ".m2").mkdir()
        (self.folder / ".m2/settings.xml").write_text(f"<settings><mirrors><mirror>{mirror}</mirror></mirrors></settings>")
        said = self.doctor(JAVA_TOOL_OPTIONS=f'"-Duser.home={self.folder}"', GRAPEVINE_OFFLINE="", no_proxy="127.0.0.1")
        self.assertRegex(said, r"(?s)FAILED engine .*this fetches the engine:\s+grapevine lab\n.*not tried +training, fast path")
        self.assertRegex(said, r"FAILED engine +its native library is not fetched yet\n")
        self.assertNotIn("network", said)
        self.assertEqual([], asked)

    def test_without_java_it_fetches_none_and_still_checks_caches_and_cards(self) -> None:
        self.program("nvidia-smi", "echo Tesla T4, 550.54")
        said = self.doctor(GRAPEVINE_DATASETS="nvidia-smi/data", GRAPEVINE_OFFLINE="")
        self.assertRegex(said, r"(?s)Tesla T4.*FAILED Java .*grapevine lab\n.*FAILED cache +data sets.*let GRAPEVINE_DATASETS name")
        self.assertFalse((self.top / "cache/grapevine/jdk").exists())

    def test_a_crash_or_a_hang_is_reported_with_its_step_and_its_last_words(self) -> None:
        begun = r"printf 'doctor\tbegun\tengine\t\nin libtorch\n'; "
        self.fake_jdk(begun + "kill -9 $$")
        self.assertRegex(self.doctor(), r"FAILED engine +Java was ended by signal 9\n +in libtorch")
        self.fake_jdk(begun + '[ "$1" = -version ] || exec /bin/sleep 600')
        self.command = (*self.command[:2], "from grapevine_kernel.doctor import finding; finding.PATIENCE = 2; " + self.command[2])
        self.assertRegex(self.doctor(), r"FAILED engine +Java did not end within 2 s\n +in libtorch")
        self.program("java", "exec /bin/sleep 600")
        self.assertRegex(self.doctor(), r"FAILED Java .*java did not end within 2 s")

    def test_options_that_stop_java_are_named_without_their_password(self) -> None:
        said = self.doctor(JAVA_TOOL_OPTIONS="-Xmx1g -Dhttps.proxyPassword=open sesame")
        self.assertRegex(said, r"(?s)-Xmx1g.*Unrecognized option: \*\*\*.*correct or unset [^\n]*JAVA_TOOL_OPTIONS")
        self.assertNotIn("sesame", said)

    def test_no_secret_of_the_settings_or_of_an_error_is_printed(self) -> None:
        error = "xyz1 xyz2@ xyz3/a@b xyz4 xyz5 xyz7 https://me:xyz8@hub.invalid/a?s=xyz9 Bearer xyzA -Dmy.password=xyzB hf_" + "xyz" * 11
        self.fake_jdk(f"echo 'refused {error}'; exit 1")
        said = self.doctor(
            HF_TOKEN="xyz1",
            https_proxy="http://me:xyz2%40@proxy.invalid:8080",
            http_proxy="me:xyz3/a@b@proxy.invalid:80",
            JDK_JAVA_OPTIONS="-Dhttp.proxyPassword='xyz4 xyz5' -Dunknown=xyz6 \"-Djava.a.keyStorePassword=xyz\" -Dhttp.proxyPort=81",
            AWS_SECRET_ACCESS_KEY="xyz7",
            CONDA_CHANNEL_ALIAS="https://mirror.invalid/t/xyzC/",
        )
        self.assertNotIn("xyz", said)
        for kept in "HF_TOKEN=***", "http://***@proxy.invalid:8080", "-Dhttp.proxyPort=81", "refused ***", "hub.invalid/a":
            self.assertIn(kept, said)

    def test_each_registration_is_checked(self) -> None:
        self.program("bare", f'exec "{sys.executable}" -I -S "$@"')
        module = ["-m", "grapevine_kernel"]
        cases = [
            ({"argv": ["python", *module]}, "ok", "starts "),
            ({"argv": ["/pruned/python", *module]}, "FAILED", "needs /pruned/python, which is gone"),
            ({"argv": ["python", *module], "env": {"JAVA_HOME": "/old/jdk"}}, "FAILED", "needs /old/jdk"),
            ({"argv": ["bare", *module]}, "FAILED", "starts .*\n.*No module named"),
            ([], "FAILED", "cannot be read"),
        ]
        for number, (spec, _, _) in enumerate(cases):
            (self.folder / f"{number}/kernels/grapevine").mkdir(parents=True)
            (self.folder / f"{number}/kernels/grapevine/kernel.json").write_text(json.dumps(spec))
        said = self.doctor(JUPYTER_PATH="0:1:2:3:4")
        for number, (_, status, text) in enumerate(cases):
            self.assertRegex(said, rf"{status} +kernel +{number}/kernels/grapevine\n +{text}")


class InstallAdvice(Case):
    """The folders are like those that uv and pipx make."""

    GRADING = "install_command('grading')"

    def advice(self, installer: str, marks: list[str], call: str = GRADING, origin: object = None) -> str:
        top = Path(tempfile.mkdtemp(dir=self.folder))
        info = top / "env/grapevine_kernel-1.dist-info"
        info.mkdir(parents=True)
        (info / "METADATA").write_text("Name: grapevine-kernel\nVersion: 1\nRequires-Dist: nbgrader>=0.9; extra == 'grading'\n")
        (info / "INSTALLER").write_text(installer)
        (info / "direct_url.json").write_text(json.dumps(origin or {"url": "file:///my%20files/g.whl"}))
        for name in *marks, "env/jupyterlab.py", "env/rattler.py", "env/filelock.py":
            (top / name).touch()
        script = f"""if True:
            import sys
            sys.path[:0] = sys.argv[1:]
            sys.prefix, sys.executable, sys.argv = sys.argv[1], "python", ["bin/grapevine", "grade", "my class"]
            sys.modules["nbgrader"] = None
            import packaging.requirements, urllib.request
            from grapevine_kernel.install_advice import *
            sys._base_executable = "/opt/python"
            print({call}, end="")"""
        return self.call(sys.executable, "-c", script, info.parent, SOURCES)

    def test_it_names_the_tool_that_installed_grapevine_and_keeps_the_other_extra(self) -> None:
        wheel, cache, pipx = "'/my files/g.whl[grading,lab]'", "CACHEDIR.TAG", "env/pipx_metadata.json"
        self.assertEqual("python -m pip install 'nbgrader>=0.9'", self.advice("pip", []))
        self.assertEqual("uv pip install --python python 'nbgrader>=0.9'", self.advice("uv", ["env/CACHEDIR.TAG"]))
        self.assertEqual(f"uv tool install --python '>=3.15' {wheel}", self.advice("uv", ["env/uv-receipt.toml"]))
        self.assertEqual(f"uvx --python '>=3.15' --from {wheel} grapevine grade 'my class'", self.advice("uv", [cache]))
        for installer in "pip", "uv":
            self.assertEqual("pipx inject env 'nbgrader>=0.9'", self.advice(installer, [pipx]))
            again = f"pipx run --python /opt/python --spec {wheel} grapevine grade 'my class'"
            self.assertEqual(again, self.advice(installer, [cache, pipx]))

    def test_another_command_is_named_as_the_user_has_to_type_it(self) -> None:
        self.assertEqual("grapevine lab", self.advice("pip", [], "own_command('lab')"))
        self.assertRegex(self.advice("uv", ["CACHEDIR.TAG"], "own_command('lab')"), r"^uvx .*\[lab]' grapevine lab$")

    def test_every_line_for_uv_in_the_manual_asks_for_a_python_that_is_new_enough(self) -> None:
        (oldest,) = re.findall(r'requires-python = ">=(.*?)"', (ROOT / "pyproject.toml").read_text("utf-8"))
        text = "".join(page.read_text("utf-8") for page in (ROOT / "README.md", *ROOT.glob("docs/**/*.md")))
        lines = re.findall(r"(?:uvx|uv tool install) [^`\n]*\.whl", text)
        self.assertEqual({True}, {f'--python ">={oldest}"' in line for line in lines}, lines)

    def test_a_permanent_installation_comes_from_the_same_commit(self) -> None:
        origin = {"url": "file:///repo", "vcs_info": {"vcs": "git", "commit_id": "abc"}}
        advice = self.advice("uv", ["CACHEDIR.TAG"], "install_command(permanent=True)", origin)
        self.assertEqual("uv tool install --python '>=3.15' 'grapevine-kernel[lab] @ git+file:///repo@abc'", advice)

    def test_no_other_module_words_its_own_advice(self) -> None:
        command = re.compile(r"\b(pipx?|uv tool) install\b")
        self.assertEqual([], [path.name for path in SOURCES.glob("grapevine_kernel/**/*.py") if command.search(path.read_text("utf-8"))])


@long
class FromWheel(Installed):
    def test_the_readme_runs_with_an_empty_home(self):
        subprocess.run([ROOT / "lab", "wheel"], check=True)
        self.install(max(ROOT.glob("build/wheel/*-any.whl"), key=os.path.getmtime))
        home = self.top / "home"
        (home / ".m2").mkdir(parents=True)
        for settings in Path.home().glob(".m2/settings.xml"):  # it may name a mirror
            shutil.copy(settings, home / ".m2")
        self.environment = {**self.shared, "HOME": str(home), "JDK_JAVA_OPTIONS": f'"-Duser.home={home}"'}
        self.grapevine("exec", "-", typed=TEN_LINES.splitlines()[0] + "\nexperiment.run(1);")
        self.assertEqual([], list(home.rglob("mxnet-native*")))
        self.run_ten_lines()
        self.assertRegex(self.grapevine("grade", ".", status=1), "-m pip install .nbgrader>=")
        self.play_in_a_browser()

    def play_in_a_browser(self):
        """With the wheel's own kernel and widgets."""
        python = self.command[0].with_name("python")
        subprocess.run([python, "-m", "pip", "install", "-q", "jupyterlab"], env=self.shared, check=True)
        environment = {**self.environment, "LAB_SERVER": str(python), "LAB_BROWSER": os.environ["LAB_BROWSER"]}
        environment.pop("JUPYTER_PATH", None)
        test = "JupyterLab.test_an_attacker_enters_a_defence_repels_it_and_the_printed_code_repeats_that"
        subprocess.run([sys.executable, Path(__file__).with_name("jupyterlab.py"), test], env=environment, check=True)


@long
@unittest.skipUnless(shutil.which("git"), "the git program is missing")
class FromGit(Installed):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        repository = cls.top / "repository"  # of the files as they are now, committed or not
        shutil.copytree(ROOT, repository, ignore=shutil.ignore_patterns("build", "target", ".git"))
        git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
        for arguments in ["init", "-q"], ["add", "."], ["commit", "-q", "--no-verify", "-m", "All files"]:
            subprocess.run([*git, *arguments], cwd=repository, check=True)
        cls.install(f"git+{repository.as_uri()}", "nbgrader")

    def test_the_readme_runs(self):
        self.run_ten_lines()

    def test_the_quick_start_runs(self):
        self.grapevine("notebooks")
        self.assertRegex(self.grapevine("run"), r"ok +\d+ s  quickstart.ipynb")

    def test_job_does_a_run_and_passes_on_its_status(self):
        self.grapevine("notebooks")
        self.assertIn("done: 0", self.grapevine("exec", "-", typed=SWEEP))
        self.assertIn("needs N in 0 .. 0", self.grapevine("job", "sweep.jobs", "1", status=2))
        self.grapevine("job", "sweep.jobs", "0")
        self.assertIn("done: 1", self.grapevine("exec", "-", typed=SWEEP))

    def test_grade_gives_the_solution_all_points(self):
        assignment = ROOT / "docs/homework/source/gossip/gossip.ipynb"
        shutil.copy(assignment, self.folder)
        self.grapevine("grade", ".", assignment, "--timeout", "600")
        with (self.folder / "graded/points.csv").open(encoding="utf-8-sig") as table:
            self.assertEqual([12], [float(row["points"]) for row in csv.DictReader(table)])


if __name__ == "__main__":
    unittest.main(verbosity=2)
