"""Writes PyTorch's gradients of ResNet-20 for ResNet20Test: python resnet20_reference.py > ../resources/models/resnet20.csv

Weights and images come from a formula, so the file needs only two numbers for each parameter: the norm of its gradient,
and the gradient's inner product with more numbers of that formula.
"""

from collections.abc import Callable
from itertools import pairwise

import torch
import torch.nn.functional as F
from torch import Tensor, nn

Norm = Callable[[int], nn.Module]
BATCH, CLASSES = 4, 10


class Basic(nn.Module):
    def __init__(self, before: int, after: int, norm: Norm) -> None:
        super().__init__()
        stride = after // before
        first, second = nn.Conv2d(before, after, 3, stride, 1, bias=False), nn.Conv2d(after, after, 3, 1, 1, bias=False)
        self.body = nn.Sequential(first, norm(after), nn.ReLU(), second, norm(after))
        projection = [nn.Conv2d(before, after, 1, stride, bias=False), norm(after)] if stride > 1 else []
        self.shortcut = nn.Sequential(*projection)

    def forward(self, x: Tensor) -> Tensor:
        return F.relu(self.body(x) + self.shortcut(x))


def resnet20(norm: Norm) -> nn.Module:
    widths = [16] * 4 + [32] * 3 + [64] * 3
    blocks = [Basic(before, after, norm) for before, after in pairwise(widths)]
    first = [nn.Conv2d(3, 16, 3, 1, 1, bias=False), norm(16), nn.ReLU()]
    return nn.Sequential(*first, *blocks, nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(64, CLASSES))


def numbers(count: int, factor: int) -> Tensor:
    """Irregular numbers in [-1/2, 1/2), which float32 holds exactly."""
    k = torch.arange(count)
    return (k * k * factor % 65521).double() / 65536 - 0.5


def main() -> None:
    norms: dict[str, Norm] = {"resNet20": lambda channels: nn.GroupNorm(8, channels), "resNet20BatchNorm": nn.BatchNorm2d}
    for name, norm in norms.items():
        net = resnet20(norm).double()
        size = sum(parameter.numel() for parameter in net.parameters())
        nn.utils.vector_to_parameters(numbers(size, 7919), net.parameters())
        images = numbers(BATCH * 3 * 16 * 16, 4099).view(BATCH, 3, 16, 16)
        gradients = torch.autograd.grad(F.cross_entropy(net(images), torch.arange(BATCH)), list(net.parameters()))
        for gradient in gradients:
            probe = numbers(gradient.numel(), 30011)
            print(f"{name},{gradient.numel()},{gradient.norm():.7e},{gradient.flatten() @ probe:.7e}")


if __name__ == "__main__":
    main()
