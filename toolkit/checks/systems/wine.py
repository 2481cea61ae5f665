"""A Windows under Debian 12's Wine 8, with conda-forge's Python and JDK, and the wheel in a virtual environment.

Lines marked "Wine:" make up for faults of Wine, not of Grapevine.
"""

import atexit
import json
import os
import re
import shutil
import subprocess
import sys
import threading
import zipfile
from functools import cache, partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from harness import PYTHON, ROOT, call, checksum, emptied, need_debian, once, wheel

BUILD = ROOT / "build/windows"
JDK = "25.0.2"  # the version of jdk_cache.py
CONDA = ["python=3.15", f"openjdk={JDK}"]
TORCH = "torch==2.7.1"  # the version of TorchFolder.java
PINS = [ROOT / "toolkit/kernel/src/lab" / name for name in ("jupyter.txt", "tests.txt", "jdk.txt")]
HOST_CERTIFICATES = Path("/etc/ssl/certs/java/cacerts")
JAVA_OPTIONS = [
    "-XX:ActiveProcessorCount=2",  # Wine: no group affinity, so Java keeps warning
    "-Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.WindowsSelectorProvider",  # Wine, probably: WEPoll.close crashes
]
UNUSED = "mscoree,mshtml,winemenubuilder.exe,winedbg.exe="
# Wine: with the first, the kernel dies of a missing function. The second keeps the pipe of java -version open for ever.
HARMFUL = "winedevice.exe,explorer.exe"
# Microsoft's C++ runtime, which a new Windows lacks. Wine's own copies would hide that.
CPP_RUNTIME = ("vcruntime1*.dll", "msvcp1*.dll", "msvcr1*.dll", "vcomp*.dll", "concrt1*.dll", "vccorlib1*.dll")
ONLY_NATIVE = "vcruntime140,vcruntime140_1,msvcp140,msvcp140_1,msvcp140_2,msvcp140_atomic_wait,vcomp140,concrt140=n"


class Windows:
    """One user's computer, with the code page 1252. Python, the JDK and all caches lie in the user's folder."""

    def __init__(self, name: str, user: str) -> None:
        self.prefix = BUILD / name
        self.drive = self.prefix / "drive_c"
        self.home = self.drive / "users" / user
        self.windows_home = home = rf"C:\users\{user}"
        inherited = ("JAVA_", "JDK_", "JUPYTER_", "GRAPEVINE_", "DJL_", "PYTHON", "XDG_", "CONDA", "LC_", "TMP", "TEMP", "DISPLAY")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(inherited)} | {
            "WINEPREFIX": str(self.prefix),
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": f"{HARMFUL},{UNUSED};{ONLY_NATIVE}",
            "WINEPATH": rf"{home}\venv\Scripts;{home}\conda;{home}\conda\Library\bin",
            "USER": user,
            "LANG": "C.UTF-8",
            "JAVA_HOME": rf"{home}\conda\Library\lib\jvm",
            "JAVA_TOOL_OPTIONS": " ".join([*JAVA_OPTIONS, os.environ.get("JAVA_TOOL_OPTIONS", "")]),
            "PYTHONWARNINGS": "ignore:Unexpected error discovering local network",  # Wine: that needs winedevice.exe
            "KMP_AFFINITY": "disabled",  # Wine: no GetNumaNodeProcessorMaskEx, so PyTorch's OpenMP aborts
        }

    def run(self, *command: str, folder: Path, status: int = 0, **variables: str) -> str:
        return call("wine", *command, folder=folder, environment=self.environment | variables, status=status)

    def start(self) -> None:
        once(BUILD / f"{self.prefix.name}.done", _downloads(), self._create)
        for pattern in CPP_RUNTIME:
            for library in self.drive.glob(f"windows/system32/{pattern}"):
                library.unlink()
        self._boot()
        once(self.prefix / "wheel.done", checksum(wheel()), self._install_wheel)

    def stop(self) -> None:
        """Ends the processes of this computer alone."""
        self._quietly("wineserver", "-k")
        self._quietly("wineserver", "-w")

    def _boot(self) -> None:
        self.stop()
        self._quietly("wineserver", "-p")
        self._quietly("wine", "cmd", "/c", "ver")

    def _quietly(self, *command: str, **variables: str) -> None:
        """Without pipes, which Wine's services would inherit and keep open."""
        nothing = subprocess.DEVNULL
        subprocess.run(command, env=self.environment | variables, stdin=nothing, stdout=nothing, stderr=nothing)

    def _create(self) -> None:
        emptied(self.prefix)
        self._quietly("wine", "wineboot", "-i", WINEDLLOVERRIDES=UNUSED)
        self._quietly("wine", "winecfg", "-v", "win10", WINEDLLOVERRIDES=UNUSED)
        # Wine: no bcryptprimitives.dll, from which Rust code takes random bytes. This one forwards to RtlGenRandom.
        (self.prefix / "random.def").write_text("EXPORTS\nProcessPrng=advapi32.SystemFunction036\n")
        library = self.drive / "windows/system32/bcryptprimitives.dll"
        call("ld", "-m", "i386pep", "--shared", "-e", "0", "-o", library, self.prefix / "random.def")
        self._boot()
        shutil.copytree(BUILD / "conda", self.home / "conda", copy_function=os.link)
        python = rf"{self.windows_home}\conda\python.exe"
        self.run(python, "-m", "venv", "--without-pip", "--system-site-packages", "venv", folder=self.home)
        shutil.copytree(BUILD / "packages", self.home / "venv/Lib/site-packages", copy_function=os.link, dirs_exist_ok=True)
        shutil.copytree(BUILD / "packages/share", self.home / "venv/share")  # the templates of nbconvert
        (self.home / ".m2").mkdir()
        for settings in Path.home().glob(".m2/settings.xml"):  # it may name a mirror
            shutil.copy(settings, self.home / ".m2")

    def _install_wheel(self) -> None:
        shutil.copy(wheel(), self.home)
        options = ["--no-index", "--no-deps", "--no-compile", "--force-reinstall"]
        self.run("python.exe", "-m", "pip", "install", *options, wheel().name, folder=self.home)


