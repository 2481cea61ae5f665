"""Writes what Python computes for tiny models with one change each, for ChangedModelsTest.

Needs torch, transformers, peft and sentence-transformers. Run it in toolkit/pretrained.

A case lists its differences from a base: keys of JSON files, and shapes of tensors. A tensor's numbers follow from its
name, so no weights are stored. Each field of the libraries' configuration classes gets a case by itself.
"""

import dataclasses
import json
import tempfile
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import torch
import transformers
from peft import LoraConfig, PeftModel, get_peft_model, get_peft_model_state_dict
from safetensors.torch import save_file
from sentence_transformers import SentenceTransformer
from tokenizers import Tokenizer, decoders, models, normalizers, pre_tokenizers, processors
from transformers import AutoConfig, AutoModel, AutoModelForCausalLM, AutoTokenizer

type Json = dict[str, Any]
type Files = dict[str, Any]

FOLDER = Path("src/test/resources/changed")
REMOVED = "(removed)"
CONFIG, GENERATION, TENSORS = "config.json", "generation_config.json", "model.safetensors"
TOKENIZER, SETTINGS, SPECIAL = "tokenizer.json", "tokenizer_config.json", "special_tokens_map.json"
ADAPTER, ADAPTERS = "adapters/adapter_config.json", "adapters/adapter_model.safetensors"
SENTENCES, POOLING = "sentence_bert_config.json", "1_Pooling/config.json"
TEXT = "the cat sat at 12 , the hat is 21 . that is the cat"
ODD_TEXT = " The cát  12 <img> is</s>the [MASK] <|endoftext|>hat , 北 it 's <pad> ."
CONTEXT, NEW_TOKENS = 8, 8
LETTERS = list("acehistT12,.'<>/|")
MERGES = [("t", "h"), ("th", "e"), ("a", "t"), ("1", "2"), ("i", "s")]


def bpe(space: str, special: list[str], **options: Any) -> Tokenizer:
    merges = [*MERGES, (space, "the"), (space, space)]
    tokens = [*special, space, *LETTERS, *(a + b for a, b in merges), "<0xC3>", "<0xA1>"]
    made = Tokenizer(models.BPE({token: k for k, token in enumerate(tokens)}, merges, **options))
    made.add_special_tokens(special)
    return made


def byte_level() -> Tokenizer:
    """With a step for digits, as SmolLM2 has it."""
    made = bpe("Ġ", ["<|endoftext|>"])
    made.normalizer = normalizers.Lowercase()
    made.pre_tokenizer = pre_tokenizers.Sequence([pre_tokenizers.Digits(True), pre_tokenizers.ByteLevel(False)])
    made.decoder = decoders.ByteLevel()
    return made


def sentence_piece() -> Tokenizer:
    """With the steps that Llama 2 was published with."""
    made = bpe("▁", ["<unk>", "<s>", "</s>"], unk_token="<unk>", byte_fallback=True, fuse_unk=True)
    made.normalizer = normalizers.Sequence([normalizers.Prepend("▁"), normalizers.Replace(" ", "▁")])
    made.post_processor = processors.TemplateProcessing(single="<s> $A", special_tokens=[("<s>", 1)])
    steps = [decoders.Replace("▁", " "), decoders.ByteFallback(), decoders.Fuse(), decoders.Strip(" ", 1, 0)]
    made.decoder = decoders.Sequence(steps)
    return made


def word_piece() -> Tokenizer:
    special = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]"]
    tokens = [*special, *LETTERS, "the", "is", "##at", "##2", "##s"]
    made = Tokenizer(models.WordPiece({token: k for k, token in enumerate(tokens)}, unk_token="[UNK]"))
    made.add_special_tokens(special)
    made.normalizer, made.pre_tokenizer = normalizers.BertNormalizer(), pre_tokenizers.BertPreTokenizer()
    made.post_processor = processors.BertProcessing(("[SEP]", 3), ("[CLS]", 2))
    made.decoder = decoders.WordPiece(cleanup=False)
    return made


def tensor(name: str, shape: list[int]) -> Any:
    k = torch.arange(torch.Size(shape).numel(), dtype=torch.int64)
    return (((zlib.crc32(name.encode()) + 7919 * k + 31 * k * k) % 1009 - 504) / 512).float().reshape(shape)


def build(config: Json) -> Any:
    kind = AutoModel if "bert" in config["model_type"] else AutoModelForCausalLM
    return kind.from_config(AutoConfig.for_model(**json.loads(json.dumps(config))))


