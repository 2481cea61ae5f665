"""The rows of ./lab bench Field in PyTorch: FedAvg with the networks on which federated simulators are compared.

python field.py ROW FILE.pt2 exports a row's network.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable
from typing import NamedTuple
from collections.abc import Callable

import torch
from torch import Tensor, nn

BATCH, RATE = 10, 0.01
CHARACTERS, LENGTH = 80, 80


def dropout_cnn() -> nn.Module:
    """ReLU follows the pooling, where it has less to do and gives the same result."""
    return nn.Sequential(
        *[nn.Conv2d(3, 32, 3), nn.ReLU(), nn.Conv2d(32, 64, 3), nn.MaxPool2d(2), nn.ReLU(), nn.Dropout(0.25)],
        *[nn.Flatten(), nn.Linear(12544, 128), nn.ReLU(), nn.Dropout(0.5), nn.Linear(128, 10)],
    )


def fed_avg_cnn() -> nn.Module:
    return nn.Sequential(
        *[nn.Conv2d(1, 32, 5, padding=2), nn.MaxPool2d(2), nn.ReLU()],
        *[nn.Conv2d(32, 64, 5, padding=2), nn.MaxPool2d(2), nn.ReLU()],
        *[nn.Flatten(), nn.Linear(3136, 512), nn.ReLU(), nn.Linear(512, 10)],
    )


class NextCharacter(nn.Module):
    """LEAF's network for Shakespeare."""

    def __init__(self) -> None:
        super().__init__()
        self.embedding = nn.Embedding(CHARACTERS, 8)
        self.lstm = nn.LSTM(8, 256, 2, batch_first=True)
        self.output = nn.Linear(256, CHARACTERS)

    def forward(self, text: Tensor) -> Tensor:
        return self.output(self.lstm(self.embedding(text))[0][:, -1])


class Row(NamedTuple):
    """A network, the shape of an example, and who trains it for one epoch on how many examples."""

    network: Callable[[], nn.Module]
    shape: tuple[int, ...]
    classes: int
    clients: int
    participants: int
    examples: int

    def noise(self, *counts: int) -> tuple[Tensor, Tensor]:
        """Examples and their labels, with these first axes."""
        size = (*counts, *self.shape)
        return torch.randint(CHARACTERS, size) if len(self.shape) == 1 else torch.rand(size), torch.randint(self.classes, counts)


ROWS = {
    "cifar": Row(dropout_cnn, (3, 32, 32), 10, 1000, 50, 50),
    "mnist": Row(fed_avg_cnn, (1, 28, 28), 10, 100, 10, 100),
    "lstm": Row(NextCharacter, (LENGTH,), CHARACTERS, 100, 10, 100),
}


def train(forward: Callable[[Tensor], Tensor], weights: Iterable[Tensor], examples: Tensor, labels: Tensor) -> None:
    """One client's epoch of SGD on these weights."""
    trained = list(weights)
    for x, y in zip(examples.split(BATCH), labels.split(BATCH), strict=True):
        gradient = torch.autograd.grad(nn.functional.cross_entropy(forward(x), y), trained)
        with torch.no_grad():
            torch._foreach_add_(trained, gradient, alpha=-RATE)


if __name__ == "__main__":
    row, any_batch = ROWS[sys.argv[1]], {0: torch.export.Dim.DYNAMIC}
    torch.export.save(torch.export.export(row.network().train(), (row.noise(2)[0],), dynamic_shapes=(any_batch,)), sys.argv[2])
