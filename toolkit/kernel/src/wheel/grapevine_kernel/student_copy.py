"""The folder that grapevine notebooks --students writes: the course and the manual, without solutions."""

import importlib.util
import os
import re
import sys
from fnmatch import fnmatchcase
from pathlib import Path

import nbformat

from . import copies
from .install_advice import needs_extra

GIVEN = ("notebooks/course/[0-9]*.ipynb", "notebooks/my.csv", "docs/*", "datasets/*")
FOR_TEACHERS = ("docs/homework/*", "docs/how-to/teaching.md", "docs/how-to/course.md")
# These examples of the manual are also answers in lesson 4 and in the first two assignments.
SOLVED_EXAMPLE = re.compile(rb"```java\s+record (Tracking|EdgeWeight)\(.*?```", re.DOTALL)
LEFT_OUT = rb"*This copy leaves out the code of `\1`, since it would answer an exercise.*"
INDEX = "docs/README.md"
UNLINKED = b"*This copy is for students. Pages and notebooks that are named without a link are not part of it.*"
README = """\
# Decentralized learning

Open this folder in JupyterLab, and use the kernel Grapevine (Java). [The manual](docs/how-to/install.md) says how to install both.
Where it says `grapevine lab my-course`, write the path of this folder instead of `my-course`.

- `course` has the lessons. Begin with [lesson 0](course/0-java.ipynb) if Java or `NDArray` is new to you,
  and otherwise with [lesson 1](course/1-averaging.ipynb). You can take lessons 10 and 11 right after lesson 4.
- `assignments` has the work that you hand in: `graphs`, `gossip`, `federated`, `compression`, `attacks` and `challenge`,
  in this order, unless your teacher has chosen others. Each notebook says which lessons it needs.
- `docs` has [the manual](docs/README.md). Keep [Java for Python users](docs/how-to/java-for-python-users.md)
  and [NDArray for NumPy users](docs/reference/ndarray.md) at hand.

Before you hand in a notebook, restart its kernel, run all cells, and save it.
"""


def write(package: Path, folder: Path, assignments: Path | None) -> str:
    """Returns a line on what was written. Raises ValueError, before it writes anything, for what cannot be used."""
    if os.path.lexists(folder) and (not folder.is_dir() or any(folder.iterdir())):
        raise ValueError(f"--students needs a new or empty folder, so that no solution lies in it, got {folder.resolve()}")
    if not importlib.util.find_spec("nbgrader"):
        sys.exit(needs_extra("--students", "nbgrader", "grading"))
    files = {"README.md": README.encode(), **_course(package), **_assignments(assignments or package / "docs/homework/source")}
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return f"wrote {len(files)} files without solutions into {folder.resolve()}; students begin with README.md"


def _course(package: Path) -> dict[str, bytes]:
    def matches(file: str, patterns: tuple[str, ...]) -> bool:
        return any(fnmatchcase(file, pattern) for pattern in patterns)

    given = [file for file in copies.shipped_files(package) if matches(file, GIVEN) and not matches(file, FOR_TEACHERS)]
    files = {copies.place(file): copies.content(package, file, given) for file in given}
    for name, content in files.items():
        if name.endswith(".ipynb"):
            files[name] = _lesson(content)
        elif name.endswith(".md"):
            files[name] = SOLVED_EXAMPLE.sub(LEFT_OUT, content)
    files[INDEX] = files[INDEX].replace(b"\n## ", b"\n" + UNLINKED + b"\n\n## ", 1)
    return files


def _lesson(content: bytes) -> bytes:
    """The metadata hold the solutions, and the outputs answer the predictions."""
    notebook = nbformat.reads(content.decode("utf-8"), 4)
    for cell in notebook.cells:
        cell.metadata = {}
        if cell.cell_type == "code":
            cell.update(outputs=[], execution_count=None)
    return f"{nbformat.writes(notebook)}\n".encode()


def _assignments(source: Path) -> dict[str, bytes]:
    """Only notebooks, since any other file could hold a solution."""
    paths = sorted(source.glob("[!.]*/[!.]*.ipynb"))
    if not paths:
        raise ValueError(f"--assignments needs nbgrader's folder source, with a folder for each assignment, got {source}")
    return {f"assignments/{path.parent.name}/{path.name}": _released(path) for path in paths}


def _released(path: Path) -> bytes:
    from nbgrader.utils import compute_checksum, is_solution

    from .grading import notebooks

    cells = notebooks.read_assignment(path)
    released = notebooks.new_notebook(cells)
    for original, cell in zip(cells, released.cells, strict=True):
        try:
            cell.update(id=original.id or cell.id, source=notebooks.without_hidden_tests(cell))
        except RuntimeError as error:
            raise ValueError(f"--assignments needs notebooks in nbgrader's format, got {path}: {error}") from error
        if notebooks.grade_id(cell):
            cell.metadata.update(deletable=False, editable=is_solution(cell))
            cell.metadata.nbgrader.update(cell_type=cell.cell_type, checksum=compute_checksum(cell))
    return notebooks.notebook_bytes(released)
