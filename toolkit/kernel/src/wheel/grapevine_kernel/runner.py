"""Runs notebooks, and writes them with their outputs and as pages."""

import asyncio
import os
import re
import shutil
import sys
import tempfile
import textwrap
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any

import nbformat
from nbclient.exceptions import CellTimeoutError
from nbconvert import preprocessors
from nbformat import NotebookNode
from traitlets.config import Config

from .download_time import DownloadTime
from .export.page import write_page
from .ports import reserve_ports

STARTUP = 600  # seconds for a kernel to start on a busy laptop; one that dies is noticed at once
PLACE = "grapevine_place"  # in a cell's metadata: what errors call it, if cells were added or removed
UNREADABLE = (OSError, ValueError, TypeError, AttributeError, nbformat.ValidationError)
COLORS = re.compile(r"\x1b\[[0-9;]*m")
# The kernel's warnings about code and its notes on stale or lost values, which no shipped notebook may have.
REMARK = re.compile(r"Warning in .*, line \d+\n| computed with the earlier `|` is gone, since ")


def find_notebooks(names: Sequence[str], home: Path, output: Path) -> list[Path]:
    """Absolute paths, a folder's files before its folders. A name that does not exist is looked up in home.

    The search of a folder leaves out the copies in output. Raises FileNotFoundError for a name without notebooks.
    """
    found = []
    for name in names:
        path = Path(name) if Path(name).exists() else home / name
        if path.is_dir():
            folder, copies = path.resolve(), output.resolve()
            files = [
                file
                for file in folder.rglob("*.ipynb")
                if file.is_file()
                and ".ipynb_checkpoints" not in file.relative_to(folder).parts
                and not (folder in copies.parents and copies in file.parents)
            ]
        else:
            files = [path.parent.resolve() / path.name] if path.suffix == ".ipynb" and path.is_file() else []
        if not files and path.is_file():
            raise FileNotFoundError(f"{name} is no notebook (.ipynb)")
        if not files:
            raise FileNotFoundError(f"no notebooks in {name}" if path.is_dir() else f"no such notebook: {name}")
        found += sorted(files, key=lambda file: (file.parent.parts, file.name))
    return found


def keep_places(notebook: NotebookNode) -> None:
    """Lets errors name each cell by the number that it has now."""
    for index, cell in enumerate(notebook.cells):
        cell.metadata[PLACE] = f"cell {index + 1} of {len(notebook.cells)}"


def error_of(cell: NotebookNode) -> str:
    """The first line of the error with which a cell has stopped, or nothing."""
    errors = [output for output in cell.get("outputs", []) if output.output_type == "error"]
    return f"{errors[0].evalue or errors[0].ename}".strip().partition("\n")[0] if errors else ""


@dataclass(frozen=True)
class Runner:
    home: Path  # notebooks below it keep their folders in output
    output: Path
    kernel: str
    timeout: int  # seconds for one cell, not counting those in which a download makes progress
    solved: bool  # exercises are replaced by the solutions in their metadata
    in_place: bool

    def run(self, path: Path, choose: Callable[[NotebookNode], None] = lambda _: None) -> bool:
        """Prints a line on how it went, and returns whether all cells ran. choose may remove cells first."""
        home = self.home.resolve()
        name = path.relative_to(home) if home in path.parents else Path(path.name)
        if self.kernel != "grapevine":
            name = self.kernel / name
        target, started = self.output.absolute() / name, time.monotonic()
        if sys.stdout.isatty():
            print(f"running   {name}", end="\r", flush=True)
        failure = self._execute(path, target, choose)
        page = target.with_suffix(".html")
        shown = page.relative_to(Path.cwd()) if Path.cwd() in page.parents else page
        line = f"{'failed' if failure else 'ok':6} {time.monotonic() - started:5.0f} s  {name}  {shown}"
        print(f"{line}\n{textwrap.indent(failure, '    ')}" if failure else line, flush=True)
        if self.in_place and not failure and not target.samefile(path):
            shutil.copyfile(target, path)
        return not failure

    def execute(self, notebook: NotebookNode, folder: Path, allow_errors: bool = False) -> str:
        """Runs the cells in a folder, and writes nothing. Returns what went wrong, or nothing."""
        with tempfile.TemporaryFile() as log:
            return _Execute(self, log, allow_errors).failure(notebook, folder)

    def _execute(self, path: Path, target: Path, choose: Callable[[NotebookNode], None]) -> str:
        """What went wrong, or nothing. After a cell that fails, the outputs until then are written."""
        target.parent.mkdir(parents=True, exist_ok=True)
        if target.resolve() == path.resolve() and not self.in_place:
            return "the result would replace the notebook; choose another --output, or add --in-place"
        try:
            notebook = nbformat.read(path, as_version=4)
        except UNREADABLE as error:
            if target.resolve() != path.resolve():  # the results of an earlier run must not pass for this one's
                target.unlink(missing_ok=True)
                target.with_suffix(".html").unlink(missing_ok=True)
            return f"cannot be read as a notebook: {error}"
        choose(notebook)
        if os.environ.get("GRAPEVINE_SCALE") == "quick" and not self.in_place:
            _shorten(notebook)
        failure = self.execute(notebook, path.parent)
        _join_streams(notebook)
        nbformat.write(notebook, target)
        write_page(notebook, target.with_suffix(".html"))
        return failure


