"""What students get back: their graded notebooks, and a zip of these with the marks, under the platform's names, if any.

The zip has a notebook for each student or group whose mark is uploaded or is in the worksheet already. Canvas takes a
file only under the exact name of the upload, so a student who handed in a zip gets a zip back.
"""

import io
import json
import re
import zipfile
from pathlib import Path, PurePosixPath

import nbformat
from nbformat import NotebookNode
from nbformat.v4 import new_markdown_cell

from .archives import UniquePaths, safe_name
from .graded_folder import GradedFolder, digest, write_whole
from .layouts import CANVAS, MOODLE_NAME
from .notebooks import InputError, grade_id, notebook_bytes
from .preprocessors import HideTests
from .students import Upload
from .versions import Row
from .worksheets import Worksheet


class ReturnedNotebooks:
    """The graded notebooks. One is only written if its result is new, so that comments typed into it stay."""

    def __init__(self, folder: GradedFolder, rows: list[Row]) -> None:
        self._folder, self._written = folder, folder.state("notebooks")
        loose = [row.student.key for row in rows if row.student.owner is None and row.student.key.lower().endswith(".ipynb")]
        paths = UniquePaths(["points.csv", "ranking.csv", "earlier", "upload", ".saved", *loose])
        self._names = {
            (row.student.key, upload.name): upload.name if upload.name in loose else paths.new(_parts(row, upload)).as_posix()
            for row in rows
            for upload in row.student.uploads
            if upload.is_notebook
        }

    def write(self, row: Row) -> None:
        """Also removes the student's other graded notebooks, which must not pass for today's."""
        key = row.student.key
        before, now = self._written.get(key, {}), {}
        for result in row.results:
            name, notebook = self._names[key, result.upload.name], nbformat.from_dict(result.notebook)
            HideTests().preprocess(notebook, {})
            content = notebook_bytes(notebook)
            now[name] = digest(content)
            if before.get(name) != now[name] or not (self._folder.path / name).exists():
                self._replace(name, notebook, content)
        own = {name for (student, _), name in self._names.items() if student == key}
        for name in sorted((own | (before.keys() - set(self._names.values()))) - now.keys()):
            self._folder.write(name, None, _texts)
        self._written[key], row.returned = now, next(iter(now), "")

    def _replace(self, name: str, notebook: NotebookNode, content: bytes) -> None:
        """If only outputs are new, they go into the teacher's version, which goes on counting as changed."""
        path = self._folder.path / name
        has_same_cells = self._folder.state("written").get(name) == _texts(content)
        if has_same_cells and not self._folder.is_as_written(name, _texts) and (edited := _with_outputs(path, notebook)):
            write_whole(path, edited)
        else:
            self._folder.write(name, content, _texts)


def _with_outputs(path: Path, executed: NotebookNode) -> bytes | None:
    """The notebook in a file with the outputs of another; None if it is damaged, or their cells of code cannot be paired."""
    try:
        edited = nbformat.reads(path.read_text("utf-8"), 4)
    except (ValueError, AttributeError, nbformat.ValidationError):
        return None
    new = {cell.id: cell for cell in executed.cells if cell.cell_type == "code"}
    for cell in edited.cells:
        if cell.cell_type == "code" and (twin := new.pop(cell.get("id"), None)):
            cell.update(outputs=twin.outputs, execution_count=twin.execution_count)
    return None if new else notebook_bytes(edited)


def _parts(row: Row, upload: Upload) -> list[str]:
    owner = row.student.owner
    *folders, name = upload.name.split("/")
    if owner:
        folders, name = ["_".join(filter(None, (owner.name, owner.id)))], upload.place.name
    return [*folders, re.sub(r"\.ipynb(?:\.\w+)?$", "", name, flags=re.IGNORECASE) + ".ipynb"]


def _texts(content: bytes) -> str:
    """Jupyter saves a notebook that was only opened, so nothing but the text of its cells counts as a change."""
    try:
        return digest(["".join(cell["source"]) for cell in json.loads(content)["cells"]])
    except (ValueError, KeyError, TypeError):
        return digest(content)


def feedback_zip(rows: list[Row], folder: Path, comments: dict[str, dict[str, str]], sheet: Worksheet | None) -> bytes:
    """Canvas only takes a file under the very name of an upload, so a student who handed in a zip gets one back."""
    files = {}
    for row in rows:
        upload, owner = row.results[0].upload, row.student.owner
        content = _with_marks(row, folder / row.returned, comments.get(row.student.key, {}), sheet)
        name = safe_name(f"feedback-{PurePosixPath(row.returned).name}")
        if owner and owner.platform == CANVAS:
            files[PurePosixPath(upload.outer).name] = _zip({name: content}) if upload.outer.lower().endswith(".zip") else content
        elif owner and owner.platform and (match := MOODLE_NAME.fullmatch(upload.outer)):
            # Moodle before 4.1 needs the last underscore, and later versions accept it.
            files[f"{safe_name(match['name']).replace('_', ' ')}_{match['id']}_assignsubmission_file_/{name}"] = content
        else:
            files[row.returned] = content
    return _zip(files)


def _zip(files: dict[str, bytes]) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, content in files.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = 0o644 << 16
            archive.writestr(entry, content, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()


def _with_marks(row: Row, path: Path, comments: dict[str, str], sheet: Worksheet | None) -> bytes:
    """A graded notebook with a table of its marks on top, and the comments of the form below their cells."""
    try:
        notebook = nbformat.reads(path.read_text("utf-8"), 4)
    except (ValueError, AttributeError, nbformat.ValidationError) as error:
        raise InputError(f"{path} is no longer a notebook; delete it, and it is written again") from error
    grade, total, of = row.grade, row.grade.total or 0.0, sum(row.grade.most.values())
    lines = [f"**Your mark: {total:g} of {of:g} points.**"]
    lines += [f"On the platform, that is {sheet.mark(total, of)} of {sheet.most}."] if sheet and sheet.scales(of) else []
    lines += ["", "| cell | points | of |", "|---|---|---|"]
    lines += [f"| {_as_text(cell)} | {grade.score(cell):g} | {most:g} |" for cell, most in grade.most.items()]
    lines += [f"| extra credit or penalty | {grade.extra:g} | |"] if grade.extra else []
    if len(row.results) > 1:
        lines += ["", f"Of your {len(row.results)} versions, {_as_text(row.results[0].upload.label)} counts."]
    cells: list[NotebookNode] = [new_markdown_cell("\n".join(lines), id="marks")]
    for cell in notebook.cells:
        cells.append(cell)
        name = grade_id(cell)
        remarks = [f"**{grade.score(name):g} of {grade.most[name]:g} points.**"] if name in {*grade.answers, *grade.marks} else []
        remarks += [f"**Comment:** {comments[name]}"] if comments.get(name) else []
        if remarks:
            cells.append(new_markdown_cell(" ".join(remarks), id=f"comment-{len(cells)}"))
    notebook.cells = cells
    return notebook_bytes(notebook)


def _as_text(text: str) -> str:
    """Markdown shows a character reference as its character."""
    return re.sub(r"[^0-9A-Za-z ,.\-\x80-\U0010ffff]", lambda sign: f"&#{ord(sign[0])};", text)
