"""Checks the links and anchors of a built site, and that its pages load nothing from elsewhere."""

import os
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit


class _Page(HTMLParser):
    def __init__(self, file: Path) -> None:
        super().__init__()
        self.anchors = {""}
        self.links: dict[str, bool] = {}  # whether the browser loads it with the page
        self.feed(file.read_text("utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value is None:
                continue
            if name == "id" or (tag, name) == ("a", "name"):
                self.anchors.add(value)
            elif name in ("href", "src"):
                self.links[value] = self.links.get(value, False) or tag != "a"


def dead_links(site: Path) -> list[str]:
    """A line for each. Links to other sites are not followed."""
    pages = {file: _Page(file) for file in sorted(site.rglob("*.html"))}
    return [
        f"{file.relative_to(site)}: {link} ({fault})"
        for file, page in pages.items()
        for link, loaded in page.links.items()
        if (fault := _fault(site, pages, file, link, loaded))
    ]


def _fault(site: Path, pages: dict[Path, _Page], file: Path, link: str, loaded: bool) -> str | None:
    url = urlsplit(link)
    if url.scheme or url.netloc:
        return "needs a network" if loaded and url.scheme != "data" else None
    target = Path(os.path.normpath(file.parent / unquote(url.path))) if url.path else file
    if target not in pages:
        return None if site in target.parents and target.is_file() else "no such file"
    return None if {url.fragment, unquote(url.fragment)} & pages[target].anchors else "no such anchor"
