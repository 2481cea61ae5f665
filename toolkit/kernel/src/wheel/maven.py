"""Runs Maven for pip's build, and fetches it where it is missing or too old. For ./lab: maven.py FOLDER fetches it."""

import hashlib
import io
import os
import re
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path

import maven_monitor
import requests  # type: ignore[import-untyped]
from grapevine_kernel.jdk import find_java

VERSION = "3.10.3"
SHA256 = "b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1"
OLDEST = (3, 10)
CENTRAL = "https://repo.maven.apache.org/maven2"


def run(project: Path, *arguments: str) -> None:
    """Runs Maven in the project's folder, and exits if it fails."""
    java = find_java().java
    installed = _installed()
    command = [installed] if installed else _without_shell(java, fetch(project / "maven"), project)
    if maven_monitor.call([*command, "-q", "--strict-checksums", *arguments], project):
        sys.exit("Maven could not build Grapevine; its messages are above")


def _installed() -> str | None:
    """The mvn on the PATH, unless it is too old or does not start."""
    if not (mvn := shutil.which("mvn")):
        return None
    said = subprocess.run([mvn, "-B", "-v"], stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace").stdout
    version = re.search(r"Apache Maven (\d+)\.(\d+)", said)
    return mvn if version and (int(version[1]), int(version[2])) >= OLDEST else None


def _without_shell(java: str, home: Path, project: Path) -> list[str]:
    """What Maven's scripts mvn and mvn.cmd start."""
    return [
        java,
        *("-cp", str(next(home.glob("boot/plexus-classworlds-*.jar")))),
        f"-Dclassworlds.conf={home / 'bin' / 'm2.conf'}",
        f"-Dmaven.home={home}",
        f"-Dmaven.multiModuleProjectDirectory={project}",
        "org.codehaus.plexus.classworlds.launcher.Launcher",
    ]


def fetch(folder: Path) -> Path:
    """Unpacks Maven below the folder, and returns its home. MVNW_REPOURL names a mirror, as for the Maven Wrapper."""
    repository = (os.environ.get("MVNW_REPOURL") or CENTRAL).rstrip("/")
    url = f"{repository}/org/apache/maven/apache-maven/{VERSION}/apache-maven-{VERSION}-bin.tar.gz"
    remedy = "install Maven 3.10 or later, or let MVNW_REPOURL name a mirror of Maven Central"
    print(f"fetching Maven {VERSION} (9 MB)", file=sys.stderr, flush=True)
    try:
        response = requests.get(url, timeout=(15, maven_monitor.limit()))
        response.raise_for_status()
    except requests.RequestException as error:
        sys.exit(f"Grapevine's build needs Maven, got no download of {url}: {error}; {remedy}")
    if hashlib.sha256(response.content).hexdigest() != SHA256:
        sys.exit(f"Grapevine's build needs Maven, got a file with a wrong checksum from {url}; {remedy}")
    with tarfile.open(fileobj=io.BytesIO(response.content)) as archive:
        archive.extractall(folder)
    return folder / f"apache-maven-{VERSION}"


if __name__ == "__main__":
    fetch(Path(sys.argv[1]))
