"""The rows of ./lab bench Field in PyTorch alone, from a plain loop to a process for each core."""

from __future__ import annotations

import multiprocessing
from collections.abc import Iterator
from typing import Any

import torch
from field import RATE, ROWS, Row, train
from headline import CORES, Form, counted
from torch import Tensor, nn
from torch_networks import keep_freed_memory

LARGE = 1 << 20  # weights of a dense layer whose gradient is not worth storing


class DescendingProduct(torch.autograd.Function):
    """x W', whose backward pass takes the step of SGD on W in place."""

    @staticmethod
    def forward(context: Any, x: Tensor, weights: Tensor) -> Tensor:
        context.x, context.weights = x, weights
        return x @ weights.T

    @staticmethod
    def backward(context: Any, derivatives: Tensor) -> tuple[Tensor, None]:
        back = derivatives @ context.weights
        context.weights.addmm_(derivatives.T, context.x, alpha=-RATE)
        return back, None


class DescendingLinear(nn.Module):
    def __init__(self, layer: nn.Linear) -> None:
        super().__init__()
        self.weight, self.bias = layer.weight.requires_grad_(False), layer.bias

    def forward(self, x: Tensor) -> Tensor:
        return DescendingProduct.apply(x, self.weight) + self.bias


def tuned(net: nn.Module, compiled: bool) -> nn.Module:
    """The same weights with the channels last, and the large dense layer trained in place; the layers before it may be compiled."""
    if not isinstance(net, nn.Sequential):
        return net
    net.to(memory_format=torch.channels_last)
    large = next(k for k, layer in enumerate(net) if isinstance(layer, nn.Linear) and layer.weight.numel() >= LARGE)
    return nn.Sequential(torch.compile(net[:large]) if compiled else net[:large], DescendingLinear(net[large]), *net[large + 1 :])


class Federation:
    """The data, the server's model and each worker's sum of models, in memory that all processes share."""

    def __init__(self, row: Row, workers: int) -> None:
        self.row = row
        self.examples, self.labels = row.noise(row.clients, row.examples)
        self.server = [part.detach().share_memory_() for part in row.network().parameters()]
        self.sums = [[torch.zeros_like(part).share_memory_() for part in self.server] for _ in range(workers)]

    def draw(self) -> Tensor:
        return torch.randperm(self.row.clients)[: self.row.participants]

    def train(self, net: nn.Module, clients: list[int], worker: int) -> None:
        weights = list(net.parameters())
        torch._foreach_zero_(self.sums[worker])
        for i in clients:
            with torch.no_grad():
                torch._foreach_copy_(weights, self.server)
            train(net, (part for part in weights if part.requires_grad), self.examples[i], self.labels[i])
            with torch.no_grad():
                torch._foreach_add_(self.sums[worker], weights)

    def average(self) -> None:
        for k, part in enumerate(self.server):
            torch.div(sum(own[k] for own in self.sums), self.row.participants, out=part)


def serve(federation: Federation, compiled: bool, worker: int, pipe: Any) -> None:
    torch.set_num_threads(1)  # after a fork, this makes a new pool
    keep_freed_memory()
    net = tuned(federation.row.network(), compiled)
    while (clients := pipe.recv()) is not None:
        federation.train(net, clients, worker)
        pipe.send(True)


def in_processes(row: Row, compiled: bool) -> Iterator[Form]:
    """Each process has one thread and its share of the participants. They end after the form has been timed."""
    workers, context = min(CORES, row.participants), multiprocessing.get_context("fork")
    federation, pipes = Federation(row, workers), []
    for worker in range(workers):
        ours, theirs = context.Pipe()
        context.Process(target=serve, args=(federation, compiled, worker, theirs)).start()
        theirs.close()  # so that recv() fails if the process does
        pipes.append(ours)

    def advance() -> None:
        for pipe, clients in zip(pipes, federation.draw().tensor_split(workers), strict=True):
            pipe.send(clients.tolist())
        for pipe in pipes:
            pipe.recv()
        federation.average()

    try:
        yield Form(f"{'compiled' if compiled else 'tuned'}, {counted(workers, 'worker')}", advance, 1)
    finally:
        for process in multiprocessing.active_children():
            process.terminate()


def plain_loop(row: Row) -> Form:
    torch.set_num_threads(CORES)
    federation, net = Federation(row, 1), row.network()

    def advance() -> None:
        federation.train(net, federation.draw().tolist(), 0)
        federation.average()

    return Form(f"plain loop, {counted(CORES, 'thread')}", advance, 1)


def forms(name: str) -> Iterator[Form]:
    torch.set_num_threads(1)  # a process with threads must not fork
    yield from in_processes(ROWS[name], False)
    if name != "lstm":  # which torch.compile leaves as it is
        yield from in_processes(ROWS[name], True)
    yield plain_loop(ROWS[name])
