"""Runs commands side by side, each with its output in a log."""

import os
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path


@dataclass(frozen=True)
class Job:
    """One command of a stage. Without `reports`, it counts as one test."""

    stage: str
    name: str
    command: Sequence[str | Path]
    reports: Path | None = None  # the folder into which it writes JUnit's TEST-*.xml
    environment: Mapping[str, str] = field(default_factory=dict)
    shows_output: bool = False  # whether its output belongs in the report when it passes
    should_be_fast: bool = False  # whether its tests are those without the tag slow


@dataclass(frozen=True)
class FinishedJob:
    job: Job
    status: int
    log: Path
    start: float  # by time.monotonic()
    end: float
    cpu_seconds: float  # with those of the processes that it waited for


def run_jobs(jobs: Sequence[Job], at_a_time: int, root: Path, logs: Path) -> Iterator[FinishedJob]:
    """Starts the jobs in their order, in the folder `root`, and yields each when it ends."""
    waiting = list(jobs)
    running: dict[int, tuple[Job, subprocess.Popen[bytes], Path, float]] = {}
    try:
        while waiting or running:
            while waiting and len(running) < at_a_time:
                job = waiting.pop(0)
                log = logs / f"{job.name.replace('/', '-')}.log"
                process = _start(job, root, log)
                running[process.pid] = job, process, log, time.monotonic()
            pid, status, usage = os.wait4(-1, 0)
            if pid in running:  # others were inherited, as by the first process of a container
                job, process, log, start = running.pop(pid)
                process.returncode = os.waitstatus_to_exitcode(status)
                yield FinishedJob(job, process.returncode, log, start, time.monotonic(), usage.ru_utime + usage.ru_stime)
    finally:
        for _, process, _, _ in running.values():
            process.terminate()
            process.wait()


def _start(job: Job, root: Path, log: Path) -> subprocess.Popen[bytes]:
    if job.reports:
        for earlier in job.reports.glob("TEST-*.xml"):
            earlier.unlink()
    with log.open("wb") as output:
        return subprocess.Popen(
            job.command,
            cwd=root,
            env={**os.environ, **job.environment},
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT,
        )
