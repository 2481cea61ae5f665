"""A notebook as slides. This chooses what they show; slides.js measures it in the browser, and divides it."""

import copy
import re
from pathlib import Path

from nbformat import NotebookNode
from pygments.formatters import HtmlFormatter  # type: ignore[import-untyped]

from .formulas import PLACE
from .page import Pages, write

HERE = Path(__file__).parent
_TEMPLATE = """{% extends 'base.html.j2' %}
{% block header %}<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>{{ resources.metadata.name | e }}</title>
<style>{{ resources.style }}</style>""" + PLACE + """</head>
<body><div id="deck"><div id="cells" class="slide">{% endblock header %}
{% block any_cell scoped %}
<div data-type="{{ cell.metadata.get('slideshow', {}).get('slide_type', '') | e }}"
{%- if cell.metadata.get('jupyter', {}).get('outputs_hidden') %} data-hidden{% endif %}>{{ super() }}</div>
{% endblock any_cell %}
{% block input_group %}
{% if not cell.metadata.get('jupyter', {}).get('source_hidden') %}{{ super() }}{% endif %}
{% endblock input_group %}
{% block footer %}</div></div>
<nav><button aria-label="back">&lsaquo;</button><button aria-label="forward">&rsaquo;</button></nav>
{{ resources.plotly }}<script>{{ resources.script }}</script></body></html>{% endblock footer %}"""
_PROGRESS = re.compile(r"(.* · )?rounds? \d[^·\n]* · .*\d (s|min)")  # a run's last line, which ends with its time
_PLOTLY = re.compile(r"<script>// One output brings plotly\.js.*?</script>", re.DOTALL)


def write_slides(notebook: NotebookNode, page: Path, folder: Path | None = None, code: bool = True, pages: Pages | None = None) -> None:
    """The images that its text names are taken from the folder, if there is one."""
    shown = copy.deepcopy(notebook)
    shown.metadata.pop("widgets", None)  # nothing would answer their controls
    shown.cells = [cell for cell in shown.cells if cell.metadata.get("slideshow", {}).get("slide_type") not in ("skip", "notes")]
    for cell in shown.cells:
        if cell.cell_type == "code":
            cell.outputs = _results(cell.outputs)
    # A chart without a still picture needs plotly.js, which any other chart may have brought.
    plotly = max(_PLOTLY.findall(_markup(notebook)), key=len, default="") if _PLOTLY.search(_markup(shown)) else ""
    style = (HERE / "slides.css").read_text("utf-8") + HtmlFormatter().get_style_defs(".highlight")
    write(_TEMPLATE, shown, page, folder, code, pages, style=style, script=(HERE / "slides.js").read_text("utf-8"), plotly=plotly)


def _markup(notebook: NotebookNode) -> str:
    return "".join(output.get("data", {}).get("text/html", "") for cell in notebook.cells for output in cell.get("outputs", []))


def _results(outputs: list[NotebookNode]) -> list[NotebookNode]:
    """Charts as their still pictures, which can be enlarged, and lines of progress only if there is nothing else."""
    for output in outputs:
        if "image/png" in output.get("data", {}):
            output.data = NotebookNode({"image/png": output.data["image/png"]})
    filled = [output for output in outputs if "data" not in output or any(output.data.values())]
    return [output for output in filled if not _is_progress(output)] or filled


def _is_progress(output: NotebookNode) -> bool:
    data = output.get("data", {})
    is_line = output.output_type == "display_data" and "grapevine-chart" not in data.get("text/html", "")
    return is_line and bool(_PROGRESS.fullmatch(data.get("text/plain", "")))
