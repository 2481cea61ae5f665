"""Puts the toolkit's jars into the wheel; pyproject.toml names this hook.

./lab wheel has built them, and lists them in GRAPEVINE_WHEEL_JARS. For pip they are built here, in a copy of the sources.
"""

import os
import shutil
import sys
import sysconfig
import tempfile
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

sys.path.insert(0, str(Path(__file__).parent))
from grapevine_kernel import jdk, jdk_cache  # noqa: E402  # first, since it refuses an old Python
import maven  # noqa: E402
import wheel_size  # noqa: E402

ENGINES = ("pytorch-native-", "mxnet-native-")  # the jars that are built for one platform


class JarsHook(BuildHookInterface):  # type: ignore[type-arg]
    def dependencies(self) -> list[str]:
        """What fetches a JDK, if the build needs one."""
        lab = self.metadata.core.optional_dependencies["lab"]
        return [] if jdk.is_installed() else [line for line in lab if line.startswith(tuple(jdk_cache.PACKAGES.values()))]

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version == "editable":
            sys.exit("Grapevine needs pip install without -e; for a kernel that follows the sources, run ./lab install")
        self.work = tempfile.TemporaryDirectory(prefix="grapevine")
        listed = os.environ.get("GRAPEVINE_WHEEL_JARS")
        jars = {Path(line).name: Path(line) for line in listed.splitlines()} if listed else self.build()
        if os.environ.get("GRAPEVINE_WHEEL_ENGINES"):
            platform = sysconfig.get_platform().replace("-", "_").replace(".", "_")
            build_data.update(tag=f"py3-none-{platform}", pure_python=False)
        else:
            jars = {name: jar for name, jar in jars.items() if not name.startswith(ENGINES)}
        for name, jar in jars.items():
            packed = wheel_size.repacked(jar, Path(self.work.name))
            build_data["force_include"][str(packed)] = f"grapevine_kernel/lib/{name}"
        engines = Path(self.work.name, "engines.txt")
        engines.write_text("\n".join(native_libraries(Path(self.root))), encoding="utf-8")
        build_data["force_include"][str(engines)] = "grapevine_kernel/engines.txt"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self.work.cleanup()
        if not os.environ.get("GRAPEVINE_WHEEL_ENGINES"):  # a wheel with engines is passed on by hand
            wheel_size.check(Path(artifact_path))

    def build(self) -> dict[str, Path]:
        """The jars by their names in the wheel."""
        root, copy = Path(self.root), Path(self.work.name)
        shutil.copytree(root / "toolkit", copy / "toolkit", ignore=shutil.ignore_patterns("target"))
        for name in "pom.xml", "LICENSE", "NOTICE":
            shutil.copy(root / name, copy)
        skipped = [f"-D{step}.skip=true" for step in ("maven.test", "forbiddenapis")]
        maven.run(copy, "package", "-pl", "!toolkit/benchmarks", *skipped)
        jars = sorted(copy.glob("toolkit/*/target/*.jar"))
        for module in "core", "pretrained", "kernel":
            jars += sorted(copy.glob(f"toolkit/{module}/target/lib/*.jar"))
        suffix = f"-{self.metadata.version}"
        return {jar.name.replace(suffix, "") if jar.parent.name == "target" else jar.name: jar for jar in jars}


def native_libraries(root: Path) -> list[str]:
    """The Maven coordinates of the engines' native libraries, for all platforms that the pom knows."""
    properties = ElementTree.parse(root / "pom.xml").findall("{*}properties/*")
    versions = {"${" + element.tag.partition("}")[2] + "}": element.text for element in properties}
    coordinates = []
    for element in ElementTree.parse(root / "toolkit/core/pom.xml").findall(".//{*}profile//{*}dependency"):
        parts = ("groupId", "artifactId", "classifier", "version")
        group, name, platform, version = (element.findtext("{*}" + part, "") for part in parts)
        if name.startswith(ENGINES):
            coordinates.append(f"{group}:{name}:jar:{platform}:{versions.get(version, version)}")
    return coordinates
