"""A notebook as a page, with the outputs that it has stored, and as a card of the gallery."""

import base64
import html
import re
from pathlib import Path
from urllib.parse import quote

import nbformat
from markup import fenced, raw_html
from navigation import nodes, parse, plain_text
from nbformat import NotebookNode

COLORS = re.compile(r"\x1b\[[0-9;]*m")
SUFFIXES = {"image/png": "png", "image/jpeg": "jpg"}


class NotebookPage:
    """Its pictures are written into a folder beside the page."""

    def __init__(self, file: Path, page: Path) -> None:
        self._name, self._folder = file.name, page.with_suffix(".files")
        self._pictures: list[Path] = []
        cells = nbformat.read(file, as_version=4).cells
        self.prose = "\n\n".join(cell.source for cell in cells if cell.cell_type == "markdown")
        text = parse(self.prose)
        headings = [plain_text(heading) for heading in nodes(text, "heading")]
        self._title = headings[0] if headings else file.stem
        lead = next((plain_text(block) for block in text.children if block.type == "paragraph"), "")
        self._lead = lead.replace("$", "")  # a card draws no formulas
        blocks = [self._cell(cell) for cell in cells]
        download = raw_html(f'<p><a download href="{quote(file.name)}">Download {html.escape(file.name)}</a></p>')
        self.markdown = "\n\n".join([*([] if headings else [f"# {self._title}"]), *blocks, download])

    def card(self, link: str) -> str:
        """Its first picture, its title and the beginning of its first paragraph."""
        picture = "<i></i>"
        if self._pictures:
            source = link.removesuffix(".html") + ".files/" + self._pictures[0].name
            picture = f'<img alt="" src="{quote(source)}">'
        words = f"<b>{html.escape(self._title)}</b><span>{html.escape(self._lead)}</span><small>{html.escape(self._name)}</small>"
        return f'<a class="card" href="{quote(link)}">{picture}{words}</a>'

    def _cell(self, cell: NotebookNode) -> str:
        if cell.cell_type == "code":
            code, outputs = fenced("java", cell.source), "\n\n".join(map(self._output, cell.outputs))
            hidden = cell.metadata.get("jupyter", {})  # solutions, and what the reader is to guess first
            code = _folded("Code", code) if hidden.get("source_hidden") else code
            outputs = _folded("Output", outputs) if outputs and hidden.get("outputs_hidden") else outputs
            return f"{code}\n\n{outputs}"
        if cell.cell_type != "markdown":
            return fenced("text", cell.source)

        def attached(image: re.Match[str]) -> str:
            return self._picture(cell.attachments[image[2]], image[1]) or image[0]

        return re.sub(r"!\[([^\]]*)\]\(attachment:([^)]+)\)", attached, cell.source)

    def _output(self, output: NotebookNode) -> str:
        data = output.get("data", {})
        text = output.get("text") or data.get("text/plain") or "\n".join(output.get("traceback", []))
        width = output.get("metadata", {}).get("image/png", {}).get("width")
        if picture := self._picture(data, text, width):
            return raw_html(f'<div class="output">{picture}</div>')
        if markup := data.get("text/html") or data.get("image/svg+xml"):
            return raw_html(f'<div class="output">{markup}</div>')
        if markdown := data.get("text/markdown") or data.get("text/latex"):
            return str(markdown)
        return raw_html(f'<div class="output"><pre>{html.escape(COLORS.sub("", text))}</pre></div>')

    def _picture(self, data: NotebookNode, description: str, width: int | None = None) -> str | None:
        kind = next((kind for kind in SUFFIXES if kind in data), None)
        if kind is None:
            return None
        file = self._folder / f"{len(self._pictures) + 1}.{SUFFIXES[kind]}"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(base64.b64decode(data[kind]))
        self._pictures.append(file)
        size = f' width="{width}"' if width else ""
        return f'<img alt="{html.escape(description)}" src="{quote(self._folder.name)}/{file.name}"{size}>'


def _folded(summary: str, markdown: str) -> str:
    return "\n\n".join([raw_html(f'<details class="folded"><summary>{summary}</summary>'), markdown, raw_html("</details>")])
