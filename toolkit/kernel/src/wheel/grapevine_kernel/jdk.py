"""Finds or fetches the JDK, or says how to get one."""

import os
import platform
import re
import shutil
import subprocess
import sys
from typing import NamedTuple

from . import jdk_cache
from .code_page import usable_java

OLDEST = 25


class Jdk(NamedTuple):
    java: str
    version: int  # the major one
    processor: str  # Java's os.arch, which need not be Python's


def find_java(fetched_by: str = "") -> Jdk:
    """The installed JDK, or else that of the user's cache, which then becomes JAVA_HOME. Exits without one.

    With fetched_by, nothing is fetched, and the error names that command.
    """
    home = os.environ.get("JAVA_HOME") or None
    got = _look(home)
    if isinstance(got, Jdk):
        return got
    reason = ""
    if not home or got != "none":  # a JAVA_HOME without any Java is a mistake, whereas other programs may need an old one
        try:
            return _cached(fetched_by)
        except jdk_cache.Unavailable as error:
            reason = str(error)
    where = f"in JAVA_HOME={home}; correct or unset it" if home else "on the PATH"
    sys.exit(
        f"Grapevine needs a JDK {OLDEST} or later, got {got} {where}. This installs one; then open a new terminal:\n"
        f"    {_install_command()}\n{reason}".rstrip()
    )


def is_installed() -> bool:
    return isinstance(_look(os.environ.get("JAVA_HOME") or None), Jdk)


def program(home: str | None) -> str | None:
    """The java in this folder, or on the PATH for None."""
    java = shutil.which("java", path=home and os.path.join(home, "bin"))
    return usable_java(java) if java and sys.platform == "win32" else java


def _cached(fetched_by: str) -> Jdk:
    if fetched_by and not jdk_cache.is_fetched():
        raise jdk_cache.Unavailable(f"This fetches one, or says why it cannot:\n    {fetched_by}")
    os.environ["JAVA_HOME"] = home = str(jdk_cache.home())
    jdk = _look(home)
    if not isinstance(jdk, Jdk):
        raise jdk_cache.Unavailable(f"The JDK that was fetched does not start; delete {jdk_cache.folder()} to fetch it again.")
    if sys.platform == "win32":  # JNA, which loads MXNet, does not look for the C++ runtime beside java.exe
        os.environ["PATH"] = os.pathsep.join(filter(None, (os.environ.get("PATH"), os.path.dirname(jdk.java))))
    return jdk


def _look(home: str | None) -> Jdk | str:
    """The JDK in this folder, or on the PATH for None; or in words what is there instead."""
    java = program(home)
    jdk = _ask(java) if java else None
    if not jdk:
        return "none"
    if jdk.version < OLDEST:
        return f"Java {jdk.version} ({java})"
    if not shutil.which("javac", path=os.path.dirname(os.path.realpath(jdk.java))):
        return f"a Java without a compiler ({java})"
    return jdk


def _ask(java: str) -> Jdk | None:
    """None for the java of a Mac without a JDK, which only says where to get one."""
    said = subprocess.run([java, "-XshowSettings:properties", "-version"], capture_output=True, text=True, errors="replace").stderr
    version, processor = re.search(r'version "(?:1\.)?(\d+)', said), re.search(r"(?m)^ *os\.arch = (\S+)", said)
    return Jdk(java, int(version[1]), processor[1] if processor else "") if version else None


def _install_command() -> str:
    if platform.system() == "Windows":
        return "winget install --architecture x64 EclipseAdoptium.Temurin.25.JDK"  # also on ARM, for which there is no engine
    if platform.system() == "Darwin":
        return "brew install --cask temurin@25"
    if _apt_offers(package := "openjdk-25-jdk"):
        return f"sudo apt-get install {package}"
    if shutil.which("dnf"):
        return "sudo dnf install java-25-openjdk-devel"
    return "conda install -c conda-forge openjdk=25"


def _apt_offers(package: str) -> bool:
    apt = shutil.which("apt-cache")
    return apt is not None and b"Package: " in subprocess.run([apt, "show", package], capture_output=True).stdout