def shapes(config: Json) -> dict[str, list[int]]:
    return {name: list(weight.shape) for name, weight in build(config).named_parameters()}


def model(config: Json, tokenizer: Tokenizer, **others: Any) -> Files:
    return {CONFIG: config, TENSORS: shapes(config), TOKENIZER: json.loads(tokenizer.to_str()), **others}


def bases() -> dict[str, Files]:
    sizes = {"vocab_size": 40, "hidden_size": 8, "intermediate_size": 12, "num_hidden_layers": 2, "num_attention_heads": 2}
    small = {"vocab_size": 40, "n_embd": 8, "n_layer": 2, "n_head": 2, "n_positions": 64}
    distilled = {"vocab_size": 40, "dim": 8, "hidden_dim": 12, "n_layers": 2, "n_heads": 2, "max_position_embeddings": 64}
    generic = {SETTINGS: {"tokenizer_class": "TokenizersBackend"}}
    llama = model({"model_type": "llama", "eos_token_id": None, **sizes}, sentence_piece(), **generic)
    bert = model({"model_type": "bert", "max_position_embeddings": 64, **sizes}, word_piece(), **{SETTINGS: {}})
    lora = LoraConfig(r=2, lora_alpha=3, target_modules=["q_proj", "v_proj"], task_type="CAUSAL_LM")
    adapters = get_peft_model_state_dict(get_peft_model(build(llama[CONFIG]), lora))
    with tempfile.TemporaryDirectory() as folder:
        lora.save_pretrained(folder)
        adapter_config = json.loads(Path(folder, "adapter_config.json").read_text())
        adapter_config["target_modules"].sort()
        write(bert, Path(folder, "bert"))
        SentenceTransformer(f"{folder}/bert").save(f"{folder}/saved")
        names = ["modules.json", SENTENCES, POOLING, "config_sentence_transformers.json"]
        modules = {name: json.loads(Path(folder, "saved", name).read_text()) for name in names}
    unigram = json.loads(Path("src/test/resources/tokenizers/unigram.json").read_text())
    return {
        "llama": llama,
        "gpt2": model({"model_type": "gpt2", "eos_token_id": None, **small}, byte_level(), **generic),
        "bert": bert,
        "distilbert": model({"model_type": "distilbert", **distilled}, word_piece(), **{SETTINGS: {}}),
        "sentences": bert | modules,
        "unigram": bert | {TOKENIZER: unigram, SETTINGS: {"tokenizer_class": "XLMRobertaTokenizer"}},
        "lora": llama | {ADAPTER: adapter_config, ADAPTERS: {name: list(value.shape) for name, value in adapters.items()}},
    }


def changed(base: Files, changes: Files) -> Files:
    files = dict(base)
    for name, change in changes.items():
        files[name] = {key: value for key, value in (base.get(name, {}) | change).items() if value != REMOVED}
    return files


def write(files: Files, folder: Path) -> None:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if name.endswith(".json"):
            (folder / name).write_text(json.dumps(content))
        else:
            save_file({key: tensor(key, shape) for key, shape in content.items()}, folder / name, {"format": "pt"})


@torch.no_grad()
def answers(files: Files, only_tokens: bool) -> Json:
    with tempfile.TemporaryDirectory() as folder:
        write(files, Path(folder))
        tokenizer = AutoTokenizer.from_pretrained(folder)
        if only_tokens:
            tokens = tokenizer(ODD_TEXT).input_ids
            return {"tokens": tokens, "decoded": tokenizer.decode(tokens, skip_special_tokens=True)}
        if "bert" in files[CONFIG]["model_type"]:
            encoder = SentenceTransformer(folder, model_kwargs={"dtype": torch.float32})
            return {"features": [round(value, 6) for value in encoder.encode(TEXT).tolist()]}
        network = AutoModelForCausalLM.from_pretrained(folder, dtype=torch.float32)
        if ADAPTER in files:
            network = PeftModel.from_pretrained(network, f"{folder}/adapters")
        ids = tokenizer(TEXT, add_special_tokens=False).input_ids
        passages = torch.tensor([ids[k : k + CONTEXT + 1] for k in range(0, len(ids) - CONTEXT, CONTEXT)])
        loss = torch.nn.functional.cross_entropy(network(passages[:, :-1])[0].flatten(0, 1), passages[:, 1:].flatten())
        prompt = torch.tensor([tokenizer(TEXT).input_ids])
        greedy = {"do_sample": False, "num_beams": 1, "max_new_tokens": NEW_TOKENS}
        whole = network.generate(input_ids=prompt, attention_mask=torch.ones_like(prompt), **greedy)[0].tolist()
        ends = network.generation_config.eos_token_id
        if whole[-1] in (ends if isinstance(ends, list) else [ends]):
            whole.pop()
        return {"loss": round(loss.item(), 6), "text": tokenizer.decode(whole, skip_special_tokens=True)}


