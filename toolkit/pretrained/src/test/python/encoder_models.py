"""Writes src/test/resources/encoders: tiny pretrained models, and the features that Python computes.

Needs torch, timm, transformers and sentence-transformers. Run it in toolkit/pretrained. With the argument "hub", it
writes the first features of real models instead, which it downloads.
"""

import json
import shutil
import string
import sys
from pathlib import Path
from typing import Any
from collections.abc import Callable

import timm
import torch
import transformers
from safetensors.torch import save_file
from sentence_transformers import SentenceTransformer, models
from tokenizers import BertWordPieceTokenizer
from torch.nn import functional

FOLDER = Path("src/test/resources/encoders")
IMAGENET = ([0.485, 0.456, 0.406], [0.229, 0.224, 0.225])
OTHER_COLOURS = ([0.5, 0.4, 0.3], [0.2, 0.3, 0.4])
TEXTS = ["Where is my card?", "", "  My CARD is lost, café 😀 [SEP] no\nmoney ", "pay " * 300, "top up"]
WORDS = ["where", "is", "my", "card", "lost", "money", "pay", "top", "up", "?", ","]

Network = Callable[[torch.Tensor], torch.Tensor]
Colours = tuple[list[float], list[float]]


def write(file: Path, value: Any) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(json.dumps(value) + "\n", encoding="utf-8")


def rounded(features: torch.Tensor) -> list[list[float]]:
    return [[round(value, 6) for value in row] for row in features.tolist()]


def randomise(model: torch.nn.Module, dtype: torch.dtype) -> None:
    """Gives every tensor, also of the normalisations, random values that the type holds exactly."""
    for name, tensor in model.state_dict().items():
        if not tensor.is_floating_point():
            continue
        if tensor.dim() > 1:
            values = torch.randn_like(tensor) * (1.5 / tensor[0].numel()) ** 0.5
        elif name.endswith(("weight", "running_var")):
            values = torch.rand_like(tensor) + 0.5
        else:
            values = torch.randn_like(tensor) * 0.2 + (0.3 if name.endswith("bias") else 0)
        tensor.copy_(values.to(dtype))
    model.eval()


def image_features(network: Network, colours: Colours, shape: tuple[int, int, int], size: int) -> torch.Tensor:
    """Those of two images, whose pixels TinyModels.java repeats."""
    k = torch.arange(2 * shape[0] * shape[1] * shape[2])
    images = ((k * 37 + k * k % 101) % 256 / 255).reshape(2, *shape)
    resized = functional.interpolate(images, size=(size, size), mode="bilinear", antialias=max(shape[1:]) > size)
    mean, deviation = (torch.tensor(values).view(3, 1, 1) for values in colours)
    return network((resized - mean) / deviation).flatten(1)


def both_sizes(network: Network, colours: Colours) -> dict[str, Any]:
    return {
        "enlarged": rounded(image_features(network, colours, (3, 10, 12), 48)),
        "shrunk": rounded(image_features(network, colours, (1, 50, 44), 33)),
    }


def timm_resnet(name: str, architecture: str, dtype: torch.dtype, colours: Colours) -> dict[str, Any]:
    arguments: dict[str, Any] = {"layers": [1, 2, 1, 1], "channels": [2, 3, 3, 4]}
    model = timm.create_model(architecture, num_classes=2, **arguments)
    randomise(model, dtype)
    scaling = {"mean": colours[0], "std": colours[1]}
    write(FOLDER / name / "config.json", {"architecture": architecture, "model_args": arguments, "pretrained_cfg": scaling})
    tensors = {key: value.to(dtype) if value.is_floating_point() else value for key, value in model.state_dict().items()}
    save_file(tensors, FOLDER / name / "model.safetensors")
    return both_sizes(lambda x: model.forward_head(model.forward_features(x), pre_logits=True), colours)


def transformers_resnet(name: str, kind: Any, shard: str, colours: Colours, **options: Any) -> dict[str, Any]:
    model = kind(transformers.ResNetConfig(embedding_size=4, depths=[2, 1], **options))
    randomise(model, torch.float32)
    model.save_pretrained(FOLDER / name, max_shard_size=shard)
    if colours != IMAGENET:
        write(FOLDER / name / "preprocessor_config.json", {"image_mean": colours[0], "image_std": colours[1]})
    return both_sizes(lambda x: model.base_model(x).pooler_output, colours)


def save_with_tokenizer(name: str, model: Any) -> Path:
    folder = FOLDER / name
    randomise(model, torch.float32)
    model.save_pretrained(folder)
    letters = list(string.ascii_lowercase)
    tokens = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", *WORDS, *letters, *("##" + letter for letter in letters)]
    BertWordPieceTokenizer({token: k for k, token in enumerate(tokens)}).save(str(folder / "tokenizer.json"), False)
    return folder


