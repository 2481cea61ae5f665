"""Installs a package of conda-forge with what it needs. py-rattler checks each file by the SHA-256 in the channel's index."""

import asyncio
import atexit
import os
import sys
from pathlib import Path

import rattler
from rattler import exceptions
from rattler.install import InstallerReporter

REPORT, SILENCE = 5, 120  # seconds between lines of progress, and without any until the download is given up
FAILURES = (exceptions.GatewayError, exceptions.SolverError, exceptions.InstallerError, exceptions.InvalidUrlError, exceptions.IoError)


def install(name: str, version: str, platform: str, prefix: Path, downloads: Path) -> None:
    """Raises OSError if it fails, and the program then has to end. Finished packages stay in downloads for the next attempt."""
    progress = _Progress(name)

    async def watched() -> None:
        task = asyncio.create_task(_install(f"{name} =={version}", rattler.Subdir(platform), prefix, downloads, progress))
        while not (await asyncio.wait([task], timeout=REPORT))[0]:
            progress.report()
        task.result()

    try:
        asyncio.run(watched())
    except BaseException as error:
        atexit.register(_end_at_once, 130 if isinstance(error, KeyboardInterrupt) else getattr(error, "code", 1))
        if isinstance(error, FAILURES):
            raise OSError(str(error).strip()) from error
        raise


def _end_at_once(status: int) -> None:
    """rattler's threads cannot be stopped, and panic if they report to a Python that is shutting down."""
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(status)


async def _install(spec: str, platform: rattler.Subdir, prefix: Path, downloads: Path, progress: _Progress) -> None:
    mirror = os.environ.get("CONDA_CHANNEL_ALIAS")
    channel = rattler.Channel("conda-forge", rattler.ChannelConfig(mirror.rstrip("/") + "/") if mirror else None)
    client = rattler.Client()  # the default one would look for logins in the system's keyring
    records = await rattler.solve(
        [channel],
        [spec],
        gateway=rattler.Gateway(downloads / "index", client=client),
        platforms=[platform, "noarch"],
        virtual_packages=rattler.VirtualPackage.detect(),
    )
    if unchecked := [record.file_name for record in records if not record.sha256]:
        raise OSError(f"the channel has no SHA-256 for {unchecked[0]}")
    progress.size = sum(record.size or 0 for record in records)
    await rattler.install(records, prefix, downloads / "packages", platform=platform, client=client, reporter=progress)


class _Progress(InstallerReporter):
    """Plain lines, since rattler's own bars appear only in a terminal."""

    def __init__(self, name: str) -> None:
        self.name, self.size, self.silent = name, 0, 0
        self.received: dict[int, int] = {}

    def on_populate_cache_start(self, operation: int, package_name: str) -> int:
        return operation

    def on_download_start(self, cache_entry: int) -> int:
        return cache_entry

    def on_download_progress(self, download_idx: int, progress: int, total: int | None) -> None:
        self.received[download_idx], self.silent = progress, 0

    def on_link_complete(self, index: int) -> None:
        self.silent = 0

    def report(self) -> None:
        if self.silent >= SILENCE:
            raise TimeoutError(f"nothing arrived for {SILENCE} s")
        self.silent += REPORT
        amount = f"{sum(self.received.copy().values()) / 1e6:.0f} of {self.size / 1e6:.0f} MB" if self.size else "the channel's index"
        print(f"fetching {self.name}: {amount}", file=sys.stderr, flush=True)
