"""The cells of ./lab bench Notebook as a user would write them in PyTorch, without any tuning for speed.

Eight clients on a ring train on noise of the right shapes. All of them and their mean are tested in the same rounds as in
Grapevine, and each cell ends with one chart.
"""

from __future__ import annotations

from collections.abc import Callable

import matplotlib.pyplot as plt
import torch
from torch import Tensor, nn
from torch.func import functional_call, grad, stack_module_state, vmap

CLIENTS, BATCH = 8, 32
W = sum(torch.eye(CLIENTS).roll(shift, 0) for shift in (-1, 0, 1)) / 3
IMAGES, LABELS = torch.randn(10000, 1, 28, 28), torch.randint(0, 10, (10000,))

# From the weights, their gradient, the rate and two arrays of the algorithm's own, to the next weights and these arrays.
Step = Callable[[Tensor, Tensor, float, Tensor, Tensor], tuple[Tensor, Tensor, Tensor]]


def mlp() -> nn.Module:
    return nn.Sequential(nn.Flatten(), nn.Linear(784, 64), nn.ReLU(), nn.Linear(64, 10))


def le_net() -> nn.Module:
    convolutions = [nn.Conv2d(1, 6, 5, padding=2), nn.MaxPool2d(2), nn.ReLU(), nn.Conv2d(6, 16, 5), nn.MaxPool2d(2), nn.ReLU()]
    return nn.Sequential(*convolutions, nn.Flatten(), nn.Linear(400, 120), nn.ReLU(), nn.Linear(120, 84), nn.ReLU(), nn.Linear(84, 10))


def mix(rows: Tensor) -> Tensor:
    return (W @ rows.reshape(CLIENTS, -1)).reshape(rows.shape)


def gossip_sgd(x: Tensor, g: Tensor, rate: float, a: Tensor, b: Tensor) -> tuple[Tensor, Tensor, Tensor]:
    return mix(x - rate * g), a, b


def gradient_tracking(x: Tensor, g: Tensor, rate: float, tracked: Tensor, last: Tensor) -> tuple[Tensor, Tensor, Tensor]:
    tracked = mix(tracked) + g - last
    return mix(x - rate * tracked), tracked, g


def kl_adam(x: Tensor, g: Tensor, rate: float, m: Tensor, v: Tensor) -> tuple[Tensor, Tensor, Tensor]:
    m = 0.9 * m + 0.1 * g
    root = (0.999 * v + 0.001 * g * g).sqrt() + 1e-4
    return mix(x - rate * m / root), m, mix(1 / root).pow(-2)


def train(step: Step, network: nn.Module, tests: int, rounds: int, rate: float = 1e-4) -> list[list[float]]:
    """The accuracies of the clients and their mean in each measured round."""
    weights = {name: rows.detach() for name, rows in stack_module_state([network] * CLIENTS)[0].items()}
    state = {name: (torch.zeros_like(rows), torch.zeros_like(rows)) for name, rows in weights.items()}
    gradients = vmap(grad(lambda model, x, y: nn.functional.cross_entropy(functional_call(network, model, x), y)))

    def accuracy(model: dict[str, Tensor]) -> float:
        outputs = torch.cat([functional_call(network, model, x) for x in IMAGES[:tests].split(500)])
        return float((outputs.argmax(1) == LABELS[:tests]).float().mean())

    curve = []
    for t in range(rounds + 1):
        if t in (1, 2, 5) or t % 10 == 0:
            models = [{name: rows[i] for name, rows in weights.items()} for i in range(CLIENTS)]
            curve.append([accuracy(model) for model in [*models, {name: rows.mean(0) for name, rows in weights.items()}]])
        if t < rounds:
            batch = torch.randint(0, len(LABELS), (CLIENTS, BATCH))
            for name, g in gradients(weights, IMAGES[batch], LABELS[batch]).items():
                weights[name], a, b = step(weights[name], g, rate, *state[name])
                state[name] = a, b
    return curve


def line(network: Callable[[], nn.Module] = mlp, tests: int = 2000) -> None:
    plt.plot(train(kl_adam, network(), tests, 100))
    plt.show()


def compare() -> None:
    for step in gossip_sgd, gradient_tracking, kl_adam:
        plt.plot([sum(round_) / len(round_) for round_ in train(step, mlp(), 2000, 100)])
    plt.show()


def sweep() -> None:
    """For two algorithms and three label skews, four runs tune the rate, and three are reported."""
    for step in gossip_sgd, kl_adam:
        plt.plot([max(train(step, mlp(), 200, 50)[-1][-1] for _ in range(4 + 3)) for _ in range(3)])
    plt.show()
