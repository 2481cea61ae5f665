"""Pieces of MyST, the Markdown that Sphinx reads."""

import re
from collections.abc import Iterable


def fenced(info: str, text: str) -> str:
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", text))])
    return f"{fence}{info}\n{text.rstrip()}\n{fence}"


def raw_html(html: str) -> str:
    return fenced("{raw} html", html)


def toctree(documents: Iterable[str], caption: str = "") -> str:
    """Entries of the sidebar."""
    options = [":hidden:", *([f":caption: {caption}"] if caption else [])]
    return fenced("{toctree}", "\n".join([*options, "", *documents]))


def escaped(text: str) -> str:
    return re.sub(r"([\\`*_\[\]<>|$&])", r"\\\1", text)
