"""Writes what transformers and PEFT compute for the tests of language models: tiny ones with random weights, SmolLM2 and distilgpt2.

Needs torch, transformers and peft. Run it in this folder.
"""

from __future__ import annotations

import json
import math
from pathlib import Path
from typing import Any

import torch
from peft import LoraConfig, get_peft_model, get_peft_model_state_dict
from safetensors.torch import save_file
from tokenizers import Tokenizer, decoders, models
from transformers import AutoModelForCausalLM, AutoTokenizer, GPT2Config, GPT2LMHeadModel, LlamaConfig, LlamaForCausalLM

FOLDER = Path("../resources/language")
LETTERS = "\n abcdefghijklmnopqrstuvwxyz"
TEXT, OTHER = "the quick brown f", "ox jumps over the"
LLAMA3 = {"rope_type": "llama3", "factor": 8.0, "low_freq_factor": 1.0, "high_freq_factor": 4.0}


def llama(**options: Any) -> Any:
    torch.manual_seed(0)
    sizes = {"hidden_size": 16, "intermediate_size": 24, "num_hidden_layers": 3, "num_attention_heads": 4}
    config = LlamaConfig(
        vocab_size=len(LETTERS), max_position_embeddings=64, initializer_range=0.3, bos_token_id=None, eos_token_id=None,
        **sizes, **options,
    )
    made = LlamaForCausalLM(config)
    for key, weight in made.named_parameters():
        if "norm" in key:
            torch.nn.init.uniform_(weight, 0.5, 1.5)
    return made


def gpt2() -> Any:
    torch.manual_seed(0)
    sizes = {"n_positions": 64, "n_embd": 16, "n_layer": 2, "n_head": 4}
    config = GPT2Config(vocab_size=len(LETTERS), bos_token_id=None, eos_token_id=None, **sizes)
    made = GPT2LMHeadModel(config)
    for key, weight in made.named_parameters():
        torch.nn.init.normal_(weight, mean=float("ln_" in key and "weight" in key), std=0.3)
    return made


def tiny(name: str, adapters: dict[str, Any], made: Any) -> None:
    """A model with one token per letter, adapters for it, their gradient on TEXT, and its continuation."""
    folder = FOLDER / name
    made.to(torch.bfloat16).save_pretrained(folder)
    (folder / "generation_config.json").unlink()
    tokenizer = Tokenizer(models.BPE({letter: k for k, letter in enumerate(LETTERS)}, []))
    tokenizer.decoder = decoders.Fuse()
    tokenizer.save(str(folder / "tokenizer.json"), pretty=False)

    base = AutoModelForCausalLM.from_pretrained(folder, dtype=torch.float32)
    model = get_peft_model(base, LoraConfig(r=2, lora_alpha=3, **adapters)).eval()
    for weight in model.parameters():
        if weight.requires_grad:
            torch.nn.init.normal_(weight, std=0.2)
    save_file(get_peft_model_state_dict(model), FOLDER / f"{name}-adapters.safetensors")
    tokens = torch.tensor([tokenizer.encode(TEXT).ids])
    loss = model(tokens, labels=tokens).loss
    loss.backward()
    gradients = {key.replace(".default", ""): weight.grad for key, weight in model.named_parameters() if weight.requires_grad}
    save_file(gradients, FOLDER / f"{name}-gradients.safetensors")
    added = model.generate(input_ids=tokens, max_new_tokens=20, do_sample=False)[0, len(TEXT):]
    other = torch.tensor([tokenizer.encode(OTHER).ids])
    write(name, {"loss": loss.item(), "continuation": tokenizer.decode(added.tolist()), "fedEx": fed_ex(model, [tokens, other])})


