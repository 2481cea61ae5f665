"""What the first commands in a checkout set up, in a copy where Maven, Java and Python are scripts that note their arguments."""

import os
import re
import shutil
import subprocess

from tools import HERE

from . import ProjectTest

ROOT = HERE.parents[1]
MODULES = ["core", "kernel", "pretrained", "peers", "spark", "studies"]
PROGRAMS = {
    "python3": """case $* in
      *maven_monitor.py*) shift; exec "$@" ;;
      '-m venv --clear '*) rm -rf "$4"; mkdir -p "$4/bin"; cp "$0" "$4/bin/python"; cp "$0" "$4/bin/jupyter"; echo venv >>calls ;;
      */maven.py*) mkdir -p "$2/new/bin"; cp bin/mvn "$2/new/bin"; echo 3.10.3 >"$2/new/bin/mvn.version"; echo maven >>calls ;;
      '-m pip '*) [ ! -e offline ] && echo "${7##*/}" >>calls ;;
    esac""",
    "mvn": f"""[ "$*" != '-B -v' ] || exec echo "Apache Maven $(cat "$0.version") (abc)"
    case $* in *'toolkit/core,toolkit/kernel -Dgrapevine.skipMxnet') set -- core kernel ;; *) set -- {" ".join(MODULES)} ;; esac
    echo "$# modules" >>calls
    for module; do
      mkdir -p toolkit/$module/target/lib
      name=grapevine-$module
      for jar in lib/a ${{name%-core}}-1 ${{name%-core}}-1-sources; do touch toolkit/$module/target/$jar.jar; done
    done""",
    "java": """case $1 in -version) echo 'openjdk version "25"' ;; *) echo archive >>calls; echo >build/kernel.jsa.new ;; esac""",
    "javac": "",
}
NO_OTHER_SOURCES = "\nfrom_conda() { return 1; }\nfrom_apt() { return 1; }\nload_allocator() { :; }\n"


class FirstRunTest(ProjectTest):
    def setUp(self):
        super().setUp()
        shutil.copy(ROOT / "lab", self.root)
        for folder in "toolkit/kernel/src/lab", "toolkit/kernel/src/wheel/kernelspec", "toolkit/kernel/src/wheel/labextension":
            shutil.copytree(ROOT / folder, self.root / folder)
        script = "toolkit/kernel/src/lab/kernel.sh"
        self.write(script, (ROOT / script).read_text("utf-8") + NO_OTHER_SOURCES)
        self.write("notebooks/quickstart.ipynb")
        self.write("toolkit/kernel/src/wheel/grapevine_kernel/script.j2")
        for module in MODULES:
            self.write(f"toolkit/{module}/pom.xml")
            self.write(f"toolkit/{module}/src/main/A.java")
        self.write("pom.xml", "<version>1</version>")
        self.write("bin/mvn.version", "3.10.0")
        for name, text in PROGRAMS.items():
            self.program(f"bin/{name}", text)

    def program(self, name, text):
        (self.root / self.write(name, f"#!/bin/sh\n{text}\n")).chmod(0o755)

    def lab(self, *arguments, check=True):
        """What it set up."""
        self.write("calls")
        environment = {"PATH": f"{self.root}/bin:{os.defpath}", "HOME": str(self.root / "home")}
        done = subprocess.run(["./lab", *arguments], cwd=self.root, env=environment, capture_output=True, text=True)
        self.assertFalse(check and done.returncode, done.stderr)
        self.said = done.stderr
        return (self.root / "calls").read_text("utf-8").splitlines()

    def class_path(self):
        return sorted(re.findall(r"build/lib/grapevine-(\w+)", (self.root / "build/settings/java-25.args").read_text("utf-8")))

    def test_the_quick_start_sets_up_its_part_and_setup_adds_the_rest_once(self):
        self.assertEqual(["venv", "nbconvert.txt", "2 modules"], self.lab("run"))
        self.assertEqual(["kernel"], self.class_path())
        self.assertEqual([], self.lab("run"))
        self.assertEqual(["jupyter.txt", "6 modules", "archive"], self.lab("setup"))
        self.assertEqual([], self.lab() + self.lab("exec", "-") + self.lab("run"))

    def test_the_quick_start_takes_no_module_from_a_kernel_that_had_it(self):
        self.assertEqual(["venv", "jupyter.txt", "6 modules", "archive"], self.lab())
        self.write("toolkit/studies/src/main/B.java")
        self.assertEqual(["6 modules", "archive"], self.lab("run"))
        self.assertEqual(["kernel", "peers", "pretrained", "studies"], self.class_path())

    def test_another_notebook_gets_all_modules_and_stock_jjava_is_installed_for_it(self):
        self.assertEqual(["venv", "nbconvert.txt", "6 modules", "archive"], self.lab("run", "mine.ipynb"))
        self.assertEqual(["jupyter.txt"], self.lab("run", "--kernel=java"))

    def test_an_edited_quick_start_gets_all_modules(self):
        self.lab("run")
        self.write("notebooks/quickstart.ipynb", "edited")
        self.assertIn("6 modules", self.lab("run"))

    def test_a_quick_start_in_the_current_folder_gets_all_modules(self):
        self.write("quickstart.ipynb")
        self.assertIn("6 modules", self.lab("run"))

    def test_the_quick_start_still_runs_after_jupyterlab_could_not_be_fetched(self):
        self.lab("run")
        self.write("offline")
        self.lab("setup", check=False)
        self.assertEqual([], self.lab("run"))

    def test_an_old_maven_counts_as_missing(self):
        self.write("bin/mvn.version", "3.9.16")
        self.assertEqual(["venv", "jupyter.txt", "maven", "6 modules", "archive"], self.lab("setup"))

    def test_old_tools_in_build_are_not_used(self):
        for jdk in "build/conda/lib/jvm", "build/java/home":
            self.write(f"{jdk}/release", 'JAVA_VERSION="21.0.10"')
            for name in "java", "javac":
                self.program(f"{jdk}/bin/{name}", """echo 'openjdk version "21.0.10"'""")
        for name in "conda/bin/python", "conda/bin/python3", "python/bin/python":
            self.program(f"build/{name}", "exit 1")
        self.program("build/maven/old/bin/mvn", "echo Apache Maven 3.9.11")
        self.write("build/python/jupyter.key", f"{self.root}/build\njupyterlab==4.0.0")
        self.write("build/settings/java.args")
        self.assertEqual(["venv", "jupyter.txt", "maven", "6 modules", "archive"], self.lab("setup"))
        self.assertFalse((self.root / "build/settings/java.args").exists(), "a kernel that was installed with the old JDK would start")

    def test_an_old_python_is_named(self):
        script = "toolkit/kernel/src/lab/tools.sh"
        self.write(script, (ROOT / script).read_text("utf-8") + "is_new_python() { false; }")
        self.program("bin/python3", "echo Python 3.14.8")
        self.assertEqual([], self.lab("run", check=False))
        self.assertIn("needs Python 3.15 or later with venv, got Python 3.14.8;", self.said)

    def test_nbconvert_has_the_versions_that_it_has_beside_jupyterlab(self):
        lists = (ROOT / f"toolkit/kernel/src/lab/{name}.txt" for name in ("nbconvert", "jupyter"))
        part, whole = (set(re.findall(r"^([\w-]+)\S*==(\S+)", file.read_text("utf-8"), re.MULTILINE)) for file in lists)
        self.assertIn("nbconvert", dict(part))
        self.assertLess(part, whole)
