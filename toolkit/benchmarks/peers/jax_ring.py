"""Gossip SGD and KL-Adam on a ring in JAX: compiled rounds that reuse their arrays, and gradients by hand."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any
from collections.abc import Callable

import headline
import jax
import jax.numpy as jnp
from headline import ADAM_RATE, B1, EVERY, LEAST, RING_BATCH, RING_CLIENTS, RING_EXAMPLES, SGD_RATE, Form
from jax import Array

Mix = Callable[[Array], Array]
Part = tuple[Array, ...]  # the state of one array of parameters, which comes first
Update = Callable[[Part, Array, Array, Mix], Part]
State = tuple[list[Part], Array]  # and the number of the next step


def gradients(models: list[Array], x: Array, y: Array) -> list[Array]:
    w1, b1, w2, b2 = models
    hidden = jax.nn.relu(x @ w1 + b1)
    dz = (jax.nn.softmax(hidden @ w2 + b2) - y) / RING_BATCH
    dh = (dz @ w2.mT) * (hidden > 0)
    return [x.mT @ dh, dh.sum(1, keepdims=True), hidden.mT @ dz, dz.sum(1, keepdims=True)]


def by_product(a: Array) -> Array:
    return (jnp.asarray(headline.ring_weights()) @ a.reshape(RING_CLIENTS, -1)).reshape(a.shape)


def by_neighbours(a: Array) -> Array:
    return (a + jnp.roll(a, 1, 0) + jnp.roll(a, -1, 0)) / 3


def gossip_sgd(part: Part, g: Array, t: Array, mix: Mix) -> Part:
    return (mix(part[0] - SGD_RATE * g),)


def kl_adam(part: Part, g: Array, t: Array, mix: Mix) -> Part:
    """The equations of KlAdam; the state is m, h, sqrt(vhat) and the variance."""
    (m, h, root, _), (old, new, correction) = part, headline.adam_factors(t)
    h = B1 * h + (1 - B1) * g  # (1)
    scale = 1 / (jnp.sqrt(old * root * root + new * g * g) + LEAST)  # N s2 of (3)
    m = m - ADAM_RATE * (correction * h + m / RING_EXAMPLES) * scale  # (2)
    mean, scale = mix(m), mix(scale)  # (4)
    return mean, h, jnp.maximum(1 / scale - LEAST, 0), scale / RING_EXAMPLES + mix(m * m) - mean * mean


@jax.jit
def measure(models: list[Array], x: Array, y: Array) -> list[Array]:
    """Accuracy and loss of all models and of their mean, and the squared distances to the mean."""
    means = [part.mean(0, keepdims=True) for part in models]
    w1, b1, w2, b2 = (jnp.concatenate(pair) for pair in zip(models, means, strict=True))
    logits = jax.nn.relu(jnp.einsum("xi,mih->mxh", x, w1) + b1) @ w2 + b2
    label = (logits * y).sum(-1)
    disagreement = jnp.stack([jnp.square(part - mean).sum() for part, mean in zip(models, means, strict=True)]).sum()
    return [(label >= logits.max(-1)).mean(1), (jax.nn.logsumexp(logits, -1) - label).mean(1), disagreement]


def one_round(update: Update, mix: Mix, state: State, data: tuple[Array, Array], batch: Array) -> State:
    parts, t = state
    G = gradients([part[0] for part in parts], data[0][batch], data[1][batch])
    return [update(part, g, t, mix) for part, g in zip(parts, G, strict=True)], t + 1


def scanned(step: Callable[..., State]) -> Callable[..., State]:
    """Several rounds in one compiled loop."""

    def rounds(state: State, data: tuple[Array, Array], batches: Array) -> State:
        return jax.lax.scan(lambda now, batch: (step(now, data, batch), None), state, batches)[0]

    return jax.jit(rounds, donate_argnums=0)


def looped(step: Callable[..., State]) -> Callable[..., State]:
    """Several rounds, each a call of the compiled round."""
    compiled = jax.jit(step, donate_argnums=0)

    def rounds(state: State, data: tuple[Array, Array], batches: Any) -> State:
        for batch in batches:
            state = compiled(state, data, batch)
        return state

    return rounds


def form(name: str, rounds: Callable[..., State], row: str) -> Form:
    data, test = jax.device_put((headline.noise(RING_EXAMPLES), headline.noise(headline.TEST_EXAMPLES)))
    moments = 0 if row == "gossipSgd" else 3
    parts = [(jnp.array(m), *(jnp.zeros_like(m) for _ in range(moments))) for m in headline.ring_models()]
    state: State = parts, jnp.ones((), jnp.float32)

    def advance() -> None:
        nonlocal state
        state = jax.block_until_ready(rounds(state, data, headline.ring_batches()))
        if row == "readme":
            jax.block_until_ready(measure([part[0] for part in state[0]], *test))

    return Form(name, advance, EVERY)


def forms(row: str) -> Iterator[Form]:
    update = gossip_sgd if row == "gossipSgd" else kl_adam
    for mixing, mix in ("W X", by_product), ("roll", by_neighbours):
        step = partial(one_round, update, mix)
        yield form(f"by hand, jit, {mixing}", looped(step), row)
        yield form(f"by hand, scan over rounds, {mixing}", scanned(step), row)
