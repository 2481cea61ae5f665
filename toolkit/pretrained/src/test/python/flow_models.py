"""Writes the models of DataFlowTest. Run it in resources/torch-2.11, with that version of PyTorch."""

import torch
from torch import nn
from torch.nn import functional as F


def pooled(images: torch.Tensor) -> torch.Tensor:
    return F.avg_pool2d(images, 7).flatten(1)


class Listed(nn.Module):
    """Reaches a layer through a plain list, so that the file computes with a constant copy."""

    def __init__(self) -> None:
        super().__init__()
        self.first, self.last = nn.Linear(16, 8), nn.Linear(8, 10)
        self.fast = [self.first.weight, self.first.bias]

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return self.last(F.linear(pooled(x), *self.fast).tanh())


class HeadFirst(nn.Module):
    """Declares its head first, and ends with a product with a buffer."""

    def __init__(self) -> None:
        super().__init__()
        self.classifier, self.middle, self.encoder = nn.Linear(6, 10), nn.Linear(8, 6), nn.Linear(16, 8)
        self.register_buffer("scale", torch.ones(10))

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return self.classifier(self.middle(self.encoder(pooled(x)).tanh()).tanh()) * self.scale


class Spare(nn.Module):
    """Has an auxiliary head whose result is dropped, a layer without gradients, and one that acts only in place."""

    def __init__(self) -> None:
        super().__init__()
        self.fixed, self.added = nn.Linear(16, 8), nn.Linear(16, 4)
        self.out, self.auxiliary = nn.Linear(8, 10), nn.Linear(8, 3)

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        features = self.fixed(pooled(x)).detach().clone()
        features[:, :4].add_(self.added(pooled(x)))
        logits = self.out(features)
        self.auxiliary(features)
        return logits


class Steps(nn.Module):
    """Has two layers whose results are only compared or rounded, and one whose rounding lets the gradient pass."""

    def __init__(self) -> None:
        super().__init__()
        self.compared, self.rounded, self.passed = nn.Linear(16, 4), nn.Linear(16, 4), nn.Linear(16, 4)
        self.out = nn.Linear(4, 10)

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        h = self.passed(pooled(x))
        return self.out((self.compared(pooled(x)) > 0).float() + self.rounded(pooled(x)).round() + h + (h.sign() - h).detach())


class Tied(nn.Module):
    """Its output layer shares the weights of its first layer, and has a bias of its own."""

    def __init__(self) -> None:
        super().__init__()
        self.embedding, self.norm, self.out = nn.Embedding(10, 16), nn.LayerNorm(16), nn.Linear(16, 10)
        self.out.weight = self.embedding.weight

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        return self.out(self.norm(pooled(x)[:, :10] @ self.embedding.weight))


class Lstm(nn.Module):
    def __init__(self, uses_state: bool) -> None:
        super().__init__()
        self.lstm, self.out, self.uses_state = nn.LSTM(2, 4, batch_first=True), nn.Linear(4, 10), uses_state

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        steps, (hidden, _) = self.lstm(F.avg_pool2d(x, 14).flatten(1, 2))
        return self.out(hidden[-1] if self.uses_state else steps[:, -1])


class StackedStates(nn.Module):
    """Joins the final states of both layers."""

    def __init__(self) -> None:
        super().__init__()
        self.lstm, self.out = nn.LSTM(2, 4, num_layers=2, batch_first=True), nn.Linear(8, 10)

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        _, (hidden, _) = self.lstm(F.avg_pool2d(x, 14).flatten(1, 2))
        return self.out(torch.cat([hidden[0].view(-1, 4), hidden[1].view(-1, 4)], 1))


torch.manual_seed(0)
models = {
    "listed": Listed(),
    "head-first": HeadFirst(),
    "spare": Spare(),
    "tied-head": Tied(),
    "lstm-steps": Lstm(False),
    "lstm-state": Lstm(True),
    "lstm-joined": StackedStates(),
    "steps": Steps(),
}
for name, model in models.items():
    program = torch.export.export(
        model.train(), (torch.zeros(2, 1, 28, 28),), dynamic_shapes=({0: torch.export.Dim.DYNAMIC},)
    )
    for node in program.graph.nodes:
        node.meta.pop("stack_trace", None)
    torch.export.save(program, f"{name}.pt2")
print(models["lstm-joined"](torch.tensor([1.0, 5.0]).view(2, 1, 1, 1).expand(2, 1, 28, 28))[:, :2].tolist())
