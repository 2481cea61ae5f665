"""Compares today's public API with a release's, by japicmp."""

from __future__ import annotations

import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from tools import SHORT_JVM, java_tools, jdk, libraries

NOT_SHIPPED = {"toolkit/benchmarks"}


def compatible(old: Path, new: Path) -> bool:
    """Whether programs for one built project link and compile with another, in every module that the old one shipped."""
    modules = {str(module.text) for module in ElementTree.parse(old / "pom.xml").findall("{*}modules/{*}module")}
    found = [line for module in sorted(modules - NOT_SHIPPED) for line in _breaks(_japicmp(old / module, new / module))]
    if found:
        print("lab: these changes break programs of the last release; deprecate and forward instead:", *found, sep="\n  ")
    return not found


def _japicmp(old: Path, new: Path) -> Element:
    with tempfile.NamedTemporaryFile(suffix=".xml") as report:
        command = [
            *(jdk("java"), *SHORT_JVM, "-cp", java_tools(), "japicmp.JApiCmp"),
            *("--old", str(_jar(old)), "--old-classpath", f"{_jar(old)}:{libraries(new)}"),
            *("--new", str(_jar(new)), "--new-classpath", f"{_jar(new)}:{libraries(new)}"),
            *("-a", "protected", "--exclude", "*.internal", "--no-annotations", "--xml-file", report.name),
        ]
        if subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode:
            raise SystemExit(f"lab: japicmp could not compare {new.name}; its words are above")
        return ElementTree.parse(report.name).getroot()


def _breaks(report: Element) -> Iterator[str]:
    """A line for each incompatible change in japicmp's report, with its class and member."""
    types = {owner.attrib["fullyQualifiedName"]: owner for owner in report.findall("classes/class")}
    for name, owner in types.items():
        if _unreachable(name, types):
            continue
        for element in owner.iter():
            for change in element.findall("compatibilityChanges/compatibilityChange"):
                kind, binary, source = (change.attrib[key] for key in ("type", "binaryCompatible", "sourceCompatible"))
                if "false" in (binary, source) and not _harmless(kind, element, types):
                    yield f"{name} {_signature(element)}".strip() + f": {kind}"


def _unreachable(name: str, types: dict[str, Element]) -> bool:
    """Whether it is a member of a type that is not public, and from which no public type inherits it."""
    outer = name.rpartition("$")[0]
    if not outer or outer in types:
        return False
    return not any(
        outer in (parent.get("fullyQualifiedName"), parent.get("superclassOld"))
        for other, element in types.items()
        if not other.startswith(outer + "$")
        for parent in (*element.findall("interfaces/interface"), *element.findall("superclass"))
    )


def _harmless(kind: str, element: Element, types: dict[str, Element]) -> bool:
    """Whether an interface has grown without giving its implementations a method to write."""
    if kind == "METHOD_ADDED_TO_INTERFACE":  # also said of a default method that overrides another
        return not _abstract(element)
    if kind == "METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE":  # also said if the type declares that method itself
        if element.get("changeStatus") == "NEW":  # no program of the release can extend it
            return True
        names = [parent.attrib["fullyQualifiedName"] for parent in element.findall("interfaces/interface")]
        if not names or not all(name in types for name in names):
            return False
        inherited = [method for name in names for method in types[name].iter("method")]
        known = [*element.iter("method"), *(method for method in inherited if not _abstract(method))]
        return set(map(_signature, inherited)) <= set(map(_signature, known))
    return kind in ("METHOD_NEW_DEFAULT", "METHOD_ABSTRACT_NOW_DEFAULT")


def _abstract(method: Element) -> bool:
    return method.find("modifiers/modifier[@newValue='NON_ABSTRACT']") is None


def _signature(member: Element) -> str:
    if member.tag not in ("method", "constructor"):
        return member.get("name", "")
    return f"{member.get('name')}({', '.join(parameter.attrib['type'] for parameter in member.iter('parameter'))})"


def _jar(module: Path) -> Path:
    pom = ElementTree.parse(module / "pom.xml")
    return module / "target" / f"{pom.findtext('{*}artifactId')}-{pom.findtext('{*}parent/{*}version')}.jar"
