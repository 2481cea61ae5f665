"""The build of named tests, with the real javac on two small modules, and without Maven."""

import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from unittest import mock

import rebuild
from tools import HERE, jdk

from . import ProjectTest, with_output

USES_CORE = "<dependencies><dependency><groupId>grapevine</groupId><artifactId>grapevine</artifactId></dependency></dependencies>"
SOURCES = {
    "core/main/Ring": "public class Ring { public static final long N = 8; public int size() { return 1; } public int gap() { return 2; } }",
    "core/main/Rings": "public class Rings { public static final long TWICE = 2 * Ring.N; public static Ring one() { return null; } }",
    "core/main/Rule": "public interface Rule { int apply(); }",
    "core/main/Base": "public abstract class Base implements Rule { public int apply() { return 0; } }",
    "core/main/Kind": "public enum Kind { ONE } class Second {}",
    "core/test/RingTest": "class RingTest { int size = Rings.one().size(); }",
    "core/test/KindTest": "class KindTest extends Base { int of(Kind kind) { return switch (kind) { case ONE -> 1; }; } }",
    "studies/main/Study": "class Study { static final long N = Rings.TWICE; }",
    "studies/test/StudyTest": "class StudyTest { long n = Study.N; }",
}


def source(name):
    module, kind, simple = name.split("/")
    return f"toolkit/{module}/src/{kind}/java/a/{simple}.java"


