"""Puts a student's answers and added cells into the assignment, whose order, tests and points stay the teacher's.

Cells are recognised by their metadata, then by their id, then by their text, and answers by their place. A copied test
counts once. An edited copy runs as an added cell, and is the answer if the original is not filled in. What a student
typed into a question stays, as an added cell. Stored outputs are discarded. An answer is missing if it is deleted,
empty or unchanged, or if only its comments or its placeholder were edited.
"""

import re
from collections import defaultdict
from dataclasses import dataclass, field

from nbformat import NotebookNode
from nbgrader.utils import compute_checksum, is_locked, is_solution

from .notebooks import CODE_STUB, clean_cell, grade_id, is_manual, is_test, label, without_hidden_tests

# In the metadata of a graded cell: the student wrote nothing that could earn its points.
NO_ANSWER = "grapevine_no_answer"
# In the metadata of a test: at least one answer of its exercise is missing.
INCOMPLETE = "grapevine_incomplete"
# In the metadata of a cell: the numbers of the lines that the student wrote. Checks in them decide no mark.
STUDENT_LINES = "grapevine_student_lines"
# Java's comments, and in the group what is not one: a text block, a string, a character, a word or a sign.
TOKEN = re.compile(
    r"//.*|/\*[\s\S]*?(?:\*/|\Z)"
    r"""|("{3}(?:\\[\s\S]|[^\\])*?"{3}|"(?:\\.|[^"\\])*"?|'(?:\\.|[^'\\])'|[\w$]+|\S)"""
)


@dataclass
class MergedSubmission:
    """The cells to run, and what the teacher should know about them."""

    cells: list[NotebookNode] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)


def merge(assignment: list[NotebookNode], submitted: list[NotebookNode]) -> MergedSubmission:
    """Changes neither argument. The assignment must be without its solutions."""
    matches = _match(assignment, submitted)
    added = _place_added_cells(assignment, submitted, matches)
    _keep_text_in_questions(assignment, submitted, matches, added)
    added_types = {cell.cell_type for cells in added.values() for cell in cells}
    places = {index for index, cells in added.items() if cells}
    merged = MergedSubmission()
    written: list[bool] = []  # for each merged cell: whether it holds code of the student
    for index, original in enumerate(assignment):
        name, is_code = grade_id(original), original.cell_type == "code"
        own = submitted[matches[index]] if index in matches else None
        if own is None and is_solution(original):
            own = _take_replacement(original, added, index)
            if own is not None:
                merged.notes.append(f"answer taken from an unlabelled cell: {name}")
        merged.cells += [mark_student_lines(clean_cell(cell.cell_type, cell, {})) for cell in added[index]]
        written += [cell.cell_type == "code" and bool(_code(cell)) for cell in added[index]]

        changed = own is not None and _is_changed(own, original)
        content = own if own is not None and changed and not is_locked(original) else original
        cell = clean_cell(original.cell_type, content, label(original))
        written.append(is_code and content is own)
        if is_solution(original) and not changed:
            merged.notes.append(f"missing answer: {name}")
            elsewhere = places & _answer_places(assignment, index) if is_manual(original) else original.cell_type in added_types
            cell.metadata[NO_ANSWER] = not elsewhere
            if is_code:  # a restored stub would replace what the student has declared elsewhere
                cell.source = "// This answer is missing." if own is None else own.source
        elif own is not None and is_locked(original) and changed and not _is_as_released(own):
            merged.notes.append(f"changed cell restored: {name}")
        merged.cells.append(mark_student_lines(cell, original.source))
    _mark_unanswered_tests(merged.cells, written)
    merged.cells += [clean_cell(cell.cell_type, cell, {}) for cell in added[len(assignment)]]
    return merged


def _answer_places(assignment: list[NotebookNode], answer: int) -> set[int]:
    """Where an added cell may be meant as this answer: from its question to the next answer or test, and at the very end."""
    texts = [index for index, cell in enumerate(assignment[:answer]) if cell.cell_type == "markdown" and not is_solution(cell)]
    later = [index for index, cell in enumerate(assignment) if index > answer and (is_solution(cell) or is_test(cell))]
    return {*range(max(texts, default=-1) + 1, min(later, default=len(assignment)) + 1), len(assignment)}


def mark_student_lines(cell: NotebookNode, given: str = "") -> NotebookNode:
    """Notes in a code cell which of its lines are not in the text that the teacher gave, and returns the cell."""
    known = {line.strip() for line in given.split("\n")}
    lines = [number for number, line in enumerate(cell.source.split("\n"), 1) if line.strip() not in known]
    if cell.cell_type == "code" and lines:
        cell.metadata[STUDENT_LINES] = lines
    return cell


def _mark_unanswered_tests(cells: list[NotebookNode], written: list[bool]) -> None:
    """An exercise is one or more answers in code, and the tests that follow them before the next such answer."""
    answers: list[bool] = []  # since the last test: whether each is filled in
    has_code = incomplete = unanswered = False
    for cell, is_own in zip(cells, written, strict=True):
        if is_test(cell):
            if answers:
                incomplete = unanswered = not all(answers)
            unanswered &= not has_code
            cell.metadata.update({NO_ANSWER: unanswered, INCOMPLETE: incomplete})
            answers, has_code = [], False
        elif cell.cell_type == "code":
            has_code |= is_own
            if is_solution(cell):
                answers.append(is_own)


