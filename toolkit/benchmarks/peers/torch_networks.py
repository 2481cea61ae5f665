"""The rows of ./lab bench Networks in PyTorch: gossip SGD with convolutional networks, on noise in the shape of CIFAR-10.

Each process has one thread and its share of the clients, and mixes only these, so nothing crosses processes.
python torch_networks.py NETWORK FILE.pt2 exports a network.
"""

from __future__ import annotations

import ctypes
import multiprocessing
import sys
from collections.abc import Iterator
from functools import partial
from itertools import pairwise
from typing import Any
from collections.abc import Callable

import torch
from headline import CLASSES, CORES, RING_BATCH, RING_CLIENTS, Form, counted
from torch import Tensor, nn

Norm = Callable[[int], nn.Module]
IMAGE, EXAMPLES, RATE = (3, 32, 32), 512, 0.001


class Residual(nn.Module):
    def __init__(self, before: int, after: int, norm: Norm) -> None:
        super().__init__()
        stride = after // before
        first, second = nn.Conv2d(before, after, 3, stride, 1, bias=False), nn.Conv2d(after, after, 3, 1, 1, bias=False)
        self.body = nn.Sequential(first, norm(after), nn.ReLU(), second, norm(after))
        projection = [nn.Conv2d(before, after, 1, stride, bias=False), norm(after)] if stride > 1 else []
        self.shortcut = nn.Sequential(*projection)

    def forward(self, x: Tensor) -> Tensor:
        return (self.body(x) + self.shortcut(x)).relu()


def residual_network(width: int, stages: int, blocks: int, norm: Norm) -> nn.Module:
    widths = [width] + [width << stage for stage in range(stages) for _ in range(blocks)]
    return nn.Sequential(
        *[nn.Conv2d(IMAGE[0], width, 3, 1, 1, bias=False), norm(width), nn.ReLU()],
        *[Residual(before, after, norm) for before, after in pairwise(widths)],
        *[nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(widths[-1], CLASSES)],
    )


def small_network(activation: Callable[[], nn.Module]) -> nn.Module:
    return nn.Sequential(
        *[nn.Conv2d(IMAGE[0], 6, 5), activation(), nn.MaxPool2d(2), nn.Conv2d(6, 16, 5), activation(), nn.MaxPool2d(2)],
        *[nn.Flatten(), nn.Linear(400, 120), activation(), nn.Linear(120, CLASSES)],
    )


NETWORKS: dict[str, Callable[[], nn.Module]] = {
    "relu": partial(small_network, nn.ReLU),
    "tanh": partial(small_network, nn.Tanh),
    "gelu": partial(small_network, nn.GELU),
    "mish": partial(small_network, nn.Mish),
    "resNet8": partial(residual_network, 16, 3, 1, partial(nn.GroupNorm, 8)),
    "resNet20": partial(residual_network, 16, 3, 3, partial(nn.GroupNorm, 8)),
    "resNet20BatchNorm": partial(residual_network, 16, 3, 3, nn.BatchNorm2d),
    "resNet18": partial(residual_network, 64, 4, 2, partial(nn.GroupNorm, 32)),
}


def keep_freed_memory() -> None:
    """As Grapevine's allocator does. Otherwise glibc returns each large tensor to the system, and its pages fault again."""
    if sys.platform == "linux":
        most_mappings, trim_threshold = -4, -1
        ctypes.CDLL(None).mallopt(most_mappings, 0)
        ctypes.CDLL(None).mallopt(trim_threshold, 2**31 - 1)


def mix(models: list[list[Any]]) -> None:
    """Each model becomes the mean of itself and its two neighbours on a ring."""
    with torch.no_grad():
        sums = [torch._foreach_add(models[i - 1], models[(i + 1) % len(models)]) for i in range(len(models))]
        for model, neighbours in zip(models, sums, strict=True):
            torch._foreach_add_(model, neighbours)
            torch._foreach_div_(model, 3)


def serve(network: str, form: str, clients: int, pipe: Any) -> None:
    """Does a round whenever the pipe sends True."""
    torch.set_num_threads(1)
    keep_freed_memory()
    layout = torch.contiguous_format if form == "eager" else torch.channels_last
    nets = [NETWORKS[network]().to(memory_format=layout) for _ in range(clients)]
    models = [list(net.parameters()) for net in nets]
    forwards = [torch.compile(net) if form == "compiled" else net for net in nets]
    images, labels = torch.rand(EXAMPLES, *IMAGE), torch.arange(EXAMPLES) % CLASSES
    while pipe.recv():
        for forward, model in zip(forwards, models, strict=True):
            batch = torch.randint(EXAMPLES, (RING_BATCH,))
            loss = nn.functional.cross_entropy(forward(images[batch].contiguous(memory_format=layout)), labels[batch])
            gradient = torch.autograd.grad(loss, model)
            with torch.no_grad():
                torch._foreach_add_(model, gradient, alpha=-RATE)
        mix(models)
        pipe.send(True)


def in_processes(work: Callable[..., None], form: str) -> Iterator[Form]:
    """The processes end after the form has been timed."""
    workers, context = min(CORES, RING_CLIENTS), multiprocessing.get_context("fork")
    pipes = []
    for worker in range(workers):
        ours, theirs = context.Pipe()
        context.Process(target=work, args=(form, len(range(worker, RING_CLIENTS, workers)), theirs)).start()
        theirs.close()  # so that recv() fails if the process does
        pipes.append(ours)

    def advance() -> None:
        for pipe in pipes:
            pipe.send(True)
        for pipe in pipes:
            pipe.recv()

    try:
        yield Form(f"{form}, {counted(workers, 'worker')}", advance, 1)
    finally:
        for process in multiprocessing.active_children():
            process.terminate()


def forms(network: str) -> Iterator[Form]:
    for form in "eager", "channels last", "compiled":
        if (network, form) != ("resNet18", "compiled"):  # which would take minutes
            yield from in_processes(partial(serve, network), form)


if __name__ == "__main__":
    example, any_batch = torch.zeros(2, *IMAGE), {0: torch.export.Dim.DYNAMIC}
    torch.export.save(torch.export.export(NETWORKS[sys.argv[1]]().train(), (example,), dynamic_shapes=(any_batch,)), sys.argv[2])
