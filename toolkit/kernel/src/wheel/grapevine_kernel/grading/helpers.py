"""Makes tests use the methods and types of the teacher's locked cells, even if a student declares the same names.

What the teacher's own solution redefines, students may redefine too. A student's class cannot replace Math, Experiment,
Laws or Check. Before a test that prints a ranking, the helpers are always declared once more, which can reset variables
of their types.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from nbformat import NotebookNode
from nbformat.v4 import new_code_cell
from nbgrader.utils import is_locked

from .merge import TOKEN
from .notebooks import is_ranked, without_hidden_tests

# In the metadata of an inserted cell: the text that students may read, if its code comes from a hidden test.
PUBLIC_TEXT = "grapevine_public_text"
# These match the tokens of a statement that stand outside brackets, joined by blanks.
TYPE = re.compile(r"(?:^|[^.] )(?:class|interface|enum|record) ([\w$]+) (?:[^=]* )?\{ \}$")
METHOD = re.compile(
    r"[\w>\]](?<!\bnew) (?!(?:if|for|while|switch|try|catch|synchronized) )([\w$]+) \( \) (?:throws [^=]* )?\{ \}$"
)


class Declaration(NamedTuple):
    """A method or a type at the top level of a cell."""

    name: str
    text: str
    tokens: tuple[str, ...]


def declarations(source: str) -> Iterator[Declaration]:
    depth = start = 0
    tokens: list[str] = []
    outline: list[str] = []
    for match in TOKEN.finditer(source):
        token = match[1]
        if not token:
            continue
        if not tokens:
            start = match.start()
        tokens.append(token)
        depth = max(0, depth - (token in (")", "]", "}")))
        if depth == 0:
            outline.append(token)
        depth += token in ("(", "[", "{")
        if depth == 0 and token in (";", "}"):
            found = TYPE.search(" ".join(outline)) or METHOD.search(" ".join(outline))
            if found:
                yield Declaration(found[1], source[start : match.end()], tuple(tokens))
            tokens, outline = [], []


def helper_names(assignment: list[NotebookNode]) -> set[str]:
    """What only locked cells declare. The assignment must have its solutions: what they redefine, students may too."""
    names: dict[bool, set[str]] = defaultdict(set)
    for cell in assignment:
        if cell.cell_type == "code":
            names[bool(is_locked(cell))] |= {declaration.name for declaration in declarations(cell.source)}
    return names[True] - names[False]


def restore_helpers(cells: list[NotebookNode], names: set[str]) -> list[str]:
    """After a student has redefined a helper, inserts the teacher's before the next locked cell. Returns notes.

    Before a ranked test it inserts all, since an import or a loaded file can replace one without a visible declaration.
    """
    given: dict[str, list[tuple[Declaration, bool]]] = defaultdict(list)  # with whether students can see it
    replaced: list[str] = []
    notes: list[str] = []
    result: list[NotebookNode] = []
    for cell in cells:
        found = [d for d in declarations(cell.source) if d.name in names] if cell.cell_type == "code" else []
        if cell.cell_type == "code" and is_locked(cell):
            for name in dict.fromkeys(replaced + [name for name in given if given[name] and is_ranked(cell)]):
                result.append(_restoring_cell(name, given[name], f"restored-{len(result)}"))
            notes += [f"helper redefined: {name}" for name in replaced]
            replaced = []
            for declaration in found:
                given[declaration.name].append((declaration, declaration.text in without_hidden_tests(cell)))
        else:
            replaced += [d.name for d in found if given[d.name] and d.tokens != given[d.name][-1][0].tokens]
        result.append(cell)
    cells[:] = result
    return list(dict.fromkeys(notes))


def _restoring_cell(name: str, given: list[tuple[Declaration, bool]], cell_id: str) -> NotebookNode:
    heading = f"// The tests use the assignment's own {name}."
    cell: NotebookNode = new_code_cell("\n".join([heading, *(d.text for d, _ in given)]), id=cell_id)
    if not all(is_visible for _, is_visible in given):
        cell.metadata[PUBLIC_TEXT] = heading
    return cell
