"""Runs Python tests, and writes a report as JUnit does: unittest_xml.py FILE_OR_PACKAGE FOLDER."""

import re
import sys
import time
import unittest
from pathlib import Path
from xml.etree import ElementTree

NOT_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


class _Result(unittest.TextTestResult):
    def startTestRun(self) -> None:
        self.passed: list[tuple[unittest.TestCase, float]] = []

    def startTest(self, test: unittest.TestCase) -> None:
        super().startTest(test)
        self.started = time.monotonic()

    def addSuccess(self, test: unittest.TestCase) -> None:
        super().addSuccess(test)
        self.passed.append((test, time.monotonic() - self.started))


def run(tests: Path, folder: Path) -> bool:
    """Whether some test ran and none failed."""
    start = time.monotonic()
    loader, top = unittest.TestLoader(), str(tests.parent)
    suite = loader.discover(str(tests), top_level_dir=top) if tests.is_dir() else loader.discover(top, tests.name)
    result = unittest.TextTestRunner(verbosity=2, resultclass=_Result).run(suite)  # type: ignore[arg-type,unused-ignore]
    assert isinstance(result, _Result)
    report = ElementTree.Element("testsuite", name=tests.stem, time=f"{time.monotonic() - start:.1f}")
    for test, seconds in result.passed:
        _add_case(report, test).set("time", f"{seconds:.1f}")
    for test, trace in result.failures + result.errors:
        ElementTree.SubElement(_add_case(report, test), "failure").text = NOT_XML.sub("?", trace)
    for test, reason in result.skipped:
        ElementTree.SubElement(_add_case(report, test), "skipped", message=NOT_XML.sub("?", reason))
    folder.mkdir(parents=True, exist_ok=True)
    ElementTree.ElementTree(report).write(folder / f"TEST-{tests.stem}.xml", encoding="utf-8")
    return result.wasSuccessful() and suite.countTestCases() > 0


def _add_case(report: ElementTree.Element, test: unittest.TestCase) -> ElementTree.Element:
    return ElementTree.SubElement(report, "testcase", name=NOT_XML.sub("?", test.id()))


if __name__ == "__main__":
    sys.exit(not run(Path(sys.argv[1]).resolve(), Path(sys.argv[2])))
