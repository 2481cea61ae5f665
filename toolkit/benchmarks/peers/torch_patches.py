"""Gossip SGD and KL-Adam with patchResNet on a ring in PyTorch: convolutions as batched products, and autograd."""

from __future__ import annotations

from collections.abc import Iterator

import headline
import torch
from headline import ADAM_RATE, B1, LEAST, RING_BATCH, RING_CLIENTS, RING_EXAMPLES, Form, counted
from torch import Tensor
from torch.nn.functional import cross_entropy, layer_norm

CLASSES, SGD_RATE = 100, 0.01
PATCHES, PATCH = 64, 48  # an image is stored as 4x4 patches, ordered so that those of a later window are adjacent
LAYERS = ((PATCH, 32), (128, 64), (64, 64), (64, 64), (256, 128), (128, 128), (128, 128), (512, CLASSES))
W = torch.as_tensor(headline.ring_weights())


def initial_models() -> list[Tensor]:
    """For each layer its weights, scales and shifts, with the clients as the first axis; the last has no scales."""
    parts = []
    for inputs, outputs in LAYERS:
        parts += [torch.randn(inputs, outputs) * (2 / inputs) ** 0.5, torch.ones(1, outputs), torch.zeros(1, outputs)]
    del parts[-2]
    return [torch.stack([part] * RING_CLIENTS) for part in parts]


def logits(models: list[Tensor], x: Tensor) -> Tensor:
    def layer(k: int, h: Tensor) -> Tensor:
        weights, scales, shifts = models[3 * k : 3 * k + 3]
        h = torch.bmm(h.view(RING_CLIENTS, -1, weights.size(1)), weights)
        images = h.view(RING_CLIENTS * RING_BATCH, -1)
        return torch.addcmul(shifts, layer_norm(images, images.shape[1:]).view_as(h), scales)  # one group

    h = layer(0, x).relu_()
    for k in 1, 4:
        h = layer(k, h).relu_()
        h = (h + layer(k + 2, layer(k + 1, h).relu_())).relu_()
    return torch.baddbmm(models[-1], h.view(RING_CLIENTS, RING_BATCH, -1), models[-2])


def mix(a: Tensor) -> Tensor:
    return torch.mm(W, a.flatten(1)).view_as(a)


def kl_adam(m: Tensor, g: Tensor, state: list[Tensor], t: int) -> Tensor:
    """The equations of KlAdam for one array of parameters; the state is h, sqrt(vhat) and the variance."""
    h, root, _ = state
    old, new, correction = headline.adam_factors(t)
    h.lerp_(g, 1 - B1)
    scale = root.square_().mul_(old).addcmul_(g, g, value=new).sqrt_().add_(LEAST).reciprocal_()
    moved = torch.addcmul(m, h.add(m, alpha=1 / (RING_EXAMPLES * correction)), scale, value=-ADAM_RATE * correction)
    mean, s2 = mix(moved), mix(scale)
    state[2] = mix(moved.square_()).addcmul_(mean, mean, value=-1).add_(s2, alpha=1 / RING_EXAMPLES)
    state[1] = s2.reciprocal_().sub_(LEAST).clamp_(min=0)
    return mean


def form(adam: bool, threads: int) -> Form:
    torch.set_num_threads(threads)
    images, labels = torch.rand(RING_EXAMPLES, PATCHES, PATCH), torch.arange(RING_EXAMPLES) % CLASSES
    models = initial_models()
    states = [[torch.zeros_like(part) for _ in range(3)] for part in models]
    t = 0

    def advance() -> None:
        nonlocal t
        t += 1
        batch = torch.as_tensor(headline.ring_batches()[0]).flatten()
        leaves = [part.requires_grad_() for part in models]
        loss = cross_entropy(logits(leaves, images[batch]).flatten(0, 1), labels[batch]) * RING_CLIENTS
        gradients = torch.autograd.grad(loss, leaves)
        with torch.no_grad():
            for k, (m, g) in enumerate(zip(leaves, gradients, strict=True)):
                models[k] = kl_adam(m, g, states[k], t) if adam else mix(m.add_(g, alpha=-SGD_RATE))

    return Form(f"batched products, {counted(threads, 'thread')}", advance, 1)


def forms(row: str, threads: list[int]) -> Iterator[Form]:
    for count in threads:
        yield form(row == "patchKlAdam", count)