@dataclasses.dataclass
class Case:
    base: str
    changes: Files
    refused: str | None = None  # a word of Grapevine's refusal
    only_tokens: bool = False
    quick: bool = False


# Values for the fields whose default suggests no other one.
OTHER: Json = {
    "hidden_act": "relu", "activation": "relu", "activation_function": "gelu_pytorch_tanh", "num_key_value_heads": 1,
    "head_dim": 6, "n_inner": 20, "pad_token_id": 3, "bos_token_id": 4, "eos_token_id": 5, "classifier_dropout": 0.3,
    "rms_norm_eps": 0.1, "layer_norm_eps": 0.1, "layer_norm_epsilon": 0.1, "summary_type": "mean",
    "summary_activation": "tanh", "transformers_version": "4.0.0", "architectures": ["Other"], "dtype": "bfloat16",
    "id2label": {"0": "a"}, "label2id": {"a": 0}, "problem_type": "regression", "chunk_size_feed_forward": 1,
    "rope_parameters": {"rope_type": "linear", "factor": 3.0, "rope_theta": 50.0}, "attention_dropout": 0.5,
}
REFUSED_FIELDS = {
    "llama": {"hidden_act", "attention_bias", "mlp_bias", "is_encoder_decoder"},
    "gpt2": {"scale_attn_weights", "scale_attn_by_inverse_layer_idx", "add_cross_attention", "is_encoder_decoder"},
    "bert": {"is_decoder", "add_cross_attention", "is_encoder_decoder"},
    "distilbert": {"is_encoder_decoder"},
}


def field_cases(all_bases: dict[str, Files]) -> Iterator[Case]:
    for base, refused in REFUSED_FIELDS.items():
        config, stored = all_bases[base][CONFIG], all_bases[base][TENSORS]
        parsed = AutoConfig.for_model(**config)
        for name in [field.name for field in dataclasses.fields(parsed)] + list(parsed.attribute_map):
            usual = getattr(parsed, name)
            value = OTHER[name] if name in OTHER else not usual if isinstance(usual, bool) else 2 * usual
            if name in refused:
                yield Case(base, {CONFIG: {name: value}}, name)
            elif name != "return_dict":  # without which transformers cannot run its own models
                now = shapes(config | {name: value})
                tensors = {key: now.get(key, REMOVED) for key in stored | now if now.get(key) != stored.get(key)}
                yield Case(base, {CONFIG: {name: value}, TENSORS: tensors}, quick=name == "activation_function")
        for name in ["of_a_later_version", "is_causal"]:
            yield Case(base, {CONFIG: {name: False}}, name, quick=True)
        yield Case(base, {CONFIG: {"quantization_config": {"quant_method": "gptq"}}}, "quantization_config")


def rotation_cases() -> Iterator[Case]:
    plain, linear = {"rope_type": "default", "rope_theta": 100.0}, {"type": "linear", "factor": 4.0}
    llama3 = {"rope_type": "llama3", "factor": 8.0, "low_freq_factor": 1.0, "high_freq_factor": 4.0}
    yield Case("llama", {CONFIG: {"rope_parameters": plain, "rope_scaling": linear}}, quick=True)
    for config in [
        {"rope_parameters": plain, "rope_scaling": {}},
        {"rope_parameters": plain, "rope_theta": 7.0},
        {"rope_scaling": linear, "rope_theta": 7.0},
        {"rope_scaling": llama3, "max_position_embeddings": 64},
        {"rope_scaling": llama3 | {"original_max_position_embeddings": 1000}, "original_max_position_embeddings": 16},
        {"partial_rotary_factor": 1.0},
        {"hidden_act": "swish"},
    ]:
        yield Case("llama", {CONFIG: config})
    for word, config in {
        "yarn": {"rope_parameters": plain, "rope_scaling": {"rope_type": "yarn", "factor": 4.0}},
        "partial_rotary_factor": {"rope_scaling": linear | {"partial_rotary_factor": 0.5}},
        "full_attention": {"rope_parameters": {"full_attention": linear}},
        "sliding_window": {"sliding_window": 4},
        "per_layer_config": {"per_layer_config": {"0": {"rms_norm_eps": 0.1}}},
        "auto_map": {"auto_map": {"AutoModelForCausalLM": "own.Model"}},
    }.items():
        yield Case("llama", {CONFIG: config}, word, quick=True)
    for activation in ["gelu_fast", "gelu_python_tanh", "gelu_accurate"]:
        yield Case("gpt2", {CONFIG: {"activation_function": activation}})


