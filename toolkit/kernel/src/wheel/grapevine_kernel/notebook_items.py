"""Finds the code that one figure or table of a notebook needs, for run --item."""

import re
from collections.abc import Sequence
from itertools import pairwise

from nbformat import NotebookNode

# The first argument of figure or of paper.table, or one of a helper that begins with Figure or Table.
ITEM = re.compile(r'(?:\bfigure\(\s*|\bpaper\.table\(\s*|\(\s*(?="(?:Figure|Table) [^":]*"))"([^"\n]+)"\s*,')
SWEEP = re.compile(r'\.run\(\s*"([a-z0-9.-]+)"\s*,')
NOT_CODE = re.compile(r'""".*?"""|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])\'|//[^\n]*|/\*.*?\*/', re.DOTALL)
BRACKETS = re.compile(r"\([^(){}]*\)|\{[^(){}]*\}")
# Outside all brackets: a name that gets a value, or that follows its type. A method's is followed by @, its brackets.
DECLARED = re.compile(
    r"(?<![\w.])(\w+)\s*[-+*/]?=(?!=)|\b(?:class|record|enum|interface)\s+(\w+)"
    r"|[\w>\]](?<!\belse)(?<!\bnew)(?<!\bdo)\s+(\w+\s*@|\w+(?=\s*;))"
)
ASSIGNED = re.compile(r"(?<![\w.])(\w+)\s*=\s*\1\b|(?<![\w.])(\w+)\.(?:put|add)\w*\(")
ALWAYS = re.compile(r"(?m)^\s*(%|import )")
GOES_ON = re.compile(r"\s*(?:[.;,]|(?:else|catch|finally)\b)")


class NoSuchItem(Exception):
    """A notebook has no figure or table of the name that --item gave."""


def cells_for(cells: Sequence[NotebookNode], item: str) -> list[NotebookNode]:
    """The first cell that makes the item, and before it those that declare what it needs, load files or import.

    The earlier cells lose their own figures and tables, and the declarations that nobody needs.
    """
    code = [cell for cell in cells if cell.cell_type == "code"]
    names = [[*ITEM.findall(cell.source), *SWEEP.findall(cell.source)] for cell in code]
    last = next((k for k, own in enumerate(names) if _key(item) in map(_key, own)), None)
    if last is None:
        known = dict.fromkeys(name for cell in code for name in ITEM.findall(cell.source))
        raise NoSuchItem(f"--item needs one of {'; '.join(known) or 'the figures and tables of a Reproduction'}, got '{item}'")
    kept, needed = [code[last]], _used(code[last].source)
    for cell in reversed(code[:last]):
        if _declared(cell.source) & needed or ALWAYS.search(cell.source):
            kept.append(NotebookNode({**cell, "source": _trimmed(cell.source, needed)}))
    return kept[::-1]


def _trimmed(source: str, needed: set[str]) -> str:
    """Adds the names that the rest uses to those needed. A statement that declares nothing stays, for its effect."""
    kept: list[str] = []
    for statement in reversed(_statements(source)):
        declared, code = _declared(statement), _code(statement).strip()
        only_shows = ITEM.search(statement) or code.startswith("display(") or not code.endswith((";", "}"))
        if declared & needed or ALWAYS.search(code) or not (declared or only_shows):
            kept.append(statement)
            needed |= _used(statement)
    return "".join(reversed(kept)).strip()


def _statements(source: str) -> list[str]:
    """Whole lines; statements that share one stay together."""
    code, cuts, depth = _code(source), [0], 0
    for line in re.finditer(r".*\n", code):
        depth += sum(map(line[0].count, "({[")) - sum(map(line[0].count, ")}]"))
        ends = line[0].rstrip().endswith((";", "}")) or line[0].startswith("%")
        if depth == 0 and ends and not GOES_ON.match(code, line.end()):
            cuts.append(line.end())
    return [source[start:end] for start, end in pairwise([*cuts, len(source)])]


def _code(source: str) -> str:
    """The same length, with spaces for comments and quotation marks for texts."""
    return NOT_CODE.sub(lambda found: (" " if found[0].startswith("/") else '"') * len(found[0]), source)


def _key(name: str) -> str:
    return re.sub(r"[\W_]+", "-", name.casefold()).strip("-")


def _used(source: str) -> set[str]:
    """Names that do not follow a dot. That of a method ends in @, since a variable may have the same."""
    names = re.findall(r"(\bnew\s+)?(?<![\w.])([^\W\d]\w*)(\s*\()?", _code(source))
    return {name + "@" if called and not new else name for new, name, called in names}


def _declared(source: str) -> set[str]:
    """The variables, methods and types that some code declares or changes."""
    code = outer = _code(source)
    while BRACKETS.search(outer):
        outer = BRACKETS.sub("@", outer)
    return {"".join(name.split()) for names in DECLARED.findall(outer) + ASSIGNED.findall(code) for name in names if name}
