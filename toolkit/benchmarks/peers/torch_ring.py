"""Gossip SGD and KL-Adam on a ring in PyTorch: batched products for all clients, and gradients by hand."""

from __future__ import annotations

from collections.abc import Iterator
from collections.abc import Callable

import headline
import torch
from headline import ADAM_RATE, B1, EVERY, LEAST, RING_BATCH, RING_EXAMPLES, SGD_RATE, Form, counted
from torch import Tensor

W = torch.as_tensor(headline.ring_weights())
Step = Callable[[Tensor, Tensor], None]  # a round on the clients' images and labels


def factors(models: list[Tensor], x: Tensor, y: Tensor) -> tuple[Tensor, Tensor, Tensor]:
    """The hidden units, and the loss's derivatives by the outputs of both layers."""
    w1, b1, w2, b2 = models
    hidden = torch.baddbmm(b1, x, w1).relu_()
    dz = torch.baddbmm(b2, hidden, w2).softmax(-1).sub_(y).div_(RING_BATCH)
    return hidden, torch.bmm(dz, w2.mT).mul_(hidden.sign()), dz


def gradients(models: list[Tensor], x: Tensor, y: Tensor) -> list[Tensor]:
    hidden, dh, dz = factors(models, x, y)
    return [torch.bmm(x.mT, dh), dh.sum(1, keepdim=True), torch.bmm(hidden.mT, dz), dz.sum(1, keepdim=True)]


def mix(a: Tensor, out: Tensor) -> Tensor:
    torch.mm(W, a.flatten(1), out=out.flatten(1))
    return out


def neighbour_mean(a: Tensor) -> Tensor:
    return (a + a.roll(1, 0) + a.roll(-1, 0)) / 3


def gossip_sgd(models: list[Tensor]) -> Step:
    """Adds the gradients to the weights within the product that computes them."""
    spare = [torch.empty_like(part) for part in models]

    def step(x: Tensor, y: Tensor) -> None:
        hidden, dh, dz = factors(models, x, y)
        for weights, biases, inputs, delta in (models[0], models[1], x, dh), (models[2], models[3], hidden, dz):
            weights.baddbmm_(inputs.mT, delta, alpha=-SGD_RATE)
            biases.sub_(delta.sum(1, keepdim=True), alpha=SGD_RATE)
        models[:], spare[:] = [mix(part, out) for part, out in zip(models, spare, strict=True)], list(models)

    return step


def kl_adam_in_place(models: list[Tensor]) -> Step:
    """The equations of KlAdam, without allocating arrays for them."""
    arrays = [[torch.zeros_like(part) for _ in range(5)] for part in models]
    t = 0

    def step(x: Tensor, y: Tensor) -> None:
        nonlocal t
        t += 1
        old, new, correction = headline.adam_factors(t)
        for m, g, (h, root, variance, moved, s2) in zip(models, gradients(models, x, y), arrays, strict=True):
            h.lerp_(g, 1 - B1)  # (1)
            root.square_().mul_(old).addcmul_(g, g, value=new).sqrt_().add_(LEAST).reciprocal_()  # N s2 of (3)
            torch.add(h, m, alpha=1 / (RING_EXAMPLES * correction), out=g)
            torch.addcmul(m, g, root, value=-ADAM_RATE * correction, out=moved)  # (2)
            mix(moved, m)  # (4)
            mix(root, s2)
            mix(moved.square_(), variance).addcmul_(m, m, value=-1).add_(s2, alpha=1 / RING_EXAMPLES)  # (4), (6)
            torch.reciprocal(s2, out=root).sub_(LEAST).clamp_(min=0)  # (5)

    return step


def kl_adam_update(m: Tensor, h: Tensor, root: Tensor, g: Tensor, adam: Tensor) -> tuple[Tensor, ...]:
    """The equations of KlAdam for one array of parameters; returns m, h, sqrt(vhat) and the variance."""
    h = B1 * h + (1 - B1) * g  # (1)
    scale = 1 / ((adam[0] * root * root + adam[1] * g * g).sqrt() + LEAST)  # N s2 of (3)
    m = m - ADAM_RATE * (adam[2] * h + m / RING_EXAMPLES) * scale  # (2)
    mean, scale = neighbour_mean(m), neighbour_mean(scale)  # (4)
    return mean, h, (1 / scale - LEAST).clamp(min=0), scale / RING_EXAMPLES + neighbour_mean(m * m) - mean * mean


def kl_adam_compiled(models: list[Tensor]) -> Step:
    """Fuses the element-wise work and the mixing. It needs a C++ compiler."""
    update = torch.compile(lambda parts, adam: [kl_adam_update(m, h, r, g, adam) for m, h, r, g in parts])
    moments = [(torch.zeros_like(part), torch.zeros_like(part)) for part in models]
    t = 0

    def step(x: Tensor, y: Tensor) -> None:
        nonlocal t
        t += 1
        parts = [(m, h, root, g) for m, (h, root), g in zip(models, moments, gradients(models, x, y), strict=True)]
        for k, (m, h, root, _) in enumerate(update(parts, torch.tensor(headline.adam_factors(t)))):
            models[k], moments[k] = m, (h, root)

    return step


def measure(models: list[Tensor], x: Tensor, y: Tensor) -> list[Tensor]:
    """Accuracy and loss of all models and of their mean, and the squared distances to the mean."""
    means = [part.mean(0, keepdim=True) for part in models]
    w1, b1, w2, b2 = (torch.cat(pair) for pair in zip(models, means, strict=True))
    hidden = torch.addmm(b1.flatten(), x, w1.transpose(0, 1).flatten(1)).relu_()  # one product for all models
    logits = torch.baddbmm(b2.mT, w2.mT, hidden.view(len(x), len(w1), -1).permute(1, 2, 0))  # (models, classes, x)
    label = (logits * y.T).sum(1)
    disagreement = torch.stack([(part - mean).square_().sum() for part, mean in zip(models, means, strict=True)]).sum()
    return [(label >= logits.amax(1)).float().mean(1), (logits.logsumexp(1) - label).mean(1), disagreement]


def form(name: str, algorithm: Callable[[list[Tensor]], Step], threads: int, measures: bool) -> Form:
    torch.set_num_threads(threads)
    images, labels = map(torch.as_tensor, headline.noise(RING_EXAMPLES))
    test_images, test_labels = map(torch.as_tensor, headline.noise(headline.TEST_EXAMPLES))
    models = [torch.as_tensor(part) for part in headline.ring_models()]
    step = algorithm(models)

    @torch.inference_mode()
    def advance() -> None:
        for batch in torch.as_tensor(headline.ring_batches()):
            x, y = (data.index_select(0, batch.flatten()).unflatten(0, batch.shape) for data in (images, labels))
            step(x, y)
        if measures:
            measure(models, test_images, test_labels)

    return Form(f"{name}, {counted(threads, 'thread')}", advance, EVERY)


def forms(row: str, threads: list[int]) -> Iterator[Form]:
    for count in threads:
        yield form("by hand, in place", gossip_sgd if row == "gossipSgd" else kl_adam_in_place, count, row == "readme")
    if row != "gossipSgd":  # last, since it fails without a compiler
        yield form("by hand, torch.compile", kl_adam_compiled, threads[-1], row == "readme")
