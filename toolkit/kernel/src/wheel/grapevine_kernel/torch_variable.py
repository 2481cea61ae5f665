"""Keeps a PyTorch of another version from Java. DJL loads whatever the variable names, and Java cannot unset it."""

from __future__ import annotations

import os
import re
import sys
from pathlib import Path

from .doctor.redaction import JAVA_OPTIONS

VARIABLE = "PYTORCH_LIBRARY_PATH"
VERSION = "2.7.1"  # for which DJL has bindings


def drop_other_version() -> None:
    """Unsets the variable for the programs that this process starts. With PYTORCH_VERSION, a user brings other bindings."""
    folder = os.environ.get(VARIABLE, "")
    if not folder or "PYTORCH_VERSION" in os.environ or any("-DPYTORCH_VERSION=" in os.environ.get(name, "") for name in JAVA_OPTIONS):
        return
    file = Path(folder).parent / "version.py"
    if not os.access(file, os.R_OK):  # TorchFolder.java judges all other folders
        return
    version = re.search(r"__version__ = .([\d.]*\d)", file.read_text("utf-8", errors="replace"))
    if version and version[1] != VERSION:
        del os.environ[VARIABLE]
        fault = f"{VARIABLE} needs PyTorch {VERSION}, got PyTorch {version[1]} in {folder}"
        print(f"Warning: {fault}; unset it. Runs ignore it.", file=sys.stderr, flush=True)
