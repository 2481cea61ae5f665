"""The files that grapevine notebooks copies, with links that work in the copy."""

import json
import posixpath
import re
from collections.abc import Sequence
from pathlib import Path

# The folders of the sources that are in the wheel, and their places in the copy.
PLACES = {"notebooks": ".", "docs": "docs", "datasets": "docs/datasets"}
# Only a link that goes up can leave its folder.
UPWARD_LINK = re.compile(r"\[(?P<text>[^\[\]]*)\]\((?P<path>\.\./[^)#\s]*)(?P<anchor>#[^)\s]*)?\)")
RELATIVE_LINK = re.compile(r"\[(?P<text>[^\[\]]*)\]\((?P<path>[^):#\s]+)(#[^)\s]*)?\)")


def shipped_files(package: Path) -> list[str]:
    """Their paths in the sources."""
    files = (file for folder in PLACES for file in (package / folder).rglob("*") if file.is_file())
    return [file.relative_to(package).as_posix() for file in files]


def place(source: str) -> str:
    """The path in the copy of a shipped file or folder."""
    folder, _, rest = source.partition("/")
    return posixpath.normpath(posixpath.join(PLACES[folder], rest))


def content(package: Path, source: str, only: Sequence[str] = ()) -> bytes:
    """A shipped file as it is copied; one without links to change stays byte for byte.

    If only some files are copied, links to the others become plain text.
    """
    original = (package / source).read_bytes()
    if source.endswith(".md"):
        return _relinked(original.decode("utf-8"), source, only).encode("utf-8")
    if not source.endswith(".ipynb") or (not only and b"](../" not in original):
        return original
    notebook = json.loads(original)
    for cell in notebook["cells"]:
        if cell["cell_type"] == "markdown":
            cell["source"] = _relinked("".join(cell["source"]), source, only).splitlines(keepends=True)
    return (json.dumps(notebook, indent=1, ensure_ascii=False) + "\n").encode("utf-8")  # as Jupyter writes it


def _relinked(markdown: str, source: str, only: Sequence[str]) -> str:
    """A link to a file that is not shipped becomes text that names the file."""

    def change(link: re.Match[str]) -> str:
        target = posixpath.normpath(posixpath.join(posixpath.dirname(source), link["path"]))
        if target.partition("/")[0] not in PLACES:
            return f"{link['text']} (`{target}` in Grapevine's sources)"
        path = posixpath.relpath("/" + place(target), "/" + posixpath.dirname(place(source)))
        return f"[{link['text']}]({path}{link['anchor'] or ''})"

    def keep_if_copied(link: re.Match[str]) -> str:
        target = posixpath.normpath(posixpath.join(posixpath.dirname(source), link["path"]))
        return link[0] if any(f"{file}/".startswith(f"{target}/") for file in only) else link["text"]

    return UPWARD_LINK.sub(change, RELATIVE_LINK.sub(keep_if_copied, markdown) if only else markdown)
