"""Runs notebooks at the scale paper: first an estimate of their runs and time, and on request only one figure or table."""

import json
import os
import tempfile
import textwrap
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import nbformat
from nbformat import NotebookNode

from .notebook_items import SWEEP, cells_for
from .runner import PLACE, UNREADABLE, Runner, error_of, keep_places


def run(runner: Runner, notebooks: Sequence[Path], item: str | None, only_estimate: bool) -> bool:
    """Prints the estimates of all notebooks before it runs one. Returns whether all went well."""

    def choose(notebook: NotebookNode) -> None:
        if item is not None:
            keep_places(notebook)
            notebook.cells = cells_for(notebook.cells, item)

    estimated = True
    for path in notebooks:
        try:
            notebook = nbformat.read(path, as_version=4)
        except UNREADABLE as error:
            if only_estimate:  # else the run reports it
                print(f"{path.name} cannot be read as a notebook: {error}")
                estimated = False
            continue
        keep_places(notebook)
        choose(notebook)
        if any("Reproduction" in cell.source or "%load" in cell.source for cell in notebook.cells if cell.cell_type == "code"):
            print(f"{path.name} at the scale paper; timing a few rounds of each sweep", flush=True)
            estimated &= _estimate(runner, notebook, path.parent)
        elif only_estimate:
            print(f"{path.name} has no Reproduction, whose runs could be counted")
            estimated = False
    return estimated if only_estimate else all([runner.run(path, choose) for path in notebooks])


def _estimate(runner: Runner, notebook: NotebookNode, folder: Path) -> bool:
    """Runs the cells with sweeps that only count and time their runs. Cells that need the results fail, as expected."""
    with tempfile.TemporaryDirectory() as temporary:
        plan = Path(temporary, "plan.jsonl")
        plan.touch()
        before = dict(os.environ)
        os.environ.update(GRAPEVINE_PLAN=str(plan), GRAPEVINE_CHARTS="none")
        try:
            failure = runner.execute(notebook, folder, allow_errors=True)
        finally:
            os.environ.clear()
            os.environ.update(before)
        sweeps = [json.loads(line) for line in plan.read_text("utf-8").splitlines()]
    counted = {sweep["name"] for sweep in sweeps}
    lines = [_line(sweep) for sweep in sweeps]
    missed = [
        f"{name}: not counted, since {cell.metadata[PLACE]} stopped before it: {error_of(cell)}"
        for cell in notebook.cells
        if error_of(cell)
        for name in SWEEP.findall(cell.source)
        if name not in counted
    ]
    complete = not failure and not missed and all("seconds" in sweep for sweep in sweeps)
    runs, seconds = sum(sweep["runs"] for sweep in sweeps), sum(sweep.get("seconds", 0) for sweep in sweeps)
    total = f"In all: {_runs(runs)} to do, and {'about' if complete else 'more than'} {duration(seconds)} on this machine."
    print(textwrap.indent("\n".join(filter(None, [*lines, *missed, failure, total])), "  "), flush=True)
    return not failure


def _runs(count: int) -> str:
    return "1 run" if count == 1 else f"{count:,} runs"


def _line(sweep: dict[str, Any]) -> str:
    runs = f"{_runs(sweep['runs'])} of {sweep['rounds']:,} rounds" if sweep["runs"] else ""
    if "seconds" not in sweep:
        return f"{sweep['name']}: {runs + ', ' if runs else ''}not timed: {sweep['reason'].splitlines()[0]}"
    return f"{sweep['name']}: " + (f"{runs}, about {duration(sweep['seconds'])}" if runs else "all runs are done")


def duration(seconds: float) -> str:
    """With two significant digits, in the largest unit of which it has two."""
    units = [("days", 86_400), ("hours", 3_600), ("minutes", 60)]
    unit, size = next(((unit, size) for unit, size in units if seconds >= 2 * size), ("seconds", 1))
    return f"{float(f'{seconds / size:.2g}'):,.10g} {unit}"
