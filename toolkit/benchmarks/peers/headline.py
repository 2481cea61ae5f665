"""What the peers of ./lab bench Headline share: the settings of the rows, their data, and the timing.

A peer's script takes a row, the seconds of warm-up, the number of blocks and the seconds of a block.
It prints a line for each form: its name and the milliseconds per round of each block, separated by tabs.
"""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import Any, NamedTuple
from collections.abc import Callable

import numpy as np
from numpy.typing import NDArray

CORES = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
INPUTS, CLASSES = 784, 10
SGD_RATE = 0.1

# The rows klAdam, gossipSgd and readme: clients on a ring.
RING_CLIENTS, RING_BATCH, RING_EXAMPLES, TEST_EXAMPLES = 8, 32, 8000, 2000
RING_WIDTHS = (INPUTS, 64, CLASSES)
EVERY = 10  # rounds between two measurements
ADAM_RATE, B1, B2 = 0.01, 0.9, 0.999
LEAST = 1e-8 + 1 / RING_EXAMPLES  # eps and the precision of the prior

# The row federated.
CLIENTS, PARTICIPANTS, BATCH, LOCAL_STEPS, EXAMPLES = 100, 10, 10, 60, 60_000
WIDTHS = (INPUTS, 200, 200, CLASSES)

random = np.random.default_rng(0)


class Form(NamedTuple):
    """One way to write a row. A call of `advance` does `rounds` rounds, and returns when they are complete."""

    name: str
    advance: Callable[[], object]
    rounds: int


def noise(examples: int) -> tuple[NDArray[np.float32], NDArray[np.float32]]:
    """Images and one-hot labels."""
    images = random.random((examples, INPUTS), dtype=np.float32)
    return images, np.eye(CLASSES, dtype=np.float32)[np.arange(examples) % CLASSES]


def initial_model(widths: Sequence[int]) -> list[NDArray[np.float32]]:
    """For each layer its weights, shape (inputs, outputs), and its biases, shape (1, outputs)."""
    model = []
    for inputs, outputs in pairwise(widths):
        model.append((random.standard_normal((inputs, outputs)) / inputs**0.5).astype(np.float32))
        model.append(np.zeros((1, outputs), np.float32))
    return model


def ring_models() -> list[NDArray[np.float32]]:
    """The same initial model for all clients, who are the first axis."""
    return [np.stack([part] * RING_CLIENTS) for part in initial_model(RING_WIDTHS)]


def ring_weights() -> NDArray[np.float32]:
    """The mixing matrix W: a third for a client and for each neighbour."""
    one = np.eye(RING_CLIENTS, dtype=np.float32)
    return ((one + np.roll(one, 1, 0) + np.roll(one, -1, 0)) / 3).astype(np.float32)


def ring_batches() -> NDArray[np.int64]:
    """Indices of each client's own examples, shape (rounds, clients, batch)."""
    own = RING_EXAMPLES // RING_CLIENTS
    return random.integers(own, size=(EVERY, RING_CLIENTS, RING_BATCH)) + own * np.arange(RING_CLIENTS)[:, None]


def federated_batches() -> NDArray[np.int64]:
    """Chooses the participants of a round; returns indices of their examples, shape (participants, steps, batch)."""
    own = EXAMPLES // CLIENTS
    chosen = random.choice(CLIENTS, PARTICIPANTS, replace=False)
    return np.stack([own * i + random.permutation(own).reshape(LOCAL_STEPS, BATCH) for i in chosen])


def adam_factors(t: Any) -> tuple[Any, Any, Any]:
    """For step t >= 1: the factors of vhat and g^2 in the new vhat, and the bias correction of h."""
    return B2 * (1 - B2 ** (t - 1)) / (1 - B2**t), (1 - B2) / (1 - B2**t), 1 / (1 - B1**t)


def counted(number: int, word: str) -> str:
    return f"{number} {word}{'' if number == 1 else 's'}"


def block(form: Form, seconds: float) -> float:
    """Advances for this long, and at least once; returns the milliseconds per round."""
    start, calls = time.perf_counter(), 0
    while calls == 0 or time.perf_counter() - start < seconds:
        form.advance()
        calls += 1
    return 1000 * (time.perf_counter() - start) / (calls * form.rounds)


def main(library: str, forms: Callable[[str], Iterable[Form]]) -> None:
    """Times the forms of the row that the command line names, each before the next one is created."""
    row, warmup, blocks, seconds = sys.argv[1:]
    for form in forms(row):
        form.advance()  # compiles
        block(form, float(warmup))
        times = [block(form, float(seconds)) for _ in range(int(blocks))]
        print(f"{library}: {form.name}", *times, sep="\t", flush=True)
        del form  # with its data
