"""./lab test itself, in a copy where Maven, the notebooks and the checkers are scripts that note their arguments."""

import fcntl
import os
import re
import shutil
import subprocess
import sys

from tools import HERE, MODULES

from . import ProjectTest

SETUP = """
need() { echo "need $*" >>"$root/needs"; browser=chromium interpreter=python; }
prepare() { [ "${command:-}" != run ] || { echo "notebook $notebook" >>"$root/calls"; [ "${notebook##*/}" != "$FAILING" ]; exit; }; }
monitored_mvn() { mvn "$@"; }
find_interpreter() { interpreter=python; }
place() { :; }
load_allocator() { :; }
command=${1:-} notebook=${3:-quickstart.ipynb}
"""
MAVEN = """#!/bin/sh
echo "mvn $* LAB_LONG=$LAB_LONG $JDK_JAVA_OPTIONS" >>calls
echo "round 1/20"
case $* in *"$FAILING"*) echo "[ERROR] Maven's reason"; exit 1 ;; esac
for argument; do
  case $argument in -Dtest.reports=*/core* | -Dtest.reports=*/studies*)
    mkdir -p "${argument#*=}"
    echo '<testsuite><testcase classname="b.ClaimsTest" name="c" time="60"/></testsuite>' >"${argument#*=}/TEST-A.xml" ;;
  esac
done
"""
CHECK = """
import os, sys
SKIPPED, CHECKS = 77, ["mypy", "ruff"]
if __name__ == "__main__":
    print("no issues found")
    sys.exit(sys.argv[1] == os.environ["FAILING"])
"""
PYTHON_TEST = """
import os, unittest
class Case(unittest.TestCase):
    def test_it(self):
        self.assertNotEqual(__name__, os.environ["FAILING"])
"""


