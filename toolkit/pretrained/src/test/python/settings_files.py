"""Writes what transformers and PEFT make of settings files. Run it in toolkit/pretrained."""

import json
import shutil
import tempfile
from pathlib import Path
from typing import Any

import torch
from peft import LoraConfig, get_peft_model, set_peft_model_state_dict
from safetensors.torch import load_file
from transformers import AutoModelForCausalLM, AutoTokenizer

RESOURCES = Path("src/test/resources")
TEXT, MOST = "My c\u00e1rd \u5317\u4eac [MASK] is lost, where is my money", 10
SETTINGS: list[dict[str, Any]] = [
    {},
    {"do_lower_case": False},
    {"do_lower_case": False, "strip_accents": True},
    {"strip_accents": False},
    {"tokenize_chinese_chars": False},
    {"truncation_side": "left"},
    {"do_lower_case": False, "tokenizer_class": "PreTrainedTokenizerFast"},
    {"truncation_side": "left", "tokenizer_class": "PreTrainedTokenizerFast"},
    {"additional_special_tokens": ["c\u00e1rd"]},
    {"added_tokens_decoder": {"68": {"content": "is lost", "special": False, "normalized": True}}},
    {"add_eos_token": True, "do_basic_tokenize": False, "never_split": ["c\u00e1rd"]},
]


def tokens(settings: dict[str, Any]) -> list[int]:
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(RESOURCES / "encoders/bert-cls", folder, dirs_exist_ok=True)
        Path(folder, "tokenizer_config.json").write_text(json.dumps(settings))
        return list(AutoTokenizer.from_pretrained(folder)(TEXT, truncation=True, max_length=MOST).input_ids)


def adapters(**settings: Any) -> dict[str, Any]:
    """The adapter_config.json of the tied model's adapters with these settings, and their loss."""
    language = RESOURCES / "language"
    base = AutoModelForCausalLM.from_pretrained(language / "tied", dtype=torch.float32)
    config = LoraConfig(r=2, target_modules=["q_proj", "v_proj"], layers_to_transform=[1, 2], **settings)
    model = get_peft_model(base, config)
    set_peft_model_state_dict(model, load_file(language / "tied-adapters.safetensors"))
    ids = torch.tensor([[1 if letter == " " else ord(letter) - ord("a") + 2 for letter in "the quick brown f"]])
    with tempfile.TemporaryDirectory() as folder:
        model.save_pretrained(folder)
        saved = json.loads(Path(folder, "adapter_config.json").read_text())
    return {"config": saved, "loss": model(ids, labels=ids).loss.item()}


def main() -> None:
    cases = [{"settings": settings, "tokens": tokens(settings)} for settings in SETTINGS]
    found = {"text": TEXT, "most": MOST, "cases": cases}
    (RESOURCES / "tokenizers/settings.json").write_text(json.dumps(found) + "\n")
    peft = {"plain": adapters(lora_alpha=32), "rslora": adapters(lora_alpha=3, use_rslora=True)}
    (RESOURCES / "language/peft.json").write_text(json.dumps(peft) + "\n")


if __name__ == "__main__":
    main()