def tensor_cases(all_bases: dict[str, Files]) -> Iterator[Case]:
    def renamed(base: str, old: str, new: str) -> Json:
        stored = {name: shape for name, shape in all_bases[base][TENSORS].items() if old in name}
        return dict.fromkeys(stored, REMOVED) | {name.replace(old, new, 1): shape for name, shape in stored.items()}

    tied, head = {"tie_word_embeddings": True}, {"lm_head.weight": [40, 8]}
    for base, prefix, table in [("llama", "model.", "embed_tokens"), ("gpt2", "transformer.", "wte")]:
        yield Case(base, {CONFIG: tied, TENSORS: head}, quick=True)
        yield Case(base, {CONFIG: tied, TENSORS: head | {f"{prefix}{table}.weight": REMOVED}}, quick=True)
        yield Case(base, {CONFIG: tied, TENSORS: renamed(base, prefix, "") | {"lm_head.weight": REMOVED}}, quick=True)
        yield Case(base, {TENSORS: renamed(base, prefix, "") | head})
        yield Case(base, {CONFIG: {"tie_word_embeddings": False}, TENSORS: {"lm_head.weight": REMOVED}}, "lm_head.weight")
        yield Case(base, {TENSORS: {"lm_head.bias": [40]}}, "lm_head.bias", quick=True)
        yield Case(base, {TENSORS: {f"{table}.weight": [40, 8]}}, f"{table}.weight")
        yield Case(base, {TENSORS: {"score.weight": [2, 8]}})
    yield Case("llama", {TENSORS: {"model.layers.0.self_attn.rotary_emb.inv_freq": [2]}})
    yield Case("llama", {TENSORS: {"model.layers.0.self_attn.q_proj.bias": [8]}}, "q_proj.bias")
    yield Case("llama", {CONFIG: {"num_hidden_layers": 1}}, "layers.1.")
    yield Case("gpt2", {TENSORS: {"transformer.h.0.attn.bias": [1, 1, 64, 64], "transformer.h.0.attn.masked_bias": []}})
    yield Case("bert", {TENSORS: renamed("bert", "", "bert.") | {"cls.predictions.bias": [40], "classifier.bias": [2]}})
    yield Case("bert", {TENSORS: renamed("bert", "LayerNorm.weight", "LayerNorm.gamma")})
    yield Case("bert", {TENSORS: {"embeddings.position_ids": [1, 64]}})
    yield Case("bert", {TENSORS: {"encoder.layer.0.adapter.weight": [8, 8]}}, "adapter.weight", quick=True)
    yield Case("distilbert", {TENSORS: renamed("distilbert", "", "distilbert.") | {"vocab_projector.bias": [40]}})
    yield Case("llama", {"adapter_config.json": {"peft_type": "LORA"}}, "adapter_config.json")


def generation_cases() -> Iterator[Case]:
    every_token = {"eos_token_id": list(range(40))}
    yield Case("llama", {CONFIG: every_token, GENERATION: {"bos_token_id": 1}}, quick=True)
    yield Case("llama", {CONFIG: every_token, GENERATION: {"eos_token_id": None}})
    yield Case("llama", {CONFIG: every_token})
    yield Case("llama", {GENERATION: every_token})
    for base in ["llama", "gpt2"]:
        yield Case(base, {GENERATION: {"repetition_penalty": 3.0}}, quick=base == "gpt2")
        yield Case(base, {CONFIG: {"repetition_penalty": 3.0}})
        yield Case(base, {CONFIG: {"repetition_penalty": 3.0}, GENERATION: {}})
    yield Case("llama", {GENERATION: {"do_sample": True, "temperature": 0.6, "top_p": 0.9, "max_length": 4096}})
    yield Case("llama", {GENERATION: transformers.GenerationConfig._get_default_generation_params()})
    for key, value in {"no_repeat_ngram_size": 2, "suppress_tokens": [4], "min_new_tokens": 3, "of_a_later_version": 1}.items():
        yield Case("llama", {GENERATION: {key: value}}, key)
    yield Case("gpt2", {CONFIG: {"bad_words_ids": [[4]]}}, "bad_words_ids")


