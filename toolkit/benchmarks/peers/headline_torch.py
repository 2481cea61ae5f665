"""The rows of ./lab bench Headline, Field, Options and Networks in PyTorch alone; headline.py explains the arguments."""

from __future__ import annotations

from collections.abc import Iterator

import openblas  # noqa: F401  # chooses OpenBLAS's kernels, before torch loads it
import torch
import torch_federated
import torch_field
import torch_networks
import torch_options
import torch_patches
import torch_ring
import torch_transformer
from headline import CORES, Form, main


def forms(row: str) -> Iterator[Form]:
    if row in torch_field.ROWS:
        return torch_field.forms(row)
    if row in torch_networks.NETWORKS:
        return torch_networks.forms(row)
    if row == "transformer":
        return torch_transformer.forms()
    if row in torch_options.ROWS:
        return torch_options.forms(row)
    threads = sorted({1, min(2, CORES), CORES})
    if row.startswith("patch"):
        return torch_patches.forms(row, threads)
    return torch_federated.forms(threads) if row == "federated" else torch_ring.forms(row, threads)


if __name__ == "__main__":
    torch.set_flush_denormal(True)  # threads that start later inherit this
    main(f"PyTorch {torch.__version__.split('+')[0]}", forms)
