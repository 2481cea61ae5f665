"""What other files can see of a compiled class, read as chapter 4 of the JVM specification describes it."""

import re
from dataclasses import dataclass
from io import BytesIO

PRIVATE, INTERFACE, SYNTHETIC, ANNOTATION, ENUM = 0x2, 0x200, 0x1000, 0x2000, 0x4000
TEXT, LONG, DOUBLE, CLASS, STRING = 1, 5, 6, 7, 8  # kinds of constants
SIZES = {3: 4, 4: 4, LONG: 8, DOUBLE: 8, CLASS: 2, STRING: 2, 9: 4, 10: 4, 11: 4, 12: 4, 15: 3, 16: 2, 17: 4, 18: 4, 19: 2, 20: 2}
LISTS = {b"Exceptions", b"PermittedSubclasses"}  # attributes that hold a count, and then constants
VISIBLE = {b"ConstantValue", b"Deprecated", b"Signature", *LISTS}


@dataclass(frozen=True)
class ClassFile:
    name: bytes  # such as a/Outer$Inner
    source: bytes  # such as Outer.java
    parent: bytes
    is_interface: bool
    header: tuple[object, ...]  # its modifiers, supertypes and type parameters
    members: frozenset[tuple[bytes, str]]  # the word by which others use each, and its declaration

    @property
    def simple_name(self) -> bytes:
        return re.split(rb"[/$]", self.name)[-1]


def read_class(content: bytes) -> ClassFile:
    file = _Reader(content)
    flags, name, parent = file.number(), file.constant(), file.constant()
    simple_name = re.split(rb"[/$]", name)[-1]
    header: list[object] = [flags, parent, [file.constant() for _ in range(file.number())]]
    members = set()
    for are_methods in False, True:
        for _ in range(file.number()):
            access, word, kind, attributes = file.number(), file.constant(), file.constant(), file.attributes()
            if access & SYNTHETIC or word == b"<clinit>" or are_methods and access & PRIVATE:
                continue
            details = [] if access & PRIVATE else file.visible(attributes)  # a private field may still hide an inherited one
            unnamed = word == b"<init>" or access & ENUM  # a switch has to cover a new constant
            members.add((simple_name if unnamed else word, repr((word, access, kind, details))))
    attributes = file.attributes()
    nested = attributes.get(b"InnerClasses", b"")[2:]
    for start in range(0, len(nested), 8):
        inner, outer, word = file.constants(nested[start : start + 6])
        if inner == name:
            header.append(nested[start + 6 : start + 8])
        elif outer == name:
            members.add((word, "a class"))
    header += [file.visible(attributes), content if flags & ANNOTATION else None]
    (source,) = file.constants(attributes[b"SourceFile"])
    return ClassFile(name, source, parent, bool(flags & INTERFACE), tuple(header), frozenset(members))


class _Reader:
    def __init__(self, content: bytes) -> None:
        self._read = BytesIO(content[8:]).read
        self._pool = [(TEXT, b"")]
        count = self.number()
        while len(self._pool) < count:
            kind = self.number(1)
            entry = kind, self._read(self.number() if kind == TEXT else SIZES[kind])
            self._pool += [entry] * (2 if kind in (LONG, DOUBLE) else 1)

    def number(self, size: int = 2) -> int:
        return int.from_bytes(self._read(size), "big")

    def constant(self) -> bytes:
        return self._resolved(self._read(2))

    def constants(self, indices: bytes) -> list[bytes]:
        return [self._resolved(indices[start : start + 2]) for start in range(0, len(indices), 2)]

    def attributes(self) -> dict[bytes, bytes]:
        return {self.constant(): self._read(self.number(4)) for _ in range(self.number())}

    def visible(self, attributes: dict[bytes, bytes]) -> list[tuple[bytes, list[bytes]]]:
        return [(name, self.constants(value[2:] if name in LISTS else value)) for name, value in attributes.items() if name in VISIBLE]

    def _resolved(self, index: bytes) -> bytes:
        kind, value = self._pool[int.from_bytes(index, "big")]
        return self._resolved(value) if kind in (CLASS, STRING) else value
