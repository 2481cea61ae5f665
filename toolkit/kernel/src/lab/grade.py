"""Runs submitted notebooks, and writes them with their outputs and a table of points into FOLDER/graded.

grade.py FOLDER ASSIGNMENT SECONDS     ASSIGNMENT: the notebook with the tests, or nothing to take those in the submissions

Points are counted as nbgrader does: a cell with points in its metadata gives them all if it runs without an error; none
after an error or text on stderr; or the number that is its result.
"""
import csv
import os
import pathlib
import sys

import nbformat
from nbclient import NotebookClient
from nbclient.exceptions import DeadKernelError
from traitlets.config import Config

from ports import reserve_ports


def graded(cell):
    return cell.cell_type == "code" and cell.metadata.get("nbgrader", {}).get("grade", False)


def name(cell):
    return cell.metadata.get("nbgrader", {}).get("grade_id")


def restore(notebook, assignment):
    """Puts the assignment's own cells back; only its solution cells belong to the student."""
    answers = {name(cell): cell for cell in notebook.cells if cell.metadata.get("nbgrader", {}).get("solution")}
    notebook.cells = [answers.get(name(cell), cell) if cell.metadata.get("nbgrader", {}).get("solution") else cell
                      for cell in assignment.cells]


def points(cell):
    most = float(cell.metadata.nbgrader.points)
    if cell.execution_count is None:
        return 0
    for output in cell.outputs:
        if output.output_type == "error" or output.get("name") == "stderr":
            return 0
        if output.output_type == "execute_result":
            try:
                return min(most, max(0, float(output.data["text/plain"])))
            except ValueError:
                return most
    return most


def run(notebook, folder, seconds):
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.outputs, cell.execution_count = [], None
    config = Config(KernelManager={"cache_ports": False, **reserve_ports()})
    client = NotebookClient(notebook, config=config, timeout=seconds, interrupt_on_timeout=True, allow_errors=True,
                            kernel_name="grapevine", resources={"metadata": {"path": folder}})
    try:
        client.execute()
    except DeadKernelError:
        print("  the kernel ended early: later cells get no points", file=sys.stderr)


def main(folder, assignment, seconds):
    folder = pathlib.Path(folder)
    graded_folder = folder / "graded"
    original = assignment and nbformat.read(assignment, 4)
    rows, columns = [], []
    for path in sorted(folder.rglob("*.ipynb")):
        if ".ipynb_checkpoints" in path.parts or graded_folder in path.parents:
            continue
        notebook = nbformat.read(path, 4)
        if original:
            restore(notebook, original)
        run(notebook, str(path.parent), int(seconds))
        row = {name(cell): points(cell) for cell in notebook.cells if graded(cell)}
        columns = list(dict.fromkeys([*columns, *row]))
        most = sum(float(cell.metadata.nbgrader.points) for cell in notebook.cells if graded(cell))
        target = graded_folder / path.relative_to(folder)
        target.parent.mkdir(parents=True, exist_ok=True)
        nbformat.write(notebook, target)
        rows.append({"submission": str(path.relative_to(folder)), "points": sum(row.values()), "of": most, **row})
        print(f"{rows[-1]['points']:5g} of {most:g}  {rows[-1]['submission']}", flush=True)
    graded_folder.mkdir(exist_ok=True)
    with open(graded_folder / "points.csv", "w", newline="", encoding="utf-8") as file:
        table = csv.DictWriter(file, ["submission", "points", "of", *columns])
        table.writeheader()
        table.writerows(rows)


main(*sys.argv[1:])
