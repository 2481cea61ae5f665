"""Writes models of five outputs for arrays of several layouts, with their data and PyTorch's results.

python layout_models.py ../resources/layouts
"""

import copy
import json
import sys
from pathlib import Path

import numpy as np
import torch
import torch.nn.functional as F
from exported_models import export
from torch import Tensor, nn


class ChannelsLast(nn.Module):
    """The view fails unless the channels are last in memory too."""

    def __init__(self) -> None:
        super().__init__()
        self.conv, self.head = nn.Conv2d(3, 5, (5, 6)), nn.Linear(90, 5)

    def forward(self, x: Tensor) -> Tensor:
        return self.conv(x.permute(0, 3, 1, 2)).flatten(1) + self.head(x.view(-1, 90))


def main(folder: Path) -> None:
    torch.manual_seed(0)
    cases: dict[str, tuple[nn.Module, tuple[int, ...]]] = {
        "signal": (nn.Sequential(nn.Conv1d(1, 3, 3), nn.Flatten(), nn.Linear(30, 5)), (1, 12)),
        "sequence": (nn.Sequential(nn.Linear(3, 2), nn.Tanh(), nn.Flatten(), nn.Linear(12, 5)), (6, 3)),
        "channels-last": (ChannelsLast(), (5, 6, 3)),
        "dense-last": (nn.Sequential(nn.Flatten(), nn.Linear(24, 5)), (2, 4, 3)),
        "flat": (nn.Linear(12, 5), (12,)),
    }
    expected = {}
    for name, (net, shape) in cases.items():
        x, y = torch.randn(8, *shape), torch.tensor([0, 1, 3, 4] * 2)
        export(folder / f"{name}.pt2", net, x)
        np.savez_compressed(folder / f"{name}.npz", x_train=x, y_train=y, x_test=x, y_test=y)
        stepped = copy.deepcopy(net)
        F.cross_entropy(stepped(x), y).backward()
        torch.optim.SGD(stepped.parameters(), lr=0.5).step()
        expected[name] = {"loss": F.cross_entropy(stepped(x), y).item(), "outputs": stepped(x)[0].tolist()}
    (folder / "expected.json").write_text(json.dumps(expected) + "\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
