"""The accuracies of docs/how-to/privacy.md in Opacus: eight clients on a ring, each with DP-SGD at epsilon = 3.

    python3 opacus_mnist.py FOLDER_WITH_MNIST
"""

from __future__ import annotations

import copy
import gzip
import statistics
import sys
import warnings
from pathlib import Path

import torch
from headline_opacus import network
from opacus import GradSampleModule
from opacus.accountants.utils import get_noise_multiplier
from opacus.optimizers import DPOptimizer
from torch import Tensor, nn

CLIENTS, BATCH, ROUNDS, CLIP, EPSILON, SEEDS = 8, 128, 300, 1.0, 3.0, 3
RATES = {"dpMlp": 4.0, "dpLeNet": 2.0}


def read(folder: Path, part: str) -> tuple[Tensor, Tensor]:
    def numbers(name: str, header: int) -> Tensor:
        return torch.frombuffer(bytearray(gzip.decompress((folder / name).read_bytes())[header:]), dtype=torch.uint8)

    images = numbers(f"{part}-images-idx3-ubyte.gz", 16).reshape(-1, 1, 28, 28) / 255
    return images, numbers(f"{part}-labels-idx1-ubyte.gz", 8).long()


def start(row: str) -> nn.Module:
    """With Grapevine's initialisation."""
    model = network(row)
    for layer in model.modules():
        if isinstance(layer, (nn.Linear, nn.Conv2d)):
            nn.init.kaiming_normal_(layer.weight)
            nn.init.zeros_(layer.bias)
    return model


def train(row: str, noise: float, images: Tensor, labels: Tensor) -> list[nn.Module]:
    first = start(row)
    models = [GradSampleModule(copy.deepcopy(first)) for _ in range(CLIENTS)]
    optimizers = [
        DPOptimizer(
            torch.optim.SGD(model.parameters(), lr=RATES[row]),
            noise_multiplier=noise,
            max_grad_norm=CLIP,
            expected_batch_size=BATCH,
        )
        for model in models
    ]
    shares = torch.randperm(len(labels)).chunk(CLIENTS)
    for _ in range(ROUNDS):
        for model, optimizer, share in zip(models, optimizers, shares, strict=True):
            drawn = share[torch.rand(len(share)) < BATCH / len(share)]
            optimizer.zero_grad()
            nn.functional.cross_entropy(model(images[drawn]), labels[drawn]).backward()
            optimizer.step()
        with torch.no_grad():
            for parts in zip(*(model.parameters() for model in models), strict=True):
                own = torch.stack(parts)
                for part, mixed in zip(parts, (own + own.roll(1, 0) + own.roll(-1, 0)) / 3, strict=True):
                    part.copy_(mixed)
    return [model.eval() for model in models]


def main(folder: Path) -> None:
    (images, labels), (test_images, test_labels) = read(folder, "train"), read(folder, "t10k")
    noise = get_noise_multiplier(
        target_epsilon=EPSILON,
        target_delta=1e-5,
        sample_rate=BATCH * CLIENTS / len(labels),
        steps=ROUNDS,
        epsilon_tolerance=0.001,
    )
    for row in RATES:
        accuracies = []
        for seed in range(SEEDS):
            torch.manual_seed(seed)
            models = train(row, noise, images, labels)
            with torch.no_grad():
                right = [(model(test_images).argmax(1) == test_labels).float().mean().item() for model in models]
            accuracies.append(statistics.mean(right))
        print(f"{row}: noise {noise:.4f}, {statistics.mean(accuracies):.4f} +- {statistics.stdev(accuracies):.4f}")


if __name__ == "__main__":
    warnings.simplefilter("ignore")  # that the noise is not cryptographically secure
    main(Path(sys.argv[1]))
