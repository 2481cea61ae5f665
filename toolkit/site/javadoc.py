"""The Javadoc's place in the site."""

import shutil
from pathlib import Path

from bs4 import BeautifulSoup
from markup import escaped

FOLDER = "javadoc"


def copy(javadoc: Path, site: Path) -> None:
    shutil.copytree(javadoc, site / FOLDER)
    fonts = site / FOLDER / "resource-files/fonts/dejavu.css"  # the style sheet imports it, also where Javadoc writes no fonts
    fonts.parent.mkdir(parents=True, exist_ok=True)
    fonts.touch()


def package_table(javadoc: Path) -> str:
    """Markdown for a page in docs. The links are HTML, which stays as it is written."""
    overview = BeautifulSoup((javadoc / "allpackages-index.html").read_text("utf-8"), "html.parser")
    rows = [
        f'| <a href="../{FOLDER}/{link["href"]}">{link.text}</a> | {escaped(" ".join(summary.text.split()))} |'
        for link, summary in zip(overview.select(".col-first a"), overview.select(".col-last:not(.table-header)"), strict=True)
    ]
    start = f'Open <a href="../{FOLDER}/index.html">the Javadoc</a>, or one of its packages:'
    return "\n".join(["# API reference", "", start, "", "| package | what it holds |", "|---|---|", *rows])
