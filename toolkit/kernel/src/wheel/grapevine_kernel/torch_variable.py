"""Keeps a PyTorch of another version from Java. DJL loads whatever the variable names, and Java cannot unset it."""

import os
import re
import sys
from pathlib import Path

from .doctor.redaction import JAVA_OPTIONS

VARIABLE = "PYTORCH_LIBRARY_PATH"
VERSION = "2.7.1"  # for which DJL has bindings
LIBRARY = {"win32": "torch.dll", "darwin": "libtorch.dylib"}.get(sys.platform, "libtorch.so")


def drop_other_version() -> None:
    """Unsets the variable for the programs that this process starts. With PYTORCH_VERSION, a user brings other bindings."""
    if "PYTORCH_VERSION" in os.environ or any("-DPYTORCH_VERSION=" in os.environ.get(name, "") for name in JAVA_OPTIONS):
        return
    folder = _named()
    if folder is None or not os.access(folder.parent / "version.py", os.R_OK):  # TorchFolder.java judges these
        return
    version = re.search(r"__version__ = .([\d.]*\d)", (folder.parent / "version.py").read_text("utf-8", errors="replace"))
    if version and version[1] != VERSION:
        del os.environ[VARIABLE]
        fault = f"{VARIABLE} needs PyTorch {VERSION}, got PyTorch {version[1]} in {folder}"
        print(f"Warning: {fault}; unset it. Runs ignore it.", file=sys.stderr, flush=True)


def _named() -> Path | None:
    """The folder that DJL would take: the variable lists folders or libraries, and the first that has PyTorch counts."""
    for entry in filter(None, os.environ.get(VARIABLE, "").split(os.pathsep)):
        folder = Path(entry).absolute()
        folder = folder.parent if folder.name == LIBRARY else folder
        if os.path.isfile(folder / LIBRARY):
            return folder
    return None
