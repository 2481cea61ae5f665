"""Fills and checks the cache with Hugging Face's own client, for HubTest: hub_client.py MODEL.

The mock hub does not speak Xet, so this script calls the function with which the client ends a download by Xet.
"""

import hashlib
import sys
from pathlib import Path

from huggingface_hub import constants, hf_hub_download, scan_cache_dir


def move_to_shared_store(blob: Path) -> None:
    from huggingface_hub.utils._shared_blobs import publish_blob_to_shared_store

    xet_hash = hashlib.sha256(blob.name.encode()).hexdigest()  # like a real one, it is not the file's SHA-256
    cache = Path(constants.HF_HUB_CACHE).resolve()
    assert publish_blob_to_shared_store(
        blob_path=str(blob), xet_hash=xet_hash, cache_dir=cache, expected_size=blob.stat().st_size
    )


def main(model: str) -> None:
    hf_hub_download(model, "config.json")
    tensors = Path(hf_hub_download(model, "model.safetensors"))
    move_to_shared_store(tensors.resolve())
    cache = scan_cache_dir()
    assert not cache.warnings, cache.warnings
    assert [repository.repo_id for repository in cache.repos] == [model]


if __name__ == "__main__":
    main(sys.argv[1])
