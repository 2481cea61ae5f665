import os
import shutil
import subprocess
import unittest
from unittest import mock

from check import LINTERS, SKIPPED, check
from comparison import compare
from sources import new_files
from tools import Unavailable

from . import ProjectTest, with_output


class ReleaseTest(ProjectTest):
    def test_edited_moved_and_generated_files_are_not_new_and_namesakes_are(self):
        java = "toolkit/core/src/main/java"
        exempt = self.root / self.write(".lists/exempt.txt", f"# a comment\n{java}/a/Kept.java\n{java}/a/Moved.java\n")
        for name in f"{java}/a/Kept.java", f"{java}/a/internal/Moved.java", "build/made.py", "v/pyvenv.cfg", "v/pip.py":
            self.write(name)
        names = ".ci/run", "a b.py", f"{java}/b/Kept.java", "toolkit/kernel/src/main/java/Moved.java"
        self.assertEqual([self.write(name) for name in names], new_files(self.root, exempt))

    def check(self, name, ci):
        with mock.patch.dict(os.environ, CI=ci):
            return with_output(check, self.root, name)

    def test_a_source_archive_is_linted_and_skips_the_comparison(self):
        self.write("a.py", "import os\n")
        status, output = self.check("ruff", ci="")
        self.assertEqual(1, status)
        self.assertIn("imported but unused", output)
        status, output = with_output(compare, self.root, 1)
        self.assertEqual(SKIPPED, status)
        self.assertIn("use a git clone", output)

    @unittest.skipUnless(shutil.which("git"), "it needs git")
    def test_a_clone_without_the_release_skips_the_comparison(self):
        subprocess.run(["git", "init"], cwd=self.root, check=True, capture_output=True)
        status, output = with_output(compare, self.root, 1)
        self.assertEqual(SKIPPED, status)
        self.assertIn("git fetch --unshallow", output)

    def test_a_check_that_cannot_run_is_skipped_except_in_ci(self):
        with mock.patch.dict(LINTERS, ruff=mock.Mock(side_effect=Unavailable("needs a tool"))):
            self.assertEqual((SKIPPED, "it needs a tool\n"), self.check("ruff", ci=""))
            self.assertEqual((1, "it needs a tool\n"), self.check("ruff", ci="true"))
