"""What jupyter nbconvert --to script uses for Java. A comment marks each cell, so that grapevine exec knows where it ends."""

from pathlib import Path
from typing import Any

from nbconvert import TemplateExporter


class JavaExporter(TemplateExporter):
    output_mimetype = "text/plain"

    def __init__(self, **options: Any) -> None:
        super().__init__(template_name="script", raw_template=Path(__file__).with_name("script.j2").read_text("utf-8"), **options)

    def from_notebook_node(self, nb: Any, resources: Any = None, **options: Any) -> Any:
        self.file_extension = nb.metadata.language_info.get("file_extension", ".jsh")
        return super().from_notebook_node(nb, resources, **options)
