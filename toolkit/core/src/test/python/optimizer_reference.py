"""Reference of AdamW and Muon, computed with torch.optim of PyTorch 2.9 or later, one optimizer per client.

Writes resources/grapevine/training/optimizers.csv: the models of two clients, who average after every three steps.
Client i has F_i(x) = 1/2 sum_k a_ik (x_k - c_ik)^2 and starts at zero, where x holds the tensors of SHAPES.
Muon computes in float64 instead of bfloat16, except in the case "bfloat16". Run again after a change of the cases:
    python3 optimizer_reference.py
"""
import csv
import math
import pathlib
from collections.abc import Callable
from typing import Any
from unittest import mock

import torch

OUT = pathlib.Path(__file__).parent.parent / "resources" / "grapevine" / "training" / "optimizers.csv"
SHAPES = {"wide": (2, 3), "bias": (2,), "tall": (4, 2), "conv": (2, 4), "inner": (2, 2), "out": (2, 2)}
SIZES = [math.prod(shape) for shape in SHAPES.values()]
K = torch.arange(2 * sum(SIZES), dtype=torch.float64).reshape(2, -1)
A, C = 1 + torch.cos(K) / 2, torch.sin(K * K)
RATE, STEPS, ROUNDS = 0.05, 3, 4

Optimizers = Callable[[dict[str, torch.Tensor]], list[torch.optim.Optimizer]]


def adamw(**options: Any) -> Optimizers:
    return lambda x: [torch.optim.AdamW(x.values(), lr=RATE, **options)]


def muon(left: str = "", rate: float = 1, decay: float = 0.01, **options: Any) -> Optimizers:
    def make(x: dict[str, torch.Tensor]) -> list[torch.optim.Optimizer]:
        own = [name for name in x if x[name].ndim == 2 and name != left]
        return [
            torch.optim.Muon([x[name] for name in own], lr=RATE, **options),
            torch.optim.AdamW([x[name] for name in x if name not in own], lr=rate * RATE, weight_decay=decay),
        ]

    return make


def flat(x: dict[str, torch.Tensor]) -> torch.Tensor:
    return torch.cat([tensor.flatten() for tensor in x.values()])


def train(make: Optimizers, reset: bool = False) -> list[float]:
    models = [{n: torch.zeros(s, dtype=torch.float64, requires_grad=True) for n, s in SHAPES.items()} for _ in A]
    kept = [make(x) for x in models]
    for _ in range(ROUNDS):
        for i, x in enumerate(models):
            optimizers = make(x) if reset else kept[i]
            for _ in range(STEPS):
                (A[i] * (flat(x) - C[i]) ** 2).sum().div(2).backward()
                for optimizer in optimizers:
                    optimizer.step()
                    optimizer.zero_grad()
        with torch.no_grad():
            for one, other in zip(models[0].values(), models[1].values(), strict=True):
                other.copy_(one.add_(other).div_(2))
    return flat(models[0]).tolist()


def main() -> None:
    cases = {"bfloat16": train(muon())}
    with mock.patch.object(torch, "bfloat16", torch.float64):
        cases |= {
            "adamw": train(adamw()),
            "adamw-options": train(adamw(weight_decay=0.3, betas=(0.8, 0.95)), reset=True),
            "muon": train(muon()),
            "muon-options": train(muon("out", 0.1, 0.5, momentum=0.5, nesterov=False, weight_decay=0.2)),
            "muon-matched": train(muon(adjust_lr_fn="match_rms_adamw"), reset=True),
        }
    with OUT.open("w", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([name, *x] for name, x in cases.items())


if __name__ == "__main__":
    main()