def text_features(model: Path | str) -> torch.Tensor:
    return SentenceTransformer(str(model), device="cpu").encode(TEXTS, convert_to_tensor=True)


def bert_config() -> Any:
    sizes = {"hidden_size": 8, "num_attention_heads": 2, "num_hidden_layers": 2, "intermediate_size": 12}
    return transformers.BertConfig(vocab_size=68, max_position_embeddings=24, **sizes)


def bert() -> dict[str, Any]:
    """With the files that most models on the hub have: all four poolings, normalised, cut after 16 tokens."""
    folder = save_with_tokenizer("bert", transformers.BertModel(bert_config()))
    steps = [("", "Transformer"), ("1_Pooling", "Pooling"), ("2_Normalize", "Normalize")]
    modules = [
        {"idx": k, "name": str(k), "path": path, "type": "sentence_transformers.models." + kind}
        for k, (path, kind) in enumerate(steps)
    ]
    modes = {"pooling_mode_" + mode: True for mode in ("cls_token", "mean_tokens", "max_tokens", "mean_sqrt_len_tokens")}
    write(folder / "modules.json", modules)
    write(folder / "1_Pooling/config.json", {"word_embedding_dimension": 8, **modes})
    write(folder / "sentence_bert_config.json", {"max_seq_length": 16, "do_lower_case": False})
    return {"texts": rounded(text_features(folder))}


def saved_bert() -> dict[str, Any]:
    """As sentence-transformers saves it, with the first token's vector."""
    folder = save_with_tokenizer("bert-cls", transformers.BertModel(bert_config()))
    steps = [models.Transformer(str(folder), max_seq_length=12), models.Pooling(8, "cls")]
    SentenceTransformer(modules=steps, device="cpu").save(str(folder), create_model_card=False)
    return {"texts": rounded(text_features(folder))}


def distilbert() -> dict[str, Any]:
    """With a head, and without files of sentence-transformers."""
    sizes = {"dim": 8, "n_heads": 4, "n_layers": 2, "hidden_dim": 12}
    config = transformers.DistilBertConfig(vocab_size=68, max_position_embeddings=24, **sizes)
    folder = save_with_tokenizer("distilbert", transformers.DistilBertForSequenceClassification(config))
    return {"texts": rounded(text_features(folder))}


def tiny_models() -> dict[str, Any]:
    for folder in FOLDER.glob("*/"):
        shutil.rmtree(folder)
    basic = {"layer_type": "basic", "hidden_sizes": [4, 6]}
    strides = {"hidden_sizes": [8, 12], "downsample_in_first_stage": True, "downsample_in_bottleneck": True}
    with_head, bare = transformers.ResNetForImageClassification, transformers.ResNetModel
    return {
        "timm-basic": timm_resnet("timm-basic", "resnet18", torch.float16, IMAGENET),
        "timm-bottleneck": timm_resnet("timm-bottleneck", "resnet50", torch.bfloat16, OTHER_COLOURS),
        "resnet-basic": transformers_resnet("resnet-basic", with_head, "1MB", IMAGENET, **basic),
        "resnet-shards": transformers_resnet("resnet-shards", bare, "3KB", OTHER_COLOURS, **strides),
        "bert": bert(),
        "bert-cls": saved_bert(),
        "distilbert": distilbert(),
    }


def hub_models() -> dict[str, Any]:
    microsoft = transformers.AutoModel.from_pretrained("microsoft/resnet-50")
    networks: dict[str, Network] = {
        "timm/resnet18.a1_in1k": timm.create_model("hf_hub:timm/resnet18.a1_in1k", pretrained=True, num_classes=0).eval(),
        "microsoft/resnet-50": lambda x: microsoft(x).pooler_output,
    }
    features = {
        name: {"enlarged": rounded(image_features(network, IMAGENET, (3, 10, 12), 48)[:, :96])}
        for name, network in networks.items()
    }
    for name in ("sentence-transformers/all-MiniLM-L6-v2", "distilbert/distilbert-base-uncased"):
        features[name] = {"texts": rounded(text_features(name)[:, :32])}
    return features


if __name__ == "__main__":
    torch.manual_seed(0)
    torch.set_grad_enabled(False)
    if sys.argv[1:] == ["hub"]:
        write(FOLDER / "hub-features.json", hub_models())
    else:
        write(FOLDER / "features.json", {**tiny_models(), "inputs": TEXTS})
