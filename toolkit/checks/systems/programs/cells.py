"""cells.py CELLS.json ANSWERS.json: runs cells in the installed kernel, as Jupyter does.

A cell that prints "interrupt me" is interrupted. One that ends in a tab is completed instead of run.
"""

import json
import sys
import threading
from pathlib import Path
from typing import Any

from jupyter_client.manager import start_new_kernel

PATIENCE = 900  # seconds


def answer(cell: str) -> dict[str, str]:
    if cell.endswith("\t"):
        content = client.complete(cell[:-1], reply=True, timeout=PATIENCE)["content"]
        return {"status": content["status"], "text": " ".join(content["matches"])}
    texts: list[str] = []

    def note(message: dict[str, Any]) -> None:
        content = message["content"]
        if "interrupt me" in content.get("text", ""):
            threading.Timer(3, manager.interrupt_kernel).start()
        texts.extend([content.get("text", ""), content.get("data", {}).get("text/plain", ""), *content.get("traceback", [])])

    reply = client.execute_interactive(cell, output_hook=note, timeout=PATIENCE, allow_stdin=False)
    return {"status": reply["content"]["status"], "text": "".join(texts)}


manager, client = start_new_kernel(kernel_name="grapevine", startup_timeout=PATIENCE)
try:
    answers = [answer(cell) for cell in json.loads(Path(sys.argv[1]).read_text("utf-8"))]
    Path(sys.argv[2]).write_text(json.dumps(answers), "utf-8")
finally:
    client.stop_channels()
    manager.shutdown_kernel()