@cache
def started(name: str, user: str) -> Windows:
    """The computer in build/windows/NAME, with today's wheel. It runs until this process ends."""
    need_debian("wine", "wine", "wine64")
    need_debian("ld", "binutils")
    windows = Windows(name, user)
    atexit.register(windows.stop)
    windows.start()
    return windows


@cache
def mirror() -> str:
    """The address of a channel with the packages that micromamba has fetched.

    Wine: py-rattler's https fails with CERT_E_REVOCATION_FAILURE.
    """

    class Quiet(SimpleHTTPRequestHandler):
        def log_message(self, format: str, *args: object) -> None:
            pass

    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=str(BUILD / "mirror")))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


def pip_torch() -> Path:
    """The folder torch with the libraries of PyPI's wheel for Windows, which is built for the CPU. None of its Python code runs."""

    def fetch() -> None:
        folder = emptied(BUILD / "torch")
        call(PYTHON, "-m", "pip", "download", "-q", "--no-deps", "--platform", "win_amd64", "--python-version", "3.12", "-d", folder, TORCH)
        (file,) = folder.glob("*.whl")
        with zipfile.ZipFile(file) as archive:
            archive.extractall(folder, [name for name in archive.namelist() if name.endswith((".dll", "torch/version.py"))])
        file.unlink()

    once(BUILD / "torch.done", TORCH, fetch)
    return BUILD / "torch/torch"


def _fill_mirror() -> None:
    records = [json.loads(file.read_bytes()) for file in BUILD.glob("conda/conda-meta/*.json")]
    for platform in "win-64", "noarch":
        folder = emptied(BUILD / "mirror/conda-forge" / platform)
        packages = {record["fn"]: record for record in records if record["subdir"] == platform}
        for name, record in packages.items():
            shutil.copy(Path(record["extracted_package_dir"]).with_name(name), folder)
        (folder / "repodata.json").write_text(json.dumps({"packages.conda": packages}))


@cache
def _downloads() -> str:
    """Fetches what all users share, and returns a key that changes with it."""
    conda, packages = " ".join(CONDA), checksum(ROOT / "pyproject.toml", *PINS)
    once(BUILD / "conda.done", conda, _fetch_conda)
    once(BUILD / "packages.done", packages, _fetch_packages)
    return f"{conda} {packages}"


def _fetch_conda() -> None:
    if not shutil.which("micromamba"):
        sys.exit(".ci/windows needs micromamba on the PATH, to fetch Python and a JDK for Windows from conda-forge")
    conda = BUILD / "conda"
    emptied(conda).rmdir()
    options = ["--platform", "win-64", "--override-channels", "-c", "conda-forge", "--always-copy"]
    call("micromamba", "create", "-qy", "-p", conda, *options, *CONDA, environment={**os.environ, "CONDA_OVERRIDE_WIN": "10"})
    _fill_mirror()
    for package in conda.glob("lib/python3.15/site-packages/*"):  # pip was laid out as for Linux
        package.rename(conda / "Lib/site-packages" / package.name)
    for folder in "lib", "bin":
        shutil.rmtree(conda / folder)
    (conda / "DLLs/_wmi.pyd").unlink()  # Wine: no VariantToString, so platform.system() crashes
    (conda / "Lib/sitecustomize.py").write_text("import _winapi; del _winapi.CopyFile2\n")  # Wine: no CopyFile2
    if HOST_CERTIFICATES.exists():  # trust what this machine's Java trusts
        shutil.copyfile(HOST_CERTIFICATES, conda / "Library/lib/jvm/lib/security/cacerts")


def _fetch_packages() -> None:
    """What the wheel depends on, in the versions of ./lab. Unlike pip, uv can choose packages for another system."""
    call(PYTHON, "-m", "pip", "install", "-q", "--target", emptied(BUILD / "uv"), "uv")
    lines = "".join(file.read_text("utf-8") for file in PINS)
    pins = re.findall(r"(?m)^(?!greenlet)\w.*==[^\\\n]*", lines)  # our greenlet has no wheel for Windows
    (BUILD / "pins.txt").write_text("\n".join(pins), "utf-8")
    options = ["--python", PYTHON, "--python-platform", "windows", "--python-version", "3.15", "--no-build", "--no-cache"]
    wanted = ["-r", "pyproject.toml", "--all-extras", "-c", str(BUILD / "pins.txt")]
    call(BUILD / "uv/bin/uv", "pip", "install", "-q", *options, *wanted, "--target", emptied(BUILD / "packages"))