class _Execute(preprocessors.ExecutePreprocessor):
    """Runs one notebook. The kernel's standard error goes into log."""

    def __init__(self, runner: Runner, log: IO[bytes], allow_errors: bool) -> None:
        config = Config({"KernelManager": {"cache_ports": False, **reserve_ports()}})
        super().__init__(
            config=config, kernel_name=runner.kernel, timeout=runner.timeout, startup_timeout=STARTUP, record_timing=False
        )
        self.allow_errors = allow_errors
        self.solved, self.kernel_log, self.where = runner.solved, log, ""
        self.downloads = DownloadTime()

    def failure(self, notebook: NotebookNode, folder: Path) -> str:
        try:
            self.preprocess(notebook, {"metadata": {"path": str(folder)}})
        except Exception as error:  # of a cell, the kernel or Jupyter: it is reported, and the next notebook runs
            message = COLORS.sub("", str(error)).strip()
            if self.where:
                return f"{self.where}: {message}"
            self.kernel_log.seek(0)
            said = self.kernel_log.read().decode(errors="replace").splitlines()
            return "\n".join([f"before the first cell: {message}", *said[-10:]])
        return ""

    def setup_kernel(self, **options: Any) -> Any:
        return super().setup_kernel(stderr=self.kernel_log, **options)

    def process_message(self, msg: dict[str, Any], cell: NotebookNode, cell_index: int) -> NotebookNode | None:
        if msg["msg_type"] == "stream":
            self.downloads.read(msg["content"]["text"], time.monotonic())
        return super().process_message(msg, cell, cell_index)

    async def _async_poll_for_reply(self, msg_id: str, cell: NotebookNode, timeout: int | None, *tasks: Any, **more: Any) -> Any:
        """Keeps the time limit in place of nbclient, whose deadline cannot be moved."""
        started = time.monotonic()
        reply = asyncio.ensure_future(super()._async_poll_for_reply(msg_id, cell, None, *tasks, **more))
        try:
            while timeout and not reply.done():
                left = started + timeout + self.downloads.seconds - time.monotonic()
                if left <= 0:
                    for task in tasks:
                        task.cancel()
                    raise CellTimeoutError.error_from_timeout_and_cell("Cell execution timed out", timeout, cell)
                await asyncio.wait([reply], timeout=left)
            return await reply
        finally:
            reply.cancel()

    def preprocess_cell(self, cell: NotebookNode, resources: Any, index: int) -> tuple[NotebookNode, Any]:
        self.where = cell.metadata.get(PLACE) or f"cell {index + 1} of {len(self.nb.cells)}"
        self.downloads = DownloadTime()
        if self.solved and "solution" in cell.metadata:
            cell.source = "".join(cell.metadata.solution)
        cell, resources = super().preprocess_cell(cell, resources, index)
        if self.solved and any("Not yet" in str(output) for output in cell.get("outputs", [])):
            raise ValueError("a check is not satisfied by the notebook's own solution")
        printed = "".join(output.get("text", "") for output in cell.get("outputs", []))
        if os.environ.get("LAB_STRICT") == "yes" and REMARK.search(printed):
            raise ValueError(printed)
        warned = "".join(output.text for output in cell.get("outputs", []) if output.get("name") == "stderr")
        if warned and os.environ.get("LAB_WARNINGS") == "taught" and not cell.metadata.get("grapevine_warns"):
            raise ValueError(f"a warning that the lesson does not teach: {warned}")
        return cell, resources


def _shorten(notebook: NotebookNode) -> None:
    """A lesson has plain numbers in its code. A cell's metadata say what replaces them at the scale quick."""
    for cell in notebook.cells:
        for usual, short in cell.metadata.get("grapevine_quick", []):
            cell.source = cell.source.replace(usual, short)


def _join_streams(notebook: NotebookNode) -> None:
    if hasattr(preprocessors, "CoalesceStreamsPreprocessor"):
        preprocessors.CoalesceStreamsPreprocessor().preprocess(notebook, {})
    else:  # nbconvert 6, as in Debian 12
        preprocessors.coalesce_streams(notebook, {})  # type: ignore[attr-defined]
