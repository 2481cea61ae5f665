"""The tests that a finished job ran, from its JUnit reports or from its exit status and log."""

import re
from dataclasses import dataclass
from itertools import takewhile
from xml.etree import ElementTree

from check import SKIPPED
from jobs import FinishedJob

LINES_OF_A_LOG = 40


@dataclass(frozen=True)
class TestResult:
    name: str
    outcome: str  # passed, failed or skipped
    reason: str = ""
    seconds: float = 0  # of one that passed

    @property
    def method(self) -> str:
        """The name that all cases of a parameterised test share."""
        return re.split(r"[(\[{]", self.name)[0]


def suites(finished: FinishedJob) -> list[ElementTree.Element]:
    reports = finished.job.reports
    return [ElementTree.parse(file).getroot() for file in sorted(reports.glob("TEST-*.xml"))] if reports else []


def results(finished: FinishedJob) -> list[TestResult]:
    """A job with reports counts itself only if it fails without a failed test, as after a crash."""
    name = finished.job.name
    try:
        found = [_result(case) for suite in suites(finished) for case in suite.iter("testcase")]
    except ElementTree.ParseError as damaged:
        return [TestResult(name, "failed", f"a report cannot be read: {damaged}\n{_excerpt(finished)}")]
    if finished.status == SKIPPED and not finished.job.reports:
        return [TestResult(name, "skipped", _excerpt(finished))]
    if finished.status and not any(result.outcome == "failed" for result in found):
        return [*found, TestResult(name, "failed", _excerpt(finished) or f"it ended with status {finished.status}")]
    return found if finished.job.reports or finished.job.stage == "build" else [TestResult(name, "passed", "", finished.end - finished.start)]


def _result(case: ElementTree.Element) -> TestResult:
    name = "#".join(filter(None, [case.get("classname", "").rpartition(".")[2], case.get("name")]))
    for child in case:
        text = (child.text or "").strip()
        if child.tag in ("failure", "error"):
            return TestResult(name, "failed", text or child.get("message", ""))
        if child.tag == "skipped":  # Surefire has the reason of a failed assumption only in the stack trace
            reason = child.get("message") or text.partition("\n")[0].partition(": ")[2]
            return TestResult(name, "skipped", reason.removeprefix("Assumption failed: ") or "no reason was given")
    return TestResult(name, "passed", "", float(case.get("time", 0)))


def _excerpt(finished: FinishedJob) -> str:
    """Maven's first warnings and errors, each once and without its general advice, or else the end of the log."""
    lines = finished.log.read_text("utf-8", errors="replace").strip().splitlines()
    errors = [line for line in lines if "[ERROR]" in line or "[WARNING]" in line]
    errors = list(dict.fromkeys(takewhile(lambda line: "To see the full stack trace" not in line, errors)))
    return "\n".join(errors[:LINES_OF_A_LOG] or lines[-LINES_OF_A_LOG:])