def _code(cell: NotebookNode) -> list[str]:
    """The tokens of a cell, without comments and the stub."""
    return [token for token in TOKEN.findall(cell.source.replace(CODE_STUB, "")) if token]


def _is_changed(cell: NotebookNode, original: NotebookNode) -> bool:
    """Whether the student wrote something into a cell."""
    if cell.source.strip() in ("", original.source.strip(), without_hidden_tests(original).strip()):
        return False
    if not is_solution(original) or not grade_id(original):
        return True
    if original.cell_type == "code" and not is_manual(original) and _code(cell) in ([], _code(original)):
        return False
    # The course may have released another stub than ours.
    checksum: str = compute_checksum(clean_cell(original.cell_type, cell, label(original)))
    return checksum != label(cell).get("checksum")


def _is_as_released(cell: NotebookNode) -> bool:
    """Whether a cell still has the checksum that it was released with; the teacher may have changed it since."""
    try:
        return bool(compute_checksum(cell) == label(cell)["checksum"])
    except (AttributeError, KeyError, TypeError, ValueError):  # its metadata are lost or damaged
        return False


def _same_id(cell: NotebookNode, original: NotebookNode) -> bool:
    return bool(original.get("id") and cell.get("id") == original.id)


def _same_name(cell: NotebookNode, original: NotebookNode) -> bool:
    return bool(grade_id(original)) and grade_id(cell) == grade_id(original)


def _same_text(cell: NotebookNode, original: NotebookNode) -> bool:
    """Answers are left out, since their stubs look alike."""
    return not is_solution(original) and bool(cell.source.strip()) and not _is_changed(cell, original)


def _match(assignment: list[NotebookNode], submitted: list[NotebookNode]) -> dict[int, int]:
    """For each index in the assignment, the position of that cell in the submission, if it is there."""
    matches: dict[int, int] = {}
    free = dict(enumerate(submitted))
    for same in (_same_name, _same_id, _same_text):
        for index, original in enumerate(assignment):
            if index in matches:
                continue
            # Among copies: an answer that is filled in, or another cell that is not; then the original; then the first.
            copies = [
                (_is_changed(cell, original) != is_solution(original), not _same_id(cell, original), position)
                for position, cell in free.items()
                if same(cell, original)
            ]
            if copies:
                matches[index] = min(copies)[-1]
                del free[matches[index]]
    return matches


def shared_cells(assignment: list[NotebookNode], submitted: list[NotebookNode]) -> int:
    """How many of the assignment's cells a notebook has."""
    return len(_match(assignment, submitted))


def _place_added_cells(
    assignment: list[NotebookNode], submitted: list[NotebookNode], matches: dict[int, int]
) -> dict[int, list[NotebookNode]]:
    """The student's other cells, by the index of the assignment's cell that they come before."""
    indices = {position: index for index, position in sorted(matches.items(), key=lambda match: match[1])}
    answers = {index for index, cell in enumerate(assignment) if is_solution(cell)}
    stops = {len(assignment), *matches, *answers, *(index for index, cell in enumerate(assignment) if is_test(cell))}
    added: dict[int, list[NotebookNode]] = defaultdict(list)
    previous = -1
    for position, cell in enumerate(submitted):
        if position in indices:
            previous = indices[position]
            continue
        if not cell.source.strip() or any(_same_name(cell, old) and not _is_changed(cell, old) for old in assignment):
            continue
        place = min(stop for stop in stops if stop > previous)  # after restored cells that it may need
        following = next((index for later, index in indices.items() if later > position), -1)
        if following in answers and (following < place or (place in matches and previous not in answers)):
            place = following  # it was moved together with that answer
        added[place].append(cell)
    return added


def _keep_text_in_questions(
    assignment: list[NotebookNode], submitted: list[NotebookNode], matches: dict[int, int], added: dict[int, list[NotebookNode]]
) -> None:
    """What a student typed into a locked text may be an answer, so it becomes an added cell after that text."""
    for index, position in matches.items():
        original, own = assignment[index], submitted[position]
        if original.cell_type == "markdown" and is_locked(original) and not _is_as_released(own):
            known = {line.strip() for line in original.source.split("\n")} - {""}
            typed = "\n".join(line for line in own.source.split("\n") if line.strip() not in known).strip()
            if typed:
                added[index + 1].insert(0, clean_cell("markdown", NotebookNode({**own, "source": typed}), {}))


def _take_replacement(answer: NotebookNode, added: dict[int, list[NotebookNode]], index: int) -> NotebookNode | None:
    """Removes and returns the first added cell that stands in the place of a missing answer and has its type."""
    cells = added[index]
    for position, cell in enumerate(cells):
        if cell.cell_type == answer.cell_type:
            added[index], added[index + 1] = cells[:position], cells[position + 1 :] + added[index + 1]
            return cell
    return None
