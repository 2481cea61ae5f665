"""A round of FedAvg in JAX. Only the participants work; their local steps are one compiled loop."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any
from collections.abc import Callable

import headline
import jax
import jax.numpy as jnp
import numpy as np
from headline import PARTICIPANTS, SGD_RATE, Form, counted
from jax import Array

Model = list[Array]
Data = tuple[Array, Array]


def loss(model: Model, x: Array, y: Array) -> Array:
    w1, b1, w2, b2, w3, b3 = model
    logits = jax.nn.relu(jax.nn.relu(x @ w1 + b1) @ w2 + b2) @ w3 + b3
    return -(y * jax.nn.log_softmax(logits)).sum(1).mean()


def by_hand(model: Model, x: Array, y: Array) -> Model:
    """The gradient of the loss."""
    w1, b1, w2, b2, w3, b3 = model
    h1 = jax.nn.relu(x @ w1 + b1)
    h2 = jax.nn.relu(h1 @ w2 + b2)
    d3 = (jax.nn.softmax(h2 @ w3 + b3) - y) / len(x)
    d2 = (d3 @ w3.T) * (h2 > 0)
    d1 = (d2 @ w2.T) * (h1 > 0)
    return [g for inputs, d in ((x, d1), (h1, d2), (h2, d3)) for g in (inputs.T @ d, d.sum(0, keepdims=True))]


def trainer(gradient: Callable[[Model, Array, Array], Model], batched: bool) -> Callable[[Model, Data, Any], Model]:
    """Compiles the local steps of some participants, side by side or one after the other, and the sum of their models."""

    def step(model: Model, batch: Data) -> tuple[Model, None]:
        return [part - SGD_RATE * g for part, g in zip(model, gradient(model, *batch), strict=True)], None

    def train(server: Model, data: Data, batches: Array) -> Model:
        def client(own: Array) -> Model:
            return jax.lax.scan(step, server, (data[0][own], data[1][own]))[0]

        return [part.sum(0) for part in (jax.vmap(client)(batches) if batched else jax.lax.map(client, batches))]

    return jax.jit(train)


@jax.jit
def average(sums: list[Model]) -> Model:
    return [jnp.stack(parts).sum(0) / PARTICIPANTS for parts in zip(*sums, strict=True)]


def form(name: str, train: Callable[[Model, Data, Any], Model], devices: list[Any]) -> Form:
    """Each device trains its share of the participants; calls return at once, so the devices work side by side."""
    noise = headline.noise(headline.EXAMPLES)
    data = [jax.device_put(noise, device) for device in devices]
    server = jax.device_put(headline.initial_model(headline.WIDTHS), devices[0])

    def advance() -> None:
        nonlocal server
        shares = np.array_split(headline.federated_batches(), len(devices))
        copies = [jax.device_put(server, device) for device in devices]
        sums = [train(*arguments) for arguments in zip(copies, data, shares, strict=True)]
        server = jax.block_until_ready(average(jax.device_put(sums, devices[0])))

    return Form(f"{name}, {counted(len(devices), 'device')}", advance, 1)


def forms() -> Iterator[Form]:
    devices = jax.devices()
    yield form("grad, scan over steps, vmap", trainer(jax.grad(loss), batched=True), devices[:1])
    for count in sorted({1, len(devices)}):
        yield form("by hand, scan over steps", trainer(by_hand, batched=False), devices[:count])
