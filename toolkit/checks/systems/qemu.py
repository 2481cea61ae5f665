"""The wheel with Debian 13's JDK for arm64 under qemu. Python stays that of this machine, so their processors differ."""

import os
import shlex
from functools import cache
from pathlib import Path

from harness import PYTHON, ROOT, call, checksum, emptied, need_debian, on_linux, once, wheel

BUILD = ROOT / "build/arm"
PACKAGES = """openjdk-25-jre openjdk-25-jre-headless openjdk-25-jdk-headless libc6 libstdc++6 libgcc-s1 zlib1g libfreetype6
    libfontconfig1 libharfbuzz0b libpng16-16t64 libbrotli1 libexpat1 libglib2.0-0t64 libgraphite2-3 libpcre2-8-0 liblcms2-2
    libjpeg62-turbo libbz2-1.0 libatomic1""".split()
SOURCE = "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main"
PROGRAM = """import grapevine.*; import grapevine.core.*; import java.nio.file.*;
public class Program {{ public static void main(String[] none) throws Exception {{
{}
System.exit(0); }} }}"""
LAUNCH = """import os; from grapevine_kernel import launcher, process
*java, jars = launcher.java_command()
process.replace_process([*java, jars + os.pathsep + ".", "Program"])"""


def on_arm(folder: Path, code: str, status: int = 0) -> str:
    """Runs Java statements with the wheel's launcher, and returns what they print.

    They are compiled on this machine, since JShell takes many minutes to start under qemu.
    """
    environment = _environment()
    javac = (BUILD / "javac.txt").read_text("utf-8")
    (folder / "Program.java").write_text(PROGRAM.format(code), "utf-8")
    options = ["--release", "25", "-proc:none", "-sourcepath", "."]  # or javac compiles the wheel's jars of sources too
    call(javac, *options, "-cp", BUILD / "wheel/grapevine_kernel/lib/*", "Program.java", folder=folder)
    return call(PYTHON, "-c", LAUNCH, folder=folder, environment=environment, status=status)


@cache
def _environment() -> dict[str, str]:
    need_debian("qemu-aarch64", "qemu-user")
    once(BUILD / "jdk.done", f"{BUILD} {' '.join(PACKAGES)}", _unpack_jdk)
    once(BUILD / "wheel.done", checksum(wheel()), _install_wheel)
    inherited = ("JAVA_", "JDK_", "GRAPEVINE_", "DJL_", "LD_")
    return {name: value for name, value in os.environ.items() if not name.startswith(inherited)} | {
        "JAVA_HOME": str(BUILD / "jdk"),
        "JAVA_TOOL_OPTIONS": "-XX:TieredStopAtLevel=1",
        "PYTHONPATH": str(BUILD / "wheel"),
        "XDG_CACHE_HOME": str(BUILD / "cache"),
        "LC_ALL": "C.UTF-8",
    }


def _unpack_jdk() -> None:
    """Nothing is installed: apt keeps its lists for arm64 in a folder of their own."""
    apt, root = emptied(BUILD / "apt"), emptied(BUILD / "root")
    for folder in "lists/partial", "cache/archives/partial":
        (apt / folder).mkdir(parents=True)
    (apt / "status").touch()
    (apt / "sources.list").write_text(SOURCE + "\n", "utf-8")
    settings = ["APT::Architecture=arm64", "APT::Architectures=arm64", f"Dir::Etc::sourcelist={apt}/sources.list", "Dir::Etc::sourceparts=-"]
    settings += [f"Dir::State::lists={apt}/lists", f"Dir::State::status={apt}/status", f"Dir::Cache={apt}/cache"]
    command = ["apt-get", "-qq", *(word for setting in settings for word in ("-o", setting))]
    call(*command, "update")
    call(*command, "download", *PACKAGES, folder=apt)
    for package in apt.glob("*.deb"):
        call("dpkg-deb", "-x", package, root)
    (root / "lib").symlink_to("usr/lib")  # where programs look for the loader
    for link in [path for path in root.rglob("*") if path.is_symlink() and path.readlink().is_absolute()]:
        target = root / link.readlink().relative_to("/")
        link.unlink()
        link.symlink_to(target)
    folder_of_programs = emptied(BUILD / "jdk/bin")
    for name in "java", "javac":
        program = f"{root}/usr/lib/jvm/java-25-openjdk-arm64/bin/{name}"
        emulated = shlex.join(["qemu-aarch64", "-cpu", "neoverse-n1", "-L", str(root), program])
        (folder_of_programs / name).write_text(f'#!/bin/sh\nexec {emulated} "$@"\n', "utf-8")
        (folder_of_programs / name).chmod(0o755)


def _install_wheel() -> None:
    """This machine's Java fetches PyTorch for ARM into Maven's repository, which is faster, and says where its javac is."""
    call(PYTHON, "-m", "pip", "install", "-q", "--no-deps", "--target", emptied(BUILD / "wheel"), wheel())
    engines = (BUILD / "wheel/grapevine_kernel/engines.txt").read_text("utf-8").split()
    fetch = "".join(f"%maven {engine}\n" for engine in engines if ":linux-aarch64:" in engine)
    on_linux(BUILD, fetch + 'Files.writeString(Path.of("javac.txt"), System.getProperty("java.home") + "/bin/javac");')
