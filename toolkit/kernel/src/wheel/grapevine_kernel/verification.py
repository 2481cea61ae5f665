"""The command verify: runs each notebook on its saved results, and lets the toolkit recompute a sample of them."""

import json
import re
import tempfile
import textwrap
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

import nbformat
from nbformat import NotebookNode
from nbformat.v4 import new_code_cell, new_notebook

from .runner import PLACE, UNREADABLE, Runner, error_of, find_notebooks, keep_places

SHIPPED = ("systems/results/claims", "papers")  # the claims take no time to read
READS_RESULTS = ("Reproduction", ".reuse(", "%load")  # a folder's other notebooks would only be run for nothing
VERIFICATION = "grapevine.lab.verify.Verification"
JUDGEMENTS = "grapevine.studies.internal.claims.JudgementChecks"
ROOM = 1.2  # a subject is begun only if the time left exceeds the longest reading so far by this factor
LAST_CHANCE = 30  # seconds; with fewer left, no later subject is counted on for an answer


@dataclass
class Tally:
    agreeing: int = 0
    different: int = 0
    failed: int = 0  # notebooks
    skipped: Counter[str] = field(default_factory=Counter)  # by reason
    lines: list[str] = field(default_factory=list)  # one for each result that was checked
    sampling: float = 0  # seconds

    def add(self, other: Tally) -> None:
        self.agreeing += other.agreeing
        self.different += other.different
        self.failed += other.failed
        self.skipped += other.skipped
        self.lines += other.lines

    def checked(self) -> int:
        return self.agreeing + self.different

    def __str__(self) -> str:
        skipped = sum(self.skipped.values())
        counts = f"{self.checked():,} of {self.checked() + skipped:,} saved results checked, {self.different:,} different"
        partly = sum(", to round " in line for line in self.lines)
        details = [f"{partly:,} of them only up to their first trained measurement"] if partly else []
        details += [f"{count:,} skipped: {reason}" for reason, count in self.skipped.most_common()]
        return "\n  ".join([counts, *details])


def find(names: Sequence[str], home: Path, output: Path) -> list[Path]:
    """Notebooks, scripts, and the published systems' judgements or their folder. Raises FileNotFoundError."""
    found = []
    for name in names or [str(home / name) for name in SHIPPED if (home / name).exists()] or ["."]:
        path = (Path(name) if Path(name).exists() else home / name).absolute()
        if _is_judgements(path) or (path.suffix == ".jsh" and path.is_file()):
            found.append(path)
        elif path.is_dir():
            judged = [folder for folder in sorted(path.rglob("claims")) if _is_judgements(folder)]
            notebooks = find_notebooks([name], home, output) if any(path.rglob("*.ipynb")) else []
            reading = [file for file in notebooks if any(word in file.read_text("utf-8", "replace") for word in READS_RESULTS)]
            if not reading and not judged:
                raise FileNotFoundError(f"no notebook in {name} reads saved results; name the notebook that uses Reproduction")
            found += reading + judged
        else:
            found += find_notebooks([name], home, output)
    return list(dict.fromkeys(found))


def _is_judgements(path: Path) -> bool:
    folder = path.parent if path.suffix == ".json" and path.is_file() else path
    return folder.is_dir() and folder.parts[-3:] == ("systems", "results", "claims")


def verify(subjects: Sequence[Path], seconds: float, seed: int) -> bool:
    """Prints the report. The time that one subject leaves goes to the later ones, and those that do not fit are left out."""
    end, total = time.monotonic() + seconds, Tally()
    reading, left_out = 0.0, 0  # the most seconds that a subject took to start its kernel and run its cells
    first = seed % len(subjects)  # so that another seed reaches those that were left out
    for done, subject in enumerate([*subjects[first:], *subjects[:first]]):
        begun, waiting = time.monotonic(), len(subjects) - done
        left = end - begun
        print(f"{subject.relative_to(Path.cwd()) if Path.cwd() in subject.parents else subject}:", flush=True)
        if total.checked() and left < ROOM * reading:
            print("  left out: the time was up\n", flush=True)
            left_out += 1
            continue
        insists = not total.checked() and (waiting == 1 or left < max(LAST_CHANCE, 2 * ROOM * reading))
        tally = _verify(subject, left / waiting, left, insists, seed)
        reading = max(reading, time.monotonic() - begun - tally.sampling)
        total.add(tally)
        print(flush=True)
    if len(subjects) > 1:
        print(f"In all: {total}")
    if left_out:
        print(f"  {left_out} of {len(subjects)} paths left out; name them, or give more --minutes")
    if total.different:
        files = dict.fromkeys(re.findall(r"(?m)^DIFFERS +([^,:]+)", "\n".join(total.lines)))
        print(f"Failed: the saved numbers in {', '.join(files)} are not what the code computes from the data here.")
    elif total.failed:
        print("Failed: not everything could be run.")
    elif not total.checked():
        print("Failed: nothing could be checked." + ("" if total.skipped else " No saved result was read."))
    else:
        print("Passed: all numbers that were recomputed agree with the saved ones up to rounding.")
    return total.checked() > 0 and not total.different and not total.failed


def _verify(subject: Path, share: float, most: float, insists: bool, seed: int) -> Tally:
    try:
        notebook, folder = _notebook(subject)
    except UNREADABLE as error:
        print(f"  cannot be read as a notebook: {error}")
        return Tally(failed=1)
    with tempfile.TemporaryDirectory() as temporary:
        file = Path(temporary, "report.json")
        first = f"{VERIFICATION}.start({share:f}, {most:f}, {json.dumps(insists)});"
        last = f"{VERIFICATION}.finish({seed}, {json.dumps(str(file))});"
        notebook.cells = [_cell(first, "before the first cell"), *notebook.cells, _cell(last, "after the last cell")]
        failure = Runner(folder, Path(temporary), "grapevine", 0, False, False).execute(notebook, folder)
        if failure:
            errors = [f"{cell.metadata[PLACE]}: {error_of(cell)}" for cell in notebook.cells if error_of(cell)]
            print(textwrap.indent(errors[0] if errors else failure, "  "))
            return Tally(failed=1)
        report = json.loads(file.read_text("utf-8"))
    tally = Tally(report["agreeing"], report["different"], 0, Counter(report["skipped"]), report["lines"], report["seconds"])
    print(textwrap.indent("\n".join([*report["lines"], str(tally)]), "  "))
    return tally


def _notebook(subject: Path) -> tuple[NotebookNode, Path]:
    """The cells that read the saved results, and the folder in which they run."""
    if subject.suffix == ".ipynb":
        notebook = nbformat.read(subject, as_version=4)
        keep_places(notebook)
        return notebook, subject.parent
    quoted = json.dumps(subject.as_posix(), ensure_ascii=False)
    code = f"%load {quoted}" if subject.suffix == ".jsh" else f"{JUDGEMENTS}.offer({quoted});"
    return new_notebook(cells=[_cell(code, subject.name)]), Path.cwd()


def _cell(code: str, place: str) -> NotebookNode:
    return new_code_cell(code, metadata={PLACE: place})
