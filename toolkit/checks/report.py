"""What ./lab test prints: a line for each stage as it ends, then the failures, the skipped tests and the counts."""

import fnmatch
import re
import textwrap
from collections import Counter
from collections.abc import Iterable, Sequence
from pathlib import Path

from jobs import FinishedJob, Job
from results import TestResult, results

EXPLAINED_FAILURES = 20
LINES_OF_A_FAILURE = 40
LONGEST_LINE = 400
NAMED_CLASSES = 3  # in a line on skipped tests


class Report:
    def __init__(self, jobs: Sequence[Job], root: Path) -> None:
        self._open = Counter(job.stage for job in jobs)
        self._root = root
        self._done: list[tuple[FinishedJob, list[TestResult]]] = []

    def add(self, finished: FinishedJob) -> None:
        stage = finished.job.stage
        self._done.append((finished, results(finished)))
        self._open[stage] -= 1
        if not self._open[stage]:
            jobs = [job for job, _ in self._done if job.job.stage == stage]
            tests = [test for job, found in self._done if job.job.stage == stage for test in found]
            word = "FAILED" if any(test.outcome == "failed" for test in tests) else "ok"
            seconds = finished.end - min(job.start for job in jobs)
            cpu_seconds = sum(job.cpu_seconds for job in jobs)
            print(stage_line(word, stage, seconds, cpu_seconds, _counts(tests) if tests else ""), flush=True)

    def end(self, seconds: float, names: Sequence[str] = (), note: str = "") -> bool:
        """Prints the last lines, and says whether some test passed, none failed, and each of these names ran one."""
        print(stage_line("", "in all", seconds))
        _print_outputs(job for job, _ in self._done if job.job.shows_output and not job.status)
        tests = [test for _, found in self._done for test in found]
        failures = [(job.log, test) for job, found in self._done for test in found if test.outcome == "failed"]
        for number, (log, test) in enumerate(failures):
            print(f"\nfailed: {test.name}" if number <= EXPLAINED_FAILURES else f"failed: {test.name}")
            if number < EXPLAINED_FAILURES:
                print(textwrap.indent(f"{_shortened(test.reason)}\n(all output: {shown(log, self._root)})", "    "))
        print()
        if skipped := [test for test in tests if test.outcome == "skipped"]:
            _report_skipped(skipped, self._done[0][0].log.with_name("skipped.txt"), self._root)
        unmatched = [] if failures else _unmatched(names, tests)
        for name in unmatched:
            print(f"lab: no test method has the name {name}; a * stands for any letters")
        if not tests and not unmatched:
            print("lab: no test ran")
        if note:
            print(note)
        print(_counts(tests), flush=True)
        return not failures and not unmatched and any(test.outcome == "passed" for test in tests)


def stage_line(word: str, stage: str, seconds: float, cpu_seconds: float | None = None, counts: str = "") -> str:
    cpu = "" if cpu_seconds is None else f"CPU {_clock(cpu_seconds):>5}"
    return f"{word:7}{stage:17}{_clock(seconds):>6}  {cpu:9}  {counts}".rstrip()


def shown(path: Path, root: Path) -> Path:
    return path.relative_to(root) if root in path.parents else path


def _unmatched(names: Sequence[str], tests: Sequence[TestResult]) -> list[str]:
    """The patterns Class#method that chose no test. Surefire ignores them."""
    ran = {test.method for test in tests}
    unmatched = []
    for pattern in ",".join(names).split(","):
        owner, _, methods = pattern.partition("#")
        if methods and not pattern.startswith(("!", "%regex[")):
            simple = re.split(r"[./]", owner.removesuffix(".java").removesuffix(".class"))[-1]
            unmatched += [f"{owner}#{method}" for method in methods.split("+") if not fnmatch.filter(ran, f"{simple}*#{method}")]
    return unmatched


def _clock(seconds: float) -> str:
    return "{}:{:02}".format(*divmod(round(seconds), 60))


def _counts(tests: Sequence[TestResult]) -> str:
    counts = Counter(test.outcome for test in tests)
    skipped = f", {counts['skipped']} skipped" if counts["skipped"] else ""
    return f"{counts['passed']} passed, {counts['failed']} failed{skipped}"


def _shortened(text: str) -> str:
    """Java says what went wrong in the first lines, Python in the last."""
    lines, half = text.splitlines(), LINES_OF_A_FAILURE // 2
    if len(lines) > LINES_OF_A_FAILURE:
        lines = [*lines[:half], "...", *lines[-half:]]
    return "\n".join(line if len(line) <= LONGEST_LINE else f"{line[:LONGEST_LINE]} ..." for line in lines)


def _print_outputs(jobs: Iterable[FinishedJob]) -> None:
    """Without the colour codes that Maven writes even when it is quiet."""
    for job in jobs:
        output = re.sub(r"\x1b\[\d*m", "", job.log.read_text("utf-8", errors="replace")).strip()
        if output:
            print(f"\n{output}")


def _report_skipped(tests: Sequence[TestResult], log: Path, root: Path) -> None:
    """Tests whose reasons are the same up to the first colon share a line. The log has each with its whole reason."""
    log.write_text("".join(f"{test.name}: {test.reason}\n" for test in tests), "utf-8")
    kinds: dict[str, list[TestResult]] = {}
    for test in tests:
        kinds.setdefault(test.reason.partition(": ")[0], []).append(test)
    for kind, alike in kinds.items():
        if len(alike) == 1:
            print(f"skipped: {alike[0].name}: {alike[0].reason}")
        else:
            print(f"skipped: {len(alike)} tests of {_classes(alike)}: {kind}")
    if len(kinds) < len(tests):
        print(f"(each skipped test: {shown(log, root)})")


def _classes(tests: Sequence[TestResult]) -> str:
    names = list(dict.fromkeys(re.sub(r"(#|\.test_).*", "", test.name) for test in tests))
    more = len(names) - NAMED_CLASSES
    return ", ".join(names[:NAMED_CLASSES]) + (f" and {more} more" if more > 0 else "")
