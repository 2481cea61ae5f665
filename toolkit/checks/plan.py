"""The jobs of ./lab test, in two tiers: the fast one, and the rest of what CI runs.

Long ones come first, so that the short ones fill the cores at the end.
"""

import os
import sys
from collections.abc import Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path

from check import CHECKS
from jobs import Job
from tools import FIRST_COMPILER, HERE, MAVEN, MODULES, SHORT_JVM, maven_environment, reactor

PYTHON_TESTS = {
    "browser": ["jupyterlab"],
    "homework": ["test_grading", "test_class", "homework", "exercises", "slides", "assignments", "test_student_copy"],
    "site": ["test_site"],
    "commands": ["lab_commands", "slow_downloads", "pip_commands", "edited_cells", "maven_downloads", "jdk_download", "gpu_download"],
}
LONG_PYTHON_TESTS = {
    "peers": ["peer_network"],
    "browser": [*PYTHON_TESTS["browser"], "colab_widgets"],
    "commands": [*PYTHON_TESTS["commands"], "killed_notebook", "paper_edits"],
}
DEFAULT_NOTEBOOKS = ["*.ipynb", "course/[0-9]*.ipynb"]
COSTLY_NOTEBOOKS = ["pretrained.ipynb", "communication.ipynb", "protocols.ipynb", "atlas.ipynb"]  # they take a minute or more
SHORTENED_NOTEBOOKS = ["explore.ipynb", "recipes.ipynb"]  # by their metadata, except in the long run
QUICK_START = "quickstart.ipynb"
TAUGHT_WARNINGS = {"LAB_WARNINGS": "taught"}  # only a cell with the metadata grapevine_warns may print one
SECOND_TIER_TAGS = "slow,download"
LEFT_OUT = """\
Left out: the Java tests tagged slow or download; the other notebooks; the tests of the browser, the grader, the site,
the commands and pip; the linters. ./lab test --rest runs these, and ./lab test --all runs both parts."""


class WrongName(Exception):
    """A name on the command line chooses no test."""


