"""Keeps the pictures of a student's answers in the graded notebook, so that they can be marked.

Charts are drawn anew as still pictures, except in tests and locked cells. A picture that a student has pasted into a
text stays, and so does a file that the text refers to, if it lies in or below the notebook's folder.
"""

import base64
import re
from pathlib import Path
from urllib.parse import unquote

from nbformat import NotebookNode

from .notebooks import is_test

MOST_PICTURES = 12  # in a cell
LARGEST_FILE = 5_000_000
TYPES = {".png": "image/png", ".jpg": "image/jpeg", ".jpeg": "image/jpeg", ".gif": "image/gif"}
# A picture in Markdown, or the source of an img element.
LINK = re.compile(r"""(!\[[^\]\n]{0,500}\]\( *|<img\b[^>]{0,500}?\bsrc=["'])([^)"'\n]{1,500}?)(?= *(?:[)"']))""")


def limit_pictures(cell: NotebookNode) -> None:
    """Leaves the last pictures of a code cell. A test keeps none, since they would show what a hidden one computes."""
    cell.outputs = [output for output in cell.outputs if output.output_type != "display_data" or any(output.data.values())]
    pictures = [output for output in cell.outputs if any(kind.startswith("image/") for kind in output.get("data", {}))]
    for output in pictures if is_test(cell) else pictures[:-MOST_PICTURES]:
        output.update(data={"text/plain": output.data.get("text/plain", "[picture left out]")}, metadata={})


def attach_pictures(cell: NotebookNode, folder: Path) -> None:
    """Puts the picture files that a text refers to into its cell, if they lie in or below the notebook's folder."""
    attached: dict[str, dict[str, str]] = {}
    found: list[Path] = []

    def attach(link: re.Match[str]) -> str:
        path = _picture_file(folder, unquote(link[2]))
        if path is None or len(found) == MOST_PICTURES:
            return link[0]
        found.append(path)
        kind, content = TYPES[path.suffix.lower()], base64.b64encode(path.read_bytes()).decode()
        if link[1].startswith("<"):  # nbconvert shows attachments in Markdown's syntax only
            return f"{link[1]}data:{kind};base64,{content}"
        name = f"file-{len(found)}{path.suffix.lower()}"
        attached[name] = {kind: content}
        return f"{link[1]}attachment:{name}"

    if cell.cell_type == "markdown":
        cell.source = LINK.sub(attach, cell.source)
    if attached:
        cell["attachments"] = {**cell.get("attachments", {}), **attached}


def _picture_file(folder: Path, link: str) -> Path | None:
    if Path(link).suffix.lower() not in TYPES or ":" in link or link.startswith(("/", "\\")):
        return None
    try:
        path = (folder / link).resolve()
        fits = folder.resolve() in path.parents and path.is_file() and path.stat().st_size <= LARGEST_FILE
    except (OSError, ValueError):  # no file can have such a name
        return None
    return path if fits and path.suffix.lower() in TYPES else None
