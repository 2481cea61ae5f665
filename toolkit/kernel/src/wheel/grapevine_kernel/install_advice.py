"""Says how to get a missing package, with the tool that installed Grapevine: pip, uv or pipx."""

import importlib.util
import json
import os
import re
import shlex
import sys
from collections.abc import Sequence
from importlib import metadata
from pathlib import Path
from urllib.parse import urlsplit
lazy from urllib.request import url2pathname  # slow to import

lazy from packaging.requirements import Requirement  # it comes with nbconvert

NAME = "grapevine-kernel"
UV_PYTHON = ("--python", ">=3.15")  # otherwise uv takes the first that it finds, such as Apple's 3.9
# The modules of each extra in pyproject.toml, with their packages. The empty name stands for what every installation has.
EXTRAS = {
    "": {"zmq": "pyzmq"},
    "grading": {"nbgrader": "nbgrader"},
    "lab": {"jupyterlab": "jupyterlab", "rattler": "py-rattler", "filelock": "filelock"},
}


def is_temporary() -> bool:
    """Whether this Python lies in a cache, as under uvx and pipx run."""
    return any(os.path.exists(above / "CACHEDIR.TAG") for above in Path(sys.prefix).parents)


def install_command(extra: str = "", permanent: bool = False) -> str:
    """The line for a terminal that adds an extra, and keeps those that are there.

    Under uvx and pipx run, it repeats the present command with the extra, unless the installation is to be permanent.
    """
    prefix, installed = Path(sys.prefix), _installed()
    by_uv, by_pipx = _by_uv(installed), _by_pipx()
    packages = _packages(installed, extra)
    if installed and is_temporary() and (by_uv or by_pipx or permanent):
        requirement = _requirement(installed, extra)
        if permanent:
            tool = ["uv", "tool", "install", *UV_PYTHON] if by_uv and not by_pipx else ["pipx", "install", *_same_python()]
            return _line([*tool, requirement])
        return _run_line(requirement, _arguments(), by_pipx)
    if by_pipx:
        return _line(["pipx", "inject", prefix.name, *packages])
    if installed and (prefix / "uv-receipt.toml").exists():
        return _line(["uv", "tool", "install", *UV_PYTHON, _requirement(installed, extra)])
    if by_uv:
        return _line(["uv", "pip", "install", "--python", sys.executable, *packages])
    return _line([sys.executable, "-m", "pip", "install", *packages])


def needs_extra(what: str, package: str, extra: str) -> str:
    """The error for a command that lacks a package."""
    return f"{what} needs {package}, which comes with the extra [{extra}]; run\n    {install_command(extra)}"


def own_command(*arguments: str) -> str:
    """The line for a terminal that runs grapevine, which uvx and pipx run do not put on the PATH."""
    installed = _installed()
    if installed and is_temporary() and (_by_uv(installed) or _by_pipx()):
        return _run_line(_requirement(installed, ""), arguments, _by_pipx())
    return _line(["grapevine", *arguments])


def _run_line(requirement: str, arguments: Sequence[str], by_pipx: bool) -> str:
    tool = ["pipx", "run", *_same_python(), "--spec"] if by_pipx else ["uvx", *UV_PYTHON, "--from"]
    return _line([*tool, requirement, "grapevine", *arguments])


def _arguments() -> list[str]:
    return sys.argv[1:] if Path(sys.argv[0]).stem == "grapevine" else ["lab"]  # a kernel has other arguments


def _same_python() -> list[str]:
    """The option for pipx that names the Python from which this environment was made. pipx knows no ranges of versions."""
    base = getattr(sys, "_base_executable", sys.executable)
    return ["--python", os.path.realpath(base) if base == sys.executable else base]


def _by_uv(installed: metadata.Distribution | None) -> bool:
    return installed is not None and (installed.read_text("INSTALLER") or "").strip() == "uv"


def _by_pipx() -> bool:
    return Path(sys.prefix, "pipx_metadata.json").exists()


def _has(extra: str) -> bool:
    return all(map(importlib.util.find_spec, EXTRAS[extra]))


def _installed() -> metadata.Distribution | None:
    """None in a checkout, and while the wheel is built."""
    return next(iter(metadata.distributions(name=NAME)), None)


def _packages(installed: metadata.Distribution | None, extra: str) -> list[str]:
    """The extra's own requirements. Installing these needs neither the wheel nor another build."""
    if installed is None:
        return list(EXTRAS[extra].values())
    declared = map(Requirement, installed.requires or [])
    wanted = [f"{one.name}{one.specifier}" for one in declared if one.marker and one.marker.evaluate({"extra": extra})]
    return wanted or list(EXTRAS[extra].values())


def _requirement(installed: metadata.Distribution, extra: str) -> str:
    """Grapevine with its extras, from the file or the repository that it came from."""
    kept = [name for name in EXTRAS if name and (name == extra or _has(name))]
    extras = f"[{','.join(kept)}]" if kept else ""
    origin = json.loads(installed.read_text("direct_url.json") or "{}")
    if "url" not in origin:
        return f"{NAME}{extras}=={installed.version}"
    if vcs := origin.get("vcs_info"):
        return f"{NAME}{extras} @ {vcs['vcs']}+{origin['url']}@{vcs['commit_id']}"
    url = urlsplit(origin["url"])
    return url2pathname(url.path) + extras if url.scheme == "file" and not url.netloc else f"{NAME}{extras} @ {origin['url']}"


def _line(words: Sequence[str]) -> str:
    if os.name == "nt":
        return " ".join(word if re.fullmatch(r"[\w.:\\/-]+", word) else f'"{word}"' for word in words)
    return shlex.join(words)
