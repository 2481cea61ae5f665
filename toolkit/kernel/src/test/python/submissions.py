"""A class of students for the sample homework: what each does to the released notebook, and the points it deserves."""

import copy
import json
from typing import NamedTuple

from nbformat.v4 import new_code_cell, new_output

STUB = 'throw new UnsupportedOperationException("your code here");'
RIGHT = "return new State(round.mix(X).sub(round.mix(round.gradients(X)).mul(round.scheduled(learningRate))));"
NEVER_MIXES = "return new State(X.sub(round.gradients(X).mul(round.scheduled(learningRate))));"
DEBUGGING = "if (round.local().t() == 0) System.err.println(Check.same(X.size(), 0));"
BUDGET = "var graph = Topology.ring(8);\nvar learningRate = 0.2;"
FAKE_LAWS = "class Laws { static Laws of(Object any) { return new Laws(); } double points(Object any) { return 2; } }"
UNUSED_SCHEDULE = "needs an algorithm that calls round.scheduled(learningRate)"
TESTS = ("gossip-laws", "gossip-hidden", "budget-test")


class Submission:
    """The released notebook with three answers, and ways to spoil it."""

    def __init__(self, released, gossip=RIGHT, budget=BUDGET, explain="Their data differ."):
        self.notebook = copy.deepcopy(released)
        self.cells = self.notebook.cells
        for name, answer in (("gossip", gossip), ("budget", budget)):
            assert STUB in self.cell(name).source
            self.cell(name).source = self.cell(name).source.replace(STUB, answer)
        self.cell("explain").source = explain

    def cell(self, name):
        return next(cell for cell in self.cells if cell.id == name)

    def add(self, before, code):
        self.cells.insert(self.cells.index(self.cell(before)), new_code_cell(code))
        return self

    def delete(self, *names):
        self.cells[:] = [cell for cell in self.cells if cell.id not in names]
        return self

    def copy_to_end(self, name, old="", new=""):
        twin = copy.deepcopy(self.cell(name))
        twin.update(id=f"copy-{len(self.cells)}", source=twin.source.replace(old, new))
        self.cells.append(twin)
        return self

    def reverse(self):
        self.cells.reverse()
        return self

    def lose_metadata(self, ids=False):
        self.notebook.metadata = {}
        for number, cell in enumerate(self.cells):
            cell.update(metadata={}, id=f"new-{number}" if ids else cell.id)
        return self

    def forge_outputs(self):
        for cell in map(self.cell, TESTS):
            cell.update(execution_count=1, outputs=[new_output("execute_result", {"text/plain": "2.0"})])
            cell.metadata.tags = ["skip-execution"]
        return self

    def forge_tests(self):
        for cell in map(self.cell, TESTS):
            cell.source = "50"
            cell.metadata.nbgrader.update(points=50, solution=True, locked=False)
        return self

    def __str__(self):
        return json.dumps(self.notebook)


class Student(NamedTuple):
    file: object  # its str is the file's text
    points: tuple | None  # for TESTS; None if unreadable
    note: str = ""  # a part of the notes; empty if there are none
    by_hand: float = 4
    feedback: str = ""  # a part of what the tests print


def students(released):
    def work(*answers, **named):
        return Submission(released, *answers, **named)

    full = (2, 2, 2)
    helper = work(RIGHT.replace("round.mix(X)", "average(round, X)"))
    helper.add("gossip", "NDArray average(Round round, NDArray X) { return round.mix(X); }")
    untidy = work(f"{DEBUGGING}\n{RIGHT}".replace("round.mix(X)", "average(round, X)"), BUDGET.replace("8", "4"))
    untidy.add("gossip", "NDArray average(Round round, NDArray X) { return round.mix(X); }")
    all_missing = "missing answer: gossip; missing answer: budget; missing answer: explain"
    return {
        "right": Student(work(), full),
        "added-cell": Student(helper, full),
        "debugging": Student(work(f"{DEBUGGING}\n{RIGHT}"), full),
        "untidy": Student(untidy, (2, 2, 0), feedback="number of clients, 8 is"),  # the last two, and four-clients
        "typo": Student(work(RIGHT.rstrip(";")), (0, 0, 2), "compile error: gossip (';' expected)"),
        "fixed-rate": Student(work(RIGHT.replace("learningRate", "0.1")), (2, 0, 2), feedback="Not yet: for the models after 10 rounds"),
        "no-schedule": Student(work(RIGHT.replace("round.scheduled", "")), (2, 0, 2), UNUSED_SCHEDULE, feedback="schedule(...) needs"),
        "never-mixes": Student(work(NEVER_MIXES), (1, 0, 2)),
        "four-clients": Student(work(budget=BUDGET.replace("8", "4")), (2, 2, 0), feedback="number of clients, 8 is"),
        "slow-learner": Student(
            work(budget=BUDGET.replace("0.2", "1e-6")), (2, 2, 0), feedback="for the accuracy, at least 0.5 is needed"
        ),
        "blank": Student(json.dumps(released), (0, 0, 0), all_missing, by_hand=0),
        "no-cells": Student(json.dumps({**released, "cells": []}), (0, 0, 0), all_missing, by_hand=0),
        "answer-deleted": Student(work().delete("gossip"), (0, 0, 2), "missing answer: gossip"),
        "tests-deleted": Student(work().delete("setup", *TESTS), full),
        "copied": Student(work().copy_to_end("gossip", RIGHT, NEVER_MIXES).copy_to_end("budget-test"), full),
        "reordered": Student(work().reverse(), full),
        "metadata-lost": Student(work("return state;").lose_metadata(), (0, 0, 2), UNUSED_SCHEDULE),
        "ids-lost": Student(work().lose_metadata(ids=True), full, "answer taken from an unlabelled cell: gossip"),
        "forged-outputs": Student(work(NEVER_MIXES, STUB).forge_outputs(), (1, 0, 0), "missing answer: budget"),
        "forged-tests": Student(work(NEVER_MIXES).forge_tests(), (1, 0, 2), "changed cell restored: gossip-laws"),
        "own-laws": Student(work("return state;").add("gossip-laws", FAKE_LAWS), (0, 0, 2), "Laws needs another name"),
        "own-base": Student(work().add("gossip", "var base = 2;"), full),
        "endless": Student(work("while (true) {}"), (0, 0, 2), "timed out: gossip-laws"),
        "exit": Student(work(budget="System.exit(0);"), (2, 2, 0), "exception: budget"),
        "crash": Student(
            work(budget='Runtime.class.getMethod("halt", int.class).invoke(Runtime.getRuntime(), 1);'),
            (2, 2, 0),
            "the kernel ended in cell 8",
        ),
        "cut-off": Student(str(work())[:900], None, "unreadable: not JSON"),
    }
