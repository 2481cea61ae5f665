"""The Java command of a toolkit that pip installed."""

import os
import platform
import subprocess
import sys
from pathlib import Path

from . import jdk_cache
from .install_advice import own_command
from .jdk import find_java

HERE = Path(__file__).parent
ENGINES = {"ai.djl.pytorch": "PyTorch", "ai.djl.mxnet": "MXNet"}
PLATFORMS = {  # by the system, and the JDK's os.arch
    ("Linux", "amd64"): "linux-x86_64",
    ("Linux", "aarch64"): "linux-aarch64",
    ("Darwin", "x86_64"): "osx-x86_64",
    ("Darwin", "aarch64"): "osx-aarch64",
    ("Windows", "amd64"): "win-x86_64",
}


def java_command() -> list[str]:
    """java with its options and class path; the main class follows. Changes the environment where Java needs it.

    An engine whose native library is neither in the wheel nor in Maven's local repository is fetched at its first use.
    """
    java, version, processor = find_java()
    os.environ["GRAPEVINE_GPU_COMMAND"] = own_command("gpu")  # for the errors of CudaTorch.java
    lines = (line.split() for line in (HERE / "java.args").read_text(encoding="utf-8").splitlines())
    options = [option for oldest, option in lines if int(oldest) <= version]
    jars = sorted(jar for jar in (HERE / "lib").glob("*.jar") if not jar.stem.endswith(("-sources", "-spark")))
    for index, (engine, coordinates) in enumerate(native_libraries(processor).items()):
        jar = _in_local_repository(coordinates)
        if (HERE / "lib" / jar.name).exists():
            continue
        if jar.exists():
            jars.append(jar)
            continue
        options.append(f"-Dgrapevine.fetch.{engine}={coordinates}")
        if index == 0:  # the default engine, which cells may also reach through DJL alone
            os.environ["JJAVA_STARTUP_SCRIPT"] = f"%maven -q {coordinates}\n" + os.environ.get("JJAVA_STARTUP_SCRIPT", "")
    return [java, *options, "-cp", os.pathsep.join(map(str, jars))]


def fetch_jdk() -> None:
    """Fetches a missing JDK now, since a kernel would do it without showing its progress."""
    if jdk_cache.refusal() is None:
        find_java()


def fetch_missing() -> None:
    """Fetches the JDK and the default engine, for which a front end might not wait. Exits if that fails."""
    for engine, coordinates in list(native_libraries(find_java().processor).items())[:1]:
        jar = _in_local_repository(coordinates)
        if jar.exists() or (HERE / "lib" / jar.name).exists():
            return
        print(f"fetching {engine} from Maven Central", file=sys.stderr, flush=True)
        empty_script = [sys.executable, "-c", "from grapevine_kernel.cli import main; main()", "exec", "-"]
        if subprocess.run(empty_script, input=b"", cwd=HERE.parent).returncode:
            sys.exit(f"Grapevine's first start needs {engine}, got the error above; check the network, and try again")


def native_libraries(processor: str) -> dict[str, str]:
    """The Maven coordinates of the engines that are built for this system and a JDK's processor, the default engine first."""
    here = PLATFORMS.get((platform.system(), processor))
    known = (HERE / "engines.txt").read_text(encoding="utf-8").split()
    return {
        engine: coordinates
        for group, engine in ENGINES.items()
        for coordinates in known
        if coordinates.startswith(f"{group}:") and f":{here}:" in coordinates
    }


def _in_local_repository(coordinates: str) -> Path:
    group, name, _, classifier, version = coordinates.split(":")
    return Path.home().joinpath(".m2/repository", *group.split("."), name, version, f"{name}-{version}-{classifier}.jar")
