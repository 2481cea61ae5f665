"""Reference of the training options, computed with torch.optim, one optimizer per client.

Writes resources/grapevine/training/reference.csv: each client's model after the last round of each case. Client i has
F_i(x) = 1/2 sum_k a_ik (x_k - c_ik)^2 and starts at zero. Run again after a change of the cases:
    python3 training_reference.py
"""
import csv
import math
import pathlib
from collections.abc import Callable

import torch

OUT = pathlib.Path(__file__).parent.parent / "resources" / "grapevine" / "training" / "reference.csv"
A = torch.tensor([[1, 0.5, 2], [0.3, 1.5, 1], [2, 1, 0.1], [0.7, 0.2, 1.2]], dtype=torch.float64)
C = torch.tensor([[1, -1, 0.5], [2, 0, -0.5], [-1, 1.5, 3], [0.2, -2, 1]], dtype=torch.float64)
SAMPLES, BATCH, ROUNDS = [5, 1, 8, 2], 2, 6
STAR = torch.tensor([[1, 1, 1, 1], [1, 3, 0, 0], [1, 0, 3, 0], [1, 0, 0, 3]], dtype=torch.float64) / 4
SERVER = torch.tensor([SAMPLES] * 4, dtype=torch.float64) / sum(SAMPLES)
THREE_STEPS = [3] * 4
TWO_EPOCHS = [2 * math.ceil(samples / BATCH) for samples in SAMPLES]

Optimizers = Callable[[torch.Tensor], torch.optim.Optimizer]


def sgd(momentum: float = 0, decay: float = 0, nesterov: bool = False) -> Optimizers:
    return lambda x: torch.optim.SGD([x], lr=0.05, momentum=momentum, weight_decay=decay, nesterov=nesterov)


def adam(x: torch.Tensor) -> torch.optim.Optimizer:
    return torch.optim.Adam([x], lr=0.05, weight_decay=0.1)


def train(
    make: Optimizers, weights: torch.Tensor, steps: list[int], clip: bool = False, reset: bool = False, mu: float = 0
) -> list[list[float]]:
    """Local steps, then averaging; mu is the strength of FedProx's pull."""
    models = [torch.zeros(3, dtype=torch.float64, requires_grad=True) for _ in SAMPLES]
    optimizers = [make(x) for x in models]
    for _ in range(ROUNDS):
        for i, x in enumerate(models):
            optimizer = make(x) if reset else optimizers[i]
            start = x.detach().clone()
            for _ in range(steps[i]):
                optimizer.zero_grad()
                (A[i] * (x - C[i]) ** 2 + mu * (x - start) ** 2).sum().div(2).backward()
                if clip:
                    torch.nn.utils.clip_grad_norm_(x, 1.5)
                optimizer.step()
        with torch.no_grad():
            for x, mixed in zip(models, weights @ torch.stack(models), strict=True):
                x.copy_(mixed)
    return [x.tolist() for x in models]


def fednova(beta: float, nesterov: bool = False) -> list[list[float]]:
    """Each change is divided by the sum of its gradients' coefficients, in closed form."""
    sums = [sum((1 - beta ** (left + nesterov)) / (1 - beta) for left in range(1, steps + 1)) for steps in TWO_EPOCHS]
    a = torch.tensor(sums, dtype=torch.float64)
    server = torch.zeros(3, dtype=torch.float64)
    for _ in range(ROUNDS):
        changes = []
        for i, steps in enumerate(TWO_EPOCHS):
            x = server.clone().requires_grad_()
            optimizer = sgd(beta, 0.1, nesterov)(x)
            for _ in range(steps):
                optimizer.zero_grad()
                (A[i] * (x - C[i]) ** 2).sum().div(2).backward()
                optimizer.step()
            changes.append((x.detach() - server) / a[i])
        server = server + (SERVER[0] @ a) * (SERVER[0] @ torch.stack(changes))
    return [server.tolist()] * 4


def main() -> None:
    cases = {
        "decay": train(sgd(decay=0.1), STAR, THREE_STEPS),
        "clipping": train(sgd(), STAR, THREE_STEPS, clip=True),
        "momentum": train(sgd(0.9), STAR, THREE_STEPS),
        "nesterov": train(sgd(0.9, nesterov=True), STAR, THREE_STEPS),
        "reset": train(sgd(0.9), STAR, THREE_STEPS, reset=True),
        "epochs": train(sgd(), SERVER, TWO_EPOCHS),
        "all": train(sgd(0.9, 0.1, nesterov=True), STAR, TWO_EPOCHS, clip=True),
        "all-server": train(sgd(0.9, 0.1), SERVER, TWO_EPOCHS, clip=True, reset=True),
        "adam": train(adam, STAR, TWO_EPOCHS, clip=True),
        "fedprox": train(sgd(decay=0.1), SERVER, TWO_EPOCHS, mu=0.5),
        "fedprox-momentum": train(sgd(0.9, 0.1), SERVER, TWO_EPOCHS, reset=True, mu=0.5),
        "fedprox-nesterov": train(sgd(0.9, nesterov=True), STAR, THREE_STEPS, mu=0.5),
        "fednova-momentum": fednova(0.9),
        "fednova-nesterov": fednova(0.9, nesterov=True),
    }
    with OUT.open("w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(["case", "client", "x0", "x1", "x2"])
        for name, models in cases.items():
            writer.writerows([name, i, *model] for i, model in enumerate(models))


if __name__ == "__main__":
    main()