@dataclass(frozen=True)
class Plan:
    """Each method gives batches of jobs; a batch starts when the one before it has ended."""

    root: Path
    logs: Path
    long: bool
    at_a_time: int

    def fast(self) -> list[list[Job]]:
        core, *others = self._fast_java()
        return [[core, self._format("format"), self._quick_start("quickstart"), *others]]

    def rest(self) -> list[list[Job]]:
        return [self._beside_java([self._java(f"{module}-slow", module, "long", f"-Dgroups={SECOND_TIER_TAGS}") for module in MODULES])]

    def all(self) -> list[list[Job]]:
        return [*self.fast(), *self.rest()]

    def checks(self) -> list[list[Job]]:
        return [[*self._checks(), self._format("checks")]]

    def stages(self, names: Sequence[str]) -> list[list[Job]]:
        """These stages, or all without a name. A module's name stands for its tests of both tiers."""
        java = [self._java(module, module, "" if self.long else "long", alone=list(names) == [module]) for module in MODULES]
        jobs = [*self._beside_java(java), self._format("checks"), self._quick_start("notebooks")]
        if names or self.long:
            jobs.append(Job("comparison", "comparison", [sys.executable, HERE / "comparison.py"], shows_output=True))
        if not names:
            return [jobs]
        whole = {job.stage for job in jobs}
        jobs += [job for tier in self.all() for job in tier if job.stage not in whole]
        known = dict.fromkeys(job.stage for job in jobs)
        for name in names:
            if name not in known:
                raise WrongName(f"test needs names of test classes, or of the stages {', '.join(known)}; got {name}")
        return [list({job.name: job for job in jobs if job.stage in names}.values())]

    def quick(self) -> list[list[Job]]:
        return [[self._build(MODULES)], self._fast_java()]

    def named(self, names: Sequence[str]) -> list[list[Job]]:
        """The Java tests that Surefire's patterns choose, with long ones, in the modules that have them."""
        patterns = ",".join(names)
        modules = self._modules(patterns.split(","))
        return [[self._build(modules)], [self._java(module, module, "", *_only(patterns)) for module in modules]]

    def _fast_java(self) -> list[Job]:
        jobs = (self._java(module, module, f"{SECOND_TIER_TAGS},long", "-Dtest.withoutSpark") for module in MODULES)
        return [replace(job, should_be_fast=True) for job in jobs]

    def _beside_java(self, java: Sequence[Job]) -> list[Job]:
        """The modules' jobs, and all others of the second tier."""
        core, kernel, *others = java
        chosen = PYTHON_TESTS | (LONG_PYTHON_TESTS if self.long else {})
        python = [self._python(stage, name) for stage, names in chosen.items() for name in names]
        checks = [*self._checks(), self._own_tests()]
        return [core, kernel, *python, *checks, *others, *self._notebooks()]

    def _checks(self) -> list[Job]:
        check = [sys.executable, str(HERE / "check.py")]
        return [Job("checks", name, [*check, name]) for name in CHECKS]

    def _format(self, stage: str) -> Job:
        return Job(stage, "spotless", [*MAVEN, "spotless:check"], environment=maven_environment())

    def _modules(self, patterns: Sequence[str]) -> list[str]:
        chosen: set[str] = set()
        for pattern in patterns:
            if pattern and not pattern.startswith("!"):
                found = {module for module in MODULES if self._has(module, pattern)}
                if not found:
                    remedy = "name stages in a call of their own" if pattern.islower() else "a * stands for any letters"
                    raise WrongName(f"no test class has the name {pattern}; {remedy}")
                chosen |= found
        return [module for module in MODULES if module in chosen or not chosen]

    def _has(self, module: str, pattern: str) -> bool:
        name = pattern.partition("#")[0].partition("$")[0].removesuffix(".java").removesuffix(".class")
        if not name or name.startswith("%regex["):
            return True
        folder = self.root / "toolkit" / module / "src/test/java"
        wanted = "*/" + name.replace(".", "/").replace("**/", "*")
        classes = (file.relative_to(folder).with_suffix("").as_posix() for file in folder.rglob("*.java"))
        return any(fnmatchcase(f"/{found}", wanted) for found in classes)

    def _build(self, modules: Sequence[str]) -> Job:
        return Job("build", "build", [sys.executable, HERE / "rebuild.py", self.root, *modules])

    def _java(self, name: str, module: str, excluded_tags: str, *options: str, alone: bool = False) -> Job:
        # Maven finds the classes of other modules only after their phase compile, in which it has nothing to do here.
        built = [f"-D{step}.skip=true" for step in ("maven.main", "maven.resources", "mdep")]
        forks = max(1, self.at_a_time // (1 if alone else 2)) if module == "core" else 1
        command = [*MAVEN, *reactor([module]), "compile", "surefire:test", *built, f"-DforkCount={forks}"]
        command += [f"-Dtest.cache={os.environ['XDG_CACHE_HOME']}", "-Dmaven.test.redirectTestOutputToFile=false"]
        reports = self.logs / name
        command += [f"-Dtest.reports={reports}", f"-DtempDir=surefire-{name}"]  # two jobs of a module may run at a time
        command += [f"-DexcludedGroups={excluded_tags}", *options]
        if "long" in excluded_tags:
            command.append(f"-Dtest.jvm={' '.join(SHORT_JVM)}")
        return Job(name, name, command, reports, maven_environment())

    def _notebooks(self) -> list[Job]:
        folder = self.root / "notebooks"
        patterns = ["**/*.ipynb"] if self.long else DEFAULT_NOTEBOOKS
        left_out = {".ipynb_checkpoints", QUICK_START, *([] if self.long else COSTLY_NOTEBOOKS)}
        found = (path.relative_to(folder) for pattern in patterns for path in folder.glob(pattern))
        paths = sorted(found, key=lambda path: (path.parts[0] == "course", path))  # the lessons are short
        options = " ".join([*FIRST_COMPILER, os.environ.get("JDK_JAVA_OPTIONS", "")])
        environment = {"LAB_STRICT": "yes"} | ({} if self.long else {"JDK_JAVA_OPTIONS": options})
        own = {name: {"GRAPEVINE_SCALE": "notebook"} for name in SHORTENED_NOTEBOOKS if self.long}
        own |= {str(path): TAUGHT_WARNINGS for path in paths if path.parts[0] == "course"}
        return [
            Job("notebooks", str(path), [self.root / "lab", "run", "--solved", folder / path], None, environment | own.get(str(path), {}))
            for path in paths
            if left_out.isdisjoint(path.parts)
        ]

    def _quick_start(self, stage: str) -> Job:
        """It computes enough for Java's second compiler to pay off."""
        return Job(stage, QUICK_START, [self.root / "lab", "run"], None, {"LAB_STRICT": "yes"} | TAUGHT_WARNINGS)

    def _python(self, stage: str, name: str) -> Job:
        job = self._unittest(stage, name, self.root / "toolkit/kernel/src/test/python" / f"{name}.py")
        return job if self.long else replace(job, environment={"PYTHONPATH": str(HERE / "absent")})

    def _own_tests(self) -> Job:
        return self._unittest("checks", "test-tools", HERE / "test")

    def _unittest(self, stage: str, name: str, tests: Path) -> Job:
        reports = self.logs / name
        return Job(stage, name, [sys.executable, HERE / "unittest_xml.py", tests, reports], reports)


def _only(patterns: str) -> list[str]:
    """Maven's options for these tests, which the parent and other modules lack."""
    return [f"-Dtest={patterns}", "-Dsurefire.failIfNoSpecifiedTests=false"]