def tokenizer_cases(all_bases: dict[str, Files]) -> Iterator[Case]:
    def case(base: str, changes: Files, refused: str | None = None) -> Case:
        return Case(base, changes, refused, only_tokens=True, quick=True)

    image = {"content": "<img>", "lstrip": True, "__type": "AddedToken"}
    for base, kind in [
        ("llama", "TokenizersBackend"), ("llama", "LlamaTokenizer"), ("gpt2", "PreTrainedTokenizerFast"),
        ("gpt2", "GPT2TokenizerFast"), ("gpt2", "LlamaTokenizerFast"), ("gpt2", "Qwen2Tokenizer"),
        ("gpt2", "GPTNeoXTokenizer"), ("bert", "BertTokenizer"), ("unigram", "XLMRobertaTokenizer"),
    ]:
        for settings in [
            {}, {"add_prefix_space": True}, {"add_prefix_space": False}, {"legacy": True}, {"do_lower_case": False},
            {"image_token": "<img>"}, {"pad_token": image}, {"add_bos_token": False, "add_eos_token": True},
            {"added_tokens_decoder": {"50": {"content": "hat"}}}, {"clean_up_tokenization_spaces": True},
            {"extra_special_tokens": ["<img>"], "additional_special_tokens": ["hat"]},
            {"extra_special_tokens": {"image_token": "<img>"}, "additional_special_tokens": ["hat"]},
        ]:
            yield case(base, {SETTINGS: {"tokenizer_class": kind} | settings})
        yield case(base, {SETTINGS: {"tokenizer_class": kind}, TOKENIZER: {"added_tokens": []}})
    no_class = {"tokenizer_class": REMOVED}
    for base in ["llama", "gpt2", "distilbert"]:
        yield case(base, {SETTINGS: no_class})
    yield case("llama", {SETTINGS: no_class, CONFIG: {"tokenizer_class": "LlamaTokenizer"}})
    yield case("gpt2", {SETTINGS: no_class | dict.fromkeys(["bos_token", "eos_token", "unk_token"]), TOKENIZER: {"added_tokens": []}})
    for kind in ["DistilBertTokenizer", "ElectraTokenizer"]:
        yield case("bert", {SETTINGS: {"tokenizer_class": kind}})
    yield case("bert", {TOKENIZER: {"pre_tokenizer": {"type": "WhitespaceSplit"}}})
    yield case("bert", {TOKENIZER: {"model": all_bases["bert"][TOKENIZER]["model"] | {"max_input_chars_per_word": 2}}})
    yield case("bert", {TOKENIZER: {"post_processor": None}}, "cls_token")
    yield case("bert", {SETTINGS: {"unk_token": {"content": "[PAD]", "__type": "AddedToken"}}}, "unk_token")
    yield case("bert", {SPECIAL: {"cls_token": "[CLS]", "mask_token": {"content": "[MASK]"}}, "added_tokens.json": {}})
    yield case("llama", {SPECIAL: {"pad_token": "</s>"}, "added_tokens.json": {"</s>": 2}})
    yield case("llama", {SPECIAL: {"pad_token": "<img>"}, SETTINGS: {"added_tokens_decoder": {}}})
    yield case("llama", {SPECIAL: {"additional_special_tokens": ["<img>"]}}, SPECIAL)
    yield case("bert", {SPECIAL: {"cls_token": "[MASK]"}}, SPECIAL)
    yield case("bert", {SPECIAL: {"do_lower_case": False}}, "do_lower_case")
    yield case("llama", {"added_tokens.json": {"<img>": 30}}, "added_tokens.json")
    yield case("bert", {SETTINGS: {"tokenizer_class": "BertJapaneseTokenizer"}}, "BertJapaneseTokenizer")
    yield case("bert", {SETTINGS: {"tokenizer_class": "GPT2Tokenizer"}}, "BPE")
    for key, value in {"fix_mistral_regex": True, "add_cls_token": True, "fast_tokenizer_files": ["tokenizer.4.0.json"], "of_a_later_version": 1}.items():
        yield case("llama", {SETTINGS: {key: value}}, key)
    yield Case("llama", {SETTINGS: {"tokenizer_class": "LlamaTokenizer"}})
    yield Case("gpt2", {SETTINGS: {"tokenizer_class": "GPT2Tokenizer"}})
    yield Case("bert", {SETTINGS: {"max_len": 6}}, quick=True)
    yield Case("bert", {SETTINGS: {"max_len": 6, "model_max_length": 9}})


