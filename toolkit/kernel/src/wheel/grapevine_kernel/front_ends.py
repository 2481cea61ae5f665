"""Brings the kernel to a front end: opens JupyterLab, or registers the kernel for all others."""

import json
import os
import shutil
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from .install_advice import install_command, is_temporary

QUICK_START = "quickstart.ipynb"
SETTINGS = ("JAVA_HOME", "XDG_CACHE_HOME", "GRAPEVINE_DATASETS")  # an editor does not see the terminal's variables


def open_jupyterlab(folder: Path, options: Sequence[str]) -> None:
    """Returns when JupyterLab ends. The options are Jupyter's own."""
    from jupyterlab.labapp import LabApp

    ours = {"--ServerApp.root_dir": str(folder.absolute()), "--MultiKernelManager.default_kernel_name": "grapevine"}
    if (folder / QUICK_START).exists():
        ours["--LabApp.default_url"] = f"/lab/tree/{QUICK_START}"
    for option in options:  # Jupyter refuses two values
        ours.pop(option.partition("=")[0], None)
    LabApp.launch_instance(["--allow-root", *map("=".join, ours.items()), *options])


def register_kernel(environment: Mapping[str, str]) -> None:
    """For this user. pip's own entry only says python, for which VS Code may take another one."""
    from jupyter_client.kernelspec import KernelSpecManager

    with tempfile.TemporaryDirectory() as work:
        folder = shutil.copytree(Path(__file__).with_name("kernelspec"), Path(work, "grapevine"))
        spec = json.loads((folder / "kernel.json").read_bytes())
        spec["argv"][0] = sys.executable
        spec["env"] = {name: os.path.abspath(environment[name]) for name in SETTINGS if environment.get(name)}
        (folder / "kernel.json").write_text(json.dumps(spec, indent=2), "utf-8")
        place = KernelSpecManager().install_kernel_spec(str(folder), user=True)
    print(f"registered the kernel {spec['display_name']} in {place}; delete that folder to remove it")
    if is_temporary():
        remedy = f"run this, and then grapevine install again:\n    {install_command(permanent=True)}"
        print(f"Warning: it starts {sys.executable}, which is in a cache and may be deleted; {remedy}", file=sys.stderr)
