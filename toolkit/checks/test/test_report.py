import sys

import unittest_xml
from jobs import FinishedJob, Job, run_jobs
from report import Report

from . import ProjectTest, with_output

ABORTED = "<skipped>org.opentest4j.TestAbortedException: Assumption failed: no data\n at a.B</skipped>"
PYTHON_TESTS = """
import unittest
class A(unittest.TestCase):
    def test_right(self): pass
    def test_wrong(self):
        for k in 1, 2:
            with self.subTest(k=k): self.assertEqual(1, k, "\\x1b[31mred")
    @unittest.skip("no browser")
    def test_absent(self): pass
"""


class ReportTest(ProjectTest):
    def java(self, stage, status, *cases):
        cases = "".join(f'<testcase classname="a.B" name="c(int)[{k}]">{case}</testcase>' for k, case in enumerate(cases))
        self.write(f"{stage}/TEST-B.xml", f'<testsuite name="a.B" time="1">{cases}</testsuite>')
        return self.finished(Job(stage, stage, [], self.root / stage), status, "[INFO] noise\n[ERROR] a crash")

    def finished(self, job, status, log=""):
        return FinishedJob(job, status, self.root / self.write(f"{job.name}.log", log), 10, 40, 45)

    def report(self, *finished, names=()):
        def printed():
            report = Report([done.job for done in finished], self.root)
            for done in finished:
                report.add(done)
            return report.end(100, names)

        passed, output = with_output(printed)
        return passed, [" ".join(line.split()) for line in output.splitlines() if line]

    def test_the_report_has_stages_failures_reasons_for_skips_and_counts(self):
        passed, lines = self.report(
            self.java("core", 1, "", "<error>Wrong: 3</error>", ABORTED, ABORTED),
            self.finished(Job("checks", "ruff", []), 0),
            self.finished(Job("checks", "error-prone", []), 77, "it needs a JDK"),
        )
        self.assertFalse(passed)
        expected = """\
FAILED core 0:30 CPU 0:45 1 passed, 1 failed, 2 skipped
ok checks 0:30 CPU 1:30 1 passed, 0 failed, 1 skipped
in all 1:40
failed: B#c(int)[1]
Wrong: 3
(all output: core.log)
skipped: 2 tests of B: no data
skipped: error-prone: it needs a JDK
(each skipped test: skipped.txt)
2 passed, 1 failed, 3 skipped"""
        self.assertEqual(expected.splitlines(), lines)

    def test_skips_with_one_kind_of_reason_share_a_line_and_have_their_details_in_a_log(self):
        files = [ABORTED.replace("no data", f"no data: {file}") for file in ("a.csv", "b.csv")]
        others = [self.finished(Job("checks", name, []), 77, "no data: c.csv") for name in "CDE"]
        _, lines = self.report(self.java("core", 0, "", *files, ABORTED.replace("no data", "no GPU: cpu")), *others)
        expected = ["skipped: 5 tests of B, C, D and 1 more: no data", "skipped: B#c(int)[3]: no GPU: cpu"]
        self.assertEqual(expected, [line for line in lines if line.startswith("skipped")])
        details = (self.root / "skipped.txt").read_text("utf-8").splitlines()
        self.assertEqual((6, "B#c(int)[2]: no data: b.csv"), (len(details), details[1]))

    def test_only_a_job_that_asks_for_it_has_its_output_shown(self):
        passed, lines = self.report(
            self.finished(Job("checks", "ruff", []), 0, "noise"),
            self.finished(Job("checks", "comparison", [], shows_output=True), 0, "\x1b[0m9 equal"),
        )
        self.assertTrue(passed)
        self.assertEqual(["9 equal", "2 passed, 0 failed"], lines[2:])

    def test_a_crash_fails_though_all_reported_tests_passed(self):
        self.assertTrue(self.report(self.java("core", 0, ""))[0])
        passed, lines = self.report(self.java("core", 1, ""))
        self.assertFalse(passed)
        self.assertEqual(["failed: core", "[ERROR] a crash"], lines[2:4])

    def test_a_report_that_was_cut_off_fails(self):
        self.assertFalse(self.report(self.java("core", 0, "", "<system-out>"))[0])

    def test_a_run_without_any_test_fails(self):
        passed, lines = self.report(self.finished(Job("build", "build", []), 0), self.java("core", 0))
        self.assertFalse(passed)
        self.assertIn("no test ran", lines[-2])

    def test_a_mistyped_method_fails_though_other_tests_passed(self):
        self.assertTrue(self.report(self.java("core", 0, ""), names=["a.B#c,B", "*#c*", "!B#d"])[0])
        passed, lines = self.report(self.java("core", 0, ""), names=["B#c+d", "A#c"])
        self.assertFalse(passed)
        self.assertEqual(["B#d;", "A#c;"], [line.split()[7] for line in lines if "no test method" in line])

    def test_python_tests_are_counted_one_by_one_and_an_earlier_report_is_not(self):
        self.java("python", 0, "")
        command = [sys.executable, unittest_xml.__file__, self.write("mine.py", PYTHON_TESTS), "python"]
        passed, lines = self.report(*run_jobs([Job("python", "mine", command, self.root / "python")], 1, self.root, self.root))
        self.assertFalse(passed)
        self.assertIn("failed: mine.A.test_wrong (k=2)", lines)
        self.assertEqual(["skipped: mine.A.test_absent: no browser", "1 passed, 1 failed, 1 skipped"], lines[-2:])

    def test_jobs_run_side_by_side_and_no_more_than_were_asked_for(self):
        def job(name, script):
            return Job("a", name, ["sh", "-c", script])

        jobs = [job("waits", "until [ -e last ]; do sleep 0.01; done"), job("first", "sleep 0.1; touch first")]
        jobs.append(job("last", "ls first; status=$?; touch last; exit $status"))
        self.assertEqual([0, 0, 0], [done.status for done in run_jobs(jobs, 2, self.root, self.root)])
