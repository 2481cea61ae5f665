from jobs import FinishedJob, Job
from timings import untagged_slow_methods

from . import ProjectTest


class TimingsTest(ProjectTest):
    def listed(self, *cases, whole=0):
        cases = "".join(f'<testcase classname="a.{owner}" name="{name}" time="{seconds}"/>' for owner, name, seconds in cases)
        self.write("TEST-A.xml", f'<testsuite name="a.A" time="{whole}">{cases}</testsuite>')
        job = Job("core", "core", [], self.root, should_be_fast=True)
        return untagged_slow_methods([FinishedJob(job, 0, self.root / self.write("log"), 0, 1, 1)])

    def test_the_cases_of_a_method_count_together_and_the_methods_of_a_class_do_not(self):
        listed = self.listed(("A", "many(int)[1]", 1.5), ("A", "many(int)[2]", 1.5), ("A", "one", 1.5), ("B", "one(Path)", 9))
        self.assertEqual(["    9.0 s  core  B#one", "    3.0 s  core  A#many"], listed.splitlines()[1:])

    def test_a_slow_set_up_is_listed_too(self):
        self.assertEqual(["    8.0 s  core  A#(set-up)"], self.listed(("A", "one", 1), whole=9).splitlines()[1:])

    def test_the_laws_and_the_stored_files_are_not_listed(self):
        self.assertEqual("", self.listed(("AlgorithmLawsTest", "a", 9), ("StoredRunsTest", "b", 9)))
