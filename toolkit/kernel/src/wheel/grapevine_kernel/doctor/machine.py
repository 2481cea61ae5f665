"""What can be said without Java: the versions, the settings, the graphics cards and the caches."""

import os
import platform
import re
import shutil
import sys
from collections.abc import Iterator
from importlib import metadata
from pathlib import Path

from ..install_advice import NAME
from .finding import Finding, ask, failed
from .redaction import JAVA_OPTIONS, setting

PACKAGE = Path(__file__).resolve().parents[1]
PACKAGES = ("jupyterlab", "jupyter_client", "jupyterlab_widgets", "nbconvert", "nbgrader", "pyzmq", "py-rattler", "torch")
VARIABLES = re.compile(
    r"(GRAPEVINE|DJL|PYTORCH|MXNET|HF|OMP)_\w+|(?i:(https?|all|no)_proxy)|JAVA_HOME|XDG_CACHE_HOME|ENGINE_CACHE_DIR|LD_PRELOAD"
    r"|LD_LIBRARY_PATH|CUDA_VISIBLE_DEVICES|CONDA_CHANNEL_ALIAS|SSL_CERT_FILE|JUPYTER_PATH|JJAVA_(CLASSPATH|TIMEOUT)"
)
LITTLE_SPACE = 2e9  # bytes; a JDK and PyTorch take about this much


def versions() -> Iterator[Finding]:
    yield Finding("", "Grapevine", _grapevine())
    yield Finding("", "system", f"{platform.platform()}, {_processor()}")
    packages = [f"{name} {version}" for name in PACKAGES if (version := _version(name))]
    yield Finding("", "Python", f"{platform.python_version()}, {sys.executable}\n{', '.join(packages)}")


def _version(package: str) -> str:
    return next((found.version for found in metadata.distributions(name=package)), "")


def _grapevine() -> str:
    if PACKAGE.parts[-5:-1] != ("toolkit", "kernel", "src", "wheel"):
        return f"{_version(NAME) or 'an unknown version'} in {PACKAGE}"
    root = PACKAGE.parents[4]
    version = re.findall("<version>(.*?)<", (root / "pom.xml").read_text("utf-8"))[0]
    commit = ask(["git", "--git-dir", str(root / ".git"), "rev-parse", "--short", "HEAD"])
    return f"{version} in {root}" + ("" if commit.fault else f", commit {commit.output}")


def _processor() -> str:
    if platform.system() == "Darwin":
        return ask(["/usr/sbin/sysctl", "-n", "machdep.cpu.brand_string"]).output
    linux = Path("/proc/cpuinfo")
    named = re.search(r"model name\s*: (.*)", linux.read_text("latin-1")) if linux.exists() else None
    return named[1] if named else platform.processor() or platform.machine()


def settings() -> Iterator[Finding]:
    names = sorted(name for name in os.environ if name in JAVA_OPTIONS or VARIABLES.fullmatch(name))
    yield Finding("", "settings", "\n".join(f"{name}={setting(name, os.environ[name])}" for name in names) or "none")


def cards() -> Iterator[Finding]:
    if program := shutil.which("nvidia-smi"):
        answer = ask([program, "--query-gpu=name,driver_version,memory.total", "--format=csv,noheader"])
        if answer.fault:
            yield Finding("note", "GPU", f"nvidia-smi {answer.fault}\n{answer.output}", "for a GPU, install NVIDIA's driver again")
        else:
            yield Finding("", "GPU", f"{answer.output}\ndoctor tries the one that GRAPEVINE_DEVICE names, such as gpu")


def caches() -> Iterator[Finding]:
    """The folders are those of Engines, DataFolder, HubSettings and FeatureCache in Java."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    hub = Path(os.environ.get("HF_HOME") or cache / "huggingface") / "hub"
    for what, default, variables in (
        ("engines", cache / "grapevine/djl", ("ENGINE_CACHE_DIR", "DJL_CACHE_DIR")),
        ("data sets", cache / "grapevine/datasets", ("GRAPEVINE_DATASETS",)),
        ("models", hub, ("HF_HUB_CACHE", "HUGGINGFACE_HUB_CACHE")),
        ("features", cache / "grapevine/features", ("GRAPEVINE_FEATURES",)),
    ):
        name = next(filter(os.environ.get, variables), variables[0])
        choice = name if what != "engines" else variables[0]  # ./lab sets the other one itself
        folder = os.environ.get(name) or str(default)
        if what == "models":
            folder = os.path.expandvars(os.path.expanduser(folder))
        yield _cache(what, Path(folder).absolute(), f"let {choice} name another folder")
    yield _cache("Maven's default", Path.home() / ".m2/repository", "name another localRepository in Maven's settings.xml")


def _cache(what: str, folder: Path, other: str) -> Finding:
    nearest = next(filter(os.path.lexists, (folder, *folder.parents)), folder)
    text = f"{what}: {folder}" + ("" if nearest == folder else ", not created yet")
    try:
        _write_into(nearest)
    except OSError as error:
        finding = failed("cache", f"{text}, cannot be written: {error.strerror}", f"make {nearest} a writable folder, or {other}")
        is_filled = os.path.isdir(folder) and os.access(folder, os.R_OK) and any(folder.iterdir())  # as one that a class shares
        return finding._replace(status="note") if is_filled else finding
    free = shutil.disk_usage(nearest).free
    text += f", {free / 1e9:.1f} GB free"
    return Finding("note", "cache", text, f"free some space, or {other}") if free < LITTLE_SPACE else Finding("ok", "cache", text)


def _write_into(folder: Path) -> None:
    """Not with tempfile, which on Windows keeps trying other names where it lacks the right to write."""
    file = folder / f".grapevine-doctor-{os.urandom(8).hex()}"
    try:
        file.write_bytes(b"0")
    finally:
        file.unlink(missing_ok=True)
