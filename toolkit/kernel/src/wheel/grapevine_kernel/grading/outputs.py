"""Shortens or removes what a cell printed, without losing the verdicts of Check and Laws among a student's debugging output."""

import re
from itertools import groupby
from typing import Any

from nbformat import NotebookNode

# A verdict may follow text that was printed without a line end. The reason for a law stands in indented lines.
VERDICT = re.compile(r"Not yet:|Right\.$|(?:yes  |no   |-    )[a-z]|^Further failed checks")
REASON = re.compile(r" {8}\S")
PLACE = re.compile(r"cell \d+, line \d+")
MISSING = re.compile(r"cannot find symbol\s+symbol:\s+(\w+ (\w+))")
# A refused choice is quoted with its value, as in schedule(new CosineDecay(10)).
CHOSEN_VALUE = re.compile(r"(?<=\w)\(new .*?\)(?= [a-z]|;|, (?!new )[a-z]|$)")
# So many lines are kept at the start and at the end: of the verdicts, and of all. nbgrader's own limit is 1000.
KEPT_VERDICTS = 50
KEPT_LINES = 100
MOST_LINES = 500
# In the metadata of a hidden test: what the teacher's failed checks say.
FAILURES = "grapevine_failures"


def remember_failures(cell: NotebookNode, failed: list[dict[str, Any]]) -> None:
    """Takes the texts from the kernel's report, since an answer may print text that looks like a verdict."""
    if texts := list(dict.fromkeys(text for check in failed for text in check.get("texts", []))):
        cell.metadata[FAILURES] = texts[:KEPT_VERDICTS]


def hide_output(cell: NotebookNode, own: dict[str, str], earlier: list[NotebookNode]) -> None:
    """Leaves of a hidden test only its points, its verdicts, and an error's first line with its places in the student's own lines.

    What it printed or displayed may come from the answer, and show the test's inputs. Warnings and tracebacks quote it.
    """
    cell.outputs = [
        output
        for output in cell.outputs
        if output.output_type in ("execute_result", "error") or output.get("data") == {"text/plain": "Right."}
    ]
    errors = [output for output in cell.outputs if output.output_type == "error"]
    for error in errors:
        missing = MISSING.match(error.evalue)
        error.evalue = f"cannot find symbol: {missing[1]}" if missing else error.evalue.partition("\n")[0]
        if error.ename == "IllegalArgumentException":
            error.evalue = CHOSEN_VALUE.sub("(...)", error.evalue)
        causes = _compile_errors(missing[2], earlier, own) if missing else []
        error.traceback = [f"{error.ename}: {error.evalue}", *_own_lines(error, own), *causes]
    if texts := [text for text in cell.metadata.pop(FAILURES, []) if all(text != error.evalue for error in errors)]:
        cell.outputs.insert(0, NotebookNode(output_type="stream", name="stdout", text="\n".join(texts) + "\n"))


def _own_lines(error: NotebookNode, own: dict[str, str]) -> list[str]:
    places = dict.fromkeys(PLACE.findall("\n".join(error.traceback)))
    return [f"    at {at}: {own[at].strip()}" for at in places if at in own]


def _compile_errors(name: str, cells: list[NotebookNode], own: dict[str, str]) -> list[str]:
    """Why a name may be missing: the compile errors in the student's lines of the cells that have it."""
    lines = []
    for cell in cells:
        for error in cell.get("outputs", []):
            if error.get("ename") == "CompileError" and name in re.findall(r"\w+", cell.source) and (places := _own_lines(error, own)):
                lines += [f"a cell with {name} did not compile: {error.evalue.partition('\n')[0]}", *places]
    return lines


def shorten_output(cell: NotebookNode) -> None:
    outputs: list[NotebookNode] = []
    for name, run in groupby(cell.outputs, lambda output: output.get("name")):
        if name:
            outputs.append(NotebookNode(output_type="stream", name=name, text="".join(part.text for part in run)))
        else:
            outputs += run
    streams = [output for output in outputs if output.output_type == "stream"]
    lines = [(index, line) for index, stream in enumerate(streams) for line in stream.text.splitlines(keepends=True)]
    if len(lines) + len(streams) > MOST_LINES:
        kept = _lines_to_keep([line for _, line in lines])
        for stream in streams:
            stream.text = ""
        for is_kept, numbers in groupby(range(len(lines)), kept.__contains__):
            part = [lines[number] for number in numbers]
            for index, line in part if is_kept else [(part[0][0], f"[lines left out: {len(part):,}]\n")]:
                streams[index].text += line
    cell.outputs = [output for output in outputs if output.get("text") != ""]


def _lines_to_keep(lines: list[str]) -> set[int]:
    verdicts: list[int] = []
    for number, line in enumerate(lines):
        if VERDICT.search(line) or (verdicts[-1:] == [number - 1] and REASON.match(line)):
            verdicts.append(number)
    numbers = range(len(lines))
    return {*numbers[:KEPT_LINES], *numbers[-KEPT_LINES:], *verdicts[:KEPT_VERDICTS], *verdicts[-KEPT_VERDICTS:]}
