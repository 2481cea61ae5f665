"""Writes the models of the tests of Exported, each with PyTorch's own outputs and gradients.

python exported_models.py ../resources/exported           the tiny models
python exported_models.py FOLDER resnet18 mobilenet       large ones; also prints the CPU time of a gradient
"""

import copy
import io
import sys
import time
import zipfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch
import torch.nn.functional as F
from safetensors.torch import save_file
from torch import Tensor, nn

aten = torch.ops.aten
Case = tuple[nn.Module, Tensor]  # a model and a batch
SEED = 7  # of dropout


class Net(nn.Module):
    """Named parts, and a function of them."""

    def __init__(self, function: Callable[[Any, Tensor], Any], **parts: Any) -> None:
        super().__init__()
        self.function = function
        for name, part in parts.items():
            setattr(self, name, part)

    def forward(self, x: Tensor) -> Any:
        return self.function(self, x)


def cnn(channels: int = 2, pool: int = 6, batch: int = 3) -> Case:
    layers = [nn.Conv2d(1, channels, 3), nn.BatchNorm2d(channels), nn.ReLU(inplace=True), nn.MaxPool2d(pool)]
    head = [nn.Dropout(0.3), nn.Flatten(), nn.Linear(channels * (26 // pool) ** 2, 10)]
    return nn.Sequential(*layers, *head), torch.randn(batch, 1, 28, 28)


def lstm(steps: int = 6, width: int = 3, batch: int = 5, dropout: float = 0.2) -> Case:
    net = Net(
        lambda m, x: m.head(m.rnn(m.embedding(x))[0][:, -1]),
        embedding=nn.Embedding(7, width, padding_idx=0),
        rnn=nn.LSTM(width, width, 2, batch_first=True, dropout=dropout),
        head=nn.Linear(width, 3),
    )
    return net, torch.randint(7, (batch, steps))


def transformer(steps: int = 5, width: int = 4, batch: int = 5) -> Case:
    layer = nn.TransformerEncoderLayer(width, 2, 2 * width, batch_first=True)
    net = Net(lambda m, x: m.head(m.layer(x).mean(1)), layer=layer, head=nn.Linear(width, 3))
    return net, torch.randn(batch, steps, width)


def gru() -> Case:
    net = Net(
        lambda m, x: m.head(m.rnn(F.gelu(m.conv(x)).transpose(1, 2))[1].transpose(0, 1).flatten(1)),
        conv=nn.Conv1d(2, 3, 3, padding="same"),
        rnn=nn.GRU(3, 2, batch_first=True, bidirectional=True),
        head=nn.Linear(4, 3),
    )
    return net, torch.randn(5, 2, 7)


def regression() -> Case:
    layers = nn.Sequential(nn.Linear(1, 8), nn.LayerNorm(8), nn.GELU(), nn.Linear(8, 1))
    return Net(lambda m, x: m.layers(x).squeeze(), layers=layers), torch.randn(5, 1)


def unet() -> Case:
    def forward(m: Any, x: Tensor) -> Tensor:
        skip = F.leaky_relu(m.norm(m.down(x)))
        low = m.middle(F.max_pool2d(skip, 2))
        return m.out(torch.cat([skip, m.up(low), F.interpolate(low, scale_factor=2, mode="bilinear")], 1))

    parts = {"down": nn.Conv2d(1, 2, 3, padding=1), "norm": nn.GroupNorm(1, 2), "middle": nn.Conv2d(2, 2, 1)}
    return Net(forward, **parts, up=nn.ConvTranspose2d(2, 2, 2, 2), out=nn.Conv2d(6, 1, 1)), torch.randn(5, 1, 8, 8)


def tied() -> Case:
    """Frozen, tied, unused and transposed parameters, buffers, constants, no_grad, and an overwritten input."""

    def forward(m: Any, x: Tensor) -> Tensor:
        h = m.norm(m.frozen(x.mul_(2)[..., ::4, ::4].flatten(1)))
        with torch.no_grad():
            fixed = m.first(h)
        h = m.second(m.first(h).tanh()) @ m.transposed + fixed * m.gamma
        return m.head(h[:, m.order].masked_fill(m.mask, 0) * torch.tensor([1.0, 2, 3]) + m.bias.exp())

    net = Net(
        forward,
        gamma=nn.Parameter(torch.randn(3)),
        transposed=nn.Parameter(torch.randn(4, 3)[1:].t()),
        frozen=nn.Linear(49, 3).requires_grad_(False),
        norm=nn.BatchNorm1d(3),
        first=nn.Linear(3, 3),
        second=nn.Linear(3, 3),
        unused=nn.Linear(2, 2),
        head=nn.Linear(3, 10),
    )
    net.second.weight = net.first.weight
    net.register_buffer("order", torch.tensor([2, 0, 1]))
    net.register_buffer("mask", torch.tensor([False, True, False]), persistent=False)
    net.register_buffer("bias", torch.tensor([0, float("-inf"), 1]))
    return net, torch.randn(3, 1, 28, 28)


def views(x: Tensor) -> list[Tensor]:
    n, one = x.shape[0], x[:, :1]
    return [
        *(aten.alias(x), x.detach(), x.clone().detach_(), x.view(n, -1), aten._unsafe_view(x + 0, [n, -1])),
        *(x.view_as(x), one.expand_as(x), one.expand(-1, 3, -1, -1), x.permute(0, 2, 3, 1), x.transpose(1, 2), x.mT),
        *(x.flatten(1).t().T, x.swapaxes(1, 2), x.movedim(1, 2), x.movedim((1, 2), (2, 1)), one.squeeze()),
        *(one.squeeze(1), one.squeeze((1,)), x.unsqueeze(1), x.unflatten(2, (2, 2)), x.narrow(2, 1, 2)),
        *(x.diagonal(0, 2, 3), *x.chunk(2, 1), *x.split(3, 2), *x.split([1, 3], 2), *x.unbind(1), *x.chunk(1, 1)),
        *(x.reshape(n, -1), x.reshape_as(x), x.mT.contiguous(), x.to(torch.float64), x.to("cpu", torch.int32)),
        *(x.to(device="cpu"), x.gt(0).type_as(x), aten._to_copy(x, dtype=torch.float64), x.unfold(2, 2, 1)),
        *(torch.cat([x, x], 1), torch.concat([x, x], 2), torch.concatenate([x, x], 3), torch.stack([x, x], 1)),
        *(x.flip(2), x.roll(1, 2), x.tril(), x.triu(1), x.repeat(1, 2, 1, 1), x.repeat_interleave(2, 1)),
        *(F.pixel_shuffle(F.pixel_unshuffle(x, 2), 2), F.channel_shuffle(x, 2), x[:, torch.tensor([1, 0])]),
        *(x.index_select(2, torch.arange(3)), x.gather(1, x.argmax(1, True)), F.one_hot(x.argmax(1), 2)),
        *(F.pad(x, (1, -1), value=2.0), F.pad(x, (1, 2, 1, 0), "reflect"), F.pad(x, (1, 0, 0, 1), "circular")),
        *(torch.zeros(n, 2), torch.ones(n, 2), torch.full((n, 2), 1.5), torch.empty(n, 2).fill_(2)),
        *(x.new_zeros(n, 2), x.new_ones(n, 2), x.new_full((n, 2), 3), x.new_empty(n, 2).zero_()),
        *(torch.zeros_like(x), torch.ones_like(x), torch.full_like(x, 2), torch.empty_like(x).copy_(x)),
        *(x * torch.scalar_tensor(2), x * torch.arange(1, 5), x * torch.arange(0, 1, 0.25)),
        x.clone().fill_(x.new_ones(())),
    ]


def arithmetic(x: Tensor) -> list[Tensor]:
    y, positive, mask = x.flip(3), x.abs() + 1, x > 0
    activations = [F.relu, F.relu6, F.leaky_relu, F.elu, F.selu, F.celu, F.silu, F.mish]
    activations += [F.hardswish, F.hardsigmoid, F.hardtanh]
    unary = "sigmoid tanh neg sign exp expm1 log log1p log2 sqrt rsqrt square reciprocal sin cos erf floor ceil round"
    comparisons = [torch.eq, torch.ne, torch.lt, torch.le, torch.gt, torch.ge]
    return [
        *(function(x.clone(), inplace=inplace) for function in activations for inplace in (False, True)),
        *(getattr(torch, name)(positive) for name in unary.split()),
        *(compare(x, other) for compare in comparisons for other in (0.5, y)),
        *(
            aten.relu6(x),
            aten.relu6_(x.clone()),
            x.clone().sigmoid_(),
            x.clone().tanh_(),
            F.gelu(x, approximate="tanh"),
        ),
        *(F.softplus(x), F.logsigmoid(x), F.softshrink(x), F.hardshrink(x), F.threshold(x, 0.1, 2), F.glu(x)),
        *(x.clamp(-1, 0.5), x.clone().clamp_(max=1e-3), x.clamp_min(0), x.clamp_max(0), x.clip(0), x.nan_to_num()),
        *(x + y, x - 1, 1 - x, x * y, x / positive, x**2, positive**y, 2**x, x.isnan(), x.addcmul(x, y, value=2)),
        *(x.clone().add_(y, alpha=2).sub_(1).mul_(2).div_(3), x.maximum(y), x.minimum(y), x.max(y), x.min(y)),
        *(x.lerp(y, 0.3), x.lerp(y, x), mask.logical_not(), mask.logical_and(y > 0), mask.logical_or(y > 0), ~mask),
        *(mask & (y > 0), mask | (y > 0), torch.where(mask, x, y), torch.where(mask, 1.0, y)),
        *(torch.where(mask, x, 1.0), torch.where(mask, 1.0, 2.0), x.masked_fill(mask, float("-inf")).exp()),
        *(x.clone().masked_fill_(mask, 2), F.cosine_similarity(x, y), x.softmax(1), x.log_softmax(1), x.cumsum(2)),
        *(
            x.sum(1),
            x.mean((1, 2)),
            x.var(1),
            aten.var.dim(x, [1], False),
            x.std(2),
            x.var(2, correction=0),
            x.std(1, correction=0),
            aten.std.dim(x, [2], False),
        ),
        *(x.amax(1), x.amin(1), *x.max(1), *x.min(1), mask.any(1), mask.all(1), x.logsumexp(1), *x.topk(2)),
        *(x.diff(), x.diff(2, 2, prepend=y), torch.addmm(x[:, 0, 0], x[:, 1, 0], y[0, 0], beta=0.5, alpha=2)),
        *(F.normalize(x), x @ y, torch.bmm(x[:, 0], y[:, 0]), torch.einsum("ncij,ndjk->nik", x, y)),
    ]


def layers(m: Any, x: Tensor) -> list[Tensor]:
    line, volume, row, w = x[:, :, 0], x.unsqueeze(2), x[:, 0, 0], m.w
    found = [x * (w.sum() + w.mean() + w.max() + w.min()), row.mm(w), F.rms_norm(x, (4,), w[0]), F.prelu(x, w[0, :2])]
    found += [F.layer_norm(x, (4,)), F.instance_norm(x), m.instance(x)]
    found += [F.batch_norm(x.reshape(1, -1, 16), None, None, training=True).reshape_as(x)]
    for axes, image in ((1, line), (2, x), (3, volume)):
        kernel = w.flatten()[:4].reshape(2, 2, *[1] * axes)
        convolve = getattr(F, f"conv{axes}d")
        found += [convolve(image, kernel, stride=2), convolve(image, kernel, padding="same")]
        found += [getattr(F, f"conv_transpose{axes}d")(image, kernel, stride=2, output_padding=1)]
        found += [getattr(F, f"{kind}_pool{axes}d")(torch.cat([image] * 3, 2), 3, 2, 1) for kind in ("max", "avg")]
        found += [getattr(F, f"adaptive_avg_pool{axes}d")(image, 3), F.interpolate(image, scale_factor=1.5)]
        found += [F.interpolate(image, 5, mode=("linear", "bilinear", "trilinear")[axes - 1])]
    found += [F.adaptive_max_pool1d(line, 2), F.adaptive_max_pool2d(x, 2), F.interpolate(x, 3, mode="bicubic")]
    found += [m.tanh(line)[0], m.relu(line)[0], m.projected(line)[0], *m.lstm(row), m.gru(row), m.normed(row)]
    found += [F.scaled_dot_product_attention(x, x, x, is_causal=True), F.scaled_dot_product_attention(x, x, x, w)]
    found += [F.scaled_dot_product_attention(x, x[:, :1], x[:, :1], enable_gqa=True, scale=0.3)]
    for drop in (F.dropout, F.dropout2d):
        found += [drop(x.clone(), 0.3, m.training, inplace) for inplace in (False, True)]
    found += [F.alpha_dropout(x, 0.3, m.training), F.feature_alpha_dropout(x, 0.3, m.training)]
    keep = x.new_empty(x.shape[0], 1, 1, 1).bernoulli_(0.7).div_(0.7) if m.training else 1  # stochastic depth
    return [*found, x * keep, F.rrelu(x, training=m.training)]


def operators() -> Case:
    """All listed operators that the other models lack. Each gives one output."""

    def forward(m: Any, x: Tensor) -> Tensor:
        x = x * m.scale
        flat = [part.flatten(1) for part in views(x) + arithmetic(x) + layers(m, x)]
        return torch.stack([(part * m.weights[: part.shape[1]]).mean(1).float() for part in flat], 1)

    net = Net(
        forward,
        scale=nn.Parameter(torch.randn(2, 4, 4)),
        w=nn.Parameter(torch.randn(4, 4)),
        instance=nn.InstanceNorm2d(2, affine=True, track_running_stats=True),
        tanh=nn.RNN(4, 2, batch_first=True),
        relu=nn.RNN(4, 2, nonlinearity="relu", bias=False, batch_first=True),
        projected=nn.LSTM(4, 2, proj_size=1, batch_first=True),
        lstm=nn.LSTMCell(4, 1),
        gru=nn.GRUCell(4, 1),
        normed=nn.utils.parametrizations.weight_norm(nn.Linear(4, 2)),
    )
    net.register_buffer("weights", torch.rand(256))
    return net, torch.randn(5, 2, 4, 4)


def ordinary() -> Case:
    """All that is computed directly, but for dropout."""

    def forward(m: Any, x: Tensor) -> Tensor:
        h = F.max_pool2d(F.gelu(m.norm(m.first(x))), 2)
        inner = m.same(h).tanh()
        out = m.dilated(inner + F.silu(m.point(inner), inplace=True))
        out += h
        h = F.avg_pool2d(F.leaky_relu(out, 0.2), 2)
        wide = F.adaptive_avg_pool2d(F.gelu(h, approximate="tanh"), 2).contiguous().view(x.shape[0], -1)
        flat = m.wide(wide).sigmoid() + h.mean((-2, -1)) + F.adaptive_avg_pool2d(h.relu(), 1).flatten(1)
        return m.head(flat.unflatten(1, (2, 2)).reshape(-1, 4))

    net = Net(
        forward,
        first=nn.Conv2d(2, 4, (3, 2), (1, 2), (1, 0)),
        norm=nn.GroupNorm(2, 4, eps=0.1),
        same=nn.Conv2d(4, 4, 3, padding="same", bias=False),
        point=nn.Conv2d(4, 4, 1, padding="valid"),
        dilated=nn.Conv2d(4, 4, 3, padding=2, dilation=2),
        wide=nn.Linear(16, 4),
        head=nn.Linear(4, 3),
    )
    return net, torch.randn(5, 2, 17, 32)


def normalised() -> Case:
    """Batch normalisation brings a counter that no layer reads."""
    conv, norm, x = nn.Conv2d(2, 4, 3, padding=1, bias=False), nn.BatchNorm2d(4), torch.randn(4, 2, 6, 7)
    # A task estimates the statistics on a batch of 32, which it fills by repeating its examples.
    norm.running_var, norm.running_mean = torch.var_mean(conv(x.repeat(8, 1, 1, 1)).detach(), (0, 2, 3))
    return nn.Sequential(conv, norm, nn.ReLU(), nn.MaxPool2d(2), nn.Flatten(), nn.Linear(36, 3)), x


def nearly_ordinary(function: Callable[[Any, Tensor], Tensor], groups: int = 1) -> Callable[[], Case]:
    def case() -> Case:
        parts = {"conv": nn.Conv2d(2, 2, 2, groups=groups), "square": nn.Linear(8, 8), "head": nn.Linear(8, 3)}
        return Net(lambda m, x: m.head(function(m, m.conv(x))), **parts), torch.randn(5, 2, 3, 3)

    return case


def crossing(m: Any, h: Tensor) -> Tensor:
    h = h.flatten(1)
    u = m.square(h)
    return (u + h).tanh() + u.sigmoid()


def overwritten(m: Any, h: Tensor) -> Tensor:
    """The view has to see the change."""
    flat = h.view(-1, 8)
    return h.relu_().flatten(1) + m.square(flat)


def dropping() -> Case:
    layers = [nn.MaxPool2d(7), nn.Flatten(), nn.Linear(16, 4), nn.Tanh(), nn.Dropout(0.25), nn.Linear(4, 10)]
    return nn.Sequential(*layers), torch.randn(2, 1, 28, 28)


def torchvision(name: str, side: int = 32, batch: int = 32) -> Case:
    from torchvision.models import get_model

    return get_model(name, num_classes=10), torch.randn(batch, 3, side, side)


TINY: dict[str, Callable[[], Case]] = {
    **{case.__name__: case for case in (cnn, lstm, transformer, gru, regression, unet, tied, operators, ordinary)},
    "normalised": normalised,
    "recurrent": lambda: lstm(dropout=0),
    "crossing": nearly_ordinary(crossing),
    "reused": nearly_ordinary(lambda m, h: m.square(m.square(h.flatten(1)).tanh())),
    "overwritten": nearly_ordinary(overwritten),
    "grouped": nearly_ordinary(lambda m, h: m.square(h.flatten(1)), groups=2),
    "scaled": nearly_ordinary(lambda m, h: m.square((h * h).flatten(1))),
}
LARGE: dict[str, Callable[[], Case]] = {
    "cnn": lambda: cnn(16, 2, 32),
    "lstm": lambda: lstm(28, 64, 32),
    "transformer": lambda: transformer(28, 64, 32),
    "resnet18": lambda: torchvision("resnet18"),
    "mobilenet": lambda: torchvision("mobilenet_v3_small"),
}


def export(file: Path, net: nn.Module, x: Tensor, dynamic: bool = True) -> None:
    """Exports without the paths of this machine, and packs the file."""
    shapes = ({0: torch.export.Dim.DYNAMIC},) if dynamic else None
    program = torch.export.export(copy.deepcopy(net), (torch.zeros_like(x[:2]),), dynamic_shapes=shapes)
    for module in program.graph_module.modules():
        for node in module.graph.nodes if hasattr(module, "graph") else ():
            for key in ("stack_trace", "nn_module_stack", "torch_fn", "from_node"):
                node.meta.pop(key, None)
    stored = io.BytesIO()
    torch.export.save(program, stored)
    with zipfile.ZipFile(stored) as plain, zipfile.ZipFile(file, "w") as packed:
        for name in plain.namelist():
            packed.writestr(zipfile.ZipInfo(name), plain.read(name), zipfile.ZIP_DEFLATED)


def loss(output: Tensor, target: Tensor) -> Tensor:
    """Cross-entropy for several outputs per example, otherwise the squared error."""
    return F.cross_entropy(output, target) if output.dim() == 2 else F.mse_loss(output, target)


def answer(file: Path, net: nn.Module, x: Tensor) -> Tensor:
    """Writes the output in evaluation mode, one gradient, and the output with the statistics after it."""
    net.eval()
    before = net(x.clone())
    target = torch.randn_like(before)
    if before.dim() == 2:
        target = F.one_hot(target.argmax(1), before.shape[1]).float()
    torch.manual_seed(SEED)
    loss(net.train()(x.clone()), target).backward()
    found = {"x": x.float(), "target": target, "before": before, "after": net.eval()(x.clone())}
    for name, parameter in net.named_parameters():
        if parameter.requires_grad:
            found["gradient " + name] = torch.zeros_like(parameter) if parameter.grad is None else parameter.grad
    save_file({name: tensor.detach().contiguous() for name, tensor in found.items()}, file)
    return target


def milliseconds(net: nn.Module, x: Tensor, target: Tensor) -> float:
    """The median CPU time of a gradient."""
    times: list[float] = []
    net.train()
    while len(times) < 9 or sum(times) < 1:
        start = time.process_time()
        net.zero_grad()
        loss(net(x), target).backward()
        times.append(time.process_time() - start)
    return 1000 * sorted(times)[len(times) // 2]


def refused(folder: Path) -> None:
    """Files that get a message."""
    net, x = cnn()
    export(folder / "fixed-batch.pt2", net, x, dynamic=False)
    export(folder / "softmax.pt2", nn.Sequential(nn.Linear(2, 2), nn.Softmax(1)), torch.zeros(2, 2))
    export(folder / "evaluation.pt2", net.eval(), x)
    linear, x = nn.Linear(2, 2), torch.zeros(2, 2)
    export(folder / "unknown.pt2", Net(lambda m, x: m.linear(x).sort()[0].lgamma(), linear=linear), x)
    export(folder / "two-outputs.pt2", Net(lambda m, x: (m.linear(x), x + 1), linear=linear), x)
    counter = Net(lambda m, x: m.linear(x) + m.count[:1].add_(1), linear=linear)
    counter.register_buffer("count", torch.zeros(2))
    export(folder / "stateful.pt2", counter, x)
    export(folder / "half.pt2", copy.deepcopy(linear).half(), x.half())
    torch.save(linear.state_dict(), folder / "state-dict.pt")


def endings(folder: Path) -> None:
    """Models of images of 16 x 16 pixels that end in, or only contain, a sigmoid or a softmax."""
    torch.manual_seed(0)
    functions: dict[str, tuple[nn.Module, Callable[[Tensor], Tensor]]] = {
        "sigmoid-mask": (nn.Conv2d(3, 1, 1), lambda y: y.squeeze(1).sigmoid().unsqueeze(1)),
        "softmax-mask": (nn.Conv2d(3, 2, 1), lambda y: y.softmax(1)[:, 1:]),
        "gated-mask": (nn.Conv2d(3, 1, 1), lambda y: y * y.sigmoid()),
        "sigmoid-classes": (nn.Conv2d(3, 2, 16), lambda y: y.sigmoid().flatten(1)),
    }
    for name, (layer, ending) in functions.items():
        net = Net(lambda m, x: m.ending(m.layer(x)), layer=layer)
        net.ending = ending
        export(folder / f"{name}.pt2", net, torch.zeros(2, 3, 16, 16))


def main(folder: Path, large: list[str]) -> None:
    torch.set_num_threads(1)
    for name in large or TINY:
        torch.manual_seed(0)
        net, x = (LARGE if large else TINY)[name]()
        export(folder / f"{name}.pt2", net, x)
        if name in ("resnet18", "mobilenet"):  # as in Grapevine; one ReLU that rounds to its other side moves a gradient by 1 %
            x = x.contiguous(memory_format=torch.channels_last)
        target = answer(folder / f"{name}.safetensors", net, x)
        if large:
            print(name, f"{milliseconds(net, x, target):.1f} ms")
    if not large:
        refused(folder)
        endings(folder)
        export(folder / "dropping.pt2", *dropping())


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2:])
