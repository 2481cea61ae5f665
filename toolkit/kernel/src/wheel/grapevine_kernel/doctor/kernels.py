"""Checks each registration of the kernel that Jupyter finds. None is started, since a start may download."""

import importlib.util
import json
import os
import re
import shlex
import shutil
import sys
from collections.abc import Iterator
from pathlib import Path

from .finding import Finding, ask, failed, reason
from .machine import PACKAGE

# The current folder is left out, since a notebook's kernel starts in another one.
WHERE = "import sys; sys.path = [p for p in sys.path if p]; import grapevine_kernel as g; print(g.__path__[0])"


def check(register: str) -> Iterator[Finding]:
    """The line register writes the registration for this user."""
    if not importlib.util.find_spec("jupyter_core"):
        yield Finding("note", "kernel", "this Python has no Jupyter to ask for it", f"for an editor, run {register}")
        return
    from jupyter_core.paths import jupyter_path

    places = dict.fromkeys(Path(folder, "grapevine") for folder in jupyter_path("kernels"))
    folders = [folder for folder in places if os.path.exists(folder / "kernel.json")]
    for folder in folders:
        remedy = f"delete that folder, and run {register}"
        try:
            yield _registration(folder, remedy)
        except (OSError, ValueError, LookupError, TypeError) as error:
            yield failed("kernel", f"{folder}\ncannot be read: {reason(error)}", remedy)
    if not folders:
        yield Finding("note", "kernel", "is not registered", f"for an editor or your own Jupyter, run {register}")


def _registration(folder: Path, remedy: str) -> Finding:
    spec = json.loads((folder / "kernel.json").read_bytes())
    (program, *arguments), variables = spec["argv"], dict(spec.get("env") or {})
    program = sys.executable if program == "python" else program  # as Jupyter does
    needed = [argument[1:] for argument in arguments if argument.startswith("@")]
    needed += [variables["JAVA_HOME"]] if variables.get("JAVA_HOME") else []
    if "{resource_dir}/start.sh" in arguments:  # of ./lab install
        needed += shlex.split("".join(re.findall(r"(?m)^for needed in (.*); do$", (folder / "start.sh").read_text("utf-8"))))
    for file in shutil.which(program) or program, *needed:
        if not os.path.exists(file):
            return failed("kernel", f"{folder}\nneeds {file}, which is gone", remedy)
    text = f"{folder}\nstarts {program}" + (f" with {', '.join(needed)}" if needed else "")
    if "grapevine_kernel" in arguments:
        answer = ask([program, "-X", "utf8", "-c", WHERE], environment={**os.environ, **variables})
        last = answer.output.rpartition("\n")[2]
        if answer.fault:
            return failed("kernel", f"{text}, which {answer.fault}\n{last}", remedy)
        if Path(last).resolve() != PACKAGE:
            return Finding("note", "kernel", f"{text}, which has another Grapevine: {last}", f"to use this one, {remedy}")
    return Finding("ok", "kernel", text)
