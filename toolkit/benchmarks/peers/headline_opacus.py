"""The rows of ./lab bench Headline and Networks that train with DP-SGD, in Opacus; headline.py explains the arguments.

A round is eight steps of one model, so Opacus neither mixes nor moves other clients' models through the cache. Its
Poisson batches are taken from a tensor, which is faster than its data loader.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterator

import openblas  # noqa: F401  # chooses OpenBLAS's kernels, before torch loads it
import torch
import torch_networks
from headline import CLASSES, CORES, INPUTS, RING_BATCH, RING_CLIENTS, Form, counted, main
from opacus import PrivacyEngine, __version__
from torch import nn
from torch.utils.data import DataLoader, TensorDataset

EXAMPLES, BATCH = 1000, 64  # of a client


def network(row: str) -> nn.Module:
    if row.endswith("Private"):
        return torch_networks.NETWORKS[row.removesuffix("Private")]()
    if row == "dpMlp":
        return nn.Sequential(nn.Flatten(), nn.Linear(INPUTS, 64), nn.ReLU(), nn.Linear(64, CLASSES))
    return nn.Sequential(
        *[nn.Conv2d(1, 6, 5, padding=2), nn.MaxPool2d(2), nn.ReLU()],
        *[nn.Conv2d(6, 16, 5), nn.MaxPool2d(2), nn.ReLU(), nn.Flatten()],
        *[nn.Linear(400, 120), nn.ReLU(), nn.Linear(120, 84), nn.ReLU(), nn.Linear(84, CLASSES)],
    )


def form(row: str, mode: str, threads: int) -> Form:
    torch.set_num_threads(threads)
    image, batch = (torch_networks.IMAGE, RING_BATCH) if row.endswith("Private") else ((1, 28, 28), BATCH)
    images, labels = torch.rand(EXAMPLES, *image), torch.arange(EXAMPLES) % CLASSES
    plain = network(row)
    model, optimizer, *rest = PrivacyEngine(accountant="rdp").make_private(
        module=plain,
        optimizer=torch.optim.SGD(plain.parameters(), lr=0.01),
        data_loader=DataLoader(TensorDataset(images, labels), batch_size=batch),
        noise_multiplier=1,
        max_grad_norm=1,
        grad_sample_mode=mode,
        poisson_sampling=False,
    )
    loss = rest[0] if mode == "ghost" else nn.CrossEntropyLoss()

    def advance() -> None:
        for _ in range(RING_CLIENTS):
            drawn = torch.rand(EXAMPLES) < batch / EXAMPLES
            optimizer.zero_grad()
            loss(model(images[drawn]), labels[drawn]).backward()
            optimizer.step()

    return Form(f"{mode}, {counted(threads, 'thread')}", advance, 1)


def forms(row: str) -> Iterator[Form]:
    for threads in sorted({1, CORES}):
        for mode in ("hooks", "ew", "ghost"):
            yield form(row, mode, threads)


if __name__ == "__main__":
    warnings.simplefilter("ignore")  # that the noise is not cryptographically secure, and neither is ours here
    torch.set_flush_denormal(True)
    torch_networks.keep_freed_memory()
    main(f"Opacus {__version__}", forms)
