"""What a release does, in its order. RELEASING.md describes each step."""

import os
import shutil
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import PurePosixPath
from typing import NamedTuple

from . import edits
from .outputs import outputs_of
from .progress import Step
from .repository import ReadOnly, Repository, Stop

BUILD = ["*pom.xml", "pyproject.toml", "environment.yml", "lab", "toolkit/kernel/src/lab"]
CORE = [*BUILD, "toolkit/core/src/main"]  # it uses no other module
KERNEL = ["toolkit/kernel/src/main", "toolkit/kernel/src/wheel", ":!toolkit/kernel/src/wheel/grapevine_kernel/grading"]
LEARNING = [*CORE, *KERNEL, "toolkit/pretrained/src/main", "toolkit/studies/src/main"]  # what a notebook computes with
CODE = [*BUILD, ":(glob)toolkit/*/src/main/**", "toolkit/kernel/src/wheel"]
OPTIONAL = {"peers": "Peers", "spark": "spark"}  # modules, and the word by which a notebook uses each
RESULTS = ":(glob)notebooks/**/results/**"
UNREAD = [":!notebooks/*.md", ":!notebooks/*.png"]  # what no notebook's numbers depend on
JUDGED, RECORDED = "notebooks/systems/results/claims", "toolkit/studies/src/test/resources/grapevine/claims"
STORED = "toolkit/core/src/test/resources/stored"
LISTS = {"records.txt", "noted.json"}  # the stored files that every release writes
IMAGES = "docs/images"
RUNNER = [":(glob)toolkit/checks/*.py"]
JAVA_TESTS = [":(glob)toolkit/*/src/test/java/**", ":(glob)toolkit/*/src/test/resources/**"]
CORE_JAVA_TESTS = "toolkit/core/src/test/java"  # no other module's tests use their classes
SAVED = [*LEARNING, RESULTS, "notebooks/papers", "notebooks/atlas.ipynb", *UNREAD]


class Part(NamedTuple):
    """Stages of ./lab test --long that keep two cores busy, so that an interruption or a repair costs only one part."""

    stages: Sequence[str]
    reads: Sequence[str]


# A test that scans the whole project, such as a linter, reads more than this. The step ci repeats all of these.
# The stage notebooks is missing, since a release executes each notebook anyway.
TESTS = {
    "core": Part(["core", "comparison"], [*CORE, *RUNNER, "toolkit/core/src/test"]),
    "modules": Part(
        ["kernel", "studies", "pretrained", "spark", "peers", "benchmarks"],
        [*CODE, *RUNNER, *JAVA_TESTS, f":!{CORE_JAVA_TESTS}", "notebooks/models", "notebooks/systems/results", *UNREAD],
    ),
    "tools": Part(
        ["browser", "homework", "site", "commands", "checks"],
        [*CODE, *RUNNER, "notebooks", *UNREAD, "toolkit/kernel/src/test", ":!toolkit/kernel/src/test/java", STORED, "toolkit/site", "docs/homework"],
    ),
}
MANUAL_TESTS = ["ManualTest", "ReadmeTest", "GuideTest", "RecipesTest"]  # they have long tests that read pages