class RebuildTest(ProjectTest):
    built = None  # a copy of the project after its first build

    def setUp(self):
        super().setUp()
        self.maven = self.patch("maven")
        self.javac = self.patch("_javac", wraps=rebuild._javac)
        self.errors = tempfile.TemporaryFile("w+")
        self.addCleanup(self.errors.close)
        run = subprocess.run
        self.patch("subprocess.run", side_effect=lambda command, check: run(command, check=check, stderr=self.errors))
        if self.built:
            shutil.copytree(self.built, self.root, dirs_exist_ok=True)
        else:
            self.build_once()

    def patch(self, name, **options):
        patcher = mock.patch(f"rebuild.{name}", **options)
        self.addCleanup(patcher.stop)
        return patcher.start()

    def build_once(self):
        shutil.copy(HERE.parents[1] / "pom.xml", self.root)
        for module, dependencies in ("core", ""), ("studies", USES_CORE):
            self.write(f"toolkit/{module}/pom.xml", f'<project xmlns="http://maven.apache.org/POM/4.0.0">{dependencies}</project>')
            self.write(f"toolkit/{module}/target/classpath", str(self.root / "toolkit/core/target/old.jar"))
        for name, text in SOURCES.items():
            self.write(source(name), f"package a; {text}")
        for folder in rebuild._all_folders(self.root):
            folder.write_record({})
        self.update("core", "studies")
        RebuildTest.built = tempfile.mkdtemp()
        self.addClassCleanup(shutil.rmtree, self.built)
        shutil.copytree(self.root, self.built, dirs_exist_ok=True)

    def edit(self, name, old, new):
        self.assertIn(old, SOURCES[name])
        self.write(source(name), "package a; " + SOURCES[name].replace(old, new))

    def update(self, *modules):
        """The names of the files that javac got."""
        self.javac.reset_mock()
        with_output(rebuild.update, self.root, modules)
        return [file.stem for call in self.javac.call_args_list for file in call.args[1]]

    def assert_fails_in(self, name, module="core"):
        self.errors.truncate(0)
        self.assertRaises(subprocess.CalledProcessError, self.update, module)
        self.errors.seek(0)
        self.assertIn(f"{name}.java:1: ", self.errors.read())

    def classes(self):
        return {file.name: file.read_bytes() for file in self.root.rglob("*.class")}

    def test_an_edit_that_others_cannot_see_compiles_one_file_which_maven_will_not_trust(self):
        self.assertEqual([], self.update("core", "studies"))
        self.edit("core/main/Ring", "return 1; }", "return less(); } private int less() { Rule rule = () -> 3; return rule.apply(); }")
        os.utime(self.root / source("core/main/Ring"), (1, 1))
        self.assertEqual(["Ring"], self.update("core", "studies"))
        self.assertEqual(0, (self.root / "toolkit/core/target/classes/a/Ring.class").stat().st_mtime)
        self.maven.assert_not_called()

    def test_a_changed_method_compiles_only_its_users_also_those_that_do_not_name_its_class(self):
        self.edit("core/main/Ring", "int gap", "long gap")
        self.assertEqual(["Ring"], self.update("core"))
        self.edit("core/main/Ring", "int size", "long size")
        self.assert_fails_in("RingTest")
        self.assert_fails_in("RingTest")

    def test_a_signature_that_changed_beside_a_syntax_error_is_noticed_after_the_repair(self):
        self.edit("core/main/Ring", "size()", "size() throw")
        self.assert_fails_in("Ring")
        self.edit("core/main/Ring", "size()", "size() throws Exception")
        self.assert_fails_in("RingTest")

    def test_a_constant_reaches_the_tests_of_a_module_that_is_built_later(self):
        self.edit("core/main/Ring", "N = 8", "N = 9")
        self.assertEqual(["Ring", "Rings"], self.update("core"))
        self.assertEqual(["Study", "StudyTest"], self.update("studies"))
        with tempfile.TemporaryDirectory() as whole:
            subprocess.run([jdk("javac"), "-g", "-parameters", "--release", "25", "-d", whole, *self.root.rglob("*.java")], check=True)
            self.assertEqual({file.name: file.read_bytes() for file in Path(whole).rglob("*.class")}, self.classes())

    def test_a_deleted_file_leaves_no_class_and_its_users_fail(self):
        (self.root / source("core/main/Kind")).unlink()
        self.assert_fails_in("KindTest")
        self.assertEqual(set(), {"Kind.class", "Second.class"} & set(self.classes()))

    def test_a_switch_has_to_cover_a_new_constant(self):
        self.edit("core/main/Kind", "ONE", "ONE, TWO")
        self.assert_fails_in("KindTest")

    def test_an_heir_notices_a_method_that_it_does_not_name(self):
        self.edit("core/main/Base", "public int apply() { return 0; }", "")
        self.assert_fails_in("KindTest")

    def test_an_implementation_notices_a_new_method_of_its_interface(self):
        self.edit("core/main/Rule", "int apply();", "int apply(); int other();")
        self.assert_fails_in("KindTest")

    def test_a_changed_modifier_of_a_class_is_noticed(self):
        self.edit("core/main/Base", "abstract", "final")
        self.assert_fails_in("KindTest")

    def test_maven_copies_a_new_resource_and_a_deleted_one_is_removed(self):
        resource = self.root / self.write("toolkit/core/src/test/resources/a/table.csv")
        self.assertEqual([], self.update("core"))
        self.maven.assert_called_once_with(self.root / "toolkit/core", "resources:testResources")
        copy = self.root / self.write("toolkit/core/target/test-classes/a/table.csv")
        resource.unlink()
        self.update("core")
        self.assertFalse(copy.exists())

    def test_maven_builds_from_nothing_after_a_change_of_a_pom_or_of_a_class_by_somebody_else(self):
        for name in "toolkit/core/target/classes/a/Ring.class", "toolkit/checks/pom.xml":
            self.maven.reset_mock()
            self.write(name, "changed")
            self.assertEqual([], self.update("core"))
            self.assertIn("test-compile", self.maven.call_args.args)
            self.assertEqual({"Study.class", "StudyTest.class"}, set(self.classes()))
            self.assertEqual([], list(self.root.glob("toolkit/studies/target/*.json")))

    def test_maven_builds_after_a_pom_was_only_touched_since_lab_then_removes_the_libraries(self):
        os.utime(self.root / "pom.xml")
        self.update("core")
        self.assertIn("test-compile", self.maven.call_args.args)

    def test_the_whole_build_keeps_no_class_that_an_edit_may_have_outdated(self):
        self.edit("studies/main/Study", "TWICE", "TWICE + 1")
        rebuild.before_maven(rebuild._all_folders(self.root))
        self.assertIn("RingTest.class", self.classes())
        self.assertEqual(set(), {"Study.class", "StudyTest.class"} & set(self.classes()))
        self.update("core")  # that build did not end
        self.assertIn("test-compile", self.maven.call_args.args)
