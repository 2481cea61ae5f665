"""The rows of ./lab bench Options in PyTorch: 100 clients on a torus, with batched products and without compiling.

Unlike Grapevine, they overwrite their state and do not look for NaN, and the trimmed mean is the sum less the extremes,
which a huge forged value would spoil.
"""

from __future__ import annotations

import math
from collections.abc import Iterator

import headline
import torch
import torch_ring
from headline import RING_BATCH, SGD_RATE, Form
from torch import Tensor
from torch.nn import functional
from torch_networks import keep_freed_memory

ROWS = ("plain", "momentum", "quantized", "choco", "attack", "received", "relay", "send")
SIDE, CLIENTS, EXAMPLES, ATTACKERS = 10, 100, 6400, 5


class Torus:
    """The clients' models, with a method for the round of each row."""

    def __init__(self, by_hand: bool, sparse: bool) -> None:
        self.by_hand, self.sparse = by_hand, sparse
        grid = torch.arange(CLIENTS).view(SIDE, SIDE)
        self.near = torch.stack([grid] + [grid.roll(s, axis) for s in (1, -1) for axis in (0, 1)], -1).flatten(0, 1)
        self.weights = torch.zeros(CLIENTS, CLIENTS).scatter_(1, self.near, 0.2)
        self.images, self.labels = map(torch.as_tensor, headline.noise(EXAMPLES))
        self.model = [torch.as_tensor(part) for part in headline.initial_model(headline.RING_WIDTHS)]
        self.x = torch.cat([part.flatten() for part in self.model]).repeat(CLIENTS, 1)
        self.memory = torch.zeros_like(self.x)  # the momentum, or the neighbours' copies

    def parts(self, rows: Tensor) -> list[Tensor]:
        pieces = rows.split([part.numel() for part in self.model], 1)
        return [piece.view(CLIENTS, *part.shape) for piece, part in zip(pieces, self.model, strict=True)]

    def add_gradients(self, rows: Tensor, factor: float) -> Tensor:
        own = EXAMPLES // CLIENTS
        batch = torch.randint(own, (CLIENTS, RING_BATCH)) + own * torch.arange(CLIENTS)[:, None]
        x, y = (data.index_select(0, batch.flatten()).unflatten(0, batch.shape) for data in (self.images, self.labels))
        if not self.by_hand:
            w1, b1, w2, b2 = leaves = [part.detach().requires_grad_() for part in self.parts(self.x)]
            logits = torch.baddbmm(b2, torch.baddbmm(b1, x, w1).relu(), w2)
            loss = functional.cross_entropy(logits.flatten(0, 1), y.flatten(0, 1)) * CLIENTS
            for part, gradient in zip(self.parts(rows), torch.autograd.grad(loss, leaves), strict=True):
                part.add_(gradient, alpha=factor)
            return rows
        hidden, dh, dz = torch_ring.factors(self.parts(self.x), x, y)
        w1, b1, w2, b2 = self.parts(rows)
        for weights, biases, inputs, delta in (w1, b1, x, dh), (w2, b2, hidden, dz):
            weights.baddbmm_(inputs.mT, delta, alpha=factor)
            biases.add_(delta.sum(1, keepdim=True), alpha=factor)
        return rows

    def step(self) -> Tensor:
        return self.add_gradients(self.x, -SGD_RATE)

    def mix(self, rows: Tensor) -> Tensor:
        if self.sparse:
            return functional.embedding_bag(self.near, rows, mode="sum", per_sample_weights=torch.full(self.near.shape, 0.2))
        return self.weights @ rows

    def plain(self) -> None:
        self.x = self.mix(self.step())

    def momentum(self) -> None:
        self.add_gradients(self.memory.mul_(0.9).add_(self.x, alpha=1e-4), 1)
        self.x = self.mix(self.x.sub_(self.memory, alpha=SGD_RATE))

    def quantized(self) -> None:
        y = self.step()
        low = y.amin(1, keepdim=True)
        unit = (y.amax(1, keepdim=True) - low) / 255
        sent = (y - low).div_(unit).round_().mul_(unit).add_(low)
        y.add_(self.mix(sent).sub_(sent))

    def choco(self) -> None:
        change = self.step() - self.memory
        top = change.abs().topk(math.ceil(change.shape[1] / 10), sorted=False).indices
        self.memory.scatter_add_(1, top, change.gather(1, top))
        self.x.add_(self.mix(self.memory).sub_(self.memory), alpha=0.3)

    def attack(self) -> None:
        y, merged = self.step(), torch.empty_like(self.x)
        mean = y[ATTACKERS:].mean(0)
        y[:ATTACKERS] = mean - (y[ATTACKERS:] - mean).square_().mean(0).sqrt_()
        for near, row in zip(self.near, merged, strict=True):
            inbox = y.index_select(0, near)
            torch.sum(inbox, 0, out=row).sub_(inbox.amax(0)).sub_(inbox.amin(0)).div_(3)
        self.x = merged

    def received(self) -> None:
        """Message by message, as in the algorithm that Grapevine runs."""
        y = self.step().unbind()
        self.x = torch.stack([sum((y[j] for j in others), y[i]) / 5 for i, *others in self.near.tolist()])

    relay = send = received


def forms(row: str) -> Iterator[Form]:
    keep_freed_memory()
    torch.set_num_threads(headline.CORES)
    mixings = {", dense W": False, ", sparse W": True} if ROWS.index(row) < ROWS.index("attack") else {"": False}
    for name, by_hand in ("autograd", False), ("by hand", True):
        for mixing, sparse in mixings.items():
            yield Form(name + mixing, getattr(Torus(by_hand, sparse), row), 1)
