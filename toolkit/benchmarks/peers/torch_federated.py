"""A round of FedAvg in PyTorch. Only the participants work, one after the other, on copies of the server's model."""

from __future__ import annotations

import multiprocessing
from collections.abc import Iterator
from itertools import pairwise
from typing import Any

import headline
import numpy as np
import torch
from headline import BATCH, CORES, PARTICIPANTS, SGD_RATE, WIDTHS, Form, counted
from numpy.typing import NDArray
from torch import Tensor, nn


class Federation:
    """The data, the server's model, and a sum of models for each worker, in memory that forked processes share."""

    def __init__(self, workers: int) -> None:
        self.images, self.labels = map(torch.as_tensor, headline.noise(headline.EXAMPLES))
        self.server = [torch.as_tensor(part).share_memory_() for part in headline.initial_model(WIDTHS)]
        self.sums = [torch.zeros(workers, *part.shape).share_memory_() for part in self.server]

    @torch.inference_mode()
    def train(self, worker: int, batches: NDArray[np.int64]) -> None:
        """Does the local steps of some participants, and sums their models."""
        for total in self.sums:
            total[worker] = 0
        for own in torch.as_tensor(batches):
            model = [part.clone() for part in self.server]
            x, y = (data.index_select(0, own.flatten()).split(BATCH) for data in (self.images, self.labels))
            for images, labels in zip(x, y, strict=True):
                descend(model, images, labels)
            for total, part in zip(self.sums, model, strict=True):
                total[worker] += part

    def average(self) -> None:
        for part, total in zip(self.server, self.sums, strict=True):
            torch.sum(total, 0, out=part).div_(PARTICIPANTS)


def descend(model: list[Tensor], x: Tensor, y: Tensor) -> None:
    """A step of SGD. The gradients are added to the weights within the products that compute them."""
    w1, b1, w2, b2, w3, b3 = model
    h1 = torch.addmm(b1, x, w1).relu_()
    h2 = torch.addmm(b2, h1, w2).relu_()
    d3 = torch.addmm(b3, h2, w3).softmax(1).sub_(y)
    d2 = torch.mm(d3, w3.T).mul_(h2.sign())
    d1 = torch.mm(d2, w2.T).mul_(h1.sign())
    for weights, biases, inputs, delta in (w1, b1, x, d1), (w2, b2, h1, d2), (w3, b3, h2, d3):
        weights.addmm_(inputs.T, delta, alpha=-SGD_RATE / BATCH)
        biases.sub_(delta.sum(0), alpha=SGD_RATE / BATCH)


def by_hand(threads: int) -> Form:
    torch.set_num_threads(threads)
    federation = Federation(1)

    def advance() -> None:
        federation.train(0, headline.federated_batches())
        federation.average()

    return Form(f"by hand, in place, {counted(threads, 'thread')}", advance, 1)


def serve(federation: Federation, worker: int, pipe: Any) -> None:
    """Trains the participants that the pipe sends, until it sends None."""
    while (batches := pipe.recv()) is not None:
        federation.train(worker, batches)
        pipe.send(worker)


def in_processes(workers: int) -> Iterator[Form]:
    """Each process trains its share of the participants. The processes end after the form has been timed."""
    torch.set_num_threads(1)
    federation, context = Federation(workers), multiprocessing.get_context("fork")
    pipes = []
    for worker in range(workers):
        ours, theirs = context.Pipe()
        context.Process(target=serve, args=(federation, worker, theirs), daemon=True).start()
        theirs.close()  # so that recv() fails if the process does
        pipes.append(ours)

    def advance() -> None:
        for pipe, batches in zip(pipes, np.array_split(headline.federated_batches(), workers), strict=True):
            pipe.send(batches)
        for pipe in pipes:
            pipe.recv()
        federation.average()

    yield Form(f"by hand, in place, {workers} processes", advance, 1)
    for pipe in pipes:
        pipe.send(None)


def plain_loop() -> Form:
    """As tutorials write it: a module, automatic differentiation and an optimizer."""
    torch.set_num_threads(1)
    images, one_hot = map(torch.as_tensor, headline.noise(headline.EXAMPLES))
    labels = one_hot.argmax(1)
    layers = [module for shape in pairwise(WIDTHS) for module in (nn.Linear(*shape), nn.ReLU())]
    model = nn.Sequential(*layers[:-1])
    optimizer = torch.optim.SGD(model.parameters(), lr=SGD_RATE)
    server = {name: part.clone() for name, part in model.state_dict().items()}

    def advance() -> None:
        total = {name: torch.zeros_like(part) for name, part in server.items()}
        for own in torch.as_tensor(headline.federated_batches()):
            model.load_state_dict(server)
            for batch in own:
                optimizer.zero_grad()
                nn.functional.cross_entropy(model(images[batch]), labels[batch]).backward()
                optimizer.step()
            for name, part in model.state_dict().items():
                total[name] += part
        server.update({name: part / PARTICIPANTS for name, part in total.items()})

    return Form("plain loop, 1 thread", advance, 1)


def forms(threads: list[int]) -> Iterator[Form]:
    if CORES > 1:  # first, since a process with threads must not fork
        yield from in_processes(min(CORES, PARTICIPANTS))
    yield plain_loop()
    for count in threads:
        yield by_hand(count)
