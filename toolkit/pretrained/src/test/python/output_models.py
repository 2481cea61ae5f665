"""Writes models with other outputs than a logit per class, each with its data and PyTorch's loss and gradient.

python output_models.py ../resources/outputs
"""

import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import torch
import torch.nn.functional as F
from exported_models import Net, export
from sklearn.metrics import f1_score, roc_auc_score
from torch import Tensor, nn

Scores = Callable[[Tensor, Tensor], dict[str, Any]]  # of outputs and labels; the loss is a tensor
Case = tuple[nn.Module, Tensor, Tensor, Scores]
EXAMPLES, TOKENS, CLASSES = 8, 5, 7


def binary_scores(z: Tensor, y: Tensor) -> dict[str, Any]:
    return {"loss": F.binary_cross_entropy_with_logits(z, y.float()), "accuracy": ((z > 0) == y).float().mean()}


def label_scores(z: Tensor, y: Tensor) -> dict[str, Any]:
    return {
        "loss": F.binary_cross_entropy_with_logits(z, y.float()),
        "macroAuc": roc_auc_score(y, z.detach()),
        "macroF1": f1_score(y, z > 0, average="macro"),
        "microF1": f1_score(y, z > 0, average="micro"),
    }


def token_scores(z: Tensor, y: Tensor) -> dict[str, Any]:
    """The classes come first."""
    loss = F.cross_entropy(z, y)
    return {"loss": loss, "perplexity": loss.exp(), "accuracy": (z.argmax(1) == y).sum() / (y >= 0).sum()}


def mask_scores(z: Tensor, y: Tensor) -> dict[str, Any]:
    """Cross-entropy plus the soft Dice loss, from one logit per pixel or from two."""
    y = y // 255
    two = z.dim() == 4
    entropy = F.cross_entropy(z, y.long()) if two else F.binary_cross_entropy_with_logits(z, y.float())
    p = z.softmax(1)[:, 1] if two else z.sigmoid()
    dice = (2 * (p * y).sum((1, 2)) + 1) / ((p + y).sum((1, 2)) + 1)
    return {"loss": entropy + 1 - dice.mean(), "pixelAccuracy": ((p > 0.5) == y).float().mean()}


def perceptron(outputs: int) -> nn.Sequential:
    return nn.Sequential(nn.Flatten(), nn.Linear(3, 4), nn.ReLU(), nn.Linear(4, outputs))


def one_logit() -> Case:
    net = Net(lambda m, x: m.layers(x).squeeze(1), layers=perceptron(1))
    return net, torch.randn(EXAMPLES, 3), torch.arange(EXAMPLES) % 2, binary_scores


def labels() -> Case:
    y = (torch.arange(EXAMPLES)[:, None] % torch.tensor([2, 3, 4, 5]) == 1).to(torch.uint8)
    return perceptron(4), 3 * torch.randn(EXAMPLES, 3), y, label_scores


def passages() -> tuple[Tensor, Tensor]:
    """The labels lack the last class, and end in padding of different lengths."""
    x = torch.randint(0, CLASSES - 1, (EXAMPLES, TOKENS))
    y = x.roll(-1, 1)
    y[torch.arange(TOKENS) >= 1 + torch.arange(EXAMPLES)[:, None] % TOKENS] = -100
    return x, y


def lstm(ending: Callable[[Tensor], Tensor]) -> nn.Module:
    return Net(
        lambda m, x: ending(m.head(m.lstm(m.embedding(x))[0])),
        embedding=nn.Embedding(CLASSES, 3),
        lstm=nn.LSTM(3, 4, batch_first=True),
        head=nn.Linear(4, CLASSES),
    )


def tokens() -> Case:
    return lstm(lambda z: z), *passages(), lambda z, y: token_scores(z.transpose(1, 2), y)


def classes_first() -> Case:
    return lstm(lambda z: z.transpose(1, 2)), *passages(), token_scores


def gpt2() -> Case:
    from transformers import GPT2Config, GPT2LMHeadModel

    sizes = {"vocab_size": CLASSES, "n_positions": TOKENS, "n_embd": 4, "n_layer": 1, "n_head": 2}
    config = GPT2Config(**sizes, use_cache=False, resid_pdrop=0, embd_pdrop=0, attn_pdrop=0, initializer_range=0.5)
    net = Net(lambda m, x: m.body(x).logits, body=GPT2LMHeadModel(config))
    return net, *passages(), lambda z, y: token_scores(z.transpose(1, 2), y)


def masks(channels: int) -> Case:
    x = torch.rand(EXAMPLES, 3, 6, 8)
    net = Net(lambda m, x: m.layer(x).squeeze(1), layer=nn.Conv2d(3, channels, 1))
    return net, x, 255 * (x[:, 0] > 0.6).to(torch.uint8), mask_scores


CASES: dict[str, Callable[[], Case]] = {
    "one-logit": one_logit,
    "labels": labels,
    "tokens": tokens,
    "classes-first": classes_first,
    "gpt2": gpt2,
    "mask": lambda: masks(1),
    "two-channels": lambda: masks(2),
}


def numbers(tensors: list[Tensor]) -> list[float]:
    return [round(number, 7) for tensor in tensors for number in tensor.flatten().tolist()]


def main(folder: Path) -> None:
    torch.set_num_threads(1)
    expected = {}
    for name, case in CASES.items():
        torch.manual_seed(0)
        net, x, y, score = case()
        export(folder / f"{name}.pt2", net, x)
        np.savez_compressed(folder / f"{name}.npz", x_train=x, y_train=y, x_test=x, y_test=y)
        scores = score(net(x), y)
        gradient = torch.autograd.grad(scores["loss"], list(net.parameters()))
        expected[name] = {
            "scores": {key: torch.as_tensor(value).item() for key, value in scores.items()},
            "gradient": numbers(list(gradient)),
        }
    (folder / "expected.json").write_text(json.dumps(expected) + "\n")
    for name, outputs in (("one-sigmoid", 1), ("labels-sigmoid", 4)):
        export(folder / f"{name}.pt2", perceptron(outputs).append(nn.Sigmoid()), torch.zeros(2, 3))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
