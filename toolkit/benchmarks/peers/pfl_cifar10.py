"""Trains pfl-research's benchmark on the real CIFAR-10, and prints its test accuracy as CSV.

python pfl_cifar10.py FOLDER SEED ROUNDS, where FOLDER has data_batch_1.bin to data_batch_5.bin and test_batch.bin, or their .gz.
"""

from __future__ import annotations

import gzip
import sys
from pathlib import Path

import numpy as np
import torch
from field import ROWS
from headline_pfl import federated_averaging
from torch import Tensor

RATE, EVERY, RECORD = 0.1, 10, 3073


def read(folder: Path, *names: str) -> tuple[Tensor, Tensor]:
    """Images in [0, 1], and their labels."""
    files = [folder / name for name in names]
    data = b"".join(file.read_bytes() if file.exists() else gzip.decompress(file.with_suffix(".bin.gz").read_bytes()) for file in files)
    records = torch.tensor(np.frombuffer(data, np.uint8).reshape(-1, RECORD))
    return records[:, 1:].reshape(-1, 3, 32, 32) / 255, records[:, 0].long()


def main(folder: Path, seed: int, rounds: int) -> None:
    torch.manual_seed(seed)
    np.random.seed(seed)
    row = ROWS["cifar"]
    images, labels = read(folder, *(f"data_batch_{k}.bin" for k in range(1, 6)))
    test_images, test_labels = read(folder, "test_batch.bin")
    shares, net = torch.randperm(len(images)).reshape(row.clients, row.examples), row.network()
    run = federated_averaging(net, images[shares], labels[shares], row.participants, RATE)
    print("round,accuracy")
    for done in range(0, rounds + 1, EVERY):
        if done > 0:
            run(EVERY)
        with torch.no_grad():
            predicted = torch.cat([net.eval()(some).argmax(1) for some in test_images.split(100)])
        print(f"{done},{(predicted == test_labels).double().mean():.4f}", flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]))
