"""Runs the tests for ./lab test, which has set up the tools: suite.py ROOT START SELECTION [NAME ...].

START is when ./lab began, in seconds since 1970. SELECTION is fast, rest, all, checks or stages, for which ./lab has built
the project, or quick or named, which build what they need. LAB_LONG=yes in the environment chooses the long run.
With --check-names as START, it fails if a name chooses no test, and otherwise only prints the chosen stages.
"""

import fcntl
import os
import shutil
import signal
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from jobs import FinishedJob, Job, run_jobs
from plan import LEFT_OUT, Plan, WrongName
from report import Report, shown, stage_line
from timings import untagged_slow_methods, write_times

MOST_JOBS = 4  # at a time; each takes a gigabyte or two


def main(root: Path, start: float, selection: str, names: Sequence[str]) -> bool:
    """Whether some test passed and none failed."""
    logs = root / "build" / "test-logs" / ("rest" if selection == "rest" else "")  # which leaves the logs of the fast tier
    cores = os.process_cpu_count() or 1
    plan = Plan(root, logs, os.environ.get("LAB_LONG") == "yes", min(cores, MOST_JOBS))
    batches = _batches(plan, selection, names)
    shutil.rmtree(logs, ignore_errors=True)
    logs.mkdir(parents=True)
    print(f"Stages run side by side; times are in minutes. Their output goes to {shown(logs, root)}.")
    builds = any(job.stage == "build" for job in batches[0])
    print(stage_line("ok", "set-up" if builds else "set-up and build", time.time() - start), flush=True)
    report = Report([job for batch in batches for job in batch], root)
    finished: list[FinishedJob] = []
    for batch in batches:
        for job in run_jobs(batch, plan.at_a_time, root, logs):
            finished.append(job)
            report.add(job)
        if any(job.status for job in finished if job.job.stage == "build"):
            break
    write_times(finished, logs / "times.txt")
    note = {"fast": LEFT_OUT, "all": untagged_slow_methods(finished)}.get(selection, "")
    return report.end(time.time() - start, names if selection == "named" else (), note)


def _batches(plan: Plan, selection: str, names: Sequence[str]) -> list[list[Job]]:
    if selection in ("stages", "named"):
        return {"stages": plan.stages, "named": plan.named}[selection](names)
    return {"fast": plan.fast, "rest": plan.rest, "all": plan.all, "checks": plan.checks, "quick": plan.quick}[selection]()


@contextmanager
def _only_run(root: Path) -> Iterator[None]:
    """Two runs in one folder would replace each other's logs and reports."""
    with (root / "build" / "test.lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit("lab: another ./lab test is running in this folder; wait for its end, or use a copy of the folder")
        yield


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    project = Path(sys.argv[1])
    try:
        if sys.argv[2] == "--check-names":
            print(*(job.stage for job in _batches(Plan(project, project, long=False, at_a_time=1), sys.argv[3], sys.argv[4:])[-1]))
        else:
            with _only_run(project):
                sys.exit(not main(project, float(sys.argv[2]), sys.argv[3], sys.argv[4:]))
    except WrongName as wrong:
        sys.exit(f"lab: {wrong}")
    except KeyboardInterrupt:
        print("\nlab: the tests were interrupted", file=sys.stderr)
        sys.exit(130)