class LabTest(ProjectTest):
    def setUp(self):
        super().setUp()
        shutil.copy(HERE.parents[1] / "lab", self.root)
        shutil.copytree(HERE.parents[1] / ".ci", self.root / ".ci")
        for script in HERE.glob("*.py"):
            self.write(f"toolkit/checks/{script.name}", script.read_text("utf-8"))
        self.write("toolkit/checks/check.py", CHECK)
        self.write("toolkit/checks/comparison.py")
        self.write("toolkit/checks/test/__init__.py")
        self.write("toolkit/checks/test/test_tool.py", PYTHON_TEST)
        teaching = "test_grading", "test_class", "homework", "exercises", "slides", "assignments", "test_student_copy"
        commands = "lab_commands", "pip_commands", "edited_cells", "killed_notebook", "paper_edits", "jdk_download", "gpu_download"
        for name in "jupyterlab", "colab_widgets", *teaching, "test_site", *commands, "slow_downloads", "peer_network":
            self.write(f"toolkit/kernel/src/test/python/{name}.py", PYTHON_TEST)
        self.write("toolkit/kernel/src/test/python/maven_downloads.py", PYTHON_TEST)
        self.write("toolkit/kernel/src/wheel/maven_monitor.py", "import os, sys; os.execvp(sys.argv[1], sys.argv[1:])")
        self.write("toolkit/kernel/src/lab/tools.sh", SETUP)
        for name in "pom.xml", "toolkit/kernel/src/lab/kernel.sh":
            self.write(name)
        for module in MODULES:
            self.write(f"toolkit/{module}/pom.xml", "<project/>")
        for name in "core/src/test/java/a/ATest", "studies/src/test/java/b/ClaimsTest", "kernel/src/test/java/c/CellTest":
            self.write(f"toolkit/{name}.java")
        for name in "quickstart", "a", "pretrained", "course/1-a", "papers/kl-a", "systems/a":
            self.write(f"notebooks/{name}.ipynb")
        for name, script in ("mvn", MAVEN), ("python", f'#!/bin/sh\nexec "{sys.executable}" "$@"'):
            (self.root / self.write(f"build/python/bin/{name}", script)).chmod(0o755)

    def lab(self, *arguments, failing="nothing at all", status=0, program="./lab"):
        """What it prints; self.calls is what it started."""
        self.write("calls")
        environment = {**os.environ, "FAILING": failing, "PATH": f"{self.root}/build/python/bin:{os.environ['PATH']}"}
        done = subprocess.run([program, *arguments], cwd=self.root, env=environment, capture_output=True, text=True)
        self.assertEqual(status, done.returncode, done.stdout + done.stderr)
        self.calls = (self.root / "calls").read_text("utf-8")
        return done.stdout + done.stderr

    def jobs(self):
        """What the last call started after its builds, without the folders of the reports."""
        return sorted(re.sub(r"-Dtest.reports=.*? -D", "-D", call) for call in self.calls.splitlines() if " package " not in call)

    def test_the_fast_tier_has_every_module_the_format_and_the_quick_start_and_says_what_it_left_out(self):
        said = self.lab("test")
        stages = "benchmarks core format kernel peers pretrained quickstart set-up spark studies"
        self.assertEqual(stages.split(), sorted(re.findall(r"^ok +(\S+)", said, re.MULTILINE)))
        self.assertEqual(7, self.calls.count("-DexcludedGroups=slow,download,long "))
        self.assertEqual(["quickstart.ipynb"], re.findall(r"notebook (.*)", self.calls))
        self.assertEqual("need java maven nbconvert\n", (self.root / "needs").read_text("utf-8"))
        self.assertRegex(said, r"Left out: .*\n.*--rest.*--all.*\n4 passed, 0 failed\n\Z")

    def test_ci_starts_each_job_of_both_tiers_once_and_keeps_the_logs_of_both(self):
        self.lab("test", "--all")
        both = self.jobs()
        self.assertEqual(len(both), len(set(both)))
        self.assertEqual(["4", "23"], re.findall(r"^(\d+) passed, 0 failed$", self.lab(program=".ci/run"), re.MULTILINE))
        self.assertEqual(both, self.jobs())
        for log in "core.log", "rest/core-slow.log":
            self.assertTrue((self.root / "build/test-logs" / log).exists())

    def test_ci_runs_both_tiers_and_fails_with_either(self):
        for part in "quickstart.ipynb", "ruff":
            said = self.lab(program=".ci/run", failing=part, status=1)
            self.assertEqual(["0", "1"], sorted(re.findall(r"^\d+ passed, (\d) failed$", said, re.MULTILINE)))

    def test_the_whole_run_lists_slow_methods_of_the_fast_tier_and_passes(self):
        self.assertEqual(["studies", "core"], re.findall(r"60.0 s  (\S+)  ClaimsTest#c", self.lab("test", "--all")))

    def test_the_whole_run_builds_once_and_prints_its_stages_but_not_their_output(self):
        said = self.lab("test", "--all")
        stages = "browser checks commands format homework notebooks quickstart set-up site".split()
        stages += [module + tier for module in "benchmarks core kernel peers pretrained spark studies".split() for tier in ("", "-slow")]
        self.assertEqual(sorted(stages), sorted(re.findall(r"^ok +(\S+)", said, re.MULTILINE)))
        self.assertTrue(said.endswith("\n27 passed, 0 failed\n"), said)
        self.assertNotIn("round 1/20", said)
        self.assertNotIn("no issues found", said)
        self.assertIn("round 1/20", (self.root / "build/test-logs/core.log").read_text("utf-8"))
        self.assertIn("60.0 s  core-slow  ClaimsTest#c", (self.root / "build/test-logs/times.txt").read_text("utf-8"))
        self.assertEqual((1, 7), (self.calls.count(" package "), self.calls.count("-DexcludedGroups=long -Dgroups=slow,download ")))
        self.assertEqual(3, self.calls.count(".ipynb"))

    def test_the_long_run_has_all_notebooks_and_tags(self):
        output = self.lab("test", "--long")
        self.assertRegex(output, r"ok +peers .* 1 passed")
        self.assertRegex(output, r"ok +comparison ")
        self.assertTrue((self.root / "build/test-logs/killed_notebook.log").exists())
        self.assertEqual((6, 7), (self.calls.count(".ipynb"), self.calls.count("-DexcludedGroups= LAB_LONG=yes")))

    def test_options_choose_the_tests(self):
        self.lab("test", "--quick")
        self.assertEqual(7, self.calls.count("-DexcludedGroups=slow,download,long "))
        self.assertIn("\n3 passed", self.lab("test", "--checks"))
        self.assertNotIn("surefire", self.calls)
        self.assertIn("\n4 passed", self.lab("test", "notebooks", "browser"))
        self.assertIn("\n5 passed", self.lab("test", "core-slow", "format", "quickstart", "notebooks"))
        self.lab("test", "core")
        self.assertEqual(["long -Dtest.jvm"], re.findall(r"-DexcludedGroups=([^=]*)", self.calls))
        self.lab("claims")
        self.assertRegex(self.calls, "-Dtest=ClaimsTest .* LAB_LONG=yes .*-Dgrapevine.record=true")

    def test_a_name_builds_and_runs_only_the_modules_that_have_it(self):
        self.lab("test", "Claims*#c")
        self.assertEqual(["toolkit/studies"] * 2, re.findall(r"-pl (\S+)", self.calls))
        self.assertEqual(2, self.calls.count("-Dskip.core.tests=true"))
        self.assertRegex(self.calls, r"-DexcludedGroups= -Dtest=Claims\*#c .* LAB_LONG= ")
        self.lab("test", "a.ATest", "ClaimsTest")
        self.assertIn("-pl toolkit/core,toolkit/studies ", self.calls)

    def test_names_after_the_whole_build_need_no_other_build_and_jupyter_only_for_the_kernel(self):
        self.lab("test")
        self.lab("test", "ATest", "ClaimsTest")
        self.assertNotIn("test-compile", self.calls)
        self.lab("test", "ATest", "CellTest")
        needs = (self.root / "needs").read_text("utf-8").splitlines()
        self.assertEqual(["need java maven interpreter", "need java maven jupyter tests"], needs[1:])

    def test_any_part_that_fails_is_named_and_fails_the_run(self):
        for part, name in ("ruff", "ruff"), ("homework", "homework.Case.test_it"), ("1-a.ipynb", "course/1-a.ipynb"):
            self.assertRegex(self.lab("test", "--all", failing=part, status=1), rf"(?s)failed: {name}\n.*\n26 passed, 1 failed\n\Z")
        self.assertRegex(self.lab("test", failing="toolkit/spark -am", status=1), r"failed: spark\n +\[ERROR\] Maven's")

    def test_unformatted_code_fails_the_run(self):
        self.assertIn("failed: spotless", self.lab("test", failing="spotless:check", status=1))

    def test_no_test_runs_after_a_failed_build(self):
        self.assertIn("Maven's reason", self.lab("test", "ATest", failing="test-compile", status=1))
        self.assertNotIn("surefire", self.calls)

    def test_a_second_run_in_the_same_folder_is_refused(self):
        with (self.root / "build/test.lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.assertIn("another ./lab test is running", self.lab("test", "ATest", status=1))
        self.assertEqual("", self.calls)

    def test_an_unknown_or_misplaced_option_or_name_is_refused(self):
        self.assertIn("got --lnog", self.lab("test", "--lnog", status=1))
        self.assertIn("got --all core", self.lab("test", "--all", "core", status=1))
        self.assertIn("got both", self.lab("test", "--long", "--rest", status=1))
        self.assertIn("got A --long", self.lab("test", "A", "--long", status=1))
        self.assertRegex(self.lab("test", "notebook", status=1), "stages core, .*; got notebook")
        self.assertIn("no test class has the name Typo", self.lab("test", "ATest", "Typo", status=1))
        self.assertIn("--rest", self.lab("test", "--help"))
        self.assertFalse((self.root / "needs").exists())
        self.assertEqual("", self.calls)
