"""The native libraries of PyTorch's CUDA builds in the engines' cache, where CudaTorch.java looks for them."""

import os
import platform
import re
import shutil
import sys
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from . import code_page, launch_folder, wheel_index
from .torch_variable import VERSION

ON_PYPI = "Linux", "cu126"  # the only CUDA build there; its version has no suffix
PYTHON = "(cp313-cp313|py3-none)"  # any would do, since no Python code of the wheels runs
PLATFORMS = {"Linux": r"manylinux[\w.]*_x86_64", "Windows": "win_amd64"}
# The libraries find each other by relative paths, so they keep their places.
KEPT = re.compile(r"torch/version\.py|.*/lib/[^/]+\.(dll|so[.\d]*)|.*\.dist-info/.*(LICENSE|NOTICE).*", re.IGNORECASE)


def folder(build: str) -> Path:
    """The folder of a build such as cu126. It appears only once it is complete."""
    if os.name == "nt":
        code_page.move_native_libraries()
    usual = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "grapevine/djl")
    return Path(os.environ.get("ENGINE_CACHE_DIR") or os.environ.get("DJL_CACHE_DIR") or usual, "cuda", f"{VERSION}-{build}").absolute()


def has_cuda(build_folder: Path) -> bool:
    """Whether it has the library by which CudaTorch.java knows a build. Clusters delete old files one by one."""
    return any(build_folder.glob("torch/lib/*torch_cuda.*"))


def default_index(build: str) -> str:
    return "https://pypi.org/simple" if (platform.system(), build) == ON_PYPI else f"https://download.pytorch.org/whl/{build}"


def fetch(build: str, index: str) -> None:
    """Fills the build's folder. After an OSError, the next call goes on with what was downloaded."""
    target = folder(build)
    downloads = target.with_name(f".{target.name}.downloads")
    target.parent.mkdir(parents=True, exist_ok=True)
    with _locked(target.with_name(f".{target.name}.lock")):
        if has_cuda(target):
            return
        if target.exists():
            shutil.rmtree(target)
        for unfinished in target.parent.glob(f"{target.name}.*.part"):  # of a process that was killed
            shutil.rmtree(unfinished)
        downloads.mkdir(exist_ok=True)
        wheels = _download(build, index, downloads)
        launch_folder.make_once(target, lambda new: _unpack(wheels, new))
        shutil.rmtree(downloads, ignore_errors=True)  # a virus scanner may hold a file, and the libraries work anyway


def _download(build: str, index: str, downloads: Path) -> list[Path]:
    system = platform.system()
    tags = f"{PYTHON}-{PLATFORMS[system]}"
    versions = [f"{VERSION}+{build}", *([VERSION] if (system, build) == ON_PYPI else [])]
    wheels = [wheel_index.download(wheel_index.find(index, "torch", versions, tags), downloads, "torch")]
    needed = _nvidia_packages(wheels[0]) if system == "Linux" else []  # the wheel for Windows contains them
    for number, (project, version) in enumerate(needed, 2):
        wheel = wheel_index.find(index, project, [version], tags)
        wheels.append(wheel_index.download(wheel, downloads, f"{project} ({number}/{len(needed) + 1})"))
    return wheels


def _nvidia_packages(torch: Path) -> list[tuple[str, str]]:
    """Their names and versions. PyTorch pins all of them, also those that it needs only through others."""
    with _opened(torch) as wheel:
        metadata = b"".join(wheel.read(name) for name in wheel.namelist() if name.endswith(".dist-info/METADATA"))
    return re.findall(r"^Requires-Dist: (nvidia[\w-]+)[ (]*== *([\w.]+)", metadata.decode(), re.MULTILINE)


def _unpack(wheels: list[Path], target: Path) -> None:
    for number, file in enumerate(wheels, 1):
        print(f"unpacking {file.name.partition('-')[0]} ({number}/{len(wheels)})", file=sys.stderr, flush=True)
        with _opened(file) as wheel:
            wheel.extractall(target, [name for name in wheel.namelist() if KEPT.fullmatch(name)])
    if not has_cuda(target):
        wheels[0].unlink()
        raise OSError(f"{wheels[0].name} of this index is built without CUDA")


@contextmanager
def _opened(file: Path) -> Iterator[zipfile.ZipFile]:
    try:
        with zipfile.ZipFile(file) as wheel:
            yield wheel
    except (zipfile.BadZipFile, zlib.error) as error:
        file.unlink()
        raise OSError(f"{file.name} is damaged, and was deleted: {error}") from error


@contextmanager
def _locked(path: Path) -> Iterator[None]:
    """Keeps two commands from writing the same download. The system frees the lock when a process ends."""
    with path.open("ab") as file:
        try:
            if sys.platform == "win32":
                import msvcrt

                msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
            else:
                import fcntl

                fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except (BlockingIOError, PermissionError) as error:
            raise OSError("another process is fetching the same libraries; wait until it ends") from error
        yield