def fed_ex(model: Any, texts: list[Any]) -> list[float]:
    """The mean loss after each of three rounds of FedEx-LoRA, in which a client for each text takes two steps of SGD."""
    layers = [layer for layer in model.modules() if hasattr(layer, "lora_A")]
    pairs = [(layer.lora_A["default"].weight, layer.lora_B["default"].weight) for layer in layers]
    weights, losses = [weight for pair in pairs for weight in pair], []
    for _ in range(3):
        start, trained = torch.nn.utils.parameters_to_vector(weights).detach(), []
        for text in texts:
            torch.nn.utils.vector_to_parameters(start.clone(), weights)
            for _ in range(2):
                for weight, gradient in zip(weights, torch.autograd.grad(model(text, labels=text).loss, weights), strict=True):
                    weight.data -= 0.1 * gradient
            trained.append([(a.detach().clone(), b.detach().clone()) for a, b in pairs])
        for layer, (a, b), own in zip(layers, pairs, zip(*trained, strict=True), strict=True):
            a.data, b.data = (torch.stack(matrices).mean(0) for matrices in zip(*own, strict=True))
            residual = layer.scaling["default"] * (torch.stack([y @ x for x, y in own]).mean(0) - b.data @ a.data)
            layer.base_layer.weight.data += residual.T if layer.fan_in_fan_out else residual
        losses.append(sum(model(text, labels=text).loss.item() for text in texts) / len(texts))
    return losses


def from_scratch() -> None:
    """The model transformer(8, 2, 2, 16), its gradient on the bytes of a text, and a continuation within its context."""
    torch.manual_seed(0)
    sizes = {"hidden_size": 8, "intermediate_size": 32, "num_hidden_layers": 2, "num_attention_heads": 2}
    model = LlamaForCausalLM(LlamaConfig(vocab_size=256, initializer_range=0.5, **sizes))
    for key, weight in model.named_parameters():
        if "norm" in key:
            torch.nn.init.uniform_(weight, 0.5, 1.5)
    model.lm_head.weight.data[128:] /= 10  # so that it writes ASCII
    save_file(model.state_dict(), FOLDER / "transformer.safetensors")
    tokens = torch.tensor([list("na\u00efve quick fox.".encode())])
    loss = model(tokens, labels=tokens).loss
    loss.backward()
    save_file({key: weight.grad for key, weight in model.named_parameters()}, FOLDER / "transformer-gradients.safetensors")
    text = list(b"the quick")
    for _ in range(20):
        text.append(int(model(torch.tensor([text[-16:]])).logits[0, -1].argmax()))
    write("transformer", {"loss": loss.item(), "continuation": bytes(text[-20:]).decode()})


def real(name: str, file: str, text: str) -> None:
    """The perplexity of the first 16 predictions of a text, and its continuation."""
    model = AutoModelForCausalLM.from_pretrained(name, dtype=torch.float32)
    tokenizer = AutoTokenizer.from_pretrained(name)
    tokens = tokenizer(text, return_tensors="pt").input_ids
    perplexity = math.exp(model(tokens[:, :17], labels=tokens[:, :17]).loss.item())
    added = model.generate(tokens, max_new_tokens=20, do_sample=False)[0, tokens.shape[1]:]
    write(file, {"text": text, "perplexity": perplexity, "continuation": tokenizer.decode(added)})


def write(name: str, results: dict[str, Any]) -> None:
    (FOLDER / f"{name}.json").write_text(json.dumps(results) + "\n", encoding="utf-8")


if __name__ == "__main__":
    tiny("tied", {"target_modules": ["q_proj", "v_proj"], "layers_to_transform": [1, 2]},
         llama(num_key_value_heads=2, tie_word_embeddings=True))
    rope = {**LLAMA3, "rope_theta": 100.0, "original_max_position_embeddings": 32}
    tiny("llama3", {"target_modules": "all-linear"},
         llama(head_dim=8, num_key_value_heads=1, tie_word_embeddings=False, rope_parameters=rope))
    tiny("gpt2", {"target_modules": ["c_attn", "c_proj", "c_fc"], "fan_in_fan_out": True}, gpt2())
    from_scratch()
    SPEECH = "Friends, Romans, countrymen, lend me your ears; I come to bury Caesar, not to"
    real("HuggingFaceTB/SmolLM2-135M", "smollm2", SPEECH)
    real("distilbert/distilgpt2", "distilgpt2", SPEECH)
