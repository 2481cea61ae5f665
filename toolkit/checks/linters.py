"""The linters. Each picks its own from a list of files, relative to the root, and says whether they pass."""

import os
import re
import subprocess
import tempfile
from pathlib import Path

from tools import HERE, SHORT_JVM, Unavailable, java_tools, jdk, libraries, passes

NEWEST_JDK = 25  # that the version of Error Prone in pom.xml knows
JAVAC_PACKAGES = ["api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util"]
DISABLED = [
    "InlineMeSuggester",  # asks for an annotation that would become a dependency of users' programs
    "ArrayRecordComponent",  # numbers travel as arrays; ArrayEquals still finds those that are compared
]
WITHOUT_NULLS = "grapevine.simulation"  # NullAway checks these packages below it, except for these classes
WITH_NULLS = {
    "clients": "",
    "cost": "TrafficTotals",
    "links": "DamagedMessages Delivery Links Post RoundLinks",
    "local": "Directions LocalStep OptimizerBuffers PrivacyLedger PrivateGradients StepCounts",
    "network": "MessageLog",
    "plan": "TrainingSettings",
    "rounds": "ProtocolRounds ServerActivity Survivors TraceLimits",
    "state": "",
}


def error_prone(root: Path, files: list[Path]) -> bool:
    """Compiles the files once more, against the classes of their module. Warnings fail, too."""
    version = re.search(r"javac (\d+)", subprocess.check_output([jdk("javac"), "-version"], text=True))
    if version and int(version[1]) > NEWEST_JDK:
        raise Unavailable(f"needs a JDK up to {NEWEST_JDK}, got {version[1]}; set JAVA_HOME")
    modules: dict[str, list[Path]] = {}
    for file in files:
        if match := re.fullmatch(r"(toolkit/[^/]+)/src/[^/]+/java/.*\.java", file.as_posix()):
            modules.setdefault(match[1], []).append(file)
    results = [_compiles(root, root / module, sources) for module, sources in modules.items()]
    return all(results)


def _compiles(root: Path, module: Path, sources: list[Path]) -> bool:
    class_path = os.pathsep.join([f"{module}/target/classes", f"{module}/target/test-classes", libraries(module)])
    opened = [f"--add-opens=jdk.compiler/com.sun.tools.javac.{name}=ALL-UNNAMED" for name in JAVAC_PACKAGES]
    with_nulls = ",".join(f"{WITHOUT_NULLS}.{package}.{name}" for package, names in WITH_NULLS.items() for name in names.split())
    checked = ",".join(f"{WITHOUT_NULLS}.{package}" for package in WITH_NULLS)
    settings = {"AnnotatedPackages": checked, "UnannotatedClasses": with_nulls}
    null_away = " ".join(f"-XepOpt:NullAway:{name}={value}" for name, value in settings.items())
    with tempfile.TemporaryDirectory() as classes:
        return passes(
            root,
            jdk("javac"),
            *(f"-J{option}" for option in [*SHORT_JVM, "-Xms500m", "-Xmn400m", *opened]),
            *("--release", "25", "-proc:none", "-implicit:none", "-Werror"),
            *("-XDcompilePolicy=simple", "-XDaddTypeAnnotationsToSymbol=true", "--should-stop=ifError=FLOW"),
            " ".join(["-Xplugin:ErrorProne", *(f"-Xep:{check}:OFF" for check in DISABLED), null_away]),
            *("-processorpath", java_tools(), "-cp", class_path, "-d", classes),
            *sources,
        )


def ruff(root: Path, files: list[Path]) -> bool:
    sources = [file for file in files if file.suffix == ".py"]
    return not sources or passes(root, "ruff", "check", "--no-cache", "--config", HERE / "ruff.toml", *sources)


def mypy(root: Path, files: list[Path]) -> bool:
    """Leaves out tests. Each folder is checked alone, since scripts of two folders may share a name."""
    folders: dict[Path, list[Path]] = {}
    for file in files:
        if file.suffix == ".py" and "test" not in file.parts:
            folders.setdefault(file.parent, []).append(file)
    results = [passes(root, "mypy", "--config-file", HERE / "mypy.ini", *sources) for sources in folders.values()]
    return all(results)


def shellcheck(root: Path, files: list[Path]) -> bool:
    scripts = [file for file in files if _is_shell_script(root / file)]
    return not scripts or passes(root, "shellcheck", "--external-sources", *scripts)


def _is_shell_script(file: Path) -> bool:
    with file.open("rb") as content:
        return file.suffix == ".sh" or bool(re.match(rb"#!.*\b(ba|da)?sh\b", content.readline(200)))
