"""Makes Sphinx follow links as GitHub and Jupyter do, and makes its search work without a server."""

import html
import json
from pathlib import Path
from typing import Any
from urllib.parse import quote

from addresses import address, relative
from docutils import nodes  # type: ignore[import-untyped]
from navigation import target
from pygments.lexers import get_all_lexers
from sphinx.application import Sphinx

LANGUAGES = {alias for _, aliases, _, _ in get_all_lexers() for alias in aliases}


def setup(app: Sphinx) -> None:
    app.add_config_value("project_root", "", "env")
    app.connect("doctree-read", _relink)
    app.connect("doctree-read", _add_anchors)
    app.connect("doctree-read", _leave_unknown_languages_plain)
    texts = _SearchTexts()
    app.connect("html-page-context", texts.add)
    app.connect("build-finished", texts.write)


def _relink(app: Sphinx, doctree: nodes.document) -> None:
    root, name = Path(app.config.project_root), app.env.docname
    for link in doctree.findall(nodes.reference):
        if "refuri" not in link:
            continue
        link["refuri"] = html.unescape(link["refuri"])  # MyST escapes it, and so does Sphinx
        if path := target(app.env.metadata[name]["path"], link["refuri"]):
            _, mark, anchor = link["refuri"].partition("#")
            link["refuri"] = quote(relative(address(root, path), name)) + mark + anchor


def _add_anchors(app: Sphinx, doctree: nodes.document) -> None:
    """A heading has Jupyter's anchor in a notebook, and GitHub's elsewhere."""
    in_notebook = app.env.metadata[app.env.docname]["path"].endswith(".ipynb")
    for section in doctree.findall(nodes.section):
        anchor = section[0].astext().replace(" ", "-") if in_notebook else section.get("slug")
        if anchor and anchor not in doctree.ids:
            section["ids"].append(html.escape(anchor))  # docutils writes further ids as they are
            doctree.ids[anchor] = section


def _leave_unknown_languages_plain(app: Sphinx, doctree: nodes.document) -> None:
    for block in doctree.findall(nodes.literal_block):
        if block.get("language") not in LANGUAGES:
            block["language"] = "text"


class _SearchTexts:
    """The search shows a line of each page that it finds. From a folder, a browser loads scripts but no other pages."""

    def __init__(self) -> None:
        self._bodies: dict[str, str] = {}

    def add(self, app: Sphinx, name: str, template: str, context: dict[str, Any], doctree: nodes.document | None) -> None:
        if doctree is not None and "nosearch" not in app.env.metadata[name]:
            self._bodies[f"{name}.html"] = context["body"]

    def write(self, app: Sphinx, failure: Exception | None) -> None:
        if failure is None:
            Path(app.outdir, "search-texts.js").write_text(f"const searchTexts = {json.dumps(self._bodies)};\n", "utf-8")
