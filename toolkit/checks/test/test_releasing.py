""".ci/release, on a copy of the files that it edits, where ./lab and the other commands are scripts that note their arguments."""

import ast
import base64
import fcntl
import json
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import time
import unittest
import zlib
from unittest import mock

from plan import Plan
from releasing import edits
from releasing.outputs import PNG, same_content
from releasing.steps import JUDGED, MANUAL_TESTS, RECORDED, STORED, TESTS
from tools import HERE

from . import ProjectTest

PROJECT = HERE.parents[1]
NEW = "99.0.0"
STORED_TEST = "toolkit/core/src/test/java/StoredTest.java"
MANUAL = f"lab test {' '.join(MANUAL_TESTS)}"
COPIED = [
    *["pom.xml", "toolkit/core/pom.xml", "toolkit/peers/pom.xml", "docs/library/pom.xml", "docs/library/README.md", "docs/README.md"],
    *["CITATION.cff", "README.md", ".gitignore", ".ci/release", edits.VERSION, edits.CORRECTIONS, *edits.GUARDS],
]
# It fails, hangs or makes a commit if its words contain the variable of that name. A notebook shows the text of its folder's results.
COMMAND = r'''
import json, os, pathlib, subprocess, sys, time
words = " ".join([pathlib.Path(sys.argv[0]).name, *sys.argv[1:]])
with open("build/calls", "a") as calls:
    print(words, file=calls)
def write(name, text):
    pathlib.Path(name).parent.mkdir(parents=True, exist_ok=True)
    pathlib.Path(name).write_text(text)
if "--in-place" in words and "1/2" in pathlib.Path(sys.argv[-1]).read_text() and os.environ.get("LAB_STRICT") == "yes":
    sys.exit("Warning in a cell")
if "--in-place" in words:
    file = pathlib.Path(sys.argv[-1])
    notebook = json.loads(file.read_text())
    shown = "".join(result.read_text() for result in file.parent.glob("results/*.csv"))
    notebook["cells"][0]["outputs"] = [{"data": {"text/plain": [f"round 1/1 · {shown} · {os.getpid()} rounds/s · 0.1 s"]}}]
    file.write_text(json.dumps(notebook))
if words.endswith("notebooks/papers") and not os.path.exists("notebooks/papers/results/a.csv"):
    write("notebooks/papers/results/a.csv", "accuracy 0.7")
if words.startswith("lab claims"):
    write(f"notebooks/systems/results/claims/{sys.argv[2]}.json", "judged again")
if words.startswith("write.sh"):
    os.makedirs(f"toolkit/core/src/test/resources/stored/{sys.argv[1]}")
    write(f"toolkit/core/src/test/resources/stored/{sys.argv[1]}/a.run", "a run")
if os.environ.get("COMMITS", "nothing") in words:
    write(os.environ["EDITS"], "an edit")
    subprocess.run(["git", "commit", "--quiet", "--all", "--message=Meanwhile"], check=True)
if os.environ.get("HANGS", "nothing") in words:
    write("build/held", str(os.getpid()))
    subprocess.run([sys.executable, "-c", "import fcntl, os, time; f = open('build/held'); fcntl.flock(f, fcntl.LOCK_EX); os.mkdir('build/hangs'); time.sleep(600)"])
sys.exit(os.environ.get("FAILS", "nothing") in words)
'''


def notebook(*shown, code="run()", text="A sentence."):
    outputs = [{"data": data} for data in shown]
    cells = [{"cell_type": "code", "source": [code], "outputs": outputs}, {"cell_type": "markdown", "source": [text]}]
    return json.dumps({"cells": cells, "metadata": {}})


def progress(line):
    return notebook({"text/plain": [line]})


def png(pixels, text):
    chunks = [(b"IHDR", bytes(13)), (b"iTXt", text), (b"IDAT", pixels), (b"IEND", b"")]
    return PNG + b"".join(len(data).to_bytes(4, "big") + kind + data + zlib.crc32(kind + data).to_bytes(4, "big") for kind, data in chunks)


