"""The row transformer of ./lab bench Networks in PyTorch: gossip SGD with a small Llama, on random bytes."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import torch
from headline import Form
from torch import Tensor, nn
from torch_networks import RATE, in_processes, keep_freed_memory, mix

WIDTH, LAYERS, HEADS, CONTEXT, HIDDEN, BYTES = 64, 4, 4, 64, 176, 256
BATCH, PASSAGES, EPSILON = 8, 512, 1e-6
HALF = WIDTH // HEADS // 2
ANGLES = torch.outer(torch.arange(CONTEXT), 10_000 ** (-torch.arange(HALF) / HALF))
COS, SIN = torch.cat([ANGLES.cos(), ANGLES.cos()], 1), torch.cat([-ANGLES.sin(), ANGLES.sin()], 1)


class Layer(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.first, self.second = nn.RMSNorm(WIDTH, EPSILON), nn.RMSNorm(WIDTH, EPSILON)
        self.q, self.k, self.v, self.o = (nn.Linear(WIDTH, WIDTH, bias=False) for _ in range(4))
        self.gate, self.up = (nn.Linear(WIDTH, HIDDEN, bias=False) for _ in range(2))
        self.down = nn.Linear(HIDDEN, WIDTH, bias=False)

    def forward(self, x: Tensor) -> Tensor:
        h = self.first(x)
        q, k, v = (part(h).unflatten(2, (HEADS, -1)).transpose(1, 2) for part in (self.q, self.k, self.v))
        q, k = (torch.addcmul(part * COS, part.roll(HALF, 3), SIN) for part in (q, k))
        x = x + self.o(nn.functional.scaled_dot_product_attention(q, k, v, is_causal=True).transpose(1, 2).flatten(2))
        h = self.second(x)
        return x + self.down(nn.functional.silu(self.gate(h)) * self.up(h))


def transformer() -> nn.Module:
    layers = [Layer() for _ in range(LAYERS)]
    return nn.Sequential(nn.Embedding(BYTES, WIDTH), *layers, nn.RMSNorm(WIDTH, EPSILON), nn.Linear(WIDTH, BYTES, bias=False))


def serve(form: str, clients: int, pipe: Any) -> None:
    """Does a round whenever the pipe sends True."""
    torch.set_num_threads(1)
    keep_freed_memory()
    nets = [transformer() for _ in range(clients)]
    models = [list(net.parameters()) for net in nets]
    forwards = [torch.compile(net) if form == "compiled" else net for net in nets]
    passages = torch.randint(BYTES, (PASSAGES, CONTEXT + 1))
    while pipe.recv():
        for forward, model in zip(forwards, models, strict=True):
            batch = passages[torch.randint(PASSAGES, (BATCH,))]
            loss = nn.functional.cross_entropy(forward(batch[:, :-1]).flatten(0, 1), batch[:, 1:].flatten())
            gradient = torch.autograd.grad(loss, model)
            with torch.no_grad():
                torch._foreach_add_(model, gradient, alpha=-RATE)
        mix(models)
        pipe.send(True)


def forms() -> Iterator[Form]:
    for form in "eager", "compiled":
        yield from in_processes(serve, form)
