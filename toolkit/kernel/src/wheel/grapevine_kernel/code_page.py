"""Lets Java start on Windows where a path has letters outside the system's code page, as Łukasz has on a Western system.

java.exe reads its arguments, its own place and the paths of native libraries in that code page (JDK-8124977, JDK-8195129).
Short names and links do not help, since Java resolves them before it loads a library. So arguments and the class path are
percent-encoded, and native libraries go into the launch folder. Where all paths fit the code page, nothing changes.
"""

import hashlib
import os
import shutil
import zipfile
from pathlib import Path
from urllib.parse import quote

from . import launch_folder
from .launch_folder import fits

DECODER = "grapevine.kernel.internal.launch.EncodedCommand"


def usable_java(java: str) -> str:
    """This java.exe, or the one in a copy of its JDK, which then becomes JAVA_HOME."""
    above = Path(java).resolve().parent.parent
    homes = [home for home in (above, above / "lib/jvm") if (home / "lib/modules").is_file()]  # the second is conda's
    if fits(java) or not homes:
        return java
    os.environ["JAVA_HOME"] = home = str(homes[0] if fits(homes[0]) else _copy_of_jdk(homes[0]))
    return os.path.join(home, "bin", os.path.basename(java))


def usable_command(command: list[str]) -> list[str]:
    """A command that java.exe can read, for one of the form: java OPTION ... -cp JARS CLASS ARGUMENT ...

    Also changes the environment, so that Java and the processes that it starts can load the libraries that they unpack.
    """
    move_native_libraries()
    at = command.index("-cp") + 1
    jars, main, *arguments = command[at:]
    if not all(map(fits, jars.split(os.pathsep))):
        jars = str(_class_path_jar(jars.split(os.pathsep)))
    elif all(map(launch_folder.can_spell, arguments)):
        return command
    return [*command[:at], jars, DECODER, main, *(quote(argument, safe="") for argument in arguments)]


def move_native_libraries() -> None:
    """DJL unpacks them into its cache, which is in UserCache.java's folder by default. Others use the temporary folder."""
    cache = os.environ.get("DJL_CACHE_DIR") or os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache"
    if not fits(os.environ.get("ENGINE_CACHE_DIR") or cache):
        os.environ["ENGINE_CACHE_DIR"] = str(launch_folder.subfolder("djl"))
    if not fits(os.environ.get("TMP") or os.environ.get("TEMP") or Path.home()):  # the order in which Java looks
        os.environ["TMP"] = os.environ["TEMP"] = str(launch_folder.subfolder("temp"))


def _class_path_jar(jars: list[str]) -> Path:
    """A jar whose manifest lists the others. They stay where they are, since Java opens jars by their Unicode names."""
    paths = (quote(Path(jar).absolute().as_posix(), safe="/:") for jar in jars)
    line = "Class-Path: " + " ".join(f"file://{'' if path.startswith('/') else '/'}{path}" for path in paths)
    manifest = "Manifest-Version: 1.0\r\n" + "\r\n ".join(line[i : i + 69] for i in range(0, len(line), 69)) + "\r\n"
    jar = launch_folder.subfolder("classpath") / f"{_digest(manifest)}.jar"

    def write(new: Path) -> None:
        with zipfile.ZipFile(new, "w") as archive:
            archive.writestr("META-INF/MANIFEST.MF", manifest)

    launch_folder.make_once(jar, write)
    return jar


def _copy_of_jdk(home: Path) -> Path:
    """Copied once for each JDK, and again after it was updated."""
    modules = (home / "lib/modules").stat()
    copy = launch_folder.subfolder("jdk") / _digest(f"{home} {modules.st_size} {modules.st_mtime_ns}")
    launch_folder.make_once(copy, lambda new: shutil.copytree(home, new, ignore=shutil.ignore_patterns("jmods")))
    launch_folder.copy_missing(home.glob("bin/*.dll"), copy / "bin")  # jdk_cache.py may have added some since
    return copy


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]
