"""The site's navigation, which is read from the manual's index."""

import posixpath
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

FRONT_PAGE, INDEX = "README.md", "docs/README.md"


class SiteError(Exception):
    """A fault in the project's pages; each argument is a line."""


@dataclass(frozen=True)
class Entry:
    part: str
    label: str
    path: str  # from the project's root, as all paths of pages


def entries(root: Path) -> list[Entry]:
    """Each heading of the second level is a part, and each link in the first column of its tables an entry."""
    found, part = [], ""
    for block in parse((root / INDEX).read_text("utf-8")).children:
        if block.type == "heading" and block.tag == "h2":
            part = plain_text(block)
        for row in nodes(block, "tr"):
            for link in nodes(row.children[0], "link"):
                if path := target(INDEX, str(link.attrs["href"])):
                    found.append(Entry(part, plain_text(link), path))
    paths = [entry.path for entry in found]
    if repeated := sorted({path for path in paths if paths.count(path) > 1}):
        raise SiteError(f"site needs each page once in the first columns of {INDEX}, got more rows for:", *repeated)
    return found


def target(page: str, link: str) -> str | None:
    """The path that a link of a page names; None for an anchor of that page, or an address elsewhere."""
    url = urlsplit(link)
    if url.scheme or url.netloc or not url.path:
        return None
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(url.path)))


def parse(markdown: str) -> SyntaxTreeNode:
    return SyntaxTreeNode(MarkdownIt().enable("table").parse(markdown))


def nodes(tree: SyntaxTreeNode, *types: str) -> Iterator[SyntaxTreeNode]:
    return (node for node in tree.walk() if node.type in types)


def plain_text(tree: SyntaxTreeNode) -> str:
    pieces = nodes(tree, "text", "code_inline", "softbreak")
    return "".join(" " if piece.type == "softbreak" else piece.content for piece in pieces)