def saved_cases(all_bases: dict[str, Files]) -> Iterator[Case]:
    """The files with all the keys that save_pretrained writes."""
    kinds = {"llama": "LlamaTokenizer", "gpt2": "GPT2Tokenizer", "bert": "BertTokenizer", "distilbert": "DistilBertTokenizer"}
    for base, kind in kinds.items():
        with tempfile.TemporaryDirectory() as folder:
            write(all_bases[base] | {SETTINGS: {"tokenizer_class": kind}}, Path(folder))
            AutoTokenizer.from_pretrained(folder).save_pretrained(folder)
            build(all_bases[base][CONFIG]).save_pretrained(folder)
            AutoConfig.from_pretrained(folder).to_json_file(Path(folder, CONFIG), use_diff=False)
            files = sorted(Path(folder).glob("*.json"))
            saved = {file.name: json.loads(file.read_text().replace(folder, "model")) for file in files}
        yield Case(base, saved, quick=True)


def sentence_cases() -> Iterator[Case]:
    yield Case("sentences", {POOLING: {"pooling_mode": "cls", "include_prompt": False}})
    yield Case("sentences", {SENTENCES: {"max_seq_length": 6, "do_lower_case": True}})
    yield Case("sentences", {SENTENCES: {"config_args": {"num_hidden_layers": 1}}}, "config_args", quick=True)
    yield Case("sentences", {SENTENCES: {"transformer_task": "fill-mask"}}, "transformer_task")
    yield Case("sentences", {POOLING: {"of_a_later_version": 1}}, "of_a_later_version")


def adapter_cases() -> Iterator[Case]:
    for settings in [
        {"target_modules": None}, {"target_modules": "all-linear"}, {"target_modules": r".*\.[qv]_proj"},
        {"target_modules": ["self_attn.q_proj", "v_proj", "o_proj"]}, {"exclude_modules": ["k_proj"]},
        {"layers_to_transform": [0, 1], "layers_pattern": "layers"}, {"layers_to_transform": []},
        {"fan_in_fan_out": True}, {"lora_dropout": 0.5}, {"inference_mode": True}, {"revision": "main"},
        {"ensure_weight_tying": True}, {"qalora_group_size": 4}, {"of_a_later_version": False},
        *({"init_lora_weights": start} for start in [False, "gaussian", "orthogonal", "eva", "nora"]),
    ]:
        yield Case("lora", {ADAPTER: settings})
    for settings in [
        {"target_modules": ["q_proj"]}, {"target_modules": r".*\.0\..*_proj"}, {"exclude_modules": ["v_proj"]},
        {"exclude_modules": r".*\.1\..*"}, {"layers_to_transform": [1]}, {"layers_to_transform": 0},
        {"layers_pattern": "blocks", "layers_to_transform": [0, 1]}, {"lora_bias": True}, {"rank_pattern": {"q_proj": 1}},
    ]:
        yield Case("lora", {ADAPTER: settings}, next(iter(settings)), quick=True)


def main() -> None:
    transformers.logging.set_verbosity_error()
    transformers.logging.disable_progress_bar()
    all_bases = bases()
    cases = [Case(base, {}) for base in all_bases if base != "unigram"]
    cases += [*field_cases(all_bases), *rotation_cases(), *tensor_cases(all_bases), *generation_cases()]
    cases += [*tokenizer_cases(all_bases), *saved_cases(all_bases), *sentence_cases(), *adapter_cases()]
    lines = []
    for case in cases:
        files = changed(all_bases[case.base], case.changes)
        expected = {"refused": case.refused} if case.refused else answers(files, case.only_tokens)
        lines.append(json.dumps({"base": case.base, "changes": case.changes, "quick": case.quick} | expected) + "\n")
    FOLDER.mkdir(exist_ok=True)
    (FOLDER / "bases.json").write_text(json.dumps({"text": TEXT, "oddText": ODD_TEXT} | all_bases) + "\n")
    (FOLDER / "cases.jsonl").write_text("".join(lines))


if __name__ == "__main__":
    main()
