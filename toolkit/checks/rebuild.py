"""Keeps the compiled classes true to the sources: rebuild.py ROOT MODULE ... brings the tests of these modules up to date.

Each folder of classes has a record of what it was made from. While that holds, javac compiles only the edited files and those
that use what changed in them. Otherwise the folder is emptied, and Maven builds it.
The whole build of ./lab test is Maven's alone, between a call with --before-maven and one with --after-maven.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha256
from pathlib import Path
from xml.etree import ElementTree

from classfile import ClassFile, read_class
from tools import MODULES, SHORT_JVM, jdk, libraries, maven, reactor

RELEASE = ".//{*}maven.compiler.release"
STALE = ""  # in a record, instead of the digest of a source that has to be compiled again


@dataclass(frozen=True)
class Folder:
    """The main classes of a module, or its tests."""

    root: Path
    module: str
    kind: str  # main or test

    @property
    def home(self) -> Path:
        return self.root / "toolkit" / self.module

    @property
    def sources(self) -> Path:
        return self.home / "src" / self.kind

    @property
    def classes(self) -> Path:
        return self.home / "target" / ("classes" if self.kind == "main" else "test-classes")

    @property
    def record(self) -> Path:
        return self.classes.with_suffix(".json")

    @cached_property
    def files(self) -> dict[str, str]:
        """The digests of its sources and resources. They are taken before a build, so that an edit during it is seen later."""
        return {f"{part}/{name}": _digest([file]) for part in ("java", "resources") for name, file in _files(self.sources / part)}

    def upstream(self) -> list[Folder]:
        """The folders that it is compiled against, each after those that it needs itself."""
        used = ElementTree.parse(self.home / "pom.xml").findall("{*}dependencies/{*}dependency[{*}groupId='grapevine']/{*}artifactId")
        modules = [self.module] if self.kind == "test" else [str(name.text).partition("-")[2] or "core" for name in used]
        return _with_upstream(Folder(self.root, module, "main") for module in modules)

    def downstream(self) -> list[Folder]:
        return [folder for folder in _all_folders(self.root) if self in folder.upstream()]

    def recorded(self) -> dict[str, str]:
        """The files from which the classes were made."""
        return dict(json.loads(self.record.read_text("utf-8"))["files"])

    def is_known(self) -> bool:
        """Whether the classes, the poms and the JDK are those of the record."""
        return self.record.exists() and json.loads(self.record.read_text("utf-8"))["key"] == self._key()

    def changed(self) -> list[str]:
        recorded = self.recorded()
        return sorted(name for name in {*recorded, *self.files} if recorded.get(name) != self.files.get(name))

    def write_record(self, files: Mapping[str, str], known: bool = True) -> None:
        self.record.parent.mkdir(parents=True, exist_ok=True)
        new = self.record.with_suffix(".new")
        new.write_text(json.dumps({"key": self._key() if known else None, "files": files}), "utf-8")
        new.replace(self.record)

    def _key(self) -> str:
        poms = [self.root / "pom.xml", *sorted(self.root.glob("toolkit/*/pom.xml"))]
        classes = sorted(file for _, file in _files(self.classes) if file.endswith(".class"))
        times = [pom.stat().st_mtime_ns for pom in poms]  # by these, ./lab removes the libraries that Maven has copied
        return f"{os.path.realpath(shutil.which(jdk('javac')) or '')} {times} {_digest([*poms, *classes])}"

    def classes_by_source(self) -> dict[str, list[Path]]:
        found: dict[str, list[Path]] = {}
        for path, file in _files(self.classes):
            package, _, name = f"java/{path}".rpartition("/")
            if name.endswith(".class"):
                source = f"{package}/{name.removesuffix('.class').partition('$')[0]}.java"
                if source not in self.files and name != "package-info.class":  # a file's second class, or one of a deleted file
                    source = f"{package}/{read_class(Path(file).read_bytes()).source.decode()}"
                found.setdefault(source, []).append(Path(file))
        return found


def update(root: Path, modules: Sequence[str]) -> None:
    """Brings the tests of these modules up to date, and the classes that they need."""
    folders = _with_upstream(Folder(root, module, "test") for module in modules)
    if all(folder.is_known() for folder in folders):
        for folder in folders:
            if folder.changed() and "maven-compiler-plugin" in (folder.home / "pom.xml").read_text("utf-8"):
                break  # it has options of its own, such as JMH's generator
            _copy_resources(folder)
            while stale := folder.changed():
                _compile(folder, stale)
        else:
            return
    print("Maven builds", ", ".join(modules), flush=True)
    before_maven(folders)
    maven(root, *reactor(modules), "-T", "2", "test-compile", "dependency:build-classpath", "-Dmdep.outputFile=target/classpath")
    after_maven(folders)


def before_maven(folders: Sequence[Folder]) -> None:
    """Maven goes by the times of files, keeps deleted resources, and misses what an earlier build changed in another folder."""
    for folder in folders:
        if not folder.is_known() or folder.changed():
            for other in folder.downstream():
                other.record.unlink(missing_ok=True)
            if folder.classes.exists():
                shutil.rmtree(folder.classes)
        folder.write_record(folder.files, known=False)


def after_maven(folders: Sequence[Folder]) -> None:
    for folder in folders:
        folder.write_record(folder.recorded())


def _copy_resources(folder: Folder) -> None:
    changed = [name for name in folder.changed() if name.startswith("resources")]
    if changed:
        for name in changed:
            (folder.classes / Path(name).relative_to("resources")).unlink(missing_ok=True)
        maven(folder.home, "resources:resources" if folder.kind == "main" else "resources:testResources")
        folder.write_record(_updated(folder, changed))


def _updated(folder: Folder, names: Sequence[str]) -> dict[str, str]:
    """Its record, after these files were built or their remains removed."""
    files = {name: digest for name, digest in folder.recorded().items() if name not in names}
    return files | {name: folder.files[name] for name in names if name in folder.files}


def _compile(folder: Folder, names: Sequence[str]) -> None:
    """Compiles these files, and marks their users as stale, also in folders that are not needed now."""
    print(f"javac compiles {len(names)} of the {folder.kind} files of {folder.module}", flush=True)
    compiled = folder.classes_by_source()
    old = {file: file.read_bytes() for name in names for file in compiled.get(name, [])}
    for file in old:
        file.unlink()
    try:
        new = _javac(folder, [folder.sources / name for name in names if name in folder.files])
    except BaseException:
        _write_classes(old)  # the next attempt compares with them
        raise
    _write_classes(new)
    changes = [(old.get(file), new.get(file)) for file in {*old, *new} if old.get(file) != new.get(file)]
    users = _users([folder, *(other for other in folder.downstream() if other.record.exists())], changes)
    for other, stale in users.items():
        if other != folder:
            other.write_record(other.recorded() | dict.fromkeys(stale, STALE), other.is_known())
    folder.write_record(_updated(folder, names) | dict.fromkeys(users.get(folder, set()) - set(names), STALE))


def _javac(folder: Folder, sources: Sequence[Path]) -> dict[Path, bytes]:
    """The classes of these sources, by their places in the folder. The options are those that Maven gives."""
    if not sources:
        return {}
    pom = ElementTree.parse(folder.root / "pom.xml")
    options = [str(option.text) for option in pom.findall(".//{*}compilerArgs/{*}arg")]
    own = ElementTree.parse(folder.home / "pom.xml").findtext(RELEASE)
    options += ["--release", str(own or pom.findtext(RELEASE)), "-g", "-parameters", "-proc:none", "-encoding", "UTF-8"]
    jars = [jar for jar in libraries(folder.home).split(os.pathsep) if Path(jar).parent.name != "target"]  # not of modules
    class_path = os.pathsep.join([*(str(used.classes) for used in [folder, *folder.upstream()] if used.classes.exists()), *jars])
    with tempfile.TemporaryDirectory() as output:
        command = [jdk("javac"), *(f"-J{option}" for option in SHORT_JVM), *options, "-cp", class_path, "-sourcepath", output, "-d", output]
        subprocess.run([*command, *sources], check=True)
        return {folder.classes / name: Path(file).read_bytes() for name, file in _files(Path(output))}


def _write_classes(classes: Mapping[Path, bytes]) -> None:
    for file, content in classes.items():
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
        os.utime(file, (0, 0))  # older than its source, so that any build by Maven compiles the module again


def _users(folders: Sequence[Folder], changes: Iterable[tuple[bytes | None, bytes | None]]) -> dict[Folder, set[str]]:
    """The sources that may compile differently after these classes have changed, each from its old content to its new one.

    The user of a member names it and its class, in the source or in the class files. That does not hold for a supertype
    or for what is inherited, so then all files count.
    """
    uses: list[tuple[bytes, set[bytes]]] = []  # a class's name, and words of which a user has one
    altered: list[ClassFile] = []
    for before, after in changes:
        versions = [read_class(content) for content in (before, after) if content]
        old, new = versions[0], versions[-1]
        if re.search(rb"\$\d", new.name):  # anonymous or local
            continue
        if len(versions) == 1 and b"$" not in new.name:  # a nested class is a member of the outer one
            uses.append((new.simple_name, {new.simple_name}))
        elif old.header != new.header or new.is_interface and old.members != new.members:
            return _everything(folders)
        elif old.members != new.members:
            uses.append((new.simple_name, {word for word, _ in old.members ^ new.members}))
            altered.append(new)
    users: dict[Folder, set[str]] = {}
    for folder, name, contents in _contents(folders) if uses else ():
        text = b"\n".join(contents)
        if any(changed.name in content and read_class(content).parent == changed.name for changed in altered for content in contents[1:]):
            return _everything(folders)
        if any(_has_word(text, owner) and any(_has_word(text, word) for word in words) for owner, words in uses):
            users.setdefault(folder, set()).add(name)
    return users


def _everything(folders: Sequence[Folder]) -> dict[Folder, set[str]]:
    return {folder: {name for name in folder.files if name.startswith("java")} for folder in folders}


def _contents(folders: Sequence[Folder]) -> Iterator[tuple[Folder, str, list[bytes]]]:
    """Each source with its text, followed by its class files."""
    for folder, names in _everything(folders).items():
        compiled = folder.classes_by_source()
        for name in names:
            yield folder, name, [file.read_bytes() for file in (folder.sources / name, *compiled.get(name, []))]


def _has_word(text: bytes, word: bytes) -> bool:
    """In a class file, a word follows its length, which may look like a letter. So only its end is checked."""
    return word in text and bool(re.search(re.escape(word) + rb"(?!\w)", text))


def _with_upstream(folders: Iterable[Folder]) -> list[Folder]:
    return list(dict.fromkeys(needed for folder in folders for needed in (*folder.upstream(), folder)))


def _all_folders(root: Path) -> list[Folder]:
    modules = [module for module in MODULES if (root / "toolkit" / module / "pom.xml").exists()]
    return _with_upstream(Folder(root, module, "test") for module in modules)


def _files(folder: Path) -> Iterator[tuple[str, str]]:
    """Each by its path from the folder and by its whole path. What editors leave beside Java sources is left out."""
    for parent, _, names in os.walk(folder):
        for name in names:
            if folder.name != "java" or re.fullmatch(r"[^.]+\.java", name):
                yield f"{parent}/{name}".removeprefix(f"{folder}/"), f"{parent}/{name}"


def _digest(files: Iterable[str | Path]) -> str:
    digest = sha256()
    for file in files:
        with open(file, "rb") as content:
            digest.update(content.read())
    return digest.hexdigest()


if __name__ == "__main__":
    project, chosen = Path(sys.argv[1]), sys.argv[2:]
    try:
        if chosen[0].startswith("--"):
            {"--before-maven": before_maven, "--after-maven": after_maven}[chosen[0]](_all_folders(project))
        else:
            update(project, chosen)
    except subprocess.CalledProcessError:  # the compiler's or Maven's words are above
        sys.exit(1)