@dataclass(frozen=True)
class Steps:
    """The steps from the last release to this version."""

    repository: Repository
    version: str
    last: edits.LastRelease

    def all(self) -> list[Step]:
        return [*self._numbers(), *self._tests(), *self._outputs(), *self._last_checks(), *self._release()]

    def require_possible(self) -> None:
        """Refuses at the start what would otherwise stop the last step, or stay behind unnoticed."""
        edits.require_changelog(self.repository, self.version)
        edits.guard(ReadOnly(self.repository.root), self.version, self.last)
        begun = edits.current_version(self.repository)
        if begun not in (self.version, self.last.version) and self.repository.files(_stored(begun)):
            raise Stop(f"{begun} was begun and never released; delete toolkit/*/src/test/resources/stored/{begun} and what the tests say of it, and commit")

    def _numbers(self) -> list[Step]:
        version = partial(edits.set_version, self.repository, self.version)
        revision = partial(edits.set_revision, self.repository, self.version, self.last)
        return [
            Step("version", version, (), [*edits.VERSIONS], f"Set the version to {self.version}"),
            Step("revision", revision, (), [edits.CORRECTIONS], f"Set the revision of results for {self.version}"),
        ]

    def _tests(self) -> list[Step]:
        """What is most likely to force a repair of the code, each part as soon as what it needs is written."""
        judged = [RESULTS, RECORDED, "notebooks/systems/verdicts.md", f"{IMAGES}/verdicts.svg"]
        core, *others = (Step(f"tests:{name}", partial(self._test, part.stages), part.reads) for name, part in TESTS.items())
        systems = [*CODE, ".ci", "toolkit/checks/systems", "notebooks/quickstart.ipynb"]
        return [
            Step("stored", self._store, [*CODE, f"{STORED}/scripts"], [_stored(self.version)], f"Write the stored files of {self.version}"),
            core,
            Step("results", self._compute_missing, SAVED, judged, f"Compute the missing results with {self.version}"),
            *others,
            *(Step(f"bare:{debian}", self._bare(debian), systems) for debian in ("bookworm", "trixie")),
            Step("windows", self._commands([".ci/windows"]), systems),
            Step("arm", self._commands([".ci/arm"]), systems),
        ]

    def _outputs(self) -> list[Step]:
        shown = [*CORE, "notebooks/*.ipynb", "notebooks/my.csv", "docs/guide", "docs/how-to", "docs/reference"]
        return [
            Step("verify", self._verify, SAVED),
            *map(self._notebook, self.repository.files("notebooks/*.ipynb")),
            Step("pictures", self._draw, shown, [IMAGES], f"Draw the manual's pictures with {self.version}", outputs_of),
            Step("review", lambda: None, ["notebooks/*.ipynb", IMAGES], part=outputs_of, pause=self._review),
        ]

    def _last_checks(self) -> list[Step]:
        """They read every file, so they have passed on the files that are released."""
        actions = {
            "manual": self._commands(["./lab", "test", *MANUAL_TESTS], ["./lab", "site"]),
            "packages": self._package,
            "ci": self._commands(["./lab", "test", "--all"]),
        }
        return [Step(name, action, ["."], part=bytes.decode) for name, action in actions.items()]

    def _release(self) -> list[Step]:
        heading = partial(edits.name_release, self.repository, self.version)
        guard = partial(edits.guard, self.repository, self.version, self.last)
        return [
            Step("release", heading, (), [edits.CHANGELOG], f"Release {self.version}", always_commits=True),
            Step("guard", guard, (), edits.GUARDS, f"Let the tests compare with release {self.version}"),
        ]

    def _commands(self, *commands: Sequence[str]) -> Callable[[], None]:
        def run() -> None:
            for command in commands:
                self.repository.run(*command)

        return run

    def _compute_missing(self) -> None:
        """A paper's notebook computes only the runs that no file has."""
        claims = [PurePosixPath(name) for name in self.repository.files(RECORDED)]
        if missing := [claim.stem for claim in claims if not (self.repository.root / JUDGED / claim.name).exists()]:
            self.repository.run("./lab", "claims", *missing)
        self.repository.run("./lab", "run", "--timeout", "0", "notebooks/papers")

    def _verify(self) -> None:
        try:
            self.repository.run("./lab", "verify", "--download", "--minutes", "60")
            self.repository.run("./lab", "verify", "--download", "--minutes", "10", "notebooks/atlas.ipynb")
        except Stop as failed:
            remedy = "If a difference is a correction, add it to CorrectedRule and the changelog, and commit"
            raise Stop(f"{failed}. {remedy}; only the results that it concerns are then computed again") from failed

    def _notebook(self, name: str) -> Step:
        """It reads what lies in its folder, except for other notebooks and their folders."""
        folder = PurePosixPath(name).parent
        others = {PurePosixPath(other) for other in self.repository.files(f"{folder}/*.ipynb")} - {PurePosixPath(name)}
        apart = {other if other.parent == folder else other.parent for other in others}
        text = self.repository.read(name)
        modules = [f"toolkit/{module}/src/main" for module, word in OPTIONAL.items() if word in text]
        reads = [*LEARNING, *modules, str(folder), *UNREAD, *(f":!{path}" for path in sorted(apart))]
        short = name.removeprefix("notebooks/").removesuffix(".ipynb")
        run = partial(self.repository.run, "./lab", "run", "--in-place", "--timeout", "0", name, LAB_STRICT="yes")
        return Step(f"notebooks:{short}", run, reads, [name], f"Execute {short} with {self.version}")

    def _draw(self) -> None:
        self.repository.run("./lab", "pictures")
        options = f"{os.environ.get('JDK_JAVA_OPTIONS', '')} -Dgrapevine.record=true".strip()
        self.repository.run("./lab", "test", "NotebookIndexTest", JDK_JAVA_OPTIONS=options)

    def _store(self) -> None:
        """Until the release is made, its files may be replaced."""
        for folder in self.repository.root.glob(f"toolkit/*/src/test/resources/stored/{self.version}"):
            shutil.rmtree(folder)
        self.repository.run(f"{STORED}/scripts/write.sh", self.version)

    def _review(self) -> str:
        start = self.repository.git("log", "-1", "--format=%H", "--", edits.VERSION)
        changed = self.repository.git("diff", "--name-only", start, "HEAD", "--", "notebooks/*.ipynb", "notebooks/*.md", IMAGES).splitlines()
        listed = "".join(f"\n  {name}" for name in changed) or " none"
        return (
            "look at the charts, read the texts against the numbers, and renew the pictures that are copies (see CONTRIBUTING.md).\n"
            f"Then commit, and go on.\nThese have changed:{listed}"
        )

    def _test(self, stages: Sequence[str]) -> None:
        files = map(PurePosixPath, self.repository.files(_stored(self.version)))
        tests = self.repository.files(JAVA_TESTS[0], ":(glob)toolkit/*/src/test/python/*.py")
        if any(file.name not in LISTS for file in files) and not any(f'"{self.version}"' in self.repository.read(test) for test in tests):
            raise Stop(f"the tests do not open the stored files of {self.version} yet; add them as {STORED}/README.md says")
        self.repository.run("./lab", "test", "--long", *stages)

    def _bare(self, debian: str) -> Callable[[], None]:
        def run() -> None:
            with tempfile.TemporaryDirectory(prefix="grapevine-bare-") as folder:
                self.repository.run(".ci/bare", f"{folder}/{debian}", debian)

        return run

    def _package(self) -> None:
        self.repository.run("./lab", "wheel")
        own = list(self.repository.root.glob("build/maven/*/bin/mvn"))
        self.repository.run(str(own[0]) if own else "mvn", "-B", "-q", "--strict-checksums", "-Prelease", "-DskipTests", "verify")


def _stored(version: str) -> str:
    return f":(glob)toolkit/*/src/test/resources/stored/{version}/**"
