import linters
from tools import Unavailable

from . import ProjectTest, with_output


class LintersTest(ProjectTest):
    def assert_finds(self, finding, linter, name, text):
        passed, output = with_output(linter, self.root, [self.write(name, text)])
        self.assertFalse(passed)
        self.assertIn(finding, output)

    def test_a_warning_of_error_prone_fails(self):
        self.write("toolkit/core/target/classpath")
        source = "package a; class A { private int count; }"
        try:
            self.assert_finds("[UnusedVariable]", linters.error_prone, "toolkit/core/src/test/java/a/A.java", source)
        except Unavailable as reason:
            self.skipTest(str(reason))

    def test_null_away_reads_the_packages_that_promise_no_nulls(self):
        self.write("toolkit/core/target/classpath")
        package = f"{linters.WITHOUT_NULLS}.state"
        source = f"package {package}; class A {{ String name() {{ return null; }} }}"
        try:
            self.assert_finds("[NullAway]", linters.error_prone, f"toolkit/core/src/main/java/{package.replace('.', '/')}/A.java", source)
        except Unavailable as reason:
            self.skipTest(str(reason))

    def test_ruff_finds_an_unused_import(self):
        self.assert_finds("imported but unused", linters.ruff, "test/a.py", "import os\n")

    def test_mypy_asks_for_annotations_except_in_tests(self):
        untyped = "def same(x):\n    return x\n"
        self.assert_finds("no-untyped-def", linters.mypy, "src/a.py", untyped)
        self.assertTrue(linters.mypy(self.root, [self.write("src/test/a.py", untyped)]))

    def test_shellcheck_knows_a_script_by_its_suffix_or_its_first_line(self):
        self.assert_finds("SC2086", linters.shellcheck, "a.sh", "ls $1\n")
        self.assert_finds("SC2086", linters.shellcheck, "run", "#!/usr/bin/env bash\nls $1\n")