def load_tests(loader, tests, pattern):
    """ReleasingTest rehearses whole releases, so it belongs to the long run, which each release takes."""
    return tests if os.environ.get("LAB_LONG") == "yes" else loader.loadTestsFromTestCase(OutputsTest)


@unittest.skipUnless(shutil.which("git"), "it needs git")
class ReleasingTest(ProjectTest):
    def setUp(self):
        super().setUp()
        for name in COPIED:
            shutil.copy(PROJECT / name, self.root / self.write(name))
        shutil.copytree(HERE / "releasing", self.root / "toolkit/checks/releasing")
        for name in "lab", ".ci/bare", ".ci/windows", ".ci/arm", f"{STORED}/scripts/write.sh", "build/maven/apache-maven/bin/mvn":
            (self.root / self.write(name, f"#!{sys.executable}{COMMAND}")).chmod(0o755)
        self.write("notebooks/start.ipynb", progress("round 1/1 ·  · 5.0 rounds/s · 2 min 3 s"))
        self.write("notebooks/papers/a paper.ipynb", progress("round 1/1 · accuracy 0.5 · 5.0 rounds/s · 0.2 s"))
        self.write("notebooks/papers/results/a.csv", "accuracy 0.5")
        for name in f"{JUDGED}/a.json", f"{JUDGED}/b.json", f"{RECORDED}/a.json", f"{RECORDED}/b.json":
            self.write(name, "judged")
        self.write(STORED_TEST, f'"{NEW}"')
        self.old = re.search("<version>(.*?)<", self.read("pom.xml"))[1]
        self.write("RELEASING.md", f"| release |\n|---|\n| {self.old} | 1234abcd | {self.old} |\n\n## Two promises\n")
        self.write(edits.CHANGELOG, f"# Changelog\n\n## Unreleased\n\n### Results that change\n\n## Release {self.old}\n")
        self.environment = os.environ | {"GIT_CONFIG_GLOBAL": os.devnull, "JDK_JAVA_OPTIONS": ""}
        self.git("init")
        self.git("config", "user.name", "A test")
        self.git("config", "user.email", "test@example.org")
        self.commit()
        self.write(edits.LAST_RELEASE, self.git("rev-parse", "HEAD") + "\n")
        self.write(edits.BREAKS, "# A comment\n#\n\nold: a\nnew: b\nwhy: c\n")
        self.commit()

    def git(self, *arguments):
        return subprocess.run(["git", *arguments], cwd=self.root, env=self.environment, check=True, capture_output=True, text=True).stdout.strip()

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message=By hand")

    def read(self, name):
        return (self.root / name).read_text("utf-8")

    def start(self, *options, version=NEW, **variables):
        self.write("build/calls")
        command = [self.root / ".ci/release", version, *options]
        return subprocess.Popen(command, env=self.environment | variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def release(self, *options, status=0, **variables):
        """What it prints; self.calls then has the commands that it ran."""
        with self.start(*options, **variables) as process:
            said = process.communicate()[0]
        self.calls = self.read("build/calls").splitlines()
        self.assertEqual(status, process.returncode, said)
        return said

    def wait_for_hanging(self, process):
        while not (self.root / "build/hangs").exists():
            self.assertIsNone(process.poll())
            time.sleep(0.02)

    def subjects(self):
        return [subject for subject in self.git("log", "--reverse", "--format=%s").splitlines() if subject != "By hand"]

    def test_a_release_pauses_for_a_review_and_ends_with_its_guards(self):
        revision = int(re.search(r"REVISION = (\d+)", self.read(edits.CORRECTIONS))[1])
        self.assertIn("These have changed: none", self.release(status=1))
        core, *others = (f"lab test --long {' '.join(part.stages)}" for part in TESTS.values())
        expected = [f"write.sh {NEW}", core, "lab run --timeout 0 notebooks/papers", *others, "bare bookworm", "bare trixie", "windows", "arm"]
        expected += ["lab verify --download --minutes 60"]
        self.assertEqual(expected, [re.sub(" /.* ", " ", call) for call in self.calls[: len(expected)]])
        self.assertEqual(2, sum("--in-place" in call for call in self.calls))
        said = self.release()
        self.assertEqual([MANUAL, "lab site", "lab wheel"], self.calls[:3])
        self.assertIn("-Prelease", self.calls[3])
        self.assertEqual(["lab test --all"], self.calls[4:])
        beginnings = ["Set the version", "Set the revision", "Write the stored", "Release", "Let the tests compare"]
        self.assertEqual(beginnings, [subject[: len(beginning)] for subject, beginning in zip(self.subjects(), beginnings, strict=False)])
        self.assertEqual("", self.git("status", "--porcelain"))

        commit = self.git("rev-parse", "HEAD^")
        self.assertIn(f"Release {NEW} is commit {commit[:8]}", said)
        self.assertEqual(f"{commit}\n", self.read(edits.LAST_RELEASE))
        self.assertEqual("# A comment\n#\n", self.read(edits.BREAKS))
        self.assertIn(f"{self.old} |\n| {NEW} | {commit[:8]} | {NEW} |\n\n## Two", self.read("RELEASING.md"))
        self.assertIn(f"\n## Release {NEW}\n\n### Results", self.git("show", f"{commit}:{edits.CHANGELOG}"))
        self.assertIn(f"REVISION = {revision + 1};", self.read(edits.CORRECTIONS))
        tables = [node for node in ast.parse(self.read(edits.COMPARISON)).body if isinstance(node, ast.AnnAssign)]
        self.assertEqual({"CORRECTIONS": {}, "REWORDED": {}}, {node.target.id: ast.literal_eval(node.value) for node in tables})
        self.assertIn("def verdict(", self.read(edits.COMPARISON))

        self.assertIn(f"is commit {commit[:8]}", self.release())
        self.assertEqual([], self.calls)
        self.assertIn('needs a first section "Unreleased"', self.release(version="99.1.0", status=1))

    def test_only_our_own_version_changes_and_the_revision_only_with_results(self):
        library = f"<artifactId>jeromq</artifactId>\n<version>{self.old}</version>"
        self.write("toolkit/peers/pom.xml", library + self.read("toolkit/peers/pom.xml"))
        self.write(edits.CHANGELOG, "# Changelog\n\n## Unreleased\n\n## Release 0.1.0\n\n### Results that change\n")
        self.commit()
        self.release(status=1, FAILS="write.sh")
        self.assertEqual([f"Set the version to {NEW}"], self.subjects())
        changed = [line.split("\t") for line in self.git("show", "--numstat", "--format=").splitlines()]
        self.assertCountEqual([["1", "1", name] for name in [*COPIED[:8], edits.VERSION]], changed)
        self.assertIn(library, self.read("toolkit/peers/pom.xml"))

    def test_only_deleted_results_are_computed_and_only_their_notebook_is_committed(self):
        said = self.release(status=1, FAILS="lab verify")
        self.assertIn("add it to CorrectedRule", said)
        self.assertFalse(any("claims" in call for call in self.calls))
        self.git("rm", "notebooks/papers/results/a.csv", f"{JUDGED}/b.json")
        self.commit()
        self.assertIn("These have changed:\n  notebooks/papers/a paper.ipynb\n", self.release(status=1))
        self.assertEqual("lab claims b", self.calls[0])
        self.assertEqual([f"Execute papers/a paper with {NEW}"], [subject for subject in self.subjects() if "Execute" in subject])
        self.assertIn("accuracy 0.7", self.git("show", "HEAD:notebooks/papers/a paper.ipynb"))
        self.assertIn("2 min 3 s", self.read("notebooks/start.ipynb"))

    def test_a_repair_repeats_the_steps_that_read_it(self):
        self.release("--skip", "review", status=1, FAILS="lab wheel")
        self.write("notebooks/start.ipynb", self.read("notebooks/start.ipynb").replace("A sentence", "A better sentence"))
        self.commit()
        self.release("--skip", "review", status=1, FAILS="lab wheel")
        self.assertEqual([MANUAL, "lab site", "lab wheel"], self.calls)

        self.write("notebooks/start.ipynb", notebook(code="better()"))
        self.commit()
        states = dict(reversed(line.split(None, 1)) for line in self.release("--list").splitlines() if line[:5] != "to do")
        self.assertEqual([], self.calls)
        expected = {"notebooks:start": "outdated", "tests:tools": "outdated", "notebooks:papers/a paper": "done", "verify": "done", "arm": "done"}
        self.assertEqual(expected, {name: states[name] for name in expected})

        self.write("toolkit/core/src/main/java/A.java")
        self.commit()
        self.assertNotIn("done", self.release("--list"))
        self.release("--skip", "review")
        self.assertIn(f"write.sh {NEW}", self.calls)

    def outdated_by(self, name):
        """The steps that a commit of this file repeats, without the last three, which every commit repeats."""
        self.write(name, "repaired")
        self.commit()
        lines = self.release("--list").splitlines()
        self.git("reset", "--hard", "HEAD^")
        outdated = [line.split(None, 1)[1] for line in lines if line.startswith("outdated")]
        self.assertEqual(["manual", "packages", "ci"], outdated[-3:], name)
        return outdated[:-3]

    def test_a_repair_of_a_test_or_a_module_keeps_the_steps_that_cannot_use_it(self):
        self.write("notebooks/real.ipynb", notebook(code="Peers.onThisMachine(ring)"))
        self.commit()
        self.release("--skip", "review", status=1, FAILS="--all")
        self.release("--only", "ci")
        shipped = ["stored", "tests:modules", "tests:tools", "bare:bookworm", "bare:trixie", "windows", "arm"]
        expected = {
            "toolkit/core/src/test/java/ATest.java": ["tests:core"],
            "toolkit/peers/src/test/java/ATest.java": ["tests:modules"],
            "toolkit/kernel/src/test/python/commands.py": ["tests:tools"],
            "toolkit/checks/test/test_a.py": [],
            "toolkit/checks/plan.py": [f"tests:{part}" for part in TESTS],
            "docs/reference/sweeps.md": ["pictures"],
            "toolkit/kernel/src/wheel/grapevine_kernel/grading/a.py": shipped,
            "toolkit/spark/src/main/A.java": shipped,
            "toolkit/peers/src/main/A.java": [*shipped, "notebooks:real"],
        }
        self.assertEqual(expected, {name: self.outdated_by(name) for name in expected})
        steps = [line.split(None, 1)[1] for line in self.release("--list").splitlines() if line.startswith("done")][:-3]
        self.assertEqual(steps, self.outdated_by("toolkit/core/src/main/A.java"))
        for module in "kernel", "pretrained", "studies":
            self.assertEqual({"tests:core", "pictures"}, {*steps} - {*self.outdated_by(f"toolkit/{module}/src/main/A.java")})

    def test_a_release_is_not_made_unless_all_tests_pass_on_its_files(self):
        self.release("--skip", "review", status=1, FAILS="--all")
        self.assertNotIn(f"Release {NEW}", self.subjects())

    def test_a_warning_in_a_notebook_stops_the_release(self):
        self.write("notebooks/start.ipynb", notebook(code="1/2"))
        self.commit()
        self.assertIn("Warning in a cell", self.release("--only", "notebooks", status=1))

    def test_an_interruption_ends_the_command_and_the_next_call_goes_on_there(self):
        with self.start(HANGS="write.sh") as process:
            self.wait_for_hanging(process)
            self.assertIn("another release", self.release(status=1))
            process.send_signal(signal.SIGTERM)
            self.assertIn("the same command goes on", process.communicate()[0])
        with (self.root / "build/held").open() as held:
            fcntl.flock(held, fcntl.LOCK_EX)  # waits for the command's own child
        self.assertIn(f"got changes in {STORED}/{NEW}/a.run", self.release("--skip", "stored", status=1))
        self.release(status=1, FAILS="lab")
        self.assertEqual([f"write.sh {NEW}", "lab test --long core comparison"], self.calls)
        self.assertEqual(f"Write the stored files of {NEW}", self.subjects()[-1])

    def test_a_killed_release_waits_for_its_command(self):
        with self.start(HANGS="lab verify") as process:
            self.wait_for_hanging(process)
            process.kill()
        try:
            self.assertIn("one that was killed, is running", self.release(status=1))
        finally:
            os.killpg(int(self.read("build/held")), signal.SIGTERM)

    def test_a_step_does_not_count_if_what_it_reads_was_changed_while_it_ran(self):
        self.assertIn("the step verify reads while it ran", self.release(status=1, COMMITS="minutes 60", EDITS=f"{JUDGED}/a.json"))
        self.assertIn("These have changed", self.release(status=1, COMMITS="minutes 10", EDITS=".ci/arm"))
        self.assertIn("lab verify --download --minutes 10 notebooks/atlas.ipynb", self.calls)

    def test_a_step_whose_commit_is_gone_is_taken_again(self):
        self.release(status=1)
        self.git("reset", "--hard", "HEAD~1")
        self.release(status=1, FAILS="ManualTest")
        self.assertEqual([f"write.sh {NEW}", MANUAL], self.calls)

    def test_a_step_can_be_asked_for_again_and_a_damaged_record_is_named(self):
        self.release("--skip", "review", status=1, FAILS="ManualTest")
        self.release("--again", "notebooks:papers", "--skip", "review", status=1, FAILS="ManualTest")
        self.assertEqual(["lab run --in-place --timeout 0 notebooks/papers/a paper.ipynb", MANUAL], self.calls)
        self.write(f"build/release/{NEW}.json", "{,}")
        self.assertIn("cannot be read; delete it", self.release("--list", status=1))

    def test_the_parts_of_the_long_tests_have_every_stage_but_the_notebooks_once(self):
        with mock.patch.dict(os.environ, XDG_CACHE_HOME="cache"):
            (jobs,) = Plan(PROJECT, self.root, long=True, at_a_time=1).stages([])
        self.assertCountEqual({job.stage for job in jobs}, ["notebooks", *(stage for part in TESTS.values() for stage in part.stages)])

    def hand_over(self):
        """Leaves only what another clone would get."""
        said = self.release("--hand-over")
        self.assertEqual(([], ""), (self.calls, self.git("status", "--porcelain")))
        shutil.rmtree(self.root / "build/release")
        return said

    def test_another_clone_goes_on_after_the_steps_that_were_handed_over(self):
        self.assertIn("nothing to hand over", self.hand_over())
        self.release(status=1)
        self.release(status=1, FAILS="--all")
        self.hand_over()
        self.assertIn("These have changed", self.release(status=1))  # whoever goes on is asked for the review
        self.assertIn("nothing to hand over", self.release("--hand-over"))
        self.release(status=1, FAILS="--all")
        self.assertEqual(["lab test --all"], self.calls)
        self.assertNotIn("done", self.release("--list", version="99.1.0"))

    def test_the_latest_attempt_of_any_clone_on_the_present_files_counts(self):
        self.release(status=1, FAILS="lab")
        record = f"build/release/{NEW}.json"
        for here, there in (0, 1), (1, 0):
            self.release("--only", "arm", "--again", "arm", status=here, FAILS="arm" if here else "nothing")
            earlier = self.read(record)
            (self.root / record).unlink()
            self.release("--only", "arm", status=there, FAILS="arm" if there else "nothing")
            self.hand_over()
            self.write(record, earlier)
            self.hand_over()
            self.assertIn("to do    arm" if there else "done     arm", self.release("--list"))
        self.write(".ci/run")
        self.commit()
        self.assertIn("outdated arm", self.release("--list"))
        self.release("--only", "arm", status=1, FAILS="arm")
        self.git("revert", "--no-edit", "HEAD")
        self.assertIn("done     arm", self.release("--list"))

    def test_a_step_is_not_taken_on_what_another_has_left_or_before_the_version_is_set(self):
        self.release("--only", "stored", status=1, FAILS="write.sh")
        self.assertEqual([f"Set the version to {NEW}", f"Set the revision of results for {NEW}"], self.subjects())
        self.assertIn(f"got changes in {STORED}/{NEW}/a.run", self.release("--only", "tests", status=1))

    def test_what_a_step_has_left_is_not_excused_once_another_clone_has_passed_it(self):
        self.release("--only", "notebooks:start", status=1, FAILS="start.ipynb")
        left = {name: self.read(name) for name in ("notebooks/start.ipynb", f"build/release/{NEW}.json")}
        self.release("--only", "notebooks:start")
        self.hand_over()
        for name, text in left.items():
            self.write(name, text)
        self.assertIn("got changes in notebooks/start.ipynb", self.release(status=1))

    def test_options_that_contradict_each_other_are_refused(self):
        for option in "--only", "--skip", "--again":
            self.assertIn("takes no other option", self.release("--hand-over", option, "arm", status=2))
        self.assertIn("--again needs a step of this call", self.release("--only", "manual", "--again", "arm", status=1))
        self.assertIn("both name arm", self.release("--skip", "arm", "--again", "arm", status=1))
        self.assertIn("--list repeats no step", self.release("--list", "--again", "arm", status=2))
        self.assertIn("leave no step", self.release("--only", "arm", "--skip", "arm", status=1))
        self.assertEqual([], self.subjects())

    def test_a_step_that_fails_after_it_was_handed_over_is_not_done_in_any_clone(self):
        self.release(status=1)
        self.hand_over()
        self.release("--again", "verify", status=1, FAILS="lab verify")
        self.assertIn("to do    verify", self.release("--list"))
        self.hand_over()
        self.assertIn("done     arm\nto do    verify", self.release("--list"))

    def test_only_the_named_steps_are_taken_and_they_make_no_release(self):
        self.release(status=1, FAILS="bare")
        before = self.subjects()
        self.assertNotIn("is commit", self.release("--only", "arm", "results", "windows"))
        self.assertEqual((["windows", "arm"], before), (self.calls, self.subjects()))
        self.release("--skip", "review")
        self.assertTrue({"windows", "arm"}.isdisjoint(self.calls))

    def test_an_edit_of_what_a_failed_step_left_is_not_committed_with_it(self):
        self.release(status=1, FAILS="notebooks/start.ipynb")
        self.write("notebooks/start.ipynb", notebook(code="mine()"))
        self.assertIn("got changes in notebooks/start.ipynb", self.release(status=1))

    def test_a_release_that_was_named_before_a_repair_is_named_again(self):
        self.write(edits.CHANGELOG, self.read(edits.CHANGELOG).replace("Unreleased", f"Release {NEW}"))
        self.commit()
        self.release("--skip", "review")
        commit = self.read(edits.LAST_RELEASE).strip()
        self.assertEqual(f"Release {NEW}", self.git("log", "-1", "--format=%s", commit))
        self.git("rebase", "--force-rebase", "--signoff", "HEAD~2")
        self.assertIn("is not in this branch", self.release(status=1))

    def test_another_number_or_no_correction_leaves_nothing_of_the_first_try(self):
        revision = self.read(edits.CORRECTIONS)
        self.release(status=1)
        self.assertIn(f"{NEW} was begun and never released", self.release(version="99.1.0", status=1))
        self.write(edits.CHANGELOG, "# Changelog\n\n## Unreleased\n")
        self.commit()
        self.release(status=1, FAILS="lab")
        self.assertEqual(revision, self.read(edits.CORRECTIONS))

    def test_the_last_release_may_have_its_revision_in_another_package(self):
        self.write("toolkit/core/src/main/java/earlier/Corrections.java", "int REVISION = 41;")
        self.git("mv", edits.CORRECTIONS, "today.txt")
        self.commit()
        self.write(edits.LAST_RELEASE, self.git("rev-parse", "HEAD") + "\n")
        self.git("mv", "today.txt", edits.CORRECTIONS)
        self.commit()
        self.release("--only", "stored")
        self.assertIn("REVISION = 42;", self.read(edits.CORRECTIONS))

    def test_the_release_names_what_was_left_out(self):
        self.release("--skip", "verify", "review", "--skip", "bare")
        self.assertEqual("Left out before this step: bare:bookworm, bare:trixie, verify, review.", self.git("log", "-1", "--format=%b", "HEAD^"))

    def test_the_tests_have_to_know_the_stored_files(self):
        self.write(STORED_TEST)
        self.commit()
        self.assertIn(f"do not open the stored files of {NEW}", self.release("--skip", "review", status=1))
        self.assertEqual([f"write.sh {NEW}"], self.calls)
        self.git("mv", f"{STORED}/{NEW}/a.run", f"{STORED}/{NEW}/records.txt")  # a release without a new format
        self.commit()
        self.release("--only", "tests:core")

    def test_a_wrong_call_or_an_edited_checkout_changes_nothing(self):
        self.assertIn("three numbers", self.release(version="v1", status=2))
        self.assertIn(f"after the last release, {self.old}", self.release(version="0.1.0", status=1))
        for name in "guard", "notebook":
            self.assertIn(f"does not always run, got {name}", self.release("--skip", name, status=1))
        self.write("RELEASING.md", "reworded")
        self.assertIn("in RELEASING.md; if that text has changed", self.release(status=1))
        self.git("checkout", "RELEASING.md")
        self.write("README.md", "my edit")
        self.write("a new file")
        self.assertIn("got changes in README.md, a new file", self.release(status=1))
        self.assertEqual(([], [], "my edit"), (self.subjects(), self.calls, self.read("README.md")))


class OutputsTest(unittest.TestCase):
    def same(self, before, now):
        return same_content("a.ipynb", before.encode(), now.encode())

    def test_only_the_speed_in_a_progress_line_does_not_count(self):
        before = progress("alone · round 20/20 · accuracy 0.5 · 47.9 rounds/s · 1.3 s")
        for speed in "303 rounds/s · 0.0 s", "0.2 rounds/s · 1 min 40 s", "0.1 rounds/s · 1 h 2 min":
            self.assertTrue(self.same(before, progress(f"alone · round 20/20 · accuracy 0.5 · {speed}")), speed)
        for other in "alone · round 20/20 · accuracy 0.6", "alone · round 19/20 · accuracy 0.5", "round 20/20 · accuracy 0.5":
            self.assertFalse(self.same(before, progress(f"{other} · 47.9 rounds/s · 1.3 s")), other)
        self.assertFalse(self.same(progress("virtual time · 3 s"), progress("virtual time · 4 s")))
        self.assertFalse(self.same(notebook(), notebook(text="Another sentence.")))
        self.assertFalse(self.same(notebook(), notebook()[:-9]))

    def test_a_picture_is_the_same_exactly_if_its_pixels_are(self):
        generator = random.Random(0)
        for _ in range(200):
            pixels = [generator.choice([b"", b"iTXt", b"\0\0\0\1"]) for _ in range(2)]
            pictures = [png(each, generator.randbytes(generator.randrange(9))) for each in pixels]
            self.assertEqual(pixels[0] == pixels[1], same_content("a.png", *pictures))
            shown = (notebook({"image/png": base64.b64encode(picture).decode()}) for picture in pictures)
            self.assertEqual(pixels[0] == pixels[1], self.same(*shown))
            self.assertFalse(same_content("a.png", pictures[0], pictures[0][: generator.randrange(len(pictures[0]))]))
