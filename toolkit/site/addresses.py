"""Where a file or folder of the project is in the site."""

import posixpath
import re
from pathlib import Path

from navigation import FRONT_PAGE

GALLERY = "notebooks"
PICTURES = {".png", ".svg", ".jpg", ".jpeg", ".gif"}


def shown(root: Path, path: str) -> str:
    """A folder is shown by its README, if it has one, and the notebooks by their gallery."""
    readme = posixpath.normpath(f"{path}/README.md")
    return readme if path != GALLERY and (root / readme).is_file() else path


def is_copied(file: Path) -> bool:
    """Whether a link to it leads to the file itself, since no page could show it."""
    return file.is_file() and (file.suffix in PICTURES or b"\0" in file.read_bytes())


def document(root: Path, path: str) -> str:
    """The name that Sphinx has for its page."""
    path = shown(root, path)
    if path == FRONT_PAGE:
        return "index"
    name = f"{path}/index" if (root / path).is_dir() else re.sub(r"\.(md|ipynb)$", "", path)
    return re.sub(r"(^|/)\.", r"\1dot-", name)  # web servers hide such names


def address(root: Path, path: str) -> str:
    return path if is_copied(root / path) else document(root, path) + ".html"


def relative(path: str, start: str) -> str:
    """A path as a link in the file start."""
    return posixpath.relpath("/" + path, "/" + posixpath.dirname(start))
