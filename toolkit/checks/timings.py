"""How long the test methods took. No time fails a run, since it depends on the machine and its load."""

from collections.abc import Iterable
from fnmatch import fnmatchcase
from pathlib import Path

from jobs import FinishedJob
from results import results, suites

SLOW_SECONDS = 2
# These stay in the fast tier whatever they take: the algorithms' laws, the sample of stored files, and the architecture.
ALWAYS_IN_FAST_TIER = ["AlgorithmLawsTest#*", "Stored*Test#*", "HouseTest#*", "ArchitectureTest#*"]


def write_times(finished: Iterable[FinishedJob], file: Path) -> None:
    file.write_text("".join(f"{_line(*entry)}\n" for entry in _times(finished)), "utf-8")


def untagged_slow_methods(finished: Iterable[FinishedJob]) -> str:
    """A paragraph that lists the slow methods of the fast tier, or nothing if it has none."""
    lines = [
        _line(seconds, job, method)
        for seconds, job, method in _times(done for done in finished if done.job.should_be_fast)
        if seconds > SLOW_SECONDS and not any(fnmatchcase(method, pattern) for pattern in ALWAYS_IN_FAST_TIER)
    ]
    heading = f'These methods lack @Tag("slow") and took over {SLOW_SECONDS} seconds; the first to use an engine also loads it:'
    return "\n".join([heading, *lines]) if lines else ""


def _times(finished: Iterable[FinishedJob]) -> list[tuple[float, str, str]]:
    """The seconds of each method with all its cases, and of each class outside its methods. The slowest come first."""
    seconds: dict[tuple[str, str], float] = {}
    for done in finished:
        for test in results(done):
            key = done.job.name, test.method
            seconds[key] = seconds.get(key, 0) + test.seconds
        for suite in suites(done) if done.status == 0 else []:  # a crash may leave half a report
            set_up = float(suite.get("time", 0)) - sum(float(case.get("time", 0)) for case in suite.iter("testcase"))
            seconds[done.job.name, suite.get("name", "").rpartition(".")[2] + "#(set-up)"] = max(0, set_up)
    return sorted(((total, *key) for key, total in seconds.items()), reverse=True)


def _line(seconds: float, job: str, method: str) -> str:
    return f"{seconds:7.1f} s  {job}" + ("" if method == job else f"  {method}")
