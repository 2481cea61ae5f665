"""A notebook as one long page."""

import base64
import html
import mimetypes
import os
import re
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote

from nbconvert import HTMLExporter
from nbformat import NotebookNode

from .formulas import PLACE, with_mathjax

type Pages = dict[Path, Path]  # by their notebooks

# nbconvert's own template shows the code and the output of a collapsed cell in full, and waits for scripts from the internet.
_TEMPLATE = """{% extends 'index.html.j2' %}
{% block html_head_js_mathjax %}""" + PLACE + """{% endblock %}
{% block html_head_js_requirejs %}{% if resources.requires %}{{ super() }}{% endif %}{% endblock %}
{% block html_head_css %}<style>
mjx-container[display] { overflow: auto hidden; padding: 2px 0 }
.jp-RenderedImage img:not(.unconfined) { max-width: 100%; height: auto }
.folded > summary { margin-left: 76px; font: var(--jp-content-font-size1) var(--jp-content-font-family) }
</style>{% endblock %}
{% block input %}
{% if cell.metadata.get('jupyter', {}).get('source_hidden') %}
<details class="jp-InputArea-editor"><summary>Code</summary>{{ super() }}</details>
{% else %}{{ super() }}{% endif %}
{% endblock input %}
{% block output_group %}
{% if cell.metadata.get('jupyter', {}).get('outputs_hidden') %}
<details class="folded"><summary>Output</summary>{{ super() }}</details>
{% else %}{{ super() }}{% endif %}
{% endblock output_group %}"""
_IMAGE = re.compile(r'(<img\b[^>]*?\ssrc=")(?!data:|https?:|//)([^"]+)')
_LINK = re.compile(r'<script\b.*?</script>|<a\b[^<>]*?\shref="(?![a-zA-Z][\w+.-]*:|//)([^"#]+)[^>]*>(.*?)</a>', re.DOTALL)
_REQUIRE = re.compile(r"\brequire(js)?(\(|\.config)")


def write_page(notebook: NotebookNode, page: Path, folder: Path | None = None, code: bool = True, pages: Pages | None = None) -> None:
    """The images that its text names are taken from the folder, if there is one. Links lead to the pages of other notebooks."""
    outputs = [output.get("data", {}) for cell in notebook.cells for output in cell.get("outputs", [])]
    scripts = [data.get(kind, "") for data in outputs for kind in ("text/html", "application/javascript")]
    requires = "widgets" in notebook.metadata or any(map(_REQUIRE.search, scripts))
    write(_TEMPLATE, notebook, page, folder, code, pages, requires=requires)


def write(template: str, notebook: NotebookNode, page: Path, folder: Path | None, code: bool, pages: Pages | None, **resources: Any) -> None:
    exporter = HTMLExporter(raw_template=template, exclude_input=not code)
    markup, _ = exporter.from_notebook_node(notebook, {"metadata": {"name": page.stem.removesuffix(".slides")}, **resources})
    if folder:  # nbconvert's own embed_images closes each <details> before its text
        markup = _IMAGE.sub(lambda image: image[1] + _embedded(image[2], folder), markup)
    page.parent.mkdir(parents=True, exist_ok=True)
    markup = _LINK.sub(lambda link: _relinked(link, page, folder, pages or {}) if link[1] else link[0], markup)
    page.write_text(with_mathjax(markup), encoding="utf-8")


def _relinked(link: re.Match[str], page: Path, folder: Path | None, pages: Pages) -> str:
    """A link to a file that the page's reader does not get becomes plain text."""
    name = unquote(html.unescape(link[1]))
    if folder and (target := pages.get(Path(os.path.normpath(folder / name)))):
        address = quote(target.relative_to(page.parent, walk_up=True).as_posix())
        return link[0].replace(f'href="{link[1]}', f'href="{address}', 1)
    return link[0] if os.path.exists(page.parent / name) else link[2]


def _embedded(address: str, folder: Path) -> str:
    file = folder / unquote(html.unescape(address))
    kind = mimetypes.guess_type(file.name)[0] or ""
    is_image = kind.startswith("image/") and os.path.isfile(file)
    return f"data:{kind};base64,{base64.b64encode(file.read_bytes()).decode()}" if is_image else address
