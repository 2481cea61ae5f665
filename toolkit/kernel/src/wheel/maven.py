"""Runs Maven for pip's build, and fetches it where it is not installed. For ./lab: maven.py FOLDER fetches it."""

from __future__ import annotations

import hashlib
import io
import os
import shutil
import sys
import tarfile
from pathlib import Path

import maven_monitor
import requests  # type: ignore[import-untyped]
from grapevine_kernel.jdk import find_java

VERSION = "3.9.11"
SHA256 = "4b7195b6a4f5c81af4c0212677a32ee8143643401bc6e1e8412e6b06ea82beac"
CENTRAL = "https://repo.maven.apache.org/maven2"


def run(project: Path, *arguments: str) -> None:
    """Runs Maven in the project's folder, and exits if it fails."""
    java = find_java().java
    installed = shutil.which("mvn")
    command = [installed] if installed else _without_shell(java, fetch(project / "maven"), project)
    if maven_monitor.call([*command, "-q", "--strict-checksums", *arguments], project):
        sys.exit("Maven could not build Grapevine; its messages are above")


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
    remedy = "install Maven, or let MVNW_REPOURL name a mirror of Maven Central"
    print(f"fetching Maven {VERSION} (9 MB)", file=sys.stderr, flush=True)
    try:
        response = requests.get(url, timeout=(15, maven_monitor.limit()))
        response.raise_for_status()
    except requests.RequestException as error:
        sys.exit(f"Grapevine's build needs Maven, got no download of {url}: {error}; {remedy}")
    if hashlib.sha256(response.content).hexdigest() != SHA256:
        sys.exit(f"Grapevine's build needs Maven, got a file with a wrong checksum from {url}; {remedy}")
    with tarfile.open(fileobj=io.BytesIO(response.content)) as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)  # early versions of Python 3.9 have none
        archive.extractall(folder)
    return folder / f"apache-maven-{VERSION}"


if __name__ == "__main__":
    fetch(Path(sys.argv[1]))
