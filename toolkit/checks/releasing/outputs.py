"""Tells whether a notebook or a picture that was made again shows anything new."""

import base64
import json
import re
import struct
from typing import Any

PNG = b"\x89PNG\r\n\x1a\n"
TEXT_CHUNKS = {b"tEXt", b"iTXt", b"zTXt", b"tIME"}  # where a picture notes the versions that made it
# The parts of a run's progress line that depend on the machine's speed, as Live writes them.
SPEED = re.compile(r" · ([\d.]+ rounds/s|([\d.]+ s|\d+ min \d+ s|\d+ h \d+ min)$)")
PROGRESS = re.compile(r"(.* · )?round \d.*")


def same_content(name: str, before: bytes, now: bytes) -> bool:
    """Whether two versions of a file differ at most in how fast they were made, and by which versions."""
    try:
        if name.endswith(".ipynb"):
            return _notebook(before) == _notebook(now)
        if name.endswith(".png"):
            return _pixels(before) == _pixels(now)
    except (ValueError, KeyError, struct.error):  # a damaged file is a changed one
        return False
    return before == now


def code_of(notebook: bytes) -> str:
    return json.dumps(["".join(cell["source"]) for cell in _code_cells(notebook)])


def outputs_of(notebook: bytes) -> str:
    return json.dumps([cell["outputs"] for cell in _code_cells(notebook)], sort_keys=True)


def _code_cells(notebook: bytes) -> list[dict[str, Any]]:
    return [cell for cell in json.loads(notebook)["cells"] if cell["cell_type"] == "code"]


def _notebook(content: bytes) -> dict[str, Any]:
    notebook: dict[str, Any] = json.loads(content)
    notebook["metadata"].get("language_info", {}).pop("version", None)
    for cell in notebook["cells"]:
        cell["source"] = "".join(cell["source"])
        for output in cell.get("outputs", []):
            data = output.get("data", {})
            text = "".join(data.get("text/plain", ""))
            if PROGRESS.fullmatch(text):
                data["text/plain"] = SPEED.sub("", text)
            if "image/png" in data:
                data["image/png"] = _pixels(base64.b64decode("".join(data["image/png"])))
    return notebook


def _pixels(png: bytes) -> list[bytes]:
    """All chunks but those with text."""
    chunks, start = [png[: len(PNG)]], len(PNG)
    while start < len(png):
        length, kind = struct.unpack_from(">I4s", png, start)
        end = start + length + 12  # with its length, its kind and its checksum
        if kind not in TEXT_CHUNKS:
            chunks.append(png[start:end])
        start = end
    return chunks
