"""The edits that a release makes in the project's own files. Making one twice changes nothing more."""

import re
from dataclasses import dataclass

from .repository import Repository, Stop

LAST_RELEASE, BREAKS = "toolkit/checks/last-release.txt", "toolkit/checks/intended-breaks.txt"
COMPARISON, CHANGELOG = "toolkit/checks/comparison.py", "CHANGELOG.md"
CORRECTIONS = "toolkit/core/src/main/java/grapevine/lab/formats/Corrections.java"
VERSION = "toolkit/core/src/main/java/grapevine/lab/formats/Version.java"
CORRECTED = "Results that change"
GUARDS = [LAST_RELEASE, BREAKS, COMPARISON, "RELEASING.md"]

NUMBER = r"\d+\.\d+\.\d+"
ARTIFACT = r"<artifactId>grapevine(?:-parent)?</artifactId>\s*<version>"  # a library may have our version too
REVISION = "int REVISION = "
# The files that name the current version, and what stands before it there.
VERSIONS = {
    "pom.xml": ARTIFACT,
    ":(glob)toolkit/*/pom.xml": ARTIFACT,
    "docs/library/pom.xml": ARTIFACT,
    "docs/library/README.md": ARTIFACT,
    VERSION: 'CURRENT = "',
    "CITATION.cff": "\nversion: ",
    "docs/README.md": r"version = \{",
    "README.md": "grapevine_kernel-",
}


@dataclass(frozen=True)
class LastRelease:
    commit: str
    version: str
    revision: int


def last_release(repository: Repository) -> LastRelease:
    """The one that the committed tests compare with."""

    def find(commit: str, name: str, pattern: str) -> str:
        return _match(name, pattern, repository.git("show", f"{commit}:{name}"))[1]

    commit = find("HEAD", LAST_RELEASE, r"(\w+)")
    if not repository.git("rev-list", "--ignore-missing", "--max-count=1", commit):
        raise Stop(f"needs commit {commit[:8]}, which this clone lacks; run git fetch --unshallow")
    if repository.git("rev-list", "--max-count=1", commit, "--not", "HEAD"):
        raise Stop(f"the last release, commit {commit[:8]}, is not in this branch; after a rebase, put its new hash into {LAST_RELEASE} and RELEASING.md, and commit")
    declared = repository.git("grep", "-h", REVISION, commit, "--", "toolkit/core/src/main/*/Corrections.java")  # in any package
    return LastRelease(commit, find(commit, "pom.xml", f"{ARTIFACT}({NUMBER})"), int(_match(CORRECTIONS, REVISION + r"(\d+)", declared)[1]))


def current_version(repository: Repository) -> str:
    return _match("pom.xml", f"{ARTIFACT}({NUMBER})", repository.read("pom.xml"))[1]


def require_changelog(repository: Repository, version: str) -> str:
    """The changelog's first section, which has to be about this release."""
    section = _match(CHANGELOG, r"(?ms)^## (.*?)\n(.*?)(?=^## |\Z)", repository.read(CHANGELOG))
    if section[1] not in ("Unreleased", f"Release {version}"):
        raise Stop(f'needs a first section "Unreleased" in {CHANGELOG}, got "{section[1]}"; write what is new')
    return section[2]


def set_version(repository: Repository, version: str) -> None:
    for paths, before in VERSIONS.items():
        for name in repository.files(paths) or [paths]:
            _replace(repository, name, before, NUMBER, version)


def set_revision(repository: Repository, version: str, last: LastRelease) -> None:
    """It is one above that of the last release if the changelog names results that change."""
    corrects = f"### {CORRECTED}" in require_changelog(repository, version)
    print(f'The changelog has {"a" if corrects else "no"} section "{CORRECTED}", so the revision is {last.revision + corrects}.')
    _replace(repository, CORRECTIONS, REVISION, r"\d+", str(last.revision + corrects))


def name_release(repository: Repository, version: str) -> None:
    _replace(repository, CHANGELOG, "\n## ", f"Unreleased|Release {re.escape(version)}", f"Release {version}")


def guard(repository: Repository, version: str, last: LastRelease) -> None:
    """Lets ReleasedManualTest and the generated experiments compare with the present commit, without exceptions."""
    commit = repository.head()
    _replace(repository, LAST_RELEASE, "^", r"\w+", commit)
    _replace(repository, BREAKS, r"^(?:#.*\n)+", r"[\s\S]*", "")
    for table in "CORRECTIONS", "REWORDED":
        _replace(repository, COMPARISON, f"\n{table}: [^\n=]+ = ", r"\{\}|\{\n(?:.+\n)*?\}", "{}")
    row = rf"\n\| {re.escape(last.version)} \|.*\n"
    _replace(repository, "RELEASING.md", row, r"(?:\|.*\n)?", f"| {version} | {commit[:8]} | {version} |\n")


def _replace(repository: Repository, name: str, before: str, old: str, new: str) -> None:
    """Replaces the first text that matches the pattern old, and follows the pattern before."""
    if not (repository.root / name).is_file():
        raise Stop(f"needs the file {name}; if it has moved, change toolkit/checks/releasing/edits.py")
    text = repository.read(name)
    start, end = _match(name, f"{before}({old})", text).span(1)
    if text[start:end] != new:
        repository.write(name, text[:start] + new + text[end:])


def _match(name: str, pattern: str, text: str) -> re.Match[str]:
    if found := re.search(pattern, text):
        return found
    raise Stop(f"needs the pattern {pattern!r} in {name}; if that text has changed, change toolkit/checks/releasing/edits.py")
